//! Edits that have not been run yet. The browser keeps one draft for each program that the learner has edited.
//!
//! In a task that asks for a name, each learner has drafts of their own. A draft without an owner is where they start,
//! because earlier versions stored no owner.

use std::cell::RefCell;
use std::hash::Hasher;

use gloo_events::EventListener;
use js_sys::Reflect;

use faultline_kit::Setup;
use faultline_sim::trace::Digest;

use crate::browser;
use crate::text::is_same_text;

thread_local! {
    /// The name of the learner whose task is open, in lower case.
    static OWNER: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Sets the learner whose drafts are loaded and stored from now on.
pub fn set_owner(name: Option<&str>) {
    OWNER.set(name.map(str::to_lowercase));
}

/// Returns the stored draft of the running program.
pub fn load(setup: &Setup) -> Option<String> {
    browser::storage_get(&storage_key(setup)).or_else(|| load_unowned(setup))
}

fn load_unowned(setup: &Setup) -> Option<String> {
    browser::storage_get(&unowned_key(setup)).or_else(|| Some(legacy_drafts(setup).next()?.1))
}

/// Calls back when another tab edits the same program for the same learner.
pub fn on_edit_elsewhere(setup: &Setup, handler: impl Fn() + 'static) -> EventListener {
    let key = signal_key(setup);
    EventListener::new(&browser::window(), "storage", move |event| {
        if Reflect::get(event, &"key".into()).is_ok_and(|changed| changed == key.as_str()) {
            handler();
        }
    })
}

/// Stores `text` as the draft of the running program, or removes the draft if `text` equals that program. Returns false
/// if the browser has refused to store it.
pub fn save(setup: &Setup, text: &str) -> bool {
    browser::storage_set(&signal_key(setup), "1");
    browser::storage_remove(&signal_key(setup));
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

/// Removes the draft of the running program.
pub fn remove(setup: &Setup) {
    browser::storage_remove(&storage_key(setup));
    if OWNER.with_borrow(Option::is_none) {
        legacy_drafts(setup).for_each(|(key, _)| browser::storage_remove(&key));
    } else if load_unowned(setup).is_some() {
        // Keep the unowned draft, which may belong to another learner. Storing the running program overrides it.
        browser::storage_set(&storage_key(setup), &setup.program().unwrap_or_default());
    }
}

fn with_owner(key: String) -> String {
    OWNER.with_borrow(Clone::clone).map(|owner| format!("{key}@{owner}")).unwrap_or(key)
}

/// Returns the key whose change tells other tabs of an edit. Unlike a draft's key, it stays the same after a run.
fn signal_key(setup: &Setup) -> String {
    with_owner(format!("edit {}", initial_checksum(setup)))
}

fn storage_key(setup: &Setup) -> String {
    with_owner(unowned_key(setup))
}

fn unowned_key(setup: &Setup) -> String {
    format!("draft {} {}", setup.lab().id, running_checksum(setup))
}

/// Returns the drafts that earlier versions of Faultline stored, each with its storage key. There are two legacy
/// formats, and the newer format is returned first. Its key contains the checksum of the lab's initial program, whereas
/// the older format's key contains the variant's name. In both formats, the first line of the value is the checksum of
/// the running program.
fn legacy_drafts(setup: &Setup) -> impl Iterator<Item = (String, String)> {
    [initial_checksum(setup), setup.variant().name.to_string()].into_iter().filter_map(|name| {
        let key = format!("program {} {name}", setup.lab().id);
        let stored = browser::storage_get(&key)?;
        let (program, draft) = stored.split_once('\n')?;
        (program == running_checksum(setup)).then(|| (key, draft.to_string()))
    })
}

/// Returns the checksum of the program that the lab starts with.
fn initial_checksum(setup: &Setup) -> String {
    setup.lab().program.map(|text| checksum(&text(setup))).unwrap_or_default()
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
