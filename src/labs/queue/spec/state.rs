//! Reads the nodes' state from outside, as only the observer can.

use faultline_sim::{NodeId, World};

use crate::protocol::message::SHOP;
use crate::protocol::node::{Disk, Node};
use crate::protocol::worker::Job;

pub fn disk(world: &World<Node>, node: NodeId) -> &Disk {
    world.durable(node).expect("the roster is fixed")
}

/// Returns the job of a worker that is up or paused.
pub fn job(world: &World<Node>, worker: NodeId) -> Option<Job> {
    world.node(worker)?.job()
}

/// Returns the orders that the shop will publish, now or after a restart.
pub fn unpublished(world: &World<Node>) -> Vec<u64> {
    match world.node(SHOP) {
        Some(shop) => shop.rows().iter().map(|row| row.order).collect(),
        None => disk(world, SHOP).outbox.clone(),
    }
}
