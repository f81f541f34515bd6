//! The named parts of a picture, which a lesson can point at and a figure can show by themselves.

use faultline_kit::Lab;
use faultline_sim::Scene;
use faultline_sim::stage::{Key, Part, Stage};

use crate::{Layout, Sheet, subject_of};

/// The key of the last part of a stage that is an excerpt. In a drawing, this part's children have the keys to show.
pub const EXCERPT_KEY: Key = Key("excerpt", 0);

/// Returns whether a stage deliberately omits parts.
pub fn is_excerpt(stage: &Stage) -> bool {
    stage.parts.last().is_some_and(|part| part.key == EXCERPT_KEY)
}

/// Returns the keys that an excerpt of a drawing shows, or `None` for a whole picture.
pub(crate) fn shown_keys(scene: &Scene) -> Option<Vec<Key>> {
    scene.shown_parts.map(Vec::from).or_else(|| crate::compat::shown_parts(&scene.stage))
}

/// Returns the keys of the parts of a scene's wide picture.
pub fn part_keys(scene: &Scene) -> Vec<Key> {
    if subject_of(scene).is_some() {
        let sheet = Sheet::drawn(&Lab::EMPTY, scene, Layout::Wide, 1.0, false);
        return sheet.canvas.part_bounds.iter().map(|part| part.key).collect();
    }
    let mut keys = Vec::new();
    scene.stage.parts.iter().for_each(|part| collect_keys(part, &mut keys));
    keys
}

fn collect_keys(part: &Part, keys: &mut Vec<Key>) {
    keys.push(part.key);
    part.children(false).into_iter().for_each(|child| collect_keys(child, keys));
}
