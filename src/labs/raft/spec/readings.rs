//! The lab's goals, selectors, metrics and facts.

use faultline_kit::readings_with_jobs;
use faultline_sim::view::DeliveryOutcome;
use faultline_sim::{Condition, NodeId, Span, World};

use super::{ObservedServer, RaftSpec, live_servers, node_index, reaches_majority};
use crate::protocol::message::Msg;
use crate::protocol::node::{Node, Role, Server, ServerSet};

readings_with_jobs! {
    |spec: &RaftSpec, world: &World<Node>|

    /// A live majority of all servers follows one live leader.
    goal "agreed" => spec.has_agreed_leader(),
    /// A live majority follows one live leader, which can exchange messages with a majority.
    goal "leader-has-majority" => {
        let mut leader = live_servers(world).filter(|(id, _)| Some(*id) == spec.leader());
        spec.has_agreed_leader() && leader.any(|(id, it)| reaches_majority(world, id, it))
    },
    /// Exactly one live server believes it is leader.
    goal "one-leader" => live_leaders(world).count() == 1,
    /// No live server believes it is leader.
    goal "no-leader" => live_leaders(world).count() == 0,
    /// Split brain: two or more live servers believe they are leader.
    goal "two-believe" => live_leaders(world).count() > 1,
    /// Two or more live candidates ask for votes in the highest term, which has no leader.
    goal "split-vote" => is_split_vote(world),
    /// All live servers are in the same term.
    goal "same-term" => have_same_term(world),
    /// In the last second no server started two elections within the shortest election timeout.
    goal "patient" => spec.last_premature_election_at.is_none_or(|at| world.now().since(at) > Span::from_secs(1)),
    /// The first leader of the run still leads its term.
    goal "first-leader" => live_leaders(world).any(|(id, it)| spec.leaders_by_term.get(0) == Some(&(it.term(), id))),
    /// All live servers of the cluster have the same log.
    goal "same-logs" => have_same_logs(spec, world),
    /// All live servers of the cluster have the same log and know that every entry is committed.
    goal "all-committed" => {
        let mut members = live_servers(world).filter(|(id, _)| spec.is_member(*id));
        have_same_logs(spec, world) && members.all(|(_, it)| it.commit_index == it.log().last_index())
    },
    /// No client is waiting for an answer.
    goal "nobody-waits" => !world.living().any(|(_, node)| matches!(node, Node::Client(it) if it.pending.is_some())),

    /// The live leader with the highest term.
    selector "leader" => spec.leader(),
    /// With split brain, the live leader with the lowest term.
    selector "old-leader" => {
        let oldest = live_leaders(world).min_by_key(|(_, it)| it.term());
        oldest.filter(|_| live_leaders(world).count() > 1).map(|(id, _)| id)
    },
    /// The first live follower.
    selector "follower" => live_followers(world).next(),
    /// The second live follower.
    selector "other-follower" => live_followers(world).nth(1),
    /// The live candidate with the highest term.
    selector "candidate" => {
        let candidates = live_servers(world).filter(|(_, it)| matches!(it.role, Role::Candidate { .. }));
        candidates.max_by_key(|(_, it)| it.term()).map(|(id, _)| id)
    },
    /// The live server with the lowest number.
    selector "lowest-live" => live_servers(world).next().map(|(id, _)| id),
    /// The live server with the highest number.
    selector "highest-live" => live_servers(world).last().map(|(id, _)| id),
    /// The live server with the shortest log, or the first of several.
    selector "behind" => live_servers(world).min_by_key(|(_, it)| it.log().last_index()).map(|(id, _)| id),

    // At most four metrics are shown, and a job has two or three of its own.
    /// The elections that servers have started.
    metric count "elections" in "elections" if world.config().jobs.job != Some(Job::Primary) => spec.election_count,
    /// The time during which no majority followed a live leader, including the start.
    metric time "time without leader" => spec.leadership.time_without_quorum.total(world.now()),
    /// The clients' requests that have been answered.
    metric count "requests answered" in "requests" if world.config().jobs.job.is_none() => spec.requests_answered,
    /// The messages that have been sent.
    metric count "messages" in "messages" if world.config().jobs.job.is_none() => world.messages_sent(),

    /// The time since the first election in which no leader could exchange messages with a majority.
    fact time "time without a leader" => spec.leadership.leaderless_time.total(world.now()),
    /// The leader of the highest term that has had one, whether or not it still leads.
    fact nodes "latest-leader" => spec.latest_leader(),
    /// The highest term of any server.
    fact count "highest-term" => spec.servers.iter().map(|it| it.term.0).max()?,
    /// The highest term of any live server.
    fact count "highest-running-term" => {
        spec.servers.iter().filter(|it| is_up(world, it.id)).map(|it| it.term.0).max()?
    },
    /// A client may not have completed a whole request since the latest election.
    fact flag "recent-election" => spec.is_election_recent(world),
    /// The server for whose answer this client waits.
    fact nodes "asked-by"(client: NodeId) => {
        let Node::Client(client) = world.node(client)? else { return None };
        client.pending.map(|it| it.server)
    },
    /// The servers that have every committed entry.
    fact count "complete-logs" => spec.complete_log_count(world),
    /// The voters in the configuration of the first of these servers.
    fact nodes "voters"(servers: &[NodeId]) => spec.servers.get(node_index(*servers.first()?))?.members.voters.iter(),
    /// The live voters in this server's configuration whose links to it are not cut.
    fact nodes "connected-voters"(server: NodeId) => {
        spec.servers.get(node_index(server))?.members.voters.iter().filter(|it| is_linked(world, server, *it))
    },
    /// The crash or pause of this node has been detected.
    fact flag "stop-detected"(node: NodeId) => world.ledger().is_stop_detected(node),
    /// Each of the servers that is live, and has uncut links to a live majority.
    fact nodes "with-majority-among"(servers: &[NodeId]) => {
        spec.live_among(servers, world, |it| has_open_links_to_majority(world, it))
    },
    /// Each of the servers that is a live candidate, and can still win its election.
    fact nodes "possible-winners-among"(servers: &[NodeId]) => {
        spec.live_among(servers, world, |it| spec.is_possible_winner(world, it))
    },
}

impl RaftSpec {
    /// Returns the number of servers that have every committed entry.
    pub(crate) fn complete_log_count(&self, world: &World<Node>) -> usize {
        let last = self.committed_log.last_index();
        let committed = self.committed_log.fingerprint(last);
        let servers = world.nodes().filter_map(|(_, _, node)| node.server());
        servers.filter(|it| it.log().fingerprint(last) == committed).count()
    }

    fn live_among(
        &self,
        ids: &[NodeId],
        world: &World<Node>,
        test: impl Fn(&ObservedServer) -> bool,
    ) -> Vec<NodeId> {
        let live = self.servers.iter().filter(|it| ids.contains(&it.id) && is_up(world, it.id));
        live.filter(|it| test(it)).map(|it| it.id).collect()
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

fn live_leaders(world: &World<Node>) -> impl Iterator<Item = (NodeId, &Server)> {
    live_servers(world).filter(|(_, server)| server.is_leader())
}

fn live_followers(world: &World<Node>) -> impl Iterator<Item = NodeId> {
    live_servers(world).filter(|(_, server)| server.role == Role::Follower).map(|(id, _)| id)
}

fn is_split_vote(world: &World<Node>) -> bool {
    let Some(term) = live_servers(world).map(|(_, server)| server.term()).max() else {
        return false;
    };
    let of_term = || live_servers(world).filter(|(_, server)| server.term() == term);
    let candidate = |server: &Server| matches!(server.role, Role::Candidate { .. });
    of_term().filter(|(_, server)| candidate(server)).count() > 1
        && !of_term().any(|(_, server)| server.is_leader())
}

fn have_same_term(world: &World<Node>) -> bool {
    let mut terms = live_servers(world).map(|(_, server)| server.term());
    let Some(first) = terms.next() else { return true };
    terms.all(|term| term == first)
}

fn have_same_logs(spec: &RaftSpec, world: &World<Node>) -> bool {
    let members = live_servers(world).filter(|(id, _)| spec.is_member(*id));
    let mut logs = members.map(|(_, server)| server.log());
    let Some(first) = logs.next() else { return true };
    logs.all(|log| log == first)
}

fn has_open_links_to_majority(world: &World<Node>, server: &ObservedServer) -> bool {
    let linked: ServerSet =
        server.members.all_voters().iter().filter(|it| is_linked(world, server.id, *it)).collect();
    server.members.is_quorum(linked)
}

/// Returns whether `peer` is up, and its link to `server` is cut in neither direction.
fn is_linked(world: &World<Node>, server: NodeId, peer: NodeId) -> bool {
    is_up(world, peer) && !world.is_cut(server, peer) && !world.is_cut(peer, server)
}

fn is_up(world: &World<Node>, id: NodeId) -> bool {
    world.condition(id) == Some(Condition::Up)
}
