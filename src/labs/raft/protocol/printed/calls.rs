//! The election thread and the heartbeat thread. Each makes blocking calls to one peer at a time.

use faultline_kit::fire;
use faultline_sim::{Cx, NodeId, Time, exactly};

use super::message::RpcBody;
use super::node::{PrintedServer, report_false_majority, send_rpc};
use super::rules::reasons;
use crate::protocol::log::{Index, Position, Term};
use crate::protocol::message::{AppendEntries, RequestVote, RequestVoteReply};
use crate::protocol::node::{LeaderExtensions, Node, Progress, Role, Timer};

/// State of the thread that checks the election timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ElectionThread {
    /// Polling the timeout.
    Idle,
    /// The thread is holding an election, and is blocked until one peer answers its vote request.
    AwaitingVote {
        callee: NodeId,
        /// Index of `callee` in the list of peers.
        peer_index: u8,
        call_id: u64,
        /// The term in which the election started.
        term: Term,
        /// Number of votes received, including the node's own.
        votes: u8,
    },
}

/// State of the thread that sends heartbeats.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HeartbeatThread {
    /// The thread is sleeping until the next round, or this server is not the leader.
    Idle,
    /// Blocked on one peer's reply.
    AwaitingReply {
        callee: NodeId,
        /// Index of `callee` in the list of peers.
        peer_index: u8,
        call_id: u64,
        /// The term in which the call was made.
        term: Term,
        /// Index of the last entry in the call.
        last_index: Index,
        /// Number of peers that have replied in this round.
        reply_count: u8,
    },
}

impl PrintedServer {
    // ---- elections ----

    /// Implements the first part of the course's `start_election`: becomes a candidate and requests the first vote.
    pub(super) fn start_election(&mut self, cx: &mut Cx<'_, Node>) {
        let timeout = self.election_timeout;
        let waited = cx.now().since(self.timeout_drawn_at);
        let term = self.become_candidate(cx.me());
        fire!(cx, StartElection, timeout, term);
        if waited < timeout {
            fire!(cx, SkipNewDraw, timeout, waited);
        }

        self.reset_election_timeout(cx);
        self.report_timeout_not_restarted(cx);
        self.request_next_vote(0, 1, term, cx);
    }

    /// Requests the next peer's vote, or counts the votes after the last peer. As in the course's code, the request
    /// carries the server's current term, which may differ from the term in which the election started.
    fn request_next_vote(&mut self, peer: u8, votes: u8, term: Term, cx: &mut Cx<'_, Node>) {
        let Some(&callee) = cx.peers().get(usize::from(peer)) else {
            return self.finish_election(votes, term, cx);
        };

        self.call_count += 1;
        let call = self.call_count;
        self.election_thread =
            ElectionThread::AwaitingVote { callee, peer_index: peer, call_id: call, term, votes };

        let request = RequestVote {
            term: self.server.term(),
            last_log_entry: self.server.log().last(),
            is_transfer: false,
        };
        send_rpc(cx, callee, call, RpcBody::RequestVote(request));
        cx.set_timer(Timer::VoteCall, exactly(cx.config().rpc_timeout));
    }

    /// Handles the reply to a RequestVote call.
    pub(super) fn on_vote_reply(
        &mut self,
        from: NodeId,
        call_id: u64,
        reply: RequestVoteReply,
        cx: &mut Cx<'_, Node>,
    ) {
        let (peer, term, votes) = match self.election_thread {
            ElectionThread::AwaitingVote {
                peer_index: peer, call_id: call, term, votes, ..
            } if call == call_id => (peer, term, votes),
            ElectionThread::AwaitingVote { .. } | ElectionThread::Idle => {
                return drop_late_reply(from, cx);
            }
        };

        let own = self.server.term();
        if reply.term > own {
            fire!(cx, IgnoreTermOfVote, from, own, term = reply.term);
        }
        if let Role::Candidate { votes, refusals } = &mut self.server.role {
            let side = if reply.granted { votes } else { refusals };
            side.insert(from);
        }

        cx.cancel_timer(Timer::VoteCall);
        self.request_next_vote(peer + 1, votes + u8::from(reply.granted), term, cx);
    }

    /// Handles the timeout of a RequestVote call.
    pub(super) fn on_vote_call_timeout(&mut self, cx: &mut Cx<'_, Node>) {
        if let ElectionThread::AwaitingVote { callee, peer_index: peer, term, votes, .. } =
            self.election_thread
        {
            report_call_timeout(callee, peer, cx);
            self.request_next_vote(peer + 1, votes, term, cx);
        }
    }

    /// Implements the last part of the course's `start_election`: counts the votes, and becomes leader or follower.
    fn finish_election(&mut self, votes: u8, term: Term, cx: &mut Cx<'_, Node>) {
        self.election_thread = ElectionThread::Idle;
        if usize::from(votes) <= cx.peers().len() / 2 {
            let leader = self.server.leader;
            match leader {
                Some(leader) => fire!(cx, GiveUpAtOnce::ForgetLeader, votes, leader),
                None => fire!(cx, GiveUpAtOnce, votes),
            }
            return self.become_follower();
        }

        let role = self.server.role.name();
        let own = self.server.term();
        if own != term || !matches!(self.server.role, Role::Candidate { .. }) {
            fire!(cx, CountRegardless, term, role, own);
        }

        report_false_majority(usize::from(votes), cx);
        self.become_leader(votes, cx);
    }

    /// Implements the course's `become_leader`.
    fn become_leader(&mut self, votes: u8, cx: &mut Cx<'_, Node>) {
        fire!(cx, BecomeLeader, votes, term = self.server.term());
        let last = self.server.log().last_index();
        let now = cx.now();
        let unheard = |&id: &NodeId| Progress::new(id, last, now);
        let followers = cx.peers().iter().map(unheard).collect();
        self.server.role = Role::Leader { followers, extensions: LeaderExtensions::default() };
        self.server.leader = Some(cx.me());
        self.heartbeat_thread = HeartbeatThread::Idle;
        cx.cancel_timer(Timer::HeartbeatCall);

        let interval = cx.config().heartbeat;
        fire!(cx, NoFirstHeartbeat, interval);
        cx.set_timer(Timer::Heartbeat, exactly(interval));
    }

    // ---- heartbeats ----

    /// Implements the course's `send_heartbeat`: starts a round of AppendEntries calls, to one peer at a time.
    pub(super) fn send_heartbeat(&mut self, cx: &mut Cx<'_, Node>) {
        if self.server.is_leader() {
            let peers = cx.peers().len();
            let term = self.server.term();
            fire!(cx, SendHeartbeat, term, peers);
            self.call_next_peer(0, 0, cx);
        }
    }

    /// Calls the next peer. If all peers have been called, sleeps until the next round.
    fn call_next_peer(&mut self, peer: u8, answered: u8, cx: &mut Cx<'_, Node>) {
        self.heartbeat_thread = HeartbeatThread::Idle;
        let slot = usize::from(peer);
        let Role::Leader { followers, .. } = &mut self.server.role else { return };
        let Some(follower) = followers.get_mut(slot) else {
            return self.finish_heartbeat_round(answered, cx);
        };

        let log = &self.server.disk.log;
        let callee = follower.id;
        let last = log.last_index();
        follower.last_sent = last;
        follower.next_index = last.next();

        let commit = self.server.commit_index;
        let term = self.server.disk.term;
        self.call_count += 1;
        self.heartbeat_thread = HeartbeatThread::AwaitingReply {
            callee,
            peer_index: peer,
            call_id: self.call_count,
            term,
            last_index: last,
            reply_count: answered,
        };

        let prev = Position { index: commit, term: log.term(commit).unwrap_or_default() };
        let entries = log.entries(commit.next(), last.0 - commit.0);
        let request = AppendEntries { term, prev, entries, commit, stamp: Time::ZERO };
        send_rpc(cx, callee, self.call_count, RpcBody::AppendEntries(request));
        cx.set_timer(Timer::HeartbeatCall, exactly(cx.config().rpc_timeout));
    }

    /// Handles the reply to an AppendEntries call.
    pub(super) fn on_append_entries_reply(
        &mut self,
        from: NodeId,
        call_id: u64,
        reply_term: Term,
        success: bool,
        cx: &mut Cx<'_, Node>,
    ) {
        let (peer, term, last, answered) = match self.heartbeat_thread {
            HeartbeatThread::AwaitingReply {
                peer_index: peer,
                call_id: call,
                term,
                last_index: last,
                reply_count: answered,
                ..
            } if call == call_id => (peer, term, last, answered),
            HeartbeatThread::AwaitingReply { .. } | HeartbeatThread::Idle => {
                return drop_late_reply(from, cx);
            }
        };

        let role = self.server.role.name();
        let own = self.server.term();
        if reply_term > own {
            fire!(cx, IgnoreTermOfAck, from, reply_term, role, own);
        }

        cx.cancel_timer(Timer::HeartbeatCall);
        if let Role::Leader { followers, .. } = &mut self.server.role
            && success
            && term == own
        {
            let matched = &mut followers[usize::from(peer)].match_index;
            *matched = last.max(*matched);
            self.advance_commit(cx);
        }

        self.call_next_peer(peer + 1, answered + 1, cx);
    }

    /// Handles the timeout of an AppendEntries call.
    pub(super) fn on_heartbeat_call_timeout(&mut self, cx: &mut Cx<'_, Node>) {
        if let HeartbeatThread::AwaitingReply {
            callee,
            peer_index: peer,
            reply_count: answered,
            ..
        } = self.heartbeat_thread
        {
            report_call_timeout(callee, peer, cx);
            self.call_next_peer(peer + 1, answered, cx);
        }
    }

    fn finish_heartbeat_round(&mut self, answered: u8, cx: &mut Cx<'_, Node>) {
        let all = cx.peers().len() + 1;
        let heard = usize::from(answered) + 1;
        if heard * 2 <= all {
            fire!(cx, LeadMinority, heard, all);
        }
        cx.set_timer(Timer::Heartbeat, exactly(cx.config().heartbeat));
    }
}

fn report_call_timeout(silent: NodeId, peer: u8, cx: &mut Cx<'_, Node>) {
    let after = cx.peers().len() - usize::from(peer) - 1;
    fire!(cx, WaitForSilent, silent, limit = cx.config().rpc_timeout, after);
}

fn drop_late_reply(from: NodeId, cx: &mut Cx<'_, Node>) {
    fire!(cx, DropLate, from);
}
