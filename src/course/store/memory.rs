//! Wraps a storage. Values that could not be stored stay in memory, and are retried with each write.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use unicode_normalization::UnicodeNormalization;

use crate::lesson::SavedState;

/// The key and the size of a trial value. It is larger than the answers and the program of any built-in task.
const PROBE: &str = "room for work";
const PROBE_BYTES: usize = 30_000;

/// Keys with values, such as a browser's local storage.
pub trait Storage {
    /// Returns a value.
    fn get(&self, key: &str) -> Option<String>;
    /// Stores a value. Returns false if the storage is full or blocked.
    fn set(&self, key: &str, value: &str) -> bool;
    /// Removes a value.
    fn remove(&self, key: &str);
    /// Returns all keys.
    fn keys(&self) -> Vec<String>;
    /// Returns a name in Unicode NFC. A browser has this built in, which spares the page from downloading the tables.
    fn compose(&self, name: &str) -> String {
        name.nfc().collect()
    }
}

impl Storage for Rc<RefCell<SavedState>> {
    fn get(&self, key: &str) -> Option<String> {
        self.borrow().0.get(key).cloned()
    }

    fn set(&self, key: &str, value: &str) -> bool {
        self.borrow_mut().0.insert(key.into(), value.into());
        true
    }

    fn remove(&self, key: &str) {
        self.borrow_mut().0.remove(key);
    }

    fn keys(&self) -> Vec<String> {
        self.borrow().0.keys().cloned().collect()
    }
}

pub(super) struct Memory {
    storage: Box<dyn Storage>,
    /// They are stored in order, so that no work precedes its learner's name, and no text replaces one that is not kept.
    unsaved: VecDeque<Unsaved>,
}

struct Unsaved {
    place: String,
    value: String,
    /// The stored value that this one replaces. It replaces no other.
    replaces: Option<String>,
}

impl Memory {
    pub fn new(storage: Box<dyn Storage>) -> Memory {
        Memory { storage, unsaved: VecDeque::new() }
    }

    pub fn get(&self, place: &str) -> Option<String> {
        let stored = self.storage.get(place);
        let unsaved = self.unsaved.iter().find(|it| it.place == place && it.replaces == stored);
        unsaved.map(|it| it.value.clone()).or(stored)
    }

    /// Returns whether the value has been stored.
    pub fn set(&mut self, place: &str, value: &str) -> bool {
        let replaces = self.storage.get(place);
        let write = Unsaved { place: place.into(), value: value.into(), replaces };
        match self.unsaved.iter_mut().find(|it| it.place == place) {
            Some(earlier) => *earlier = write,
            None => self.unsaved.push_back(write),
        }
        self.flush()
    }

    pub fn remove(&mut self, place: &str) {
        self.unsaved.retain(|it| it.place != place);
        self.storage.remove(place);
    }

    /// Returns the keys in order.
    pub fn places(&self) -> Vec<String> {
        let mut places = self.storage.keys();
        places.extend(self.unsaved.iter().map(|it| it.place.clone()));
        places.sort();
        places.dedup();
        places
    }

    /// Returns what all spellings of one learner's name share.
    pub fn identity(&self, name: &str) -> String {
        self.storage.compose(name).to_lowercase()
    }

    pub(crate) fn has_unsaved(&self) -> bool {
        !self.unsaved.is_empty()
    }

    pub fn has_room(&mut self) -> bool {
        let has_room = self.flush() && self.storage.set(PROBE, &" ".repeat(PROBE_BYTES));
        self.storage.remove(PROBE);
        has_room
    }

    fn flush(&mut self) -> bool {
        while let Some(Unsaved { place, value, replaces }) = self.unsaved.front() {
            if self.storage.get(place) == *replaces && !self.storage.set(place, value) {
                return false;
            }
            self.unsaved.pop_front();
        }
        true
    }
}
