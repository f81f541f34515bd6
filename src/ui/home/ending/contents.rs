//! The contents of a path's ending. They need the lessons' texts and answers, so they are downloaded on demand.

use std::cell::RefCell;

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use faultline_course::course::{Group, Item, Path, Record};
use faultline_course::store::{LessonReview, Mistakes};
use faultline_sim::language::translate;
use faultline_sim::{tr, trn};

use crate::chunk::loading_view;
use crate::route::{Entrance, course_hash};
use crate::widgets::{Icon, render_prose};
use crate::{labs, store};

/// Maximum number of labs whose recaps are unfolded at first. The first group always is.
const UNFOLDED_LABS_MAX: usize = 7;

#[derive(Properties, PartialEq)]
struct EndingProps {
    path: &'static Path,
    progress: Record,
}

/// Renders what was learned on a path, what to repeat, and where to go next. The path's labs must have been downloaded.
pub fn render(path: &'static Path, progress: Record) -> Html {
    html! { <><PathEnding key={path.id} {path} {progress} /></> }
}

#[component]
fn PathEnding(EndingProps { path, progress }: &EndingProps) -> Html {
    let Some(reviews) = use_reviews(path, progress) else { return loading_view() };

    let mut lab_count = 0;
    let render_group = |(index, group): (usize, Group)| {
        lab_count += group.labs.len();
        render_recaps(&group, &reviews, index == 0 || lab_count <= UNFOLDED_LABS_MAX)
    };
    let groups: Html = path.groups().into_iter().enumerate().map(render_group).collect();

    let to_repeat: Vec<&LessonReview> = reviews.iter().filter(|it| it.should_repeat()).collect();
    let paths = path.suggested_paths(progress);
    let challenges = path.suggested_challenges(progress);
    let heading =
        if path.is_finished(progress) { tr!("What you learned") } else { tr!("Key points") };
    html! {
        <div class="path-ending-parts">
            <section class="learned"><h4>{ heading }</h4>{ groups }</section>
            <section class="to-repeat">
                <h4>{ tr!("What to repeat") }</h4>
                if to_repeat.is_empty() {
                    <p class="soft">{ tr!("Your saved work has no wrong first answers, shown solutions or skipped tasks.") }</p>
                }
                <>{ for to_repeat.into_iter().map(|it| render_repeat_link(it, progress)) }</>
            </section>
            if !paths.is_empty() || !challenges.is_empty() {
                <section class="to-go">
                    <h4>{ tr!("Where to go next") }</h4>
                    <>{ for paths.into_iter().map(|it| render_path_link(it, progress)) }</>
                    <>{ for challenges.into_iter().map(render_challenge_link) }</>
                </section>
            }
        </div>
    }
}

/// Reviews the path's lessons, one per time slice. Returns `None` until all are done.
#[hook]
fn use_reviews(path: &'static Path, progress: &Record) -> Option<Vec<LessonReview>> {
    let current_desk = || store::with(|store| store.desk());
    let desk = use_state_eq(current_desk);
    let set_desk = desk.setter();
    use_effect_with((), move |()| {
        let listeners = store::on_change(move || set_desk.set(current_desk()));
        move || drop(listeners)
    });

    let reviews = use_memo((*desk, progress.clone()), |_| RefCell::new(Vec::new()));
    let next = path.lessons().get(reviews.borrow().len()).copied();
    let rerender = use_force_update();
    let growing = reviews.clone();
    use_effect(move || {
        let timer = next.map(|lesson| {
            Timeout::new(0, move || {
                let labs = labs::loaded_labs();
                let review = store::with(|store| LessonReview::new(lesson, &labs, store));
                growing.borrow_mut().push(review);
                rerender.force_update();
            })
        });
        move || drop(timer)
    });

    next.is_none().then(|| reviews.borrow().iter().flatten().cloned().collect())
}

fn render_recaps(group: &Group, reviews: &[LessonReview], open: bool) -> Html {
    let rows = group.labs.iter().filter_map(|lab| {
        let review = reviews.iter().find(|it| it.lesson.topic == lab.id)?;
        let practice = Item::of_lab(lab.id).find(|it| matches!(it, Item::Practice(_)));
        Some(html! {
            <div>
                <dt>{ translate(lab.title) }</dt>
                for line in &review.recap { <dd>{ render_prose(line) }</dd> }
                <dd class="revise">
                    <a href={format!("#{}", Entrance::Questions.hash(review.lesson.id))}>
                        { tr!("Questions: {title}", title = translate(review.lesson.title)) }
                    </a>
                    if let Some(item) = practice { <a href={item.address()}>{ translate(item.title()) }</a> }
                </dd>
            </div>
        })
    });
    html! { <details {open}><summary>{ translate(group.title) }</summary><dl>{ for rows }</dl></details> }
}

fn render_repeat_link(review: &LessonReview, progress: &Record) -> Html {
    let item = Item::Task(review.lesson);
    let Mistakes { wrong_answers: wrong, shown_solutions: shown, skipped_tasks: skipped } =
        review.mistakes;
    let notes = [
        (wrong > 0)
            .then(|| trn!(wrong, "{wrong} wrong first answer", "{wrong} wrong first answers")),
        (shown > 0).then(|| trn!(shown, "{shown} solution shown", "{shown} solutions shown")),
        (skipped > 0).then(|| trn!(skipped, "{skipped} task skipped", "{skipped} tasks skipped")),
        progress.is_mastered(item).then(|| tr!("now mastered").into()),
    ];

    let note = notes.into_iter().flatten().reduce(|first, second| tr!("{first}, {second}"));
    let icon = if progress.is_mastered(item) { Icon::Check } else { Icon::Restart };
    let href = format!("#{}", Entrance::Mistakes.hash(review.lesson.id));
    render_item_link(item, href, icon, &note.unwrap_or_default())
}

fn render_challenge_link(item: Item) -> Html {
    let minutes = item.minutes().unwrap_or_default();
    render_item_link(item, item.address(), Icon::Flag, &tr!("Challenge, {minutes} min"))
}

fn render_item_link(item: Item, href: String, icon: Icon, note: &str) -> Html {
    let lab = item.lab().map_or("", |lab| translate(lab.title));
    render_link(href, icon, item.title(), format!("{lab} · {note}"))
}

fn render_path_link(path: &Path, progress: &Record) -> Html {
    let count = path.remaining(progress).len();
    let note = trn!(count, "A path with {count} step left", "A path with {count} steps left");
    render_link(format!("#{}", course_hash(path.id)), Icon::Book, path.title, note)
}

fn render_link(href: String, icon: Icon, title: &'static str, note: String) -> Html {
    html! {
        <a {href}>
            { icon.html() }
            <span><b>{ translate(title) }</b>{ " " }<small>{ note }</small></span>
            { Icon::Arrow.html() }
        </a>
    }
}
