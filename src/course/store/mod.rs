//! The one place that stores a learner's work. Several tabs, and several learners, may share its [`Storage`].
//!
//! | module | job |
//! |---|---|
//! | `key` | names each thing that is stored |
//! | `learners` | gives each name a [`Desk`] of its own |
//! | `answers` | merges two tabs' answers |
//! | `editions` | carries work over to an edited lesson |
//! | `task` | keeps a task's screen beside its answers |
//! | `memory` | holds what the storage has refused |
//! | `released` | moves what earlier releases stored |
//! | `transfer` | writes a desk as text, and reads it on another computer |
//!
//! Beside a task's graded work, the store keeps its screen: the current card, and each answer or try that differs from that
//! work. Every kind of task resumes from these two, so a card opens in the same way after *Previous* as after a reload.
//!
//! A new name gets the work that has none yet. If a corrected name has work already, a copy of the learner's joins it.
//! An attempt that a changed task no longer accepts stays stored, and the next attempt counts.
//!
//! A tab changes work through the [`Entry`] with which it read that work. If the stored value has changed since, the
//! first answers stand, and the other text is kept as a version. So are answers that cannot be merged or replayed.

mod answers;
mod editions;
mod key;
mod learners;
mod memory;
mod released;
mod review;
mod task;
mod transfer;

pub use key::{Assignment, StoreKey};
pub use learners::Desk;
pub use memory::Storage;
pub use review::{LessonReview, Mistakes};
pub use task::StoredTask;
pub use transfer::Transfer;

use key::Kind;
use memory::Memory;

/// Separates the versions of a text.
const VERSION_SEPARATOR: &str = "\u{1e}";

/// One tab's access to the stored work.
pub struct Store {
    memory: Memory,
    /// Whether other tabs may use the storage.
    is_shared: bool,
}

/// A piece of work, as one tab last read or wrote it.
#[derive(Clone, Debug)]
pub struct Entry {
    desk: Desk,
    key: StoreKey,
    known: Option<String>,
    /// The number of other versions when the value was read.
    version_count: usize,
}

impl Entry {
    /// Returns an entry for a page that got its value from elsewhere, such as a link.
    pub fn assumed(desk: Desk, key: StoreKey, value: Option<&str>) -> Entry {
        Entry { desk, key, known: value.map(String::from), version_count: 0 }
    }

    /// Returns the value, if there is one.
    pub fn value(&self) -> Option<&str> {
        self.known.as_deref()
    }

    /// Returns the key.
    pub fn key(&self) -> &StoreKey {
        &self.key
    }
}

impl Store {
    /// Opens a browser's storage, and moves any work of an earlier release to its learner's desk.
    pub fn open(storage: Box<dyn Storage>) -> Store {
        let mut store = Store { memory: Memory::new(storage), is_shared: true };
        store.move_released_work();
        store.join_desks_of_one_name();
        store
    }

    /// Opens a storage that has only the first desk, such as the state of a frame.
    pub fn for_one_learner(storage: Box<dyn Storage>) -> Store {
        Store { memory: Memory::new(storage), is_shared: false }
    }

    /// Returns whether new work would outlast the page.
    pub fn can_store(&mut self) -> bool {
        self.memory.has_room()
    }

    /// Returns whether any work exists only in this tab.
    pub fn has_unsaved_work(&self) -> bool {
        self.memory.has_unsaved()
    }

    /// Returns a stored value.
    pub fn get(&self, desk: Desk, key: &StoreKey) -> Option<String> {
        self.memory.get(&self.place(desk, key))
    }

    /// Stores a mark or a position, of which the latest counts. Returns false if the storage has refused it.
    pub fn note(&mut self, desk: Desk, key: &StoreKey, value: &str) -> bool {
        debug_assert_eq!(key.kind(), Kind::Note);
        self.memory.set(&self.place(desk, key), value)
    }

    /// Removes a mark or a position.
    pub fn remove_note(&mut self, desk: Desk, key: &StoreKey) {
        debug_assert_eq!(key.kind(), Kind::Note);
        self.memory.remove(&self.place(desk, key));
    }

    /// Reads answers or a text, in order to change them.
    pub fn read(&self, desk: Desk, key: StoreKey) -> Entry {
        let version_count = self.versions(desk, &key).len();
        Entry { desk, known: self.get(desk, &key), key, version_count }
    }

    /// Returns whether another tab has changed the entry's work or the browser's learner.
    pub fn is_outdated(&self, entry: &Entry) -> bool {
        let stored = self.get(entry.desk, &entry.key);
        let is_same = if entry.key.kind() == Kind::Answers {
            // Other versions of answers count too, where they fill a gap.
            answers::are_same(stored.as_deref(), entry.value())
                && self.versions(entry.desk, &entry.key).len() == entry.version_count
        } else {
            stored == entry.known
        };
        !is_same || entry.desk != self.desk()
    }

    /// Stores answers or a text. Returns false if the storage has refused them.
    pub fn write(&mut self, entry: &mut Entry, value: &str) -> bool {
        if entry.key.kind() == Kind::Answers {
            return self.write_answers(entry, value);
        }

        let known = entry.known.replace(value.into());
        if let Some(stored) = self.get(entry.desk, &entry.key)
            && known.as_ref() != Some(&stored)
            && stored != value
        {
            self.keep_version(entry.desk, &entry.key, &stored);
        }
        self.memory.set(&self.place(entry.desk, &entry.key), value)
    }

    /// Removes a text, unless another tab has changed it.
    pub fn clear(&mut self, entry: &mut Entry) {
        if self.get(entry.desk, &entry.key) == entry.known.take() {
            self.memory.remove(&self.place(entry.desk, &entry.key));
        }
    }

    /// Deletes work, unless its desk has a name.
    pub fn start_over(&mut self, desk: Desk, keys: &[StoreKey]) {
        if self.name_of(desk).is_some() {
            return;
        }

        let editions: Vec<StoreKey> =
            keys.iter().flat_map(|it| self.other_editions(desk, it)).collect();
        for key in keys.iter().chain(&editions) {
            self.memory.remove(&self.place(desk, key));
            self.memory.remove(&self.place(desk, &key.versions()));
        }
    }

    /// Returns the texts that the text under this key has replaced without being made from them, oldest first.
    pub fn versions(&self, desk: Desk, key: &StoreKey) -> Vec<String> {
        let list = self.get(desk, &key.versions()).unwrap_or_default();
        list.split_terminator(VERSION_SEPARATOR).map(String::from).collect()
    }

    /// Adds a text to the [versions](Store::versions) of a key.
    pub fn keep_version(&mut self, desk: Desk, key: &StoreKey, text: &str) {
        let mut versions = self.versions(desk, key);
        let text = text.replace(VERSION_SEPARATOR, "");
        if !text.trim().is_empty() && !versions.contains(&text) {
            versions.push(text);
            self.memory.set(&self.place(desk, &key.versions()), &versions.join(VERSION_SEPARATOR));
        }
    }

    /// Removes a text from the [versions](Store::versions) of a key.
    pub fn discard_version(&mut self, desk: Desk, key: &StoreKey, text: &str) {
        let mut versions = self.versions(desk, key);
        versions.retain(|it| it != text);

        let place = self.place(desk, &key.versions());
        if versions.is_empty() {
            self.memory.remove(&place);
        } else {
            self.memory.set(&place, &versions.join(VERSION_SEPARATOR));
        }
    }

    /// Adds work from elsewhere to a desk, and loses nothing that the desk has. Returns false if the storage is full.
    pub fn add(&mut self, desk: Desk, key: &StoreKey, value: &str) -> bool {
        match key.kind() {
            Kind::Note => self.get(desk, key).is_some() || self.note(desk, key, value),
            Kind::Answers | Kind::Text => {
                self.write(&mut Entry::assumed(desk, key.clone(), None), value)
            }
            Kind::Versions => {
                for text in value.split(VERSION_SEPARATOR) {
                    self.keep_version(desk, &key.text_of_versions(), text);
                }
                !self.has_unsaved_work()
            }
        }
    }

    /// Returns the storage's key for a value. A program is stored under its desk's name, however the caller spells it.
    fn place(&self, desk: Desk, key: &StoreKey) -> String {
        let owned = key.with_owner(|| self.name_of(desk));
        desk.place(owned.as_ref().unwrap_or(key))
    }

    /// Returns everything on a desk.
    fn contents(&self, desk: Desk) -> Vec<(StoreKey, String)> {
        let places = self.memory.places();
        let keys = places.iter().filter_map(|place| desk.key_at(place));
        keys.filter_map(|key| self.memory.get(&desk.place(&key)).map(|it| (key, it))).collect()
    }
}
