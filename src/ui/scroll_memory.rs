//! Returns to a page's scroll position after Back or Forward. The browser cannot, because it restores the position
//! before the page has been rendered.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use gloo_events::EventListener;
use wasm_bindgen::JsValue;

use crate::browser;

#[derive(Default)]
struct Positions {
    /// The URL hash of the page that is rendered, once there is one.
    shown: Option<String>,
    by_hash: BTreeMap<String, f64>,
}

/// The scroll position of each page that has been visited.
pub struct ScrollMemory {
    positions: Rc<RefCell<Positions>>,
    _listener: EventListener,
}

impl ScrollMemory {
    pub fn new() -> ScrollMemory {
        let positions = Rc::new(RefCell::new(Positions::default()));
        let recorded = positions.clone();
        let record = move |_: &_| {
            let Positions { shown, by_hash } = &mut *recorded.borrow_mut();
            if let Some(shown) = shown.as_ref().filter(|it| **it == browser::hash()) {
                by_hash.insert(shown.clone(), browser::window().scroll_y().unwrap_or_default());
            }
        };

        let _listener = EventListener::new(&browser::window(), "scroll", record);
        ScrollMemory { positions, _listener }
    }

    /// Restores the position if the browser has returned to an earlier entry of its history. A new page starts at its
    /// top, unless it has put the focus somewhere. Call this method once the page of a new URL has been rendered.
    pub fn on_page_shown(&self) {
        let Positions { shown, by_hash } = &mut *self.positions.borrow_mut();
        let Ok(history) = browser::window().history() else { return };

        let hash = browser::hash();
        let follows_page = shown.replace(hash.clone()).is_some();

        // A new entry has no state, so the state marks the entries that have been shown.
        if history.state().is_ok_and(|state| state.is_null()) {
            by_hash.remove(&hash);
            let _ = history.replace_state(&JsValue::TRUE, "");
            if follows_page && (browser::focus_is_lost() || browser::focus_is_in("h1")) {
                browser::window().scroll_to_with_x_and_y(0.0, 0.0);
            }
        } else if let Some(&top) = by_hash.get(&hash) {
            browser::window().scroll_to_with_x_and_y(0.0, top);
        }
    }
}
