//! The learner's path and progress.

use faultline_course::course::{Item, PATHS, Path, Place, Record};
use faultline_course::store::{Assignment, StoreKey};

use super::{browser, store};

/// The value of a mark.
const DONE: &str = "done";

/// Returns the path that the learner has chosen, or the first one. A build with only one lab has no paths.
pub fn path() -> &'static Path {
    let stored = browser::IS_BROWSER.then(|| Path::find(&store::get(&StoreKey::path())?)).flatten();
    stored.into_iter().chain(&PATHS).find(|it| it.labs().len() > 1).unwrap_or(Path::all())
}

pub fn choose_path(path: &Path) {
    store::note(&StoreKey::path(), path.id);
}

/// Notes that the learner is working on an item. Restarting it clears neither mark.
pub fn note(item: Item, is_finished: bool, is_mastered: bool) {
    let id = item.id();
    store::note(&StoreKey::latest(), &id);
    for (is_set, key) in
        [(is_finished, StoreKey::done(&id)), (is_mastered, StoreKey::mastered(&id))]
    {
        if is_set {
            store::note(&key, DONE);
        }
    }
}

/// Notes the stop that the learner has reached in a lab's story.
pub fn note_story_stop(lab: &'static str, stop: usize) {
    let story = Item::Story(lab);
    note(story, false, false);
    store::note(&StoreKey::position(&story.id(), Assignment::Free), &stop.to_string());
}

/// Marks an item as finished.
pub fn mark_done(id: &str) {
    store::warn_unless(store::note(&StoreKey::done(id), DONE));
}

pub fn load() -> Record {
    let mut record = Record { latest: store::get(&StoreKey::latest()), ..Default::default() };
    for id in Record::items().map(Item::id) {
        let position = store::get(&StoreKey::position(&id, Assignment::Free)).unwrap_or_default();
        let Place { is_done, step } = Place::of_position(&position);
        let is_done = is_done || store::get(&StoreKey::done(&id)).is_some();
        record.mastered.extend(store::get(&StoreKey::mastered(&id)).map(|_| id.clone()));

        let has_answers = store::get(&StoreKey::answers(&id, Assignment::Free)).is_some();
        let is_begun = is_done || has_answers || step > 0;
        record.places.extend(is_begun.then_some((id, Place { is_done, step })));
    }
    record
}

/// Adds progress from another computer.
pub fn merge(other: &Record) {
    let own = load();
    for (id, place) in &other.places {
        let own = own.places.get(id).copied().unwrap_or_default();
        if place.is_done || own.is_done {
            store::note(&StoreKey::done(id), DONE);
        }
        if place.step > own.step {
            store::note(&StoreKey::position(id, Assignment::Free), &place.step.to_string());
        }
    }

    for id in &other.mastered {
        store::note(&StoreKey::mastered(id), DONE);
    }
}

/// Returns whether the learner avoided a mistake in the last round that asked about it.
pub fn practice_result(lab: &str, mistake: &str) -> Option<bool> {
    store::get(&StoreKey::practice(lab, mistake))?.parse().ok()
}

pub fn set_practice_result(lab: &str, mistake: &str, is_right: bool) {
    store::warn_unless(store::note(&StoreKey::practice(lab, mistake), &is_right.to_string()));
}

/// Returns the route of the round that the learner has begun in a lab, and not finished.
pub fn unfinished_round(lab: &str) -> Option<String> {
    store::get(&StoreKey::unfinished_round(lab))
}

/// Notes whether the learner has finished the round with this route, which they have begun.
pub fn note_round(lab: &str, route: &str, is_finished: bool) {
    let key = StoreKey::unfinished_round(lab);
    if !is_finished {
        store::note(&key, route);
    } else if store::get(&key).as_deref() == Some(route) {
        store::with(|store| store.remove_note(store.desk(), &key));
    }
}
