//! A lab's notes for teachers: one page, for the screen or for printing.

use yew::prelude::{Html, html};

use faultline_course::course::{Chapter, challenges_of, lessons_of, notes_of};
use faultline_kit::{Definition, Lab, Scenario};

use crate::chunk::lazy_render;
use crate::route::{lab_hash, scenario_hash, talk_hash};
use crate::share::{DeckSources, SHARE};

use super::{render_lesson_links, render_navigation, render_task_link};

pub fn render_page(lab: &'static Lab) -> Html {
    html! {
        <main class="page prose teach notes">
            <p class="soft">{ lab.section }</p>
            <h1>{ lab.title }</h1>
            <p>{ lab.summary }</p>
            { render_navigation(vec![
                (format!("#{}", lab_hash(lab.id)), "Open the story"),
                (format!("#{}", talk_hash(lab.id)), "Present the story"),
                (format!("#{}?seed=1", lab_hash(lab.id)), "Open the lab"),
                ("#/teach".into(), "For teachers"),
            ]) }
            <p class="on-screen">
                { "Unless the demonstration says otherwise, begin with Open the lab. The scenarios are listed below." }
            </p>
            <ul class="plain">
                <>{ for lessons_of(lab.id).map(|it| html! { <li>{ "Lesson: " }{ render_lesson_links(it) }</li> }) }</>
                <>
                    { for challenges_of(lab.id).map(|it| html! { <li>{ "Challenge: " }{ render_task_link(it) }</li> }) }
                </>
            </ul>
            <section class="on-screen">
                <h2>{ "The story as slides" }</h2>
                { lazy_render(&SHARE, |share| share.deck, DeckSources { lab, run: None, prefers_story: true }) }
            </section>
            <>{ for notes_of(lab.id).unwrap_or_default().iter().map(render_chapter) }</>
            <section class="on-screen">
                <h2>{ "Scenarios" }</h2>
                <ul>{ for lab.scenarios.iter().map(|scenario| render_scenario_item(lab, scenario)) }</ul>
                { render_vocabulary(lab) }
            </section>
        </main>
    }
}

fn render_chapter(chapter: &Chapter) -> Html {
    let items = chapter.items.iter().map(|item| html! { <li>{ *item }</li> });
    html! {
        <section>
            <h2>{ chapter.heading }</h2>
            if chapter.is_numbered { <ol>{ for items }</ol> } else { <ul>{ for items }</ul> }
        </section>
    }
}

fn render_scenario_item(lab: &'static Lab, scenario: &'static Scenario) -> Html {
    html! {
        <li><a href={format!("#{}", scenario_hash(lab, scenario))}>{ scenario.title }</a>{ ". " }{ scenario.shows }</li>
    }
}

/// Renders the lab's vocabulary for scripts and lessons: conditions, selectors, commands, faults and settings.
fn render_vocabulary(lab: &'static Lab) -> Html {
    let list = |title: &'static str, definitions: Vec<Definition>| {
        html! {
            if !definitions.is_empty() {
                <h3>{ title }</h3>
                <dl class="glossary">{ for definitions.into_iter().map(|definition| html! {
                    <div><dt><code>{ definition.name }</code></dt><dd>{ definition.means }</dd></div>
                }) }</dl>
            }
        }
    };

    html! {
        <details>
            <summary>{ "Keywords for lessons about this lab" }</summary>
            { list("Conditions", lab.goals().map(Into::into).collect()) }
            { list("Nodes", lab.all_selectors().map(Into::into).collect()) }
            { list("Commands", lab.commands.to_vec()) }
            { list("Faults", lab.faults.to_vec()) }
            <h3>{ "Settings" }</h3>
            <dl class="glossary">{ for lab.params.iter().map(|param| html! {
                <div><dt><code>{ param.name }</code></dt><dd>{ param.label }{ ". " }{ param.meaning }</dd></div>
            }) }</dl>
        </details>
    }
}
