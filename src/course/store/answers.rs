//! Stores a task's [saved work](crate::lesson::submission::saved_work), which several tabs may change.

use std::rc::Rc;

use super::{Desk, Entry, Store, StoreKey};
use crate::lesson::submission::{self, Restored, Submission, restore};

/// Returns whether both copies have the same answers and actions.
pub(super) fn are_same(one: Option<&str>, other: Option<&str>) -> bool {
    parse(one).unwrap_or_default().has_same_work(&parse(other).unwrap_or_default())
}

fn parse(text: Option<&str>) -> Option<Submission> {
    Submission::from_saved(text?)
}

impl Store {
    /// Reads answers, and returns the work that counts in today's task. A copy with other work is kept as a version.
    pub fn read_work(
        &mut self,
        desk: Desk,
        key: StoreKey,
        task: &Rc<submission::LessonKey>,
    ) -> (Entry, Restored) {
        let latest = self.get(desk, &key);
        let restored = restore(task, latest.as_deref(), &self.versions(desk, &key));

        // A frame's host may have very little room for its state.
        if let Some(stale) = &latest
            && restored.is_latest_stale
            && self.is_shared
        {
            self.keep_version(desk, &key, stale);
        }
        (self.read(desk, key), restored)
    }

    /// Adds what the entry's tab has done to the stored answers. Returns false if the storage has refused them.
    pub(super) fn write_answers(&mut self, entry: &mut Entry, text: &str) -> bool {
        let own = Submission::from_saved(text);
        // Another tab's writes arrive with a delay, so a task that is merely open must not write over them.
        if self.is_shared && own.as_ref().is_some_and(Submission::is_empty) {
            return true;
        }

        let base = entry.known.replace(text.into());
        let unread = self.get(entry.desk, &entry.key).filter(|it| Some(it) != base.as_ref());
        let mut merged = text.to_string();
        if let Some(unread) = unread {
            match (Submission::from_saved(&unread), own) {
                (Some(stored), _) if stored.is_empty() => {}
                (Some(mut stored), Some(own)) if stored.can_merge_with(&own) => {
                    // The success that stands may turn out not to replay.
                    if !stored.merge(&parse(base.as_deref()).unwrap_or_default(), &own) {
                        self.keep_version(entry.desk, &entry.key, text);
                    }
                    merged = stored.to_saved();
                }
                // Only the lesson can tell which of these copies counts, so both are kept.
                _ if base.is_none() => {
                    self.keep_version(entry.desk, &entry.key, text);
                    merged = unread;
                }
                _ => self.keep_version(entry.desk, &entry.key, &unread),
            }
        }

        // Opening the store sorts the first desk's answers by their name, so that name must follow a correction.
        if let Some(name) = self.name_of(entry.desk)
            && let Some(mut answers) = Submission::from_saved(&merged)
            && answers.has_name()
            && answers.name != name
        {
            answers.rename(name);
            merged = answers.to_saved();
        }
        self.memory.set(&self.place(entry.desk, &entry.key), &merged)
    }
}
