//! The "More" dialog: further actions on the selection, such as firing a timer or adding a delay.

use yew::prelude::{Callback, Html, MouseEvent, Properties, SubmitEvent, component, html};

use faultline_controller::Shared;
use faultline_kit::Lab;
use faultline_play::explain::names::words::{SceneExt, format_span};
use faultline_play::script::{Verb, values};
use faultline_sim::view::{SceneNode, SceneTimer};
use faultline_sim::{Condition, Input, MsgId, NodeId, Scene, tr};

use crate::allowed::AllowedActions;
use crate::browser;
use crate::state::{Dialog, Edit, Msg, NotifyMsg, PanelMsg, Selection};

use super::forms::render_preset_buttons;
use super::{LinkForm, NodeForm};

/// Properties of [`MoreActions`].
#[derive(Clone, PartialEq, Properties)]
pub struct MoreActionsProps {
    pub scene: Shared<Scene>,
    pub selection: Selection,
    pub allowed: AllowedActions,
    pub lab: &'static Lab,
    pub dispatch: Callback<Msg>,
}

/// Dialog with further actions on the selected node, link or message.
#[component]
pub fn MoreActions(props: &MoreActionsProps) -> Html {
    let scene = props.scene.clone();
    let dispatch = props.dispatch.clone();
    match props.selection {
        Selection::Node(id) => props
            .scene
            .node(id)
            .map_or_else(no_selection_notice, |node| render_node_actions(props, node)),
        Selection::Link(a, b) => html! { <LinkForm lab={props.lab} {scene} {a} {b} {dispatch} /> },
        Selection::Message(id) => render_message_actions(props, id),
        Selection::Nothing | Selection::Request(_) | Selection::Crack => no_selection_notice(),
    }
}

/// Renders the button that opens the form for a node's commands.
pub fn request_button(lab: &Lab, node: NodeId, dispatch: &Callback<Msg>) -> Html {
    let name = tr!("Request of {name}…", name = lab.node_in_sentence(node));
    let onclick = dispatch.reform(move |_: MouseEvent| {
        Msg::Panel(PanelMsg::SetDialog(Some(Dialog::SendCommand(node))))
    });
    html! {
        <button type="button" class="button act-load" aria-label={name} {onclick}>
            { tr!("verb: send a request" => "Request") }
        </button>
    }
}

fn no_selection_notice() -> Html {
    html! { <p>{ tr!("Select a node, a link or a message first.") }</p> }
}

fn render_node_actions(props: &MoreActionsProps, node: &SceneNode) -> Html {
    let timer = |timer: &SceneTimer| {
        let input = Input::FireTimer(node.id, timer.name.clone());
        let fire = props
            .dispatch
            .reform(move |_: MouseEvent| Msg::from(Edit::ApplyInputs(vec![input.clone()])));
        html! {
            <li class="row">
                <button type="button" class="button small" onclick={fire}>
                    { tr!(
                        "Fire {timer} timer of {node}",
                        timer = faultline_play::explain::names::words::timer_name(&timer.name),
                        node = props.lab.node_in_sentence(node.id)
                    ) }
                </button>
                <span class="soft small">
                    { tr!("due in {duration}", duration = format_span(timer.due.since(props.scene.time))) }
                </span>
            </li>
        }
    };

    let timers = node.condition != Condition::Down
        && !node.timers.is_empty()
        && props.allowed.includes_at(Verb::Fire, node.id);
    html! {
        <>
            if node.condition == Condition::Up && props.allowed.has_commands_for(props.lab, node.id) {
                <div class="row">{ request_button(props.lab, node.id, &props.dispatch) }</div>
            }
            if timers {
                <section class="facts">
                    <h2>{ tr!("Timers") }</h2>
                    <ul class="stack">{ for node.timers.iter().map(timer) }</ul>
                </section>
            }
            <NodeForm
                node={node.id}
                allowed={props.allowed.clone()}
                lab={props.lab}
                down={node.condition == Condition::Down}
                dispatch={props.dispatch.clone()}
            />
            if node.condition == Condition::Down {
                <p>
                    { tr!("{node} is down. Restart it to inject further faults.", node = props.lab.node_name(node.id)) }
                </p>
            }
        </>
    }
}

fn render_message_actions(props: &MoreActionsProps, id: MsgId) -> Html {
    let act = |words: &'static str, input: Input| {
        if !props.allowed.includes(&input) {
            return html! {};
        }
        let onclick = props
            .dispatch
            .reform(move |_: MouseEvent| Msg::from(Edit::ApplyInputs(vec![input.clone()])));
        html! { <button type="button" class="button small" {onclick}>{ words }</button> }
    };

    let onsubmit = props.dispatch.reform(move |event: SubmitEvent| {
        event.prevent_default();
        let text = browser::field_value(&event, "number");
        match values::span(&text, "") {
            Ok(span) => Msg::from(Edit::ApplyInputs(vec![Input::Delay(id, span)])),
            Err(why) => Msg::Notify(NotifyMsg::ShowError(why)),
        }
    });

    html! {
        <>
            <p><strong>{ tr!("message {number}", number = id.0) }</strong></p>
            <form class="acts-form" {onsubmit}>
                <label class="field"><span>{ tr!("Delay by") }</span>
                    <input type="text" class="number" name="number" ~defaultValue={"50ms".to_string()} autofocus=true />
                </label>
                <div class="row">
                    { render_preset_buttons("number", &["10ms", "50ms", "200ms", "1s"]) }
                    <button type="submit" class="button small main">{ tr!("Delay it") }</button>
                </div>
            </form>
            <div class="row">
                { act(tr!("action on a message" => "Drop"), Input::Drop(id)) }
                { act(tr!("action on a message" => "Duplicate"), Input::Duplicate(id)) }
                { act(tr!("action on a message" => "Damage"), Input::Corrupt(id)) }
                { act(tr!("Deliver now"), Input::Hurry(id)) }
            </div>
        </>
    }
}
