//! The lab's error: which servers or database it is about, and its words.

use faultline_sim::{Condition, Input, NodeId, Phrase, Time, World, phrase};

use super::HealthSpec;
use super::ground_truth::{ServerProblem, is_database_available, server_problem};
use crate::protocol::node::{BALANCER, DATABASE, Node};

impl HealthSpec {
    pub(super) fn describe_error(&self, world: &World<Node>) -> Option<Phrase> {
        let mut problems = self.erroneous_servers(world).into_iter();
        let unwell = problems.next().map(|(node, problem)| match problems.next() {
            None => problem.describe(node),
            Some((_, ServerProblem::Starting)) if problem == ServerProblem::Starting => {
                phrase!("several servers are starting")
            }
            Some(_) if self.servers.iter().all(|it| world.is_cut(BALANCER, it.node)) => {
                phrase!("the balancer reaches no server")
            }
            Some(_) => phrase!("several servers are unavailable"),
        });

        unwell.or_else(|| {
            (!is_database_available(world)).then(|| match world.condition(DATABASE) {
                Some(Condition::Up) => phrase!("the database refuses connections"),
                Some(Condition::Paused) => phrase!("the database is paused"),
                Some(Condition::Down) | None => phrase!("the database has crashed"),
            })
        })
    }

    pub(super) fn describe_unreachable_database(&self, world: &World<Node>) -> Option<Phrase> {
        let is_cut_off =
            |node: &NodeId| world.is_cut(*node, DATABASE) || world.is_cut(DATABASE, *node);
        let node = self.servers.iter().map(|it| it.node).find(is_cut_off)?;
        Some(phrase!("{node} cannot reach the database"))
    }

    /// Returns the servers that the lab's error is about.
    fn erroneous_servers(&self, world: &World<Node>) -> Vec<(NodeId, ServerProblem)> {
        let is_first_start = world.now() <= Time::ZERO + world.config().start;
        // A server that is merely starting must not hide the failure of the database.
        let counts_starts = !is_first_start && is_database_available(world);
        let mut servers: Vec<_> = self
            .servers
            .iter()
            .filter_map(|it| Some((it.node, server_problem(world, it.node)?)))
            .filter(|(_, problem)| counts_starts || *problem != ServerProblem::Starting)
            .collect();
        if servers.is_empty() {
            return servers;
        }

        let faults: Vec<_> = world.ledger().present_inputs().collect();
        // While the database is unavailable, only a later fault of a server is a new error.
        servers.retain(|(node, _)| {
            is_database_available(world)
                || latest_fault_at(&faults, *node) > latest_fault_at(&faults, DATABASE)
        });
        // The ledger records the error as the effect of the latest fault alone.
        let latest = servers.iter().filter_map(|it| latest_fault_at(&faults, it.0)).max();
        servers.retain(|it| latest_fault_at(&faults, it.0) == latest);
        servers
    }
}

/// Returns when the latest present fault of a node began. A cut counts only if it parts the node from the balancer.
fn latest_fault_at(faults: &[(Time, &Input)], node: NodeId) -> Option<Time> {
    let hits_node = |fault: &Input| match fault {
        Input::Cut(..) => fault.cuts(node, BALANCER) || fault.cuts(BALANCER, node),
        Input::Partition(groups) => {
            groups.iter().any(|it| it.contains(&node) && !it.contains(&BALANCER))
        }
        _ => fault.nodes().contains(&node) && !fault.nodes().contains(&BALANCER),
    };
    faults.iter().filter(|(_, input)| hits_node(input)).map(|(time, _)| *time).max()
}
