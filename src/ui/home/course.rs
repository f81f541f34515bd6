//! The course on the front page: the tiles of one path, with the learner's progress.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use faultline_course::course::{Group, Item, PATHS, Path, QUERY_LENGTH_MAX, Record};
use faultline_kit::{Listing, catalogue};
use faultline_sim::language::translate;
use faultline_sim::{tr, trn};

use super::ending::Ending;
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
    pub shows_ending: bool,
}

#[component]
pub fn Course(CourseProps { path, progress, shows_ending }: &CourseProps) -> Html {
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

    let is_recap_open = use_state(|| false);
    let shows_recap = *shows_ending || *is_recap_open;
    let toggle_recap = move |_| is_recap_open.set(!*is_recap_open);

    let steps = path.steps();
    let done = steps.iter().filter(|it| progress.is_finished(**it)).count();

    // `assets/stills.js` learns from this list which labs exist.
    let lab_ids = catalogue::listing().iter().map(|it| it.id).collect::<Vec<_>>().join(" ");
    html! {
        <section class="wrap section" id="course" tabindex="-1" aria-labelledby="course-title" data-lab-ids={lab_ids}>
            <header>
                <div>
                    <h2 id="course-title">{ tr!("The course") }</h2>
                    <p>
                        { tr!(
                            "You have done {done} of the {all} steps on this path: a story and a lesson in each lab.",
                            all = steps.len()
                        ) }
                    </p>
                </div>
                if !*shows_ending && !is_searching {
                    <button type="button" class="button" aria-expanded={shows_recap.to_string()} onclick={toggle_recap}>
                        { Icon::Book.html() }{ tr!("Recap and practice") }
                    </button>
                }
                <span class="row progress key" aria-hidden="true">
                    <i class="begun" />
                    { tr!("progress" => "Begun") }
                    <i class="finished" />
                    { tr!("progress" => "Finished") }
                    <i class="mastered" />
                    { tr!("progress" => "Mastered") }
                </span>
            </header>
            <div class="paths">
                for it in &PATHS {
                    { render_path_link(it, it == *path && !is_searching, set_query.reform(|_| String::new())) }
                }
                <label class="card course-search">
                    <b>{ Icon::Search.html() }{ tr!("Search") }</b>
                    <input
                        type="search"
                        maxlength={QUERY_LENGTH_MAX.to_string()}
                        placeholder={tr!("Course and manual")}
                        value={(*query).clone()}
                        {oninput}
                    />
                </label>
            </div>
            if is_searching {
                <Results query={(*query).clone()} progress={progress.clone()} />
            } else {
                if shows_recap { <Ending path={*path} progress={progress.clone()} /> }
                <div class="course path">{ render_groups(path, progress) }</div>
            }
        </section>
    }
}

fn render_path_link(path: &Path, is_shown: bool, onclick: Callback<MouseEvent>) -> Html {
    let count = path.labs().len();
    let minutes = path.minutes();
    html! {
        if count > 1 {
            <a
                class="card"
                href={format!("#{}", course_hash(path.id))}
                aria-current={is_shown.then_some("true")}
                {onclick}
            >
                <b>{ translate(path.title) }</b>
                <small>{ translate(path.summary) }</small>
                <small class="soft">
                    { trn!(count, "{count} lab, {minutes} min in all", "{count} labs, {minutes} min in all") }
                </small>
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

fn render_groups(path: &Path, progress: &Record) -> Html {
    let resumed = path.resume(progress).filter(|it| path.steps().contains(it));
    let next = resumed.or_else(|| path.remaining(progress).first().copied());
    let render = |(index, group): (usize, Group)| {
        let tiles = group.labs.iter().map(|lab| render_lab_tile(lab, progress, next)).collect();
        let optional = render_optional_items(path, &group, progress);
        render_tiles(translate(group.title), index, tiles, optional)
    };
    path.groups().into_iter().enumerate().filter_map(render).collect()
}

/// Renders tiles between a heading and a footer, if there are any. `index` chooses their tint.
pub(super) fn render_tiles(
    heading: &str,
    index: usize,
    tiles: Vec<Html>,
    footer: Html,
) -> Option<Html> {
    (!tiles.is_empty()).then(|| {
        html! {
            <section
                class={classes!(
                    "chapter",
                    format!("tint-{}", index % TINT_COUNT),
                    format!("span-{}", tiles.len().min(MAX_TILES_PER_ROW))
                )}
            >
                <h3>{ heading }</h3>
                <>{ for tiles }</>
                { footer }
            </section>
        }
    })
}

/// Renders a link to each of a group's chapters, and one menu of its other optional items.
fn render_optional_items(path: &Path, group: &Group, progress: &Record) -> Html {
    let items = path.optional_items(group).into_iter().filter(sequence::is_available);
    let (chapters, tasks): (Vec<Item>, Vec<Item>) =
        items.partition(|it| matches!(it, Item::Chapter(_)));
    if chapters.is_empty() && tasks.is_empty() {
        return html! {};
    }

    let chapter_link = |chapter: Item| {
        let icon = if progress.is_finished(chapter) { Icon::Check } else { Icon::Book };
        html! { <a href={chapter.address()}>{ icon.html() }<span>{ translate(chapter.title()) }</span></a> }
    };
    let menu_item = |task: &Item| {
        let lab = if group.labs.len() > 1 { task.lab() } else { None };
        sequence::menu_item(*task, progress)
            .with_description(lab.map_or("", |lab| translate(lab.title)))
            .into_link(&task.address()[1..])
    };

    let count = tasks.len();
    let title = if tasks.iter().any(|it| it.has_questions()) {
        tr!("Practice and challenges").to_string()
    } else {
        trn!(count, "{count} challenge", "{count} challenges")
    };
    let name = tr!("{label}: {value}", label = title, value = translate(group.title));
    let label = html! { <>{ Icon::Flag.html() }<span>{ title }</span></> };
    html! {
        <div class="optional">
            <h4>{ tr!("Optional") }</h4>
            <>{ for chapters.into_iter().map(chapter_link) }</>
            if count > 0 { <Menu button="more" {name} {label}>{ for tasks.iter().map(menu_item) }</Menu> }
        </div>
    }
}

/// Renders a lab's tile, with a link to each of its steps. `next` is the step to mark.
pub(super) fn render_lab_tile(lab: &Listing, progress: &Record, next: Option<Item>) -> Html {
    let id = lab.id;
    let steps = Item::of_lab(id).filter(|it| it.is_required());
    let has_next = next.and_then(Item::lab).is_some_and(|it| it.id == id);

    // Prefetch a lab on hover. If that fails, opening the lab reports the error.
    let onpointerenter = move |_| {
        labs::find(id).into_iter().for_each(|lab| spawn_local(async { _ = lab.fetch().await }))
    };
    html! {
        <article class={classes!("tile", has_next.then_some("has-next"))} id={format!("course-{id}")} {onpointerenter}>
            { super::thumbnail(lab.thumbnail) }
            <div>
                <h4>{ translate(lab.title) }</h4><small>{ translate(lab.tagline) }</small>
                <div class="tile-steps">{ for steps.map(|it| render_step(it, lab, progress, next == Some(it))) }</div>
            </div>
        </article>
    }
}

fn render_step(step: Item, lab: &Listing, progress: &Record, is_next: bool) -> Html {
    let kind = if step.has_questions() { tr!("Lesson") } else { tr!("Story") };
    let is_finished = progress.is_finished(step);
    let is_mastered = progress.is_mastered(step);

    let note = crate::sequence::progress_note(step, progress);
    let begun = progress.is_begun(step).then_some("begun");
    html! {
        <a class="progress" href={progress.address(step)} aria-current={is_next.then_some("step")}>
            <span class="unseen">{ translate(lab.title) }{ " " }</span>
            if is_next {
                { Icon::Arrow.html() }<b>{ tr!("Next: {title}", title = kind) }</b>
            } else {
                <i class={classes!(is_finished.then_some("finished"), is_mastered.then_some("mastered"), begun)} />
                <b>{ kind }</b>
            }
            { " " }<span>{ note }</span>
        </a>
    }
}
