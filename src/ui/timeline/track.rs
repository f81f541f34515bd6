//! The timeline's track: the lanes, the requests, the axis and the playhead. Dragging on it moves the playhead.

use std::fmt::Write;

use web_sys::Element;
use yew::prelude::*;

use faultline_diagrams::timeline::TimeScale;
use faultline_play::analysis::compare::Move;
use faultline_play::explain::faults::lanes::Lane;
use faultline_play::explain::names::words::format_clock;
use faultline_sim::{Scene, Time, tr};

use crate::browser::{self, SizeObserver};
use crate::number::px;
use crate::state::{Msg, PlaybackMsg};
use crate::widgets::filter_map_callback;

use super::playhead::render_clock;
use super::{LaneRoom, Markers, RunLanes, TimelineState};

/// Minimum pointer movement on the playhead, in pixels, that counts as a drag rather than a click.
const DRAG_THRESHOLD_PX: i32 = 4;

#[derive(Properties, PartialEq)]
pub struct TrackProps {
    pub scale: TimeScale,
    pub clock: TimelineState,
    pub runs: Vec<RunLanes>,
    /// The moments to mark on the line.
    pub moments: Vec<Time>,
    pub markers: Markers,
    pub dispatch: Callback<Msg>,
}

#[component]
pub fn Track(props: &TrackProps) -> Html {
    let (track_ref, width) = use_measured_width();
    // The pointer's x coordinate and the time scale, both recorded when the drag starts. The scale is frozen so that it
    // does not shift during the drag.
    let held = use_mut_ref(|| None::<(i32, TimeScale)>);
    let seek = {
        let track_ref = track_ref.clone();
        let dispatch = props.dispatch.clone();
        move |event: &PointerEvent, scale: TimeScale| {
            let Some(track) = track_ref.cast::<Element>() else { return };
            let _ = track.set_pointer_capture(event.pointer_id());
            let (share, _) = browser::relative_position(&track, event.client_x().into(), 0.0);
            let time = scale.from.0 + (scale.to.since(scale.from).us() as f64 * share) as u64;
            dispatch.emit(Msg::from(PlaybackMsg::Seek(Time(time / 1_000 * 1_000))));
        }
    };

    let onpointerdown = {
        let held = held.clone();
        let seek = seek.clone();
        let scale = props.scale;
        move |event: PointerEvent| {
            let is_own =
                event.button() == 0 && browser::closest(&event, "[data-chip], .menu").is_none();
            *held.borrow_mut() = is_own.then_some((event.client_x(), scale));
            if is_own && !browser::is_on_button(&event) {
                seek(&event, scale);
            }
        }
    };

    let onpointermove = {
        let held = held.clone();
        move |event: PointerEvent| {
            let Some((from, scale)) = *held.borrow() else {
                return;
            };
            if event.buttons() & 1 != 1 {
                return;
            }

            if (event.client_x() - from).abs() >= DRAG_THRESHOLD_PX
                || !browser::is_on_button(&event)
            {
                seek(&event, scale);
            }
        }
    };

    let onpointerup = move |_: PointerEvent| *held.borrow_mut() = None;
    let unit = browser::text_scale();
    let scale = props.scale;
    let heights = props.runs[0].heights;
    let height = heights.bottom(props.runs.len() - 1) + heights.axis();
    let bars: Vec<_> = props.runs.iter().map(|it| it.bars(scale, width / unit)).collect();
    html! {
        <div
            class="track"
            ref={track_ref}
            ~style={format!("height:{}px", px(height * unit))}
            {onpointerdown}
            {onpointermove}
            {onpointerup}
        >
            { render_track_svg(props, width / unit, height) }
            { render_scrubber(props) }
            <>{ for props.runs.iter().enumerate().map(|(index, run)| run.render_bars(&bars[index], index)) }</>
            if !heights.is_compact && !heights.has_own_faults {
                { props.markers.render(
                    scale,
                    width,
                    Some(&bars[0]),
                    &|time, _| (scale.fraction_at(time), (scale.from..=scale.to).contains(&time))
                ) }
            }
            <div class="playhead" data-playhead={format!("{} {} {width:.0}", scale.from.0, scale.to.0)}>
                if heights.room == LaneRoom::Full { { render_clock(&props.clock, &props.dispatch) } }
            </div>
        </div>
    }
}

/// Returns a reference for the track's element, and that element's current width in pixels.
#[hook]
pub fn use_measured_width() -> (NodeRef, f64) {
    let track_ref = use_node_ref();
    let width = use_state_eq(|| 0.0);
    use_effect_with((), {
        let track_ref = track_ref.clone();
        let width = width.clone();
        move |()| {
            let watch = track_ref.cast::<Element>().map(|element| {
                width.set(browser::client_size(&element).0);
                SizeObserver::new(&element, move |across, _| width.set(across))
            });
            move || drop(watch)
        }
    });
    (track_ref, *width)
}

fn render_track_svg(props: &TrackProps, width: f64, height: f64) -> Html {
    let x = |time: Time| props.scale.fraction_at(time).clamp(0.0, 1.0) * width;
    let now = x(props.clock.time);
    let heights = props.runs[0].heights;
    let requests = |(index, run): (usize, &RunLanes)| {
        render_requests(&run.scene, props.scale, width, heights.bottom(index), heights.requests())
    };

    // A rule above each lane but the first.
    let mut rules = String::new();
    for run in 0..props.runs.len() {
        let tops = Lane::ALL.map(|lane| heights.top(lane, run));
        for top in tops.into_iter().filter(|it| *it > 0.0) {
            let _ = write!(rules, "M0 {top}H{}", px(width));
        }
    }

    let tick = |(time, label): (Time, String)| {
        let at = x(time);
        let label = faultline_sim::language::number(label);
        let anchor = if at < 20.0 {
            "start"
        } else if at > width - 20.0 {
            "end"
        } else {
            "middle"
        };

        // Omit an axis label if the playhead's time label would cover it.
        let clearance = if anchor == "middle" { 58.0 } else { 76.0 };
        html! {
            if (at - now).abs() > clearance && heights.room == LaneRoom::Full {
                <text x={px(at)} y={px(height - 5.0)} text-anchor={anchor}>{ label }</text>
            }
        }
    };

    html! {
        <svg class="track-picture" viewBox={format!("0 0 {} {}", px(width.max(1.0)), px(height))} aria-hidden="true">
            <path class="dividers" d={rules} />
            <>{ for props.runs.iter().enumerate().map(requests) }</>
            for moment in props.moments.iter().filter(|it| (props.scale.from..=props.scale.to).contains(it)) {
                <circle
                    class={classes!("moment", (*moment > props.clock.time).then_some("ahead"))}
                    cx={px(x(*moment))}
                    cy={px(height - heights.axis().max(4.0))}
                    r="4"
                />
            }
            <>{ for props.scale.ticks(width).into_iter().map(tick) }</>
        </svg>
    }
}

/// Renders a run's requests as columns on a line at `bottom`: the failed ones, and above them the served ones.
pub fn render_requests(
    scene: &Scene,
    scale: TimeScale,
    width: f64,
    bottom: f64,
    height: f64,
) -> Html {
    let mut served = String::new();
    let mut failed = String::new();
    for bar in scale.request_bars(&scene.requests, width) {
        let left = px(bar.left * width + 1.0);
        let across = px((bar.width * width - 2.0).clamp(2.0, 9.0));
        let unit = height / (bar.served + bar.failed).max(1.0);

        for (path, below, share) in
            [(&mut failed, 0.0, bar.failed), (&mut served, bar.failed, bar.served)]
        {
            if share > 0.0 {
                let base = px(bottom - below * unit);
                let _ = write!(path, "M{left} {base}v{}h{across}V{base}z", px(-share * unit));
            }
        }
    }

    html! {
        <g>
            <path class="baseline" d={format!("M0 {bottom}H{}", px(width))} />
            <path class="served" d={served} /><path class="unserved" d={failed} />
        </g>
    }
}

/// Renders the slider for keyboards and screen readers. Its values are microseconds, and the arrow keys step by event.
fn render_scrubber(props: &TrackProps) -> Html {
    let TimelineState {
        time,
        simulated_until: until,
        position_and_step_count: events,
        last_event: last,
        ..
    } = &props.clock;

    let oninput = props.dispatch.reform(|event: InputEvent| {
        Msg::from(PlaybackMsg::Seek(Time(
            browser::target_value(&event).parse().unwrap_or_default(),
        )))
    });

    let here = events.map(|(position, _)| position);
    let until = *until;
    let onkeydown = filter_map_callback(&props.dispatch, move |event: KeyboardEvent| {
        let msg = match (event.key().as_str(), here) {
            // Alt with an arrow key is the browser's history navigation.
            _ if event.alt_key() => return None,
            ("ArrowRight" | "ArrowUp", _) => PlaybackMsg::Navigate(Move::Step),
            ("ArrowLeft" | "ArrowDown", _) => PlaybackMsg::Navigate(Move::Back),
            ("PageUp", Some(here)) => PlaybackMsg::ToStep(here + 10),
            ("PageDown", Some(here)) => PlaybackMsg::ToStep(here.saturating_sub(10)),
            ("End", _) => PlaybackMsg::ToTime(until),
            _ => return None,
        };

        event.prevent_default();
        Some(Msg::from(msg))
    });

    let (name, value_text) = match events {
        Some((position, end)) => (
            tr!("Position in the run"),
            tr!("{time}, event {position} of {end}, {last}", time = format_clock(*time)),
        ),
        None => (tr!("Time in all runs"), tr!("{time} of {until}")),
    };

    // A value that changed with every frame would flood a screen reader.
    let (time, value_text) = match props.clock.playing_since {
        Some(start) => (start, tr!("Playing.").into()),
        None => (*time, value_text),
    };

    html! {
        <input type="range" class="scrubber" min="0" max={props.scale.to.max(until).0.to_string()} step="1"
            value={time.0.to_string()} aria-label={name} aria-valuetext={value_text} {oninput} {onkeydown} />
    }
}
