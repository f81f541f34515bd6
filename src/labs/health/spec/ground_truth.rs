//! Reads the true state of the servers, and the checker's verdicts, from the world.

use crate::node::{BALANCER, DATABASE, Node};
use crate::server::ProcessState;
use faultline_kit::detection::pairs;
use faultline_sim::{Condition, NodeId, Span, World};

/// Returns two verdicts of the balancer: whether the server is live, and whether the server is ready. The course's code
/// uses a single status for both verdicts.
pub(super) fn checker_verdicts(world: &World<Node>, node: NodeId) -> Option<[bool; 2]> {
    match world.node(BALANCER)? {
        Node::Balancer(balancer) => {
            let status = balancer.servers.iter().find(|status| status.node == node)?;
            Some([status.liveness.is_passing, status.readiness.is_passing])
        }
        Node::AsPrintedChecker(printed) => {
            let service = printed.services.iter().find(|service| service.node == node)?;
            Some([service.healthy != Some(false); 2])
        }
        Node::Server(_)
        | Node::Client(_)
        | Node::Operator(_)
        | Node::Database(_)
        | Node::OptionalService => None,
    }
}

/// Returns the servers that are out of rotation, or `None` if the balancer is down.
pub(super) fn servers_out_of_rotation(world: &World<Node>) -> Option<Vec<NodeId>> {
    match world.node(BALANCER)? {
        Node::Balancer(balancer) => {
            let out = balancer.servers.iter().filter(|status| status.out_of_rotation);
            Some(out.map(|status| status.node).collect())
        }
        Node::AsPrintedChecker(printed) => {
            let out = printed.services.iter().filter(|it| it.healthy == Some(false));
            Some(out.map(|service| service.node).collect())
        }
        Node::Server(_)
        | Node::Client(_)
        | Node::Operator(_)
        | Node::Database(_)
        | Node::OptionalService => None,
    }
}

/// Returns the settings that determine the detection bound.
pub(super) fn detection_settings(world: &World<Node>) -> (Span, u64) {
    (world.config().max_verdict_age(), world.config().down_after)
}

/// Returns whether a correct answer from the server could reach the checker now. The opposite direction, whether a
/// check can reach the server, is not considered.
pub(super) fn can_answer_checks(world: &World<Node>, node: NodeId) -> bool {
    let well =
        matches!(world.node(node), Some(Node::Server(it)) if it.state == ProcessState::Healthy);
    well && world.condition(node) == Some(Condition::Up) && !world.is_cut(node, BALANCER)
}

pub(super) fn is_database_available(world: &World<Node>) -> bool {
    let up = world.condition(DATABASE) == Some(Condition::Up);
    up && matches!(world.node(DATABASE), Some(Node::Database(it)) if !it.refuses_connections)
}

/// Describes a server's problem in a word or two, or returns `None` if its process works and is reachable.
pub(super) fn describe_server_problem(world: &World<Node>, node: NodeId) -> Option<&'static str> {
    if let (Some(Condition::Up), Some(Node::Server(server))) =
        (world.condition(node), world.node(node))
    {
        match server.state {
            ProcessState::Starting => return Some("starts"),
            ProcessState::Zombie => return Some("answers wrongly"),
            ProcessState::Hung => return Some("hangs"),
            ProcessState::Healthy => {}
        }
    }
    match pairs::truth(world, node, BALANCER) {
        "up" => None,
        word => Some(word),
    }
}
