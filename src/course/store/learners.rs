//! The names that have worked in a browser, and the current one.
//!
//! All work lies on a desk, and a name only labels a desk. A new name labels the one desk that has none, so entering it
//! moves nothing, and a tab that has not noticed yet still writes to the right place.

use super::{Store, StoreKey};
use crate::lesson::submission::normalize_name;

/// The key of the list: the current desk's number, and then one line for each desk with its name.
pub(super) const LEARNERS: &str = "learners";

/// The work of one learner.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Desk(pub(super) usize);

impl Desk {
    /// Returns the storage's key for a value on this desk.
    pub(super) fn place(self, key: &StoreKey) -> String {
        self.prefix() + key.name()
    }

    pub(super) fn key_at(self, place: &str) -> Option<StoreKey> {
        StoreKey::parse(place.strip_prefix(&self.prefix())?)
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
        let mut learners = self.learners();
        learners.current = self.claim_desk(&mut learners, name);
        self.set_learners(&learners);
        learners.current
    }

    /// Gives the current learner's work another name, which must not be empty. If that name has work already, a copy
    /// joins it. Returns false if the storage has refused any.
    pub fn correct_name(&mut self, name: &str) -> bool {
        let name = normalize_name(name);
        if name.is_empty() {
            return true;
        }

        let mut learners = self.learners();
        let old_desk = learners.current;
        let contents = self.contents(old_desk);
        let desk = self.find_desk(&learners, &name).unwrap_or(old_desk);
        if desk == old_desk {
            learners.names[desk.0] = name;
            self.set_learners(&learners);
        }

        for (key, value) in &contents {
            if desk == old_desk {
                // Programs have the name in their key, and answers have it in their text.
                self.transfer_value(desk, desk, key, value);
            } else {
                self.add(desk, key, value);
            }
        }
        learners.current = desk;
        self.set_learners(&learners);
        !self.has_unsaved_work()
    }

    /// Joins the desks that 0.5.0 gave to the composed and the decomposed spelling of one name.
    pub(super) fn join_desks_of_one_name(&mut self) {
        let mut learners = self.learners();
        for (index, name) in learners.names.iter().enumerate() {
            let desk = Desk(index);
            let Some(first) = self.find_desk(&learners, name).filter(|it| *it != desk) else {
                continue;
            };

            for (key, value) in self.contents(desk) {
                self.transfer_value(desk, first, &key, &value);
            }
            if learners.current == desk {
                learners.current = first;
            }
        }
        self.set_learners(&learners);
    }

    /// Moves a value to its place on a desk, and removes it from its old place once it is stored there.
    fn transfer_value(&mut self, from: Desk, to: Desk, key: &StoreKey, value: &str) {
        let old_place = from.place(key);
        if self.add(to, key, value) && old_place != self.place(to, key) {
            self.memory.remove(&old_place);
        }
    }

    /// Returns the desk of a name. A new name labels the desk that has none, or else a new one.
    pub(super) fn claim_desk(&self, learners: &mut Learners, name: &str) -> Desk {
        let name = normalize_name(name);
        if self.find_desk(learners, &name).is_none()
            && let Some(Desk(nameless)) = self.find_desk(learners, "")
        {
            learners.names[nameless].clone_from(&name);
        }
        self.find_or_add_desk(learners, &name)
    }

    pub(super) fn find_or_add_desk(&self, learners: &mut Learners, name: &str) -> Desk {
        self.find_desk(learners, name).unwrap_or_else(|| {
            learners.names.push(name.into());
            Desk(learners.names.len() - 1)
        })
    }

    pub(super) fn find_desk(&self, learners: &Learners, name: &str) -> Option<Desk> {
        let identity = self.memory.identity(name);
        learners.names.iter().position(|it| self.memory.identity(it) == identity).map(Desk)
    }

    pub(super) fn name_of(&self, desk: Desk) -> Option<String> {
        self.learners().names.into_iter().nth(desk.0).filter(|it| !it.is_empty())
    }

    pub(super) fn learners(&self) -> Learners {
        // Another application of the same origin may have written this key.
        let parse = |list: String| {
            let (current, names) = list.split_once('\n')?;
            let names: Vec<String> = names.split('\n').map(String::from).collect();
            let current = current.parse().ok().filter(|it| *it < names.len())?;
            Some(Learners { current: Desk(current), names })
        };
        let stored = self.memory.get(LEARNERS).and_then(parse);
        stored.unwrap_or_else(|| Learners { current: Desk(0), names: vec![String::new()] })
    }

    pub(super) fn set_learners(&mut self, learners: &Learners) {
        if *learners != self.learners() {
            let list = format!("{}\n{}", learners.current.0, learners.names.join("\n"));
            self.memory.set(LEARNERS, &list);
        }
    }
}
