//! The crash screen: shows a panic, with a report to copy and a link to resume the run.
//!
//! A panic stops the program, so the screen uses only plain DOM elements and data recorded in advance.

use std::cell::RefCell;
use std::panic::PanicHookInfo;

use web_sys::Element;

use faultline_sim::tr;

use super::browser;
use super::link_language::keep_language;

/// The data needed to reproduce a crash.
#[derive(Clone, Default)]
pub struct CrashReport {
    /// Index of the run's current event.
    pub event_index: u64,
    pub seed: u64,
    /// Script of all actions so far.
    pub script: String,
    /// URL hash that replays the script.
    pub url_hash: String,
}

thread_local! {
    static LAST_REPORT: RefCell<Option<CrashReport>> = const { RefCell::new(None) };
}

/// Records the report to show if the program crashes.
///
/// Failures other than panics, such as running out of memory, bypass the panic hook. `boot.js` reports those failures,
/// using the URL hash in the root element's `data-run` attribute.
pub fn record_report(report: Option<CrashReport>) {
    browser::set_root_attribute("data-run", report.as_ref().map(|report| report.url_hash.as_str()));
    LAST_REPORT.with(|last| {
        if let Ok(mut last) = last.try_borrow_mut() {
            *last = report;
        }
    });
}

/// Updates the report's event index. Cheap enough to call on every step.
pub fn record_event(event: u64) {
    LAST_REPORT.with(|last| {
        if let Ok(mut last) = last.try_borrow_mut()
            && let Some(report) = last.as_mut()
        {
            report.event_index = event;
        }
    });
}

/// Installs a panic hook that shows the crash screen and logs to the console.
pub fn install_panic_hook() {
    // Register the hook through Yew, because Yew would overwrite a hook set with `std::panic::set_hook`.
    yew::set_custom_panic_hook(Box::new(|info| {
        console_error_panic_hook::hook(info);
        let report = LAST_REPORT.with(|last| last.try_borrow().ok().and_then(|last| last.clone()));
        // An error while reporting must not hide the original panic.
        let _ = show_crash_screen(info, report);
    }));
}

/// HTML template of the crash screen. `show_crash_screen` fills in the details.
const CRASH_SCREEN_HTML: &str = "<main class=failed><div class=stack role=alert><h1></h1>\
    <p></p><p class=row><a class='button main'></a><a class=button href='?again=0#/'></a>\
    <button class=button></button></p></div><textarea readonly rows=14></textarea></main>";

fn show_crash_screen(info: &PanicHookInfo<'_>, report: Option<CrashReport>) -> Option<()> {
    let copied = report_text(&info.to_string(), report.as_ref());
    let title = match &report {
        Some(report) => {
            tr!("The simulation stopped at event {number}", number = report.event_index)
        }
        None => tr!("Faultline stopped").to_string(),
    };

    let again = match &report {
        // Resume one event earlier, since the failing event may panic again.
        Some(report) if !report.url_hash.is_empty() => {
            format!("{}&at={}", report.url_hash, report.event_index.saturating_sub(1))
        }
        _ => browser::hash(),
    };

    // A new query string forces a reload; changing only the hash would not.
    let href = format!("?again={}#{}", js_sys::Date::now() as u64, keep_language(&again));
    browser::body().set_inner_html(CRASH_SCREEN_HTML);
    let apology = tr!(
        "This is a bug in Faultline, not your mistake. Nothing is lost: the script below reproduces the run."
    );

    for (selector, text) in [
        ("h1", title.as_str()),
        ("p", apology),
        (".main", tr!("Restart from the last snapshot")),
        (".main + a", tr!("All labs")),
        ("button", tr!("Copy report")),
    ] {
        browser::query_selector(selector)?.set_text_content(Some(text));
    }

    browser::query_selector("textarea")?.set_attribute("aria-label", tr!("Report")).ok()?;
    browser::query_selector(".main")?.set_attribute("href", &href).ok()?;
    browser::query_selector("textarea")?.set_text_content(Some(&copied));
    copy_on_click(&browser::query_selector("button")?, copied);
    Some(())
}

fn report_text(panic_message: &str, report: Option<&CrashReport>) -> String {
    match report {
        Some(report) => format!(
            "Faultline {} stopped at event {}, seed {}.\n{panic_message}\n\n{}",
            env!("CARGO_PKG_VERSION"),
            report.event_index,
            report.seed,
            report.script
        ),
        None => format!("Faultline {} stopped.\n{panic_message}\n", env!("CARGO_PKG_VERSION")),
    }
}

fn copy_on_click(button: &Element, text: String) {
    let shown = button.clone();
    let listener = gloo_events::EventListener::new(button, "click", move |_| {
        let shown = shown.clone();
        browser::copy_to_clipboard(&text, move |done| {
            let word = if done { tr!("Copied") } else { tr!("Select the text below and copy it") };
            shown.set_text_content(Some(word));
        });
    });
    listener.forget();
}
