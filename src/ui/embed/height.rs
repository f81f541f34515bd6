//! The frame's preferred height, which a listening host applies to the iframe.
//!
//! The preferred height must not depend on the frame's current height, or each resize would trigger another. The stage
//! fills the available space, so its height is derived from its width. The heights of all other elements are measured.

use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use crate::browser::{self, SizeObserver};

/// Selectors of the bars above and below the stage. A hidden bar has zero height.
const BAR_SELECTORS: [&str; 6] =
    [".frame-bar", "header.bar", ".headline", ".subtitle", ".dock", ".timeline"];

/// Selectors of a comparison's sections, all of which are measured.
const COMPARISON_SELECTORS: [&str; 4] = [".frame-bar", "header.bar", ".compare-main", ".timeline"];

/// The stage's height as a fraction of its width, then its minimum and maximum height in pixels.
const STAGE_HEIGHT_RULE: (f64, i32, i32) = (0.45, 340, 480);
/// Largest height change that is not reported, in pixels: about one line of text. Ignoring small changes avoids
/// reflowing the host page.
const TOLERANCE_PX: u32 = 24;

/// Reports the preferred height initially and whenever it changes.
pub struct HeightObserver {
    _observers: Vec<SizeObserver>,
}

impl HeightObserver {
    pub fn observe(report: impl Fn(u32) + 'static) -> HeightObserver {
        let last_reported = Cell::new(0);
        let measure = Rc::new(move || {
            let px = preferred_height();
            if px.abs_diff(last_reported.get()) > TOLERANCE_PX {
                last_reported.set(px);
                report(px);
            }
        });
        let parts = BAR_SELECTORS
            .iter()
            .chain([&COMPARISON_SELECTORS[2]])
            .filter_map(|selector| browser::query_selector(selector));
        let root = browser::document().document_element();
        let watch = |selector: Element| {
            let measure = measure.clone();
            SizeObserver::new(&selector, move |_, _| measure())
        };
        HeightObserver { _observers: root.into_iter().chain(parts).map(watch).collect() }
    }
}

fn preferred_height() -> u32 {
    let all = |parts: &[&str]| parts.iter().map(|selector| element_height(selector)).sum::<i32>();
    let px = match browser::query_selector(".compare") {
        Some(_) => all(&COMPARISON_SELECTORS),
        None => all(&BAR_SELECTORS) + flexible_height(".work", STAGE_HEIGHT_RULE),
    };
    px.unsigned_abs()
}

fn find_html_element(selector: &str) -> Option<HtmlElement> {
    browser::query_selector(selector)?.dyn_into().ok()
}

fn element_height(selector: &str) -> i32 {
    find_html_element(selector).map_or(0, |element| element.offset_height())
}

/// Returns the preferred height of a flexible element, based on its width, or 0 if it is hidden.
fn flexible_height(selector: &str, (share, least, most): (f64, i32, i32)) -> i32 {
    let width = find_html_element(selector).map_or(0, |element| element.offset_width());
    match width {
        0 => 0,
        // A narrow stage stacks its contents vertically, so it needs the most height.
        1..560 => most,
        _ => ((f64::from(width) * share) as i32).clamp(least, most),
    }
}
