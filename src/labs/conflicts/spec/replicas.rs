//! Follows the changes from replica to replica, and counts those that are lost.

use std::rc::Rc;

use faultline_sim::{NodeId, SharedVec, World};

use super::changes::Changes;
use crate::protocol::config::Policy;
use crate::protocol::node::{Msg, Node, Request, side_of};
use crate::protocol::replica::{Disk, Replica};
use crate::protocol::rules::Rule;
use crate::protocol::shop::{Answer, Cart, Item, Shop};
use crate::protocol::state::{Identity, State};

/// What a replica holds at one moment, and which changes have reached it.
#[derive(Clone, PartialEq)]
pub struct Snapshot {
    pub state: Rc<State>,
    pub value: Shop,
    pub changes: Rc<Changes>,
}

impl Snapshot {
    pub fn initial(policy: Policy) -> Snapshot {
        Snapshot {
            state: Rc::new(State::new(policy)),
            value: Shop::default(),
            changes: Rc::default(),
        }
    }

    pub fn is_damaged(&self) -> bool {
        self.value != self.changes.expected()
    }

    pub fn wrong_items(&self) -> Cart {
        self.value.cart.difference(self.changes.expected().cart)
    }

    /// Returns the wrong item to report. A missing item comes before one that should be gone.
    pub fn main_wrong_item(&self) -> Option<Item> {
        self.wrong_items().items().min_by_key(|item| self.value.cart.has(*item))
    }
}

#[derive(Clone)]
pub struct Replicas {
    pub now: [Snapshot; 2],
    /// The changes in each replica's saved revisions. A revision is listed only if they differ from the previous one's.
    revisions: [SharedVec<(u64, Rc<Changes>)>; 2],
    /// The identity under which each replica's changes are numbered, and the last number that it has used.
    last_numbers: [(Identity, u32); 2],
    /// The changes on which the answers that clients have received were based.
    pub confirmed: Rc<Changes>,
    /// Number of changes that reached a replica but were missing from its value.
    overwritten: u32,
    /// Number of confirmed changes of which no copy is left.
    erased: u32,
    /// Number of tickets that have really been sold.
    pub sales: u32,
}

/// Returns a replica's current state, which is on its disk while it is down.
pub fn disk_of(world: &World<Node>, id: NodeId) -> Option<&Disk> {
    match world.node(id) {
        Some(Node::Replica(replica)) => Some(&replica.disk),
        _ => world.durable(id)?.as_ref(),
    }
}

/// Returns the request that a replica executed in the last step, and its answer.
pub fn executed(world: &World<Node>) -> Option<(Request, Answer)> {
    let Node::Replica(replica) = world.node(world.last().node?)? else { return None };
    if world.fired().any(|rule| rule == Rule::Execute) { replica.last_executed } else { None }
}

impl Replicas {
    pub fn new(policy: Policy) -> Replicas {
        let now = [policy; 2].map(Snapshot::initial);
        Replicas {
            now,
            revisions: Default::default(),
            last_numbers: [((0, 0), 0), ((1, 0), 0)],
            confirmed: Rc::default(),
            overwritten: 0,
            erased: 0,
            sales: 0,
        }
    }

    pub fn observe(&mut self, id: NodeId, world: &World<Node>) {
        let side = side_of(id);
        let wrong_before = self.wrong_items();
        if let Some(Node::Replica(replica)) = world.node(id) {
            self.record_revision(side, replica, world);
        }

        self.now[side] = match disk_of(world, id) {
            Some(Disk { state, revision, .. }) => Snapshot {
                state: state.clone(),
                value: state.value(),
                changes: self.changes_in(side, *revision),
            },
            None => Snapshot::initial(world.config().policy),
        };

        let Snapshot { value, changes, .. } = &self.now[side];
        self.overwritten += (self.wrong_items() & !wrong_before).count_ones();
        self.overwritten = self.overwritten.max(changes.expected().sold.saturating_sub(value.sold));
        self.count_remaining_changes(world);
    }

    pub fn lost(&self) -> u32 {
        self.overwritten + self.erased
    }

    pub fn have_same_changes(&self) -> bool {
        self.now[0].changes.counts == self.now[1].changes.counts
    }

    pub fn have_same_value(&self) -> bool {
        self.now[0].value == self.now[1].value
    }

    pub fn have_converged(&self) -> bool {
        self.have_same_changes() && self.have_same_value()
    }

    /// Returns a replica that has received all changes of the other one.
    pub fn most_complete(&self) -> Option<&Snapshot> {
        self.now.iter().find(|it| {
            self.now.iter().all(|other| it.changes.counts.includes(&other.changes.counts))
        })
    }

    /// Returns the first side whose value contradicts the changes that have reached it.
    pub fn damaged_side(&self) -> Option<usize> {
        self.now.iter().position(Snapshot::is_damaged)
    }

    fn wrong_items(&self) -> u8 {
        self.now[0].wrong_items().0 | self.now[1].wrong_items().0
    }

    fn record_revision(&mut self, side: usize, replica: &Replica, world: &World<Node>) {
        let mut changes = Changes::clone(&self.now[side].changes);
        match (executed(world), world.fired().next()) {
            (Some((request, Answer::Done)), _) => {
                let step = world.last().index;
                let (mut identity, last_number) = self.last_numbers[side];
                // A crash or a wipe has undone a change, whose number must not be used again.
                if changes.counts.get(identity) < last_number {
                    identity = (side as u8, step);
                }
                changes.add(request, identity, step);
                self.last_numbers[side] = (identity, changes.counts.get(identity));
            }
            (_, Some(Rule::StartEmpty)) => changes = Changes::default(),
            (_, Some(Rule::KeepLargerStamp | Rule::KeepSiblings | Rule::UniteChanges)) => {
                changes = changes.union(&self.changes_in(1 - side, replica.last_merged));
            }
            _ => return,
        }

        if self.revisions[side].last().is_none_or(|(_, last)| **last != changes) {
            self.revisions[side].push((replica.disk.revision, Rc::new(changes)));
        }
    }

    fn changes_in(&self, side: usize, revision: u64) -> Rc<Changes> {
        let revisions = &self.revisions[side];
        let index = revisions.partition_point(|(it, _)| *it <= revision).checked_sub(1);
        index.map(|index| revisions[index].1.clone()).unwrap_or_default()
    }

    fn count_remaining_changes(&mut self, world: &World<Node>) {
        let mut remaining = self.now[0].changes.union(&self.now[1].changes);
        if !remaining.counts.includes(&self.confirmed.counts) {
            for (flight, msg) in world.flights() {
                if let Msg::State { revision, .. } = msg {
                    remaining = remaining.union(&self.changes_in(side_of(flight.from), *revision));
                }
            }
        }

        let all = remaining.union(&self.confirmed);
        self.erased = all.counts.total() - remaining.counts.total();
        self.sales = all.expected().sold;
    }
}
