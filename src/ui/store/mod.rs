//! The page's [`Store`] of work, over the browser's local storage. Preferences do not go through it.

mod draft;
pub mod frame;
mod local;
pub mod name;
mod text_area;
mod versions;

use std::cell::RefCell;

use gloo_events::EventListener;
use web_sys::Event;

use faultline_course::store::{Store, StoreKey};
use faultline_sim::tr;

use crate::browser;

pub use draft::Draft;
use local::LocalStorage;
pub use local::ask_to_persist;
pub use text_area::StoredTextArea;
pub use versions::OtherVersion;

const SAVE_FAILED_EVENT: &str = "faultline-save-failed";
const CHANGED_EVENT: &str = "faultline-work-changed";

thread_local! {
    static STORE: RefCell<Store> = RefCell::new(Store::open(Box::new(LocalStorage)));
}

/// Calls a function with the store.
pub fn with<T>(action: impl FnOnce(&mut Store) -> T) -> T {
    STORE.with_borrow_mut(action)
}

/// Calls a function with the store of this page's answers and texts: the host's, if it has one.
pub fn with_work<T>(action: impl FnOnce(&mut Store) -> T) -> T {
    if frame::is_hosted() { action(&mut frame::open()) } else { with(action) }
}

/// Returns whether new answers and texts would outlast the page.
pub fn can_store_work() -> bool {
    if frame::is_hosted() { frame::is_kept() } else { with(Store::can_store) }
}

/// Returns a value of the current learner.
pub fn get(key: &StoreKey) -> Option<String> {
    with(|store| store.get(store.desk(), key))
}

/// Stores a mark of the current learner. Returns false if the browser has refused it.
pub fn note(key: &StoreKey, value: &str) -> bool {
    with(|store| store.note(store.desk(), key, value))
}

/// Makes the page warn if work has not been saved. A frame has said so from the start.
pub fn warn_unless(is_saved: bool) {
    if !is_saved && !browser::is_in_frame() {
        dispatch(SAVE_FAILED_EVENT);
    }
}

/// Calls back for each warning of [`warn_unless`].
pub fn on_save_failure(handler: impl Fn() + 'static) -> EventListener {
    EventListener::new(&browser::window(), SAVE_FAILED_EVENT, move |_| handler())
}

/// Returns whether the page may be closed. If some work has not been stored, the user decides.
pub fn may_close_work() -> bool {
    let question = tr!(
        "This browser could not store all of your work. What you have not submitted or copied may be lost. Continue?"
    );
    !with(|store| store.has_unsaved_work())
        || browser::window().confirm_with_message(question).unwrap_or(true)
}

/// Calls back when the stored work may have changed without the caller, as long as the listeners exist. A hidden tab
/// is told once it is shown.
pub fn on_change(handler: impl Fn() + Clone + 'static) -> [EventListener; 4] {
    ["storage", "focus", "visibilitychange", CHANGED_EVENT].map(|event| {
        let handler = handler.clone();
        EventListener::new(&browser::window(), event, move |_| {
            if !browser::document().hidden() {
                handler();
            }
        })
    })
}

/// Tells the rest of this page of a new name or of added work.
pub fn announce_change() {
    dispatch(CHANGED_EVENT);
}

fn dispatch(name: &str) {
    // Neither call fails with a valid name.
    _ = Event::new(name).and_then(|it| browser::window().dispatch_event(&it));
}
