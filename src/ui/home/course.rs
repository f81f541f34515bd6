//! The course on the front page: chapters of tiles, one for each lab, with the learner's progress.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use faultline_course::course::{Progress, challenges_of, lessons_of, sections};
use faultline_kit::Listing;
use faultline_kit::catalogue::{self, Listed};
use faultline_play::compare::pairs::available_pairs;

use crate::bar::exercise_item;
use crate::chunk::AnyChunk;
use crate::labs;
use crate::route::{compare_hash, find_listing, lab_hash, learn_hash};
use crate::widgets::menu::segmented_control;
use crate::widgets::{Icon, Menu};

/// The filter options: `None` for all labs, or an index into [`BREAKS`](faultline_kit::BREAKS).
const TOPIC_FILTERS: [(Option<usize>, &str); 4] =
    [(None, "All"), (Some(0), "Crashes"), (Some(1), "Partitions"), (Some(2), "Overload")];

/// Number of background colours that the chapters cycle through.
const TINT_COUNT: usize = 4;

/// Number of tiles in a row of the widest layout.
const MAX_TILES_PER_ROW: usize = 7;

#[derive(Properties, PartialEq)]
pub struct CourseProps {
    pub progress: Progress,
}

#[component]
pub fn Course(CourseProps { progress }: &CourseProps) -> Html {
    let filter = use_state(|| None::<usize>);
    let choose = {
        let filter = filter.clone();
        Callback::from(move |chosen| filter.set(chosen))
    };
    let done = |all: &[Listed]| {
        format!("{} of {}", all.iter().filter(|it| progress.is_done(it.id)).count(), all.len())
    };
    let summary = format!(
        "{} labs, one idea each. You have done {} lessons and {} challenges.",
        catalogue::listing().len(),
        done(catalogue::lessons()),
        done(catalogue::challenges())
    );
    html! {
        <section class="wrap section" id="course" tabindex="-1" aria-labelledby="course-title">
            <header>
                <div><h2 id="course-title">{ "The course" }</h2><p>{ summary }</p></div>
                <div class="row">
                    <span class="progress key" aria-hidden="true"><i />{ "Lesson" }<i class="challenge" />{ "Challenge" }</span>
                    { segmented_control("What goes wrong", TOPIC_FILTERS, &*filter, &choose) }
                </div>
            </header>
            <div class="course">
                { progress.next().filter(|_| filter.is_none()).map(|next| render_next_exercise(next, progress)) }
                <>{ for sections().enumerate().filter_map(|(index, labs)| render_chapter(index, labs, *filter, progress)) }</>
            </div>
        </section>
    }
}

fn render_next_exercise(next: &Listed, progress: &Progress) -> Html {
    let kind = if catalogue::lessons().contains(next) { "Lesson" } else { "Challenge" };
    html! {
        <section class="chapter">
            <h3>{ "Up next" }</h3>
            <a class="card resume" href={format!("#{}", learn_hash(next.id))}>
                <span class="eyebrow">{ format!("{kind}, {} min", next.minutes) }</span>
                <b>{ next.title }</b>
                <small>{ find_listing(next.lab).map(|lab| lab.title) }</small>
                <span class="button main">{ if progress.0.is_empty() { "Start" } else { "Continue" } }{ Icon::Arrow.html() }</span>
            </a>
        </section>
    }
}

fn render_chapter(
    index: usize,
    labs: &[Listing],
    filter: Option<usize>,
    progress: &Progress,
) -> Option<Html> {
    let shown = labs.iter().filter(|lab| filter.is_none_or(|kind| lab.breaks[kind]));
    let pairs = available_pairs()
        .filter(|pair| filter.is_none() && labs.iter().any(|lab| lab.id == pair.labs[0]));
    let pairs = pairs.map(|pair| {
        let [one, other] = pair.labs.map(|id| find_listing(id).map_or(id, |lab| lab.title));
        let about = format!("{one} and {other} under the same faults.");
        let foot = html! { <p class="progress">{ "Free play" }</p> };
        html! { <article class="tile">{ tile_content(include_str!("comparison.svg"), compare_hash(pair.id, &[]), "Side by side", about, foot) }</article> }
    });
    let tiles: Vec<Html> = shown.map(|lab| render_lab_tile(lab, progress)).chain(pairs).collect();
    (!tiles.is_empty()).then(|| {
        html! {
            <section class={classes!("chapter", format!("tint-{}", index % TINT_COUNT), format!("span-{}", tiles.len().min(MAX_TILES_PER_ROW)))}>
                <h3><span class="soft">{ index + 1 }</span>{ labs[0].section }</h3>
                <>{ for tiles }</>
            </section>
        }
    })
}

fn tile_content(
    thumbnail: &'static str,
    hash: String,
    title: &'static str,
    about: String,
    foot: Html,
) -> Html {
    html! {
        <>
            { super::thumbnail(thumbnail) }
            <div><a href={format!("#{hash}")}><b>{ title }</b></a><small>{ about }</small>{ foot }</div>
        </>
    }
}

fn render_lab_tile(lab: &Listing, progress: &Progress) -> Html {
    let exercises: Vec<&Listed> = lessons_of(lab.id).chain(challenges_of(lab.id)).collect();
    let (done, all) =
        (exercises.iter().filter(|it| progress.is_done(it.id)).count(), exercises.len());
    let (tone, state) = match done {
        0 => ("", format!("{} min", exercises.iter().map(|it| it.minutes).sum::<u64>())),
        _ if done == all => ("is-good", "Done".into()),
        _ => ("", format!("{done} of {all} done")),
    };
    let name = format!("{state}: lesson and challenges of {}", lab.title);
    let label = html! {
        <>
            for it in &exercises {
                <i class={classes!(progress.is_done(it.id).then_some("done"), (!catalogue::lessons().contains(it)).then_some("challenge"))} />
            }
            <span class={tone}>{ state }</span>
        </>
    };
    let foot = html! {
        if all > 0 {
            <Menu button="progress" {name} {label}>{ for exercises.iter().map(|it| exercise_item(it, progress)) }</Menu>
        }
    };
    // Prefetch a lab on hover. If that fails, opening the lab reports the error.
    let id = lab.id;
    let onpointerenter = move |_| {
        labs::find(id).into_iter().for_each(|lab| spawn_local(async { _ = lab.fetch().await }))
    };
    html! {
        <article class="tile" id={format!("course-{id}")} {onpointerenter}>
            { tile_content(lab.thumbnail, lab_hash(id), lab.title, lab.tagline.into(), foot) }
        </article>
    }
}
