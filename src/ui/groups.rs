//! The partition editor: assigns nodes to groups before the partition is applied.

use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, Input, Look, NodeId, Scene};

use super::shared::Shared;
use super::state::{GroupEdit, Groups, Preset};

/// Error message for a partition with only one group.
pub const ONE_GROUP_ERROR: &str = "all nodes are in one group; put some into another";

/// Result of editing the groups.
pub enum EditOutcome {
    /// The groups changed and need rendering.
    Changed,
    /// A node moved to another group. Holds the announcement for screen readers.
    NodeMoved(String),
    /// The inputs that apply the partition. Empty if all nodes are in one group, in which case the editor stays open.
    Apply(Vec<Input>),
}

/// Applies an edit to the draft partition. `groups` is `None` while the editor is closed.
pub fn edit(groups: &mut Option<Shared<Groups>>, scene: &Scene, edit: GroupEdit) -> EditOutcome {
    let now = || groups.as_deref().cloned().unwrap_or_else(|| one_group(scene));
    let next = match edit {
        GroupEdit::Toggle => groups.is_none().then(now),
        GroupEdit::Flip(node) => {
            let mut next = now();
            next.move_to_next_group(node);
            let words = next.describe(node).unwrap_or_default();
            *groups = Some(Shared::new(next));
            return EditOutcome::NodeMoved(format!("{node} is in {words}."));
        }
        GroupEdit::Preset(wanted) => Some(preset(scene, wanted)),
        GroupEdit::OneWay => {
            let mut next = now();
            next.one_way = !next.one_way;
            Some(next)
        }
        GroupEdit::Apply => {
            let inputs = groups.as_ref().map(|groups| groups.inputs()).unwrap_or_default();
            if !inputs.is_empty() {
                *groups = None;
            }
            return EditOutcome::Apply(inputs);
        }
    };
    *groups = next.map(Shared::new);
    EditOutcome::Changed
}

fn members(scene: &Scene) -> Vec<NodeId> {
    let member = |node: &&SceneNode| node.view.look != Look::Client;
    scene.nodes.iter().filter(member).map(|node| node.id).collect()
}

/// Returns a draft with all servers in one group.
fn one_group(scene: &Scene) -> Groups {
    Groups::new(members(scene).into_iter().map(|id| (id, 0)))
}

/// Returns the groups of a preset partition.
fn preset(scene: &Scene, preset: Preset) -> Groups {
    let members = members(scene);
    let leader = scene
        .nodes
        .iter()
        .find(|node| node.view.look == Look::Leader && node.condition != Condition::Down);
    let half = members.len() / 2;
    let apart: Vec<NodeId> = match preset {
        Preset::Leader | Preset::Deaf => leader.map(|node| node.id).into_iter().collect(),
        Preset::Minority => {
            // Put the leader in the minority, which is the most instructive case.
            let count = members.len().saturating_sub(1) / 2;
            let first = leader.map(|node| node.id);
            let others = members.iter().copied().filter(|&id| Some(id) != first);
            first.into_iter().chain(others).take(count.max(1)).collect()
        }
        Preset::Halves | Preset::Bridge => members[..half].to_vec(),
    };
    let bridge = (preset == Preset::Bridge).then(|| members.get(half).copied()).flatten();
    let group = |id: NodeId| match bridge {
        Some(bridge) if bridge == id => Groups::BRIDGE,
        Some(_) | None => u8::from(!apart.contains(&id)),
    };
    let mut groups = Groups::new(members.iter().map(|&id| (id, group(id))));
    groups.one_way = preset == Preset::Deaf;
    groups
}
