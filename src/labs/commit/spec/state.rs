//! Reads the nodes' state from outside, as only the observer can.

use faultline_sim::{NodeId, World};

use crate::protocol::bank::{Account, Bank};
use crate::protocol::coordinator::Coordinator;
use crate::protocol::message::{BANKS, COORDINATOR};
use crate::protocol::node::{Durable, Node};

/// Returns the coordinator, unless it is down.
pub fn coordinator(world: &World<Node>) -> Option<&Coordinator> {
    if let Node::Coordinator(it) = world.node(COORDINATOR)? { Some(it) } else { None }
}

/// Returns a bank, unless it is down.
pub fn bank(world: &World<Node>, index: usize) -> Option<&Bank> {
    if let Node::Bank(it) = world.node(BANKS[index])? { Some(it) } else { None }
}

pub fn disk(world: &World<Node>, node: NodeId) -> Durable {
    world.durable(node).copied().unwrap_or_default()
}

/// Returns both accounts. That of a crashed bank is read from its disk.
pub fn accounts(world: &World<Node>) -> [Account; 2] {
    [0, 1].map(|index| {
        bank(world, index).map_or_else(|| disk(world, BANKS[index]).account(index), |it| it.account)
    })
}

pub fn total_money(world: &World<Node>) -> u64 {
    accounts(world).iter().map(|it| it.balance).sum()
}
