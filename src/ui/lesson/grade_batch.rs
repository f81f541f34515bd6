//! The teacher's files and marks. They outlast the grading page, so that leaving it discards nothing.

use std::cell::RefCell;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::BeforeUnloadEvent;

use faultline_grading::{ClassList, Grading};

use crate::browser;

thread_local! {
    /// The batch while another page is shown.
    static SET_ASIDE: RefCell<Batch> = RefCell::default();
}

#[derive(Default)]
pub struct Batch {
    pub grading: Grading,
    /// The class list's file name, with the list or the error from reading it.
    pub class_file: Option<(String, Result<ClassList, String>)>,
    pub allows_teams: bool,
    /// The texts of the lessons that the teacher has named, in that order.
    pub lessons: Vec<String>,
    /// Makes the browser ask before a reload, while there are marks that have not been saved.
    unload_guard: Option<EventListener>,
}

impl Batch {
    /// Returns the batch with which the page was left.
    pub fn resume() -> Batch {
        SET_ASIDE.take()
    }

    pub fn set_aside(self) {
        SET_ASIDE.set(self);
    }

    pub fn class_list(&self) -> Option<&ClassList> {
        self.class_file.as_ref()?.1.as_ref().ok()
    }

    /// Notes that the marks differ from any that have been saved.
    pub fn note_change(&mut self) {
        let ask = |event: &web_sys::Event| {
            event.prevent_default();
            // Chrome before 119 asks only if this is set.
            event.unchecked_ref::<BeforeUnloadEvent>().set_return_value("unsaved");
        };

        let options = EventListenerOptions::enable_prevent_default();
        let has_marks = self.grading.progress().1 > 0;
        self.unload_guard = has_marks.then(|| {
            EventListener::new_with_options(&browser::window(), "beforeunload", options, ask)
        });
    }

    pub fn note_saved(&mut self) {
        self.unload_guard = None;
    }

    /// Removes the submissions, unless their marks are unsaved and the teacher wants to keep them. Returns whether it did.
    pub fn clear(&mut self) -> bool {
        let question = "These marks have not been saved. Discard them?";
        if self.unload_guard.is_some()
            && browser::window().confirm_with_message(question) == Ok(false)
        {
            return false;
        }

        self.grading = Grading::default();
        self.lessons.iter().for_each(|text| self.grading.add_lesson(text));
        self.note_change();
        true
    }
}
