//! The chunk that imports runs, and exports them as links, embedded frames, QR codes or files.

mod deck;
mod dialog;
mod file;
mod png;
mod progress;
mod slides;
mod widgets;

use faultline_course::package::Lessons;
use faultline_diagrams::slides::{Slide, caption_series, has_captions, moment_series, series};
use faultline_kit::Setup;
use faultline_play::Session;
use faultline_play::share::link::{Link, Look};
use faultline_sim::{Time, tr};
use web_sys::File;
use yew::prelude::{Callback, Html, html};

use super::browser::{self, NoPublicUrl};
use super::chunk::chunk;
use super::state::{Export, Msg};
pub use deck::DeckSources;
use dialog::draw;
use widgets::qr_code_or_text;

chunk! {
    pub SHARE: ShareChunk = ShareChunk {
        draw,
        deck: deck::render,
        export,
        import: file::open_imported,
        route: Link::share_route,
        share_url,
        print_view,
        qr_code: qr_code_or_text,
        save_lessons: file::save_lessons,
        move_progress: |()| html! { <progress::ProgressTransfer /> }
    }, in share
}

/// Entry points of the chunk that exports and imports runs.
#[derive(Clone, Copy)]
pub struct ShareChunk {
    /// Renders the dialog.
    pub draw: fn(ShareData) -> Html,
    /// Renders the form that saves or prints slides.
    pub deck: fn(DeckSources) -> Html,
    /// Answers an export request from a run.
    pub export: fn(&mut Session, Export),
    /// Opens an imported run. On failure, passes an error message to the callback.
    pub import: fn(Imported, Callback<String>),
    /// Returns the shortest route for a link.
    pub route: fn(&Link) -> String,
    /// Returns the absolute URL to share for a link.
    pub share_url: fn(&Link) -> Result<String, NoPublicUrl>,
    /// Renders a link as a QR code for printing.
    pub print_view: fn(&Link) -> Html,
    /// Renders a URL as a QR code, or as text if it is too long.
    pub qr_code: fn(Result<String, NoPublicUrl>) -> Html,
    /// Saves a package of lessons. On failure, passes an error message to the callback.
    pub save_lessons: fn(Lessons, Callback<String>),
    /// Renders the form that moves a learner's progress and work.
    pub move_progress: fn(()) -> Html,
}

/// Data that the user has dropped, pasted or chosen: a script, a run as JSON lines, or a link.
pub enum Imported {
    File(File),
    Text(String),
}

/// The share dialog's input.
#[derive(Clone, PartialEq)]
pub struct ShareData {
    /// A link to the present moment.
    pub moment_link: Link,
    /// A link to the whole run, with its past and future actions and its expectations.
    pub full_link: Link,
    /// The current display options that differ from the defaults.
    pub display_options: Look,
    /// The run's setup.
    pub setup: Setup,
    /// The time range that the diagram shows.
    pub window: (Time, Time),
    /// A link to the run without the user's actions.
    pub initial_link: Link,
    /// The titles of the lab and the scenario.
    pub title: String,
    pub dispatch: Callback<Msg>,
}

/// Returns the run's script. A recording has no `say` lines, so the followed script is used if it has some.
pub fn script_for_slides(session: &Session) -> faultline_play::Script {
    let followed = session.followed().filter(|it| session.is_untouched() && has_captions(it));
    followed.cloned().unwrap_or_else(|| session.shared())
}

fn export(session: &mut Session, request: Export) {
    match request {
        Export::File(file) => file::save_run(session, &file),
        Export::Slide(reply) => reply.emit(Slide::now(session)),
        Export::Slides(moments, reply) => {
            reply.emit(series(&script_for_slides(session), moments).map_err(|why| why.to_string()));
        }
        Export::MomentSlides(reply) => {
            reply.emit(match moment_series(&script_for_slides(session)) {
                Ok((_, 0)) => {
                    Err(tr!("nothing has happened in this run yet: act, and play it").into())
                }
                found => found.map_err(|why| why.to_string()),
            })
        }
        Export::CaptionSlides(reply) => {
            reply.emit(match caption_series(&script_for_slides(session)) {
                Ok((_, 0)) => {
                    Err(tr!("this run has no captions: add `say` lines to its script").into())
                }
                found => found.map_err(|why| why.to_string()),
            })
        }
    }
}

/// Returns the URL to copy, which may work only on this computer.
fn share_url(link: &Link) -> Result<String, NoPublicUrl> {
    browser::page_url(&relative_url(link))
}

/// Returns the URL for a QR code or a printout.
fn public_share_url(link: &Link) -> Result<String, NoPublicUrl> {
    browser::public_url(&relative_url(link))
}

/// On the full site, a link points to the lab's landing page, which provides a link preview and redirects to the run.
/// Elsewhere it points to the current page.
fn relative_url(link: &Link) -> String {
    let route = link.share_route();
    if !browser::is_full_site() {
        return format!("#{route}");
    }
    let (lab, run) = route.split_once('?').unwrap_or((&route, ""));
    let run = if run.is_empty() { String::new() } else { format!("#{run}") };
    format!("{}/{run}", lab.trim_start_matches('/'))
}

/// Renders a link for printing: as a QR code, or as text if it is too long.
fn print_view(link: &Link) -> Html {
    html! {
        if let url @ Ok(_) = public_share_url(link) {
            <section class="paper-link"><h2>{ tr!("The same run") }</h2>{ qr_code_or_text(url) }</section>
        }
    }
}
