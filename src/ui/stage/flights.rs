//! Messages in flight on the stage, and the traces of recently delivered or lost ones.

use std::rc::Rc;

use yew::prelude::{Html, Properties, classes, component, html};

use faultline_controller::Shared;
use faultline_diagrams::{
    Amount, Flow, LABEL_FONT_SIZE, Label, Pill, Point, Ring, SingleMessage, Traffic, arrival_label,
    label_at, label_rect, loss_label_and_fraction, loss_position, message_path, stage_label,
};
use faultline_sim::trace::Cause;
use faultline_sim::view::Envelope;
use faultline_sim::{MsgId, Step, Topic};

use crate::number::px;
use crate::widgets::Icon;

use super::nodes::icon_badge;

/// Returns the class that colours a message.
pub fn topic_class(topic: Topic) -> &'static str {
    match topic {
        Topic::Routine => "routine",
        Topic::Work => "work",
        Topic::Election => "election",
    }
}

/// Renders one stroke for each direction that has too many messages to draw individually.
pub fn render_flows(flows: &[Flow], ring: &Ring) -> Html {
    html! { <g>{ for flows.iter().map(|flow| self::render_flow(flow, ring)) }</g> }
}

/// Renders one flow as a stroke whose width grows with the number of messages.
fn render_flow(flow: &Flow, ring: &Ring) -> Html {
    let Flow { from, to, amount, .. } = *flow;
    let (a, b) = message_path(ring, from, to);
    let (Amount::Now(count) | Amount::Rate { arrived: count, .. }) = amount;
    let width = ring.unit * (3.0 + f64::from(count.max(1).ilog2() * 2)).min(16.0);
    html! {
        <g key={format!("{from}-{to}")} class="flow">
            <line class="flow-stroke" x1={px(a.x)} y1={px(a.y)} x2={px(b.x)} y2={px(b.y)} stroke-width={px(width)} />
            <line class="flow-dashes" x1={px(a.x)} y1={px(a.y)} x2={px(b.x)} y2={px(b.y)} />
        </g>
    }
}

fn flow_label(pill: &Pill, unit: f64) -> Html {
    let half = pill.half * unit;
    let high = 19.0 * unit;
    let class = if pill.losing { "flow-number losing" } else { "flow-number" };
    html! {
        <g {class} transform={translation(pill.at)}>
            <rect
                class="pill"
                x={px(-half)}
                y={px(-high / 2.0)}
                width={px(half * 2.0)}
                height={px(high)}
                rx={px(high / 2.0)}
            />
            <text class="pill-words" y={px(4.0 * unit)}>{ &pill.words }</text>
        </g>
    }
}

/// Renders a trail for each message in flight. The painter extends the trail from the sender to the message.
pub fn render_trails(singles: &[SingleMessage]) -> Html {
    let trail = |single: &SingleMessage| {
        let start = single.way.0;
        let class = classes!("trail", topic_class(single.topic));
        let (x, y) = (px(start.x), px(start.y));
        html! { <line key={single.id.0} {class} data-trail={single.id.0.to_string()} x1={x} y1={y} x2={x} y2={y} /> }
    };
    html! { <g>{ for singles.iter().filter(|it| it.has_trail()).map(trail) }</g> }
}

/// Properties of [`Flights`].
#[derive(PartialEq, Properties)]
pub struct FlightsProps {
    pub traffic: Rc<Traffic>,
    pub ring: Shared<Ring>,
    pub selected_message: Option<MsgId>,
}

/// All messages in flight. The painter moves them.
#[component]
pub fn Flights(props: &FlightsProps) -> Html {
    let singles = &props.traffic.singles;
    let unit = props.ring.unit;
    let picture = |single: &SingleMessage| {
        html! {
            <FlightPicture
                key={single.id.to_string()}
                message={single.clone()}
                {unit}
                is_selected={props.selected_message == Some(single.id)}
            />
        }
    };

    html! {
        <g class="flights">
            <g>{ for props.traffic.pills.iter().map(|pill| flow_label(pill, unit)) }</g>
            <g>{ for singles.iter().map(picture) }</g>
        </g>
    }
}

/// Properties of [`FlightPicture`].
#[derive(PartialEq, Properties)]
struct FlightPictureProps {
    message: SingleMessage,
    unit: f64,
    is_selected: bool,
}

/// One message in flight.
#[component]
fn FlightPicture(props: &FlightPictureProps) -> Html {
    let SingleMessage { id, tag, topic, is_reply, way, fate, label } = &props.message;
    let u = props.unit;
    let room = label_rect(Point { x: 0.0, y: 0.0 }, tag, u);

    // Put the arrow at the label's leading end.
    let side = if way.1.x < way.0.x { -1.0 } else { 1.0 };
    let arrow = format!(
        "translate({} 0) rotate({}) scale({u})",
        px(side * (room.right - 15.0 * u)),
        px(direction_degrees(*way))
    );

    let rect = |class: &'static str, grow: f64| {
        let it = room.inset(-grow);
        html! {
            <rect
                {class}
                x={px(it.left)}
                y={px(it.top)}
                width={px(it.width())}
                height={px(it.height())}
                rx={px(it.bottom)}
            />
        }
    };
    html! {
        <g
            class={classes!("flight", topic_class(*topic), is_reply.then_some("reply"), *fate)}
            data-mover={id.0.to_string()}
        >
            if props.is_selected {
                { rect("glow", 5.0 * u) }
            }
            if tag.is_empty() {
                <circle class="bead" r={px(if *is_reply { 4.5 } else { 6.0 } * u)} />
            } else {
                { rect("pill", 0.0) }
                <text x={px(-side * 7.0 * u)} y={px(5.0 * u)} font-size={px(LABEL_FONT_SIZE * u)}>{ tag }</text>
                <path class="way" transform={arrow} d="M-5 0H5M1 -4L5 0L1 4" />
            }
            { render_label(label.as_ref()) }
        </g>
    }
}

/// Returns the direction from one point to another, in degrees.
fn direction_degrees((from, to): (Point, Point)) -> f64 {
    (to.y - from.y).atan2(to.x - from.x).to_degrees()
}

fn render_label(label: Option<&Label>) -> Option<Html> {
    label.map(|Label { below, text }| html! { <text class="note" y={px(*below)}>{ text }</text> })
}

/// Properties of [`Traces`].
#[derive(PartialEq, Properties)]
pub struct TracesProps {
    pub recent: Shared<Vec<Rc<Step>>>,
    pub ring: Shared<Ring>,
    /// The messages in flight, which labels must not cover.
    pub traffic: Rc<Traffic>,
    /// Whether a step is hovered. If so, the paths of the messages sent in that step are shown too.
    pub is_step_hovered: bool,
    pub is_playing: bool,
}

/// Traces of the messages that were recently delivered or lost.
#[component]
pub fn Traces(props: &TracesProps) -> Html {
    let sent = props.recent.iter().filter(|_| props.is_step_hovered).flat_map(|step| &step.sent);
    html! {
        <g class="traces">
            <>{ for props.recent.iter().filter_map(|step| props.render_trace(step)) }</>
            <>{ for sent.map(|sent| props.render_arrow("sending", &sent.message)) }</>
        </g>
    }
}

impl TracesProps {
    fn render_trace(&self, step: &Step) -> Option<Html> {
        let ring = &*self.ring;
        let (Cause::Deliver(message) | Cause::Undelivered { message, .. }) = &step.cause else {
            return None;
        };

        let (from, to) = message_path(ring, message.from, message.to);
        let label = stage_label(message, ring);
        // Omit labels during playback, where they would only flicker.
        let words = |at: Point, text: String| {
            let label = label_at(ring, at, text, &self.traffic.taken)
                .filter(|_| !self.is_playing && self.recent.len() == 1);
            html! { <g transform={translation(at)}>{ render_label(label.as_ref()) }</g> }
        };

        let Cause::Undelivered { why, .. } = step.cause else {
            let is_shown = !self.is_playing || label.topic != Topic::Routine;
            return is_shown.then(|| {
                html! {
                    <g key={step.index}>
                        { self.render_arrow("arrival", message) }
                        { words(from.towards(to, 0.5), arrival_label(message, ring, step.time)) }
                    </g>
                }
            });
        };

        let end = loss_position(&step.cause, ring)?;
        Some(html! {
            <g key={step.index} class="death">
                <path
                    class={classes!("trail", topic_class(label.topic))}
                    d={format!("M{} {}L{} {}", px(from.x), px(from.y), px(end.x), px(end.y))}
                />
                { icon_badge("is-fault", Icon::Cross, (end.x, end.y), 10.0 * ring.unit) }
                { words(end, loss_label_and_fraction(why).0.into()) }
            </g>
        })
    }

    fn render_arrow(&self, class: &'static str, message: &Envelope) -> Html {
        let way = message_path(&self.ring, message.from, message.to);
        let class = classes!("trail", class, topic_class(stage_label(message, &self.ring).topic));
        let d = format!("M{} 0H0M-6 -5L0 0L-6 5", px(-way.0.distance(way.1)));
        html! {
            <path {class} {d} transform={format!("{} rotate({})", translation(way.1), px(direction_degrees(way)))} />
        }
    }
}

fn translation(at: Point) -> String {
    format!("translate({} {})", px(at.x), px(at.y))
}
