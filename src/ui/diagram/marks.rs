//! The diagram's SVG: lanes, time axis, fault bars and markers.

use yew::prelude::{Html, classes, html};

use faultline_diagrams::{Diagram, Lane, LaneState, Stretch};
use faultline_sim::language::number;
use faultline_sim::round::smallest_round;
use faultline_sim::{Look, Span, Time};

use crate::number::px;
use crate::state::Selection;
use crate::widgets::Icon;

use super::DiagramViewProps;
use super::axes::{Axes, TIME_LABEL_HEIGHT};
use super::density::render_histograms;
use super::events::Events;
use super::overlays::{drag_indicator, render_cursor};

/// Renders the whole diagram.
pub fn render_diagram_svg(props: &DiagramViewProps) -> Html {
    let diagram = &*props.diagram;
    let axes = Axes::new(diagram, props.size);
    let (width, height) = props.size;
    let (plot_width, plot_height) = if axes.is_vertical {
        (axes.breadth, axes.length)
    } else {
        (axes.length, axes.breadth + TIME_LABEL_HEIGHT)
    };

    html! {
        <svg class={classes!("diagram-picture", axes.is_vertical.then_some("down"))}
            width={px(width)} height={px(height)} aria-hidden="true">
            { hatch_pattern() }
            <>{ for diagram.lanes.iter().enumerate().map(|(row, lane)| lane_label(props, axes, row, lane)) }</>
            <svg x={px(axes.left)} y={px(axes.top)} width={px(plot_width)} height={px(plot_height)}>
                <g data-moving="">
                    <>{ for diagram.failing.iter().map(|interval| failure_area(axes, interval)) }</>
                    { partition_bands(diagram, axes) }
                    { render_time_ticks(diagram, axes) }
                    { fault_bars(diagram, axes) }
                    <>
                        {
                            for diagram.lanes.iter()
                                .enumerate()
                                .map(|(row, lane)| render_lifeline(diagram, axes, row, lane))
                        }
                    </>
                    { render_histograms(diagram, axes) }
                    <Events
                        diagram={props.diagram.clone()}
                        axes={axes.without_window()}
                        selection={props.selection}
                        highlighted_step={props.highlighted_step}
                        chain={props.chain.clone()}
                        dispatch={props.dispatch.clone()}
                    />
                    { render_cursor(props, axes) }
                    { drag_indicator(props, axes) }
                    { time_markers(diagram, axes) }
                </g>
                <g data-present="" class="present">
                    { axes.render_line(classes!("present-line"), (0.0, 0.0), (0.0, axes.breadth)) }
                </g>
            </svg>
        </svg>
    }
}

/// Defines the hatch pattern of the partition bands.
fn hatch_pattern() -> Html {
    html! {
        <defs>
            <pattern id="band" width="9" height="9" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                <line x1="0" y1="0" x2="0" y2="9" class="band-line" />
            </pattern>
        </defs>
    }
}

fn lane_label(props: &DiagramViewProps, axes: Axes, row: usize, lane: &Lane) -> Html {
    let (x, y) = if axes.is_vertical {
        (axes.left + axes.lane_position(row), 17.0)
    } else {
        (
            axes.left - axes.lane_labels.distance_to_plot(row),
            axes.lane_position(row) + axes.lane_labels.font_size * 0.36,
        )
    };

    let selected = props.selection == Selection::Node(lane.id);
    if !selected && !row.is_multiple_of(axes.lane_labels.stride) {
        return html! {};
    }

    html! {
        <text class={classes!("lane-id", selected.then_some("selected"))} x={px(x)} y={px(y)}
            font-size={px(axes.lane_labels.font_size)}>
            { lane.id.to_string() }
        </text>
    }
}

/// Renders grid lines and time labels at round intervals.
fn render_time_ticks(diagram: &Diagram, axes: Axes) -> Html {
    let span = diagram.to.since(diagram.from);
    let per_px = span.us() as f64 / axes.length.max(1.0);
    let step = round_tick_interval(per_px * if axes.is_vertical { 70.0 } else { 110.0 });
    let first = diagram.from.0.div_ceil(step) * step;
    let times = (0..60)
        .map(|i| Time(first + i * step))
        .take_while(|time| *time <= diagram.to + Span(span.us() / 4));

    html! {
        <g class="ticks">
            { for times.map(|time| {
                let along = axes.time_position(time);
                html! { <>
                    { axes.render_line(classes!("tick"), (along, 0.0), (along, axes.breadth)) }
                    if !axes.is_vertical {
                        { axes.render_text("tick-words", along + 4.0, axes.breadth + 15.0, number(tick_label(time))) }
                    }
                    if axes.is_vertical {
                        { axes.render_text("tick-words", along - 4.0, 2.0, number(tick_label(time))) }
                    }
                </> }
            }) }
        </g>
    }
}

/// Returns the smallest round interval that is at least `least` microseconds. A round interval is 1, 2 or 5 times a
/// power of ten, and at least 100 µs.
fn round_tick_interval(least: f64) -> u64 {
    smallest_round(|us| us as f64 >= least.max(100.0))
}

fn tick_label(time: Time) -> String {
    let secs = time.0 / 1_000_000;
    let ms = time.0 / 1_000 % 1_000;
    match time.0 % 1_000 {
        0 if ms == 0 => format!("{secs} s"),
        0 => format!("{secs}.{ms:03} s"),
        us => format!("{secs}.{ms:03}{us:03} s"),
    }
}

fn failure_area(axes: Axes, interval: &Stretch) -> Html {
    let along =
        (axes.clamped_time_position(interval.from), axes.clamped_time_position(interval.to));
    let wide = along.1 - along.0 > if axes.is_vertical { 22.0 } else { 70.0 * axes.text_scale };

    // The label goes at the start of the interval if time runs down, otherwise below the lanes.
    let (words_along, words_across) = if axes.is_vertical {
        (along.0 + 14.0, axes.lane_offset + 4.0)
    } else {
        (along.0 + 6.0, axes.breadth - 6.0)
    };

    html! {
        <g class="failing">
            <title>{ interval.text.clone() }</title>
            { axes.render_rect(classes!("failing-area"), along, (axes.lane_offset, axes.breadth), interval.lasts) }
            if wide {
                { axes.render_text("failing-words", words_along, words_across, interval.text.clone()) }
            }
        </g>
    }
}

/// Renders a hatched band across all lanes for each partition.
fn partition_bands(diagram: &Diagram, axes: Axes) -> Html {
    let apart = diagram.faults.iter().filter(|interval| interval.apart);
    html! {
        { for apart.map(|interval| {
            let along = (axes.clamped_time_position(interval.from), axes.clamped_time_position(interval.to));
            html! {
                <g class="band" fill="url(#band)">
                    { axes.render_rect(classes!("apart"), along, (axes.lane_offset, axes.breadth), interval.lasts) }
                </g>
            }
        }) }
    }
}

/// Renders a bar for the duration of each fault. A fault that overlaps earlier faults gets a thinner bar, drawn on top
/// of their bars. A label is shown only if it fits in the uncovered part of its bar.
fn fault_bars(diagram: &Diagram, axes: Axes) -> Html {
    let along = |interval: &Stretch| {
        let from = axes.clamped_time_position(interval.from);
        (from, axes.clamped_time_position(interval.to).max(from + 3.0))
    };

    let bars: Vec<(f64, f64)> = diagram.faults.iter().map(along).collect();
    html! {
        { for diagram.faults.iter().enumerate().map(|(index, interval)| {
            let (from, to) = bars[index];
            let under = bars[..index].iter().filter(|(_, end)| *end > from).count();
            let seen_to = bars[index + 1..].iter().fold(to, |least, (start, _)| least.min(*start));
            let top = axes.lane_offset - (19.0 - 3.0 * under.min(3) as f64) * axes.text_scale;
            let room = if axes.is_vertical || under > 1 { 0.0 } else { seen_to - from };
            let fits = room > interval.text.len() as f64 * 7.0 * axes.text_scale + 10.0;
            html! {
                <g class="fault-bar">
                    <title>{ interval.text.clone() }</title>
                    { axes.render_rect(classes!("bar"), (from, to), (top, axes.lane_offset - 4.0), interval.lasts) }
                    if fits {
                        { axes.render_text(
                            "bar-words",
                            from + 6.0,
                            axes.lane_offset - 4.0 - 4.0 * axes.text_scale,
                            interval.text.clone()
                        ) }
                    }
                </g>
            }
        }) }
    }
}

/// Renders a line across all lanes for each marked time.
fn time_markers(diagram: &Diagram, axes: Axes) -> Html {
    html! {
        { for diagram.moments.iter().map(|(time, words)| {
            let along = axes.time_position(*time);
            html! {
                <g class="moment">
                    { axes.render_line(classes!("moment-line"), (along, 0.0), (along, axes.breadth)) }
                    <title>{ words.clone() }</title>
                    { render_marker_flag(axes.to_xy(along, axes.breadth), axes) }
                </g>
            }
        }) }
    }
}

/// Renders the flag at the foot of a marker line.
fn render_marker_flag((x, y): (f64, f64), axes: Axes) -> Html {
    let size = 8.0 * axes.text_scale;
    let (x, y) = (x + size, y - size);
    html! { <>
        <circle class="moment-flag" cx={px(x)} cy={px(y)} r={px(size)} />
        { Icon::Flag.svg_at(x, y, size * 1.4) }
    </> }
}

fn render_lifeline(diagram: &Diagram, axes: Axes, row: usize, lane: &Lane) -> Html {
    let across = axes.lane_position(row);
    let last = lane.states.len().saturating_sub(1);
    let narrow = axes.lane_position(1) - axes.lane_position(0) < 5.0;

    html! {
        <g class={classes!("life", narrow.then_some("narrow"))}>
            <>{ for lane.states.iter().enumerate().map(|(index, &(from, to, state))| {
                let start = axes.clamped_time_position(from);
                // Extend the last segment past the edge, so that scrolling reveals no gap.
                let beyond = to + diagram.to.since(diagram.from);
                let end = axes.clamped_time_position(if index == last { beyond } else { to });
                // Give each segment a key. Yew diffs an unkeyed list from its end, so each new segment would otherwise
                // redraw all the others.
                html! { <g key={index}>{ lane_segment(axes, state, start, end, across) }</g> }
            }) }</>
            <>{ for lane.timers.iter().map(|(since, due, name)| html! {
                <g class="wait">
                    <title lang="en">{ name.clone() }</title>
                    { axes.render_rect(
                        classes!("wait-bar"),
                        (axes.clamped_time_position(*since), axes.clamped_time_position(*due)),
                        (across + 5.0, across + 7.0),
                        false
                    ) }
                </g>
            }) }</>
        </g>
    }
}

/// Renders one segment of a lane. The line style shows the role: double for a leader, dashed for a candidate, plain for
/// a follower.
fn lane_segment(axes: Axes, state: LaneState, start: f64, end: f64, across: f64) -> Html {
    let one = |class: &'static str, off: f64| {
        axes.render_line(classes!("lane", class), (start, across + off), (end, across + off))
    };
    match state {
        LaneState::Role(Look::Leader) => {
            html! { <>{ one("leader", -2.6) }{ one("leader", 2.6) }</> }
        }
        LaneState::Role(Look::Candidate) => one("candidate", 0.0),
        LaneState::Role(Look::Follower) => one("follower", 0.0),
        LaneState::Role(Look::Client) => one("client", 0.0),
        LaneState::Role(Look::Server | Look::Store | Look::Relay) => one("server", 0.0),
        LaneState::Paused => one("paused", 0.0),
        LaneState::Down => {
            let (x, y) = axes.to_xy(start, across);
            html! { <>{ one("down", 0.0) }<g class="down-mark">{ Icon::Cross.svg_at(x, y, 15.0) }</g></> }
        }
    }
}
