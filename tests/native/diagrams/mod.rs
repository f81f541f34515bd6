//! Tests of `faultline-diagrams` that need real labs.

mod aiming;
mod consistency;
mod cursor;
mod density;
mod escaping;
mod flow_labels;
mod lab_page;
mod lanes;
mod legend;
mod link_labels;
mod logs;
mod marks;
mod presses;
mod reader;
mod shared_rules;
mod slides;
mod stage;
mod streams;
mod worksheet;

use faultline_kit::Lab;
use faultline_picture::{MarkShape, fit_to_area};
use faultline_sim::Scene;

/// Returns whether any text in the wide picture of a scene contains `words`.
pub fn picture_says(lab: &Lab, scene: &Scene, words: &str) -> bool {
    let marks = fit_to_area(lab, scene, None, (1_376.0, 536.0)).marks;
    marks
        .iter()
        .any(|mark| matches!(&mark.ink, MarkShape::Text { text, .. } if text.contains(words)))
}
