//! Carries a learner's work over to an edited text of a teacher's lesson. Each text has keys of its own, which differ in
//! its checksum.

use std::rc::Rc;

use super::{Desk, Store, StoreKey};
use crate::course::Place;
use crate::lesson::Screen;
use crate::lesson::submission::{self, Submission, Work, saved_work};

impl Store {
    /// Returns the keys of the answers to the other texts of the lesson whose answers have this key.
    pub(super) fn other_editions(&self, desk: Desk, key: &StoreKey) -> Vec<StoreKey> {
        let Some(edition) = key.edition() else { return Vec::new() };
        let is_other = |other: &StoreKey| {
            other.edition().is_some_and(|it| it.is_of_same_lesson(&edition)) && other != key
        };

        let places = self.memory.places();
        places.iter().filter_map(|place| desk.key_at(place)).filter(is_other).collect()
    }

    /// Gives a text that has no work yet the work on the questions and tasks that its other texts share with it.
    pub(super) fn carry_work_over(
        &mut self,
        desk: Desk,
        key: &StoreKey,
        task: &Rc<submission::LessonKey>,
    ) {
        let has_work = |text: String| Submission::from_saved(&text).is_none_or(|it| !it.is_empty());
        if self.get(desk, key).is_some_and(has_work) {
            return;
        }

        let mut work = Work::new();
        for other in self.other_editions(desk, key) {
            let position = self.get(desk, &other.position_of_answers()).unwrap_or_default();
            let saved = self.get(desk, &other).and_then(|it| Submission::from_saved(&it));
            let saved = saved.filter(|it| it.about.seed == task.about.seed);
            let Some((saved, wording)) = saved.zip(Screen::stored_wording(&position)) else {
                continue;
            };

            let moved = wording.move_work(&saved, task);
            for (from, to) in moved.task_cards {
                self.carry_program_over(desk, (&other, from), (key, to));
            }
            for (card, done) in moved.work {
                if !submission::is_settled(&work, card) {
                    work.insert(card, done);
                }
            }
            if work.is_empty() {
                continue;
            }

            let name = if saved.has_name() { saved.name.as_str() } else { "" };
            let text = saved_work(name, &task.about, &task.lesson, &work);
            self.memory.set(&self.place(desk, key), &text);
            self.note(
                desk,
                &key.position_of_answers(),
                &Place::of_position(&position).to_position(),
            );
            // A frame's host may have very little room for its state.
            if !self.is_shared {
                self.memory.remove(&self.place(desk, &other));
                self.memory.remove(&self.place(desk, &other.position_of_answers()));
            }
        }
    }

    /// Copies a program. Each side is the key of the answers to a text, and the index of a card.
    fn carry_program_over(&mut self, desk: Desk, from: (&StoreKey, usize), to: (&StoreKey, usize)) {
        let name = self.name_of(desk);
        for learner in [None, name.as_deref()] {
            let [from, to] = [from, to]
                .map(|(key, card)| Some(StoreKey::program(&key.edition()?.task(), learner, card)));
            if let Some(text) = from.and_then(|it| self.get(desk, &it))
                && let Some(to) = to
            {
                self.add(desk, &to, &text);
            }
        }
    }
}
