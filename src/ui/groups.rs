//! Groups of a partition that is being put together.

use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, Input, Look, NodeId, Scene};

use super::shared::Shared;
use super::state::{GroupEdit, Groups, Preset};

/// Why a partition is not made.
pub const ONE_GROUP: &str = "all nodes are in one group; put some into another";

/// What has come of a change of the groups.
pub enum Edited {
    /// It is to be seen.
    Shown,
    /// A node is in another group now: a sentence.
    Flipped(String),
    /// The partition is to be made. No inputs, if all nodes are in one group: then nothing has changed.
    Apply(Vec<Input>),
}

/// Changes the partition that is being put together. There is none before it begins and after it is made.
pub fn edit(groups: &mut Option<Shared<Groups>>, scene: &Scene, edit: GroupEdit) -> Edited {
    let now = || groups.as_deref().cloned().unwrap_or_else(|| one_group(scene));
    let next = match edit {
        GroupEdit::Toggle => groups.is_none().then(now),
        GroupEdit::Flip(node) => {
            let mut next = now();
            next.flip(node);
            let words = next.words(node).unwrap_or_default();
            *groups = Some(Shared::new(next));
            return Edited::Flipped(format!("{node} is in {words}."));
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
            return Edited::Apply(inputs);
        }
    };
    *groups = next.map(Shared::new);
    Edited::Shown
}

fn members(scene: &Scene) -> Vec<NodeId> {
    let member = |node: &&SceneNode| node.view.look != Look::Client;
    scene.nodes.iter().filter(member).map(|node| node.id).collect()
}

/// All members in one group.
fn one_group(scene: &Scene) -> Groups {
    Groups::new(members(scene).into_iter().map(|id| (id, 0)))
}

/// A partition that is often wanted.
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
            // With the node in charge among the few: the case that teaches most.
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
