//! Edits that are not in use yet. A learner has one draft for each text that they have edited.

use faultline_course::store::{Entry, StoreKey};
use faultline_kit::Setup;

use crate::store::{self, frame};
use crate::text::{is_same_text, merge_lines};

/// The text of an editor.
pub struct Draft {
    entry: Entry,
    /// The text without the edits.
    base: String,
}

impl Draft {
    /// Reads the edits of a text. `subject` is a word for its kind.
    pub fn open(subject: &str, base: &str) -> Draft {
        Draft { entry: read(StoreKey::draft(subject, base)), base: base.into() }
    }

    /// Reads the edits of a running program or design.
    pub fn of(setup: &Setup) -> Draft {
        Draft::open(setup.lab().id, &setup.program().unwrap_or_default())
    }

    pub fn text(&self) -> &str {
        self.entry.value().unwrap_or(&self.base)
    }

    pub fn key(&self) -> &StoreKey {
        self.entry.key()
    }

    /// Stores the editor's text. Returns false if the browser has refused it.
    pub fn save(&mut self, text: &str) -> bool {
        let is_saved = if is_same_text(text, &self.base) {
            self.remove();
            true
        } else {
            store::ask_to_persist();
            store::with_work(|store| store.write(&mut self.entry, text))
                && (!frame::is_hosted() || frame::is_kept())
        };

        frame::report(None);
        is_saved
    }

    /// Removes edits that are now stored as a program or a design.
    pub fn remove(&mut self) {
        store::with_work(|store| store.clear(&mut self.entry));
    }

    /// Removes the edits, and keeps them as another version.
    pub fn set_aside(&mut self) {
        store::with_work(|store| store.keep_version(store.desk(), self.key(), self.text()));
        self.remove();
    }

    /// Moves the edits to the draft of another text, so that they stay in the editor when its text is changed elsewhere.
    pub fn move_to(mut self, other: &mut Draft) {
        if self.entry.value().is_none() || self.key() == other.key() {
            return;
        }
        if other.entry.value().is_some() {
            other.set_aside();
        }
        if other.save(&merge_lines(&self.base, self.text(), &other.base)) {
            self.remove();
        }
    }

    /// Reads the edits again if another tab has changed them or the learner. Returns whether it did.
    pub fn take_up(&mut self) -> bool {
        let is_outdated = store::with_work(|store| store.is_outdated(&self.entry));
        if is_outdated {
            self.entry = read(self.key().clone());
        }
        is_outdated
    }
}

fn read(key: StoreKey) -> Entry {
    store::with_work(|store| store.read(store.desk(), key))
}
