//! Storage for a learner's work: local storage or, in a frame, state that the host page persists.

use std::cell::RefCell;

use faultline_course::lesson::SavedState;

use crate::browser;
pub use crate::route::is_framed;
use crate::route::query_param;

thread_local! {
    /// An embedded lesson's storage, initialized from the URL's `state` parameter.
    static FRAME_STORAGE: RefCell<SavedState> =
        RefCell::new(query_param("state").and_then(|text| SavedState::decode(&text)).unwrap_or_default());
}

pub fn get(name: &str) -> Option<String> {
    match is_framed() {
        true => FRAME_STORAGE.with_borrow(|saved| saved.0.get(name).cloned()),
        false => browser::storage_get(name),
    }
}

pub fn set(name: &str, value: &str) {
    match is_framed() {
        true => {
            FRAME_STORAGE.with_borrow_mut(|saved| drop(saved.0.insert(name.into(), value.into())))
        }
        false => _ = browser::save_work(name, value),
    }
}

pub fn remove(name: &str) {
    match is_framed() {
        true => FRAME_STORAGE.with_borrow_mut(|saved| drop(saved.0.remove(name))),
        false => browser::storage_remove(name),
    }
}

/// Moves a stored value to another key. Does nothing if there is no value.
pub fn rename(from: &str, to: &str) {
    if let Some(value) = get(from) {
        set(to, &value);
        // Keep the old entry if the storage had no room for the new one.
        if get(to) == Some(value) {
            remove(from);
        }
    }
}

/// Serializes an embedded lesson's storage, for the `state` parameter of the next visit.
pub fn serialize_frame_state() -> String {
    FRAME_STORAGE.with_borrow(SavedState::encode)
}
