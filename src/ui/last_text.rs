//! The program or design that the learner last ran in a lab, with which that lab opens again.

use faultline_course::store::{Entry, StoreKey};
use faultline_kit::{Lab, Setup};
use faultline_play::script::change_setup;

use crate::browser;
use crate::route::Route;
use crate::store::{self, Draft};

/// Stores the text of `edited`, which was made from that of `earlier`.
pub fn save(earlier: &Setup, edited: &Setup) {
    let Some(text) = edited.written_program() else { return };
    let settings = edited.to_string();
    let settings = settings.lines().next().and_then(|line| line.splitn(3, ' ').nth(2));

    let is_saved = store::with(|store| {
        let mut entry = Entry::assumed(store.desk(), key(edited), earlier.written_program());
        store.write(&mut entry, text);
        store.note(
            store.desk(),
            &StoreKey::last_setup(edited.lab().id),
            settings.unwrap_or_default(),
        )
    });
    store::warn_unless(is_saved);
}

/// Returns the setup that last ran with a text of the learner's.
pub fn load(lab: &'static Lab) -> Option<Setup> {
    lab.program?;
    let mut setup = Setup::new(lab, 1);
    change_setup(&mut setup, &store::get(&StoreKey::last_setup(lab.id))?).ok()?;
    setup.set_program(&store::get(&key(&setup))?).ok()?;
    Some(setup)
}

/// Returns the keys that may have other versions of an editor's text. A lesson offers those of its programs itself.
pub fn keys_of_editor(draft: &Draft, setup: &Setup) -> Vec<StoreKey> {
    let mut keys = vec![draft.key().clone()];
    if matches!(Route::parse(&browser::hash()), Route::Lab { .. }) {
        keys.push(key(setup));
    }
    keys
}

fn key(setup: &Setup) -> StoreKey {
    let initial = setup.lab().program.map(|text| text(setup)).unwrap_or_default();
    StoreKey::last_text(setup.lab().id, &initial)
}
