//! Pages for teachers: the course plan, notes on each lab, and worksheets.
//!
//! | route | page |
//! |---|---|
//! | `#/teach` | the term plan and the course |
//! | `#/teach/raft` | a lab's notes, which print on one page |
//! | `#/teach/lessons` | the guide to writing lessons |
//! | `#/worksheet/leader-in-the-minority` | a lesson's worksheet and answer key |
//! | `#/worksheet` | the same for a user-written lesson |

mod course;
mod guide;
mod notes;
mod worksheet;

use yew::prelude::{Html, MouseEvent, html};

use faultline_course::lesson::{self, Listed};
use faultline_kit::Lab;

use super::browser;
use super::chunk::{chunk, lazy_render, lazy_view};
use super::home::FRONT;
use super::labs;
use super::route::{lab_titles, learn_hash, worksheet_hash};

pub use guide::register as register_guide;

chunk! {
    /// The lazily loaded chunk that contains the teachers' pages and their texts.
    TEACH: TeachChunk = TeachChunk {
        course: course::render_page, guide: guide::render_page, notes: notes::render_page
    }, in teach
}

chunk! {
    /// The chunk that generates worksheets.
    WORKSHEETS: WorksheetChunk = WorksheetChunk { page: worksheet::render_page }, in sheets
}

#[derive(Clone, Copy)]
struct WorksheetChunk {
    page: fn(Option<&'static Listed>) -> Html,
}

#[derive(Clone, Copy)]
struct TeachChunk {
    course: fn(()) -> Html,
    guide: fn(()) -> Html,
    notes: fn(&'static Lab) -> Html,
}

/// Path segment of the guide to writing lessons.
const GUIDE_PATH: &str = "lessons";

/// Renders a teachers' page: a lab's notes, the guide, or the overview if `page` is `None`.
pub fn page(page: Option<&str>) -> Html {
    match page {
        None => lazy_render(&TEACH, |teach| teach.course, ()),
        Some(GUIDE_PATH) => lazy_render(&TEACH, |teach| teach.guide, ()),
        Some(id) => match labs::find(id) {
            Some(lab) => lazy_view(vec![lab, &TEACH], move || (TEACH.get().notes)(lab.get())),
            None => {
                let message =
                    format!("There are no notes about “{id}”. There are: {}.", lab_titles());
                lazy_render(&FRONT, |front| front.not_found, message)
            }
        },
    }
}

/// Renders the worksheet of the lesson with this id, or the page for a user-written lesson if `id` is `None`.
pub fn worksheet(id: Option<&str>) -> Html {
    let Some(id) = id else {
        return lazy_render(&WORKSHEETS, |sheets| sheets.page, None);
    };

    match lesson::listed(id).and_then(|listed| Some((listed, labs::find(listed.lab)?))) {
        Some((listed, lab)) => {
            lazy_view(vec![lab, &WORKSHEETS], move || (WORKSHEETS.get().page)(Some(listed)))
        }
        None => {
            let message = format!("There is no lesson called “{id}”. The front page lists them.");
            lazy_render(&FRONT, |front| front.not_found, message)
        }
    }
}

/// Renders a link to a lesson or a challenge, with its duration.
fn render_task_link(task: &Listed) -> Html {
    html! {
        <>
            <a href={format!("#{}", learn_hash(task.id))}>{ task.title }</a>
            <span class="soft small">{ format!(" {} minutes", task.minutes) }</span>
        </>
    }
}

/// Renders a link to a lesson, with its duration, and a link to the lesson's worksheet.
fn render_lesson_links(lesson: &Listed) -> Html {
    html! {
        <>
            { render_task_link(lesson) }{ " " }
            <a class="on-screen" href={format!("#{}", worksheet_hash(lesson.id))}>
                { "Worksheet" }<span class="unseen">{ format!(": {}", lesson.title) }</span>
            </a>
        </>
    }
}

/// Renders a page's navigation links and its print button, which are hidden in print.
fn render_navigation(links: Vec<(String, &'static str)>) -> Html {
    let print = |_: MouseEvent| browser::print();
    html! {
        <nav class="row on-screen" aria-label="For teachers">
            <>{ for links.into_iter().map(|(place, words)| html! { <a class="button" href={place}>{ words }</a> }) }</>
            <button type="button" class="button" onclick={yew::Callback::from(print)}>{ "Print" }</button>
        </nav>
    }
}
