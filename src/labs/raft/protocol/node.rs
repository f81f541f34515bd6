//! The lab's nodes: servers and their clients.
//!
//! A [`Server`] holds the state of Figure 2 and of the extensions. This module dispatches its events to `election.rs`
//! (§5.1, §5.2, §5.4.1), `replication.rs` and `append_entries.rs` (§5.3, §5.4.2), and `service.rs` (§8).

use std::fmt;
use std::rc::Rc;

use faultline_kit::detection::watch::Watch;
use faultline_kit::jobs::{JobClient, JobTimer, LeaderState, Storage};
use faultline_kit::{NodeRole, Nothing, fire, roles, seeded_bug};
use faultline_sim::{Cx, NodeId, NodeView, Panel, Protocol, Time, tr};

use super::client::Client;
use super::config::Config;
use super::kv::{RequestNumber, Store};
use super::log::{Index, Log, Term};
use super::membership::Membership;
use super::membership_change::PendingChange;
use super::message::Msg;
use super::mutations::{self, MutationState};
use super::printed::PrintedServer;
use super::reads::PendingRead;
use super::rules::{Rule, reasons};
use super::snapshot::{IncomingSnapshot, OutgoingSnapshot, Snapshot};
use super::transfer::Transfer;
use super::user_command::UserCommand;
use super::variants::Flaw;

/// A node of the lab: `n1`, `n2`, … are servers, and `c1`, `c2`, … are clients.
#[derive(Clone, Debug)]
pub enum Node {
    Server(Server),
    /// A server that runs the Raft code printed in the course, including its flaws.
    Printed(PrintedServer),
    Client(Client),
    /// A client of the leader's job.
    JobClient(JobClient),
    /// The storage that job clients write to.
    Storage(Storage),
}

/// The state of one server (Raft, Figure 2).
#[derive(Clone, Debug)]
pub struct Server {
    /// In-memory copy of the persistent state. It differs from the disk only between a change and the next save.
    pub disk: Durable,
    /// Highest index known to be committed (`commitIndex`). It only increases, but is reset by a crash.
    pub commit_index: Index,
    /// Highest index applied to the store (`lastApplied`). Never exceeds `commit_index`.
    pub last_applied: Index,
    /// The current role, with the state specific to that role.
    pub role: Role,
    /// The leader of the current term, if known. On a leader, this is its own id.
    pub leader: Option<NodeId>,
    /// The state machine, with all entries up to `last_applied` applied.
    pub store: Store,
    /// Leaders that were silent for an election timeout and have sent nothing since.
    pub suspected_leaders: ServerSet,
    pub mutation_state: MutationState,
    /// The current cluster configuration.
    pub members: Membership,
    /// Index of the entry that contains `members`, or 0 for the initial configuration.
    pub members_index: Index,
    /// The initial cluster configuration.
    pub initial_members: Membership,
    /// Local time of the last message from a current leader.
    pub last_leader_contact: Option<Time>,
    /// Arrival times of the leader's heartbeats. Only tracked for adaptive failure detectors.
    pub heartbeat_watch: Watch,
    /// Local time of the restart after a crash, if there was one.
    pub restarted_at: Option<Time>,
    /// The snapshot being received, if any.
    pub incoming_snapshot: Option<IncomingSnapshot>,
    /// Number of reads served under a lease since the server started.
    pub lease_read_count: u64,
    /// State of the leader's job: the decisions in the store, with the times at which they were applied.
    pub job_state: LeaderState,
}

/// State that survives a crash. Cheap to clone.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Durable {
    /// The latest term that the server has seen (`currentTerm`). It only increases.
    pub term: Term,
    /// The candidate that received this server's vote in the current term (`votedFor`).
    pub voted_for: Option<NodeId>,
    /// All entries, committed or not.
    pub log: Log,
    /// The latest snapshot, which replaces the compacted entries (Raft §7).
    pub snapshot: Option<Rc<Snapshot>>,
    /// Clients only: the last request number, persisted so that no number is reused.
    pub last_request: RequestNumber,
}

/// A server's current role (Raft, Figure 4).
#[derive(Clone, Debug, PartialEq)]
pub enum Role {
    Follower,
    /// Asks whether it could win an election, without starting a new term (dissertation §9.6).
    PreCandidate {
        /// Servers that granted a pre-vote, including this one.
        votes: ServerSet,
    },
    Candidate {
        /// Servers that granted their vote, including this one.
        votes: ServerSet,
        /// Servers that refused their vote.
        refusals: ServerSet,
    },
    Leader {
        /// Replication progress of each peer, in id order.
        followers: Vec<Progress>,
        /// State used by the extensions.
        extensions: LeaderExtensions,
    },
}

/// A leader's state for the extensions beyond Figure 2.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LeaderExtensions {
    /// Start of the latest round of messages to the followers, by the leader's clock. It increases with each round.
    pub round_stamp: Time,
    /// Client reads that the leader has not answered yet.
    pub pending_reads: Vec<PendingRead>,
    /// Local time until which no other leader can be elected.
    pub lease_until: Option<Time>,
    /// Whether the leader has sent TimeoutNow in this term, which invalidates its lease.
    pub gave_up_lease: bool,
    /// The leadership transfer in progress, if any.
    pub transfer: Option<Transfer>,
    /// The membership change that is waiting for its new servers, if any.
    pub pending_change: Option<PendingChange>,
}

/// The leader's record of one follower's replication progress.
#[derive(Clone, Debug, PartialEq)]
pub struct Progress {
    /// The follower.
    pub id: NodeId,
    /// Index of the next entry to send (`nextIndex`). Always greater than `match_index`.
    pub next_index: Index,
    /// Highest index at which the follower's log is known to match the leader's (`matchIndex`). It only increases,
    /// unless the follower loses its disk.
    pub match_index: Index,
    /// The leader's latest round of messages when `match_index` last increased. Every request of a later round reaches
    /// the follower after it has stored those entries.
    pub match_stamp: Time,
    /// Index of the last entry sent to the follower. Later entries are sent when a reply or a new command arrives.
    pub last_sent: Index,
    /// Time of the follower's last reply, by the leader's clock. Initially the time of the election.
    pub last_reply_at: Time,
    /// Send time, by the leader's clock, of the latest round of messages that the follower has acknowledged.
    pub acked_stamp: Time,
    /// The snapshot being sent to the follower, if any.
    pub outgoing_snapshot: Option<OutgoingSnapshot>,
    /// Whether the follower's log is not yet known to match the leader's log. Pipelining is suspended until the logs
    /// are known to match.
    pub is_probing: bool,
}

impl Progress {
    /// Returns a follower's initial progress after an election (Figure 2, "Volatile state on leaders").
    pub fn new(id: NodeId, last: Index, now: Time) -> Progress {
        Progress {
            id,
            next_index: last.next(),
            match_index: Index(0),
            match_stamp: Time::ZERO,
            last_sent: last,
            last_reply_at: now,
            acked_stamp: Time::ZERO,
            outgoing_snapshot: None,
            is_probing: true,
        }
    }

    /// Records that the follower has confirmed its log up to `index`, while the leader's latest round is `round_stamp`.
    pub(crate) fn record_match(&mut self, index: Index, round_stamp: Time) {
        if index > self.match_index {
            self.match_index = index;
            self.match_stamp = round_stamp;
        }
        self.next_index = self.next_index.max(self.match_index.next());
        self.is_probing = false;
    }
}

/// A set of servers.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct ServerSet(u32);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A follower or candidate has not heard from a leader in time, and starts an election.
    Election,
    /// A leader's next heartbeat is due.
    Heartbeat,
    /// A client's next automatic request is due.
    Think,
    /// A client's request has timed out.
    Reply,
    /// A RequestVote call has timed out. Only used by the as-printed variant (the course's code).
    VoteCall,
    /// An AppendEntries call has timed out. Only used by the as-printed variant (the course's code).
    HeartbeatCall,
    /// A timer of a job client.
    Job(JobTimer),
}

impl Node {
    /// Returns the server state if this node is a Raft server of any variant, and `None` for clients and the storage.
    pub fn server(&self) -> Option<&Server> {
        match self {
            Node::Server(server) => Some(server),
            Node::Printed(printed) => Some(&printed.server),
            Node::Client(_) | Node::JobClient(_) | Node::Storage(_) => None,
        }
    }
}

impl NodeRole<Node> for Server {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        self.record_contact(from, cx);

        // An extension that is off by default: with CheckQuorum, a server that hears its leader ignores candidates.
        if let Msg::RequestVote(request) = msg
            && self.should_withhold_vote(from, request, cx)
        {
            return;
        }

        // "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower."
        if let Some(term) = msg.term()
            && term > self.disk.term
        {
            self.adopt_term(term, from, cx);
        }
        match msg {
            Msg::RequestVote(request) => self.on_request_vote(from, request, cx),
            Msg::RequestVoteReply(reply) => self.on_request_vote_reply(from, reply, cx),
            Msg::PreVote(request) => self.on_pre_vote(from, request, cx),
            Msg::PreVoteReply(reply) => self.on_pre_vote_reply(from, reply, cx),
            Msg::AppendEntries(request) => self.on_append_entries(from, &request, cx),
            Msg::AppendEntriesReply(reply) => self.on_append_entries_reply(from, reply, cx),
            Msg::InstallSnapshot(chunk) => self.on_install_snapshot(from, &chunk, cx),
            Msg::InstallSnapshotReply(reply) => self.on_install_snapshot_reply(from, reply, cx),
            Msg::TimeoutNow(term) => self.on_timeout_now(from, term, cx),
            Msg::ClientRequest(request) => self.on_client_request(from, request, cx),
            Msg::Job(job) => self.on_job_message(from, job, cx),
            Msg::ClientReply(_) | Msg::Printed(_) => {
                panic!("{from} sent {} a message for another kind of node", cx.me())
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Election => self.on_election_timeout(cx),
            Timer::Heartbeat => self.on_heartbeat_due(cx),
            Timer::Think
            | Timer::Reply
            | Timer::VoteCall
            | Timer::HeartbeatCall
            | Timer::Job(_) => {
                panic!("{} has a timer of another kind of node", cx.me())
            }
        }
    }

    /// Handles a command given directly to this server, outside any client session.
    fn on_command(&mut self, user_command: UserCommand, cx: &mut Cx<'_, Node>) {
        match user_command {
            UserCommand::Store(command, _) => self.on_store_command(command, cx),
            UserCommand::AdminCommand(admin_command) => self.on_admin_command(admin_command, cx),
        }
    }
}

impl Server {
    pub(crate) fn start(durable: Durable, cx: &mut Cx<'_, Node>) -> Server {
        let has_restarted = durable.term > Term(0);
        let mut server = Server::new(durable, cx.config().initial_voters());
        seeded_bug!(cx.config(), Flaw::NeverRedrawn, mutations::draw_timeout_once(&mut server, cx));
        server.restarted_at = has_restarted.then(|| cx.now());
        server.restore_from_snapshot(cx.now());
        server.reload_members();

        let term = server.term();
        let entries = server.log().last_index();
        match server.disk.voted_for {
            None if !has_restarted && cx.now() > Time::ZERO => fire!(cx, BeginAsFollower::Empty),
            None => fire!(cx, BeginAsFollower, term, entries),
            Some(vote) => fire!(cx, BeginAsFollower::Voted, term, vote, entries),
        }
        if server.may_campaign(cx.me()) {
            server.reset_election_timer(cx);
        }
        server
    }

    /// Returns a follower with the given persistent state and empty volatile state.
    pub(crate) fn new(disk: Durable, voters: ServerSet) -> Server {
        Server {
            disk,
            commit_index: Index(0),
            last_applied: Index(0),
            role: Role::Follower,
            leader: None,
            store: Store::default(),
            suspected_leaders: ServerSet::default(),
            mutation_state: MutationState::default(),
            members: Membership::from_voters(voters),
            members_index: Index(0),
            initial_members: Membership::from_voters(voters),
            last_leader_contact: None,
            heartbeat_watch: Watch::default(),
            restarted_at: None,
            incoming_snapshot: None,
            lease_read_count: 0,
            job_state: LeaderState::default(),
        }
    }

    /// Returns the server's current term (`currentTerm` in the paper).
    pub fn term(&self) -> Term {
        self.disk.term
    }

    /// Returns the server's log (`log[]` in the paper).
    pub fn log(&self) -> &Log {
        &self.disk.log
    }

    /// Returns whether this server considers itself the leader.
    pub fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader { .. })
    }

    /// Writes term, vote and log to disk before any message of this step is sent (Figure 2, "updated on stable storage
    /// before responding to RPCs").
    pub(crate) fn save(&self, cx: &mut Cx<'_, Node>) {
        let durable = self.disk.clone();
        seeded_bug!(
            cx.config(),
            Flaw::VoteNotSaved,
            durable = Durable { voted_for: None, ..durable }
        );
        seeded_bug!(
            cx.config(),
            Flaw::LogNotSaved,
            durable = Durable { log: Log::default(), ..durable }
        );
        cx.save(durable);
    }

    /// Records that `from` is alive.
    fn record_contact(&mut self, from: NodeId, cx: &mut Cx<'_, Node>) {
        if self.suspected_leaders.remove(from) {
            cx.trust(from);
        }
        seeded_bug!(
            cx.config(),
            Flaw::MajorityOfTheLiving,
            mutations::record_contact(self, from, cx)
        );
    }
}

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = UserCommand;
    type Fault = Nothing;
    type Durable = Durable;
    type Rule = Rule;

    const TIMEOUTS: &'static [&'static str] = &["reply", "answer", "vote-call", "heartbeat-call"];

    fn start(durable: Durable, cx: &mut Cx<'_, Node>) -> Node {
        match cx.me().letter() {
            'n' if cx.config().is_printed() => Node::Printed(PrintedServer::start(cx)),
            'n' => Node::Server(Server::start(durable, cx)),
            'w' => Node::JobClient(JobClient::start(cx)),
            's' => Node::Storage(Storage::default()),
            _ => Node::Client(Client::start(durable, cx)),
        }
    }

    roles!(Server, Printed, Client, JobClient, Storage);

    fn can_harm(command: &UserCommand) -> bool {
        matches!(command, UserCommand::AdminCommand(_))
    }

    fn accepts_command_now(&self, command: &UserCommand) -> Result<(), String> {
        match (self, *command) {
            (Node::Client(client), UserCommand::Store(_, Some(node)))
                if node.number() > client.server_count =>
            {
                Err(tr!("there is no server {node}"))
            }
            (Node::Server(_) | Node::Printed(_), UserCommand::Store(_, Some(_))) => {
                Err(tr!("only a client can ask another server").into())
            }
            _ => Ok(()),
        }
    }

    fn view(&self) -> NodeView {
        match self {
            Node::Server(server) => server.view(),
            Node::Printed(printed) => printed.view(),
            Node::Client(client) => client.view(),
            Node::JobClient(job_client) => job_client.view(),
            Node::Storage(storage) => storage.view(),
        }
    }

    fn panels(&self) -> Vec<Panel> {
        match self {
            Node::Server(server) => server.panels(),
            Node::Printed(printed) => printed.server.panels(),
            Node::Client(client) => client.panels(),
            Node::JobClient(_) | Node::Storage(_) => Vec::new(),
        }
    }

    fn is_network_manual(config: &Config) -> bool {
        config.is_manual
    }

    fn timer_label(timer: Timer) -> Option<&'static str> {
        Some(match timer {
            Timer::Election => tr!("Election timeout"),
            Timer::Heartbeat => tr!("Send heartbeats"),
            Timer::Think => tr!("Send the next request"),
            Timer::Reply => tr!("Stop waiting for the answer"),
            Timer::VoteCall | Timer::HeartbeatCall => tr!("Give up the call"),
            Timer::Job(_) => return None,
        })
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set_live_param(name, value)
    }
}

impl ServerSet {
    /// Maximum number of servers in a set.
    pub const MAX: u32 = 31;

    /// Returns the first `count` servers, starting at `n1`.
    pub fn first_n(count: usize) -> ServerSet {
        (1..=count as u8).map(NodeId::server).collect()
    }

    /// Returns the union of two sets.
    pub fn union(self, other: ServerSet) -> ServerSet {
        ServerSet(self.0 | other.0)
    }

    /// Returns the servers in this set that are not in `other`.
    pub fn without(self, other: ServerSet) -> ServerSet {
        ServerSet(self.0 & !other.0)
    }

    /// Returns the set as a bit mask.
    pub(crate) fn bits(self) -> u64 {
        u64::from(self.0)
    }

    /// Returns the intersection of two sets.
    pub fn intersection(self, other: ServerSet) -> ServerSet {
        ServerSet(self.0 & other.0)
    }

    /// Returns a set with one server.
    pub fn singleton(server: NodeId) -> ServerSet {
        let mut servers = ServerSet::default();
        servers.insert(server);
        servers
    }

    /// Adds a server. Other kinds of node are ignored.
    pub fn insert(&mut self, server: NodeId) {
        self.0 |= server_bit(server);
    }

    /// Removes a server, and returns whether it was in the set.
    pub fn remove(&mut self, server: NodeId) -> bool {
        let there = self.0 & server_bit(server) != 0;
        self.0 &= !server_bit(server);
        there
    }

    /// Returns whether `server` is in the set.
    pub fn contains(self, server: NodeId) -> bool {
        self.0 & server_bit(server) != 0
    }

    /// Returns the number of servers.
    pub fn len(self) -> u32 {
        self.0.count_ones()
    }

    /// Returns whether the set is empty.
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns the servers in id order.
    pub fn iter(self) -> impl Iterator<Item = NodeId> {
        let mut left = self.0;
        std::iter::from_fn(move || {
            let first = (left != 0).then(|| NodeId::server(left.trailing_zeros() as u8))?;
            left &= left - 1;
            Some(first)
        })
    }
}

/// Returns a server's bit, or 0 for any other kind of node.
fn server_bit(server: NodeId) -> u32 {
    if server.is_member() { 1 << server.number() } else { 0 }
}

impl FromIterator<NodeId> for ServerSet {
    fn from_iter<T: IntoIterator<Item = NodeId>>(servers: T) -> ServerSet {
        let mut set = ServerSet::default();
        for server in servers {
            set.insert(server);
        }
        set
    }
}

/// Formats a set as `n1, n3`.
impl fmt::Display for ServerSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_empty() {
            return f.write_str("nobody");
        }
        for (slot, server) in self.iter().enumerate() {
            write!(f, "{}{server}", if slot == 0 { "" } else { ", " })?;
        }
        Ok(())
    }
}

impl fmt::Debug for ServerSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Election => "election",
            Timer::Heartbeat => "heartbeat",
            Timer::Think => "think",
            Timer::Reply => "reply",
            Timer::VoteCall => "vote-call",
            Timer::HeartbeatCall => "heartbeat-call",
            Timer::Job(timer) => return write!(f, "{timer}"),
        })
    }
}
