//! The fields and request handlers of the course's `class RaftNode`.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, Field, NodeId, NodeView, Span, Time, exactly};

use super::calls::{ElectionThread, HeartbeatThread};
use super::message::{Rpc, RpcBody};
use super::rules::reasons;
use crate::protocol::following::{report_appended, report_committed};
use crate::protocol::kv::{Answer, Command, RequestId};
use crate::protocol::log::{Entry, Index, Payload, Position, Term};
use crate::protocol::message::{
    AppendEntries, AskedIn, ClientReply, ClientRequest, Msg, Outcome, RequestVote, RequestVoteReply,
};
use crate::protocol::node::{Durable, Node, Role, Server, ServerSet, Timer};
use crate::protocol::service::Admission;
use crate::protocol::user_command::UserCommand;

/// Interval at which the election timeout is checked. The course does not specify this interval, but it must be short.
pub const TIMEOUT_CHECK_INTERVAL: Span = Span::from_ms(1);

/// A server that runs the Raft code printed in the course, including its flaws.
#[derive(Clone, Debug)]
pub struct PrintedServer {
    /// Holds the course's `state`, `current_term`, `voted_for` and `leader_id`, and the state of the methods that the
    /// course calls but does not print. The `disk` field is never saved. On a leader, `match_index` is each peer's last
    /// acknowledged index; the course's class has no `nextIndex`.
    pub server: Server,
    /// The current timeout, drawn from the configured range.
    pub(super) election_timeout: Span,
    /// Time of the last message from a leader, or of the node's start.
    pub(super) last_heartbeat: Time,
    /// Time at which `election_timeout` was last drawn.
    pub(super) timeout_drawn_at: Time,
    /// State of the thread that checks the election timeout.
    pub(super) election_thread: ElectionThread,
    /// State of the thread that sends heartbeats.
    pub(super) heartbeat_thread: HeartbeatThread,
    /// Number of calls made so far.
    pub(super) call_count: u64,
    /// Time of the next check that could find the timeout expired. `None` while the server is the leader or is holding
    /// an election.
    next_timeout_check_at: Option<Time>,
}

impl NodeRole<Node> for PrintedServer {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Printed(rpc) => self.on_rpc(from, rpc, cx),
            Msg::ClientRequest(request) => self.on_client_request(from, request, cx),
            Msg::RequestVote(_)
            | Msg::RequestVoteReply(_)
            | Msg::PreVote(_)
            | Msg::PreVoteReply(_)
            | Msg::AppendEntries(_)
            | Msg::AppendEntriesReply(_)
            | Msg::InstallSnapshot(_)
            | Msg::InstallSnapshotReply(_)
            | Msg::TimeoutNow(_)
            | Msg::Job(_)
            | Msg::ClientReply(_) => {
                panic!("{from} sent {} a message for another kind of node", cx.me())
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Election => {
                self.next_timeout_check_at = None;
                self.start_election(cx);
            }
            Timer::Heartbeat => self.send_heartbeat(cx),
            Timer::VoteCall => self.on_vote_call_timeout(cx),
            Timer::HeartbeatCall => self.on_heartbeat_call_timeout(cx),
            Timer::Think | Timer::Reply | Timer::Job(_) => {
                panic!("{} has a timer of a client", cx.me())
            }
        }

        self.schedule_timeout_check(cx);
    }

    /// Handles a command given directly to this server. No reply is sent.
    fn on_command(&mut self, user_command: UserCommand, cx: &mut Cx<'_, Node>) {
        let command = match user_command {
            UserCommand::Store(command, _) => command,
            UserCommand::AdminCommand(_) => {
                use crate::protocol::rules::reasons;
                return fire!(cx, RefuseOrder::AsPrinted);
            }
        };

        match command {
            _ if !self.server.is_leader() => self.server.refuse_not_leader(cx),
            Command::Put { .. } => self.append_command(command, None, cx),
            Command::Get { .. } => self.report_read(cx),
        }
    }
}

impl PrintedServer {
    pub(crate) fn start(cx: &mut Cx<'_, Node>) -> PrintedServer {
        let now = cx.now();
        let mut node = PrintedServer {
            server: Server::new(Durable::default(), ServerSet::first_n(cx.all('n').len())),
            election_timeout: Span::ZERO,
            last_heartbeat: now,
            timeout_drawn_at: now,
            election_thread: ElectionThread::Idle,
            heartbeat_thread: HeartbeatThread::Idle,
            call_count: 0,
            next_timeout_check_at: None,
        };

        if now > Time::ZERO {
            fire!(cx, ForgetEverything);
        }
        node.reset_election_timeout(cx);
        node.schedule_timeout_check(cx);
        node
    }

    fn on_rpc(&mut self, from: NodeId, Rpc { call_id: call, body }: Rpc, cx: &mut Cx<'_, Node>) {
        match body {
            RpcBody::RequestVote(request) => {
                let reply = RpcBody::RequestVoteReply(self.handle_request_vote(from, request, cx));
                send_rpc(cx, from, call, reply);
            }
            RpcBody::AppendEntries(request) => {
                let success = self.handle_append_entries(from, &request, cx);
                let term = self.server.term();
                send_rpc(cx, from, call, RpcBody::AppendEntriesReply { term, success });
            }
            RpcBody::RequestVoteReply(reply) => self.on_vote_reply(from, call, reply, cx),
            RpcBody::AppendEntriesReply { term, success } => {
                self.on_append_entries_reply(from, call, term, success, cx);
            }
        }

        self.schedule_timeout_check(cx);
    }

    /// The course's `handle_request_vote`.
    fn handle_request_vote(
        &mut self,
        candidate: NodeId,
        request: RequestVote,
        cx: &mut Cx<'_, Node>,
    ) -> RequestVoteReply {
        let RequestVote { term, last_log_entry, .. } = request;
        if term > self.server.term() {
            self.update_term(term, cx);
            self.become_follower();
        }

        let own = self.server.term();
        let voted_for = self.server.disk.voted_for;
        let other = voted_for.filter(|other| *other != candidate);
        let mine = self.server.log().last();
        let granted = term == own && other.is_none() && is_up_to_date(last_log_entry, mine);
        if granted {
            self.server.disk.voted_for = Some(candidate);
            fire!(cx, GrantVote, term, candidate);
            self.reset_election_timeout(cx);
            self.report_timeout_not_restarted(cx);
        } else {
            match other {
                _ if term < own => fire!(cx, RefuseVote::StaleTerm, candidate, term, own),
                Some(other) => fire!(cx, RefuseVote::AlreadyVoted, other, term),
                None => fire!(
                    cx,
                    RefuseVote::LogBehind,
                    candidate,
                    their_log_end = last_log_entry.describe_end(),
                    log_end = mine.describe_end()
                ),
            }
        }

        RequestVoteReply { term: own, granted, asked_in: AskedIn(term) }
    }

    /// The course's `handle_append_entries`. Returns its `success` flag.
    fn handle_append_entries(
        &mut self,
        leader: NodeId,
        request: &AppendEntries,
        cx: &mut Cx<'_, Node>,
    ) -> bool {
        let term = request.term;
        let own = self.server.term();
        if self.server.is_leader() && term == own {
            fire!(cx, LeaderFollowsEqual, leader, term);
        }

        if term > own {
            self.update_term(term, cx);
        }
        if term < own {
            fire!(cx, RefuseAppend, leader, term, own);
            return false;
        }

        self.become_follower();
        self.server.leader = Some(leader);
        self.last_heartbeat = cx.now();
        fire!(cx, FollowLeader, leader, term);

        let prev = request.prev;
        let entries = request.entries.len();
        if entries > 0 || self.server.log().term(prev.index) != Some(prev.term) {
            let mine = self.server.log().last();
            fire!(cx, AcknowledgeUnread, entries, prev, log_end = mine.describe_end());
        }
        true
    }

    // ---- clients ----

    fn on_client_request(&mut self, client: NodeId, request: ClientRequest, cx: &mut Cx<'_, Node>) {
        let ClientRequest { number, command } = request;
        let id = RequestId { client, number };
        let outcome = match (self.server.admit_request(id, command, cx), command) {
            (Admission::ReplyNow(outcome), _) => outcome,
            (Admission::Drop, _) => return,
            (Admission::Process, Command::Get { key }) => {
                self.report_read(cx);
                Outcome::Done(Answer::Value(self.server.store.get(key)))
            }
            (Admission::Process, Command::Put { .. }) => {
                return self.append_command(command, Some(id), cx);
            }
        };

        cx.send(client, Msg::ClientReply(ClientReply { number, outcome }));
    }

    fn append_command(
        &mut self,
        command: Command,
        request: Option<RequestId>,
        cx: &mut Cx<'_, Node>,
    ) {
        let term = self.server.term();
        let log = &mut self.server.disk.log;
        log.push(Entry { term, payload: Payload::Command { command, request } });
        fire!(cx, AppendCommand, command, index = log.last_index(), term);
        report_appended(log, log.last_index(), cx);
    }

    /// Commits the entries that a majority has acknowledged (the course's "commits when majority acknowledges"). The
    /// majority is computed with the course's flawed formula.
    pub(super) fn advance_commit(&mut self, cx: &mut Cx<'_, Node>) {
        let Role::Leader { followers, .. } = &self.server.role else { return };
        let mut held: Vec<Index> = followers.iter().map(|follower| follower.match_index).collect();
        held.push(self.server.log().last_index());
        held.sort();

        // The course's code requires more than half of the number of *other* nodes, but then counts this node's own
        // copy toward that number.
        let enough = cx.peers().len() / 2 + 1;
        let index = held[held.len() - enough];
        if index <= self.server.commit_index {
            return;
        }

        let own = self.server.term();
        let term = self.server.log().term(index).unwrap_or_default();
        let holders = held.iter().filter(|&&other| other >= index).count();
        fire!(cx, Commit, holders, index);
        report_committed(self.server.log(), self.server.commit_index, index, cx);
        if term < own {
            fire!(cx, CommitOldTerm, index, term);
        }

        report_false_majority(holders, cx);
        self.server.commit_to(index, cx);
    }

    // ---- methods that the class calls ----

    /// The course's `become_follower`.
    pub(super) fn become_follower(&mut self) {
        self.server.role = Role::Follower;
        self.server.leader = None;
    }

    /// Implements the first lines of the course's `start_election`: increments the term and votes for this node.
    /// Returns the new term.
    pub(super) fn become_candidate(&mut self, me: NodeId) -> Term {
        let disk = &mut self.server.disk;
        disk.term = Term(disk.term.0 + 1);
        disk.voted_for = Some(me);
        let votes = ServerSet::singleton(me);
        self.server.role = Role::Candidate { votes, refusals: ServerSet::default() };
        disk.term
    }

    fn update_term(&mut self, term: Term, cx: &mut Cx<'_, Node>) {
        fire!(cx, UpdateTerm, term, own = self.server.term());
        self.server.disk.term = term;
        self.server.disk.voted_for = None;
    }

    /// Draws a new timeout, but does not reset `last_heartbeat`.
    pub(super) fn reset_election_timeout(&mut self, cx: &mut Cx<'_, Node>) {
        let range = cx.config().election_timeout_range();
        self.election_timeout = range.start + Span(cx.pick(range.end.us() - range.start.us()));
        self.timeout_drawn_at = cx.now();
    }

    /// Schedules the next check that could find the timeout expired. Earlier checks would have no effect, so they are
    /// skipped.
    fn schedule_timeout_check(&mut self, cx: &mut Cx<'_, Node>) {
        let busy = match self.election_thread {
            ElectionThread::Idle => false,
            ElectionThread::AwaitingVote { .. } => true,
        };
        if busy || self.server.is_leader() {
            if self.next_timeout_check_at.take().is_some() {
                cx.cancel_timer(Timer::Election);
            }
            return;
        }

        let due = self.last_heartbeat + self.election_timeout;
        let next = due.max(cx.now() + TIMEOUT_CHECK_INTERVAL);
        if self.next_timeout_check_at.is_some_and(|check| due <= check && check <= next) {
            return;
        }

        self.next_timeout_check_at = Some(next);
        cx.set_timer(Timer::Election, exactly(next.since(cx.now())));
    }

    // ---- view and narration ----

    /// Returns the usual server view, plus the peers on which the two threads are blocked.
    pub(crate) fn view(&self) -> NodeView {
        let asks = match self.election_thread {
            ElectionThread::Idle => None,
            ElectionThread::AwaitingVote { callee, .. } => Some(callee),
        };
        let calls = match self.heartbeat_thread {
            HeartbeatThread::Idle => None,
            HeartbeatThread::AwaitingReply { callee, .. } => Some(callee),
        };

        let mut view = self.server.view();
        view.fields.extend([
            Field::new("waits for the vote of", asks),
            Field::new("waits for the answer of", calls),
            Field::new("timeout in ms", self.election_timeout.us() / 1_000),
            Field::new("last heartbeat at ms", self.last_heartbeat.0 / 1_000),
        ]);
        view
    }

    pub(super) fn report_timeout_not_restarted(&self, cx: &mut Cx<'_, Node>) {
        let heard = self.last_heartbeat;
        let timeout = self.election_timeout;
        fire!(cx, KeepOldClock, timeout, heard);
    }

    fn report_read(&self, cx: &mut Cx<'_, Node>) {
        fire!(cx, ReadLocally, commit = self.server.commit_index);
    }
}

/// Implements `is_log_up_to_date`, which the course calls but does not print, as in Raft §5.4.1.
fn is_up_to_date(candidate: Position, own: Position) -> bool {
    (candidate.term, candidate.index) >= (own.term, own.index)
}

/// Reports the course's miscounted majority (flaw RF-8) if `nodes` is at most half of the cluster size. `nodes` is a
/// number of nodes that the course's code has accepted as a majority.
pub(super) fn report_false_majority(nodes: usize, cx: &mut Cx<'_, Node>) {
    let all = cx.peers().len() + 1;
    if nodes * 2 <= all {
        fire!(cx, HalfIsEnough, nodes, all);
    }
}

pub(super) fn send_rpc(cx: &mut Cx<'_, Node>, to: NodeId, call: u64, body: RpcBody) {
    cx.send(to, Msg::Printed(Rpc { call_id: call, body }));
}
