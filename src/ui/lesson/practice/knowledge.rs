//! The picture of a question: the event, the node's memory, and outlines of the other nodes.

use yew::prelude::*;

use faultline_course::practice::{PracticeQuestion, Wording};
use faultline_sim::language::translate;
use faultline_sim::tr;

use crate::bar::{Picker, main_menu};
use crate::lesson::LessonProps;
use crate::route::{course_hash, is_framed};
use crate::widgets::menu::Menu;
use crate::widgets::{Icon, render_logo_link};

/// Renders the top bar and, until the round has ended, what the node knows. No player exists yet that could reveal more.
pub fn render(
    page: &LessonProps,
    shown: Option<(&PracticeQuestion, &Wording)>,
    menu: Html,
) -> Html {
    let lab = page.lab;
    let label = html! {
        <><b>{ tr!("Be the node") }</b>{ " " }<span>{ translate(lab.title) }</span>{ Icon::Down.html() }</>
    };
    html! {
        <>
            <header class="bar">
                <h1 class={if is_framed() { "frame-title" } else { "unseen" }}>{ tr!("Be the node") }</h1>
                if !is_framed() {
                    { render_logo_link(format!("#{}", course_hash(lab.id))) }
                    <Menu class="picker" button="button" {label}><Picker {lab} /></Menu>
                }
                <span class="spread" />
                { main_menu(
                    &page.settings,
                    &page.set_settings,
                    html! { <>{ menu }<hr /></> },
                    crate::manual::link("practice", "item")
                ) }
            </header>
            { shown.map(|(question, wording)| render_facts(question, wording)) }
        </>
    }
}

fn render_facts(
    question: &PracticeQuestion,
    Wording { facts, kind, others, say, .. }: &Wording,
) -> Html {
    let lab = question.script.setup.lab();
    let node = lab.node_in_sentence(facts.me);
    let fields = |fields: &[(&'static str, String)]| {
        html! {
            <dl>
                for (label, value) in fields { <div><dt>{ *label }</dt><dd>{ lab.with_node_names(value) }</dd></div> }
            </dl>
        }
    };

    html! {
        <main class="knowledge" id="knowledge">
            <p class="say">{ tr!("You are {node}.") }{ " " }<span class="is-doubt">{ say }</span></p>
            <p class="soft">{ tr!("You see only what {node} knows.") }</p>
            <div class="known">
                <div class="outlines" aria-hidden="true">
                    if let Some(from) = facts.from { <i class="sender">{ from.to_string() }</i> }
                    if !others.is_empty() {
                        <span>
                            <small>{ tr!("state unknown") }</small>for id in others { <i>{ id.to_string() }</i> }
                        </span>
                    }
                </div>
                <div class="arriving">
                    <p>
                        <b>{ translate(question.decision.event) }</b>
                        { " " }
                        <span lang="en">{ (*kind != question.decision.event).then_some(*kind) }</span>
                    </p>
                    { fields(&facts.event) }
                </div>
                <div class="remembered">
                    <p class="me"><i>{ facts.me.to_string() }</i>{ " " }{ tr!("You") }</p>
                    { fields(&facts.memory) }
                    if let Some((title, tiles)) = &facts.panel {
                        <div class="known-panel">
                            <p>{ title }</p>
                            <ol>
                                for [value, detail, caption] in tiles {
                                    <li>
                                        <small>{ caption }</small>{ " " }<span><b>{ value }</b>{ " " }{ detail }</span>
                                    </li>
                                }
                            </ol>
                        </div>
                    }
                </div>
            </div>
        </main>
    }
}
