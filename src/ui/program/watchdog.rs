//! Prevents a program that has crashed the page from running again when the page is reopened.
//!
//! While a learner's program runs in a visible page, the browser's storage holds a copy of the program. When the editor
//! is closed or the page is hidden, the editor removes the copy. A page that has crashed or frozen cannot remove the
//! copy, so a leftover copy indicates a crash.

use std::cell::Cell;

use crate::browser;
use crate::route::is_framed;

/// Storage key of the program that is currently running.
const RUNNING_KEY: &str = "running-program";
const CRASHED_KEY: &str = "crashed-program";

thread_local! {
    /// Whether this page wrote the stored record of the running program. If so, the record does not indicate a crash.
    static RECORDED_BY_THIS_PAGE: Cell<bool> = const { Cell::new(false) };
}

/// Returns whether a program may start, and if so, records it as running. A program that has crashed the page is
/// refused, and the editor shows it as a draft.
pub fn try_start_program(text: &str) -> bool {
    // Do not record the program in an embedded page, which may have no editor to clear the record later.
    if is_framed() {
        return true;
    }
    let has_crashed = !RECORDED_BY_THIS_PAGE.get()
        && browser::storage_get(RUNNING_KEY)
            .is_some_and(|running| running.trim_end() == text.trim_end());
    if has_crashed {
        browser::storage_set(CRASHED_KEY, text);
    } else {
        set_running(Some(text));
    }
    !has_crashed
}

/// Records `text` as the running program. `None` records that no program is running.
pub(super) fn set_running(text: Option<&str>) {
    RECORDED_BY_THIS_PAGE.set(true);
    match text.filter(|_| !is_framed()) {
        Some(text) => browser::storage_set(RUNNING_KEY, text),
        None => browser::storage_remove(RUNNING_KEY),
    }
}

/// Returns the program that was blocked because it crashed the page, and removes it from storage.
pub(super) fn take_crashed() -> Option<String> {
    browser::storage_get(CRASHED_KEY).inspect(|_| browser::storage_remove(CRASHED_KEY))
}

/// Clears the record of a running program, unless another program has started since.
pub(super) fn clear_running_program(text: Option<&str>) {
    if browser::storage_get(RUNNING_KEY).as_deref() == text {
        browser::storage_remove(RUNNING_KEY);
    }
}
