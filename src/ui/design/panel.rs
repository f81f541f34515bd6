//! The panel beside the picture: the form for the selected item, the design as text, or the charts.

use yew::prelude::*;

use faultline_kit::Setup;
use faultline_kit::design::{Control, Form, FormSubject, Section};
use faultline_play::Recorded;
use faultline_play::explain::names::words::format_clock;
use faultline_sim::language::translate;
use faultline_sim::{Input, msg, tr};

use super::charts::CHARTS;
use super::controls::render_control;
use super::text::TextEditor;
use super::{DesignContext, RunSoFar, wiring};
use crate::browser;
use crate::chunk::lazy_view;
use crate::state::{ComparisonMsg, Msg, Selection, SelectionMsg};
use crate::store::Draft;
use crate::widgets::Icon;

/// The properties of a [`Panel`].
#[derive(Properties, PartialEq)]
pub struct PanelProps {
    /// The design, and the callback for changing it.
    pub editor: DesignContext,
    /// The design to compare with, if there is one.
    pub previous: Option<Setup>,
    /// The run, for its charts and its changes.
    pub run: RunSoFar,
}

/// The id and the label of each tab.
const TABS: [(&str, &str); 3] =
    [("design-tab", msg!("Design")), ("text-tab", msg!("Text")), ("charts-tab", msg!("Charts"))];

/// The design panel, with tabs for the form, the text and the charts.
#[component]
pub fn Panel(PanelProps { editor, previous, run }: &PanelProps) -> Html {
    let chosen = use_state_eq(|| 0);
    let form = editor.form();
    let shown = use_mut_ref(|| editor.setup.clone()).replace(editor.setup.clone());
    if shown.program() != editor.setup.program() {
        Draft::of(&shown).move_to(&mut Draft::of(&editor.setup));
    }

    *use_mut_ref(|| None).borrow_mut() = Some(wiring::listen(editor));

    let tab = |index: usize| {
        let (id, word) = TABS[index];
        let is_chosen = *chosen == index;
        let clicked = chosen.clone();
        let pressed = chosen.clone();
        let onkeydown = move |event: KeyboardEvent| {
            let next = match event.key().as_str() {
                "ArrowLeft" => index + TABS.len() - 1,
                "ArrowRight" => index + 1,
                _ => return,
            } % TABS.len();
            event.stop_propagation();
            pressed.set(next);
            browser::focus(&format!("#{}", TABS[next].0));
        };

        html! {
            <button
                type="button"
                class="tab"
                role="tab"
                {id}
                aria-selected={is_chosen.to_string()}
                aria-controls="design-panel"
                tabindex={if is_chosen { "0" } else { "-1" }}
                onclick={move |_| clicked.set(index)}
                {onkeydown}
            >{ translate(word) }
            </button>
        }
    };

    let body = match *chosen {
        0 => render_form(editor, &form, run),
        1 => html! { <TextEditor editor={editor.clone()} line={form.line} /> },
        _ => {
            let editor = editor.clone();
            let run = run.clone();
            lazy_view(vec![&CHARTS], move || CHARTS.get()(editor.clone(), run.clone()))
        }
    };

    let compare = previous.clone().map(|setup| {
        editor.dispatch.reform(move |_: MouseEvent| {
            Msg::Comparison(ComparisonMsg::CompareWith(setup.clone(), None))
        })
    });

    // Opening another form removes the focused control, so move the focus to the new form's title.
    let is_first = use_mut_ref(|| true);
    let has_selection = editor.subject() != FormSubject::Whole;
    use_effect_with(form.title.clone(), move |_| {
        if !is_first.replace(false) && browser::focus_is_lost() {
            browser::focus("#design-title");
        }
        // On a phone, the form of a selection would open below the screen.
        if has_selection
            && let Some(form) = browser::query_selector("[data-layout=phone] .design-form")
        {
            form.scroll_into_view();
        }
    });

    html! {
        <>
            <div class="tab-list" role="tablist" aria-label={tr!("Design")}>{ for (0..TABS.len()).map(tab) }</div>
            <div class="design-body" id="design-panel" role="tabpanel" aria-labelledby={TABS[*chosen].0}>{ body }</div>
            <footer class="design-foot">
                if let Some(onclick) = compare {
                    <button type="button" class="button" {onclick}>
                        { Icon::Columns.html() }{ tr!("Compare with my previous design") }
                    </button>
                }
                <p class="soft">
                    { tr!("A model for learning, not a capacity planner.") }
                    if let Some(link) = editor.page_me_link() {
                        { " " }
                        <a href={link.clone()}>{ tr!("Page me") }</a>
                        { " · " }
                        <a href={format!("{link}&write=1")}>{ tr!("Make this an outage") }</a>
                    }
                </p>
            </footer>
        </>
    }
}

fn render_form(editor: &DesignContext, form: &Form, run: &RunSoFar) -> Html {
    let back =
        editor.dispatch.reform(|_: MouseEvent| Msg::from(SelectionMsg::Select(Selection::Nothing)));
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
                        <button type="button" class="button small" onclick={back}>{ tr!("All parts") }</button>
                    }
                    if !editor.is_lesson_task {
                        if editor.subject() != FormSubject::Whole {
                            { editor.render_add_part_menu(&form.add_part_buttons, "design-add") }
                        }
                        <>{ for form.header_buttons.iter().map(|it| render_control(editor, it)) }</>
                    }
                </div>
            </header>
            { render_changes_of_run(run) }
            <>{ for form.sections.iter().filter(is_shown).map(|it| render_section(editor, it)) }</>
        </div>
    }
}

/// Lists the run's `change` commands, which the picture shows although the design's text lacks them.
fn render_changes_of_run(run: &RunSoFar) -> Html {
    let render_change = |recorded: &Recorded| {
        let Input::Command(part, command) = &recorded.input else { return None };
        let change = command.strip_prefix("change ")?;
        let time = format_clock(recorded.time);
        Some(html! {
            <p class="small">{ tr!("At {time}, {part} is changed:") }{ " " }<code lang="en">{ change }</code></p>
        })
    };
    let changes: Vec<Html> = run.inputs.iter().filter_map(render_change).collect();

    html! {
        if !changes.is_empty() {
            <section><h3 class="eyebrow">{ tr!("Changed only in this run") }</h3>{ changes }</section>
        }
    }
}

fn render_section(editor: &DesignContext, section: &Section) -> Html {
    let controls = html! {
        <div class="design-controls">{ for section.controls.iter().map(|it| render_control(editor, it)) }</div>
    };
    html! {
        if section.is_collapsed {
            <details><summary>{ &section.title }</summary>{ controls }</details>
        } else {
            <section>if !section.title.is_empty() { <h3 class="eyebrow">{ &section.title }</h3> }{ controls }</section>
        }
    }
}
