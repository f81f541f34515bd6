//! Prevents a program that has crashed the page from running again when the page is reopened.
//!
//! While a learner's program runs in a visible page, the browser's storage holds a copy of the program. When the editor
//! is closed or the page is hidden, the editor removes the copy. A page that has crashed or frozen cannot remove the
//! copy, so a leftover copy indicates a crash. All windows share the storage, so the page also records a heartbeat: a
//! copy with a recent heartbeat belongs to another window that is still working.

use std::cell::Cell;

use gloo_timers::callback::Interval;
use js_sys::Date;

use crate::browser;
use crate::route::is_framed;

/// Storage key of the program that is currently running.
const RUNNING_KEY: &str = "running-program";
const CRASHED_KEY: &str = "crashed-program";
/// Storage key of the wall-clock time at which the page that runs the program last responded, in milliseconds.
const HEARTBEAT_KEY: &str = "running-program-heartbeat";
const HEARTBEAT_INTERVAL_MS: u32 = 500;
/// Age of the heartbeat at which its page counts as crashed.
const HEARTBEAT_TIMEOUT_MS: f64 = 3_000.0;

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

    let heartbeat = browser::storage_get(HEARTBEAT_KEY).and_then(|it| it.parse::<f64>().ok());
    let has_crashed = !RECORDED_BY_THIS_PAGE.get()
        && heartbeat.is_none_or(|time| (Date::now() - time).abs() > HEARTBEAT_TIMEOUT_MS)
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
        Some(text) => {
            browser::storage_set(RUNNING_KEY, text);
            // A program that crashes the page as it starts must leave no heartbeat behind.
            clear_heartbeat();
        }
        None => browser::storage_remove(RUNNING_KEY),
    }
}

/// Records a heartbeat at regular intervals while a program is running, until the result is dropped.
pub(super) fn start_heartbeat() -> Interval {
    Interval::new(HEARTBEAT_INTERVAL_MS, || {
        if is_page_alive()
            && !browser::document().hidden()
            && browser::storage_get(RUNNING_KEY).is_some()
        {
            browser::storage_set(HEARTBEAT_KEY, &Date::now().to_string());
        }
    })
}

pub(super) fn clear_heartbeat() {
    browser::storage_remove(HEARTBEAT_KEY);
}

/// Returns false once a crash report has replaced the editor.
pub(super) fn is_page_alive() -> bool {
    browser::query_selector(".workbench").is_some()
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
