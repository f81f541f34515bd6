//! Finds the nodes that send and receive calls right now. The meters cannot tell, because they cover past seconds.

use faultline_sim::{Condition, NodeId, World};

use crate::engine::{Node, Role};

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
        let sources = world
            .nodes()
            .filter(|(_, condition, node)| *condition == Condition::Up && has_own_work(node));
        let mut pending: Vec<NodeId> = sources.map(|(id, ..)| id).collect();
        let mut traffic = Traffic::default();
        while let Some(id) = pending.pop() {
            if traffic.senders.contains(&id) {
                continue;
            }
            traffic.senders.push(id);
            for route in world.node(id).into_iter().flat_map(|node| &node.base.caller.routes) {
                let in_rotation =
                    route.targets.iter().filter(|it| it.is_healthy || route.is_in_panic_mode());
                let reached = in_rotation.map(|it| it.node).filter(|to| world.reaches(id, *to));
                traffic.receivers.extend(reached.clone());
                pending.extend(reached);
            }
        }
        traffic
    }
}
