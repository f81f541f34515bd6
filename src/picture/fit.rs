//! Returns the picture of any scene: a lab's sheet, a graph, or a list of [released](crate::released) parts.

use faultline_kit::Lab;
use faultline_sim::Scene;

use crate::fluid::{Content, best_layout, fit, heights};
use crate::render::{drawing_height_range, fit_drawing_to_area, render};
use crate::{Picture, graph, released, subject_of};

fn content<'a>(lab: &'a Lab, scene: &'a Scene) -> Content<'a> {
    if released::HAS_ALL_PARTS && scene.drawing().is_none() {
        released::content(lab, scene)
    } else {
        graph::content(lab, scene)
    }
}

/// Returns the picture of a paused scene for this size in CSS pixels. The picture is taller than requested if its
/// content does not fit.
pub fn picture(scene: &Scene, width: f64, height: f64) -> Picture {
    picture_with_names(&Lab::EMPTY, scene, width, height)
}

/// Like [`picture`], with the lab's [display names](Lab::node_name) in the parts that all labs share.
pub fn picture_with_names(lab: &Lab, scene: &Scene, width: f64, height: f64) -> Picture {
    if subject_of(scene).is_some() {
        return render(lab, scene, (width, height), false);
    }
    best_layout(content(lab, scene), (width, height), None).paint()
}

/// Returns the picture of a playing scene. It keeps the scale of the `last` picture as long as the content fits at that
/// scale.
pub fn next_picture(scene: &Scene, last: &Picture, width: f64, height: f64) -> Picture {
    if subject_of(scene).is_some() {
        return render(&Lab::EMPTY, scene, (width, height), true);
    }
    best_layout(content(&Lab::EMPTY, scene), (width, height), Some(last)).paint()
}

/// Returns the picture for an area on the page, zoomed out if it does not fit at any scale; see [`Picture::zoom`].
///
/// While the scene is playing, pass the `last` picture.
pub fn fit_to_area(scene: &Scene, last: Option<&Picture>, size: (f64, f64)) -> Picture {
    fit_to_area_with_names(&Lab::EMPTY, scene, last, size)
}

/// Like [`fit_to_area`], with the lab's [display names](Lab::node_name) in the parts that all labs share.
pub fn fit_to_area_with_names(
    lab: &Lab,
    scene: &Scene,
    last: Option<&Picture>,
    size: (f64, f64),
) -> Picture {
    match subject_of(scene) {
        Some(_) => fit_drawing_to_area(lab, scene, last, size),
        None => fit(content(lab, scene), last, size),
    }
}

/// Returns the least height at which a picture of this width needs no zoom, and the height at which it looks best in a
/// text column.
pub fn height_range(lab: &Lab, scene: &Scene, width: f64) -> (f64, f64) {
    match subject_of(scene) {
        Some(_) => drawing_height_range(lab, scene, width),
        None => heights(content(lab, scene), width),
    }
}
