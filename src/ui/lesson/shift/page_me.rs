//! "Page me": chooses an incident, generates it in slices, and opens it as a shift or as a file to edit.

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use faultline_course::lesson::{self, Listed};
use faultline_course::outage::Sliced;
use faultline_course::outage::incident::{DESIGNS, Incident, Level, built_in_design, generate};
use faultline_course::store::StoreKey;
use faultline_kit::words::capitalized;
use faultline_kit::{Lab, Setup};
use faultline_sim::language::translate;
use faultline_sim::{msg, tr};

use super::{OnCallPage, SLICE_MS};
use crate::lesson::task_page::TaskPage;
use crate::lesson::{LessonProps, custom};
use crate::route::{PAGE_ME_HASH, Route, custom_lesson_hash, lab_hash, page_me_hash, query_param};
use crate::settings::Settings;
use crate::store::{self, StoredTextArea};
use crate::widgets::{Icon, render_logo_link};
use crate::{browser, files};

/// It changes whenever a number comes to mean another task. Links of the first generator have no version.
const GENERATOR_VERSION: &str = "4";

/// How the incident of a link has changed since the link was made.
#[derive(Clone, Copy, PartialEq)]
pub enum LinkChange {
    /// The run is the same, but answers that did not start the incident used to count as right.
    Answers,
    /// The link may have meant another run.
    Incident,
}

impl LinkChange {
    pub fn notice(self) -> &'static str {
        match self {
            LinkChange::Answers => tr!(
                "This incident was corrected after the link was made: only what started it counts as the cause."
            ),
            LinkChange::Incident => {
                tr!("This link may have opened another incident in another version of Faultline.")
            }
        }
    }
}

const LEVELS: [(&str, &str); 3] = [
    ("1", msg!("Level 1: one part is at fault, and one action cures it")),
    ("2", msg!("Level 2: other parts and changes look guilty too")),
    ("3", msg!("Level 3: the failure outlasts its cause")),
];

/// Returns the route of an incident on the URL's own design, if it has one, and otherwise on the built-in `design`.
fn route(design: &str, level: &str, number: &str) -> String {
    let [design, level, number] = [design, level, number].map(browser::percent_encode);
    let start = query_param("text")
        .map_or(format!("{PAGE_ME_HASH}?design={design}"), |text| page_me_hash(&text));
    format!("{start}&level={level}&number={number}&v={GENERATOR_VERSION}")
}

fn design_and_level() -> (String, String) {
    (
        query_param("design").unwrap_or(DESIGNS[0].0.into()),
        query_param("level").unwrap_or(LEVELS[0].0.into()),
    )
}

/// Returns the route of the open incident, with `offset` added to its number. Returns `None` for a written outage.
pub fn incident_route(offset: u32) -> Option<String> {
    let number = query_param("number")?;
    if Route::parse(&browser::hash()) != Route::PageMe {
        return None;
    }
    let (design, level) = design_and_level();
    Some(route(&design, &level, &number.parse::<u32>().ok()?.wrapping_add(offset).to_string()))
}

/// Returns how the URL's incident differs from the one that an earlier generator made, if it may differ.
pub fn link_change() -> Option<LinkChange> {
    incident_route(0)?;
    match query_param("v").as_deref() {
        Some(GENERATOR_VERSION) => None,
        Some("2" | "3") if is_lasting() => Some(LinkChange::Answers),
        _ => Some(LinkChange::Incident),
    }
}

/// Gives a link of an earlier generator today's version, if it means the same task.
fn upgrade_link(incident: &Incident) {
    let Some(version) = query_param("v") else { return };
    let is_same_run = version == "3" || (version == "2" && !incident.is_corrected);
    if is_same_run && !is_lasting() {
        let [old, new] = [&version, GENERATOR_VERSION].map(|it| format!("&v={it}"));
        browser::replace_hash(&browser::hash().replacen(&old, &new, 1));
    }
}

fn is_lasting() -> bool {
    design_and_level().1.parse() == Ok(Level::Lasting)
}

/// Returns whether a trace is open before the learner selects one. It often points at the cause.
pub fn opens_first_trace() -> bool {
    design_and_level().1.parse() == Ok(Level::Plain)
}

fn start_generating(lab: &'static Lab, number: &str) -> Result<PageMe, String> {
    let (id, level) = design_and_level();
    let mut design = Setup::new(lab, 1);
    match query_param("text") {
        Some(text) => design.set_program(&text)?,
        None => {
            design =
                built_in_design(lab, &id).ok_or(tr!("there is no such design: choose one below"))?
        }
    }

    let number = number.parse().map_err(|_| {
        tr!("the number must be a whole number from 0 to {maximum}", maximum = u32::MAX)
    })?;
    Ok(PageMe::Generating(generate(&design, level.parse::<Level>()?, number), None))
}

#[derive(Properties, PartialEq)]
pub struct PageMeProps {
    pub lab: &'static Lab,
    pub settings: Settings,
    pub set_settings: Callback<Settings>,
}

pub enum PageMe {
    /// The form, with the reason why the URL's incident cannot be generated.
    Choosing(Option<String>),
    Generating(Sliced<Result<Incident, String>>, Option<Timeout>),
    Playing(&'static Listed),
    Writing(String),
}

impl Component for PageMe {
    /// Continues generating.
    type Message = ();
    type Properties = PageMeProps;

    fn create(ctx: &Context<PageMe>) -> PageMe {
        let Some(number) = query_param("number") else { return PageMe::Choosing(None) };
        ctx.link().send_message(());
        start_generating(ctx.props().lab, &number).unwrap_or_else(|why| PageMe::Choosing(Some(why)))
    }

    fn update(&mut self, ctx: &Context<PageMe>, (): ()) -> bool {
        let PageMe::Generating(work, timer) = self else { return false };
        let link = ctx.link().clone();
        let deadline = browser::now_ms() + SLICE_MS;
        let result = work.advance(|| browser::now_ms() > deadline);
        if let Some(Ok(incident)) = &result {
            upgrade_link(incident);
        }

        *self = match result {
            None => {
                *timer = Some(Timeout::new(0, move || link.send_message(())));
                return false;
            }
            Some(Ok(incident)) if query_param("write").is_some() => PageMe::Writing(incident.text),
            Some(Ok(incident)) => match open_outage(&incident.text, ctx.props().lab) {
                Ok(exercise) => PageMe::Playing(exercise),
                Err(why) => PageMe::Choosing(Some(why)),
            },
            Some(Err(why)) => PageMe::Choosing(Some(why)),
        };
        true
    }

    fn changed(&mut self, _ctx: &Context<PageMe>, _old: &PageMeProps) -> bool {
        // The entry's title is translated.
        if let PageMe::Playing(exercise) = self {
            *exercise = custom::catalogue_entry(custom::lesson_text(exercise)).unwrap_or(*exercise);
        }
        true
    }

    fn view(&self, ctx: &Context<PageMe>) -> Html {
        let PageMeProps { lab, settings, set_settings } = ctx.props();
        let language_changes = settings.language_changes;
        let body = match self {
            PageMe::Playing(exercise) => {
                let render =
                    |(key, props): (String, LessonProps)| html! { <OnCallPage {key} ..props /> };
                return html! {
                    <TaskPage
                        exercise={*exercise}
                        lab={*lab}
                        settings={settings.clone()}
                        set_settings={set_settings.clone()}
                        {render}
                    />
                };
            }
            PageMe::Generating(..) => html! {
                <div class="later" role="status">
                    <p>{ tr!("Playing incidents to find a fair one…") }</p><div class="later-bar" aria-hidden="true" />
                </div>
            },
            PageMe::Choosing(error) => {
                html! { <>{ render_error(error.as_deref()) }<IncidentForm {language_changes} lab={*lab} /></> }
            }
            PageMe::Writing(text) => {
                html! { <OutageEditor {language_changes} lab={*lab} text={text.clone()} /> }
            }
        };

        html! {
            <>
                <header class="bar">{ render_logo_link("#/".into()) }</header>
                <main class="page page-me">
                    <h1>
                        { if query_param("write").is_some() { tr!("Make this an outage") } else { tr!("Page me") } }
                    </h1>
                    { body }
                </main>
            </>
        }
    }
}

fn open_outage(text: &str, lab: &'static Lab) -> Result<&'static Listed, String> {
    lesson::read(text, &[lab]).map_err(|why| why.to_string())?;
    custom::catalogue_entry(text).ok_or_else(|| tr!("the outage names no lab").into())
}

/// The key of the route of the outage that was edited last. Its edits are a draft of the text that the route generates.
fn last_outage_key() -> StoreKey {
    StoreKey::last_setup("outage")
}

/// Remembers the open outage while it has edits.
fn note_last_outage(is_edited: bool) {
    let route = browser::hash();
    if is_edited {
        store::note(&last_outage_key(), &route);
    } else if store::get(&last_outage_key()) == Some(route) {
        store::note(&last_outage_key(), "");
    }
}

fn render_error(why: Option<&str>) -> Html {
    html! {
        if let Some(why) = why { <p class="notice" role="alert">{ tr!("{clause}.", clause = capitalized(why)) }</p> }
    }
}

#[derive(Properties, PartialEq)]
struct IncidentFormProps {
    language_changes: u32,
    lab: &'static Lab,
}

#[component]
fn IncidentForm(IncidentFormProps { lab, .. }: &IncidentFormProps) -> Html {
    let design = use_state(|| design_and_level().0);
    let level = use_state(|| design_and_level().1);
    let number = use_state(|| (1_000 + (js_sys::Math::random() * 9_000.0) as u32).to_string());
    let is_writing = query_param("write").is_some();
    let target = route(&design, &level, &number) + if is_writing { "&write=1" } else { "" };
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        browser::navigate(&target);
    };

    let offer = |name: &'static str,
                 state: &UseStateHandle<String>,
                 (value, label): (&'static str, &'static str)| {
        let choose = state.setter();
        html! {
            <label class="offer">
                <input
                    type="radio"
                    {name}
                    checked={**state == value}
                    onchange={move |_: Event| choose.set(value.into())}
                />
                <span>{ translate(label) }</span>
            </label>
        }
    };

    let set_number = number.setter();
    let last_outage = if is_writing { store::get(&last_outage_key()) } else { None };
    html! {
        <form class="lesson-ask" {onsubmit}>
            if let Some(route) = last_outage.filter(|route| !route.is_empty()) {
                <p><a class="button" href={format!("#{route}")}>{ tr!("Continue your last outage") }</a></p>
            }
            <p>
                {
                    if is_writing {
                        tr!("Start from a generated incident, and then edit its file.")
                    } else {
                        tr!("Something will break. Find it with the map, the charts and the traces, restore the service, and name the cause.")
                    }
                }
            </p>
            if query_param("text").is_some() {
                <p>{ tr!("The incident happens in your own design.") }</p>
            } else {
                <fieldset class="suspects">
                    <legend>{ tr!("Design") }</legend>
                    <>{ for DESIGNS.iter().map(|it| offer("design", &design, *it)) }</>
                </fieldset>
                <a href={format!("#{}", lab_hash(lab.id))}>{ tr!("Build your own design") }</a>
            }
            <fieldset>
                <legend>{ tr!("Level") }</legend><>{ for LEVELS.map(|it| offer("level", &level, it)) }</>
            </fieldset>
            <label class="field">
                <span>{ tr!("Incident number") }</span>
                <input
                    type="number"
                    required=true
                    min="0"
                    max={u32::MAX.to_string()}
                    value={(*number).clone()}
                    oninput={move |event: InputEvent| set_number.set(browser::target_value(&event))}
                />
            </label>
            <p class="soft">
                { tr!(
                    "The same design, level and number give the same incident, so a team can play one link and compare."
                ) }
            </p>
            <button type="submit" class="button main">
                { Icon::Pager.html() }{ if is_writing { tr!("Write the file") } else { tr!("Page me") } }
            </button>
        </form>
    }
}

#[derive(Properties, PartialEq)]
struct OutageEditorProps {
    language_changes: u32,
    lab: &'static Lab,
    text: String,
}

#[component]
fn OutageEditor(OutageEditorProps { lab, text: given, .. }: &OutageEditorProps) -> Html {
    let text = use_state(|| given.clone());
    let error = lesson::read(&text, &[lab]).err().map(|why| why.to_string());
    let set_text = text.setter();
    let generated = given.clone();
    let on_change = move |text: String| {
        note_last_outage(text.trim_end() != generated.trim_end());
        set_text.set(text);
    };

    let file = text.clone();
    html! {
        <>
            <p>{ tr!("Edit the fault, the messages and the actions.") }</p>
            <StoredTextArea label={tr!("Outage file")} rows=22 given={given.clone()} {on_change} />
            { render_error(error.as_deref()) }
            <p class="row">
                <button
                    type="button"
                    class="button"
                    onclick={move |_| files::download_text("outage.txt", "text/plain", &file)}
                >
                    { tr!("Download the file") }
                </button>
                if error.is_none() {
                    <a class="button main" target="_blank" href={format!("#{}", custom_lesson_hash(&text))}>
                        { tr!("Play it in a new tab") }
                    </a>
                }
            </p>
        </>
    }
}
