//! The lab's error: which servers or database it is about, and its words.

use std::borrow::Cow;

use faultline_sim::{Condition, Input, NodeId, Time, World, tr};

use super::HealthSpec;
use super::ground_truth::{ServerProblem, is_database_available, server_problem};
use crate::protocol::node::{BALANCER, DATABASE, Node};

impl HealthSpec {
    pub(super) fn describe_error(&self, world: &World<Node>) -> Option<Cow<'static, str>> {
        let mut problems = self.erroneous_servers(world).into_iter();
        let unwell = problems.next().map(|(node, problem)| match problems.next() {
            None => problem.describe(node).into(),
            Some((_, ServerProblem::Starting)) if problem == ServerProblem::Starting => {
                tr!("several servers are starting").into()
            }
            Some(_) if self.servers.iter().all(|it| world.is_cut(BALANCER, it.node)) => {
                tr!("the balancer reaches no server").into()
            }
            Some(_) => tr!("several servers are unavailable").into(),
        });
        unwell.or_else(|| {
            (!is_database_available(world)).then(|| match world.condition(DATABASE) {
                Some(Condition::Up) => tr!("the database refuses connections").into(),
                Some(Condition::Paused) => tr!("the database is paused").into(),
                Some(Condition::Down) | None => tr!("the database has crashed").into(),
            })
        })
    }

    /// Returns the servers that the lab's error is about.
    fn erroneous_servers(&self, world: &World<Node>) -> Vec<(NodeId, ServerProblem)> {
        let is_first_start = world.now() <= Time::ZERO + world.config().start;
        // A server that is merely starting must not hide the failure of the database.
        let counts_starts = !is_first_start && is_database_available(world);
        // While the database is unavailable, only a later fault of a server is a new error.
        let is_news = |node| {
            is_database_available(world)
                || latest_fault_at(world, node) > latest_fault_at(world, DATABASE)
        };
        let mut servers: Vec<_> = self
            .servers
            .iter()
            .filter(|it| is_news(it.node))
            .filter_map(|it| Some((it.node, server_problem(world, it.node)?)))
            .filter(|(_, problem)| counts_starts || *problem != ServerProblem::Starting)
            .collect();
        // The chain shows the error as the effect of the latest fault alone.
        let latest = servers.iter().filter_map(|it| latest_fault_at(world, it.0)).max();
        servers.retain(|it| latest_fault_at(world, it.0) == latest);
        servers
    }
}

/// Returns when the latest present fault of a node began. A cut counts only if it parts the node from the balancer.
fn latest_fault_at(world: &World<Node>, node: NodeId) -> Option<Time> {
    let hits_node = |fault: &Input| match fault {
        Input::Cut(..) => fault.cuts(node, BALANCER) || fault.cuts(BALANCER, node),
        Input::Partition(groups) => {
            groups.iter().any(|it| it.contains(&node) && !it.contains(&BALANCER))
        }
        _ => fault.nodes().contains(&node) && !fault.nodes().contains(&BALANCER),
    };
    let faults = world.ledger().faults_from(hits_node).filter(|it| it.present);
    faults.map(|it| it.introduced().time).max()
}
