//! Cluster configurations and their majorities (Raft §5.2, §6; dissertation §4).

use std::fmt;

use faultline_sim::{NodeId, Standing};

use super::log::{Index, Payload};
use super::node::{Server, ServerSet};
use super::text::QuorumSize;

/// A cluster configuration. A server uses the latest configuration in its log, whether or not that configuration is
/// committed (Raft §6).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Membership {
    /// Servers that vote and count towards a majority.
    pub voters: ServerSet,
    /// The previous voters, in a joint configuration. Decisions then need a majority of both sets (Raft §6).
    pub outgoing_voters: ServerSet,
    /// Servers that receive the log but do not vote (dissertation §4.2.1).
    pub learners: ServerSet,
}

impl Membership {
    /// Returns a configuration with only these voters.
    pub fn from_voters(voters: ServerSet) -> Membership {
        Membership { voters, ..Membership::default() }
    }

    /// Returns whether this is a joint configuration.
    pub fn is_joint(self) -> bool {
        !self.outgoing_voters.is_empty()
    }

    /// Returns all voters. In a joint configuration, these are both the old and the new voters.
    pub fn all_voters(self) -> ServerSet {
        self.voters.union(self.outgoing_voters)
    }

    /// Returns all servers that receive the log.
    pub fn all_members(self) -> ServerSet {
        self.all_voters().union(self.learners)
    }

    /// Returns a server's status in this configuration.
    pub fn standing(self, id: NodeId) -> Standing {
        match (self.voters.contains(id), self.outgoing_voters.contains(id)) {
            (true, true) => Standing::VotesInBoth,
            (true, false) if self.is_joint() => Standing::VotesInNew,
            (true, false) => Standing::Votes,
            (false, true) => Standing::VotesInOld,
            (false, false) if self.learners.contains(id) => Standing::Learns,
            (false, false) => Standing::Outside,
        }
    }

    /// Returns the size of the quorum for display, with both majorities of a joint configuration.
    pub(crate) fn describe_quorum(self) -> QuorumSize {
        QuorumSize(self)
    }

    /// Returns whether `set` contains a majority of all voters, alive or not. A joint configuration requires a majority
    /// of the old voters and a majority of the new voters.
    pub fn is_quorum(self, set: ServerSet) -> bool {
        let majority = |voters: ServerSet| set.intersection(voters).len() > voters.len() / 2;
        majority(self.voters) && (!self.is_joint() || majority(self.outgoing_voters))
    }

    /// Returns whether every quorum of this configuration intersects every quorum of `other` (dissertation §4.1).
    pub fn quorums_overlap(self, other: Membership) -> bool {
        // A joint configuration has two halves, the old and the new voters, and its quorums contain a majority of each
        // half. It is therefore enough that the majorities of one half overlap with the majorities of one half of the
        // other configuration.
        let halves = |it: Membership| {
            [it.voters, if it.is_joint() { it.outgoing_voters } else { it.voters }]
        };
        halves(self).iter().any(|a| halves(other).iter().any(|b| majorities_overlap(*a, *b)))
    }

    /// Returns the highest value that a majority has reached. `value_of` returns each voter's value.
    pub fn quorum_value<T: Copy + Ord>(self, value_of: impl Fn(NodeId) -> T) -> Option<T> {
        let new = majority_value(self.voters, &value_of)?;
        if self.is_joint() {
            Some(new.min(majority_value(self.outgoing_voters, &value_of)?))
        } else {
            Some(new)
        }
    }

    /// Returns the size of a majority. In a joint configuration, this refers to the new voters.
    pub fn majority_size(self) -> u32 {
        self.voters.len() / 2 + 1
    }
}

fn majority_value<T: Copy + Ord>(voters: ServerSet, value_of: &impl Fn(NodeId) -> T) -> Option<T> {
    // Insertion sort, in ascending order.
    let mut values = [None; ServerSet::MAX as usize];
    let mut count = 0;
    for voter in voters.iter() {
        let value = Some(value_of(voter));
        let mut at = count;
        while at > 0 && values[at - 1] > value {
            values[at] = values[at - 1];
            at -= 1;
        }
        values[at] = value;
        count += 1;
    }

    // The values are sorted in ascending order. The voters from this index upward form the smallest possible majority,
    // and all of them have reached the value at this index.
    values[count.checked_sub(1)? / 2]
}

/// Returns whether every majority of `a` shares a server with every majority of `b`.
fn majorities_overlap(a: ServerSet, b: ServerSet) -> bool {
    let common = a.intersection(b).len();
    // Count how many of the shared servers a majority of `set` must include, even if it includes every server that is
    // only in `set`.
    let of_common = |set: ServerSet| (set.len() / 2 + 1).saturating_sub(set.len() - common);
    of_common(a) + of_common(b) > common
}

impl Server {
    /// Returns the configuration in effect at `index`.
    pub(crate) fn members_at(&self, index: Index) -> Membership {
        self.latest_members_entry(index).1
    }

    /// Reloads the configuration from the log or the snapshot, for example after a truncation.
    pub(crate) fn reload_members(&mut self) {
        (self.members_index, self.members) = self.latest_members_entry(self.disk.log.last_index());
    }

    /// Adopts the configuration in a newly appended entry: "a server always uses the latest configuration in its log,
    /// regardless of whether the entry is committed" (§6).
    pub(crate) fn update_members(&mut self, index: Index, payload: Payload) {
        if let Payload::Members(members) = payload {
            self.members_index = index;
            self.members = members;
        }
    }

    /// Returns the latest configuration up to `index`, with the index of its entry.
    fn latest_members_entry(&self, index: Index) -> (Index, Membership) {
        let log = &self.disk.log;
        let mut at = index;
        while let Some(entry) = log.get(at) {
            if let Payload::Members(members) = entry.payload {
                return (at, members);
            }
            at = at.prev();
        }

        match &self.disk.snapshot {
            Some(snapshot) => (snapshot.last_included.index, snapshot.members),
            None => (Index(0), self.initial_members),
        }
    }

    /// Returns whether this server may start an election. Every voter may start an election. A removed server may also
    /// start an election until it knows that its removal is committed, because the cluster may still need that server
    /// (dissertation §4.2.2).
    pub(crate) fn may_campaign(&self, me: NodeId) -> bool {
        self.members.all_voters().contains(me)
            || self.members_index > self.commit_index
                && self.members_at(self.members_index.prev()).all_voters().contains(me)
    }
}

/// Formats a configuration as `n1, n2, n3` or `n1, n2 (before: n2, n3), learning: n4`.
impl fmt::Display for Membership {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.voters)?;
        if self.is_joint() {
            write!(f, " (before: {})", self.outgoing_voters)?;
        }
        if !self.learners.is_empty() {
            write!(f, ", learning: {}", self.learners)?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(numbers: &[u8]) -> ServerSet {
        numbers.iter().map(|number| NodeId::server(*number)).collect()
    }

    #[test]
    fn a_majority_is_more_than_half_of_all_voters() {
        let four = Membership::from_voters(set(&[1, 2, 3, 4]));
        assert!(!four.is_quorum(set(&[1, 2])) && four.is_quorum(set(&[1, 2, 3])));
        assert!(!four.is_quorum(set(&[1, 2, 5, 6])), "non-members do not count");
        assert_eq!(four.quorum_value(|id| 10 * id.number()), Some(20));
    }

    /// Adding or removing one server at a time is safe because the old and new majorities overlap (dissertation §4.1).
    /// Every quorum of a joint configuration contains a majority of the old voters and a majority of the new voters.
    #[test]
    fn quorums_overlap_when_configurations_differ_by_one_server() {
        let cluster = |numbers: &[u8]| Membership::from_voters(set(numbers));
        assert!(cluster(&[1, 2, 3, 4]).quorums_overlap(cluster(&[1, 2, 3])));
        assert!(cluster(&[1, 2, 3]).quorums_overlap(cluster(&[1, 2, 3, 4])));
        assert!(!cluster(&[1, 2, 3]).quorums_overlap(cluster(&[1, 2, 3, 4, 5])));

        let joint = Membership { outgoing_voters: set(&[1, 2, 3]), ..cluster(&[4, 5, 6]) };
        assert!(
            joint.quorums_overlap(cluster(&[1, 2, 3]))
                && joint.quorums_overlap(cluster(&[4, 5, 6]))
        );
        assert!(!joint.quorums_overlap(cluster(&[1, 5, 7])));
    }

    /// "Agreement (for elections and entry commitment) requires separate majorities from both the old and
    /// new configurations" (Raft §6).
    #[test]
    fn joint_quorum_requires_majorities_of_both_old_and_new_voters() {
        let joint = Membership {
            voters: set(&[3, 4, 5]),
            outgoing_voters: set(&[1, 2, 3]),
            learners: ServerSet::default(),
        };
        assert!(!joint.is_quorum(set(&[3, 4, 5])) && !joint.is_quorum(set(&[1, 2, 3])));
        assert!(joint.is_quorum(set(&[2, 3, 4])));
        assert_eq!(joint.quorum_value(|id| id.number()), Some(2));
    }
}
