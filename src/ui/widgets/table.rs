//! The stage's contents as tables, for screen readers and for printing.

use yew::prelude::{Callback, Html, MouseEvent, Properties, component, html};

use faultline_controller::Shared;
use faultline_kit::Lab;
use faultline_play::explain::faults::Fault;
use faultline_play::explain::names::words::{
    SceneExt, format_clock, format_metric, format_span, link_differences, node_states,
};
use faultline_sim::language::translate;
use faultline_sim::view::{Flight, SceneLink, SceneNode};
use faultline_sim::{Condition, Input, Metric, NodeId, Panel, Scene, msg, tr};

use crate::browser;
use crate::pictures::table;
use crate::state::{Edit, LogRow, Msg, PlaybackMsg};
use crate::text::{language_of, with_markup};

use super::render_fault_number;

/// Properties of [`TableDialog`].
#[derive(Clone, PartialEq, Properties)]
pub struct TableDialogProps {
    pub lab: &'static Lab,
    pub scene: Shared<Scene>,
    pub summary: Shared<String>,
    pub faults: Shared<Vec<Fault>>,
    /// The metrics, with their labels.
    pub metrics: Shared<Vec<Metric>>,
    /// The most recent events.
    pub log: Shared<Vec<LogRow>>,
    pub dispatch: Callback<Msg>,
}

/// Dialog that shows the run's state as tables.
#[component]
pub fn TableDialog(props: &TableDialogProps) -> Html {
    let print = Callback::from(|_: MouseEvent| browser::print());
    html! {
        <>
            <p>{ props.summary.as_str() }</p>
            { render_nodes_table(props) }
            { render_link_matrix(props) }
            { render_messages_table(props) }
            if !props.faults.is_empty() {
                <section class="stack">
                    <h3>{ tr!("Faults") }</h3>
                    <ul>
                        for fault in props.faults.iter() {
                            <li>
                                { render_fault_number(fault) }
                                { " " }
                                { tr!(
                                    "{label} at {time}", label = fault.label(props.lab), time = format_clock(fault.time)
                                ) }
                            </li>
                        }
                    </ul>
                </section>
            }
            { render_metrics_table(props) }
            <>
                {
                    for props.scene.panels.iter()
                        .map(|part| render_panel_table(translate(part.title()).to_string(), part))
                }
            </>
            <>{ for props.scene.nodes.iter().flat_map(|node| node.panels.iter().map(|part| {
                render_panel_table(format!("{}: {}", props.lab.node_name(node.id), translate(part.title())), part)
            })) }</>
            { render_recent_events(props) }
            <div class="row">
                <button type="button" class="button print" onclick={print}>{ tr!("Print these tables") }</button>
            </div>
        </>
    }
}

fn action_button(props: &TableDialogProps, words: String, input: Input) -> Html {
    let onclick = props
        .dispatch
        .reform(move |_: MouseEvent| Msg::from(Edit::ApplyInputs(vec![input.clone()])));
    html! { <button type="button" class="button small" {onclick}>{ words }</button> }
}

fn render_nodes_table(props: &TableDialogProps) -> Html {
    html! {
        <section class="stack">
            <h3>{ tr!("Nodes") }</h3>
            <div class="scroll" tabindex="0"><table class="table">
                <thead><tr>
                    <th>{ tr!("Node") }</th>
                    <th>{ tr!("Role") }</th>
                    <th>{ tr!("State") }</th>
                    <th>{ tr!("Condition") }</th>
                    <th>{ tr!("Believes") }</th>
                    <th>{ tr!("Next timer") }</th>
                    <th>{ tr!("Suspects") }</th>
                    <th>{ tr!("Actions") }</th>
                </tr></thead>
                <tbody>{ for props.scene.nodes.iter().map(|node| render_node_row(props, node)) }</tbody>
            </table></div>
        </section>
    }
}

fn render_node_row(props: &TableDialogProps, node: &SceneNode) -> Html {
    let id = node.id;
    let name = props.lab.node_in_sentence(node.id);
    let suspects: Vec<String> = node.suspects.iter().map(|id| props.lab.node_name(*id)).collect();
    let acts = match node.condition {
        Condition::Up => html! { <>
            { action_button(props, tr!("Kill {name}"), Input::Crash(id)) }
            { action_button(props, tr!("Pause {name}"), Input::Pause(id)) }
        </> },
        Condition::Paused => html! { <>
            { action_button(props, tr!("Kill {name}"), Input::Crash(id)) }
            { action_button(props, tr!("Resume {name}"), Input::Resume(id)) }
        </> },
        Condition::Down => action_button(props, tr!("Restart {name}"), Input::Restart(id)),
    };

    html! {
        <tr>
            <th scope="row">{ props.lab.node_name(id) }</th>
            <td>{ translate(node.view.role) }</td>
            <td lang="en">{ format_state_fields(node) }</td>
            <td>{ describe_condition(node) }</td>
            <td lang="en">{ format_beliefs(node) }</td>
            <td class="number">{ format_next_timer(props, node) }</td>
            <td>{ suspects.join(", ") }</td>
            <td><div class="row">{ acts }</div></td>
        </tr>
    }
}

/// Formats a node's state fields, such as `term 4, leader n2`.
fn format_state_fields(node: &SceneNode) -> String {
    let fields = node.view.fields.iter();
    let words = fields.map(|field| format!("{} {}", field.name.replace('_', " "), field.value));
    words.collect::<Vec<_>>().join(", ")
}

/// Describes a node's abnormal states, or the node's condition if it has no abnormal state.
fn describe_condition(node: &SceneNode) -> String {
    let states = node_states(node);
    if states.is_empty() { translate(node.condition.word()).to_string() } else { states.join(", ") }
}

/// Renders a node's or the lab's panel as a titled table.
fn render_panel_table(title: String, panel: &Panel) -> Html {
    html! { <section class="stack"><h3 lang={language_of(panel.title())}>{ title }</h3>{ table(panel) }</section> }
}

/// Formats a node's beliefs, each marked right or wrong.
fn format_beliefs(node: &SceneNode) -> String {
    let words = node.beliefs.iter().map(|belief| {
        let verdict = if belief.right { "right" } else { "wrong" };
        format!("{} {} ({verdict})", belief.about, belief.believes)
    });
    words.collect::<Vec<_>>().join(", ")
}

fn format_next_timer(props: &TableDialogProps, node: &SceneNode) -> Option<Html> {
    let next = node.timers.iter().min_by_key(|timer| timer.due)?;
    let timer = html! { <span lang="en">{ &next.name }</span> };
    let duration = format_span(next.due.since(props.scene.time)).into();
    Some(with_markup(msg!("{timer} in {duration}"), &[("timer", timer), ("duration", duration)]))
}

/// Renders the run's metrics.
fn render_metrics_table(props: &TableDialogProps) -> Html {
    html! {
        <section class="stack">
            <h3>{ tr!("The run so far") }</h3>
            <div class="scroll" tabindex="0"><table class="table">
                <tbody>{ for props.metrics.iter().map(|metric| html! {
                    <tr>
                        <th scope="row">{ translate(metric.name) }</th><td class="number">{ format_metric(metric) }</td>
                    </tr>
                }) }</tbody>
            </table></div>
        </section>
    }
}

/// Renders the links as a matrix, with a row per sender and a column per receiver.
fn render_link_matrix(props: &TableDialogProps) -> Html {
    let ids: Vec<NodeId> = props.scene.nodes.iter().map(|node| node.id).collect();
    html! {
        <section class="stack">
            <h3>{ tr!("Links, from the row to the column") }</h3>
            <div class="scroll" tabindex="0"><table class="table matrix">
                <thead><tr>
                    <td></td>
                    <>{ for ids.iter().map(|id| html! { <th>{ props.lab.node_name(*id) }</th> }) }</>
                </tr></thead>
                <tbody>
                    { for ids.iter().map(|&from| html! {
                        <tr>
                            <th scope="row">{ props.lab.node_name(from) }</th>
                            <>{ for ids.iter().map(|&to| html! { <td>{ render_link_cell(props, from, to) }</td> }) }</>
                        </tr>
                    }) }
                </tbody>
            </table></div>
        </section>
    }
}

fn render_link_cell(props: &TableDialogProps, from: NodeId, to: NodeId) -> Html {
    if from == to {
        return html! {};
    }

    let cut = props.scene.is_cut(from, to);
    let its = |link: &&SceneLink| (link.from, link.to) == (from, to);
    let settings = props.scene.links.iter().find(its).and_then(|link| link.settings.as_ref());
    let settings = settings.map(|settings| link_differences(settings, &props.scene.default_link));
    let input = if cut { Input::Heal(from, to) } else { Input::Cut(from, to) };
    let onclick = props
        .dispatch
        .reform(move |_: MouseEvent| Msg::from(Edit::ApplyInputs(vec![input.clone()])));

    html! {
        <button type="button" class="button small" aria-pressed={cut.to_string()} {onclick}>
            <span class="unseen">{ props.lab.with_node_names(&tr!("From {from} to {to}:")) }{ " " }</span>
            { if cut { tr!("state of a link" => "cut") } else { tr!("state of a link" => "open") } }
            { settings.map(|words| format!(", {words}")) }
        </button>
    }
}

fn render_messages_table(props: &TableDialogProps) -> Html {
    if props.scene.messages.is_empty() {
        return html! { <p>{ tr!("No messages are in flight.") }</p> };
    }

    html! {
        <section class="stack">
            <h3>{ tr!("Messages in flight") }</h3>
            <div class="scroll" tabindex="0"><table class="table">
                <thead><tr>
                    <th>{ tr!("Message") }</th>
                    <th>{ tr!("Kind") }</th>
                    <th>{ tr!("field of a message" => "From") }</th>
                    <th>{ tr!("field of a message" => "To") }</th>
                    <th>{ tr!("Content") }</th><th>{ tr!("Action") }</th>
                </tr></thead>
                <tbody>{ for props.scene.messages.iter().map(|flight| render_message_row(props, flight)) }</tbody>
            </table></div>
        </section>
    }
}

/// Renders the recent events, latest first, each with a button that seeks to that event.
fn render_recent_events(props: &TableDialogProps) -> Html {
    let row = |row: &LogRow| {
        let position = row.step + 1;
        let go =
            props.dispatch.reform(move |_: MouseEvent| Msg::from(PlaybackMsg::ToStep(position)));
        html! {
            <tr>
                <td class="number">{ format_clock(row.time) }</td>
                <td>{ row.node.map_or_else(String::new, |node| props.lab.node_name(node)) }</td>
                <td>{ &row.text }</td>
                <td><button type="button" class="button small" onclick={go}>
                    { tr!("Go there") }<span class="unseen">{ ": " }{ tr!("event {number}", number = row.step) }</span>
                </button></td>
            </tr>
        }
    };

    html! {
        <section class="stack">
            <h3>{ tr!("What happened, latest first") }</h3>
            <div class="scroll" tabindex="0"><table class="table">
                <thead><tr>
                    <th>{ tr!("Time") }</th><th>{ tr!("Node") }</th><th>{ tr!("Event") }</th>
                    <th><span class="unseen">{ tr!("Action") }</span></th>
                </tr></thead>
                <tbody>{ for props.log.iter().rev().map(row) }</tbody>
            </table></div>
        </section>
    }
}

fn render_message_row(props: &TableDialogProps, flight: &Flight) -> Html {
    let message = &flight.message;
    html! {
        <tr>
            <th scope="row">{ message.id.to_string() }</th>
            <td lang="en">{ message.kind }</td>
            <td>{ props.lab.node_name(message.from) }</td>
            <td>{ props.lab.node_name(message.to) }</td>
            <td lang="en">{ message.text.to_string() }</td>
            <td><div class="row">
                { action_button(props, tr!("Drop {message}", message = message.id), Input::Drop(message.id)) }
                { action_button(props, tr!("Deliver {message} now", message = message.id), Input::Hurry(message.id)) }
            </div></td>
        </tr>
    }
}
