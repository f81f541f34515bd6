//! The black screen of a talk. A clicker's blank-screen key sends `.` or `B`, and any key or click ends it.

use std::cell::Cell;

use web_sys::KeyboardEvent;

use crate::browser;
use crate::remote::is_presenting;

/// Whether the screen is blank. Dropping it shows the page again.
#[derive(Default)]
pub struct BlankScreen(Cell<bool>);

impl BlankScreen {
    /// Blanks or restores the screen, and returns whether the key has done either.
    pub fn handle_key(&self, event: &KeyboardEvent, character_keys_enabled: bool) -> bool {
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return false;
        }

        let was_blank = self.0.get();
        let blanks = !was_blank
            && matches!(event.key().as_str(), "." | "b" | "B")
            && character_keys_enabled
            && is_presenting()
            && !is_in_class()
            && !browser::is_typing()
            && !browser::dialog_is_open();
        self.set(blanks);
        was_blank || blanks
    }

    pub fn set(&self, is_blank: bool) {
        if self.0.replace(is_blank) != is_blank {
            browser::set_root_attribute("data-blank", is_blank.then_some(""));
        }
    }
}

/// Returns whether a lesson is shown in class, where the same keys hide only the outcome.
fn is_in_class() -> bool {
    matches!(browser::document().query_selector(".in-class"), Ok(Some(_)))
}

impl Drop for BlankScreen {
    fn drop(&mut self) {
        self.set(false);
    }
}
