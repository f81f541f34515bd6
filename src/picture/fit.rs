//! Returns the picture of any scene: a lab's sheet, or a graph.

use faultline_kit::Lab;
use faultline_sim::Scene;

use crate::fluid::{Content, best_layout, fit, heights};
use crate::render::{drawing_height_range, fit_drawing_to_area, render};
use crate::{Picture, subject_of};

/// Returns the picture of a paused scene for this size in CSS pixels. The picture is taller than requested if its
/// content does not fit.
pub fn picture(lab: &Lab, scene: &Scene, width: f64, height: f64) -> Picture {
    match subject_of(scene) {
        Some(_) => render(lab, scene, (width, height), false),
        None => best_layout(Content { lab, scene }, (width, height), None).paint(),
    }
}

/// Returns the picture for an area on the page, zoomed out if it does not fit at any scale; see [`Picture::zoom`].
///
/// While the scene is playing, pass the `last` picture.
pub fn fit_to_area(lab: &Lab, scene: &Scene, last: Option<&Picture>, size: (f64, f64)) -> Picture {
    match subject_of(scene) {
        Some(_) => fit_drawing_to_area(lab, scene, last, size),
        None => fit(Content { lab, scene }, last, size),
    }
}

/// Returns the least height at which a picture of this width needs no zoom, and the height at which it looks best in a
/// text column.
pub fn height_range(lab: &Lab, scene: &Scene, width: f64) -> (f64, f64) {
    match subject_of(scene) {
        Some(_) => drawing_height_range(lab, scene, width),
        None => heights(Content { lab, scene }, width),
    }
}
