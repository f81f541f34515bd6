//! Invariants of leases and of the reads served under them (dissertation §6.4.1).

use crate::protocol::config::Reads;
use crate::protocol::node::{Node, Server};
use faultline_sim::{NodeId, World, phrase};

use super::{CheckResult, LEASE_READS_FRESH, ONE_LEASE, RaftSpec, node_index, violation};

impl RaftSpec {
    pub(super) fn check_leases(
        &mut self,
        id: NodeId,
        server: &Server,
        world: &World<Node>,
    ) -> CheckResult {
        if world.config().reads != Reads::Lease {
            return Ok(());
        }

        let seen = &mut self.servers[node_index(id)];
        let has_read = server.lease_read_count > seen.lease_read_count;
        seen.lease_read_count = server.lease_read_count;
        if has_read && server.last_applied < self.committed_log.last_index() {
            let applied = server.last_applied;
            let committed = self.committed_log.last_index();
            return violation(
                LEASE_READS_FRESH,
                phrase!(
                    "{id} answers a read as of entry {applied}, but entry {committed} is committed"
                ),
            );
        }

        if !holds_lease(id, server, world) {
            return Ok(());
        }

        let others = world.living().filter(|(other, _)| *other != id);
        let holders = others.filter_map(|(other, part)| Some((other, part.server()?)));
        match holders.into_iter().find(|(other, server)| holds_lease(*other, server, world)) {
            Some((other, _)) => violation(ONE_LEASE, phrase!("{id} and {other} both hold a lease")),
            None => Ok(()),
        }
    }
}

/// Returns whether a server's lease is still valid by its own clock.
fn holds_lease(id: NodeId, server: &Server, world: &World<Node>) -> bool {
    let until = server.lease_until();
    until.is_some_and(|until| world.clock(id).is_some_and(|now| now < until))
}
