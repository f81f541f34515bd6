//! The root component: routing, settings and page-wide errors.

use gloo_events::EventListener;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::{Callback, Component, Context, Html, MouseEvent, Properties, component, html};

use faultline_course::lesson;
use faultline_course::outage::incident;
use faultline_course::practice;
use faultline_course::store::Desk;
use faultline_kit::Lab;
use faultline_kit::words::capitalized;
use faultline_play::share::link::{is_packed, unpack};
use faultline_sim::language::translate;
use faultline_sim::{msg, tr};

use super::browser;
use super::chunk::{AnyChunk, Chunk, lazy_render, lazy_view};
use super::diagnostics::DIAGNOSTICS;
use super::embed::{BLOCK, EMBED};
use super::focus;
use super::home::{FRONT, HomeProps};
use super::import;
use super::labs;
use super::language::{self, LanguageChange};
use super::lesson::{GRADE, LESSON, SHIFT};
use super::player::{self, COMPARE, PlayerUrl};
use super::route::{Query, Route, find_listing, lab_hash, lab_titles};
use super::scroll_memory::ScrollMemory;
use super::settings::Settings;
use super::store;
use super::teach;
use super::widgets::{Icon, icon_button};

/// The event that tells `assets/stills.js` to save the scroll position and the focus.
const MOUNT_EVENT: &str = "faultline-mount";

const SAVE_WARNING: &str = msg!(
    "This browser could not save your work: its storage is full or blocked. Submit or copy your \
    work before you leave this page."
);

/// Replaces the document's body with the page.
///
/// The front page and the labs are already shown as static HTML. That HTML stays until the page's chunk has loaded, so
/// that no loading indicator appears before the interactive page replaces it.
pub fn mount() {
    spawn_local(async {
        language::load_preferred().await;
        while let Some(chunk) = chunk_for_static_page().filter(|chunk| !chunk.is_loaded()) {
            // If the fetch fails, mount anyway: the page retries once and reports the error.
            if !chunk.fetch().await {
                break;
            }
        }

        if let Ok(event) = web_sys::Event::new(MOUNT_EVENT) {
            let _ = browser::window().dispatch_event(&event);
        }
        yew::Renderer::<App>::new().render();
    });
}

/// Returns the chunk that the current route needs, if the route has a static version.
fn chunk_for_static_page() -> Option<&'static dyn AnyChunk> {
    match Route::parse(&browser::hash()) {
        Route::Home | Route::Course(_) => Some(&FRONT),
        Route::Lab { id, .. } => Some(labs::find(&id)?),
        _ => None,
    }
}

/// The root component. Shows the page for the current route.
pub struct App {
    route: Route,
    scroll_memory: ScrollMemory,
    /// Whether the page of the current URL has been rendered.
    is_page_shown: bool,
    /// Error message for a dropped or pasted file that cannot be opened, or for a missing translation.
    import_error: Option<String>,
    /// Whether the warning about unsaved work is shown. It is `None` until a save fails on this page.
    shows_save_warning: Option<bool>,
    /// The page's key. A change of language mounts a page again, unless it holds the user's work.
    page_key: u32,
    /// Whether a link has been followed whose language is still loading.
    is_link_pending: bool,
    /// The report on the translation files that are being previewed.
    preview_report: Html,
    settings: Settings,
    set_settings: Callback<Settings>,
    /// The desk of the learner for whom the page was opened.
    desk: Desk,
    _store_listeners: [EventListener; 4],
    _save_listener: EventListener,
    _hash_listener: EventListener,
    _import_listeners: [EventListener; 3],
    _focus_listeners: [EventListener; 4],
}

/// Messages of the root component.
pub enum AppMsg {
    /// The URL's hash has changed.
    Navigated,
    SetSettings(Settings),
    Language(LanguageChange),
    /// Shows an import error, or dismisses it with `None`.
    ShowError(Option<String>),
    /// The browser has refused to store the learner's work.
    SaveFailed,
    DismissSaveWarning,
    /// The browser may have another learner.
    StoreChanged,
}

impl Component for App {
    type Message = AppMsg;
    type Properties = ();

    fn create(ctx: &Context<App>) -> App {
        let link = ctx.link().clone();
        let route = Route::parse(&browser::hash());
        // An embedded page neither reads nor writes stored settings.
        let settings = if route.is_embedded() { Settings::defaults() } else { Settings::load() };
        settings.apply();
        language::apply(&route);
        language::on_change(ctx.link().callback(AppMsg::Language));
        start_fuzzer_if_requested(browser::hash());
        // The front page keeps the focus of its still, and a frame must not take it from its host.
        if route != Route::Home && !browser::is_in_frame() {
            focus::await_page();
        }

        let report_error = ctx.link().callback(|why: String| {
            AppMsg::ShowError(Some(tr!("{clause}.", clause = capitalized(translate(&why)))))
        });
        let save_failed = ctx.link().callback(|()| AppMsg::SaveFailed);

        let store_changed = ctx.link().callback(|()| AppMsg::StoreChanged);
        App {
            route,
            desk: store::with(|store| store.desk()),
            _store_listeners: store::on_change(move || store_changed.emit(())),
            shows_save_warning: None,
            _save_listener: store::on_save_failure(move || save_failed.emit(())),
            scroll_memory: ScrollMemory::new(),
            is_page_shown: false,
            import_error: language::take_error(),
            page_key: 0,
            is_link_pending: false,
            preview_report: Html::default(),
            settings,
            set_settings: ctx.link().callback(AppMsg::SetSettings),
            _hash_listener: browser::on_hash_change(move || link.send_message(AppMsg::Navigated)),
            _import_listeners: import::listen_for_imports(&browser::window(), report_error),
            _focus_listeners: focus::listen(),
        }
    }

    fn update(&mut self, _ctx: &Context<App>, msg: AppMsg) -> bool {
        match msg {
            AppMsg::Language(LanguageChange::Report(report)) => self.preview_report = report,
            AppMsg::Language(LanguageChange::Catalogue) => {
                if std::mem::take(&mut self.is_link_pending) || !holds_work(&self.route) {
                    self.route = Route::parse(&browser::hash());
                    self.page_key += 1;
                }
                language::apply(&self.route);
                self.settings.language_changes += 1;
                self.import_error = language::take_error();
            }
            // The new page is shown once its language has loaded.
            AppMsg::Navigated if language::follow_link() => {
                self.is_link_pending = true;
                return false;
            }
            AppMsg::Navigated => {
                let route = Route::parse(&browser::hash());
                // A lab changes its address as it runs, so Back may lead to the one with which it was opened.
                if route == self.route && matches!(route, Route::Lab { .. }) {
                    self.page_key += 1;
                }
                self.route = route;
                if !self.route.is_embedded() {
                    self.route.theme().unwrap_or(self.settings.theme).apply();
                }
                language::apply(&self.route);
                self.is_page_shown = false;
                if browser::document().has_focus() == Ok(true) {
                    focus::await_page();
                }
                self.import_error = None;
                self.shows_save_warning = None;
            }
            AppMsg::SaveFailed if self.shows_save_warning.is_some() => return false,
            AppMsg::SaveFailed => self.shows_save_warning = Some(true),
            AppMsg::DismissSaveWarning => self.shows_save_warning = Some(false),
            AppMsg::StoreChanged => {
                self.follow_learner();
                return false;
            }
            AppMsg::ShowError(why) => self.import_error = why,
            AppMsg::SetSettings(mut settings) => {
                // A theme from the URL is not stored, and applies only until the user picks another theme.
                if self.route.theme() == Some(settings.theme) {
                    settings.theme = self.settings.theme
                } else {
                    self.route.clear_theme()
                }

                if !self.route.is_embedded() {
                    settings.save();
                }
                settings.apply();
                self.settings =
                    Settings { language_changes: self.settings.language_changes, ..settings };
            }
        }
        true
    }

    fn view(&self, ctx: &Context<App>) -> Html {
        let close = ctx.link().callback(|_: MouseEvent| AppMsg::ShowError(None));
        let import_error = self.import_error.as_ref().map(|why| render_error(why, close));
        let save_warning = (self.shows_save_warning == Some(true)).then(|| {
            render_error(SAVE_WARNING, ctx.link().callback(|_| AppMsg::DismissSaveWarning))
        });

        // A page keeps its state when the URL changes, unless its own key changes too.
        html! {
            <>
                { self.preview_report.clone() }
                <Keyed key={self.page_key} page={render_route(&self.route, &self.settings, &self.set_settings)} />
                { import_error.or(save_warning).unwrap_or_default() }
            </>
        }
    }

    fn rendered(&mut self, _ctx: &Context<App>, _first: bool) {
        browser::set_title(&page_title(&self.route));
        if !std::mem::replace(&mut self.is_page_shown, true) {
            self.scroll_memory.on_page_shown();
        }
        focus::settle();
    }
}

impl App {
    /// Reopens the lab after a change of learner, if its URL may contain the previous learner's program or design.
    fn follow_learner(&mut self) {
        let desk = store::with(|store| store.desk());
        if std::mem::replace(&mut self.desk, desk) != desk
            && let Route::Lab { id, .. } = &self.route
            && labs::find(id).is_some_and(|lab| lab.is_loaded() && lab.get().program.is_some())
        {
            browser::redirect(&lab_hash(id));
        }
    }
}

/// Returns whether a page must outlast a change of language. It then follows [`Settings::language_changes`].
fn holds_work(route: &Route) -> bool {
    route.is_english_only()
        || matches!(
            route,
            Route::Lab { .. }
                | Route::Compare { .. }
                | Route::Learn(_)
                | Route::CustomLesson(_)
                | Route::PageMe
        )
}

#[derive(Properties)]
struct KeyedProps {
    page: Html,
}

/// These properties never compare equal, so that the page's own components decide whether to render.
impl PartialEq for KeyedProps {
    fn eq(&self, _other: &KeyedProps) -> bool {
        false
    }
}

/// Shows a page, and discards its state when the key changes.
#[component]
fn Keyed(props: &KeyedProps) -> Html {
    props.page.clone()
}

/// Starts the UI fuzzer if the URL has a `fuzz` or `fuzzboard` parameter.
fn start_fuzzer_if_requested(hash: String) {
    if hash.split(['?', '&']).any(|part| part.starts_with("fuzz")) {
        spawn_local(async move {
            if DIAGNOSTICS.fetch().await {
                (DIAGNOSTICS.get().start_fuzzer)(&hash);
            }
        });
    }
}

/// Renders an error as a dismissible toast.
fn render_error(why: &str, close: Callback<MouseEvent>) -> Html {
    html! {
        <div class="toasts" role="alert">
            <div class="notice">
                <p>{ translate(why).to_string() }</p>
                { icon_button("button small square quiet", Icon::Cross, tr!("Dismiss"), close) }
            </div>
        </div>
    }
}

fn page_title(route: &Route) -> String {
    let title: Option<String> = match route {
        Route::Home | Route::Course(_) | Route::Next(_) | Route::Block(_) | Route::Unknown(_) => {
            None
        }
        Route::Lab { id, .. } | Route::Embed { id, .. } => {
            find_listing(id).map(|lab| translate(lab.title).into())
        }
        Route::Compare { id: labs, .. } => Some(tr!("Compare {labs}")),
        Route::Glossary(_) => Some(tr!("Glossary").into()),
        Route::Learn(id) => lesson::listed(id).map(|lesson| translate(lesson.title).into()),
        Route::CustomLesson(text) => Some(translate(&lesson::outline(text).title).into()),
        Route::PageMe => Some(tr!("Page me").into()),
        Route::Grade => Some("Tasks and submissions".into()),
        Route::Teach(page) => Some(match page.as_ref().and_then(|page| find_listing(page)) {
            Some(lab) => format!("{}: notes for teachers", lab.title),
            None => "For teachers".into(),
        }),
        Route::Worksheet(_) => Some("Worksheet".into()),
        Route::Keys => Some(tr!("keyboard" => "Keys").into()),
        Route::About => Some(tr!("About").into()),
        Route::Bench => Some("Benchmarks".into()),
        Route::SelfTest => Some("Self-test".into()),
    };

    title.map_or("Faultline".into(), |title| format!("{title} · Faultline"))
}

fn render_route(route: &Route, settings: &Settings, set_settings: &Callback<Settings>) -> Html {
    let settings = settings.clone();
    let set_settings = set_settings.clone();

    match route {
        Route::Home => home_page(HomeProps { settings, set_settings, target: None }),
        Route::Course(lab) => {
            home_page(HomeProps { settings, set_settings, target: Some(lab.clone()) })
        }
        Route::Lab { id, query } => match labs::find(id) {
            Some(lab) => player_page(id, query, vec![lab], &[], move |at| {
                Ok(player::render_lab(at, settings.clone(), set_settings.clone(), None))
            }),
            None => unknown_lab_page(id),
        },
        Route::Embed { id, query } => match labs::find(id) {
            Some(lab) => player_page(id, query, vec![lab], &[&EMBED], move |at| {
                Ok((EMBED.get().render_lab)(at, settings.clone(), set_settings.clone()))
            }),
            None => unknown_lab_page(id),
        },
        Route::Compare { id: what, query, is_embedded: true } => {
            player_page(what, query, compared_labs(what), &[&COMPARE, &EMBED], move |at| {
                (EMBED.get().render_comparison)(at, settings.clone(), set_settings.clone())
            })
        }
        Route::Compare { id: what, query, is_embedded: false } => {
            player_page(what, query, compared_labs(what), &[&COMPARE], move |at| {
                (COMPARE.get().open)(at, settings.clone(), set_settings.clone(), None)
            })
        }
        Route::Next(item) => crate::sequence::go_on_from(*item),
        Route::Block(query) => lazy_render(&BLOCK, |block| block.render, query.clone()),
        Route::Learn(id) => lesson_page(id, settings, set_settings),
        Route::CustomLesson(text) => custom_lesson_page(text, settings, set_settings),
        Route::PageMe => match labs::find(incident::LAB_ID) {
            Some(lab) => lazy_view(vec![lab, &SHIFT], move || {
                (SHIFT.get().page_me)(lab.get(), settings.clone(), set_settings.clone())
            }),
            None => unknown_lab_page(incident::LAB_ID),
        },
        Route::Grade => lazy_render(&GRADE, |grade| grade.page, ()),
        Route::Teach(page) => teach::page(page.as_deref()),
        Route::Worksheet(id) => teach::worksheet(id.as_deref()),
        Route::Keys => lazy_render(&FRONT, |front| front.keys, (settings, set_settings)),
        Route::Glossary(term) => lazy_render(&FRONT, |front| front.glossary, term.clone()),
        Route::About => lazy_render(&FRONT, |front| front.about, ()),
        Route::Bench => diagnostics_page(false),
        Route::SelfTest => diagnostics_page(true),
        Route::Unknown(hash) => {
            let what = tr!("The link “#{hash}” leads nowhere.");
            not_found_page(what)
        }
    }
}

fn home_page(props: HomeProps) -> Html {
    lazy_render(&FRONT, |front| front.home, props)
}

fn not_found_page(why: String) -> Html {
    lazy_render(&FRONT, |front| front.not_found, why)
}

fn unknown_lab_page(id: &str) -> Html {
    let what = tr!("There is no lab called “{id}”. There are: {labs}.", labs = lab_titles());
    not_found_page(what)
}

/// Renders a built-in lesson once the lesson player and the lab have loaded.
fn lesson_page(id: &str, settings: Settings, set_settings: Callback<Settings>) -> Html {
    let listed = lesson::listed(id);
    let Some((listed, lab)) = listed.and_then(|listed| Some((listed, labs::find(listed.lab)?)))
    else {
        let what = tr!("There is no lesson called “{id}”. The front page lists all lessons.");
        return not_found_page(what);
    };
    lazy_view(vec![lab, &LESSON], move || {
        (LESSON.get().page)(listed, lab.get(), settings.clone(), set_settings.clone())
    })
}

/// Renders a user-written lesson, or the error that prevents it from starting.
fn custom_lesson_page(text: &str, settings: Settings, set_settings: Callback<Settings>) -> Html {
    let labs = labs::of_lesson(text);
    let Some(&lab) = labs.first() else {
        let what = match practice::PracticeLine::read(text) {
            Err(why) if practice::is_request(text) => tr!("This lesson cannot begin yet: {why}."),
            _ => tr!("This lesson names no lab: a line such as “lab raft” is missing.").into(),
        };
        return not_found_page(what);
    };

    let text = text.to_string();
    let needs = labs.into_iter().map(|lab| lab as &dyn AnyChunk).chain([&LESSON as _]).collect();
    lazy_view(needs, move || match (LESSON.get().load_custom)(&text) {
        Ok(listed) => {
            (LESSON.get().page)(listed, lab.get(), settings.clone(), set_settings.clone())
        }
        Err(why) => {
            let what = tr!("This lesson cannot begin yet: {why}.");
            not_found_page(what)
        }
    })
}

/// Returns the labs that a comparison URL names: one lab, or a pair.
fn compared_labs(id: &str) -> Vec<&'static Chunk<&'static Lab>> {
    match faultline_kit::catalogue::pair(id) {
        Some(pair) => pair.labs.into_iter().filter_map(labs::find).collect(),
        None => labs::find(id).into_iter().collect(),
    }
}

/// Renders a player once `labs` and `chunks` have loaded. Shows an error page if `draw` fails.
fn player_page(
    id: &str,
    query: &Query,
    labs: Vec<&'static Chunk<&'static Lab>>,
    chunks: &[&'static dyn AnyChunk],
    draw: impl Fn(PlayerUrl) -> Result<Html, String> + 'static,
) -> Html {
    let mut needs = chunks.to_vec();
    needs.extend(labs.iter().map(|lab| *lab as &dyn AnyChunk));
    let id = id.to_string();
    let query = query.to_vec();
    lazy_view(needs, move || {
        let labs = labs.iter().map(|lab| lab.get()).collect();
        let (query, notices) =
            if is_packed(&query) { unpack(&query) } else { (query.clone(), Vec::new()) };
        let page = draw(PlayerUrl { id: id.clone(), query, labs, notices });
        page.unwrap_or_else(not_found_page)
    })
}

/// Renders the self-test or the benchmarks. Both need every lab.
fn diagnostics_page(is_self_test: bool) -> Html {
    let needs = labs::all_chunks().chain([&DIAGNOSTICS as _]).collect();
    lazy_view(needs, move || (DIAGNOSTICS.get().render)(is_self_test, labs::loaded_labs()))
}
