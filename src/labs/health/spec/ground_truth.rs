//! Reads the true state of the servers, and the checker's verdicts, from the world.

use crate::protocol::node::{BALANCER, DATABASE, Node};
use crate::protocol::server::ProcessState;
use faultline_sim::{Condition, NodeId, Phrase, Span, World, msg, phrase};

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
        | Node::OptionalService(_) => None,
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
        | Node::OptionalService(_) => None,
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

/// The reason why a server does not work, or why the balancer cannot reach it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerProblem {
    Starting,
    Zombie,
    Hung,
    Down,
    Paused,
    CutOff,
    /// The link from the server to the balancer is cut.
    Unheard,
    /// The link from the balancer to the server is cut.
    Unreachable,
    Slow,
}

impl ServerProblem {
    /// Returns a word or two for a table or the stage.
    pub fn label(self) -> &'static str {
        match self {
            ServerProblem::Starting => msg!("starting"),
            ServerProblem::Zombie => msg!("answers wrongly"),
            ServerProblem::Hung => msg!("hangs"),
            ServerProblem::Down => msg!("crashed"),
            ServerProblem::Paused => msg!("paused"),
            ServerProblem::CutOff => msg!("cut off"),
            ServerProblem::Unheard => msg!("cannot be heard"),
            ServerProblem::Unreachable => msg!("gets no checks"),
            ServerProblem::Slow => msg!("slow"),
        }
    }

    /// Returns a whole clause about `server`.
    pub(super) fn describe(self, server: NodeId) -> Phrase {
        match self {
            ServerProblem::Starting => phrase!("{server} is starting"),
            ServerProblem::Zombie => phrase!("{server} answers wrongly"),
            ServerProblem::Hung => phrase!("{server} hangs"),
            ServerProblem::Down => phrase!("{server} has crashed"),
            ServerProblem::Paused => phrase!("{server} is paused"),
            ServerProblem::CutOff => phrase!("{server} is cut off from the balancer"),
            ServerProblem::Unheard => phrase!("{server} cannot reach the balancer"),
            ServerProblem::Unreachable => phrase!("the balancer cannot reach {server}"),
            ServerProblem::Slow => phrase!("{server} is slow"),
        }
    }
}

/// Returns a server's problem, or `None` if its process works and is reachable.
pub(super) fn server_problem(world: &World<Node>, node: NodeId) -> Option<ServerProblem> {
    match world.condition(node) {
        Some(Condition::Down) | None => return Some(ServerProblem::Down),
        Some(Condition::Paused) => return Some(ServerProblem::Paused),
        Some(Condition::Up) => {}
    }

    if let Some(Node::Server(server)) = world.node(node) {
        match server.state {
            ProcessState::Starting => return Some(ServerProblem::Starting),
            ProcessState::Zombie => return Some(ServerProblem::Zombie),
            ProcessState::Hung => return Some(ServerProblem::Hung),
            ProcessState::Healthy => {}
        }
    }

    match (world.is_cut(node, BALANCER), world.is_cut(BALANCER, node)) {
        (true, true) => Some(ServerProblem::CutOff),
        (true, false) => Some(ServerProblem::Unheard),
        (false, true) => Some(ServerProblem::Unreachable),
        (false, false) => (!world.is_prompt(node)).then_some(ServerProblem::Slow),
    }
}
