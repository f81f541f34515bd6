//! The front page's row of labs in which learners build something.

use yew::prelude::{Html, classes, html};

use faultline_sim::language::translate;
use faultline_sim::{msg, tr};

use crate::route::{find_listing, lab_hash};
use crate::widgets::Icon;

/// The data for each card, in order: the lab, the query of its link, the tint, the title, the description and the
/// link's text.
const BUILD_LAB_CARDS: [[&str; 6]; 2] = [
    [
        "system",
        "?seed=1",
        "tint-1",
        msg!("Design a system"),
        msg!(
            "Connect servers, caches and databases. Add timeouts, retries and breakers until it meets your goal."
        ),
        msg!("Start with a web shop"),
    ],
    [
        "workbench",
        "?scenario=the-printed-bully",
        "tint-2",
        msg!("Write a protocol"),
        msg!(
            "Edit the course’s Python and run it on five nodes, on a network that loses messages."
        ),
        msg!("Fix the Bully election"),
    ],
];

/// Renders the "Build your own" section. Returns `None` if neither of its labs is available, as in a single-lab build.
pub fn render_section() -> Option<Html> {
    let card = |[id, query, tint, title, about, link]: [&'static str; 6]| {
        find_listing(id).map(|lab| html! {
            <a class={classes!("card", "make", tint)} href={format!("#{}{query}", lab_hash(id))}>
                { super::thumbnail(lab.thumbnail) }
                <div><h3>{ translate(title) }</h3><p>{ translate(about) }</p><span class="link">{ translate(link) }{ Icon::Arrow.html() }</span></div>
            </a>
        })
    };
    let cards: Vec<Html> = BUILD_LAB_CARDS.into_iter().filter_map(card).collect();
    (!cards.is_empty()).then(|| html! {
        <section class="wrap section" id="build" tabindex="-1" aria-labelledby="build-title">
            <header>
                <div>
                    <h2 id="build-title">{ tr!("Build your own") }</h2>
                    <p>{ tr!("Make something, then let Faultline search for the smallest fault that breaks it.") }</p>
                </div>
            </header>
            <div class="makes">{ for cards }</div>
        </section>
    })
}
