//! Decides which node of a new run takes the part of each node of an earlier run, since another node may lead.

use faultline_sim::{Input, NodeId};

/// A one-to-one mapping from the nodes of an earlier run to those of a new one.
pub(super) struct Recast {
    /// Each node of either run, and the node that takes its part.
    parts: Vec<(NodeId, NodeId)>,
    earlier_nodes: Vec<NodeId>,
    new_nodes: Vec<NodeId>,
    /// Earlier nodes with a fault of their own, whose repair must reach the same node.
    fixed: Vec<NodeId>,
}

impl Recast {
    /// Begins with every node in its own part.
    pub fn new(earlier_nodes: Vec<NodeId>, new_nodes: Vec<NodeId>) -> Recast {
        let added = new_nodes.iter().filter(|node| !earlier_nodes.contains(node));
        let parts = earlier_nodes.iter().chain(added).map(|node| (*node, *node)).collect();
        Recast { parts, earlier_nodes, new_nodes, fixed: Vec::new() }
    }

    /// Returns the node that takes an earlier node's part.
    pub fn node(&self, earlier: NodeId) -> NodeId {
        self.parts.iter().find(|(own, _)| *own == earlier).map_or(earlier, |(_, new)| *new)
    }

    /// Gives the new run's leader the part of the earlier run's leader, by exchanging two parts.
    pub fn pair_leaders(&mut self, earlier: Option<NodeId>, new: Option<NodeId>) {
        let is_free = |index: &usize| !self.fixed.contains(&self.parts[*index].0);
        let one = self.parts.iter().position(|it| Some(it.0) == earlier).filter(is_free);
        let other = self.parts.iter().position(|it| Some(it.1) == new).filter(is_free);
        if let Some((one, other)) = one.zip(other) {
            (self.parts[one].1, self.parts[other].1) = (self.parts[other].1, self.parts[one].1);
        }
    }

    /// Returns the input that does the same in the new run.
    pub fn input(&mut self, mut input: Input) -> Input {
        let is_fault = input.is_fault();
        let nodes = match &mut input {
            Input::Partition(groups) => return Input::Partition(self.groups(groups)),
            Input::Command(node, text) => {
                let word =
                    |word: &str| word.parse().map_or(word.into(), |it| self.node(it).to_string());
                let words: Vec<String> = text.split(' ').map(word).collect();
                return Input::Command(self.node(*node), words.join(" "));
            }
            Input::Wipe(node) | Input::FireTimer(node, _) => {
                *node = self.node(*node);
                return input;
            }
            Input::Crash(node)
            | Input::Restart(node)
            | Input::Pause(node)
            | Input::Resume(node)
            | Input::Slow(node, _)
            | Input::SlowDisk(node, _)
            | Input::Skew(node, _)
            | Input::Fault(node, _) => vec![node],
            Input::Cut(from, to) | Input::Heal(from, to) | Input::Link(from, to, _) => {
                vec![from, to]
            }
            Input::HealAll
            | Input::Drop(_)
            | Input::Duplicate(_)
            | Input::Delay(..)
            | Input::Hurry(_)
            | Input::Corrupt(_)
            | Input::Set(..) => Vec::new(),
        };

        for node in nodes {
            if is_fault {
                self.fixed.push(*node);
            } else if let Some(index) = self.fixed.iter().position(|it| it == node) {
                self.fixed.swap_remove(index);
            }
            *node = self.node(*node);
        }
        input
    }

    /// Maps a partition. An added node joins the group with the most nodes of its kind, because a node in no group
    /// would keep its links to both sides.
    fn groups(&self, earlier: &[Vec<NodeId>]) -> Vec<Vec<NodeId>> {
        let map = |group: &Vec<NodeId>| {
            group.iter().map(|it| self.node(*it)).filter(|it| self.new_nodes.contains(it)).collect()
        };
        let mut groups: Vec<Vec<NodeId>> = earlier.iter().map(map).collect();

        for (_, added) in self
            .parts
            .iter()
            .filter(|(own, new)| !self.earlier_nodes.contains(own) && self.new_nodes.contains(new))
        {
            let peers =
                |group: &[NodeId]| group.iter().filter(|it| is_same_kind(**it, *added)).count();
            let largest = groups.iter_mut().max_by_key(|group| peers(group));
            largest
                .filter(|group| peers(group) > 0)
                .into_iter()
                .for_each(|group| group.push(*added));
        }

        groups.retain(|group| !group.is_empty());
        // Without two sides, the earlier partition is kept, so that the reason for its rejection names a missing node.
        if groups.len() < 2 { earlier.to_vec() } else { groups }
    }
}

/// Returns whether two nodes are both servers, both clients, or replicas of one named node.
fn is_same_kind(one: NodeId, other: NodeId) -> bool {
    if one.is_named() || other.is_named() {
        one.group() == other.group()
    } else {
        one.letter() == other.letter()
    }
}
