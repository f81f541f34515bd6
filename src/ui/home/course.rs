//! The course on the front page: the tiles of one path, with the learner's progress.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use faultline_course::course::{Item, PATHS, Path, QUERY_LENGTH_MAX, Record, lessons_of};
use faultline_kit::{Listing, catalogue};
use faultline_sim::language::translate;
use faultline_sim::{tr, trn};

use super::search::Results;
use crate::chunk::AnyChunk;
use crate::route::{course_hash, query_param};
use crate::widgets::{Icon, Menu};
use crate::{browser, labs, sequence};

/// Number of background colours that the sections cycle through.
const TINT_COUNT: usize = 4;

/// Number of tiles in a row of the widest layout.
const MAX_TILES_PER_ROW: usize = 7;

#[derive(Properties, PartialEq)]
pub struct CourseProps {
    pub path: &'static Path,
    pub progress: Record,
}

#[component]
pub fn Course(CourseProps { path, progress }: &CourseProps) -> Html {
    let query =
        use_state(|| browser::IS_BROWSER.then(|| query_param("q")).flatten().unwrap_or_default());
    let is_searching = !query.trim().is_empty();
    use_effect_with((), move |()| _ = is_searching && browser::focus(".course-search input"));
    let setter = query.setter();
    let set_query = Callback::from(move |text| setter.set(text));
    // The address has the query, so that Back returns to the results.
    let oninput = set_query.reform(|event: InputEvent| {
        let text = browser::target_value(&event);
        browser::replace_hash(&format!("/?q={}", browser::percent_encode(&text)));
        text
    });
    let items = Vec::from_iter(path.items().into_iter().filter(sequence::is_available));
    let done = items.iter().filter(|it| progress.is_finished(**it)).count();
    // `assets/stills.js` learns from this list which labs exist.
    let lab_ids = Vec::from_iter(catalogue::listing().iter().map(|it| it.id)).join(" ");
    html! {
        <section class="wrap section" id="course" tabindex="-1" aria-labelledby="course-title" data-lab-ids={lab_ids}>
            <header>
                <div><h2 id="course-title">{ tr!("The course") }</h2><p>{ tr!("You have done {done} of the {all} steps on this path.", all = items.len()) }</p></div>
                <span class="row progress key" aria-hidden="true"><i class="finished" />{ tr!("progress" => "Finished") }<i class="mastered" />{ tr!("progress" => "Mastered") }</span>
            </header>
            <div class="paths">
                for it in &PATHS { { render_path_link(it, it == *path && !is_searching, set_query.reform(|_| String::new())) } }
                <label class="card course-search">
                    <b>{ Icon::Search.html() }{ tr!("Search") }</b>
                    <input type="search" maxlength={QUERY_LENGTH_MAX.to_string()} placeholder={tr!("Course and manual")} value={(*query).clone()} {oninput} />
                </label>
            </div>
            if is_searching {
                <Results query={(*query).clone()} progress={progress.clone()} />
            } else if *path == Path::all() {
                <div class="course">{ render_sections(&items, progress) }</div>
            } else {
                <div class="course path">{ render_up_next(path, progress) }<>{ for items.iter().filter_map(|it| render_tile(*it, progress)) }</></div>
            }
        </section>
    }
}

fn render_path_link(path: &Path, is_shown: bool, onclick: Callback<MouseEvent>) -> Html {
    let labs = path.labs();
    let (count, minutes) = (
        labs.len(),
        labs.iter().flat_map(|it| lessons_of(it.id)).map(|it| it.minutes).sum::<u64>(),
    );
    html! {
        if count > 1 {
            <a class="card" href={format!("#{}", course_hash(path.id))} aria-current={is_shown.then_some("true")} {onclick}>
                <b>{ translate(path.title) }</b>
                <small>{ translate(path.summary) }</small>
                <small class="soft">{ trn!(count, "{count} lab, {minutes} min of lessons", "{count} labs, {minutes} min of lessons") }</small>
            </a>
        }
    }
}

/// Returns what an item is, to accompany its title: `Lesson, 5 min`.
pub(super) fn kind(item: Item) -> String {
    match item {
        Item::Task(task) if item.has_questions() => {
            tr!("Lesson, {minutes} min", minutes = task.minutes)
        }
        Item::Task(task) => tr!("Challenge, {minutes} min", minutes = task.minutes),
        Item::Story(_) => tr!("Story").into(),
        // Translators: add that the chapter is in English.
        Item::Chapter(_) => tr!("Chapter").into(),
        _ => item.lab().map_or("", |lab| translate(lab.title)).into(),
    }
}

fn render_up_next(path: &Path, progress: &Record) -> Option<Html> {
    let next = path.remaining(progress).into_iter().find(sequence::is_available)?;
    Some(html! {
        <a class="card resume" href={next.address()}>
            <span class="eyebrow">{ tr!("Up next") }</span>
            <b>{ translate(next.title()) }</b>
            <small>{ kind(next) }</small>
            <span class="button main">{ if progress.places.is_empty() { tr!("verb" => "Start") } else { tr!("Continue") } }{ Icon::Arrow.html() }</span>
        </a>
    })
}

/// Renders the tiles under the headings of their sections. A chapter joins the section of the lab before it.
fn render_sections(items: &[Item], progress: &Record) -> Html {
    let mut sections: Vec<(&str, Vec<Html>)> = Vec::new();
    for item in items {
        match (item.lab().map(|lab| lab.section), sections.last_mut()) {
            (own, Some((title, tiles))) if own.is_none_or(|it| it == *title) => {
                tiles.extend(render_tile(*item, progress))
            }
            (own, _) => sections
                .push((own.unwrap_or_default(), Vec::from_iter(render_tile(*item, progress)))),
        }
    }
    sections
        .into_iter()
        .enumerate()
        .filter_map(|(index, (title, tiles))| render_tiles(translate(title), index, tiles))
        .collect()
}

/// Renders tiles under a heading, if there are any. `index` chooses their tint.
pub(super) fn render_tiles(heading: &str, index: usize, tiles: Vec<Html>) -> Option<Html> {
    (!tiles.is_empty()).then(|| {
        html! {
            <section class={classes!("chapter", format!("tint-{}", index % TINT_COUNT), format!("span-{}", tiles.len().min(MAX_TILES_PER_ROW)))}>
                <h3>{ heading }</h3>
                <>{ for tiles }</>
            </section>
        }
    })
}

/// Renders the tile of a chapter, or of the lab that begins with this item.
fn render_tile(item: Item, progress: &Record) -> Option<Html> {
    match item {
        Item::Story(_) => Some(render_lab_tile(item.lab()?, progress)),
        Item::Chapter(chapter) => Some(html! {
            <article class="tile reading">
                <div class="cover">{ Icon::Book.html() }{ kind(item) }</div>
                <div>
                    <a href={item.address()}><b>{ translate(chapter.title) }</b></a><small>{ translate(chapter.summary) }</small>
                    <p class="progress">{ render_dot(item, progress) } if progress.is_finished(item) { <span>{ tr!("progress" => "Finished") }</span> }</p>
                </div>
            </article>
        }),
        _ => None,
    }
}

fn render_dot(item: Item, progress: &Record) -> Html {
    html! { <i class={classes!(progress.is_finished(item).then_some("finished"), progress.is_mastered(item).then_some("mastered"))} /> }
}

pub(super) fn render_lab_tile(lab: &Listing, progress: &Record) -> Html {
    let (id, items) = (lab.id, Vec::from_iter(Item::of_lab(lab.id)));
    let state = match items.iter().all(|it| progress.is_mastered(*it)) {
        true => tr!("progress" => "Mastered").into(),
        false => tr!(
            "{done} of {all} done",
            done = items.iter().filter(|it| progress.is_finished(**it)).count(),
            all = items.len()
        ),
    };
    let name = tr!("{state}: lesson and challenges of {lab}", lab = translate(lab.title));
    let label =
        html! { <>for it in items { { render_dot(it, progress) } }<span>{ state }</span></> };
    // Prefetch a lab on hover. If that fails, opening the lab reports the error.
    let onpointerenter = move |_| {
        labs::find(id).into_iter().for_each(|lab| spawn_local(async { _ = lab.fetch().await }))
    };
    html! {
        <article class="tile" id={format!("course-{id}")} {onpointerenter}>
            { super::thumbnail(lab.thumbnail) }
            <div>
                <a href={Item::Story(id).address()}><b>{ translate(lab.title) }</b></a><small>{ translate(lab.tagline) }</small>
                <Menu button="progress" {name} {label}>{ sequence::menu_items(id, progress, None) }</Menu>
            </div>
        </article>
    }
}
