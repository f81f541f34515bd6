//! Reduces a lab's picture to the parts that a figure's `show` option names.

use faultline_kit::Lab;
use faultline_picture::excerpt::part_keys;
use faultline_sim::Scene;
use faultline_sim::stage::Key;

use crate::lesson::Spotlight;

/// Keeps only the `shown` parts.
pub(super) fn keep_only(scene: &mut Scene, shown: &Spotlight) {
    let keys = part_keys(scene).into_iter().filter(|key| shown.is_highlighted(*key));
    scene.shown_parts = Some(keys.collect());
}

/// Checks that each target is a role, or a node, link or part of one of the scenes.
pub(super) fn check_targets(targets: &[String], lab: &Lab, scenes: &[Scene]) -> Result<(), String> {
    let mut names: Vec<String> = Vec::new();
    for scene in scenes {
        let keys = part_keys(scene);
        let nodes = scene.nodes.iter().map(|node| node.id);
        let is_whole = scene.shown_parts.is_none();
        let nodes = nodes.filter(|id| is_whole || keys.contains(&Key::node(*id)));
        names.extend(nodes.map(|id| id.to_string()));
        let parts = keys.iter().filter(|key| !["", "node"].contains(&key.0));
        names.extend(parts.map(|key| key.0.to_string()));
    }

    names.sort_unstable();
    names.dedup();
    let exists = |name: &str| {
        names.iter().any(|it| it == name) || lab.all_selectors().any(|it| it.name == name)
    };

    let is_link = |name: &str| name.split_once('-').is_some_and(|(a, b)| exists(a) && exists(b));
    match targets.iter().find(|name| !exists(name.as_str()) && !is_link(name.as_str())) {
        Some(name) => Err(format!("the picture has no part `{name}`; it has {}", names.join(", "))),
        None => Ok(()),
    }
}
