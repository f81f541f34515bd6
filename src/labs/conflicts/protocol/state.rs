//! A replica's state under each policy, and how two states merge.

use std::collections::BTreeMap;

use faultline_sim::{Span, Time};

use super::config::Policy;
use super::shop::{Cart, Command, Item, Shop};
use super::variants::Flaw;

/// How long the mutation `expires-tombstones` remembers a removal.
const TOMBSTONE_LIFETIME: Span = Span::from_secs(3);
/// The count at which the mutation `adds-counts` stops growing.
const COUNT_MAX: u32 = 999;

/// A replica's number, and a nonce that distinguishes it from its predecessors.
pub type Identity = (u8, u64);

/// A counter for each replica: a version vector, or the sales of each replica.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Counts(pub BTreeMap<Identity, u32>);

impl Counts {
    pub fn get(&self, replica: Identity) -> u32 {
        self.0.get(&replica).copied().unwrap_or(0)
    }

    pub fn increment(&mut self, replica: Identity) -> u32 {
        *self.0.entry(replica).and_modify(|count| *count += 1).or_insert(1)
    }

    pub fn total(&self) -> u32 {
        self.0.values().sum()
    }

    pub fn includes(&self, other: &Counts) -> bool {
        other.0.iter().all(|(replica, count)| self.get(*replica) >= *count)
    }

    pub fn combine(&mut self, other: &Counts, with: fn(u32, u32) -> u32) {
        for (replica, count) in &other.0 {
            self.0.insert(*replica, with(self.get(*replica), *count));
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum State {
    /// The whole value, with the local time and the replica of its last write.
    Stamped((Time, Identity), Shop),
    /// The versions that no other version dominates, sorted.
    Siblings(Vec<(Counts, Shop)>),
    Crdt(Crdt),
}

/// An observed-remove set and a grow-only counter.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Crdt {
    /// The tag of every addition, with the time of its removal if it has a tombstone.
    pub tags: BTreeMap<(Item, Identity, u32), Option<Time>>,
    additions: Counts,
    pub sales: Counts,
}

impl State {
    pub fn new(policy: Policy) -> State {
        let shop = Shop::default();
        match policy {
            Policy::Refuse | Policy::LastWrite => State::Stamped((Time::ZERO, (0, 0)), shop),
            Policy::Siblings => State::Siblings(vec![(Counts::default(), shop)]),
            Policy::Crdt => {
                let mut crdt = Crdt::default();
                shop.cart
                    .items()
                    .for_each(|item| crdt.write(Command::Add(item), (Time::ZERO, (0, 0))));
                State::Crdt(crdt)
            }
        }
    }

    pub fn value(&self) -> Shop {
        match self {
            State::Stamped(_, shop) => *shop,
            State::Siblings(versions) => {
                versions.iter().map(|(_, shop)| *shop).reduce(Shop::union).unwrap_or_default()
            }
            State::Crdt(Crdt { tags, sales, .. }) => {
                let present = tags.iter().filter(|(_, removed)| removed.is_none());
                Shop { cart: Cart::of(present.map(|((item, ..), _)| *item)), sold: sales.total() }
            }
        }
    }

    /// Stores a change that turns the value into `result`.
    pub fn write(&mut self, command: Command, result: Shop, (now, me): (Time, Identity)) {
        match self {
            State::Stamped((time, writer), _) => {
                // Two writes of one replica never share a timestamp.
                let now = if *writer == me { now.max(*time + Span(1)) } else { now };
                self.merge(&State::Stamped((now, me), result), None);
            }
            State::Siblings(versions) => {
                let mut vector = Counts::default();
                versions.iter().for_each(|(other, _)| vector.combine(other, u32::max));
                vector.increment(me);
                *versions = vec![(vector, result)];
            }
            State::Crdt(crdt) => crdt.write(command, (now, me)),
        }
    }

    pub fn merge(&mut self, other: &State, flaw: Option<Flaw>) {
        match (self, other) {
            (State::Stamped(own, value), State::Stamped(stamp, shop)) => {
                let is_newer =
                    if flaw == Some(Flaw::NoTieBreak) { stamp.0 > own.0 } else { *stamp > *own };
                if is_newer {
                    *own = *stamp;
                    *value = *shop;
                }
            }
            (State::Siblings(own), State::Siblings(others)) => {
                for version in others {
                    if !own.iter().any(|(vector, _)| vector.includes(&version.0)) {
                        own.retain(|(vector, _)| !version.0.includes(vector));
                        own.insert(own.partition_point(|it| it < version), version.clone());
                    }
                }
            }
            (State::Crdt(own), State::Crdt(other)) => own.merge(other, flaw),
            _ => unreachable!("both replicas have the same policy"),
        }
    }

    pub fn version_count(&self) -> usize {
        if let State::Siblings(versions) = self { versions.len() } else { 1 }
    }

    pub fn expire_tombstones(&mut self, now: Time) {
        if let State::Crdt(crdt) = self {
            crdt.tags.retain(|_, removed| removed.is_none_or(|at| now < at + TOMBSTONE_LIFETIME));
        }
    }
}

impl Crdt {
    fn write(&mut self, command: Command, (now, me): (Time, Identity)) {
        match command {
            Command::Add(item) => {
                _ = self.tags.insert((item, me, self.additions.increment(me)), None)
            }
            Command::Remove(item) => {
                for (_, removed) in self.tags.iter_mut().filter(|(tag, _)| tag.0 == item) {
                    removed.get_or_insert(now);
                }
            }
            Command::Buy => _ = self.sales.increment(me),
            Command::Read => {}
        }
    }

    fn merge(&mut self, other: &Crdt, flaw: Option<Flaw>) {
        for (tag, removed) in &other.tags {
            let own = self.tags.entry(*tag).or_default();
            *own = (*own).max(*removed);
        }
        self.additions.combine(&other.additions, u32::max);

        match flaw {
            Some(Flaw::AddsCounts) => {
                self.sales.combine(&other.sales, |a, b| (a + b).min(COUNT_MAX))
            }
            _ => self.sales.combine(&other.sales, u32::max),
        }
    }
}
