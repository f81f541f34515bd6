//! The question about the cause. Its choices are shown only once the learner has ended the shift.

use yew::prelude::*;

use faultline_course::lesson::{Criterion, Lesson, shuffled_order};
use faultline_course::outage::{SystemMap, translate_text};
use faultline_sim::{NodeId, tr};

use super::dialogs::root_cause_question;
use super::view::on_click;
use super::{Msg, OnCallPage};
use crate::widgets::render_prose;

#[derive(Clone, PartialEq)]
struct Cause {
    /// The index of the choice in the file.
    index: usize,
    part: Option<NodeId>,
    text: String,
}

/// Splits a choice such as `db: A bad release` into a part of the map and the rest.
pub fn split_choice<'a>(text: &'a str, map: &SystemMap) -> Option<(NodeId, &'a str)> {
    let (name, rest) = text.split_once(": ")?;
    Some((map.parts.iter().find(|part| part.id.to_string() == name)?.id, rest))
}

/// Returns the text of the first right choice.
pub fn right_cause(lesson: &Lesson) -> &str {
    let mut choices = root_cause_question(lesson).1.iter();
    choices.find(|it| it.criterion == Criterion::Given(true)).map_or("", |it| &it.text)
}

pub fn render_question(state: &OnCallPage, send: &Callback<Msg>) -> Html {
    if !state.record.is_committed() {
        let (warning, label) = match state.shift.end() {
            Some(_) => (
                tr!("Once you see the possible causes, you must answer before you can try again."),
                tr!("Show the causes"),
            ),
            None => (
                tr!(
                    "The service does not count as restored yet. Seeing the possible causes ends your shift."
                ),
                tr!("End the shift, and show the causes"),
            ),
        };

        return html! {
            <div class="lesson-ask">
                <p>{ warning }</p>
                <button type="button" class="button main" onclick={on_click(send, Msg::Commit)}>{ label }</button>
            </div>
        };
    }

    let (question, choices) = root_cause_question(&state.lesson);
    let map = state.system.as_ref().map(|(map, _)| map);
    let order = shuffled_order(&question.text, choices.iter().map(|choice| choice.text.as_str()));
    let on_part = |&index: &usize| {
        let (part, text) = split_choice(&choices[index].text, map?)?;
        Some(Cause { index, part: Some(part), text: translate_text(text) })
    };

    let plain =
        |&index: &usize| Cause { index, part: None, text: translate_text(&choices[index].text) };
    let causes: Vec<Cause> = order
        .iter()
        .map(on_part)
        .collect::<Option<_>>()
        .unwrap_or_else(|| order.iter().map(plain).collect());

    let mut parts: Vec<NodeId> =
        map.iter().flat_map(|map| &map.parts).map(|part| part.id).collect();
    parts.retain(|part| causes.iter().any(|it| it.part == Some(*part)));
    html! { <CauseForm text={translate_text(&question.text)} {parts} {causes} send={send.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct CauseFormProps {
    text: String,
    /// The parts from which the learner chooses first. It is empty unless every cause names a part.
    parts: Vec<NodeId>,
    causes: Vec<Cause>,
    send: Callback<Msg>,
}

#[component]
fn CauseForm(CauseFormProps { text, parts, causes, send }: &CauseFormProps) -> Html {
    let marked = use_state(|| (None::<NodeId>, None::<usize>));
    let send = send.clone();
    let (part, chosen) = *marked;
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        chosen.into_iter().for_each(|choice| send.emit(Msg::SubmitCause(choice)));
    };

    let offer = |name: &'static str, label: String, checked: bool, value| {
        let mark = marked.setter();
        html! {
            <label class="offer">
                <input type="radio" {name} {checked} onchange={move |_: Event| mark.set(value)} />
                <span>{ render_prose(&label) }</span>
            </label>
        }
    };

    let offer_part =
        |id: &NodeId| offer("part", id.to_string(), part == Some(*id), (Some(*id), None));
    let offer_cause = |it: &Cause| {
        offer("cause", it.text.clone(), chosen == Some(it.index), (part, Some(it.index)))
    };

    html! {
        <form class="lesson-ask" {onsubmit}>
            if !parts.is_empty() {
                <fieldset class="suspects">
                    <legend>{ render_prose(text) }</legend><>{ for parts.iter().map(offer_part) }</>
                </fieldset>
            }
            if parts.is_empty() || part.is_some() {
                <fieldset>
                    <legend>
                        { render_prose(&part.map_or(text.clone(), |part| tr!("What happened at {part}?"))) }
                    </legend>
                    <>{ for causes.iter().filter(|it| it.part == part).map(offer_cause) }</>
                </fieldset>
            }
            <button type="submit" class="button main" disabled={chosen.is_none()}>
                { tr!("Answer, and go to the debrief") }
            </button>
        </form>
    }
}
