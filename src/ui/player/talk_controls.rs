//! Shows a talk's controls while the speaker uses them. Otherwise `lab.css` gives their room to the picture.

use std::cell::Cell;
use std::rc::Rc;

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;

use crate::{browser, remote};

/// How long the controls stay after the pointer has come to rest.
const STAY_MS: u32 = 3_000;

/// Selector of what shows that the speaker still needs the controls, or is aiming at the picture.
const IN_USE: &str = ":is(header.bar, .dock, .timeline, .stage button):hover, .menu, dialog[open], .dock.busy, .verbs";

/// Returns the listeners that show the controls for the pointer and for Tab, and hide them when the talk goes on.
pub fn listeners() -> [EventListener; 3] {
    show(false);
    let timer = Rc::new(Cell::new(None));
    let on_pointer = |name| {
        let timer = timer.clone();
        EventListener::new(&browser::document(), name, move |_| {
            if remote::is_presenting() {
                show(true);
                timer.set(Some(Timeout::new(STAY_MS, || {
                    show(browser::query_selector(IN_USE).is_some())
                })));
            }
        })
    };

    let [moved, clicked] = ["pointermove", "click"].map(on_pointer);
    let typed = browser::on_keydown(move |event| {
        let is_shown = match remote::key_name(&event).as_str() {
            "Tab" | "F6" => true,
            "PageDown" | "PageUp" => false,
            _ => return,
        };
        timer.set(None);
        show(is_shown);
    });
    [moved, clicked, typed]
}

fn show(is_shown: bool) {
    if browser::root_attribute("data-controls").is_some() != is_shown {
        browser::set_root_attribute("data-controls", is_shown.then_some(""));
    }
}
