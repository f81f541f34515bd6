//! The rules of the keyboard focus: it is never lost, and never taken.
//!
//! A new page gives it to its heading. If its element disappears, it goes to the nearest control. Any later move of the
//! page is only [offered](offer), and fails if the user has moved the focus since they last pressed something, is
//! typing, or has opened a menu.

use std::cell::{Cell, RefCell};

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, Event, FocusOptions, HtmlElement, KeyboardEvent};

use crate::browser;

/// Selectors of a page's heading, in order of preference. A lesson's card comes before the heading of its lab.
const HEADINGS: [&str; 2] = ["#lesson-heading", "h1"];

const CONTROLS: &str =
    ":is(a[href], button, input, select, textarea):not(:disabled, [tabindex='-1'])";

const TEXT_FIELDS: &str =
    "input:is([type=text], [type=number], [type=search]), textarea, .cm-content";

const OPEN_MENU: &str = ".menu-anchor > .menu";

thread_local! {
    /// The element that last got the keyboard focus, followed by its ancestors.
    static LAST_FOCUSED: RefCell<Vec<Element>> = const { RefCell::new(Vec::new()) };
    static HAS_USER_MOVED: Cell<bool> = const { Cell::new(false) };
    static AWAITS_PAGE: Cell<bool> = const { Cell::new(false) };
}

/// Returns the listeners that follow what the user does with the focus.
pub fn listen() -> [EventListener; 4] {
    let on = |name, handler: fn(&Event)| {
        let options = EventListenerOptions::run_in_capture_phase();
        EventListener::new_with_options(&browser::window(), name, options, handler)
    };

    [
        on("focusin", |_| {
            let focused =
                browser::focused_element().filter(|it| it.matches(":focus-visible") == Ok(true));
            LAST_FOCUSED.set(std::iter::successors(focused, |it| it.parent_element()).collect());
            if !browser::is_moving_focus() {
                HAS_USER_MOVED.set(true);
            }
        }),
        on("keydown", |event| {
            let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key).unwrap_or_default();
            if key == "F6"
                || key.starts_with("Arrow") && browser::focus_is_in(".stage")
                || key.len() == 1 && browser::focus_is_in(TEXT_FIELDS)
            {
                HAS_USER_MOVED.set(true);
            } else if key == "Enter" || key.len() == 1 {
                HAS_USER_MOVED.set(false);
            }
        }),
        on("click", |_| HAS_USER_MOVED.set(false)),
        on("pointerdown", |_| LAST_FOCUSED.take().clear()),
    ]
}

/// Moves the focus to the first match of a selector, unless the user has moved it. Returns whether it did.
pub fn offer(selector: &str) -> bool {
    !HAS_USER_MOVED.get() && give(selector)
}

/// Moves the focus to the first match of a selector, unless that would close an open menu. Returns whether it did.
pub fn give(selector: &str) -> bool {
    let is_in_menu = || browser::query_selector(&format!("{OPEN_MENU} :is({selector})")).is_some();
    (browser::query_selector(OPEN_MENU).is_none() || is_in_menu()) && browser::focus(selector)
}

/// Notes that a new page is opening, which may have to be downloaded first.
pub fn await_page() {
    AWAITS_PAGE.set(true);
    HAS_USER_MOVED.set(false);
}

/// Gives the focus to a new page's heading, or to the replacement of an element that is gone. Call this after rendering.
pub fn settle() {
    if !browser::IS_BROWSER {
        return;
    }

    if AWAITS_PAGE.get() {
        focus_heading();
    } else if is_focus_unusable() {
        // A component that renders later in this update may know a better place.
        spawn_local(async {
            if is_focus_unusable() {
                focus_replacement();
            }
        });
    }
}

fn is_focus_unusable() -> bool {
    browser::focus_is_lost() || browser::focus_is_in(":disabled")
}

fn focus_heading() {
    let Some(heading) = HEADINGS.into_iter().find_map(browser::query_selector) else { return };
    AWAITS_PAGE.set(false);

    // The user or the new page may have put the focus somewhere already.
    if browser::focus_is_lost() {
        let options = FocusOptions::new();
        options.set_prevent_scroll(true);
        let _ = heading.set_attribute("tabindex", "-1");
        browser::move_focus(|| {
            heading.unchecked_ref::<HtmlElement>().focus_with_options(&options).is_ok()
        });
    }
}

/// If the element that had the focus is gone or disabled, focuses the first control of its nearest ancestor that has one.
fn focus_replacement() {
    let path = LAST_FOCUSED.take();
    let is_usable = |it: &Element| it.is_connected() && it.matches(":disabled") == Ok(false);
    if path.first().is_none_or(is_usable) {
        return;
    }

    let ancestors = path.iter().filter(|it| it.is_connected());
    let mut controls = ancestors.flat_map(|it| browser::query_selector_all(it, CONTROLS));
    controls.any(|it| browser::try_focus(&it));
}
