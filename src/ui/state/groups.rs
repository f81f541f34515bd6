//! Groups of a partition that is being put together.

use std::collections::BTreeMap;

use faultline_sim::{Input, NodeId};

/// Groups of a partition that is being put together: a letter for each node.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Groups {
    /// The group of each node; [`Groups::BRIDGE`] is in none and keeps its links.
    of: BTreeMap<NodeId, u8>,
    /// Whether only what the first group would hear is cut.
    pub one_way: bool,
}

impl Groups {
    /// At most so many groups.
    pub const MAX: u8 = 3;
    /// In place of a group: the node is a bridge between all of them.
    pub const BRIDGE: u8 = Groups::MAX;

    pub fn new(members: impl Iterator<Item = (NodeId, u8)>) -> Groups {
        let mut groups = Groups::default();
        // One by one: to collect them at once would bring a sorting routine of its own.
        for (node, group) in members {
            groups.of.insert(node, group);
        }
        groups
    }

    pub fn letter(&self, node: NodeId) -> Option<char> {
        self.of.get(&node).map(|&group| match group {
            Groups::BRIDGE => '–',
            group => char::from(b'A' + group),
        })
    }

    /// Whether two nodes are in different groups.
    pub fn are_apart(&self, a: NodeId, b: NodeId) -> bool {
        let group = |node: NodeId| self.of.get(&node).filter(|&&group| group != Groups::BRIDGE);
        group(a).zip(group(b)).is_some_and(|(a, b)| a != b)
    }

    /// In words: `group A`, or `no group: reaches both sides`.
    pub fn words(&self, node: NodeId) -> Option<String> {
        self.letter(node).map(|letter| match letter {
            '–' => "no group: reaches both sides".to_string(),
            letter => format!("group {letter}"),
        })
    }

    /// Puts a node into the next group; one that was in none, as clients are, into the first.
    pub fn flip(&mut self, node: NodeId) {
        let next = self.of.get(&node).map_or(0, |group| (group + 1) % (Groups::MAX + 1));
        self.of.insert(node, next);
    }

    /// The inputs that cut between them; none while all are in one group.
    pub fn inputs(&self) -> Vec<Input> {
        let mut groups: Vec<Vec<NodeId>> = vec![Vec::new(); usize::from(Groups::MAX)];
        for (&node, &group) in &self.of {
            if let Some(members) = groups.get_mut(usize::from(group)) {
                members.push(node);
            }
        }
        groups.retain(|group| !group.is_empty());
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

/// What is done to the groups.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GroupEdit {
    /// Shows or hides the tool.
    Toggle,
    Flip(NodeId),
    Preset(Preset),
    /// Cuts both ways, or only what the first group would hear.
    OneWay,
    Apply,
}

/// A partition that is often wanted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Preset {
    /// The node in charge alone.
    Leader,
    /// The first nodes, fewer than half.
    Minority,
    /// Two halves.
    Halves,
    /// Two halves, and one node that still reaches both.
    Bridge,
    /// The node in charge is heard and hears nobody.
    Deaf,
}
