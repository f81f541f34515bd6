//! The browser's local storage, as the storage of work.

use std::cell::Cell;

use faultline_course::store::Storage;

use crate::browser;
use crate::route::is_task;

use super::frame::is_hosted;

thread_local! {
    static HAS_ASKED_TO_PERSIST: Cell<bool> = const { Cell::new(false) };
}

pub(super) struct LocalStorage;

/// Returns whether this page may use the browser's storages. In a frame, only a task without a host does.
pub(super) fn is_allowed() -> bool {
    !browser::is_in_frame() || is_task() && !is_hosted()
}

fn storage() -> Option<web_sys::Storage> {
    if is_allowed() { browser::window().local_storage().ok().flatten() } else { None }
}

impl Storage for LocalStorage {
    fn get(&self, key: &str) -> Option<String> {
        storage()?.get_item(key).ok().flatten()
    }

    fn set(&self, key: &str, value: &str) -> bool {
        storage().is_some_and(|it| it.set_item(key, value).is_ok())
    }

    fn remove(&self, key: &str) {
        _ = storage().map(|it| it.remove_item(key));
    }

    fn keys(&self) -> Vec<String> {
        let Some(storage) = storage() else { return Vec::new() };
        (0..storage.length().unwrap_or(0)).filter_map(|index| storage.key(index).ok()?).collect()
    }

    fn compose(&self, name: &str) -> String {
        browser::normalize(name, "NFC")
    }
}

/// Asks the browser not to evict the storage, once per visit. Firefox passes the question on to the user, so call this
/// only when they have done something worth keeping.
pub fn ask_to_persist() {
    if browser::is_in_frame() || is_hosted() || HAS_ASKED_TO_PERSIST.replace(true) {
        return;
    }

    // Only a secure page has a storage manager.
    let manager = browser::window().navigator().storage();
    if manager.is_object()
        && let Ok(answer) = manager.persist()
    {
        wasm_bindgen_futures::spawn_local(async {
            _ = wasm_bindgen_futures::JsFuture::from(answer).await
        });
    }
}
