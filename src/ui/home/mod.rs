//! The front page: a live cluster, three entry points, and the course.

mod build;
mod course;
mod hero;
mod licences;
mod offline;
mod outages;
mod pages;
mod progress_transfer;
mod read;
mod search;

use faultline_sim::language::markup::escape_html;
use yew::prelude::*;

use faultline_course::course::Progress;
use faultline_kit::catalogue;
use faultline_sim::{tr, trn};

use crate::bar::main_menu;
use crate::chunk::chunk;
use crate::glossary::glossary;
use crate::language::language_menu;
use crate::route::{find_listing, learn_hash};
use crate::settings::Settings;
use crate::widgets::menu::MenuItem;
use crate::widgets::{Icon, Menu, render_logo_link};
use crate::{browser, progress};

use course::Course;
use hero::Hero;
#[cfg(feature = "prerender")]
pub use hero::{LAB as DEMO_LAB, start as start_demo};
use pages::{about, keys, not_found};
use progress_transfer::ProgressTransfer;

/// Render functions for the front page and the reference pages.
#[derive(Clone, Copy)]
pub struct FrontPages {
    pub home: fn(HomeProps) -> Html,
    pub about: fn(()) -> Html,
    /// The page with the keyboard shortcuts and accessibility settings.
    pub keys: fn((Settings, Callback<Settings>)) -> Html,
    /// The glossary, with an optional term to show first.
    pub glossary: fn(Option<String>) -> Html,
    /// The error page for a broken link, given the message.
    pub not_found: fn(String) -> Html,
}

chunk! {
    pub FRONT: FrontPages = FrontPages { home, about, keys, glossary, not_found }, in front
}

/// Renders the front page.
pub fn home(HomeProps { settings, set_settings, scroll_to_lab }: HomeProps) -> Html {
    html! { <Home {settings} {set_settings} {scroll_to_lab} /> }
}

#[derive(Clone, Properties, PartialEq)]
pub struct HomeProps {
    pub settings: Settings,
    pub set_settings: Callback<Settings>,
    /// Id of the lab whose tile to scroll to.
    pub scroll_to_lab: Option<String>,
}

#[component]
fn Home(HomeProps { settings, set_settings, scroll_to_lab }: &HomeProps) -> Html {
    let progress =
        use_state(|| if browser::IS_BROWSER { progress::load() } else { Progress::default() });
    use_effect_with(scroll_to_lab.clone(), |scroll_to_lab| {
        if let Some(lab) = scroll_to_lab.as_deref().and_then(find_listing) {
            browser::focus(&format!("#course-{} a", lab.id));
        }
    });
    let on_change = {
        let progress = progress.clone();
        Callback::from(move |more| progress.set(more))
    };
    let (read, build) = (read::render_section(), build::render_section());
    let reference = html! {
        <>
            { MenuItem::new(Icon::Book, tr!("Glossary")).into_link("/glossary") }
            { MenuItem::new(Icon::Keyboard, tr!("Keyboard, motion and screen reader")).into_link("/keys") }
            { MenuItem::new(Icon::Question, tr!("About")).into_link("/about") }
        </>
    };
    html! {
        <div class="front">
            <div class="night">
                <header class="bar wrap">
                    { render_logo_link("#/".into()) }
                    <span class="spread" />
                    { section_button("course", tr!("Course")) }
                    if read.is_some() {
                        { section_button("read", tr!("section with chapters" => "Read")) }
                    }
                    if !catalogue::outages().is_empty() {
                        { section_button("outages", tr!("Real outages")) }
                    }
                    if build.is_some() {
                        { section_button("build", tr!("Build your own")) }
                    }
                    { language_menu() }
                    { main_menu(settings, set_settings, html! {}, reference) }
                </header>
            </div>
            <main>
                <div class="top night"><Hero /></div>
                { render_entry_points(&progress) }
                <Course progress={(*progress).clone()} />
                <>{ for read }</>
                { outages::render_outage_row(&progress) }
                <>{ for build }</>
            </main>
            <footer class="wrap foot">
                <span>{ tr!("Runs in your browser. No account needed.") }</span>
                <span class="spread" />
                <Menu class="up" label={html! { tr!("Move my progress") }}><ProgressTransfer progress={(*progress).clone()} {on_change} /></Menu>
                <a href="#/teach">{ tr!("For teachers") }</a>
                <a href="#/glossary">{ tr!("Glossary") }</a>
                <a href="#/keys">{ tr!("Keyboard") }</a>
                <a href="#/about">{ tr!("About and offline use") }</a>
            </footer>
        </div>
    }
}

/// Renders a button that scrolls to a section. Until the Wasm program has started, `assets/stills.js` handles the click
/// by reading `data-section`.
fn section_button(id: &'static str, label: &'static str) -> Html {
    let onclick = move |_: MouseEvent| _ = browser::focus(&format!("#{id}"));
    html! { <button type="button" class="button quiet not-narrow" data-section={id} {onclick}>{ label }</button> }
}

/// Renders a lab's thumbnail, given its SVG.
pub fn thumbnail(svg: &'static str) -> Html {
    match browser::IS_BROWSER {
        true => {
            html! { <div class="thumb" aria-hidden="true" ~innerHTML={translate_thumbnail(svg)} /> }
        }
        false => {
            html! { <div class="thumb" aria-hidden="true">{ Html::from_html_unchecked(svg.into()) }</div> }
        }
    }
}

/// Translates the words that the labs' thumbnails contain.
fn translate_thumbnail(svg: &str) -> String {
    let words = [
        ("Order pizza?", tr!("thumbnail" => "Order pizza?")),
        ("Yes, please!", tr!("thumbnail" => "Yes, please!")),
        ("attack", tr!("thumbnail" => "attack")),
        ("error", tr!("thumbnail" => "error")),
        ("failure", tr!("thumbnail" => "failure")),
        ("fault", tr!("thumbnail" => "fault")),
        ("lost", tr!("thumbnail" => "lost")),
        ("pay $5", tr!("thumbnail" => "pay $5")),
        ("phi = 8", tr!("thumbnail" => "phi = 8")),
        ("queue is full", tr!("thumbnail" => "queue is full")),
        ("read", tr!("thumbnail" => "read")),
        ("retreat", tr!("thumbnail" => "retreat")),
        ("silence", tr!("thumbnail" => "silence")),
        ("undo", tr!("thumbnail" => "undo")),
        ("write", tr!("thumbnail" => "write")),
    ];
    words.iter().fold(svg.to_owned(), |svg, (english, translated)| {
        let escaped = escape_html(translated);
        svg.replace(&format!(">{english}</"), &format!(">{escaped}</"))
    })
}

fn render_entry_points(progress: &Progress) -> Html {
    let way = |hash: String, tone: &'static str, icon: Icon, title: &'static str, text: String| {
        html! {
            <a class="card way" href={format!("#{hash}")}>
                <span class={tone}>{ icon.html() }</span>
                <div><h2>{ title }</h2><p class="soft">{ text }</p></div>
                { Icon::Arrow.html() }
            </a>
        }
    };
    // A build that contains only one lab may have neither a lesson nor an outage.
    let lessons = catalogue::lessons();
    let lesson = lessons.iter().find(|it| !progress.is_done(it.id)).or(lessons.first());
    let lesson = lesson.map(|it| {
        let minutes = it.minutes;
        let text = match progress.0.is_empty() {
            true => trn!(
                minutes,
                "Predict what happens, then watch. The first takes {minutes} minute.",
                "Predict what happens, then watch. The first takes {minutes} minutes."
            ),
            false => trn!(
                minutes,
                "Predict what happens, then watch. The next takes {minutes} minute.",
                "Predict what happens, then watch. The next takes {minutes} minutes."
            ),
        };
        way(learn_hash(it.id), "is-work", Icon::Book, tr!("Take a lesson"), text)
    });
    let outages = catalogue::outages();
    let outage = outages.iter().find(|it| !progress.is_done(it.exercise.id)).or(outages.first());
    let on_call = outage.map(|it| {
        let text = tr!("Handle a real outage with only the dashboards to go by.").into();
        way(learn_hash(it.exercise.id), "is-fault", Icon::Pager, tr!("Go on call"), text)
    });
    let teach = tr!("A plan for the term, notes for every lab, and tasks to grade.").into();
    html! {
        <nav class="wrap ways" aria-label={tr!("Ways to start")}>
            { lesson }{ on_call }{ way("/teach".into(), "is-good", Icon::Presentation, tr!("Teach with it"), teach) }
        </nav>
    }
}
