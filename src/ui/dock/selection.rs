//! The dock's actions for the selected node, link, message or request, and the partition editor.

use yew::prelude::{Html, MouseEvent, classes, html};

use faultline_controller::join_phrases;
use faultline_kit::words::capitalized;
use faultline_play::WhySubject;
use faultline_play::explain::names::words::SceneExt;
use faultline_play::script::Verb;
use faultline_play::share::embed::options::Action;
use faultline_sim::language::translate;
use faultline_sim::stage::Request;
use faultline_sim::{Condition, Input, LinkSettings, Look, MsgId, NodeId, Ppm, Scene, Span, tr};

use crate::state::{
    Dialog, Edit, Msg, PanelMsg, PartitionDraft, PartitionEdit, PartitionPreset, Selection,
    SelectionMsg,
};
use crate::widgets::Icon;

use super::DockProps;

pub fn render_selection_actions(props: &DockProps) -> Html {
    let actions = match (&props.groups, props.selection) {
        (Some(groups), _) => return partition_editor(props, groups),
        (None, Selection::Nothing) => html! {},
        (None, Selection::Node(id)) => node_actions(props, id),
        (None, Selection::Link(a, b)) => link_actions(props, a, b),
        (None, Selection::Message(id)) => message_actions(props, id),
        (None, Selection::Request(it)) => request_actions(props, it),
    };

    let deselect = props.on_click(|| Msg::from(SelectionMsg::Select(Selection::Nothing)));
    html! { <>
        { actions }
        <button type="button" class="button quiet done" onclick={deselect}>
            { Icon::Cross.html() }<span class="word">{ tr!("Deselect") }</span>
        </button>
    </> }
}

/// Renders a button that shows `verb`; screen readers read `name`, if any. `kind` is the CSS class by which an embedded
/// page can hide the button.
fn action_button(
    props: &DockProps,
    icon: Icon,
    (verb, name): (&str, &str),
    kind: &'static str,
    msg: impl Fn() -> Msg + 'static,
) -> Html {
    let name = (!name.is_empty()).then(|| name.to_string());
    html! {
        <button type="button" class={classes!("button", kind, (icon == Icon::Bolt).then_some("break"))}
            aria-label={name} onclick={props.on_click(msg)}>{ icon.html() }{ verb.to_string() }</button>
    }
}

fn input_button(props: &DockProps, icon: Icon, label: (&str, &str), input: Input) -> Html {
    inputs_button(props, icon, label, vec![input])
}

fn inputs_button(props: &DockProps, icon: Icon, label: (&str, &str), inputs: Vec<Input>) -> Html {
    if !inputs.iter().all(|input| props.allowed.includes(input)) {
        return html! {};
    }
    let kind = inputs.first().map_or("", |input| Action::of(input).class());
    action_button(props, icon, label, kind, move || Msg::from(Edit::ApplyInputs(inputs.clone())))
}

/// Renders the button that opens the dialog for actions with numeric parameters.
fn more_button(props: &DockProps) -> Html {
    action_button(props, Icon::Sliders, (tr!("More…"), ""), "", || {
        Msg::Panel(PanelMsg::SetDialog(Some(Dialog::MoreActions)))
    })
}

fn node_actions(props: &DockProps, id: NodeId) -> Html {
    let Some(node) = props.scene.node(id) else { return html! {} };
    let lab = props.settings.lab;
    let name = lab.node_in_sentence(id);
    let title = lab.node_name(id);

    let takes_commands =
        lab.commands_of(id).iter().any(|it| props.allowed.includes_own(Verb::Command, id, it));
    let ask = takes_commands.then(|| {
        action_button(
            props,
            Icon::Speech,
            (tr!("verb: send a request" => "Request"), &tr!("Request of {name}…")),
            Action::Load.class(),
            move || Msg::Panel(PanelMsg::SetDialog(Some(Dialog::SendCommand(id)))),
        )
    });

    let now = match node.condition {
        Condition::Up => translate(node.view.role),
        Condition::Paused => tr!("paused"),
        Condition::Down => tr!("crashed"),
    };

    let repeats_role =
        format!(" {} ", title.to_lowercase()).contains(&format!(" {} ", now.to_lowercase()));
    let cut = isolation_inputs(&props.scene, id);
    let isolated = cut.is_empty();
    html! {
        <>
            { render_title(if repeats_role { title.clone() } else { join_phrases(&[&title, now]) }) }
            { match node.condition {
                Condition::Down => html! { <>
                    { input_button(props, Icon::Restart, (tr!("Restart"), &tr!("Restart {name}")), Input::Restart(id)) }
                    { input_button(
                        props, Icon::Corrupt, (tr!("Wipe disk"), &tr!("Wipe disk of {name}")), Input::Wipe(id)
                    ) }
                </> },
                // Put "Resume" where "Pause" was, so that a second click in the same place resumes the node instead of
                // killing it.
                Condition::Paused => html! { <>
                    { input_button(props, Icon::Bolt, (tr!("Kill"), &tr!("Kill {name}")), Input::Crash(id)) }
                    { input_button(props, Icon::Restart, (tr!("Resume"), &tr!("Resume {name}")), Input::Resume(id)) }
                </> },
                Condition::Up => html! { <>
                    { input_button(props, Icon::Bolt, (tr!("Kill"), &tr!("Kill {name}")), Input::Crash(id)) }
                    { input_button(
                        props,
                        Icon::Snowflake,
                        (tr!("action on a node" => "Pause"), &tr!("Pause {name}")),
                        Input::Pause(id)
                    ) }
                </> },
            } }
            if !isolated {
                { inputs_button(
                    props, Icon::Cut, (tr!("button that isolates a node" => "Cut off"), &tr!("Cut off {name}")), cut
                ) }
            }
            if isolated || props.scene.links.iter().any(|link| link.cut) {
                { input_button(props, Icon::Check, (tr!("Heal the network"), ""), Input::HealAll) }
            }
            { ask }
            if props.allowed.has_more_for(lab, id) { { more_button(props) } }
        </>
    }
}

/// Returns the inputs that isolate a node. Uses a single partition where possible, so that one undo reverts the
/// isolation.
pub fn isolation_inputs(scene: &Scene, id: NodeId) -> Vec<Input> {
    let others = scene.nodes.iter().map(|node| node.id).filter(|&other| other != id);
    let others: Vec<NodeId> = others.collect();
    let joined = |&&other: &&NodeId| !(scene.is_cut(id, other) && scene.is_cut(other, id));
    let open: Vec<NodeId> = others.iter().filter(joined).copied().collect();

    let elsewhere = scene.links.iter().any(|link| link.cut && link.from != id && link.to != id);
    if open.is_empty() {
        Vec::new()
    } else if elsewhere {
        // A single partition would heal the existing cuts between the other nodes.
        open.into_iter().map(|other| Input::Partition(vec![vec![id], vec![other]])).collect()
    } else {
        vec![Input::Partition(vec![vec![id], others])]
    }
}

fn render_title(label: String) -> Html {
    html! { <p class="dock-title">{ label }</p> }
}

fn link_actions(props: &DockProps, a: NodeId, b: NodeId) -> Html {
    let there = props.scene.is_cut(a, b);
    let back = props.scene.is_cut(b, a);
    let first = props.settings.lab.node_name(a);
    let second = props.settings.lab.node_name(b);
    let own = |link: &&faultline_sim::view::SceneLink| {
        (link.from, link.to) == (a, b) || (link.from, link.to) == (b, a)
    };
    let altered = props.scene.links.iter().filter(own).any(|link| link.settings.is_some());

    let default = props.scene.default_link;
    let set = |change: &dyn Fn(&mut LinkSettings)| {
        let mut settings = default;
        change(&mut settings);
        vec![Input::Link(a, b, settings), Input::Link(b, a, settings)]
    };

    let lossy = set(&|settings| settings.loss = Ppm::percent(30));
    let usual = vec![Input::Link(a, b, default), Input::Link(b, a, default)];
    let cut = cut_both_directions(&props.scene, a, b);
    let heal: Vec<Input> = [(there, a, b), (back, b, a)]
        .into_iter()
        .filter(|(cut, ..)| *cut)
        .map(|(_, from, to)| Input::Heal(from, to))
        .collect();

    html! {
        <>
            { render_title(capitalized(&tr!("link {first} to {second}"))) }
            if let Some(cut) = cut {
                { input_button(
                    props, Icon::Bolt, (tr!("action on a link" => "Cut"), &tr!("Cut link {first} to {second}")), cut
                ) }
            }
            if !there && !back {
                { input_button(props, Icon::Cut, (&tr!("Cut only {first} → {second}"), ""), Input::Cut(a, b)) }
                { input_button(props, Icon::Cut, (&tr!("Cut only {second} → {first}"), ""), Input::Cut(b, a)) }
            }
            if !heal.is_empty() {
                { inputs_button(props, Icon::Link, (tr!("Heal"), &tr!("Heal link {first} to {second}")), heal) }
            }
            if altered {
                { inputs_button(props, Icon::Link, (tr!("Reset link"), ""), usual) }
            } else {
                { inputs_button(props, Icon::Corrupt, (tr!("Lose 30 %"), ""), lossy) }
            }
            if props.allowed.includes_verb(Verb::Link) { { more_button(props) } }
        </>
    }
}

/// Returns the input that makes a server drop a request it has accepted.
pub fn drop_request_input(Request { node, number, .. }: Request) -> Input {
    Input::Fault(node, format!("drop {number}"))
}

/// Returns the single input that cuts a link in both directions, or `None` if both directions are already cut.
pub fn cut_both_directions(scene: &Scene, a: NodeId, b: NodeId) -> Option<Input> {
    match (scene.is_cut(a, b), scene.is_cut(b, a)) {
        (false, false) => Some(Input::Partition(vec![vec![a], vec![b]])),
        (false, true) => Some(Input::Cut(a, b)),
        (true, false) => Some(Input::Cut(b, a)),
        (true, true) => None,
    }
}

fn message_actions(props: &DockProps, id: MsgId) -> Html {
    let number = id.0;
    let kind = props.scene.messages.iter().find(|flight| flight.message.id == id);
    let kind = faultline_play::explain::names::words::kind_name(
        kind.map_or("", |flight| flight.message.kind),
    );

    html! {
        <>
            { render_title(tr!("message {number}, {kind}")) }
            { input_button(
                props,
                Icon::Bolt,
                (tr!("action on a message" => "Drop"), &tr!("Drop message {number}")),
                Input::Drop(id)
            ) }
            if !props.scene.is_waiting(id) {
                { input_button(props, Icon::Snail, (tr!("Delay by 50 ms"), ""), Input::Delay(id, Span::from_ms(50))) }
            }
            { input_button(
                props,
                Icon::Columns,
                (tr!("action on a message" => "Duplicate"), &tr!("Duplicate message {number}")),
                Input::Duplicate(id)
            ) }
            { input_button(
                props,
                Icon::Corrupt,
                (tr!("action on a message" => "Damage"), &tr!("Damage message {number}")),
                Input::Corrupt(id)
            ) }
            { input_button(props, Icon::FastForward, (tr!("Deliver now"), ""), Input::Hurry(id)) }
            if props.allowed.includes_verb(Verb::Delay) { { more_button(props) } }
        </>
    }
}

/// Renders the actions for a request that is queued or being processed at a server.
fn request_actions(props: &DockProps, request: Request) -> Html {
    let Request { node, number, came } = request;
    let requests = props.scene.drawn_requests();
    let fate = requests
        .iter()
        .find(|(other, _)| *other == request)
        .map_or("", |(_, look)| translate(look.word()));
    let why = move || Msg::Panel(PanelMsg::ShowCausalChain(Some(WhySubject::Arrival(node, came))));

    let later = Input::Fault(node, format!("delay {number} 500ms"));
    html! {
        <>
            { render_title(tr!(
                "request {number} at {node}, {fate}", node = props.settings.lab.node_in_sentence(node)
            )) }
            { input_button(
                props,
                Icon::Bolt,
                (tr!("action on a message" => "Drop"), &tr!("Drop request {number}")),
                drop_request_input(request)
            ) }
            { input_button(props, Icon::Snail, (tr!("Take 0.5 s longer"), ""), later) }
            { action_button(props, Icon::Question, (tr!("Why is it here?"), ""), "", why) }
        </>
    }
}

fn partition_editor(props: &DockProps, groups: &PartitionDraft) -> Html {
    let edit = |edit: PartitionEdit| {
        props.dispatch.reform(move |_: MouseEvent| Msg::from(Edit::Partition(edit)))
    };
    let presets = [
        (tr!("Leader alone"), PartitionPreset::IsolateLeader),
        (tr!("Leader in a minority"), PartitionPreset::LeaderInMinority),
        (tr!("Halves"), PartitionPreset::Halves),
        (tr!("Bridge"), PartitionPreset::Bridge),
        (tr!("Leader cannot receive"), PartitionPreset::LeaderCannotReceive),
    ];

    let has_leader = props
        .scene
        .nodes
        .iter()
        .any(|it| it.view.look == Look::Leader && it.condition != Condition::Down);

    let presets = presets.into_iter().filter(|it| {
        has_leader || matches!(it.1, PartitionPreset::Halves | PartitionPreset::Bridge)
    });
    html! {
        <>
            <p class="hint">{ tr!("Select nodes to change their side.") }</p>
            <button
                type="button"
                class="button break"
                disabled={groups.to_inputs().is_empty()}
                onclick={edit(PartitionEdit::Apply)}
            >
                { Icon::Bolt.html() }{ tr!("Apply partition") }
            </button>
            <div class="presets">
                for (word, preset) in presets {
                    <button type="button" class="button small" onclick={edit(PartitionEdit::ApplyPreset(preset))}>
                        { word }
                    </button>
                }
                <button
                    type="button"
                    class="button small"
                    aria-pressed={groups.one_way.to_string()}
                    onclick={edit(PartitionEdit::ToggleOneWay)}
                >
                    { tr!("One way: nothing reaches A") }
                </button>
            </div>
            <button type="button" class="button quiet done" onclick={edit(PartitionEdit::ToggleEditor)}>
                { Icon::Cross.html() }<span class="word">{ tr!("Cancel") }</span>
            </button>
        </>
    }
}
