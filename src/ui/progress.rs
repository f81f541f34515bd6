//! Course progress in local storage: for each lesson and challenge, the last step visited and whether it was ever
//! completed.

use faultline_course::course::{Place, Progress, tracked_tasks};

use super::browser;
use super::settings::{LESSON_DONE_VALUE, lesson_key};

/// Marks a lesson or a challenge as completed. Restarting it does not clear the mark.
pub fn mark_done(id: &str) {
    browser::save_work(&done_key(id), LESSON_DONE_VALUE);
}

pub fn load() -> Progress {
    let place = |id: &str| {
        let stored = browser::storage_get(&lesson_key(id));
        let is_done = stored.as_deref() == Some(LESSON_DONE_VALUE)
            || browser::storage_get(&done_key(id)).is_some();
        let step = stored.and_then(|stored| stored.parse().ok()).unwrap_or_default();
        (is_done || step > 0).then_some(Place { is_done, step })
    };
    Progress(tracked_tasks().filter_map(|task| Some((task.id, place(task.id)?))).collect())
}

/// Merges progress imported from another computer, and returns the combined progress. Returns `None` if the browser
/// could not store all of it.
pub fn merge(other: &Progress) -> Option<Progress> {
    let (mut progress, mut is_saved) = (load(), true);
    progress.add(other);
    for (id, place) in &progress.0 {
        if place.is_done {
            is_saved &= browser::save_work(&done_key(id), LESSON_DONE_VALUE);
        }
        if place.step > 0 {
            is_saved &= browser::save_work(&lesson_key(id), &place.step.to_string());
        }
    }
    is_saved.then_some(progress)
}

fn done_key(id: &str) -> String {
    format!("done-{id}")
}

/// Returns whether the learner avoided a mistake in the last round that asked about it.
pub fn practice_result(lab: &str, mistake: &str) -> Option<bool> {
    browser::storage_get(&format!("practice-{lab}-{mistake}"))?.parse().ok()
}

pub fn set_practice_result(lab: &str, mistake: &str, is_right: bool) {
    browser::save_work(&format!("practice-{lab}-{mistake}"), &is_right.to_string());
}
