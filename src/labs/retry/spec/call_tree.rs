//! Tracks the calls caused by a single request, so that the stage can draw them as a tree.

use std::rc::Rc;

use faultline_kit::path::{Arrivals, CallId, Msg, PathNode, Rule as PathRule};
use faultline_sim::stage::Look;
use faultline_sim::{NodeId, Span, Time, World};

use crate::protocol::config::DATABASE;
use crate::protocol::retrier::Retrier;
use crate::protocol::rules::Rule;

type RetryWorld = World<PathNode<Retrier>>;

/// Maximum number of calls in a layer. A tree that exceeds this limit is not drawn.
const MAX_CALLS_PER_LAYER: usize = 300;

/// A call that one layer has received.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Call {
    /// The index of the call in the previous layer that caused this one.
    pub parent: usize,
    /// Whether the call repeats an earlier attempt.
    pub is_retry: bool,
    pub look: Look,
}

/// The calls of the latest request. Only available while requests are sent manually, one at a time.
#[derive(Clone, Debug, Default)]
pub struct CallTree {
    /// The calls at each layer, beginning with the client.
    layers: Rc<Vec<Vec<(CallId, Call)>>>,
    /// The start and the length of the client's wait after each of its calls, up to the latest wait.
    waits: Vec<(Time, Span)>,
    /// How often the database has executed the request.
    executions: u32,
    /// The number of requests so far.
    request_count: u64,
    /// Whether the tree is unavailable, because requests have overlapped or there are too many calls.
    is_unavailable: bool,
}

/// A call from the client that the database has replied to.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attempt {
    pub reply: Look,
    /// The client's wait before its next call, or zero if it has not decided on one.
    pub wait: Span,
    /// The part of the wait that has passed.
    pub waited: Span,
}

/// Returns the client, the services and the database, in call order.
pub fn nodes_in_call_order(world: &RetryWorld) -> Vec<NodeId> {
    [&[NodeId::client(1)], world.roster().all('s'), &[DATABASE]].concat()
}

impl CallTree {
    /// Adds the calls and replies of the simulation's last step to the tree. `offered` is the total number of requests,
    /// and `waiting` is the number of requests that are still unanswered.
    pub fn observe(&mut self, world: &RetryWorld, offered: u64, waiting: u64) {
        self.is_unavailable |= waiting > 1 || world.config().arrivals != Arrivals::ByHand;
        if self.is_unavailable {
            return;
        }

        let nodes = nodes_in_call_order(world);
        if std::mem::replace(&mut self.request_count, offered) < offered {
            self.waits.clear();
            self.executions = 0;
            let request = (CallId(0), Call { parent: 0, is_retry: false, look: Look::Waits });
            self.layers = Rc::new(
                [vec![request]].into_iter().chain(vec![Vec::new(); nodes.len() - 1]).collect(),
            );
        }

        let Some(layer) =
            nodes.iter().position(|node| Some(*node) == world.last().node).filter(|_| offered > 0)
        else {
            return;
        };

        let executes =
            world.fired().any(|it| matches!(it, PathRule::Own(Rule::DoIt | Rule::DoTwice)));
        let layers = Rc::make_mut(&mut self.layers);
        for (_, msg) in world.last_sent() {
            match msg {
                Msg::Request(request) => {
                    let call = Call {
                        parent: layers[layer].len().saturating_sub(1),
                        is_retry: request.attempt > 1,
                        look: Look::Waits,
                    };
                    layers[layer + 1].push((request.call, call));
                    self.is_unavailable |= layers[layer + 1].len() > MAX_CALLS_PER_LAYER;
                }
                Msg::Reply(reply) => {
                    let look = if reply.outcome.is_good() { Look::Served } else { Look::Failed };
                    for (_, call) in layers[layer].iter_mut().filter(|(id, _)| *id == reply.call) {
                        call.look = look;
                        self.executions += u32::from(executes);
                    }
                }
            }
        }

        let calls = layers[1].len();
        if let Some(client) = world.node(nodes[0])
            && let Some(decision) = client.mech.last_decision
            && client.jobs.values().any(|job| job.note.retry_scheduled)
            && self.waits.len() < calls
        {
            // No wait precedes a hedged call.
            self.waits.resize(calls - 1, (world.now(), Span::ZERO));
            self.waits.push((world.now(), decision.delay));
        }

        if waiting == 0 {
            // A request that has ended no longer waits for a retry.
            self.waits.truncate(calls.saturating_sub(1));
            let is_served = layers[1].iter().any(|(_, call)| call.look == Look::Served);
            layers[0][0].1.look = if is_served { Look::Served } else { Look::Failed };
        }
    }

    /// Returns the calls of each layer, if the tree is available and leads through services to a single database.
    pub fn calls_by_layer(&self, world: &RetryWorld) -> Option<Vec<Vec<Call>>> {
        let config = world.config();
        let calls = |index: usize| {
            self.layers.get(index).into_iter().flatten().map(|(_, call)| *call).collect()
        };
        (!self.is_unavailable
            && config.arrivals == Arrivals::ByHand
            && config.layers > 0
            && !config.replica)
            .then(|| (0..usize::from(config.layers) + 2).map(calls).collect())
    }

    /// Returns the request's replies and waits, if it goes straight to a single database that has replied to every
    /// call, except perhaps the latest. Otherwise the list is empty.
    pub fn attempts(&self, world: &RetryWorld) -> Vec<Attempt> {
        let [_, calls] = self.layers.as_slice() else { return Vec::new() };
        let replied = calls.iter().take_while(|(_, call)| call.look != Look::Waits).count();
        if self.is_unavailable || world.config().replica || replied + 1 < calls.len() {
            return Vec::new();
        }

        let attempt = |index: usize| {
            let (start, wait) = self.waits.get(index).copied().unwrap_or_default();
            Attempt { reply: calls[index].1.look, wait, waited: world.now().since(start).min(wait) }
        };
        (0..replied).map(attempt).collect()
    }

    /// Returns how often the database has executed the request.
    pub fn executions(&self) -> u32 {
        self.executions
    }

    /// Returns whether requests have overlapped, or one has caused too many calls to draw.
    pub fn is_unavailable(&self) -> bool {
        self.is_unavailable
    }

    /// Returns the number of calls to the database, if the client and a service have both retried.
    pub fn multiplied_calls(&self) -> Option<usize> {
        let first = self.layers.get(1)?;
        let last = self.layers.last()?;
        let has_retry = |layer: &Vec<(CallId, Call)>| layer.iter().any(|(_, call)| call.is_retry);
        let multiplies = has_retry(first) && self.layers[2..].iter().any(has_retry);
        (!self.is_unavailable && multiplies && last.len() > first.len()).then_some(last.len())
    }
}
