//! The lab's own actions on a selected node.

use faultline_kit::QUIET;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, NodeId, World, tr};

use crate::protocol::node::Node;
use crate::protocol::printed::PrintedServer;

/// Returns the actions on a node. `value` is the next value to write.
pub(crate) fn verbs(world: &World<Node>, id: NodeId, value: u64) -> Vec<SuggestedAction> {
    let is_waiting = match world.node(id).filter(|_| world.condition(id) == Some(Condition::Up)) {
        Some(Node::Server(server) | Node::Printed(PrintedServer { server, .. })) => {
            !server.is_leader()
        }
        Some(Node::Client(_)) => false,
        _ => return Vec::new(),
    };

    let timeout = vec![Input::FireTimer(id, "election".into())];
    let timeout = is_waiting.then(|| SuggestedAction::new(tr!("Time out now"), timeout));
    let write = SuggestedAction::new(tr!("Write x = {value}"), write_inputs(world, id, value));
    timeout.into_iter().chain([write]).collect()
}

/// Returns the inputs that quiet the clients, and write a value. A write to a server is the request of a client that can
/// reach it, so that it counts like any other. Without such a client, the server is told directly.
fn write_inputs(world: &World<Node>, id: NodeId, value: u64) -> Vec<Input> {
    let clients = world.roster().all('c').iter().filter_map(|&client| match world.node(client) {
        Some(Node::Client(it))
            if world.condition(client) == Some(Condition::Up) && world.reaches(client, id) =>
        {
            Some((it.pending.is_some(), client))
        }
        _ => None,
    });
    let write = match clients.min().filter(|_| id.is_member()) {
        Some((_, client)) => Input::Command(client, format!("put x {value} at {id}")),
        None => Input::Command(id, format!("put x {value}")),
    };

    let config = world.config();
    let is_busy = config.load && config.clients > 0 && !config.is_quiet && !config.is_manual;
    [write].into_iter().chain(is_busy.then(|| Input::Set(QUIET.name.into(), 1))).collect()
}
