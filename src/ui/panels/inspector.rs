//! The inspector: the full state of the selection, and forms for actions with numeric parameters.

use yew::prelude::{Callback, Html, MouseEvent, Properties, component, html};

use faultline_controller::Shared;
use faultline_kit::Lab;
use faultline_play::WhySubject;
use faultline_play::explain::names::labels::has_name;
use faultline_play::explain::names::words::{SceneExt, format_span};
use faultline_sim::language::{number, translate};
use faultline_sim::view::{DeliveryOutcome, Flight, SceneNode, SceneTimer};
use faultline_sim::{Belief, Condition, Input, MsgId, NodeId, Scene, Time, tr};

use crate::pictures::node_panels;
use crate::state::{Edit, Msg, PanelMsg, Selection, SelectionMsg};
use crate::widgets::{Icon, LinkForm, NodeForm};

/// Properties of [`SelectionDetails`].
#[derive(Clone, PartialEq, Properties)]
pub struct SelectionDetailsProps {
    pub scene: Shared<Scene>,
    pub selection: Selection,
    pub lab: &'static Lab,
    pub dispatch: Callback<Msg>,
}

impl SelectionDetailsProps {
    /// Returns whether the inspector has anything to show for a selection.
    pub fn has_details(scene: &Scene, selection: Selection) -> bool {
        match selection {
            Selection::Node(id) => scene.node(id).is_some(),
            Selection::Message(id) => find_flight(scene, id).is_some(),
            Selection::Link(..) => true,
            Selection::Nothing | Selection::Request(_) | Selection::Crack => false,
        }
    }
}

/// The state of the selected node, link or message.
#[component]
pub fn SelectionDetails(props: &SelectionDetailsProps) -> Html {
    let SelectionDetailsProps { scene, dispatch, .. } = props;
    let shown = match props.selection {
        Selection::Node(id) => scene.node(id).map(|node| node_details(props, node)),
        Selection::Link(a, b) => Some(html! {
            <LinkForm
                lab={props.lab}
                key={format!("{a}-{b}")}
                scene={scene.clone()}
                {a}
                {b}
                dispatch={dispatch.clone()}
            />
        }),
        Selection::Message(id) => {
            find_flight(scene, id).map(|flight| message_details(props, flight))
        }
        Selection::Nothing | Selection::Request(_) | Selection::Crack => None,
    };

    shown.unwrap_or_else(crate::widgets::empty_view)
}

fn find_flight(scene: &Scene, id: MsgId) -> Option<&Flight> {
    scene.messages.iter().find(|flight| flight.message.id == id)
}

/// Returns a node's display name, followed by the id that scripts use.
fn node_title(lab: &Lab, id: NodeId) -> String {
    if has_name(lab, id) {
        format!("{} ({id})", lab.node_name(id))
    } else {
        lab.node_in_sentence(id)
    }
}

fn node_details(props: &SelectionDetailsProps, node: &SceneNode) -> Html {
    html! {
        <>
            <p class="inspect-head">
                <strong>{ node_title(props.lab, node.id) }</strong>
                { explainable_value(props, WhySubject::State(node.id, "role"), translate(node.view.role).into()) }
                { explainable_value(
                    props, WhySubject::State(node.id, "condition"), translate(node.condition.word()).into()
                ) }
            </p>
            { render_beliefs(&node.beliefs) }
            { render_fields(props, node) }
            { render_timers(props, node) }
            { render_incoming_messages(props, node) }
            { node_panels(&node.panels) }
            <NodeForm
                key={node.id.to_string()}
                node={node.id}
                lab={props.lab}
                down={node.condition == Condition::Down}
                dispatch={props.dispatch.clone()}
            />
        </>
    }
}

/// Renders the node's beliefs next to the actual state.
fn render_beliefs(beliefs: &[Belief]) -> Html {
    if beliefs.is_empty() {
        return html! {};
    }

    html! {
        <section class="facts">
            <table class="table beliefs">
                <thead><tr>
                    <th><span class="unseen">{ tr!("subject of a belief" => "About") }</span></th>
                    <th>{ tr!("believes") }</th>
                    <th>{ tr!("is true") }</th>
                </tr></thead>
                <tbody>
                    { for beliefs.iter().map(|belief| html! {
                        <tr class={if belief.right { "right" } else { "wrong" }}>
                            <th scope="row" lang="en">{ belief.about }</th>
                            <td lang="en">{ belief.believes.to_string() }</td>
                            <td>
                                { if belief.right { Icon::Check.html() } else { Icon::Cross.html() } }
                                <span class="unseen">
                                    {
                                        if belief.right {
                                            tr!("verdict on a belief" => "right")
                                        } else {
                                            tr!("verdict on a belief" => "wrong")
                                        }
                                    }
                                    { ": " }
                                </span>
                                <span lang="en">{ belief.truth.to_string() }</span>
                                if !belief.note.is_empty() {
                                    <span class="small soft belief-note" lang="en">{ &belief.note }</span>
                                }
                            </td>
                        </tr>
                    }) }
                </tbody>
            </table>
        </section>
    }
}

/// Renders a value as a button. Clicking the button shows the event that caused the value.
fn explainable_value(props: &SelectionDetailsProps, about: WhySubject, value: Html) -> Html {
    let onclick = props
        .dispatch
        .reform(move |_: MouseEvent| Msg::Panel(PanelMsg::ShowCausalChain(Some(about))));
    html! {
        <button type="button" class="why-value" {onclick} title={tr!("Why this value?")}>
            { value }<span class="unseen">{ ": " }{ tr!("why?") }</span>
        </button>
    }
}

fn render_fields(props: &SelectionDetailsProps, node: &SceneNode) -> Html {
    html! {
        <section class="facts">
            <h2>{ tr!("State") }<span class="soft hint">{ tr!("Click a value to see why") }</span></h2>
            <dl class="pairs">
                <>{ for node.view.fields.iter().map(|field| html! {
                    <div>
                        <dt lang="en">{ field.name.replace('_', " ") }</dt>
                        <dd class="number">
                            { explainable_value(props, WhySubject::State(node.id, field.name), html! {
                                <span lang="en">{ field.value.to_string() }</span>
                            }) }
                        </dd>
                    </div>
                }) }</>
                if !node.suspects.is_empty() {
                    <div><dt>{ tr!("suspects") }</dt><dd>{ format_node_list(&node.suspects) }</dd></div>
                }
            </dl>
        </section>
    }
}

fn format_node_list(nodes: &[NodeId]) -> String {
    nodes.iter().map(NodeId::to_string).collect::<Vec<_>>().join(", ")
}

fn render_timers(props: &SelectionDetailsProps, node: &SceneNode) -> Html {
    if node.timers.is_empty() || node.condition == Condition::Down {
        return html! {};
    }
    html! {
        <section class="facts">
            <h2>{ tr!("Timers") }</h2>
            <ul class="timers">{ for node.timers.iter().map(|timer| timer_line(props, node, timer)) }</ul>
        </section>
    }
}

/// Maximum number of messages listed.
const MAX_LISTED_MESSAGES: usize = 8;

/// Lists the messages in flight to the node or waiting at it, in order of arrival.
fn render_incoming_messages(props: &SelectionDetailsProps, node: &SceneNode) -> Html {
    let incoming = props.scene.messages.iter().filter(|flight| flight.message.to == node.id);
    let mut incoming: Vec<&Flight> = incoming.collect();
    if incoming.is_empty() {
        return html! {};
    }

    incoming.sort_by_key(|item| item.message.arrives_at);
    let line = |flight: &&Flight| {
        let message = &flight.message;
        let id = message.id;
        let select = props
            .dispatch
            .reform(move |_: MouseEvent| Msg::from(SelectionMsg::Select(Selection::Message(id))));

        let when = match flight.fate {
            DeliveryOutcome::Waiting => tr!("waits").to_string(),
            DeliveryOutcome::Travelling
            | DeliveryOutcome::Lost
            | DeliveryOutcome::Cut
            | DeliveryOutcome::Dropped
            | DeliveryOutcome::Corrupted
            | DeliveryOutcome::Overflow => {
                tr!(
                    "in {duration}",
                    duration = format_span(message.arrives_at.since(props.scene.time))
                )
            }
        };

        html! {
            <li>
                <button type="button" class="node-line" onclick={select}>
                    <strong lang="en">{ message.kind }</strong>
                    <span class="soft">{ tr!("from {node}", node = props.lab.node_in_sentence(message.from)) }</span>
                    <span class="number">{ when }</span>
                </button>
            </li>
        }
    };

    let more = incoming.len().saturating_sub(MAX_LISTED_MESSAGES);
    html! {
        <section class="facts">
            <h2>{ tr!("Incoming messages") }</h2>
            <ul class="node-list">{ for incoming.iter().take(MAX_LISTED_MESSAGES).map(line) }</ul>
            if more > 0 { <p class="small soft">{ tr!("and {more} more") }</p> }
        </section>
    }
}

fn timer_line(props: &SelectionDetailsProps, node: &SceneNode, timer: &SceneTimer) -> Html {
    let now: Time = props.scene.time;
    let left = timer.due.since(now);
    let whole = timer.due.since(timer.set_at).us().max(1);
    let width = (left.us() * 100 / whole).min(100).to_string();
    let input = Input::FireTimer(node.id, timer.name.clone());
    let fire = props
        .dispatch
        .reform(move |_: MouseEvent| Msg::from(Edit::ApplyInputs(vec![input.clone()])));

    let (least, greatest) = timer.range;
    // Show a range of at most one microsecond as a fixed delay.
    let range = if greatest.us() <= least.us() + 1 {
        number(least)
    } else {
        tr!("drawn from {least} to {greatest}")
    };

    html! {
        <li>
            <span class="timer-name">
                <span lang="en">{ &timer.name }</span><span class="small soft">{ range }</span>
            </span>
            <span class="timer-left number">{ format_span(left) }</span>
            <svg class="timer-bar" viewBox="0 0 100 6" preserveAspectRatio="none" aria-hidden="true">
                <rect class="timer-bar-track" width="100" height="6" />
                <rect class="timer-bar-left" {width} height="6" />
            </svg>
            <button type="button" class="button small" onclick={fire}
                aria-label={tr!(
                    "Fire {timer} timer of {node}",
                    timer = faultline_play::explain::names::words::timer_name(&timer.name),
                    node = props.lab.node_in_sentence(node.id)
                )}>{ tr!("action on a timer" => "Fire") }
            </button>
        </li>
    }
}

fn message_details(props: &SelectionDetailsProps, flight: &Flight) -> Html {
    let message = &flight.message;
    let id = flight.message.id;
    let left = message.arrives_at.since(props.scene.time);
    let why = props.dispatch.reform(move |_: MouseEvent| {
        Msg::Panel(PanelMsg::ShowCausalChain(Some(WhySubject::Message(id))))
    });
    let pair = |name: &'static str, value: String| {
        html! { <div><dt>{ name }</dt><dd class="number">{ value }</dd></div> }
    };

    html! {
        <>
            <p class="inspect-head">
                <strong>{ tr!("message {number}", number = id.0) }</strong><span lang="en">{ message.kind }</span>
            </p>
            <section class="facts">
                <dl class="pairs">
                    { pair(tr!("field of a message" => "from"), props.lab.node_name(message.from)) }
                    { pair(tr!("field of a message" => "to"), props.lab.node_name(message.to)) }
                    { pair(tr!("field of a message" => "sent"), number(message.sent_at)) }
                    { pair(tr!("arrives in"), format_span(left)) }
                </dl>
                <pre class="code" lang="en">{ message.text.to_string() }</pre>
                <button type="button" class="button small" onclick={why}>{ tr!("Why was it sent?") }</button>
            </section>
        </>
    }
}
