//! The changes that have reached a replica, and the value that they should give. This is independent of the policy.

use faultline_sim::{NodeId, StepIndex};

use crate::protocol::node::Request;
use crate::protocol::shop::{Cart, Command, Item, Shop};
use crate::protocol::state::{Counts, Identity};

#[derive(Clone, Copy, PartialEq)]
struct Addition {
    item: Item,
    /// The replica that executed it, and its position among that replica's changes.
    origin: (Identity, u32),
    /// The step and the client, except for the initial items.
    made: Option<(StepIndex, NodeId)>,
}

#[derive(Clone, PartialEq)]
pub struct Changes {
    /// How many of each replica's changes are included. Replicas exchange whole states, so there are no gaps.
    pub counts: Counts,
    sales: Counts,
    /// The additions that no later change to the same item had seen.
    additions: Vec<Addition>,
    /// The step and the client of each item's latest removal.
    removals: [Option<(StepIndex, NodeId)>; 4],
}

impl Default for Changes {
    fn default() -> Changes {
        let initial = |item| Addition { item, origin: Default::default(), made: None };
        let additions = Shop::default().cart.items().map(initial).collect();
        Changes {
            counts: Counts::default(),
            sales: Counts::default(),
            additions,
            removals: [None; 4],
        }
    }
}

impl Changes {
    pub fn add(
        &mut self,
        Request { client, command, .. }: Request,
        replica: Identity,
        step: StepIndex,
    ) {
        let origin = (replica, self.counts.increment(replica));
        let made = Some((step, client));
        self.additions.retain(|it| Some(it.item) != command.item());
        match command {
            Command::Add(item) => self.additions.push(Addition { item, origin, made }),
            Command::Remove(item) => self.removals[item as usize] = made,
            Command::Buy => _ = self.sales.increment(replica),
            Command::Read => {}
        }
    }

    pub fn union(&self, other: &Changes) -> Changes {
        let is_new = |it: &Addition, to: &Changes| to.counts.get(it.origin.0) < it.origin.1;
        let mut all = self.clone();
        all.additions.retain(|it| is_new(it, other) || other.additions.contains(it));
        all.additions.extend(other.additions.iter().filter(|it| is_new(it, self)));
        all.counts.combine(&other.counts, u32::max);
        all.sales.combine(&other.sales, u32::max);
        all.removals = std::array::from_fn(|item| self.removals[item].max(other.removals[item]));
        all
    }

    pub fn expected(&self) -> Shop {
        Shop { cart: Cart::of(self.additions.iter().map(|it| it.item)), sold: self.sales.total() }
    }

    /// Returns the client whose change decides whether an item belongs in the cart.
    pub fn author(&self, item: Item) -> Option<NodeId> {
        Some(self.latest_addition(item).or(self.removals[item as usize])?.1)
    }

    /// Returns an item that belongs in the cart although its latest change was a removal.
    pub fn survivor(&self) -> Option<Item> {
        self.expected()
            .cart
            .items()
            .find(|item| self.latest_addition(*item) < self.removals[*item as usize])
    }

    fn latest_addition(&self, item: Item) -> Option<(StepIndex, NodeId)> {
        self.additions.iter().filter(|it| it.item == item).filter_map(|it| it.made).max()
    }
}
