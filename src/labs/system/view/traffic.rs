//! Finds the nodes that send and receive calls right now. The meters cannot tell, because they cover past seconds.

use faultline_sim::{Condition, NodeId, World};

use crate::protocol::{Node, Role};

/// The nodes that take part in the current traffic.
#[derive(Default)]
pub struct Traffic {
    /// The running nodes that have work, and so may make calls.
    pub senders: Vec<NodeId>,
    /// The running nodes that a sender can reach and has in rotation.
    pub receivers: Vec<NodeId>,
}

impl Traffic {
    /// Follows the calls from the users, and from nodes with a backlog, as far as they get.
    pub fn of(world: &World<Node>) -> Traffic {
        let has_own_work = |node: &Node| match &node.role {
            Role::Users(_) => true,
            Role::Server(server) => !server.waiting.is_empty(),
            Role::Queue(queue) => queue.backlog() > 0,
            Role::Balancer(_) | Role::Cache(_) => false,
        };

        let sources = world.nodes().filter(|(id, condition, node)| {
            *condition == Condition::Up && (has_own_work(node) || !world.is_prompt(*id))
        });
        let mut pending: Vec<NodeId> = sources.map(|(id, ..)| id).collect();

        let mut traffic = Traffic::default();
        while let Some(id) = pending.pop() {
            if traffic.senders.contains(&id) {
                continue;
            }
            traffic.senders.push(id);
            for route in world.node(id).into_iter().flat_map(|node| &node.base.caller.routes) {
                let reached = route.rotation.members().filter(|to| world.reaches(id, *to));
                traffic.receivers.extend(reached.clone());
                pending.extend(reached);
            }
        }
        traffic
    }

    /// Estimates the calls per second to a replica from its callers' meters, because a stopped replica measures nothing.
    pub fn rate_sent_to(&self, world: &World<Node>, replica: NodeId) -> u64 {
        let mut rate = 0;
        for &id in self.senders.iter().filter(|id| !world.is_cut(**id, replica)) {
            for route in world.node(id).into_iter().flat_map(|node| &node.base.caller.routes) {
                let used = route.rotation.members();
                if used.clone().any(|it| it == replica) {
                    let [last, current] = route.meter.recent(world.clock(id).unwrap_or_default());
                    rate += last.calls.max(current.calls) / used.count() as u64;
                }
            }
        }
        rate
    }
}
