//! The facts that the conditions in `headlines.txt` ask for.

use faultline_sim::view::DeliveryOutcome;
use faultline_sim::{Condition, Fact, NodeId, World};

use super::{ObservedServer, RaftSpec, node_index};
use crate::protocol::message::Msg;
use crate::protocol::node::{Node, Role, ServerSet};

impl RaftSpec {
    pub(super) fn headline_fact(
        &self,
        name: &str,
        arguments: &[Fact],
        world: &World<Node>,
    ) -> Option<Fact> {
        let running = || self.servers.iter().filter(|it| is_up(world, it.id));
        let named = arguments.first().map_or(&[][..], Fact::nodes);
        let those = |test: &dyn Fn(&ObservedServer) -> bool| {
            let servers = running().filter(|it| named.contains(&it.id) && test(it));
            Fact::Nodes(servers.map(|it| it.id).collect())
        };

        Some(match (name, named) {
            ("latest-leader", []) => self.latest_leader().into(),
            ("highest-term", []) => self.servers.iter().map(|it| it.term.0).max()?.into(),
            ("highest-running-term", []) => running().map(|it| it.term.0).max()?.into(),
            ("recent-election", []) => self.is_election_recent(world).into(),
            ("asked-by", [id]) => {
                let Node::Client(client) = world.node(*id)? else { return None };
                client.pending.map(|it| it.server).into()
            }
            ("complete-logs", []) => self.complete_log_count(world).into(),
            ("voters", [id, ..]) => {
                Fact::Nodes(self.servers.get(node_index(*id))?.members.voters.iter().collect())
            }
            ("connected-voters", [id]) => {
                let voters = self.servers.get(node_index(*id))?.members.voters.iter();
                let is_cut = |peer: NodeId| world.is_cut(*id, peer) || world.is_cut(peer, *id);
                Fact::Nodes(voters.filter(|it| is_up(world, *it) && !is_cut(*it)).collect())
            }
            ("detected", [id]) => world.ledger().is_stop_detected(*id).into(),
            ("with-majority-among", _) => those(&|it| has_open_links_to_majority(world, it)),
            ("possible-winners-among", _) => those(&|it| self.is_possible_winner(world, it)),
            _ => return None,
        })
    }

    /// Returns the number of servers that have every committed entry.
    pub(crate) fn complete_log_count(&self, world: &World<Node>) -> usize {
        let last = self.committed_log.last_index();
        let committed = self.committed_log.fingerprint(last);
        let servers = world.nodes().filter_map(|(_, _, node)| node.server());
        servers.filter(|it| it.log().fingerprint(last) == committed).count()
    }

    /// Returns whether a majority has voted for the candidate or is undecided, judging by the replies in flight.
    fn is_possible_winner(&self, world: &World<Node>, candidate: &ObservedServer) -> bool {
        let server = |id| world.node(id).and_then(Node::server);
        let Some(&Role::Candidate { mut votes, .. }) = server(candidate.id).map(|it| &it.role)
        else {
            return false;
        };

        for (flight, message) in world.flights() {
            let arrives = flight.to == candidate.id && flight.fate == DeliveryOutcome::Travelling;
            if let Msg::RequestVoteReply(reply) = message
                && arrives
                && reply.granted
                && reply.term == candidate.term
            {
                votes.insert(flight.from);
            }
        }

        let is_undecided = |it: &&ObservedServer| {
            let has_no_vote = server(it.id).is_some_and(|it| it.disk.voted_for.is_none());
            is_up(world, it.id) && (it.term < candidate.term || has_no_vote)
        };
        let undecided = self.servers.iter().filter(is_undecided).map(|it| it.id).collect();
        candidate.members.is_quorum(votes.union(undecided))
    }
}

fn has_open_links_to_majority(world: &World<Node>, server: &ObservedServer) -> bool {
    let voters = server.members.all_voters();
    let is_lost = |peer: &NodeId| {
        !is_up(world, *peer) || world.is_cut(server.id, *peer) || world.is_cut(*peer, server.id)
    };
    let lost: ServerSet = voters.iter().filter(is_lost).collect();
    server.members.is_quorum(voters.without(lost))
}

fn is_up(world: &World<Node>, id: NodeId) -> bool {
    world.condition(id) == Some(Condition::Up)
}
