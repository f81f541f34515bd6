//! Queries about a whole scene.

use faultline_sim::view::SceneNode;
use faultline_sim::{Broken, Condition, NodeId, Scene};

use super::format::format_clock;
use crate::script::values;

/// Scene queries shared by several views.
pub trait SceneExt {
    /// Returns the node with this id.
    fn node(&self, id: NodeId) -> Option<&SceneNode>;
    /// Returns whether the link from `from` to `to` is cut.
    fn is_cut(&self, from: NodeId, to: NodeId) -> bool;
    /// Returns the nodes that suspect node `id` of having failed. Suspicions held by crashed nodes are excluded.
    fn suspected_by(&self, id: NodeId) -> Vec<NodeId>;
}

impl SceneExt for Scene {
    fn node(&self, id: NodeId) -> Option<&SceneNode> {
        self.nodes.iter().find(|node| node.id == id)
    }

    fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.links.iter().any(|link| link.cut && from.covers(link.from) && to.covers(link.to))
    }

    fn suspected_by(&self, id: NodeId) -> Vec<NodeId> {
        let suspects =
            |node: &&SceneNode| node.condition != Condition::Down && node.suspects.contains(&id);
        self.nodes.iter().filter(suspects).map(|node| node.id).collect()
    }
}

/// Returns each node of the latest active partition, together with the letter of the node's group. The groups are
/// derived from the links that are currently cut. A single cut link does not count as a partition.
pub fn partition_groups(scene: &Scene) -> Vec<(NodeId, char)> {
    let active = scene.faults.iter().rev().filter(|fault| fault.present);
    let mut partitions = active.filter_map(|fault| values::partition(&fault.what));
    let Some(partition) = partitions.find(|groups| groups.concat().len() > 2) else {
        return Vec::new();
    };
    let joined = |a: NodeId, b: NodeId| !scene.is_cut(a, b) || !scene.is_cut(b, a);
    // Each group is represented by its first node.
    let mut firsts: Vec<NodeId> = Vec::new();
    let mut groups = Vec::new();
    let members =
        |name: NodeId| scene.nodes.iter().map(|node| node.id).filter(move |id| name.covers(*id));
    for node in partition.into_iter().flatten().flat_map(members) {
        let known = firsts.iter().position(|&first| joined(first, node));
        let index = known.unwrap_or(firsts.len());
        if known.is_none() {
            firsts.push(node);
        }
        groups.push((node, char::from(b'A' + index as u8)));
    }
    groups
}

/// Returns the invariant whose violation `error` reports, if it reports one of the scene's violations.
pub(crate) fn violated_invariant(scene: &Scene, error: &str) -> Option<&'static str> {
    // The facts differ from one violation of an invariant to the next, so compare only the text that precedes them.
    let reports = |invariant: &&'static str| {
        let report = Broken { invariant, why: "\0".into() }.to_string();
        report.split_once('\0').is_some_and(|(before_facts, _)| error.starts_with(before_facts))
    };
    scene.violations.iter().map(|violation| violation.invariant).find(reports)
}

/// Summarizes the scene in two or three sentences, for the screen reader's "Where am I".
pub fn summary(scene: &Scene) -> String {
    let up = scene.nodes.iter().filter(|node| node.condition == Condition::Up).count();
    let service = &scene.service;
    let error = match &scene.error {
        Some(error) => format!(" Error: {error}."),
        None => String::new(),
    };
    let flying = match scene.messages.len() {
        0 => "No message is in flight".to_string(),
        1 => "1 message is in flight".to_string(),
        count => format!("{count} messages are in flight"),
    };
    format!(
        "{}: {up} of {} nodes up, {service}.{error} {flying}.",
        format_clock(scene.time),
        scene.nodes.len()
    )
}
