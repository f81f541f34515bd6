//! Reduces a lab's picture to the parts that a figure's `show` option names.

use faultline_kit::Lab;
use faultline_picture::excerpt::{EXCERPT_KEY, is_excerpt, part_keys};
use faultline_sim::Scene;
use faultline_sim::stage::{Key, Part, PartKind};

use crate::lesson::Spotlight;

/// Keeps only the `shown` parts, and the lanes and wires between them.
pub(super) fn keep_only(scene: &mut Scene, shown: &Spotlight) {
    if faultline_picture::subject_of(scene).is_some() {
        let keys = part_keys(scene).into_iter().filter(|key| shown.is_highlighted(*key));
        return scene.show_only(keys.collect());
    }
    let stage = &mut scene.stage;
    let mut wires = Vec::new();
    stage.parts = stage.parts.iter().filter_map(|part| prune(part, shown, &mut wires)).collect();
    stage.parts.push(Part::column(EXCERPT_KEY, wires));
}

/// Returns what remains of a part. A part that the lab omits on phones remains there too, because the author named it.
fn prune(part: &Part, shown: &Spotlight, wires: &mut Vec<Part>) -> Option<Part> {
    if matches!(part.what, PartKind::Wire(_)) {
        wires.push(part.clone());
        return None;
    }
    if shown.is_highlighted(part.key) {
        return Some(part.clone());
    }

    let children = part.children(false);
    let pruned: Vec<Option<Part>> = children.iter().map(|it| prune(it, shown, wires)).collect();
    let is_kept = |index: usize| pruned.get(index).is_some_and(Option::is_some);
    let with_connections = children.iter().enumerate().filter_map(|(index, &child)| {
        let is_connection = matches!(child.what, PartKind::Lane(_) | PartKind::Space);
        let connects = is_connection && index > 0 && is_kept(index - 1) && is_kept(index + 1);
        if connects { Some(child.clone()) } else { pruned[index].clone() }
    });

    let mut kept: Vec<Part> = with_connections.collect();
    if kept.len() < 2 {
        return kept.pop();
    }

    let container = match part.what {
        PartKind::Along(_) => PartKind::Along(kept),
        PartKind::Across(_) => PartKind::Across(kept),
        PartKind::Ranks(_) => PartKind::Ranks(kept),
        PartKind::Column(_) | PartKind::Unit(_) | PartKind::Machine(_) => PartKind::Column(kept),
        _ => PartKind::Row(kept),
    };
    Some(Part::new(Key::NONE, container))
}

/// Checks that each target is a role, or a node, link or part of one of the scenes.
pub(super) fn check_targets(targets: &[String], lab: &Lab, scenes: &[Scene]) -> Result<(), String> {
    let mut names: Vec<String> = Vec::new();
    for scene in scenes {
        let keys = part_keys(scene);
        let nodes = scene.nodes.iter().map(|node| node.id);
        let is_whole = scene.shown_parts.is_none() && !is_excerpt(&scene.stage);
        let nodes = nodes.filter(|id| is_whole || keys.contains(&Key::node(*id)));
        names.extend(nodes.map(|id| id.to_string()));
        let parts = keys.iter().filter(|key| !["", "node", EXCERPT_KEY.0].contains(&key.0));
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
