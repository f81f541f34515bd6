//! The external observer of a run, which checks Raft's invariants after each step.
//!
//! The spec stores each server's state after its last step, every entry ever committed, and the leader of every term.
//! It checks only what a step has changed, so an ordinary step costs a few comparisons. Its size grows with the number
//! of requests, committed entries and terms, but clones share this data.

pub mod definitions;
mod history;
mod leadership;
mod leases;
mod readings;
pub mod role_transitions;
mod servers;
mod snapshots;

use std::rc::Rc;

use faultline_kit::jobs::JobMonitor;
use faultline_sim::linearizability::{self, OpId, RequestRecord};
use faultline_sim::practice::{Facts, Viewpoint};
use faultline_sim::stage::{Drawing, SuggestedAction};
use faultline_sim::view::SceneNode;
use faultline_sim::world::StepKind;
use faultline_sim::{
    Audience, Belief, Broken, Claim, Condition, FieldType, FieldTypes, NodeCaption, NodeId,
    Outcome, Panel, Phrase, RequestLog, Service, SharedVec, Span, Spec, Time, Value, World, msg,
    phrase,
};

use crate::protocol::kv::{Key, RequestStatus, Store};
use crate::protocol::log::{Index, Log, Payload, Term};
use crate::protocol::membership::Membership;
use crate::protocol::node::{Node, Role, Server};
use crate::protocol::printed::PrintedServer;
use crate::view::headlines;
use leadership::Leadership;
pub use readings::READINGS;

/// Observes a run and checks its invariants.
#[derive(Clone)]
pub struct RaftSpec {
    /// Last observed state of each server, in id order.
    pub servers: Vec<ObservedServer>,
    /// Last observed state of each client, in id order.
    pub clients: Vec<ObservedClient>,
    /// The leader of each term that had a leader, sorted by term.
    leaders_by_term: SharedVec<(Term, NodeId)>,
    /// Every entry ever committed, as stored by the first server to commit it.
    committed_log: Log,
    /// The highest index committed in each term, sorted by term.
    commit_index_by_term: SharedVec<(Term, Index)>,
    /// The configuration whose majority committed the last entry.
    committing_members: Membership,
    /// The configuration in effect at the last committed entry.
    pub committed_members: Membership,
    /// The state machine that results from applying `committed_log`, with each request applied once.
    reference_store: Store,
    /// Result of the last replay of committed entries, cached for checking snapshots: the last index replayed, the
    /// store at that index, and the cluster configuration if an entry has changed it.
    replay_cache: (Index, Store, Option<Membership>),
    /// History of the clients' operations, for the linearizability check.
    pub history: linearizability::Store<Key>,
    /// Table rows with the operations that violate linearizability, if any.
    pub linearizability_violation_rows: Rc<Vec<Vec<Value>>>,
    leadership: Leadership,
    /// Number of elections started.
    election_count: u64,
    /// The last time that a server started two elections less than the minimum election timeout apart.
    last_premature_election_at: Option<Time>,
    /// Number of commands that the user has given.
    command_count: u64,
    /// Number of requests answered.
    requests_answered: u64,
    /// Monitors the leader's optional job and checks the job's invariants.
    job_monitor: JobMonitor,
    /// Whether the last step gave a client a reply that violates linearizability.
    last_reply_violated_linearizability: bool,
}

/// A server's state after its last step.
#[derive(Clone)]
pub struct ObservedServer {
    pub id: NodeId,
    term: Term,
    role: RoleKind,
    leader: Option<NodeId>,
    pub log: Log,
    pub commit_index: Index,
    last_applied: Index,
    pub members: Membership,
    lease_read_count: u64,
    /// Time at which the server last started an election.
    campaigned_at: Option<Time>,
    pub last_discard: Option<Discard>,
}

/// The removal of conflicting entries from a log.
#[derive(Clone)]
pub struct Discard {
    pub time: Time,
    /// The log just before.
    pub log: Log,
    /// The first entry that was removed.
    pub first: Index,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RoleKind {
    Follower,
    PreCandidate,
    Candidate,
    Leader,
}

/// A client's state after its last step: its pending operation and the number of operations that it has completed.
#[derive(Clone, Copy, Default)]
pub struct ObservedClient {
    pending_op: Option<(OpId, Key, Time)>,
    completed_count: u64,
}

pub(super) type CheckResult = Result<(), Broken>;

fn violation(invariant: &'static str, why: Phrase) -> CheckResult {
    Err(Broken { invariant, why })
}

impl Spec<Node> for RaftSpec {
    const FIELD_TYPES: FieldTypes = &[
        ("last writer", FieldType::Nodes),
        ("last token", FieldType::Number),
        ("greatest token", FieldType::Number),
        ("token", FieldType::Number),
        ("task", FieldType::Number),
        ("leader", FieldType::Nodes),
        ("voted for", FieldType::Nodes),
        ("votes", FieldType::Nodes),
        ("of", FieldType::Nodes),
        ("waits for the vote of", FieldType::Nodes),
        ("waits for the answer of", FieldType::Nodes),
        ("asks", FieldType::Text),
        ("next to commit", FieldType::Text),
        ("last answer", FieldType::Text),
    ];

    fn new(world: &World<Node>) -> RaftSpec {
        let ids = world.roster();
        let seen = |&id: &NodeId| ObservedServer {
            id,
            term: Term(0),
            role: RoleKind::Follower,
            leader: None,
            log: Log::default(),
            commit_index: Index(0),
            last_applied: Index(0),
            members: Membership::from_voters(world.config().initial_voters()),
            lease_read_count: 0,
            campaigned_at: None,
            last_discard: None,
        };

        RaftSpec {
            servers: ids.all('n').iter().map(seen).collect(),
            clients: vec![ObservedClient::default(); ids.all('c').len()],
            leaders_by_term: SharedVec::default(),
            committed_log: Log::default(),
            commit_index_by_term: SharedVec::default(),
            committing_members: Membership::from_voters(world.config().initial_voters()),
            committed_members: Membership::from_voters(world.config().initial_voters()),
            reference_store: Store::default(),
            replay_cache: Default::default(),
            history: linearizability::Store::default(),
            linearizability_violation_rows: Rc::default(),
            leadership: Leadership::new(world.now()),
            election_count: 0,
            last_premature_election_at: None,
            command_count: 0,
            requests_answered: 0,
            job_monitor: JobMonitor::new(world),
            last_reply_violated_linearizability: false,
        }
    }

    fn observe(&mut self, world: &World<Node>) -> CheckResult {
        let verdict = self.check_step(world);
        self.last_reply_violated_linearizability =
            verdict.as_ref().is_err_and(|it| it.invariant == LINEARIZABLE);
        verdict.and(self.job_monitor.observe(world))
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        match self.leadership.leader_count {
            0 | 1 => {}
            2 => return Some(phrase!("split brain: two servers believe they are leader")),
            _ => return Some(phrase!("split brain: several servers believe they are leader")),
        }

        let unled = (!self.leadership.has_quorum).then(|| match self.leadership.leader {
            Some(_) => phrase!("too few follow the leader"),
            None => phrase!("no leader with a majority"),
        });
        unled.or_else(|| self.job_monitor.current_error(world))
    }

    /// A majority still follows a leader that has just been cut off, so there is no other error yet.
    fn latent_error(&self, _: &World<Node>) -> Option<Phrase> {
        (!self.leadership.is_led).then(|| phrase!("no leader with a majority"))
    }

    fn audience(&self, _: &World<Node>) -> Audience {
        match self.clients.len() + self.job_monitor.client_count() {
            0 => Audience::Dependents,
            count if self.job_monitor.client_count() > 0 => Audience::Clients("users", count),
            count => Audience::Clients("clients", count),
        }
    }

    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        match self.audience(world) {
            Audience::Dependents => log.sample(self.service(world), Outcome::Unanswered),
            _ => self.record_client_requests(world, log),
        }
        self.job_monitor.update_request_log(world, self.clients.len(), log);
    }

    fn service(&self, world: &World<Node>) -> Service {
        self.server_availability(world)
    }

    fn settle(&self, world: &World<Node>) -> Span {
        // Allow for the longer of two cases. The first is two elections, because the first vote may be split. The
        // second is one election plus a client's think time and timeout, because a client of the old leader notices the
        // failure only when its next request times out.
        let config = world.config();
        let election = config.election_timeout_range().end;
        let thinks = config.load && !self.clients.is_empty();
        let idle = if thinks { config.think_time_range().end } else { Span::ZERO };
        (election + election).max(election + idle + config.client_timeout)
    }

    fn is_damage(&self, invariant: &str) -> bool {
        [LEADER_COMPLETENESS, STATE_MACHINE_SAFETY, APPLIED_IS_IMMUTABLE, EXACTLY_ONCE]
            .contains(&invariant)
    }

    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        let believes = match world.node(node) {
            Some(Node::Server(server) | Node::Printed(PrintedServer { server, .. })) => {
                server.leader
            }
            Some(Node::Client(client)) => Some(client.leader),
            Some(Node::JobClient(job_client)) => Some(job_client.leader()),
            Some(Node::Storage(_)) | None => return Vec::new(),
        };

        let truth = self.leadership.leader;
        let note = match (believes, truth) {
            (None, None) => "nobody leads".into(),
            (None, Some(leader)) => format!("{leader} leads"),
            (Some(leader), _) => self.describe_server(leader, world),
        };

        vec![Belief {
            about: "leader",
            believes: believes.into(),
            truth: truth.into(),
            right: believes == truth,
            note,
        }]
    }

    fn standing(&self, world: &World<Node>, node: NodeId) -> Option<faultline_sim::Standing> {
        self.membership_status(node, world)
    }

    fn facts(view: &Viewpoint<Node>) -> Option<Facts> {
        crate::protocol::practice::facts(view)
    }

    fn panels(&self, world: &World<Node>) -> Vec<Panel> {
        self.cluster_wide_panels(world)
    }

    fn node_panels(&self, world: &World<Node>, node: NodeId) -> Vec<Panel> {
        // The course's code (the as-printed variant) stores nothing on disk, so it has no disk panel.
        let has_log = node.is_member() && !world.config().is_printed();
        let disk = if has_log && world.node(node).is_none() { world.durable(node) } else { None };
        disk.map(|disk| crate::protocol::fields::disk_panel(&disk.log)).into_iter().collect()
    }

    fn drawing(&self, world: &World<Node>, _: &RequestLog) -> Option<Drawing> {
        Some(crate::view::logs::log_table(self, world).into_drawing())
    }

    fn caption(&self, world: &World<Node>, node: &SceneNode) -> Option<NodeCaption> {
        crate::view::captions::node_caption(self, world, node)
    }

    fn verbs(&self, world: &World<Node>, node: NodeId) -> Vec<SuggestedAction> {
        crate::view::verbs::verbs(world, node, self.command_count + 1)
    }

    fn timeout(&self, world: &World<Node>) -> Span {
        world.config().election_timeout_range().end
    }

    fn is_undecided(&self, claim: &str) -> bool {
        claim == LINEARIZABLE && self.history.given_up().next().is_some()
    }

    fn request_records(&self) -> Option<Vec<RequestRecord>> {
        Some(self.history.records())
    }

    fn client_history(&self) -> Option<linearizability::ClientHistory> {
        self.history.client_history()
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        headlines::claims(self, world, requests)
    }
}

impl RaftSpec {
    fn check_step(&mut self, world: &World<Node>) -> CheckResult {
        self.history.now = world.now();
        let last = world.last();
        if last.happening == StepKind::Disturbed {
            self.update_leaderless_time(world);
        }
        let Some(id) = last.node else { return Ok(()) };
        self.command_count += u64::from(matches!(last.happening, StepKind::Asked));

        match last.happening {
            StepKind::Undelivered | StepKind::Held => Ok(()),
            StepKind::Disturbed => self.check_after_fault(id, world),
            StepKind::Start => {
                self.reset_volatile_state(id);
                self.check_node_step(id, world)
            }
            StepKind::Deliver { .. } | StepKind::Timer | StepKind::Asked => {
                self.check_node_step(id, world)
            }
        }
    }

    /// Returns the live leader with the highest term.
    pub(super) fn leader(&self) -> Option<NodeId> {
        self.leadership.leader
    }

    /// Returns whether a client's request has missed its deadline, so that the client counts as not served.
    pub(super) fn is_overdue(&self, client: NodeId, world: &World<Node>) -> bool {
        let pending = self.clients[node_index(client)].pending_op;
        pending.is_some_and(|(.., sent)| world.now().since(sent) > world.config().client_timeout)
    }

    pub(super) fn has_agreed_leader(&self) -> bool {
        self.leadership.has_quorum
    }

    /// Returns the leader of the highest term that has had one, whether or not it still leads.
    pub(super) fn latest_leader(&self) -> Option<NodeId> {
        self.leaders_by_term.last().map(|(_, leader)| *leader)
    }

    /// Returns the index or insertion point of `term` in `leaders_by_term`, and the leader of that term, if any.
    pub(super) fn leader_of(&self, term: Term) -> (usize, Option<NodeId>) {
        let slot = self.leaders_by_term.partition_point(|(other, _)| *other < term);
        let leader = self.leaders_by_term.get(slot).filter(|(other, _)| *other == term);
        (slot, leader.map(|(_, leader)| *leader))
    }

    /// Returns whether a server is in the committed configuration.
    pub(super) fn is_member(&self, id: NodeId) -> bool {
        self.committed_members.all_members().contains(id)
    }

    fn check_node_step(&mut self, id: NodeId, world: &World<Node>) -> CheckResult {
        match world.node(id) {
            Some(Node::Server(server) | Node::Printed(PrintedServer { server, .. })) => {
                self.check_server_step(id, server, world)
            }
            Some(Node::Client(client)) => self.check_client_step(id, client, world),
            Some(Node::JobClient(_) | Node::Storage(_)) | None => Ok(()),
        }
    }

    /// Resets the observed volatile state of a restarted node, because losing that state is not a violation.
    fn reset_volatile_state(&mut self, id: NodeId) {
        if id.is_member() {
            let seen = &mut self.servers[node_index(id)];
            seen.commit_index = Index(0);
            seen.last_applied = Index(0);
            seen.lease_read_count = 0;
        } else if id.is_client() {
            self.clients[node_index(id)].completed_count = 0;
        }
    }

    fn check_after_fault(&mut self, id: NodeId, world: &World<Node>) -> CheckResult {
        if id.is_member() {
            self.update_leadership(world);
            return self.check_committed_on_majority(world);
        }

        if id.is_client()
            && world.node(id).is_none()
            && let Some((op, key, _)) = self.clients[node_index(id)].pending_op.take()
        {
            self.history.abandon(op, key);
        }
        Ok(())
    }
}

impl RoleKind {
    pub(super) fn name(self) -> &'static str {
        match self {
            RoleKind::Follower => msg!("follower"),
            RoleKind::PreCandidate => msg!("pre-candidate"),
            RoleKind::Candidate => msg!("candidate"),
            RoleKind::Leader => msg!("leader"),
        }
    }

    fn from_role(role: &Role) -> RoleKind {
        match role {
            Role::Follower => RoleKind::Follower,
            Role::PreCandidate { .. } => RoleKind::PreCandidate,
            Role::Candidate { .. } => RoleKind::Candidate,
            Role::Leader { .. } => RoleKind::Leader,
        }
    }
}

/// Returns the live servers in id order. Paused servers are excluded.
pub(crate) fn live_servers(world: &World<Node>) -> impl Iterator<Item = (NodeId, &Server)> {
    world
        .nodes()
        .filter(|(_, condition, _)| *condition == Condition::Up)
        .filter_map(|(id, _, lab_node)| Some((id, lab_node.server()?)))
}

pub(crate) fn reaches_majority(world: &World<Node>, id: NodeId, server: &Server) -> bool {
    let is_connected = |peer: &NodeId| world.reaches(id, *peer) && world.reaches(*peer, id);
    server.members.is_quorum(server.members.all_voters().iter().filter(is_connected).collect())
}

/// Applies an entry to `store`, unless the entry's request has already been applied.
fn apply_payload_once(payload: Payload, store: &mut Store) {
    match payload {
        Payload::Command { command, request } => {
            if request.is_none_or(|request| store.request_status(request) == RequestStatus::New) {
                store.execute(command, request);
            }
        }
        Payload::Record(record) => store.insert_record(record),
        Payload::Members(_) | Payload::NoOp => {}
    }
}

/// Returns a node's zero-based index among the nodes of its kind.
fn node_index(id: NodeId) -> usize {
    usize::from(id.number()) - 1
}

pub(super) const ONE_LEADER_PER_TERM: &str = "one-leader-a-term";
pub(super) const LEADER_APPEND_ONLY: &str = "leader-append-only";
pub(super) const LOG_MATCHING: &str = "log-matching";
pub(super) const LEADER_COMPLETENESS: &str = "leader-completeness";
pub(super) const STATE_MACHINE_SAFETY: &str = "state-machine-safety";
pub(super) const MONOTONIC_TERM_AND_COMMIT: &str = "never-back";
pub(super) const APPLIED_IS_IMMUTABLE: &str = "applied-stays";
pub(super) const COMMITTED_ON_MAJORITY: &str = "on-a-majority";
pub(super) const EXACTLY_ONCE: &str = "exactly-once";
pub(super) const ROLE_CHANGES: &str = "role-changes";
pub(super) const COMMITS_OWN_TERM: &str = "commits-own-term";
pub(super) const SNAPSHOT_IS_PREFIX: &str = "snapshot-is-prefix";
pub(super) const MAJORITIES_OVERLAP: &str = "majorities-overlap";
pub(super) const ONE_LEASE: &str = "one-lease";
pub(super) const LEASE_READS_FRESH: &str = "lease-reads-fresh";
pub(super) const LINEARIZABLE: &str = "linearizable";
