//! Stores a task's graded work together with its screen, so that the task opens as it was left.

use std::rc::Rc;

use super::{Desk, Entry, Store, StoreKey};
use crate::lesson::Screen;
use crate::lesson::submission::{self, Invalidation, Wording, Work, saved_work};

/// A task as the learner left it.
#[derive(Debug)]
pub struct StoredTask {
    /// The entry through which the task is written.
    pub entry: Entry,
    /// The work that counts in today's task.
    pub work: Work,
    /// The state of the page.
    pub screen: Screen,
    /// Why the learner has to repeat something, until they have.
    pub change: Option<Invalidation>,
}

impl Store {
    /// Reads the task whose answers have this key.
    pub fn read_task(
        &mut self,
        desk: Desk,
        key: StoreKey,
        task: &Rc<submission::LessonKey>,
    ) -> StoredTask {
        self.carry_work_over(desk, &key, task);
        let position = self.get(desk, &key.position_of_answers());
        let (entry, restored) = self.read_work(desk, key, task);

        let screen = match position.filter(|_| !restored.is_latest_stale) {
            Some(text) => Screen::read(&text, task, &restored.work),
            None => Screen::of(&restored.work),
        };
        StoredTask { entry, work: restored.work, screen, change: restored.change }
    }

    /// Stores a learner's work. The screen follows only if it belongs to all answers that are now stored. Returns false
    /// if the storage has refused either.
    pub fn write_task(
        &mut self,
        entry: &mut Entry,
        name: &str,
        task: &submission::LessonKey,
        work: &Work,
        screen: &Screen,
    ) -> bool {
        let is_saved = self.write(entry, &saved_work(name, &task.about, &task.lesson, work));

        // A task that is merely open stores no screen, so that it cannot hide an imported one.
        let key = entry.key.position_of_answers();
        let is_untouched = self.is_shared
            && work.is_empty()
            && *screen == Screen::default()
            && self.get(entry.desk, &key).is_none();
        if is_untouched || self.is_outdated(entry) {
            is_saved
        } else {
            // The cards of an outage or a round do not contain its run.
            let is_editable = entry.key.edition().is_some()
                && task.lesson.outage.is_none()
                && !task.lesson.is_round();
            let wording = is_editable.then(|| Wording::of(&task.lesson));
            self.note(entry.desk, &key, &screen.write(task, work, wording))
        }
    }
}
