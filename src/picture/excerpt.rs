//! The named parts of a picture, which a lesson can point at and a figure can show by themselves.

use faultline_kit::Lab;
use faultline_sim::Scene;
use faultline_sim::stage::Key;

use crate::{Layout, Sheet, subject_of};

/// Returns the keys of the parts of a scene's wide picture.
pub fn part_keys(scene: &Scene) -> Vec<Key> {
    if subject_of(scene).is_none() {
        return Vec::new();
    }

    let sheet = Sheet::drawn(&Lab::EMPTY, scene, Layout::Wide, 1.0, false);
    sheet.canvas.part_bounds.iter().map(|part| part.key).collect()
}
