//! What can be done with what is selected.

use yew::prelude::{Callback, Event, Html, MouseEvent, classes, html};

use crate::browser;
use crate::piece::Piece;

use faultline_draw::stage::Act;
use faultline_kit::Param;
use faultline_play::Session;
use faultline_play::compare::Move;
use faultline_play::embed::options::Action;
use faultline_play::words::brief;
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, Input, NodeId, Scene, Span};

use crate::parts::{Icon, act_button, plain};
use crate::shared::Shared;
use crate::state::{Edit, GroupEdit, Groups, Msg, Play, Say, Selection};

use super::chosen::chosen;

#[derive(Clone, PartialEq)]
pub struct Tray {
    pub scene: Shared<Scene>,
    pub selection: Selection,
    pub groups: Option<Shared<Groups>>,
    /// Whether the lab has anything that nodes can be asked.
    pub commands: bool,
    /// The node in charge, if one is.
    pub leader: Option<NodeId>,
    /// Whether nobody has done anything yet.
    pub untouched: bool,
    /// The parameters that are turned from here, and their present values.
    pub turned: Vec<(&'static Param, u64)>,
    /// What the lab offers to do now, the most telling first.
    pub acts: Vec<Act>,
    /// Nothing is to be seen for so long: only a timer can end it.
    pub quiet: Option<Span>,
    pub dispatch: Callback<Msg>,
}

impl Tray {
    /// What is turned beside the stage of this session, as it is now.
    pub fn turned(session: &Session) -> Vec<(&'static Param, u64)> {
        session.lab().turned().map(|param| (param, session.param(param.name))).collect()
    }
}

impl Piece for Tray {
    fn html(&self) -> Html {
        view(self)
    }
}

fn view(props: &Tray) -> Html {
    let acts = match (&props.groups, props.selection) {
        (None, Selection::Nothing) => nothing(props),
        (None | Some(_), _) => chosen(props),
    };
    html! {
        <div class="tray" data-tray="" data-stage="" role="toolbar" aria-label="Acts">{ acts }</div>
    }
}

pub(super) fn button(
    props: &Tray,
    icon: Icon,
    (verb, object): (&str, &str),
    (harm, kind): (bool, &'static str),
    msg: impl Fn() -> Msg + 'static,
) -> Html {
    act_button(icon, verb, object, harm, kind, props.dispatch.reform(move |_: MouseEvent| msg()))
}

pub(super) fn act(props: &Tray, icon: Icon, words: (&str, &str), input: Input) -> Html {
    let kind = (input.is_fault(), Action::of(&input).class());
    button(props, icon, words, kind, move || Msg::Edit(Edit::Act(vec![input.clone()])))
}

fn nothing(props: &Tray) -> Html {
    let cut = props.scene.links.iter().any(|link| link.cut || link.settings.is_some());
    let down = |node: &&SceneNode| node.condition == Condition::Down;
    let first_down = props.scene.nodes.iter().find(down);
    let all_down = props.scene.nodes.iter().all(|node| node.condition == Condition::Down);
    let restart = first_down.filter(|_| all_down).map(|node| node.id);
    // What there is no room for beside the first one is left out.
    let offers = props
        .acts
        .iter()
        .enumerate()
        .map(|(place, act)| offered(props, act, if place == 0 { "main invite" } else { "" }));
    html! {
        <>
            if props.acts.is_empty() { { start(props, restart) } } else { <div class="offers">{ for offers }</div> }
            <div class="loads">
                { for props.turned.iter().enumerate().map(|(place, turned)| turn(props, place == 0, *turned)) }
            </div>
            { button(props, Icon::Split, ("Partition", ""), (true, Action::Partition.class()), || Msg::Edit(Edit::Groups(GroupEdit::Toggle))) }
            if cut { { heal_all(props) } }
        </>
    }
}

/// An act that the lab offers.
fn offered(props: &Tray, act: &Act, class: &'static str) -> Html {
    let inputs = act.inputs.clone();
    let kind = inputs.first().map_or("", |input| Action::of(input).class());
    let onclick = props.dispatch.reform(move |_: MouseEvent| Msg::Edit(Edit::Act(inputs.clone())));
    html! {
        <button type="button" class={classes!("button", class, kind)} {onclick}><span>{ act.label.clone() }</span></button>
    }
}

/// The one thing that is most worth doing while nothing is selected.
fn start(props: &Tray, restart: Option<NodeId>) -> Html {
    let invite = |icon: Icon, words: String, input: Input| {
        let onclick =
            props.dispatch.reform(move |_: MouseEvent| Msg::Edit(Edit::Act(vec![input.clone()])));
        html! {
            <button type="button" class="button main invite act-kill" {onclick}>{ icon.html() }<span>{ words }</span></button>
        }
    };
    match (restart, props.quiet, props.leader) {
        (Some(node), _, _) => {
            invite(Icon::Restart, format!("Restart {}", plain(node)), Input::Restart(node))
        }
        (None, _, Some(leader)) if props.untouched => {
            invite(Icon::Power, format!("Kill the leader, {leader}"), Input::Crash(leader))
        }
        (None, Some(quiet), _) => html! {
            <>
                <p class="tray-hint soft">{ format!("Nothing happens for {}.", brief(quiet)) }</p>
                { button(props, Icon::Step, ("Skip ahead", ""), (false, ""), || Msg::Play(Play::Go(Move::Step))) }
            </>
        },
        (None, None, _) => html! {
            <p class="tray-hint soft">{ "Select a node, a link or a message." }</p>
        },
    }
}

/// One parameter: a choice by its words, a number as one. The first, which is the load or what else matters
/// most, has a slider as well.
fn turn(props: &Tray, first: bool, (param, value): (&'static Param, u64)) -> Html {
    let write = props.dispatch.reform(move |event: Event| {
        match param.read(browser::value_of(&event).trim()) {
            Ok(value) => set(param, value),
            Err(why) => Msg::Say(Say::Complain(why)),
        }
    });
    let (label, unit) = (param.label, param.unit);
    if !param.choices.is_empty() {
        let now = param.text(value);
        return html! {
            <label class="load act-load" title={label}>
                <span>{ label }</span>
                <select onchange={write}>
                    { for param.choices.iter().map(|word| html! { <option selected={*word == now}>{ *word }</option> }) }
                </select>
            </label>
        };
    }
    html! {
        <div class="load act-load" role="group" aria-label={label} title={label}>
            <span aria-hidden="true">{ label }</span>
            if first { { slider(props, param, value) } }
            <input type="number" class="number" value={value.to_string()} onchange={write} aria-label={format!("{label}, {unit}")} />
        </div>
    }
}

fn set(param: &'static Param, value: u64) -> Msg {
    Msg::Edit(Edit::Act(vec![Input::Set(param.name.to_string(), value)]))
}

/// Its steps are 1, 2, 5, 10 and so on.
fn slider(props: &Tray, param: &'static Param, value: u64) -> Html {
    let steps = steps(param.range);
    let place = steps.iter().rposition(|step| *step <= value).unwrap_or_default();
    let last = steps.len().saturating_sub(1);
    let slide = props.dispatch.reform(move |event: Event| {
        let place: usize = browser::value_of(&event).parse().unwrap_or_default();
        set(param, steps.get(place).copied().unwrap_or(param.default))
    });
    html! {
        <input type="range" min="0" max={last.to_string()} value={place.to_string()} onchange={slide}
            aria-label={param.label} aria-valuetext={format!("{value} {}", param.unit)} />
    }
}

/// 0, 1, 2, 5, 10, 20 and so on, as far as they lie in the range; each value of a small one.
fn steps((least, greatest): (u64, u64)) -> Vec<u64> {
    if greatest - least <= 20 {
        return (least..=greatest).collect();
    }
    let decades = std::iter::successors(Some(1_u64), |decade| decade.checked_mul(10));
    let steps = decades.flat_map(|decade| [1, 2, 5].map(|step| decade.saturating_mul(step)));
    let steps = std::iter::once(0).chain(steps);
    steps.skip_while(|step| *step < least).take_while(|step| *step <= greatest).collect()
}

pub(super) fn heal_all(props: &Tray) -> Html {
    act(props, Icon::Link, ("Heal all", ""), Input::HealAll)
}
