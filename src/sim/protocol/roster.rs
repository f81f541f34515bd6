//! The list of nodes in a world.

use crate::id::NodeId;

/// The list of nodes in a world, shared by all of its snapshots.
#[derive(Clone, Debug)]
pub struct Roster {
    /// All nodes in slot order: grouped by letter in the order given to `new`, then sorted by number.
    ids: Vec<NodeId>,
    /// For each letter, the index of its first node in `ids` and the number of its nodes.
    ranges_by_letter: [(usize, usize); 26],
    /// For each node, the other nodes with the same letter.
    pub(super) peers: Vec<Vec<NodeId>>,
    /// Whether a node's slot does not follow from its number.
    has_gaps: bool,
}

impl Roster {
    /// Creates a roster from the number of nodes of each letter, such as `[('n', 5), ('c', 2)]`. Panics if a letter
    /// appears twice.
    pub fn new(kinds: &[(char, u8)]) -> Roster {
        let mut ids = Vec::new();
        let mut ranges = [(0, 0); 26];
        for &(letter, count) in kinds {
            let range = &mut ranges[letter_index(letter)];
            assert_eq!(range.1, 0, "the letter {letter} is named twice");
            *range = (ids.len(), usize::from(count));
            ids.extend((1..=count).map(|number| NodeId::new(letter, number)));
        }

        let peers = ids
            .iter()
            .map(|me: &NodeId| {
                let same = |id: &&NodeId| id.letter() == me.letter() && *id != me;
                ids.iter().filter(same).copied().collect()
            })
            .collect();
        Roster { ids, ranges_by_letter: ranges, peers, has_gaps: false }
    }

    /// Removes a node. The others keep their numbers, so that a lab can use the ids of another lab.
    pub fn without(mut self, id: NodeId) -> Roster {
        let Some(slot) = self.slot(id) else { return self };
        self.ids.remove(slot);
        self.peers.remove(slot);
        for peers in &mut self.peers {
            peers.retain(|peer| *peer != id);
        }

        for (start, count) in &mut self.ranges_by_letter {
            *count -= usize::from((*start..*start + *count).contains(&slot));
            *start -= usize::from(*start > slot);
        }
        Roster { has_gaps: true, ..self }
    }

    /// Creates a roster of [named](NodeId::named) nodes, in this order. They have no peers.
    pub fn named(ids: Vec<NodeId>) -> Roster {
        Roster {
            peers: vec![Vec::new(); ids.len()],
            ids,
            ranges_by_letter: [(0, 0); 26],
            has_gaps: false,
        }
    }

    /// Returns the nodes that an id [covers](NodeId::covers).
    pub fn members(&self, id: NodeId) -> Vec<NodeId> {
        self.ids.iter().copied().filter(|node| id.covers(*node)).collect()
    }

    /// Returns all nodes in slot order.
    pub fn ids(&self) -> &[NodeId] {
        &self.ids
    }

    /// Returns all nodes with this letter, sorted.
    pub fn all(&self, letter: char) -> &[NodeId] {
        let (start, count) = self.ranges_by_letter[letter_index(letter)];
        &self.ids[start..start + count]
    }

    /// Returns the node's slot, which is its index in `ids`, or `None` if it is not in this world.
    #[inline(always)]
    pub fn slot(&self, id: NodeId) -> Option<usize> {
        if id.is_named() || self.has_gaps {
            return self.ids.iter().position(|node| *node == id);
        }
        let (start, count) = self.ranges_by_letter[letter_index(id.letter())];
        let index = usize::from(id.number()) - 1;
        (index < count).then_some(start + index)
    }
}

fn letter_index(letter: char) -> usize {
    letter as usize - 'a' as usize
}
