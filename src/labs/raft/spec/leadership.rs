//! Tracks the current leader, and the time that the cluster spends without a leader.

use crate::protocol::log::Term;
use crate::protocol::node::{Node, ServerSet};
use faultline_sim::{Condition, NodeId, Service, Stopwatch, Time, World, msg};

use super::{ObservedServer, RaftSpec, RoleKind, live_servers, node_index, reaches_majority};

/// The cluster's leadership. It changes only when a server's role, term, leader or condition changes.
#[derive(Clone, Copy, Default)]
pub(super) struct Leadership {
    /// The live leader with the highest term.
    pub(super) leader: Option<NodeId>,
    /// Number of live servers that consider themselves the leader.
    pub(super) leader_count: u32,
    /// Whether a majority of all servers is alive and follows `leader`, counting the leader itself.
    pub(super) has_quorum: bool,
    /// The latest term that has had a leader, and the time of its election.
    pub(super) latest_election: Option<(Term, Time)>,
    /// Time without an agreed leader.
    pub(super) time_without_quorum: Stopwatch,
    /// Time since the first election in which no leader could exchange messages with a majority.
    pub(super) leaderless_time: Stopwatch,
    /// Whether a leader can exchange messages with a majority.
    pub(super) is_led: bool,
}

impl Leadership {
    pub(super) fn new(now: Time) -> Leadership {
        Leadership { time_without_quorum: Stopwatch::started_at(now), ..Leadership::default() }
    }
}

impl RaftSpec {
    pub(super) fn update_leadership(&mut self, world: &World<Node>) {
        let up = |seen: &&ObservedServer| world.condition(seen.id) == Some(Condition::Up);
        let leading = |seen: &&ObservedServer| up(seen) && seen.role == RoleKind::Leader;
        let leader = self.servers.iter().filter(leading).max_by_key(|seen| seen.term);
        let follows = |seen: &&ObservedServer| {
            up(seen) && leader.is_some_and(|l| seen.leader == Some(l.id) && seen.term == l.term)
        };

        let known = self.leadership.latest_election;
        let elected = leader.filter(|it| known.is_none_or(|(term, _)| term < it.term));
        let latest_election = elected.map(|it| (it.term, world.now())).or(known);

        let followers: ServerSet =
            self.servers.iter().filter(follows).map(|seen| seen.id).collect();
        let mut leadership = Leadership {
            leader: leader.map(|seen| seen.id),
            leader_count: self.servers.iter().filter(leading).count() as u32,
            has_quorum: leader.is_some_and(|leader| leader.members.is_quorum(followers)),
            latest_election,
            ..self.leadership
        };

        leadership.time_without_quorum.set_running(!leadership.has_quorum, world.now());
        self.leadership = leadership;
        self.update_leaderless_time(world);
    }

    /// Starts or stops the time without a leader. Call it after a change of the leadership or of the network.
    pub(super) fn update_leaderless_time(&mut self, world: &World<Node>) {
        let mut leaders = live_servers(world).filter(|(_, it)| it.is_leader());
        let is_led = leaders.any(|(id, it)| reaches_majority(world, id, it));
        self.leadership.is_led = is_led;
        let has_begun = self.leadership.latest_election.is_some();
        self.leadership.leaderless_time.set_running(has_begun && !is_led, world.now());
    }

    /// Returns whether a client may not have completed a whole request since the latest election.
    pub(crate) fn is_election_recent(&self, world: &World<Node>) -> bool {
        let config = world.config();
        let aftermath =
            config.client_timeout + config.think_time_range().end + config.client_timeout;
        self.leadership.latest_election.is_some_and(|(_, at)| world.now().since(at) <= aftermath)
    }

    /// Returns whether a fault has ended since the latest election.
    pub(crate) fn has_repair_since_election(&self, world: &World<Node>) -> bool {
        let election = self.leadership.latest_election.map(|(_, at)| at);
        world.ledger().faults().any(|it| it.ended > election)
    }

    pub(super) fn server_availability(&self, world: &World<Node>) -> Service {
        let leader = self.leadership.leader;
        let without = |seen: &&ObservedServer| {
            self.is_member(seen.id)
                && world.condition(seen.id) == Some(Condition::Up)
                && (leader.is_none() || seen.leader != leader)
        };
        let failing = self.servers.iter().filter(without).count() as u32;
        let total = self.servers.iter().filter(|seen| self.is_member(seen.id)).count() as u32;
        Service {
            users: msg!("servers"),
            failing,
            total,
            failed: !self.leadership.has_quorum,
            unmet_need: Some(msg!("servers lack a working leader")),
        }
    }

    pub(super) fn describe_server(&self, id: NodeId, world: &World<Node>) -> String {
        match world.condition(id) {
            Some(Condition::Down) => return format!("{id} is down"),
            Some(Condition::Paused) => return format!("{id} is paused"),
            Some(Condition::Up) | None => {}
        }

        let seen = &self.servers[node_index(id)];
        match seen.role {
            RoleKind::Leader => format!("{id} leads term {}", seen.term),
            RoleKind::PreCandidate => format!("{id} is a pre-candidate in term {}", seen.term),
            RoleKind::Candidate => format!("{id} is a candidate in term {}", seen.term),
            RoleKind::Follower => format!("{id} is a follower in term {}", seen.term),
        }
    }
}
