//! The stored work of the open task: in the browser's store or, in a frame, in the state that the host page keeps.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_course::lesson::Screen;
use faultline_course::lesson::submission::{self, Invalidation, Work};
use faultline_course::store::{Assignment, Desk, Entry, StoreKey};

use crate::store::{self, with_work};

/// One learner's answers, screen and programs in one task.
pub struct TaskStore {
    id: &'static str,
    assignment: Assignment,
    /// The name under which an assigned task keeps its programs.
    program_owner: Option<String>,
    desk: Desk,
    /// The answers as last read or written. A shift from a shared link has none.
    answers: RefCell<Option<Entry>>,
    programs: RefCell<BTreeMap<usize, Entry>>,
    change: Cell<Option<Invalidation>>,
}

impl TaskStore {
    /// Opens the current learner's work.
    pub fn new(
        id: &'static str,
        assignment: Assignment,
        program_owner: Option<String>,
    ) -> TaskStore {
        TaskStore {
            id,
            assignment,
            program_owner,
            desk: with_work(|store| store.desk()),
            answers: RefCell::default(),
            programs: RefCell::default(),
            change: Cell::default(),
        }
    }

    /// Returns whether the browser has another learner now, or another tab has changed what this page has read.
    pub fn is_outdated(&self) -> bool {
        let answers = self.answers.borrow();
        let programs = self.programs.borrow();
        with_work(|store| {
            store.desk() != self.desk
                || answers.iter().chain(programs.values()).any(|it| store.is_outdated(it))
        })
    }

    /// Returns the stored work that counts in the task, and the screen with which the task was left.
    pub fn read(&self, task: &Rc<submission::LessonKey>) -> (Work, Screen) {
        let stored = with_work(|store| store.read_task(self.desk, self.answers_key(), task));

        self.answers.replace(Some(stored.entry));
        self.change.set(stored.change);
        (stored.work, stored.screen)
    }

    /// Returns why some of the work that was read no longer counts.
    pub fn change(&self) -> Option<Invalidation> {
        self.change.get()
    }

    /// Stores the work of the learner with this name, and the screen.
    pub fn save(&self, name: &str, task: &submission::LessonKey, work: &Work, screen: &Screen) {
        if !work.is_empty() {
            store::ask_to_persist();
        }

        let mut entry = self.answers.borrow_mut();
        let entry =
            entry.get_or_insert_with(|| Entry::assumed(self.desk, self.answers_key(), None));
        store::warn_unless(with_work(|store| store.write_task(entry, name, task, work, screen)));
    }

    /// Returns the programs by the index of their card. With `starts_from_free`, an assigned task that has none for a
    /// card begins with the one that the learner wrote before it was assigned.
    pub fn read_programs(
        &self,
        card_count: usize,
        starts_from_free: bool,
    ) -> BTreeMap<usize, String> {
        let mut programs = BTreeMap::new();
        for card in 0..card_count {
            let entry = with_work(|store| store.read(self.desk, self.program_key(card)));
            let free =
                with_work(|store| store.get(self.desk, &StoreKey::program(self.id, None, card)));
            let text = entry.value().map(String::from).or(free.filter(|_| starts_from_free));

            programs.extend(text.filter(|it| !it.is_empty()).map(|text| (card, text)));
            self.programs.borrow_mut().insert(card, entry);
        }
        programs
    }

    pub fn save_programs(&self, programs: &BTreeMap<usize, String>) {
        let mut is_saved = true;
        for (card, entry) in self.programs.borrow_mut().iter_mut() {
            if let Some(text) = programs.get(card).filter(|it| entry.value() != Some(it)) {
                is_saved &= with_work(|store| store.write(entry, text));
            }
        }
        store::warn_unless(is_saved);
    }

    /// Gives the browser a name. If that name has a desk already, adds these answers to it and returns its work.
    pub fn claim(
        &self,
        name: &str,
        answers: &str,
        task: &Rc<submission::LessonKey>,
    ) -> Option<Work> {
        store::name::enter(name);
        let desk = with_work(|store| store.desk());
        if desk == self.desk {
            return None;
        }

        with_work(|store| {
            for entry in self.programs.borrow().values() {
                if let Some(text) = entry.value() {
                    store.add(desk, entry.key(), text);
                }
            }
            store.add(desk, &self.answers_key(), answers);
            Some(store.read_work(desk, self.answers_key(), task).1.work)
        })
    }

    /// Deletes the work and these drafts, unless the work has a name.
    pub fn start_over(&self, mut drafts: Vec<StoreKey>) {
        drafts.extend([self.answers_key(), StoreKey::position(self.id, self.assignment)]);
        drafts.extend(self.programs.borrow().values().map(|it| it.key().clone()));
        with_work(|store| store.start_over(self.desk, &drafts));
    }

    pub fn program_key(&self, card: usize) -> StoreKey {
        StoreKey::program(self.id, self.program_owner.as_deref(), card)
    }

    fn answers_key(&self) -> StoreKey {
        StoreKey::answers(self.id, self.assignment)
    }
}
