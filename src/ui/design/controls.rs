//! The controls of a design's forms.

use yew::prelude::*;

use faultline_kit::design::{Control, Slider};
use faultline_sim::{Span, tr};

use super::{DesignContext, selection_for_subject};
use crate::browser;
use crate::state::{Edit, Msg, SelectionMsg};
use crate::widgets::Icon;
use crate::widgets::menu::{render_switch, segmented_control};

/// Renders one control of a design form, such as a slider or a switch.
pub fn render_control(editor: &DesignContext, control: &Control) -> Html {
    match control {
        Control::Slider(slider) => {
            html! { <SliderField slider={slider.clone()} onchange={editor.on_change(&slider.key)} /> }
        }
        Control::Choice { key, label, options, chosen } => html! {
            <div class="design-choice">
                <span aria-hidden="true">{ *label }</span>
                { segmented_control(
                    label, options.iter().copied(), chosen, &editor.on_change(key).reform(String::from)
                ) }
            </div>
        },
        Control::Switch { key, label, is_on } => render_switch(
            label,
            *is_on,
            &editor.on_change(key).reform(|is_on| if is_on { "on" } else { "off" }.into()),
        ),
        Control::Name { key, label, value } => html! {
            <label class="design-choice">
                <span>{ *label }</span>
                <input type="text" maxlength="40" autocapitalize="off" spellcheck="false" value={value.clone()}
                    onchange={editor.on_change(key).reform(|event: Event| browser::target_value(&event))} />
            </label>
        },
        Control::Button { key, label, .. } => {
            html! { <button type="button" class="button small" onclick={editor.on_press(key)}>{ label }</button> }
        }
        Control::Link { label, detail, subject } => {
            let selection = selection_for_subject(*subject);
            let onclick = editor
                .dispatch
                .reform(move |_: MouseEvent| Msg::from(SelectionMsg::Select(selection)));
            html! {
                <button type="button" class="design-link" {onclick}>
                    <b>{ label }</b>{ " " }<small>{ detail }</small>{ Icon::Right.html() }
                </button>
            }
        }
        Control::Action(action) => {
            let icon = if action.inputs.iter().any(|input| input.is_fault()) {
                Icon::Bolt
            } else {
                Icon::Check
            };

            let inputs = action.inputs.clone();
            let onclick = editor
                .dispatch
                .reform(move |_: MouseEvent| Msg::from(Edit::ApplyInputs(inputs.clone())));
            html! { <button type="button" class="button small" {onclick}>{ icon.html() }{ &action.label }</button> }
        }
        Control::Note(text) => html! { <p class="soft small">{ text }</p> },
        Control::Warning(text) => html! { <p class="design-warning">{ text }</p> },
        Control::Attempts { attempts, goal } => attempts_chart(attempts, *goal),
    }
}

/// Draws the attempts of an unanswered call on a time axis, with a line that marks the latency goal, `goal`.
fn attempts_chart(attempts: &[(Span, Span)], goal: Span) -> Html {
    let worst = attempts.last().map_or(Span::ZERO, |(_, end)| *end);
    let share = |time: Span| time.us() as f64 / worst.max(goal).us().max(1) as f64;
    html! {
        <div class="design-attempts">
            <div aria-hidden="true">
                for (index, (start, end)) in attempts.iter().enumerate() {
                    <span ~style={format!("--from:{:.4};--to:{:.4}", share(*start), share(*end))}>
                        if share(*end) - share(*start) > 0.16 {
                            { Icon::Cross.html() }{ tr!("try {number}", number = index + 1) }
                        }
                    </span>
                }
                <i ~style={format!("--from:{:.4}", share(goal))} />
            </div>
            <p>
                <span class="soft">{ tr!("At worst, the caller waits {worst}") }</span>
                { " " }
                <span>{ tr!("goal: {goal}") }</span>
            </p>
        </div>
    }
}

/// The properties of a [`SliderField`].
#[derive(Properties, PartialEq)]
pub struct SliderProps {
    /// The slider's label, steps and current position.
    pub slider: Slider,
    /// Receives the value when the user releases the slider's thumb or types a value.
    pub onchange: Callback<String>,
}

/// A label, a value that can be typed, and a slider.
#[component]
pub fn SliderField(SliderProps { slider, onchange }: &SliderProps) -> Html {
    // Setting this state also re-renders, which restores the old value if a change is rejected.
    let dragged = use_state(|| None::<usize>);
    let last = slider.steps.len().saturating_sub(1);
    let position = dragged.unwrap_or(slider.position).min(last);
    let Some((_, shown)) = slider.steps.get(position).cloned() else {
        return crate::widgets::empty_view();
    };

    let step_of = move |event: &Event| {
        browser::target_value(event).parse::<usize>().unwrap_or_default().min(last)
    };
    let oninput = {
        let dragged = dragged.clone();
        move |event: InputEvent| dragged.set(Some(step_of(&event)))
    };

    let released = {
        let dragged = dragged.clone();
        let steps = slider.steps.clone();
        onchange.reform(move |event: Event| {
            let value = steps[step_of(&event)].0.clone();
            dragged.set(None);
            value
        })
    };

    let steps = slider.steps.clone();
    let typed = onchange.reform(move |event: Event| {
        let text = browser::target_value(&event);
        dragged.set(None);
        steps
            .iter()
            .find(|(_, label)| label.eq_ignore_ascii_case(text.trim()))
            .map_or(text, |(value, _)| value.clone())
    });

    html! {
        <div class="setting" role="group" aria-label={slider.label}>
            <span aria-hidden="true">{ slider.label }</span>
            <span class="value">
                <input type="text" maxlength="40" ~style={format!("--digits:{}", shown.len())} value={shown.clone()}
                    aria-label={tr!("{label}, value", label = slider.label)} onchange={typed} />
                if slider.key == "load" { { tr!("req/s") } }
            </span>
            <div class="slider" ~style={format!("--from:0;--to:{:.3}", position as f64 / last.max(1) as f64)}>
                <input type="range" min="0" max={last.to_string()} value={position.to_string()}
                    aria-label={slider.label} aria-valuetext={shown} {oninput} onchange={released} />
            </div>
        </div>
    }
}
