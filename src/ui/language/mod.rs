//! Chooses the page's language and loads its catalogue. A link comes first, then the learner's choice, then the
//! browser. `assets/stills.js` predicts the same choice before the program starts.

mod picker;
mod preview;

use std::cell::{Cell, OnceCell, RefCell};

use wasm_bindgen_futures::spawn_local;
use yew::{Callback, Html};

use faultline_sim::language::{self, Catalogue};
use faultline_translation::{SHIPPED, find_language, pack, unpack};

use crate::browser;
use crate::link_language::{LINKED, keep_language, split_language, with_language};
use crate::route::{Route, is_framed};
pub use picker::{LanguagePicker, ask_for_files, language_menu};
pub use preview::preview_files;

const ENGLISH: &str = "en";
const STORAGE_KEY: &str = "language";
const DOWNLOAD_ERROR: &str = "The translation could not be downloaded, so this page is in English. Check your \
    connection and reload the page.";

/// A catalogue, and the text from which workers unpack it.
#[derive(Clone, Copy)]
struct Loaded {
    catalogue: &'static Catalogue,
    packed: &'static str,
}

/// An update for the root component.
pub enum LanguageChange {
    /// The page in another language.
    Catalogue,
    /// The report on previewed files, which may be empty.
    Report(Html),
}

thread_local! {
    /// The language that was last asked for. It may still be loading.
    static WANTED: Cell<&'static str> = const { Cell::new(ENGLISH) };
    /// The catalogue in use, or `None` for English.
    static CHOSEN: Cell<Option<Loaded>> = const { Cell::new(None) };
    /// A link's language that the learner has switched away from. Earlier history entries still name it.
    static DECLINED: Cell<Option<&'static str>> = const { Cell::new(None) };
    static DOWNLOADED: RefCell<Vec<(&'static str, Loaded)>> = const { RefCell::new(Vec::new()) };
    static ERROR: Cell<Option<&'static str>> = const { Cell::new(None) };
    static ON_CHANGE: OnceCell<Callback<LanguageChange>> = const { OnceCell::new() };
}

/// Returns the tag and the native name of each language that a learner can choose.
pub fn offered() -> impl Iterator<Item = (&'static str, &'static str)> {
    [(ENGLISH, "English")].into_iter().chain(SHIPPED.iter().map(|it| (it.tag, it.name)))
}

/// Returns the tag of the learner's language, also on a page that stays English.
pub fn chosen_tag() -> &'static str {
    CHOSEN.get().map_or(ENGLISH, |it| &it.catalogue.language)
}

/// Does some work in the learner's language, also on a page that stays English.
pub fn in_chosen<T>(work: impl FnOnce() -> T) -> T {
    language::with(CHOSEN.get().map(|it| it.catalogue), work)
}

/// Adds the language to the route of a frame or a package, unless the page is in English by default.
pub fn with_chosen_language(route: &str) -> String {
    match WANTED.get() {
        ENGLISH => keep_language(route),
        tag => with_language(route, tag),
    }
}

/// Returns the current page's catalogue for a worker.
pub fn packed_catalogue() -> Option<&'static str> {
    language::current().and(CHOSEN.get()).map(|it| it.packed)
}

/// Returns the notice about a failed download, once.
pub fn take_error() -> Option<String> {
    ERROR.take().map(String::from)
}

/// Registers the root component's callback.
pub fn on_change(callback: Callback<LanguageChange>) {
    ON_CHANGE.with(|cell| _ = cell.set(callback));
}

fn notify(change: LanguageChange) {
    if let Some(callback) = ON_CHANGE.with(|cell| cell.get().cloned()) {
        callback.emit(change);
    }
}

/// Sets the language in which a route is about to be rendered.
pub fn apply(route: &Route) {
    let catalogue =
        if !route.is_english_only() { CHOSEN.get().map(|it| it.catalogue) } else { None };
    language::set(catalogue);
    browser::set_root_attribute("lang", Some(catalogue.map_or(ENGLISH, |it| &it.language)));
}

/// Loads the language in which the page starts.
pub async fn load_preferred() {
    let window = browser::window();
    let in_search = || split_language(&window.location().search().ok()?).1;
    let stored = || find_language(&browser::storage_get(STORAGE_KEY).filter(|_| !is_framed())?);
    let of_browser =
        || window.navigator().languages().iter().find_map(|name| find_language(&name.as_string()?));
    LINKED.set(split_language(&browser::full_hash()).1.or_else(in_search));
    switch_to(LINKED.get().or_else(stored).or_else(of_browser).unwrap_or(ENGLISH)).await;
}

/// Handles a new address. Returns whether it names another language, which then starts to load.
pub fn follow_link() -> bool {
    let (route, named) = split_language(&browser::full_hash());
    LINKED.set(named.filter(|_| named != DECLINED.get()).or(LINKED.get()));
    if named != LINKED.get() {
        browser::replace_hash(&route);
    }
    let other = LINKED.get().filter(|tag| *tag != WANTED.get());
    other.inspect(|tag| spawn_local(switch_to(tag))).is_some()
}

/// Stores the learner's choice, and switches to it.
async fn choose(tag: &'static str) {
    if !browser::try_storage_set(STORAGE_KEY, tag) || LINKED.get().is_some() {
        DECLINED.set(LINKED.replace(Some(tag)));
        browser::replace_hash(&browser::hash());
    }
    switch_to(tag).await;
}

/// Shows the page in a shipped language, which ends any preview.
async fn switch_to(tag: &'static str) {
    WANTED.set(tag);
    let loaded = download(tag).await;
    if WANTED.get() == tag {
        ERROR.set((loaded.is_none() && tag != ENGLISH).then_some(DOWNLOAD_ERROR));
        CHOSEN.set(loaded);
        preview::forget_files();
        notify(LanguageChange::Catalogue);
    }
}

fn downloaded(tag: &str) -> Option<Loaded> {
    DOWNLOADED.with_borrow(|all| all.iter().find(|it| it.0 == tag).map(|it| it.1))
}

/// Returns a shipped catalogue, or `None` for English or if the download fails.
async fn download(tag: &'static str) -> Option<Loaded> {
    let known = downloaded(tag);
    if known.is_some() || tag == ENGLISH {
        return known;
    }

    let url = browser::build_file_url(&format!("languages/{tag}.txt"));
    let response = browser::window().fetch_with_str(&url);
    let mut catalogue = unpack(&browser::response_text(response).await?)?;
    catalogue.has_decimal_comma =
        reader_uses_decimal_comma(tag).unwrap_or(catalogue.has_decimal_comma);

    let loaded = Loaded { packed: pack(&catalogue).leak(), catalogue: catalogue.leak() };
    DOWNLOADED.with_borrow_mut(|all| all.push((tag, loaded)));
    Some(loaded)
}

/// Asks the browser how the reader's own variety of a language writes numbers: `es-MX` differs from `es`.
fn reader_uses_decimal_comma(tag: &str) -> Option<bool> {
    let names = browser::window().navigator().languages();
    let own =
        names.iter().filter_map(|it| it.as_string()).find(|it| find_language(it) == Some(tag))?;
    let half = js_sys::Number::from(0.5);

    // An invalid tag makes the method throw.
    let format = js_sys::Function::from(
        js_sys::Reflect::get(&js_sys::Object::get_prototype_of(&half), &"toLocaleString".into())
            .ok()?,
    );
    Some(format.call1(&half, &own.into()).ok()?.as_string()?.contains(','))
}
