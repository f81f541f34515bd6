//! Edits that have not been run yet. The browser keeps one draft for each program that the learner has edited.

use std::hash::Hasher;

use faultline_kit::Setup;
use faultline_sim::trace::Digest;

use crate::browser;
use crate::text::is_same_text;

/// Returns the stored draft of the running program.
pub fn load(setup: &Setup) -> Option<String> {
    browser::storage_get(&storage_key(setup)).or_else(|| Some(legacy_drafts(setup).next()?.1))
}

/// Stores `text` as the draft of the running program, or removes the draft if `text` equals that program. Returns false
/// if the browser has refused to store it.
pub fn save(setup: &Setup, text: &str) -> bool {
    if is_same_text(text, &setup.program().unwrap_or_default()) {
        remove(setup);
        return true;
    }
    browser::try_storage_set(&storage_key(setup), text)
}

/// Removes the draft that was saved for the `earlier` setup, if the `current` setup runs that draft as its program.
pub fn remove_if_running(earlier: &Setup, current: &Setup) {
    if load(earlier)
        .is_some_and(|draft| is_same_text(&draft, &current.program().unwrap_or_default()))
    {
        remove(earlier);
    }
}

fn remove(setup: &Setup) {
    browser::storage_remove(&storage_key(setup));
    legacy_drafts(setup).for_each(|(key, _)| browser::storage_remove(&key));
}

fn storage_key(setup: &Setup) -> String {
    format!("draft {} {}", setup.lab().id, running_checksum(setup))
}

/// Returns the drafts that earlier versions of Faultline stored, each with its storage key. There are two legacy
/// formats, and the newer format is returned first. Its key contains the checksum of the lab's initial program, whereas
/// the older format's key contains the variant's name. In both formats, the first line of the value is the checksum of
/// the running program.
fn legacy_drafts(setup: &Setup) -> impl Iterator<Item = (String, String)> {
    let given = setup.lab().program.map(|text| checksum(&text(setup))).unwrap_or_default();
    [given, setup.variant().name.to_string()].into_iter().filter_map(|name| {
        let key = format!("program {} {name}", setup.lab().id);
        let stored = browser::storage_get(&key)?;
        let (program, draft) = stored.split_once('\n')?;
        (program == running_checksum(setup)).then(|| (key, draft.to_string()))
    })
}

/// Returns the checksum of the running program.
fn running_checksum(setup: &Setup) -> String {
    checksum(&setup.program().unwrap_or_default())
}

/// Returns a checksum that ignores trailing white space.
fn checksum(text: &str) -> String {
    let mut digest = Digest::default();
    digest.write(text.trim_end().as_bytes());
    digest.text()
}
