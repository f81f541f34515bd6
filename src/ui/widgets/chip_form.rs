//! The dialog for editing or adding one action of the script, in a form or as text.

use yew::prelude::{Callback, Html, MouseEvent, Properties, SubmitEvent, component, html};

use faultline_diagrams::{ActionField, FieldKind, GROUPS, action_fields, action_text};
use faultline_kit::Lab;
use faultline_play::explain::names::labels::with_quotation_marks;
use faultline_play::script::{ACTS, Line, Trigger, Verb, read_line, values};
use faultline_play::{Chip, ChipEdit};
use faultline_sim::{Time, tr};

use crate::browser;
use crate::state::{MarkerMsg, Msg, NotifyMsg};

use super::Icon;

/// Properties of [`ChipForm`].
#[derive(Clone, PartialEq, Properties)]
pub struct ChipFormProps {
    /// The index and the timeline marker of the action to edit; `None` when adding an action.
    pub chip: Option<(usize, Chip)>,
    /// Names of all nodes.
    pub nodes: Vec<String>,
    pub now: Time,
    pub lab: &'static Lab,
    pub dispatch: Callback<Msg>,
}

/// The form that edits or adds an action.
#[component]
pub fn ChipForm(props: &ChipFormProps) -> Html {
    match &props.chip {
        Some((index, chip)) => render_edit_view(props, *index, chip),
        None => render_add_form(props),
    }
}

fn render_edit_view(props: &ChipFormProps, index: usize, chip: &Chip) -> Html {
    let act = |words: &'static str, icon: Icon, msg: ChipAction| {
        let onclick = props.dispatch.reform(move |_: MouseEvent| msg.to_msg(index));
        html! {
            <button type="button" class="button" {onclick}>{ icon.html() }{ words }</button>
        }
    };

    html! {
        <div class="stack" key={format!("{} {}", chip.words, chip.time)}>
            if let Some(why) = &chip.refused {
                <p class="notice">{ with_quotation_marks(&tr!("Not done: {why}.")) }</p>
            }
            if chip.scripted {
                <p class="soft">
                    { tr!("A script plays this action. If you change it, the run becomes your own.") }
                </p>
            }
            <div class="row">
                { act(tr!("Earlier"), Icon::Back, ChipAction::Move(-1)) }
                { act(tr!("Later"), Icon::Step, ChipAction::Move(1)) }
                { act(tr!("Go there"), Icon::Flag, ChipAction::GoTo) }
                { act(tr!("Delete"), Icon::Cross, ChipAction::Delete) }
            </div>
            { render_fields_form(props, index, chip) }
            { render_text_form(props, index, chip) }
        </div>
    }
}

/// The operations of the dialog's buttons.
#[derive(Clone, Copy)]
enum ChipAction {
    Move(i8),
    GoTo,
    Delete,
}

impl ChipAction {
    fn to_msg(self, index: usize) -> Msg {
        Msg::from(match self {
            ChipAction::Move(by) => MarkerMsg::Move(index, by),
            ChipAction::GoTo => MarkerMsg::GoTo(index),
            ChipAction::Delete => MarkerMsg::Change(index, ChipEdit::Delete),
        })
    }
}

/// Parses a time such as `1.25 s`. A decimal number without a unit means seconds, because the page displays times in
/// that form. An integer without a unit, such as `1250`, is ambiguous and is rejected.
fn parse_time(text: &str) -> Result<Time, String> {
    values::time(text, if text.contains(['.', ',']) { "s" } else { "" })
}

fn render_fields_form(props: &ChipFormProps, index: usize, chip: &Chip) -> Html {
    let fields = action_fields(&chip.words, &props.nodes);
    let all = fields.clone();
    let onsubmit = props.dispatch.reform(move |event: SubmitEvent| {
        event.prevent_default();
        let value = |index: usize| browser::field_value(&event, &format!("field{index}"));
        let mut values = Vec::new();
        for index in 0..all.len() {
            values.push(value(index));
        }

        let words = action_text(&all, &values);
        match parse_time(&browser::field_value(&event, "time")) {
            Ok(time) => Msg::from(MarkerMsg::Change(index, ChipEdit::Change { time, words })),
            Err(why) => Msg::Notify(NotifyMsg::ShowError(why)),
        }
    });

    html! {
        <form class="stack" {onsubmit}>
            <div class="row act-fields">
                <label class="field"><span>{ tr!("time of an action" => "At") }</span>
                    <input
                        type="text"
                        class="number"
                        name="time"
                        aria-label={tr!("At, time")}
                        ~defaultValue={chip.time.to_script()}
                        autofocus=true
                    />
                </label>
                <>{ for fields.iter().enumerate().map(|(index, field)| render_field_input(props, index, field)) }</>
                <button type="submit" class="button main">{ tr!("verb: change an action" => "Change") }</button>
            </div>
        </form>
    }
}

fn render_field_input(props: &ChipFormProps, index: usize, field: &ActionField) -> Html {
    let name = format!("field{index}");
    let choice = |options: &[&str]| {
        html! {
            <select lang="en" name={name.clone()}>
                { for options.iter().map(|option| html! {
                    <option value={option.to_string()} selected={*option == field.value}>
                        { if option.is_empty() { "–" } else { option } }
                    </option>
                }) }
            </select>
        }
    };

    let entry = match field.kind {
        FieldKind::Verb => choice(&compatible_verbs(&field.value)),
        FieldKind::Node => choice(&props.nodes.iter().map(String::as_str).collect::<Vec<_>>()),
        FieldKind::Group => choice(&[GROUPS[0], GROUPS[1], GROUPS[2], ""]),
        FieldKind::Text | FieldKind::Setting => html! {
            <input type="text" name={name.clone()} ~defaultValue={field.value.clone()} />
        },
    };

    html! { <label class="field"><span>{ &field.label }</span>{ entry }</label> }
}

/// Returns the verbs that take the same arguments as `verb`, including `verb` itself.
fn compatible_verbs(verb: &str) -> Vec<&'static str> {
    let arguments = Verb::from_word(verb).map(Verb::arguments);
    Verb::ALL.into_iter().filter(|it| Some(it.arguments()) == arguments).map(Verb::word).collect()
}

fn render_text_form(props: &ChipFormProps, index: usize, chip: &Chip) -> Html {
    let line = format!("{} {}", chip.time.to_script(), chip.words);
    let lab = props.lab;
    let onsubmit = props.dispatch.reform(move |event: SubmitEvent| {
        event.prevent_default();
        let line = browser::field_value(&event, "line");
        match parse_line(&line, lab) {
            Ok((time, words)) => {
                Msg::from(MarkerMsg::Change(index, ChipEdit::Change { time, words }))
            }
            Err(why) => Msg::Notify(NotifyMsg::ShowError(why)),
        }
    });

    html! {
        <form class="acts-form wide" {onsubmit}>
            <label class="field"><span>{ tr!("As text") }</span>
                <input type="text" name="line" lang="en" ~defaultValue={line} />
            </label>
            <button type="submit" class="button">{ tr!("Change to this") }</button>
        </form>
    }
}

/// Parses a script line such as `1.250s crash n1`.
fn parse_line(line: &str, lab: &'static Lab) -> Result<(Time, String), String> {
    let Line { trigger, act, .. } = read_line(line, lab)?;
    match trigger {
        Trigger::At(time) => Ok((time, act.to_string())),
        Trigger::After(_) | Trigger::Before(_) | Trigger::When(_) | Trigger::Every(_) => {
            Err(tr!("start the line with a time, as in 1.25s crash n1").to_string())
        }
    }
}

fn render_add_form(props: &ChipFormProps) -> Html {
    let onsubmit = props.dispatch.reform(move |event: SubmitEvent| {
        event.prevent_default();
        let words = browser::field_value(&event, "words").trim().to_string();
        match parse_time(&browser::field_value(&event, "time")) {
            Ok(time) => Msg::from(MarkerMsg::Add(time, words)),
            Err(why) => Msg::Notify(NotifyMsg::ShowError(why)),
        }
    });

    html! {
        <>
            <form class="row act-fields" {onsubmit}>
                <label class="field"><span>{ tr!("time of an action" => "At") }</span>
                    <input
                        type="text"
                        class="number"
                        name="time"
                        aria-label={tr!("At, time")}
                        ~defaultValue={props.now.to_script()}
                    />
                </label>
                <label class="field"><span>{ tr!("label of the field for an action" => "Do") }</span>
                    <input
                        type="text"
                        name="words"
                        lang="en"
                        ~defaultValue={"crash leader".to_string()}
                        autofocus=true
                    />
                </label>
                <button type="submit" class="button main">{ tr!("Add") }</button>
            </form>
            <details>
                <summary>{ tr!("Available actions") }</summary>
                <dl class="claims" lang="en">
                    { for ACTS.iter().map(|act| html! {
                        <div><dt><code>{ act.name }</code></dt><dd>{ act.means }</dd></div>
                    }) }
                </dl>
            </details>
        </>
    }
}
