//! The partition editor, which assigns nodes to groups before the partition is applied.

use std::collections::BTreeMap;
use std::iter::repeat;

use faultline_diagrams::ring_picture::NO_GROUP;
use faultline_sim::{Condition, Input, Look, NodeId, Scene, SharedSort, tr};

use crate::hands::network::{is_client, sides};
use crate::{Controller, Shared};

/// A draft partition: each node's group, shown as a letter.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct PartitionDraft {
    /// Each node's group. A node marked [`PartitionDraft::BRIDGE_GROUP`] is in no group and keeps its links.
    group_by_node: BTreeMap<NodeId, u8>,
    /// Whether the partition is one-way: it blocks only the messages from the other groups to the first group.
    pub one_way: bool,
}

impl PartitionDraft {
    /// Maximum number of groups.
    pub(crate) const MAX_GROUPS: u8 = 3;
    /// Special group number for a node that stays connected to all groups.
    pub const BRIDGE_GROUP: u8 = PartitionDraft::MAX_GROUPS;

    fn new(members: impl Iterator<Item = (NodeId, u8)>) -> PartitionDraft {
        let mut groups = PartitionDraft::default();
        // Insert one at a time: `collect` would add a sorting routine to the binary.
        for (node, group) in members {
            groups.group_by_node.insert(node, group);
        }
        groups
    }

    /// Returns the letter of a node's group, or a dash for a node in no group.
    pub fn group_letter(&self, node: NodeId) -> Option<char> {
        self.group_by_node.get(&node).map(|&group| match group {
            PartitionDraft::BRIDGE_GROUP => NO_GROUP,
            group => char::from(b'A' + group),
        })
    }

    /// Returns each node with the [letter](Self::group_letter) of its group.
    pub fn letters(&self) -> Vec<(NodeId, char)> {
        self.group_by_node
            .keys()
            .filter_map(|node| Some((*node, self.group_letter(*node)?)))
            .collect()
    }

    /// Says in a sentence which group a node is in.
    pub(crate) fn describe_group(&self, node: NodeId) -> Option<String> {
        self.group_letter(node).map(|letter| match letter {
            NO_GROUP => tr!("{node} is in no group: reaches both sides."),
            letter => tr!("{node} is in group {letter}."),
        })
    }

    /// Moves a node to the next group.
    fn move_to_next_group(&mut self, node: NodeId) {
        let next = self
            .group_by_node
            .get(&node)
            .map_or(0, |group| (group + 1) % (PartitionDraft::MAX_GROUPS + 1));
        self.group_by_node.insert(node, next);
    }

    /// Returns the inputs that apply the partition; empty if all nodes are in one group.
    pub fn to_inputs(&self) -> Vec<Input> {
        let mut groups: Vec<Vec<NodeId>> =
            vec![Vec::new(); usize::from(PartitionDraft::MAX_GROUPS)];
        for (&node, &group) in &self.group_by_node {
            if let Some(members) = groups.get_mut(usize::from(group)) {
                members.push(node);
            }
        }

        groups.retain(|group| !group.is_empty());
        groups.iter_mut().for_each(|group| group.shared_sort_by_key(|node| !node.is_member()));
        match groups.split_first() {
            Some((first, rest)) if !rest.is_empty() && self.one_way => {
                let others = || rest.iter().flatten();
                first
                    .iter()
                    .flat_map(|&to| others().map(move |&from| Input::Cut(from, to)))
                    .collect()
            }
            Some((_, rest)) if !rest.is_empty() => vec![Input::Partition(groups)],
            Some(_) | None => Vec::new(),
        }
    }
}

/// An edit of the draft partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PartitionEdit {
    /// Opens or closes the partition editor.
    ToggleEditor,
    /// Moves a node to the next group.
    MoveToNextGroup(NodeId),
    /// Replaces the groups.
    ApplyPreset(PartitionPreset),
    /// Toggles between cutting both directions and cutting only messages to the first group.
    ToggleOneWay,
    /// Cuts the links, and closes the editor.
    Apply,
}

/// A common partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PartitionPreset {
    /// Separates the leader from all other nodes.
    IsolateLeader,
    /// Separates the leader and a few other nodes from the rest. The leader's group has fewer than half of all nodes.
    LeaderInMinority,
    /// Splits the nodes into two halves.
    Halves,
    /// Splits the nodes into two halves, except for one node that still reaches both halves.
    Bridge,
    /// The leader can send but not receive.
    LeaderCannotReceive,
}

impl Controller {
    /// Returns the draft partition, while the partition editor is open.
    pub fn draft_partition(&self) -> Option<&Shared<PartitionDraft>> {
        self.draft_partition.as_ref()
    }

    pub(crate) fn edit_partition(&mut self, side: usize, edit: PartitionEdit) {
        let scene = &self.displays[side].scene;
        let open_draft = self.draft_partition.as_deref().cloned();
        let mut draft = open_draft.unwrap_or_else(|| present_groups(scene));

        match edit {
            PartitionEdit::ToggleEditor if self.draft_partition.take().is_some() => return,
            PartitionEdit::ToggleEditor => {}
            PartitionEdit::MoveToNextGroup(node) => {
                draft.move_to_next_group(node);
                let words = draft.describe_group(node).unwrap_or_default();
                self.notifier.announce(&self.session(side).lab().with_node_names(&words));
            }
            PartitionEdit::ApplyPreset(preset) => draft = groups_for_preset(scene, preset),
            PartitionEdit::ToggleOneWay => draft.one_way = !draft.one_way,
            PartitionEdit::Apply => return self.apply_partition(side, &draft.to_inputs()),
        }
        self.draft_partition = Some(Shared::new(draft));
    }

    fn apply_partition(&mut self, side: usize, inputs: &[Input]) {
        if inputs.is_empty() {
            return self
                .notifier
                .show_error(tr!("all nodes are in one group; put some into another"));
        }
        self.apply_inputs(side, inputs);
    }
}

/// Returns a draft with the network's present sides, the largest first. Sides beyond the last group join that group.
fn present_groups(scene: &Scene) -> PartitionDraft {
    let mut sides = sides(scene);
    sides.shared_sort_by_key(|side| std::cmp::Reverse(side.len()));

    let groups = (0..).map(|it: usize| it.min(usize::from(PartitionDraft::MAX_GROUPS - 1)) as u8);
    let members = sides.into_iter().zip(groups);
    PartitionDraft::new(members.flat_map(|(side, group)| side.into_iter().zip(repeat(group))))
}

/// Returns the groups of a preset partition.
fn groups_for_preset(scene: &Scene, preset: PartitionPreset) -> PartitionDraft {
    let (clients, members): (Vec<NodeId>, Vec<NodeId>) =
        scene.nodes.iter().map(|node| node.id).partition(|id| is_client(scene, *id));
    let leader = scene
        .nodes
        .iter()
        .find(|node| node.view.look == Look::Leader && node.condition != Condition::Down);

    let half = members.len() / 2;
    let apart: Vec<NodeId> = match preset {
        PartitionPreset::IsolateLeader | PartitionPreset::LeaderCannotReceive => {
            leader.map(|node| node.id).into_iter().collect()
        }
        PartitionPreset::LeaderInMinority => {
            // Put the leader in the minority, which is the most instructive case.
            let count = members.len().saturating_sub(1) / 2;
            let first = leader.map(|node| node.id);
            let others = members.iter().copied().filter(|&id| Some(id) != first);
            first.into_iter().chain(others).take(count.max(1)).collect()
        }
        PartitionPreset::Halves | PartitionPreset::Bridge => members[..half].to_vec(),
    };

    let bridge = (preset == PartitionPreset::Bridge).then(|| members.get(half).copied()).flatten();
    let group = |id: NodeId| match bridge {
        Some(bridge) if bridge == id => PartitionDraft::BRIDGE_GROUP,
        Some(_) | None => u8::from(!apart.contains(&id)),
    };

    // Each side gets clients, unless the leader is to be alone.
    let is_alone =
        matches!(preset, PartitionPreset::IsolateLeader | PartitionPreset::LeaderCannotReceive);
    let clients = clients.into_iter().zip([u8::from(is_alone), 1].into_iter().cycle());
    let mut groups = PartitionDraft::new(members.iter().map(|&id| (id, group(id))).chain(clients));
    groups.one_way = preset == PartitionPreset::LeaderCannotReceive;
    groups
}
