//! Messages and events in the diagram.

use yew::prelude::{Callback, Html, PointerEvent, Properties, classes, component, html};

use faultline_controller::Shared;
use faultline_diagrams::{ArrowEnd, Diagram, LanePoint, MessageArrow, PointKind};
use faultline_play::WhyLink;
use faultline_play::explain::names::words::initials;
use faultline_sim::view::DeliveryOutcome;
use faultline_sim::{NodeId, StepIndex, Time, tr};

use crate::browser;
use crate::number::px;
use crate::state::{DiagramMsg, MarkerMsg, Msg, PlaybackMsg, Selection};
use crate::widgets::Icon;

use super::axes::Axes;

/// Arrows are labelled only if the diagram has at most this many of them. With more arrows, labels only add clutter.
const MAX_LABELLED_ARROWS: usize = 70;

/// Properties of [`Events`].
#[derive(PartialEq, Properties)]
pub struct EventsProps {
    pub diagram: Shared<Diagram>,
    /// Axes that stay constant while the window scrolls.
    pub axes: Axes,
    pub selection: Selection,
    pub highlighted_step: Option<StepIndex>,
    pub chain: Shared<Vec<WhyLink>>,
    pub dispatch: Callback<Msg>,
}

/// The diagram's layer of messages, node events and badges.
#[component]
pub fn Events(props: &EventsProps) -> Html {
    let badges = lay_out_badges(&props.diagram, props.axes);
    let taken = badges.iter().map(|badge| badge.position).collect();
    html! {
        <>
            { crate::widgets::empty_view() }
            { render_message_arrows(props, taken) }
            { render_point_events(props) }
            <>{ for badges.iter().map(|Badge { key, position: (x, y), text }| html! {
                <text key={key.clone()} class="lane-badge" x={px(*x)} y={px(*y)}>{ *text }</text>
            }) }</>
        </>
    }
}

/// A label on a lane that marks a change of the node's main field, such as its term.
struct Badge<'a> {
    /// Unique key, made of the lane, the time and the text.
    key: String,
    position: (f64, f64),
    text: &'a String,
}

/// Lays out the badges. Where two badges overlap, only the later badge is kept, because it shows the state in which the
/// node remains. Returns an empty list if more than 60 badges remain.
fn lay_out_badges(diagram: &Diagram, axes: Axes) -> Vec<Badge<'_>> {
    let mut all = Vec::new();
    for (row, lane) in diagram.lanes.iter().enumerate() {
        let mut next = f64::INFINITY;
        for (time, text) in lane.badges.iter().rev() {
            let along = axes.time_position(*time);
            let room =
                if axes.is_vertical { 13.0 } else { text.chars().count() as f64 * 7.0 + 4.0 };
            if along + room * axes.text_scale > next {
                continue;
            }

            next = along;
            let (x, y) = axes.to_xy(along, axes.lane_position(row));
            let key = format!("{row}@{} {text}", time.0);
            all.push(Badge { key, position: (x + 3.0, y - 7.0), text });
        }
    }

    if all.len() > 60 { Vec::new() } else { all }
}

/// Renders all message arrows. Omits labels that would overlap the positions in `taken`.
fn render_message_arrows(props: &EventsProps, mut taken: Vec<(f64, f64)>) -> Html {
    let diagram = &*props.diagram;
    let axes = props.axes;
    // Omit labels if they would overlap the next lane.
    let unit = axes.text_scale;
    let has_labels = diagram.slants.len() <= MAX_LABELLED_ARROWS
        && axes.lane_position(1) - axes.lane_position(0) > 14.0 * unit;
    let mut labelled: Vec<(NodeId, &'static str, Time)> = Vec::new();

    let mut is_free = |arrow: &MessageArrow| {
        let (x, y) = label_position(&axes, arrow, diagram.row(arrow.from), diagram.row(arrow.to));
        let wide = LABEL_SPACING.0 * unit;
        let high = LABEL_SPACING.1 * unit;
        let free = taken.iter().all(|at| (at.0 - x).abs() > wide || (at.1 - y).abs() > high);
        if free {
            taken.push((x, y));
        }
        free
    };

    html! {
        <g class="slants">
            { for diagram.slants.iter().map(|arrow| {
                let name = (arrow.from, arrow.kind, arrow.sent_at);
                let has_label = has_labels && !labelled.contains(&name) && is_free(arrow);
                if has_label {
                    labelled.push(name);
                }
                html! {
                    <ArrowPicture
                        key={arrow.id.to_string()}
                        arrow={arrow.clone()}
                        lanes={(diagram.row(arrow.from), diagram.row(arrow.to))}
                        {axes}
                        {has_label}
                        selected={props.selection == Selection::Message(arrow.id)}
                        is_highlighted={props.highlighted_step.is_some() && (
                            arrow.step == props.highlighted_step || arrow.sent_in == props.highlighted_step
                        )}
                        in_causal_chain={props.chain.iter().any(|link| Some(link.step) == arrow.step)}
                        dispatch={props.dispatch.clone()}
                    />
                }
            }) }
        </g>
    }
}

/// Minimum horizontal and vertical distance between labels, in pixels at the default text size.
const LABEL_SPACING: (f64, f64) = (26.0, 11.0);

/// Returns the position of an arrow's label. The label is placed near the sender, so that labels of crossing arrows do
/// not collide.
fn label_position(axes: &Axes, arrow: &MessageArrow, from: usize, to: usize) -> (f64, f64) {
    let start = axes.time_position(arrow.sent_at);
    let end = axes.time_position(arrow.ends_at);
    let top = axes.lane_position(from);
    let bottom = axes.lane_position(to);
    axes.to_xy(start + (end - start) * 0.3, top + (bottom - top) * 0.3)
}

/// Properties of [`ArrowPicture`].
#[derive(PartialEq, Properties)]
struct ArrowPictureProps {
    arrow: MessageArrow,
    /// Lane indices of the sender and the receiver.
    lanes: (usize, usize),
    axes: Axes,
    has_label: bool,
    selected: bool,
    is_highlighted: bool,
    in_causal_chain: bool,
    dispatch: Callback<Msg>,
}

/// One message arrow. It is a separate component so that it re-renders only when it changes.
#[component]
fn ArrowPicture(picture: &ArrowPictureProps) -> Html {
    let ArrowPictureProps {
        arrow, axes, has_label, selected, is_highlighted, in_causal_chain, ..
    } = picture;
    let start = axes.time_position(arrow.sent_at);
    let mut end = axes.time_position(arrow.ends_at);
    let top = axes.lane_position(picture.lanes.0);
    let mut bottom = axes.lane_position(picture.lanes.1);

    let (class, dead) = match arrow.end {
        ArrowEnd::Arrived => ("arrived", false),
        ArrowEnd::Lost(_) => ("lost", true),
        ArrowEnd::Flying(DeliveryOutcome::Dropped | DeliveryOutcome::Corrupted) => ("lost", false),
        ArrowEnd::Flying(
            DeliveryOutcome::Travelling
            | DeliveryOutcome::Waiting
            | DeliveryOutcome::Lost
            | DeliveryOutcome::Cut
            | DeliveryOutcome::Overflow,
        ) => ("flying", false),
    };

    if dead {
        // Stop short of the receiver, since the message never arrived.
        end = start + (end - start) * 0.8;
        bottom = top + (bottom - top) * 0.8;
    }

    let class = classes!(
        "slant",
        class,
        arrow.ahead.then_some("ahead"),
        selected.then_some("selected"),
        is_highlighted.then_some("lit"),
        in_causal_chain.then_some("chain")
    );

    let end = axes.to_xy(end, bottom);
    let (line, line_with_head) = arrow_paths(axes.to_xy(start, top), end);
    let (word_x, word_y) = label_position(axes, arrow, picture.lanes.0, picture.lanes.1);
    html! {
        <g
            {class}
            onpointerdown={select_handler(picture)}
            data-step={arrow.step.or(arrow.sent_in).map(|step| step.to_string())}
        >
            <title>
                { tr!(
                    "{kind} {from} to {to}: {content}",
                    kind = arrow.kind,
                    from = arrow.from,
                    to = arrow.to,
                    content = arrow.text
                ) }
            </title>
            <path class="reach" d={line.clone()} />
            <path class="shaft" d={if dead { line } else { line_with_head }} />
            if dead { { Icon::Cross.svg_at(end.0, end.1, 12.0) } }
            if *has_label || *selected || *is_highlighted {
                <text class="slant-words" x={px(word_x)} y={px(word_y)}>{ initials(arrow.kind) }</text>
            }
        </g>
    }
}

/// Returns two SVG paths: a plain line, and the same line with an arrowhead.
fn arrow_paths((x1, y1): (f64, f64), (x2, y2): (f64, f64)) -> (String, String) {
    let line = format!("M{} {}L{} {}", px(x1), px(y1), px(x2), px(y2));
    let length = ((x2 - x1) * (x2 - x1) + (y2 - y1) * (y2 - y1)).sqrt().max(1.0);
    let ux = (x2 - x1) / length;
    let uy = (y2 - y1) / length;
    let ex = x2 - ux * 3.0;
    let ey = y2 - uy * 3.0;
    let wing = |side: f64| {
        format!("{} {}", px(ex - ux * 6.0 - uy * 3.0 * side), px(ey - uy * 6.0 + ux * 3.0 * side))
    };
    let head = format!("M{} {}L{}L{}Z", px(ex), px(ey), wing(1.0), wing(-1.0));
    (line.clone(), line + &head)
}

/// Returns a handler that selects the message. If the message has already arrived, the player seeks back to a time when
/// it was in flight.
fn select_handler(picture: &ArrowPictureProps) -> Callback<PointerEvent> {
    let id = picture.arrow.id;
    picture.dispatch.reform(move |event: PointerEvent| {
        event.stop_propagation();
        Msg::Diagram(DiagramMsg::SelectMessage(id))
    })
}

/// Renders the point events, such as timers, inputs and arrivals.
fn render_point_events(props: &EventsProps) -> Html {
    let diagram = &*props.diagram;
    html! {
        <g class="points">
            { for diagram.points.iter().map(|point| {
                let violation = point.kind == PointKind::Violation;
                html! {
                    <PointPicture
                        key={format!("{}{violation}", point.step)}
                        point={point.clone()}
                        lane={point.node.map(|node| diagram.row(node))}
                        axes={props.axes}
                        is_highlighted={props.highlighted_step == Some(point.step)}
                        in_causal_chain={props.chain.iter().any(|link| link.step == point.step)}
                        dispatch={props.dispatch.clone()}
                    />
                }
            }) }
        </g>
    }
}

/// Properties of [`PointPicture`].
#[derive(PartialEq, Properties)]
struct PointPictureProps {
    point: LanePoint,
    lane: Option<usize>,
    axes: Axes,
    is_highlighted: bool,
    in_causal_chain: bool,
    dispatch: Callback<Msg>,
}

/// One point event. It is a separate component so that it re-renders only when it changes.
#[component]
fn PointPicture(picture: &PointPictureProps) -> Html {
    let PointPictureProps { point, axes, is_highlighted, in_causal_chain, .. } = picture;
    let along = axes.time_position(point.time);
    let across = match picture.lane {
        Some(row) => axes.lane_position(row),
        None => axes.lane_offset - 11.0,
    };

    let (kind, size) = match point.kind {
        PointKind::Timer => ("timer", 4.0),
        PointKind::Input => ("input", 7.0),
        PointKind::Start => ("start", 4.0),
        PointKind::Held => ("held", 4.0),
        PointKind::Arrival => ("arrival", 2.8),
        PointKind::Violation => ("violation", 9.0),
    };

    let class = classes!(
        "point",
        kind,
        point.ahead.then_some("ahead"),
        is_highlighted.then_some("lit"),
        in_causal_chain.then_some("chain")
    );

    let (x, y) = axes.to_xy(along, across);
    let step = point.step;
    let is_act = point.kind == PointKind::Input;
    let seek = picture.dispatch.reform(move |event: PointerEvent| {
        event.stop_propagation();
        browser::capture_pointer(&event);
        // A user's action can be dragged to another time.
        if is_act {
            Msg::from(MarkerMsg::StartDiagramDrag(step))
        } else {
            Msg::from(PlaybackMsg::ToStep(step + 1))
        }
    });

    html! {
        <g
            {class}
            transform={format!("translate({} {})", px(x), px(y))}
            onpointerdown={seek}
            data-step={step.to_string()}
        >
            <title>{ point.text.clone() }</title>
            <circle class="reach" />
            { render_point_shape(point.kind, size) }
        </g>
    }
}

fn render_point_shape(kind: PointKind, size: f64) -> Html {
    match kind {
        PointKind::Input => Icon::Bolt.svg_at(0.0, 0.0, size * 2.4),
        PointKind::Violation => Icon::Warning.svg_at(0.0, -14.0, size * 2.0),
        PointKind::Timer => html! {
            <path class="dot" d={format!("M{0} 0 L0 {0} L-{0} 0 L0 -{0}Z", px(size))} />
        },
        PointKind::Start | PointKind::Held | PointKind::Arrival => {
            html! { <circle class="dot" r={px(size)} /> }
        }
    }
}
