//! Checks reliable broadcast, using the values that clients read from the nodes.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use faultline_sim::{Broken, NodeId, SharedVec, Span, Time, World};
use monty_types::MontyObject;

use super::live_computers;
use super::workload::RequestProgress;
use crate::client::{Client, Operation};
use crate::message::format_truncated;
use crate::node::Node;

/// How long an acknowledged value may take to reach every node.
const MAX_DELIVERY_DELAY: Span = Span::from_secs(2);

/// How long a read counts as evidence that a node lacks a value. After this time, the node may have caught up.
const READ_AGE_MAX: Span = Span::from_secs(1);

#[derive(Clone, Default)]
pub struct BroadcastChecker {
    /// Every value that a client has sent.
    sent_values: Rc<BTreeSet<u64>>,
    /// The values whose broadcast was acknowledged, each with the time of the acknowledgement.
    acknowledged: SharedVec<(Time, u64)>,
    /// For each node that a client has read from: the time at which the latest answered read was sent, and a value that
    /// should have reached the node by then but was missing from the answer, if any.
    latest_reads: BTreeMap<NodeId, (Time, Option<u64>)>,
}

impl BroadcastChecker {
    pub fn observe(
        &mut self,
        client: &Client,
        progress: RequestProgress,
        world: &World<Node>,
    ) -> Result<(), Broken> {
        let Some(request) = client.request else { return Ok(()) };
        match (request.operation, progress) {
            (Operation::Broadcast(value), RequestProgress::Sent) => {
                _ = Rc::make_mut(&mut self.sent_values).insert(value)
            }
            (Operation::Broadcast(value), RequestProgress::Served) => {
                self.acknowledged.push((world.now(), value))
            }
            (Operation::Read, RequestProgress::Served) => {
                let mut read = BTreeSet::new();
                for item in client.answer.iter().flat_map(|answer| answer.items()).flatten() {
                    let problem = match item {
                        MontyObject::Int(value) if self.sent_values.contains(&(*value as u64)) => {
                            if read.insert(*value as u64) {
                                continue;
                            }
                            " twice"
                        }
                        _ => ", which no client has broadcast",
                    };
                    let why =
                        format!("{} returns {}{problem}", request.to, format_truncated(item, 40));
                    return Err(Broken { invariant: "valid-reads", why });
                }
                let is_missing = |(time, value): &&(Time, u64)| {
                    *time + MAX_DELIVERY_DELAY <= request.sent_at && !read.contains(value)
                };
                let missing = self.acknowledged.iter().find(is_missing).map(|(_, value)| *value);
                self.latest_reads.insert(request.to, (request.sent_at, missing));
            }
            _ => {}
        }
        Ok(())
    }

    /// Describes a node that lacks a value.
    pub fn describe_lagging_node(&self, world: &World<Node>) -> Option<String> {
        let lacks = |(node, _)| {
            let (read, value) = self.latest_reads.get(&node)?;
            let value = value.filter(|_| world.now() <= *read + READ_AGE_MAX)?;
            Some(format!("{node} lacks the value {value}"))
        };
        live_computers(world).find_map(lacks)
    }

    pub fn are_all_values_delivered(&self, world: &World<Node>) -> bool {
        !self.acknowledged.is_empty()
            && live_computers(world).all(|(node, _)| self.latest_reads.contains_key(&node))
            && self.describe_lagging_node(world).is_none()
    }
}
