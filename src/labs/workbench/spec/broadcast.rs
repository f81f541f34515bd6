//! Checks reliable broadcast by what clients read.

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
const DELAY_MAX: Span = Span::from_secs(2);

/// How long a read counts as evidence of what a node lacks. The node may have caught up since.
const READ_AGE_MAX: Span = Span::from_secs(1);

#[derive(Clone, Default)]
pub struct BroadcastChecker {
    /// Every value that a client has sent.
    sent: Rc<BTreeSet<u64>>,
    /// The values that were acknowledged, with the time.
    acknowledged: SharedVec<(Time, u64)>,
    /// For each node that has been read, the time of its latest read and an overdue value that the answer lacked.
    missing: BTreeMap<NodeId, (Time, Option<u64>)>,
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
                _ = Rc::make_mut(&mut self.sent).insert(value)
            }
            (Operation::Broadcast(value), RequestProgress::Served) => {
                self.acknowledged.push((world.now(), value))
            }
            (Operation::Read, RequestProgress::Served) => {
                let mut read = BTreeSet::new();
                for item in client.answer.iter().flat_map(|answer| answer.items()).flatten() {
                    let problem = match item {
                        MontyObject::Int(value) if self.sent.contains(&(*value as u64)) => {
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
                    *time + DELAY_MAX <= request.sent_at && !read.contains(value)
                };
                let missing = self.acknowledged.iter().find(is_missing).map(|(_, value)| *value);
                self.missing.insert(request.to, (request.sent_at, missing));
            }
            _ => {}
        }
        Ok(())
    }

    /// Describes a node that lacks a value.
    pub fn describe_lagging_node(&self, world: &World<Node>) -> Option<String> {
        let lacks = |(node, _)| {
            let (read, value) = self.missing.get(&node)?;
            let value = value.filter(|_| world.now() <= *read + READ_AGE_MAX)?;
            Some(format!("{node} lacks the value {value}"))
        };
        live_computers(world).find_map(lacks)
    }

    pub fn is_delivered(&self, world: &World<Node>) -> bool {
        !self.acknowledged.is_empty()
            && live_computers(world).all(|(node, _)| self.missing.contains_key(&node))
            && self.describe_lagging_node(world).is_none()
    }
}
