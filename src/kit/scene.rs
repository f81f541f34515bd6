//! Queries about the nodes and links of a scene.

use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, NodeId, Scene, SharedSort};

/// Scene queries shared by several views.
pub trait SceneExt {
    /// Returns the node with this id.
    fn node(&self, id: NodeId) -> Option<&SceneNode>;
    /// Returns whether the link from `from` to `to` is cut.
    fn is_cut(&self, from: NodeId, to: NodeId) -> bool;
    /// Returns whether a link is cut in both directions.
    fn is_severed(&self, a: NodeId, b: NodeId) -> bool {
        self.is_cut(a, b) && self.is_cut(b, a)
    }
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

/// Divides nodes into the groups that are cut off from each other in both directions. Each group is sorted.
pub fn connected_groups(scene: &Scene, nodes: &[NodeId]) -> Vec<Vec<NodeId>> {
    let mut groups: Vec<Vec<NodeId>> = Vec::new();
    for &node in nodes {
        let (reached, others): (Vec<_>, Vec<_>) = groups
            .into_iter()
            .partition(|group| group.iter().any(|other| !scene.is_severed(node, *other)));
        groups = others;
        groups.push(reached.into_iter().flatten().chain([node]).collect());
    }

    groups.iter_mut().for_each(|group| group.sort());
    groups.shared_sort_by_key(|group| (group.len(), group[0]));
    groups
}

/// Returns each node of the latest active partition, together with the letter of the node's group. The groups are
/// derived from the links that are currently cut. A single cut link does not count as a partition, and there are no
/// groups once a link between two of them works again.
pub fn partition_groups(scene: &Scene) -> Vec<(NodeId, char)> {
    let active = scene.faults.iter().rev().filter(|fault| fault.present);
    let mut partitions = active.filter_map(|fault| match scene.fault_input(fault.id) {
        Some(faultline_sim::Input::Partition(groups)) => Some(groups.clone()),
        _ => None,
    });

    let Some(partition) = partitions.find(|groups| groups.concat().len() > 2) else {
        return Vec::new();
    };

    let joined = |a: NodeId, b: NodeId| !scene.is_severed(a, b);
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

    let is_bridged = groups.iter().any(|a| groups.iter().any(|b| a.1 != b.1 && joined(a.0, b.0)));
    if is_bridged { Vec::new() } else { groups }
}

/// Returns the groups of an action in canonical script syntax, such as `partition n1 n2 | n3`, if it is a partition.
pub fn parse_partition(action: &str) -> Option<Vec<Vec<NodeId>>> {
    let node = |word: &str| word.parse().ok().or_else(|| NodeId::named(word));
    let group = |group: &str| group.split_whitespace().map(node).collect();
    action.strip_prefix("partition ")?.split('|').map(group).collect()
}
