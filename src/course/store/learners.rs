//! The names that have worked in a browser, and the current one.
//!
//! All work lies on a desk, and a name only labels a desk. A new name labels the one desk that has none, so entering it
//! moves nothing, and a tab that has not noticed yet still writes to the right place.

use super::{Key, Store};
use crate::lesson::submission::normalize_name;

/// The key of the list: the current desk's number, and then one line for each desk with its name.
pub(super) const LEARNERS: &str = "learners";

/// The work of one learner.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Desk(pub(super) usize);

impl Desk {
    /// Returns the storage's key for a value on this desk.
    pub(super) fn place(self, key: &Key) -> String {
        self.prefix() + key.name()
    }

    pub(super) fn key_at(self, place: &str) -> Option<Key> {
        Key::parse(place.strip_prefix(&self.prefix())?)
    }

    /// The first desk has the keys of the releases that had no others.
    fn prefix(self) -> String {
        if self.0 == 0 { String::new() } else { format!("desk {} ", self.0) }
    }
}

#[derive(Clone, PartialEq)]
pub(super) struct Learners {
    pub current: Desk,
    /// The name of each desk. It is empty for the desk without one.
    pub names: Vec<String>,
}

impl Learners {
    pub fn find(&self, name: &str) -> Option<Desk> {
        self.names.iter().position(|it| it.to_lowercase() == name.to_lowercase()).map(Desk)
    }

    pub fn find_or_add(&mut self, name: &str) -> Desk {
        self.find(name).unwrap_or_else(|| {
            self.names.push(name.into());
            Desk(self.names.len() - 1)
        })
    }
}

impl Store {
    /// Returns the desk of the browser's current learner.
    pub fn desk(&self) -> Desk {
        self.learners().current
    }

    /// Returns the browser's current name.
    pub fn name(&self) -> Option<String> {
        self.name_of(self.desk())
    }

    /// Returns whether any name has been entered in this browser.
    pub fn has_names(&self) -> bool {
        self.learners().names.iter().any(|it| !it.is_empty())
    }

    /// Changes the browser's name, and returns its desk. An empty name stands for none.
    pub fn set_name(&mut self, name: &str) -> Desk {
        let name = normalize_name(name);
        let mut learners = self.learners();
        if let (None, Some(Desk(nameless))) = (learners.find(&name), learners.find("")) {
            learners.names[nameless].clone_from(&name);
        }

        learners.current = learners.find_or_add(&name);
        self.set_learners(&learners);
        learners.current
    }

    pub(super) fn name_of(&self, desk: Desk) -> Option<String> {
        self.learners().names.into_iter().nth(desk.0).filter(|it| !it.is_empty())
    }

    pub(super) fn learners(&self) -> Learners {
        let list = self.memory.get(LEARNERS).unwrap_or_default();
        let (current, names) = list.split_once('\n').unwrap_or_default();
        let names: Vec<String> = names.split('\n').map(String::from).collect();
        let current = current.parse().ok().filter(|it| *it < names.len()).unwrap_or(0);
        Learners { current: Desk(current), names }
    }

    pub(super) fn set_learners(&mut self, learners: &Learners) {
        if *learners != self.learners() {
            let list = format!("{}\n{}", learners.current.0, learners.names.join("\n"));
            self.memory.set(LEARNERS, &list);
        }
    }
}
