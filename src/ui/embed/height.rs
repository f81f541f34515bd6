//! How high a frame would like to be. A host that listens makes it so.
//!
//! It must not depend on how high the frame is, or the two would chase each other: the picture,
//! which takes what room there is, counts as what suits its width, and all else as it is.

use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use crate::browser::{self, SizeWatch};

/// What stands above and below the picture. What is not shown has no height.
const BARS: [&str; 6] =
    [".frame-bar", "header.bar", ".headline", ".subtitle", ".dock", ".timeline"];

/// The parts of a comparison, which is as long as it is.
const COMPARISON: [&str; 4] = [".frame-bar", "header.bar", ".compare-main", ".timeline"];

/// A stage is so high for its width, within these limits in pixels.
const STAGE: (f64, i32, i32) = (0.45, 340, 480);
/// A difference of so many pixels, a line of words, is not worth moving the host's page for.
const SLACK: u32 = 24;

/// Tells the height that the page would like to have, and again when that has changed.
pub struct Height {
    _watches: Vec<SizeWatch>,
}

impl Height {
    pub fn watch(tell: impl Fn(u32) + 'static) -> Height {
        let told = Cell::new(0);
        let measure = Rc::new(move || {
            let px = wanted();
            if px.abs_diff(told.get()) > SLACK {
                told.set(px);
                tell(px);
            }
        });
        let parts = BARS.iter().chain([&COMPARISON[2]]).filter_map(|part| browser::find(part));
        let root = browser::document().document_element();
        let watch = |part: Element| {
            let measure = measure.clone();
            SizeWatch::new(&part, move |_, _| measure())
        };
        Height { _watches: root.into_iter().chain(parts).map(watch).collect() }
    }
}

fn wanted() -> u32 {
    let all = |parts: &[&str]| parts.iter().map(|part| height(part)).sum::<i32>();
    let px = match browser::find(".compare") {
        Some(_) => all(&COMPARISON),
        None => all(&BARS) + roomy(".work", STAGE),
    };
    px.unsigned_abs()
}

fn element(part: &str) -> Option<HtmlElement> {
    browser::find(part)?.dyn_into().ok()
}

fn height(part: &str) -> i32 {
    element(part).map_or(0, |element| element.offset_height())
}

/// The height that suits the width of what takes the room there is; nothing if it is not shown.
fn roomy(part: &str, (share, least, most): (f64, i32, i32)) -> i32 {
    let width = element(part).map_or(0, |element| element.offset_width());
    match width {
        0 => 0,
        // A narrow picture stacks its parts.
        1..560 => most,
        _ => ((f64::from(width) * share) as i32).clamp(least, most),
    }
}
