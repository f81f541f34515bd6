//! The front page, which leads through the course, and the places that are only text.

mod own;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::{
    Callback, Component, Context, Event, FocusEvent, Html, PointerEvent, Properties, html,
};

use super::browser::{self, value_of};
use super::chunk::{Part, chunk};
use super::glossary::glossary;
use super::labs;
use super::parts::{Help, Icon, logo, theme_menu};
use super::piece::piece;
use super::player;
use super::progress;
use super::route::{compare_hash, lab_hash, learn_hash, listed};
use super::settings::{Settings, Theme};
use faultline_kit::catalogue;
use faultline_kit::{BREAKS, Listing};
use faultline_play::compare::pairs::available_pairs;
use faultline_play::course::{Progress, sections};

/// How the places are drawn that are not labs.
#[derive(Clone, Copy)]
pub struct Front {
    pub home: fn(HomeProps) -> Html,
    pub about: fn(()) -> Html,
    /// The keyboard map, and the settings.
    pub keys: fn((Settings, Callback<Settings>)) -> Html,
    /// What the words mean, the one that was asked for first.
    pub glossary: fn(Option<String>) -> Html,
    /// A link that leads nowhere: says so, and where to go.
    pub lost: fn(String) -> Html,
}

chunk! {
    pub FRONT: Front = Front { home, about, keys, glossary, lost }, in front
}

fn home(HomeProps { settings, set_settings, at }: HomeProps) -> Html {
    html! { <Home {settings} {set_settings} {at} /> }
}

#[derive(Clone, Properties, PartialEq)]
pub struct HomeProps {
    pub settings: Settings,
    pub set_settings: Callback<Settings>,
    /// The lab whose place in the course is to be seen at once.
    pub at: Option<String>,
}

/// The course. A lab that somebody points at is fetched ahead, and its picture comes alive.
struct Home {
    /// Whether each lab has been asked for.
    asked: Vec<bool>,
    /// The lab that somebody points at.
    near: Option<usize>,
    /// The section whose labs are shown; all, if it is empty.
    section: String,
    /// What has to break in a lab that is shown, if anything: a place in [`BREAKS`].
    breaks: Option<usize>,
    progress: Progress,
}

/// What happens on the front page, to the lab at a place in the list.
enum HomeMsg {
    Near(usize),
    Away,
    Here,
    /// Only some labs are to be shown.
    Section(String),
    Breaks(Option<usize>),
    /// More was done than is shown.
    Progress(Progress),
}

impl Component for Home {
    type Message = HomeMsg;
    type Properties = HomeProps;

    fn create(ctx: &Context<Home>) -> Home {
        // Where no pictures lie beside the page, all labs are in it, and draw their own.
        let alone = !browser::is_site();
        for place in 0..if alone { catalogue::listing().len() } else { 0 } {
            fetch(place, ctx.link().callback(|()| HomeMsg::Here));
        }
        let (section, breaks) = (String::new(), None);
        let progress = progress::kept();
        Home {
            asked: vec![alone; catalogue::listing().len()],
            near: None,
            section,
            breaks,
            progress,
        }
    }

    fn update(&mut self, ctx: &Context<Home>, msg: HomeMsg) -> bool {
        match msg {
            HomeMsg::Near(place) => {
                if !std::mem::replace(&mut self.asked[place], true) {
                    fetch(place, ctx.link().callback(|()| HomeMsg::Here));
                }
                self.near = Some(place);
            }
            HomeMsg::Away => self.near = None,
            HomeMsg::Here => {}
            HomeMsg::Section(section) => self.section = section,
            HomeMsg::Breaks(breaks) => self.breaks = breaks,
            HomeMsg::Progress(progress) => self.progress = progress,
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Home>, first: bool) {
        if first && let Some(lab) = ctx.props().at.as_deref().and_then(listed) {
            browser::focus(&format!("#course-{} a", lab.id));
        }
    }

    fn view(&self, ctx: &Context<Home>) -> Html {
        self.front(ctx)
    }
}

/// Fetches a lab. If that fails, opening the lab will say so.
fn fetch(place: usize, here: Callback<()>) {
    spawn_local(async move {
        if labs::at(place).fetch().await {
            here.emit(());
        }
    });
}

impl Home {
    fn front(&self, ctx: &Context<Home>) -> Html {
        let props = ctx.props();
        let settings = props.settings.clone();
        let set_theme =
            props.set_settings.reform(move |theme: Theme| Settings { theme, ..settings.clone() });
        html! {
            <div class="front">
                <header class="bar front-bar">
                    <span class="home">{ logo() }<span class="home-word">{ "Faultline" }</span></span>
                    <span class="spread" />
                    { theme_menu(props.settings.theme, set_theme) }
                    <a class="button quiet" href="#/glossary">{ "Glossary" }</a>
                    <a class="button quiet" href="#/keys">{ "Keys" }</a>
                    <a class="button quiet" href="#/about">{ "About" }</a>
                </header>
                <main class="page">
                    <section class="hello">
                        <h1>{ "Break it. Watch it recover." }</h1>
                        <p class="lead">{ "Real distributed protocols in your browser. Kill a leader, cut a link, lose a message; then step back and try another way." }</p>
                    </section>
                    { doors(&self.progress) }
                    <h2 id="labs">{ "The course" }</h2>
                    { own::way(&self.progress, ctx.link().callback(HomeMsg::Progress)) }
                    { self.filter(ctx) }
                    <>{ for sections().map(|section| self.section(ctx, section)) }</>
                    if !catalogue::listing().iter().any(|lab| self.shows(lab)) {
                        <p>{ "There is no such lab in this topic." }</p>
                    }
                    { side_by_side() }
                </main>
            </div>
        }
    }
}

impl Home {
    /// Which labs are to be shown.
    fn filter(&self, ctx: &Context<Home>) -> Html {
        let section = ctx.link().callback(|event: Event| HomeMsg::Section(value_of(&event)));
        let breaks =
            ctx.link().callback(|event: Event| HomeMsg::Breaks(value_of(&event).parse().ok()));
        html! {
            <div class="row" role="group" aria-label="Which labs">
                <label class="menu"><span>{ "Topic" }</span>
                    <select onchange={section}>
                        <option value="" selected={self.section.is_empty()}>{ "all" }</option>
                        <>{ for sections().map(|labs| html! {
                            <option selected={labs[0].section == self.section}>{ labs[0].section }</option>
                        }) }</>
                    </select>
                </label>
                <label class="menu"><span>{ "What goes wrong" }</span>
                    <select onchange={breaks}>
                        <option value="" selected={self.breaks.is_none()}>{ "anything" }</option>
                        <>{ for BREAKS.iter().enumerate().map(|(place, what)| html! {
                            <option value={place.to_string()} selected={self.breaks == Some(place)}>{ *what }</option>
                        }) }</>
                    </select>
                </label>
            </div>
        }
    }

    fn shows(&self, lab: &Listing) -> bool {
        (self.section.is_empty() || lab.section == self.section)
            && self.breaks.is_none_or(|place| lab.breaks.get(place) != Some(&false))
    }

    fn section(&self, ctx: &Context<Home>, labs: &[Listing]) -> Html {
        let shown: Vec<&Listing> = labs.iter().filter(|lab| self.shows(lab)).collect();
        html! {
            if !shown.is_empty() {
                <section class="section">
                    <h3>{ labs[0].section }<span class="soft small">{ own::of_section(labs, &self.progress) }</span></h3>
                    <ul class="catalogue">{ for shown.into_iter().map(|lab| self.card(ctx, lab)) }</ul>
                </section>
            }
        }
    }

    fn card(&self, ctx: &Context<Home>, lab: &Listing) -> Html {
        let place = catalogue::listing().iter().position(|other| other == lab).unwrap_or_default();
        let near = ctx.link().callback(move |near| match near {
            true => HomeMsg::Near(place),
            false => HomeMsg::Away,
        });
        let learn = own::to_learn(lab, &self.progress);
        html! {
            <li id={format!("course-{}", lab.id)}>{ card(place, lab, self.near == Some(place), near, learn) }</li>
        }
    }
}

/// Labs that solve one problem, to be seen on one clock.
fn side_by_side() -> Html {
    html! { <>
        <h2 id="side-by-side">{ "Side by side" }</h2>
        <ul class="catalogue">
            { for available_pairs().map(|pair| {
                let titles = pair.labs.map(|id| listed(id).map_or(id, |lab| lab.title));
                html! {
                    <li><article class="card">
                        <a class="card-main" href={format!("#{}", compare_hash(pair.id, &[]))}>
                            <h3>{ titles.join(" | ") }</h3>
                            <p>{ pair.summary }</p>
                        </a>
                    </article></li>
                }
            }) }
        </ul>
    </> }
}

/// What a newcomer plays first, and how it is set up: with clients so busy and so impatient that they
/// notice when the leader is gone.
const FIRST: (&str, &str) = ("raft", "?think_ms=100&client_timeout_ms=120");

fn lesson_door(next: &catalogue::Listed, progress: &Progress) -> Html {
    let (lead, words) = match progress.0.is_empty() {
        true => (
            "Take a lesson",
            "Say what will happen, then see whether it does. The first one takes".to_string(),
        ),
        false => ("Go on with the course", format!("{} takes", next.title)),
    };
    html! {
        <a class="door" href={format!("#{}", learn_hash(next.id))}>
            <span class="door-icon">{ Icon::Flag.html() }</span>
            <strong>{ lead }</strong>
            <span>{ format!("{words} {} minutes.", next.minutes) }</span>
        </a>
    }
}

fn doors(progress: &Progress) -> Html {
    let first = listed(FIRST.0).or(catalogue::listing().first());
    // The page of a single new lab may have no lesson yet.
    let next = progress.next().or(catalogue::lessons().first());
    html! {
        <div class="doors">
            if let Some(lab) = first {
                <a class="door open" href={format!("#{}{}", lab_hash(lab.id), FIRST.1)}>
                    <span class="door-icon">{ Icon::Play.html() }</span>
                    <strong>{ "Play now" }</strong>
                    <span>{ format!("{} is running. Kill the leader.", lab.title) }</span>
                </a>
            }
            { for next.map(|next| lesson_door(next, progress)) }
            <a class="door" href="#/teach">
                <span class="door-icon">{ Icon::Person.html() }</span>
                <strong>{ "For teachers" }</strong>
                <span>{ "The plan of a term, notes about each lab, and how to give out tasks and grade them." }</span>
            </a>
        </div>
    }
}

fn card(place: usize, lab: &Listing, moving: bool, near: Callback<bool>, learn: Html) -> Html {
    let onpointerenter = near.reform(|_: PointerEvent| true);
    let onpointerleave = near.reform(|_: PointerEvent| false);
    let (onfocusin, onfocusout) =
        (near.reform(|_: FocusEvent| true), near.reform(|_: FocusEvent| false));
    let part = labs::at(place);
    let live = part.is_here().then(|| player::card(part.get(), moving));
    let (picture, stories) = live.unwrap_or_else(|| (quiet_picture(lab), html! {}));
    html! {
        <article class="card" {onpointerenter} {onpointerleave} {onfocusin} {onfocusout}>
            <a class="card-main" href={format!("#{}", lab_hash(lab.id))}>
                { picture }
                <h4>{ lab.title }</h4>
                <p>{ lab.summary }</p>
            </a>
            { learn }
            if lab.scenarios > 0 {
                <details class="stories">
                    <summary>{ format!("{} stories", lab.scenarios) }</summary>
                    { stories }
                </details>
            }
        </article>
    }
}

/// The picture of a lab that has not been fetched: a file beside the page, in the page's colours.
fn quiet_picture(lab: &Listing) -> Html {
    html! {
        <svg class="card-picture" viewBox="0 0 320 180" aria-hidden="true">
            if browser::is_site() { <use href={format!("lab/{}/card.svg#card", lab.id)} /> }
        </svg>
    }
}

fn keys((settings, set_settings): (Settings, Callback<Settings>)) -> Html {
    html! {
        <main class="page">
            <h1>{ "Keys" }</h1>
            { piece(Help { settings, set_settings, several: false }) }
            <p><a href="#/">{ "All labs" }</a></p>
        </main>
    }
}

fn lost(what: String) -> Html {
    html! {
        <main class="page lost">
            <h1>{ "This link leads nowhere" }</h1>
            <p class="notice">{ what }</p>
            <ul class="row">
                <>{ for catalogue::listing().iter().map(|lab| html! {
                    <li><a class="button" href={format!("#{}", lab_hash(lab.id))}>{ lab.title }</a></li>
                }) }</>
                <li><a class="button main" href="#/">{ "All labs" }</a></li>
            </ul>
        </main>
    }
}

/// What this is, what it leaves out, and what it does with data (nothing).
fn about((): ()) -> Html {
    html! {
        <main class="page prose">
            <h1>{ "About Faultline" }</h1>
            <p>{ "Faultline runs distributed protocols in your browser, in a small simulated world. You can break whatever you like in it and see what follows." }</p>
            <h2>{ "What the model is" }</h2>
            <p>{ "Nodes exchange messages over links with latency, loss, duplication and damage. Time is simulated and exact. The same seed and the same acts give the same run, on every computer: that is why a link can be the whole experiment." }</p>
            <h2>{ "What it leaves out" }</h2>
            <p>{ "Bandwidth, queues in the network, real disks, and processors that share their work. A crash stops a node between two events, never in the middle of one. Damaged messages are always noticed by their checksum." }</p>
            <h2>{ "For teachers" }</h2>
            <p>{ "Choose the theme “Projector” for the wall of a lecture hall. Prepare a run and copy the address, or press “Share” for a link that begins where you like: whoever opens it sees the same run, event for event. Everything works by keyboard; press ? in a lab for the keys." }</p>
            <p>{ "Learners can hand in what they did in a lesson or a challenge, and you can grade a whole class at once." }</p>
            <p><a class="button" href="#/grade">{ "Give out and grade tasks" }</a></p>
            <h2>{ "Privacy" }</h2>
            <p>{ "Nothing leaves your browser: no accounts, no cookies, no trackers, no requests to anybody else. This browser keeps your choices (theme, keys, motion, what is announced), what you did in lessons with the name under which you handed it in, and the site itself, so that it opens without a network; if it allows that. A lab in somebody else's page keeps nothing." }</p>
            <h2>{ "Access" }</h2>
            <p>{ "Everything can be done by mouse, by touch and by keyboard. Every state has a word and a shape besides its colour. The button “Tables” shows all that is on the stage as tables. Reduced motion, high contrast and forced colours are respected." }</p>
            <p class="soft">{ format!("Version {}", env!("CARGO_PKG_VERSION")) }</p>
            <p><a class="button" href="#/">{ "All labs" }</a></p>
        </main>
    }
}
