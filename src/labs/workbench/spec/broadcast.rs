//! Checks reliable broadcast, using the values that clients read from the nodes.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use faultline_kit::words::format_list;
use faultline_sim::{Broken, NodeId, Phrase, SharedVec, Span, Time, World, phrase, tr, trn};
use monty_types::MontyObject;

use super::workload::RequestProgress;
use super::{live_computers, whole_ms};
use crate::protocol::client::{Client, Operation};
use crate::protocol::message::format_truncated;
use crate::protocol::node::Node;

/// How long an acknowledged value may take to reach every node.
const MAX_DELIVERY_DELAY: Span = Span::from_secs(2);

/// How long a read counts as evidence that a node lacks a value. After this time, the node may have caught up.
const READ_AGE_MAX: Span = Span::from_secs(1);

#[derive(Clone, Default)]
pub struct BroadcastChecker {
    /// Every value that a client has sent.
    sent_values: Rc<BTreeSet<u64>>,
    /// The values whose broadcast was acknowledged, each with the time and the node of the acknowledgement.
    acknowledged: SharedVec<(Time, NodeId, u64)>,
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
                self.acknowledged.push((world.now(), request.to, value))
            }
            (Operation::Read, RequestProgress::Served) => {
                let mut read = BTreeSet::new();
                for item in client.answer.iter().flat_map(|answer| answer.items()).flatten() {
                    let node = request.to;
                    let shown = || format_truncated(item, 40);
                    let why = match item {
                        MontyObject::Int(value) if self.sent_values.contains(&(*value as u64)) => {
                            if read.insert(*value as u64) {
                                continue;
                            }
                            phrase!("{node} returns {value} twice", value = shown())
                        }
                        _ => phrase!(
                            "{node} returns {value}, which no client has broadcast",
                            value = shown()
                        ),
                    };

                    return Err(Broken { invariant: "valid-reads", why });
                }

                let is_missing = |(time, _, value): &&(Time, NodeId, u64)| {
                    *time + MAX_DELIVERY_DELAY <= request.sent_at && !read.contains(value)
                };
                let missing = self.acknowledged.iter().find(is_missing).map(|(.., value)| *value);
                self.latest_reads.insert(request.to, (request.sent_at, missing));
            }
            _ => {}
        }
        Ok(())
    }

    /// Describes a node that lacks a value.
    pub fn describe_lagging_node(&self, world: &World<Node>) -> Option<Phrase> {
        let lacks = |(node, _)| {
            let (read, value) = self.latest_reads.get(&node)?;
            let is_evidence = value.is_some() && world.now() <= *read + READ_AGE_MAX;
            is_evidence.then(|| phrase!("{node} lacks a number"))
        };
        live_computers(world).find_map(lacks)
    }

    /// Explains why the goal `delivered` is unmet, by the oldest value that a node's latest read was missing.
    pub fn explain(&self, world: &World<Node>) -> Option<String> {
        let nodes = || live_computers(world).map(|(node, _)| node);
        let lacks = |node: &NodeId, value: u64| {
            self.latest_reads.get(node).is_some_and(|(_, missing)| *missing == Some(value))
        };

        let oldest =
            self.acknowledged.iter().find(|(.., value)| nodes().any(|it| lacks(&it, *value)));
        let Some((time, origin, value)) = oldest else {
            let unread: Vec<NodeId> =
                nodes().filter(|it| !self.latest_reads.contains_key(it)).collect();
            return Some(if unread.is_empty() {
                tr!("no node has acknowledged a broadcast").into()
            } else {
                trn!(
                    unread.len(),
                    "{nodes} has answered no read",
                    "{nodes} have answered no read",
                    nodes = format_list(&unread)
                )
            });
        };

        let lacking: Vec<NodeId> = nodes().filter(|it| lacks(it, *value)).collect();
        let nodes = format_list(&lacking);
        let time = whole_ms(*time);
        Some(trn!(
            lacking.len(),
            "{nodes} lacks the number {value}, which {origin} acknowledged at {time}",
            "{nodes} lack the number {value}, which {origin} acknowledged at {time}"
        ))
    }

    pub fn are_all_values_delivered(&self, world: &World<Node>) -> bool {
        !self.acknowledged.is_empty()
            && live_computers(world).all(|(node, _)| self.latest_reads.contains_key(&node))
            && self.describe_lagging_node(world).is_none()
    }
}
