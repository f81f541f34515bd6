//! The results of the front page's search.

use yew::prelude::*;

use faultline_course::course::{Item, Passages, Record, search};
use faultline_course::glossary::Term;
use faultline_sim::language::translate;
use faultline_sim::{tr, trn};

use super::course::{kind, render_lab_tile, render_tiles};
use crate::{browser, manual, sequence};

#[derive(Properties, PartialEq)]
pub struct ResultsProps {
    pub query: String,
    pub progress: Record,
}

#[component]
pub fn Results(ResultsProps { query, progress }: &ResultsProps) -> Html {
    // The full text is `None` while it downloads. Without it, only names and summaries are searched.
    let passages = use_state(|| (!manual::is_available()).then(Passages::default));
    let setter = passages.setter();
    use_effect_with((), move |()| {
        if manual::is_available() {
            browser::fetch_text("manual/search.json", move |json| {
                setter.set(Some(json.as_deref().and_then(Passages::read).unwrap_or_default()))
            });
        }
    });

    let mut matches = search(query);
    let mut pages = Vec::new();
    for found in passages.iter().flat_map(|it| it.search(query)) {
        match Record::items().find(|it| it.address() == found.address) {
            Some(Item::Task(task)) => {
                matches.tasks.extend(Some(task).filter(|it| !matches.tasks.contains(it)))
            }
            Some(story @ Item::Story(_)) => {
                matches.labs.extend(story.lab().filter(|it| !matches.labs.contains(it)))
            }
            Some(item) if matches.titled.contains(&item) => {}
            _ if found.title.is_empty() => {}
            _ => pages.push(render_match(found.address.clone(), &found.title, &found.source)),
        }
    }

    matches.titled.retain(sequence::is_available);
    matches.tasks.retain(|it| !matches.titled.contains(&Item::Task(it)));
    let render_item = |it: Item| {
        let lab = it.lab().map(|lab| format!(" · {}", translate(lab.title))).unwrap_or_default();
        render_match(it.address(), translate(it.title()), &format!("{}{lab}", kind(it)))
    };

    let item_count = matches.titled.len() + matches.tasks.len();
    let term_count = matches.definitions.len() + matches.terms.len();
    let summary = match matches.labs.len() + item_count + term_count + pages.len() {
        _ if passages.is_none() => "…".into(),
        0 => tr!("Nothing matches. Try fewer or shorter words.").into(),
        count => trn!(count, "There is {count} result.", "There are {count} results."),
    };

    let tiles = matches.labs.iter().map(|lab| render_lab_tile(lab, progress, None));
    let tasks = matches.tasks.into_iter().map(Item::Task).map(render_item);
    let render_term = |it: &Term| {
        render_match(format!("#/glossary/{}", it.id()), translate(it.name), translate(it.means))
    };

    html! {
        <>
            <p class="soft" role="status">{ summary }</p>
            <div class="course">
                { render_list(tr!("With this title"), matches.titled.into_iter().map(render_item).collect()) }
                { render_list(tr!("Definitions"), matches.definitions.iter().map(render_term).collect()) }
                { render_tiles(tr!("Labs"), 1, tiles.collect(), html! {}) }
                { render_list(tr!("Lessons and challenges"), tasks.collect()) }
                { render_list(tr!("Manual and chapters"), pages) }
                { render_list(tr!("Glossary"), matches.terms.iter().map(render_term).collect()) }
            </div>
        </>
    }
}

fn render_match(href: String, title: &str, detail: &str) -> Html {
    html! { <li><a class="card" {href}><b>{ title }</b><small class="soft">{ detail }</small></a></li> }
}

fn render_list(title: &'static str, items: Vec<Html>) -> Html {
    html! {
        if !items.is_empty() {
            <section class="chapter span-7"><h3>{ title }</h3><ul class="matches">{ for items }</ul></section>
        }
    }
}
