//! Names and descriptions of nodes.

use faultline_kit::Lab;
use faultline_kit::words::format_list;
use faultline_sim::language::translate;
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, Field, NodeId, Scene, Span, Value, tr};

use super::format::format_percent;
use super::scene::SceneExt;

/// Returns the name and value of the node's badge field: `term 4`.
pub fn role_badge(node: &SceneNode) -> Option<String> {
    badge_field(node).map(|field| super::describe_field(field.name, &field.value))
}

fn badge_field(node: &SceneNode) -> Option<&Field> {
    node.view.fields.iter().find(|field| field.name == node.view.badge)
}

/// Returns a short label for each abnormal state of a node: `paused`, `slow by 50 ms`.
pub fn node_states(node: &SceneNode) -> Vec<String> {
    let mut states = Vec::new();
    match node.condition {
        Condition::Up => {}
        Condition::Paused => states.push(tr!("paused").to_string()),
        Condition::Down => states.push(tr!("crashed").to_string()),
    }
    states.extend(impairments(node));
    states
}

/// Returns the [states](node_states) of a node other than being paused or crashed.
pub fn impairments(node: &SceneNode) -> Vec<String> {
    let mut states = Vec::new();
    if node.ails {
        states.push(tr!("has a fault").to_string());
    }
    if node.slow > Span::ZERO {
        states.push(tr!("slow by {delay}", delay = node.slow));
    }

    if node.slow_disk > Span::ZERO {
        states.push(tr!("slow disk, {delay}", delay = node.slow_disk));
    }
    if node.skew_ppm != 0 {
        states.push(tr!("clock {skew}", skew = format_percent(node.skew_ppm)));
    }
    states
}

/// Returns a node's accessible name: "n3, candidate, term 4, up, cut from n1 and n2".
pub fn node_name(scene: &Scene, node: &SceneNode) -> String {
    describe_node(&Lab::EMPTY, scene, node)
}

/// Like [`node_name`], with the lab's display names: "Database, store, up, cut from the gateway".
pub fn describe_node(lab: &Lab, scene: &Scene, node: &SceneNode) -> String {
    let list = |nodes: &[NodeId]| {
        format_list(&nodes.iter().map(|id| lab.node_in_sentence(*id)).collect::<Vec<_>>())
    };
    let mut name = lab.node_name(node.id);

    let role = translate(node.view.role);
    let repeats_name = name.to_lowercase().contains(&role.to_lowercase());

    let mut add = |part: &str| name = tr!("{first}, {second}", first = name, second = part);
    // A crashed node has no role.
    if node.condition != Condition::Down && !repeats_name {
        add(role);
    }
    // Words in a field are the vocabulary of scripts, and do not read as part of a name.
    let is_worded = |field: &&Field| matches!(field.value, Value::Word(_) | Value::Text(_));
    if let Some(field) = badge_field(node).filter(|field| !is_worded(field)) {
        add(&super::describe_field(field.name, &field.value));
    }

    if let Some(standing) = node.standing {
        add(translate(standing.word()));
    }

    match node.condition {
        Condition::Up => add(tr!("up")),
        Condition::Paused => add(tr!("paused")),
        Condition::Down => add(tr!("crashed")),
    }

    for state in &impairments(node) {
        add(state);
    }

    let others = scene.nodes.iter().map(|other| other.id).filter(|&id| id != node.id);
    let cut: Vec<NodeId> =
        others.filter(|&id| scene.is_cut(node.id, id) && scene.is_cut(id, node.id)).collect();
    if !cut.is_empty() {
        add(&tr!("cut from {nodes}", nodes = list(&cut)));
    }

    let suspecting = scene.suspected_by(node.id);
    if !suspecting.is_empty() {
        add(&tr!("suspected by {nodes}", nodes = list(&suspecting)));
    }
    name
}

/// Returns a node's short name, as in "Cut link 1 to 2": `3` for a server, `c1` for a client.
pub fn short(id: NodeId) -> String {
    if id.is_member() { id.number().to_string() } else { id.to_string() }
}
