//! What a replica has heard and said of each number, and what it keeps on its disk.

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_sim::NodeId;

use super::certificate::{Certificate, Checkpoint, NewView, ViewChange};
use super::message::{Account, Digest, Request, Vote};

/// At most so many checkpoints of one replica are remembered that are not stable yet.
const CHECKPOINTS_MAX: usize = 3;

/// All of it survives a crash. Otherwise a crash would make a liar of a replica: it would vote again, and differently.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Memory {
    pub view: u64,
    /// Whether it waits for the primary of this view, and takes part in no other.
    pub changing: bool,
    pub account: Account,
    /// The last number that is in the account.
    pub executed: u64,
    /// The last checkpoint that is proved. Its number is the low water mark.
    pub stable: Checkpoint,
    pub slots: BTreeMap<u64, Slot>,
    pub checkpoints: Vec<(NodeId, u64, Account)>,
    /// Requests that are not carried out yet, one of each client at the most.
    pub waiting: Vec<Request>,
    /// The last wish of each replica for another primary.
    pub wishes: BTreeMap<NodeId, Rc<ViewChange>>,
    /// What this view began with, for those that have missed it.
    pub new_view: Option<Rc<NewView>>,
}

/// All about one number.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Slot {
    /// What a primary has proposed last, and in which view.
    pub proposal: Option<(u64, Digest)>,
    pub prepares: Votes,
    pub commits: Votes,
    /// The newest proof that enough replicas have heard of the same request.
    pub prepared: Option<Certificate>,
    pub committed: Option<Digest>,
}

/// Votes for one number: the newest of each replica.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Votes(Vec<(NodeId, u64, Digest)>);

impl Votes {
    /// Adds a vote unless this replica has voted in this view already. With `twice` it is counted all the same.
    pub fn add(&mut self, from: NodeId, vote: Vote, twice: bool) -> bool {
        let own = self.0.iter().position(|(voter, ..)| *voter == from).filter(|_| !twice);
        match own {
            Some(place) if self.0[place].1 >= vote.view => return false,
            Some(place) => self.0[place] = (from, vote.view, vote.digest),
            None => self.0.push((from, vote.view, vote.digest)),
        }
        true
    }

    /// Whether nobody was counted twice.
    pub fn are_distinct(&self) -> bool {
        let mut votes = self.0.iter().enumerate();
        votes.all(|(place, (voter, ..))| self.0[..place].iter().all(|(other, ..)| other != voter))
    }

    /// Who has voted for this in this view.
    pub fn of(&self, view: u64, digest: Digest) -> Vec<NodeId> {
        let equal = self.0.iter().filter(|(_, in_view, it)| (*in_view, *it) == (view, digest));
        equal.map(|(voter, ..)| *voter).collect()
    }

    /// What so many have voted for in one view, if there is such a thing.
    pub fn decided(&self, quorum: usize) -> Option<Digest> {
        let mut all = self.0.iter();
        all.find(|(_, view, it)| self.of(*view, *it).len() >= quorum).map(|(.., it)| *it)
    }

    /// The votes in this view.
    pub fn in_view(&self, view: u64) -> impl Iterator<Item = (NodeId, Digest)> {
        let votes = self.0.iter().filter(move |(_, in_view, _)| *in_view == view);
        votes.map(|(voter, _, digest)| (*voter, *digest))
    }
}

impl Memory {
    /// The first number that has no proposal in this view and is not carried out.
    pub fn next_number(&self) -> u64 {
        let proposed = |slot: &Slot| slot.proposal.is_some_and(|(view, _)| view == self.view);
        let last = self.slots.iter().rev().find(|(_, slot)| proposed(slot));
        last.map_or(0, |(number, _)| *number).max(self.executed).max(self.stable.number) + 1
    }

    /// The number that this request has in this view.
    pub fn number_of(&self, request: Request) -> Option<u64> {
        let proposal = Some((self.view, Digest::Of(request)));
        self.slots.iter().find(|(_, slot)| slot.proposal == proposal).map(|(number, _)| *number)
    }

    /// Keeps a request until it is carried out. A client has one at a time.
    pub fn remember(&mut self, request: Request) {
        let newest = self.waiting.iter().position(|it| it.client == request.client);
        match newest {
            Some(place) if self.waiting[place].stamp < request.stamp => {
                self.waiting[place] = request;
            }
            Some(_) => {}
            None if self.account.last(request.client).stamp < request.stamp => {
                self.waiting.push(request);
            }
            None => {}
        }
    }

    /// Forgets the requests that are in the account.
    pub fn forget_done(&mut self) {
        let account = self.account;
        self.waiting.retain(|it| it.stamp > account.last(it.client).stamp);
    }

    /// Another request than this one that a client has truly signed: one that waits, if there is one.
    pub fn another(&self, digest: Digest) -> Option<Request> {
        let proposed = self.slots.values().rev().filter_map(|slot| match slot.proposal {
            Some((_, Digest::Of(request))) => Some(request),
            _ => None,
        });
        self.waiting.iter().copied().chain(proposed).find(|it| Digest::Of(*it) != digest)
    }

    /// Notes what another replica, or this one, had after a number; returns who had the same.
    pub fn compare(&mut self, from: NodeId, number: u64, account: Account) -> Vec<NodeId> {
        self.checkpoints.retain(|(node, other, _)| (*node, *other) != (from, number));
        let own = |(node, ..): &&(NodeId, u64, Account)| *node == from;
        if self.checkpoints.iter().filter(own).count() == CHECKPOINTS_MAX {
            let oldest = self.checkpoints.iter().position(|it| it.0 == from);
            self.checkpoints.remove(oldest.expect("there are several"));
        }
        self.checkpoints.push((from, number, account));
        let same = self.checkpoints.iter().filter(|it| (it.1, it.2) == (number, account));
        same.map(|(node, ..)| *node).collect()
    }
}
