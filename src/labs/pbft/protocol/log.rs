//! A replica's persistent state: its log of proposals and votes, its checkpoints, and the account.

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_sim::NodeId;

use super::certificate::{Checkpoint, NewView, PreparedCertificate, ViewChange};
use super::message::{Account, Digest, Request, Vote};

/// Maximum number of unstable checkpoints stored for each replica.
const MAX_UNSTABLE_CHECKPOINTS: usize = 3;

/// A replica's state, all of which survives a crash. Otherwise a restarted replica could vote again, differently, and
/// would act like a liar.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ReplicaState {
    pub view: u64,
    /// Whether a view change is in progress: the replica has left the old view and waits for the primary of `view`.
    pub is_changing_view: bool,
    pub account: Account,
    /// Sequence number of the last executed request.
    pub last_executed: u64,
    /// The latest stable checkpoint. Its sequence number is the low water mark.
    pub stable_checkpoint: Checkpoint,
    pub slots: BTreeMap<u64, LogSlot>,
    pub unstable_checkpoints: Vec<(NodeId, u64, Account)>,
    /// Requests that are not executed yet, at most one per client.
    pub pending_requests: Vec<Request>,
    /// The latest VIEW-CHANGE from each replica.
    pub view_changes: BTreeMap<NodeId, Rc<ViewChange>>,
    /// The NEW-VIEW that started the latest view, stored for replicas that missed it.
    pub new_view: Option<Rc<NewView>>,
}

/// The log entry for one sequence number.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LogSlot {
    /// The primary's latest proposal, with its view.
    pub proposal: Option<(u64, Digest)>,
    pub prepares: Votes,
    pub commits: Votes,
    /// The latest certificate, which proves that a quorum has prepared the same request.
    pub prepared_certificate: Option<PreparedCertificate>,
    pub committed_digest: Option<Digest>,
}

/// Each replica's latest vote for one sequence number.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Votes(Vec<(NodeId, u64, Digest)>);

impl Votes {
    /// Adds a vote. Returns false, and ignores the vote, if the replica has already voted in this view or a later one.
    pub fn add(&mut self, from: NodeId, vote: Vote) -> bool {
        let own = self.0.iter().position(|(voter, ..)| *voter == from);
        match own {
            Some(index) if self.0[index].1 >= vote.view => return false,
            Some(index) => self.0[index] = (from, vote.view, vote.digest),
            None => self.0.push((from, vote.view, vote.digest)),
        }
        true
    }

    /// Like [`add`](Votes::add), but counts every vote. Only seeded bugs call it.
    pub fn add_unchecked(&mut self, from: NodeId, vote: Vote) -> bool {
        self.0.push((from, vote.view, vote.digest));
        true
    }

    /// Returns whether no replica was counted twice.
    pub fn has_distinct_voters(&self) -> bool {
        let mut votes = self.0.iter().enumerate();
        votes.all(|(index, (voter, ..))| self.0[..index].iter().all(|(other, ..)| other != voter))
    }

    /// Returns the replicas that voted for `digest` in `view`.
    pub fn voters_for(&self, view: u64, digest: Digest) -> Vec<NodeId> {
        let equal = self.0.iter().filter(|(_, in_view, it)| (*in_view, *it) == (view, digest));
        equal.map(|(voter, ..)| *voter).collect()
    }

    /// Returns the digest that has `quorum` votes in a single view, if any.
    pub fn quorum_digest(&self, quorum: usize) -> Option<Digest> {
        let mut all = self.0.iter();
        all.find(|(_, view, it)| self.voters_for(*view, *it).len() >= quorum).map(|(.., it)| *it)
    }

    /// Returns the votes cast in `view`.
    pub fn in_view(&self, view: u64) -> impl Iterator<Item = (NodeId, Digest)> {
        let votes = self.0.iter().filter(move |(_, in_view, _)| *in_view == view);
        votes.map(|(voter, _, digest)| (*voter, *digest))
    }
}

impl ReplicaState {
    /// Returns the next unused sequence number: above all proposals of this view and all executed requests.
    pub fn next_sequence(&self) -> u64 {
        let proposed = |slot: &LogSlot| slot.proposal.is_some_and(|(view, _)| view == self.view);
        let last = self.slots.iter().rev().find(|(_, slot)| proposed(slot));
        last.map_or(0, |(number, _)| *number)
            .max(self.last_executed)
            .max(self.stable_checkpoint.sequence)
            + 1
    }

    /// Returns the sequence number of `request` in this view, if it has one.
    pub fn sequence_of(&self, request: Request) -> Option<u64> {
        let proposal = Some((self.view, Digest::Request(request)));
        self.slots.iter().find(|(_, slot)| slot.proposal == proposal).map(|(number, _)| *number)
    }

    /// Stores a request until it is executed. Only the newest request of each client is stored.
    pub fn add_pending_request(&mut self, request: Request) {
        let newest = self.pending_requests.iter().position(|it| it.client == request.client);
        match newest {
            Some(index) if self.pending_requests[index].timestamp < request.timestamp => {
                self.pending_requests[index] = request;
            }
            Some(_) => {}
            None if self.account.last_reply(request.client).timestamp < request.timestamp => {
                self.pending_requests.push(request);
            }
            None => {}
        }
    }

    /// Removes executed requests from `pending_requests`.
    pub fn remove_executed_requests(&mut self) {
        let account = self.account;
        self.pending_requests.retain(|it| it.timestamp > account.last_reply(it.client).timestamp);
    }

    /// Returns a genuine client request whose digest is not `digest`. Pending requests are preferred to requests from
    /// the log.
    pub fn request_other_than(&self, digest: Digest) -> Option<Request> {
        let proposed = self.slots.values().rev().filter_map(|slot| match slot.proposal {
            Some((_, Digest::Request(request))) => Some(request),
            _ => None,
        });
        self.pending_requests
            .iter()
            .copied()
            .chain(proposed)
            .find(|it| Digest::Request(*it) != digest)
    }

    /// Records the state that `from` had after sequence number `number`. Returns all replicas that reported the same
    /// state.
    pub fn record_checkpoint(
        &mut self,
        from: NodeId,
        number: u64,
        account: Account,
    ) -> Vec<NodeId> {
        self.unstable_checkpoints.retain(|(node, other, _)| (*node, *other) != (from, number));
        let own = |(node, ..): &&(NodeId, u64, Account)| *node == from;
        if self.unstable_checkpoints.iter().filter(own).count() == MAX_UNSTABLE_CHECKPOINTS {
            let oldest = self.unstable_checkpoints.iter().position(|it| it.0 == from);
            self.unstable_checkpoints.remove(oldest.expect("the replica has stored checkpoints"));
        }
        self.unstable_checkpoints.push((from, number, account));
        let same = self.unstable_checkpoints.iter().filter(|it| (it.1, it.2) == (number, account));
        same.map(|(node, ..)| *node).collect()
    }
}
