//! Queries about the nodes and links of a scene.

mod split;

use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, NodeId, Scene};

pub use split::{connected_groups, keep_places, partition_groups};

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

/// Returns the groups of an action in canonical script syntax, such as `partition n1 n2 | n3`, if it is a partition.
pub fn parse_partition(action: &str) -> Option<Vec<Vec<NodeId>>> {
    let node = |word: &str| word.parse().ok().or_else(|| NodeId::named(word));
    let group = |group: &str| group.split_whitespace().map(node).collect();
    action.strip_prefix("partition ")?.split('|').map(group).collect()
}
