//! The recap of a path, which is also its ending. Only its heading is part of the front page's download.

mod contents;

use yew::prelude::*;

use faultline_course::course::{Path, Record};
use faultline_sim::language::translate;
use faultline_sim::tr;

use crate::chunk::{AnyChunk, chunk, lazy_view};
use crate::widgets::Icon;
use crate::{browser, labs};

chunk! {
    CONTENTS: fn(&'static Path, Record) -> Html = contents::render, in ending
}

#[derive(Properties, PartialEq)]
pub struct EndingProps {
    pub path: &'static Path,
    pub progress: Record,
}

#[component]
pub fn Ending(props: &EndingProps) -> Html {
    let path = props.path;
    use_effect_with(path, |_| {
        // The ending also returns when the learner empties the search box.
        if !browser::is_typing() {
            focus();
        }
    });

    let lessons = path.lessons();
    let labs = lessons.iter().filter_map(|it| labs::find(it.lab)).map(|it| it as &dyn AnyChunk);
    let chunks = labs.chain([&CONTENTS as &dyn AnyChunk]).collect();
    let progress = props.progress.clone();
    let name = translate(path.title);
    let (icon, title) = if path.is_finished(&progress) {
        (Icon::Check, tr!("You have finished “{path}”", path = name))
    } else {
        (Icon::Book, tr!("Recap of “{path}”", path = name))
    };
    html! {
        <section class="card path-ending" aria-labelledby="path-ending-title">
            <header>
                <span class="is-good">{ icon.html() }</span>
                <h3 id="path-ending-title" tabindex="-1">{ title }</h3>
                <button type="button" class="button" onclick={|_| browser::print()}>{ tr!("Print") }</button>
            </header>
            { lazy_view(chunks, move || CONTENTS.get()(path, progress.clone())) }
        </section>
    }
}

/// Scrolls to the ending and focuses its heading, if the page shows one.
pub fn focus() {
    if let Some(ending) = browser::query_selector(".path-ending") {
        ending.scroll_into_view();
        browser::focus("#path-ending-title");
    }
}
