//! The learner's path and progress in local storage.

use faultline_course::course::{Item, PATHS, Path, Place, Record};

use super::browser;
use super::settings::{LESSON_DONE_VALUE, lesson_key};

const PATH_KEY: &str = "path";
const LATEST_KEY: &str = "latest";

/// Returns the path that the learner has chosen, or the first one. A build with only one lab has no paths.
pub fn path() -> &'static Path {
    let stored =
        browser::IS_BROWSER.then(|| Path::find(&browser::storage_get(PATH_KEY)?)).flatten();
    stored.into_iter().chain(&PATHS).find(|it| it.labs().len() > 1).unwrap_or(Path::all())
}

pub fn choose_path(path: &Path) {
    browser::storage_set(PATH_KEY, path.id);
}

/// Notes that the learner is working on an item. Restarting it clears neither mark.
pub fn note(item: Item, is_finished: bool, is_mastered: bool) {
    let id = item.id();
    browser::storage_set(LATEST_KEY, &id);
    for (is_set, key) in [(is_finished, done_key(&id)), (is_mastered, mastered_key(&id))] {
        if is_set {
            browser::storage_set(&key, LESSON_DONE_VALUE);
        }
    }
}

/// Marks an item as finished. Returns whether the browser has stored that.
pub fn mark_done(id: &str) -> bool {
    browser::save_work(&done_key(id), LESSON_DONE_VALUE)
}

pub fn load() -> Record {
    let mut record = Record::default();
    record.latest = browser::storage_get(LATEST_KEY);
    for id in Record::items().map(Item::id) {
        let stored = browser::storage_get(&lesson_key(&id));
        let is_done = stored.as_deref() == Some(LESSON_DONE_VALUE)
            || browser::storage_get(&done_key(&id)).is_some();
        let step = stored.and_then(|stored| stored.parse().ok()).unwrap_or_default();
        record.mastered.extend(browser::storage_get(&mastered_key(&id)).map(|_| id.clone()));
        record.places.extend((is_done || step > 0).then_some((id, Place { is_done, step })));
    }
    record
}

/// Merges progress imported from another computer, and returns the combined progress. Returns `None` if the browser
/// could not store all of it.
pub fn merge(other: &Record) -> Option<Record> {
    let (own, mut is_saved) = (load(), true);
    for (id, place) in &other.places {
        let own = own.places.get(id).copied().unwrap_or_default();
        if place.is_done || own.is_done {
            is_saved &= mark_done(id);
        }
        if place.step > own.step {
            is_saved &= browser::save_work(&lesson_key(id), &place.step.to_string());
        }
    }
    is_saved &=
        other.mastered.iter().all(|id| browser::save_work(&mastered_key(id), LESSON_DONE_VALUE));
    is_saved.then(load)
}

fn mastered_key(id: &str) -> String {
    format!("mastered-{id}")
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
