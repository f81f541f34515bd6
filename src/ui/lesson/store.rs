//! Where a lesson keeps the learner's work: in the browser or, in a frame, with the page around it.

use std::cell::RefCell;

use faultline_play::lesson::Saved;

use crate::browser;
pub use crate::route::is_framed;
use crate::route::parameter;

thread_local! {
    /// What a lesson in a frame has kept, beginning with the `state` of its address.
    static SAVED: RefCell<Saved> =
        RefCell::new(parameter("state").and_then(|text| Saved::read(&text)).unwrap_or_default());
}

pub fn kept(name: &str) -> Option<String> {
    match is_framed() {
        true => SAVED.with_borrow(|saved| saved.0.get(name).cloned()),
        false => browser::kept(name),
    }
}

pub fn keep(name: &str, value: &str) {
    match is_framed() {
        true => SAVED.with_borrow_mut(|saved| drop(saved.0.insert(name.into(), value.into()))),
        false => browser::keep(name, value),
    }
}

pub fn forget(name: &str) {
    match is_framed() {
        true => SAVED.with_borrow_mut(|saved| drop(saved.0.remove(name))),
        false => browser::forget(name),
    }
}

/// Moves what is kept under one name to another, if there is anything.
pub fn rename(from: &str, to: &str) {
    if let Some(value) = kept(from) {
        keep(to, &value);
        forget(from);
    }
}

/// Returns all that a frame has kept, for the `state` of its next visit.
pub fn state() -> String {
    SAVED.with_borrow(Saved::text)
}
