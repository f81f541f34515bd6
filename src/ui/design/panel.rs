//! The panel beside the picture: the form for the selected item, or the design as text.

use yew::prelude::*;

use faultline_kit::Setup;
use faultline_kit::design::{Control, Form, FormSubject, Section};

use super::DesignContext;
use super::controls::render_control;
use super::text::TextEditor;
use crate::browser;
use crate::state::{ComparisonMsg, Msg, Selection, SelectionMsg};
use crate::widgets::Icon;

/// The properties of a [`Panel`].
#[derive(Properties, PartialEq)]
pub struct PanelProps {
    /// The design, and the callback for changing it.
    pub editor: DesignContext,
    /// The design before the latest change, if there was one.
    pub previous: Option<Setup>,
}

/// The design panel, with a tab for the form and a tab for the text.
#[component]
pub fn Panel(PanelProps { editor, previous }: &PanelProps) -> Html {
    let shows_text = use_state_eq(|| false);
    let form = editor.form();
    let tab = |is_text: bool, id: &'static str, word: &'static str| {
        let (is_chosen, clicked, pressed) =
            (*shows_text == is_text, shows_text.clone(), shows_text.clone());
        let onkeydown = move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), "ArrowLeft" | "ArrowRight") {
                event.stop_propagation();
                pressed.set(!is_text);
                browser::focus(if is_text { "#design-tab" } else { "#text-tab" });
            }
        };
        html! {
            <button type="button" class="tab" role="tab" {id} aria-selected={is_chosen.to_string()} aria-controls="design-panel"
                tabindex={if is_chosen { "0" } else { "-1" }} onclick={move |_| clicked.set(is_text)} {onkeydown}>{ word }</button>
        }
    };
    let compare = previous.clone().map(|setup| {
        editor.dispatch.reform(move |_: MouseEvent| {
            Msg::Comparison(ComparisonMsg::CompareWith(setup.clone(), None))
        })
    });
    // Opening another form removes the focused control, so move the focus to the new form's title.
    let is_first = use_mut_ref(|| true);
    use_effect_with(form.title.clone(), move |_| {
        if !is_first.replace(false) && browser::focus_is_lost() {
            browser::focus("#design-title");
        }
    });
    html! {
        <>
            <div class="tab-list" role="tablist" aria-label="Design">{ tab(false, "design-tab", "Design") }{ tab(true, "text-tab", "Text") }</div>
            <div class="design-body" id="design-panel" role="tabpanel" aria-labelledby={if *shows_text { "text-tab" } else { "design-tab" }}>
                if *shows_text {
                    <TextEditor editor={editor.clone()} line={form.line} />
                } else {
                    { render_form(editor, &form) }
                }
            </div>
            <footer class="design-foot">
                if let Some(onclick) = compare {
                    <button type="button" class="button" {onclick}>{ Icon::Columns.html() }{ "Compare with my previous design" }</button>
                }
                <p class="soft">{ "A model for learning, not a capacity planner." }</p>
            </footer>
        </>
    }
}

fn render_form(editor: &DesignContext, form: &Form) -> Html {
    let back = editor
        .dispatch
        .reform(|_: MouseEvent| Msg::Selection(SelectionMsg::Select(Selection::Nothing)));
    let is_shown = |section: &&Section| {
        section
            .controls
            .first()
            .is_some_and(|first| !(editor.is_lesson_task && matches!(first, Control::Action(_))))
    };
    html! {
        // A new key recreates the element, which scrolls the panel to the top.
        <div key={form.title.clone()} class="design-form">
            <header>
                <div>
                    <p class="eyebrow">{ &form.eyebrow }</p>
                    <h2 id="design-title" tabindex="-1">{ &form.title }</h2>
                </div>
                <div class="row">
                    if editor.subject() != FormSubject::Whole {
                        <button type="button" class="button small" onclick={back}>{ "All parts" }</button>
                    }
                    if !editor.is_lesson_task {
                        if editor.subject() != FormSubject::Whole { { editor.render_add_part_menu(&form.add_part_buttons, "design-add") } }
                        <>{ for form.header_buttons.iter().map(|it| render_control(editor, it)) }</>
                    }
                </div>
            </header>
            <>{ for form.sections.iter().filter(is_shown).map(|it| render_section(editor, it)) }</>
        </div>
    }
}

fn render_section(editor: &DesignContext, section: &Section) -> Html {
    let controls = html! { <div class="design-controls">{ for section.controls.iter().map(|it| render_control(editor, it)) }</div> };
    html! {
        if section.is_collapsed {
            <details><summary>{ &section.title }</summary>{ controls }</details>
        } else {
            <section>if !section.title.is_empty() { <h3 class="eyebrow">{ &section.title }</h3> }{ controls }</section>
        }
    }
}
