//! The front page: a live cluster, three entry points, and the course.

mod course;
mod ending;
mod hero;
mod learner;
mod licences;
mod offline;
mod outages;
mod pages;
mod search;

use faultline_sim::language::markup::escape_html;
use yew::prelude::*;

use faultline_course::course::{Item, Path, Record};
use faultline_kit::catalogue;
use faultline_sim::language::translate;
use faultline_sim::tr;

use crate::bar::main_menu;
use crate::chunk::{chunk, lazy_render};
use crate::glossary::glossary;
use crate::language::language_menu;
use crate::route::{course_hash, find_listing};
use crate::settings::Settings;
use crate::share::SHARE;
use crate::widgets::menu::MenuItem;
use crate::widgets::{Icon, Menu, render_logo_link};
use crate::{browser, manual, progress, store};

use course::Course;
use hero::Hero;
#[cfg(feature = "prerender")]
pub use hero::{LAB as DEMO_LAB, start as start_demo};
use pages::{about, keys, not_found};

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
pub fn home(HomeProps { settings, set_settings, target }: HomeProps) -> Html {
    html! { <Home {settings} {set_settings} {target} /> }
}

#[derive(Clone, Properties, PartialEq)]
pub struct HomeProps {
    pub settings: Settings,
    pub set_settings: Callback<Settings>,
    /// The id of the path to show, or of the lab whose tile to scroll to.
    pub target: Option<String>,
}

#[component]
fn Home(HomeProps { settings, set_settings, target }: &HomeProps) -> Html {
    let progress =
        use_state(|| if browser::IS_BROWSER { progress::load() } else { Record::default() });
    let chosen = target.as_deref().and_then(Path::find);
    let lab = target.as_deref().and_then(find_listing).map(|it| it.id);
    let followed = chosen.unwrap_or_else(progress::path);
    let path = lab.map_or(followed, |it| followed.through(Item::Story(it)));
    let shows_ending = chosen.is_some_and(|it| it.is_finished(&progress));
    use_effect_with((chosen, lab), move |&(chosen, lab)| {
        if let Some(path) = chosen {
            progress::choose_path(path);
            if !shows_ending {
                browser::focus(".paths [aria-current]");
            }
        } else if let Some(lab) = lab {
            browser::focus(&format!("#course-{lab} a"));
        }
    });
    use_effect_with((), {
        let set_progress = progress.setter();
        move |()| {
            let listeners = store::on_change(move || set_progress.set(progress::load()));
            move || drop(listeners)
        }
    });

    let reference = html! {
        <>
            { manual::link("learning", "item") }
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
                    if !catalogue::outages().is_empty() {
                        { section_button("outages", tr!("Real outages")) }
                    }
                    if manual::is_available() {
                        <a class="button quiet not-narrow" href="manual/">{ tr!("Manual") }</a>
                    }
                    { language_menu() }
                    { main_menu(settings, set_settings, html! {}, reference) }
                </header>
            </div>
            <main>
                <div class="top night"><Hero /></div>
                { render_entry_points(followed, &progress) }
                { learner::render_learner(&progress) }
                <Course {path} {shows_ending} progress={(*progress).clone()} />
                { outages::render_outage_row(&progress) }
            </main>
            <footer class="wrap foot">
                <span>{ tr!("Runs in your browser. No account needed.") }</span>
                <span class="spread" />
                <Menu class="up" label={html! { tr!("Move my progress") }}>
                    { lazy_render(&SHARE, |share| share.move_progress, ()) }
                </Menu>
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
    if browser::IS_BROWSER {
        html! { <div class="thumb" aria-hidden="true" ~innerHTML={translate_thumbnail(svg)} /> }
    } else {
        html! { <div class="thumb" aria-hidden="true">{ Html::from_html_unchecked(svg.into()) }</div> }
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

fn render_entry_points(path: &Path, progress: &Record) -> Html {
    let way = |href: String, tone: &'static str, icon: Icon, title: &'static str, text: String| {
        // A link to the current address does not navigate, so it leads to the ending by itself.
        let is_current = browser::IS_BROWSER && href[1..] == browser::hash();
        let onclick = is_current.then(|| Callback::from(|_| ending::focus()));
        html! {
            <a class="card way" {href} {onclick}>
                <span class={tone}>{ icon.html() }</span>
                <div><h2>{ title }</h2><p class="soft">{ text }</p></div>
                { Icon::Arrow.html() }
            </a>
        }
    };

    let next = if let Some(step) = path.resume(progress) {
        let title =
            if progress.places.is_empty() { tr!("Start the course") } else { tr!("Continue") };
        let text = format!("{} · {}", translate(step.title()), course::kind(step));
        way(progress.address(step), "is-work", Icon::Book, title, text)
    } else {
        let text = tr!("You have finished “{path}”", path = translate(path.title));
        let href = format!("#{}", course_hash(path.id));
        way(href, "is-work", Icon::Check, tr!("See what you learned"), text)
    };

    let outages = catalogue::outages();
    let outage = outages
        .iter()
        .find(|it| !progress.is_finished(Item::Task(&it.exercise)))
        .or(outages.first());
    let on_call = outage.map(|it| {
        let text = tr!("Handle a real outage with only the dashboards to go by.").into();
        way(Item::Task(&it.exercise).address(), "is-fault", Icon::Pager, tr!("Go on call"), text)
    });

    let teach = tr!("A plan for the term, notes for every lab, and tasks to grade.").into();
    html! {
        <nav class="wrap ways" aria-label={tr!("Ways to start")}>
            { next }{ on_call }{ way("#/teach".into(), "is-good", Icon::Presentation, tr!("Teach with it"), teach) }
        </nav>
    }
}
