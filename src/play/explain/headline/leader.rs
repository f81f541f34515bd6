//! Finds the leader in a scene.

use std::cmp::Reverse;

use faultline_kit::Lab;
use faultline_sim::view::{NodeView, SceneNode};
use faultline_sim::{Condition, Look, NodeId, Scene, Value};

/// Returns the running leader, if any. If several nodes claim to lead, returns the node with the highest term. Among
/// equal terms, the node with the most followers wins.
pub fn leader(scene: &Scene) -> Option<NodeId> {
    let leads =
        |node: &&SceneNode| node.view.look == Look::Leader && node.condition == Condition::Up;
    let follows = |node: &SceneNode, leader: NodeId| {
        node.beliefs.iter().any(|belief| belief.believes == Value::Node(leader))
    };
    let rank = |node: &&SceneNode| {
        let followers = scene.nodes.iter().filter(|other| follows(other, node.id)).count();
        (term_of(&node.view), followers, Reverse(node.id))
    };
    scene.nodes.iter().filter(leads).max_by_key(rank).map(|node| node.id)
}

/// Returns whether the lab's nodes elect a leader.
pub(crate) fn has_leaders(lab: &Lab) -> bool {
    lab.selector("leader").is_some()
}

/// Returns the node's current term or epoch, if the lab has terms.
fn term_of(view: &NodeView) -> Option<u64> {
    let field = view.fields.iter().find(|field| matches!(field.name, "term" | "epoch"))?;
    if let Value::Number(number) = field.value { Some(number) } else { None }
}
