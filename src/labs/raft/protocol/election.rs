//! Terms and elections (Raft §5.1, §5.2, §5.4.1; Figure 2, "RequestVote RPC" and "Rules for Servers").

use faultline_kit::detection::watch::Detector;
use faultline_kit::{fire, seeded_bug};
use faultline_sim::{Cx, NodeId, Span, exactly};

use super::lease::LeaderEvidence;
use super::log::{Entry, Payload, Position, Term};
use super::message::{AskedIn, Msg, RequestVote, RequestVoteReply};
use super::mutations;
use super::node::{LeaderExtensions, Node, Progress, Role, Server, ServerSet, Timer};
use super::rules::reasons;
use super::variants::Flaw;

/// The reason why a server starts an election.
#[derive(Clone, Copy)]
pub(crate) enum ElectionCause {
    /// The election timeout elapsed. Contains the previous leader, if one was known.
    Timeout(Option<NodeId>),
    /// These servers granted a pre-vote (dissertation §9.6).
    PreVotes(ServerSet),
    /// The given leader is transferring its leadership to this server (dissertation §3.10).
    Transfer(NodeId),
}

impl Server {
    /// "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower" (Figure 2,
    /// all servers). `on_message` in `node.rs` calls this before any handler sees the message.
    pub(crate) fn adopt_term(&mut self, term: Term, from: NodeId, cx: &mut Cx<'_, Node>) {
        let old = self.disk.term;
        let role = self.role.name();
        match self.role {
            Role::Follower => fire!(cx, AdoptTerm, from, term, old),
            Role::Leader { .. } => fire!(cx, AdoptTerm::StepDown, from, term, old, role),
            Role::Candidate { .. } | Role::PreCandidate { .. } => {
                fire!(cx, AdoptTerm::Candidate, from, term, old, role)
            }
        }

        seeded_bug!(
            cx.config(),
            Flaw::KeepsOldVote,
            return mutations::enter_term_with_old_vote(self, term, cx)
        );
        self.disk.term = term;
        // A vote is valid for one term only.
        self.disk.voted_for = None;
        self.leader = None;
        self.save(cx);
        self.step_down(cx);
    }

    /// Becomes a follower, from any role. A leader has no election timer, so it starts one.
    pub(crate) fn step_down(&mut self, cx: &mut Cx<'_, Node>) {
        if self.is_leader() {
            cx.cancel_timer(Timer::Heartbeat);
            self.reset_election_timer(cx);
        }
        self.role = Role::Follower;
    }

    /// Restarts the election timer with a new random timeout (§5.2), so that servers that once timed out together are
    /// unlikely to do so again.
    pub(crate) fn reset_election_timer(&self, cx: &mut Cx<'_, Node>) {
        let timeout = if self.leader.is_some() {
            cx.config().follower_timeout(&self.heartbeat_watch)
        } else {
            cx.config().election_timeout_range()
        };
        seeded_bug!(
            cx.config(),
            Flaw::NeverRedrawn,
            timeout = exactly(self.mutation_state.fixed_timeout)
        );
        cx.set_timer(Timer::Election, timeout);
    }

    /// Passes a message from the leader to the failure detector as a heartbeat. Ignores a message that arrives within
    /// half a heartbeat interval of the previous heartbeat. Messages with entries arrive at the rate of client
    /// requests, so they would distort the detector's estimate of the interval.
    pub(crate) fn record_heartbeat(&mut self, cx: &Cx<'_, Node>) {
        let now = cx.now();
        let config = cx.config();
        let is_recent = |last| now.since(last) < Span(config.heartbeat.us() / 2);
        let follows_closely = self.heartbeat_watch.last().is_some_and(is_recent);

        if config.detector != Detector::Timeout && !follows_closely {
            self.heartbeat_watch.beat(now, false, &config.thresholds());
        }
    }

    /// "If election timeout elapses without receiving AppendEntries RPC from current leader or
    /// granting vote to candidate: convert to candidate" (Figure 2, followers), and "if election
    /// timeout elapses: start new election" (candidates).
    pub(crate) fn on_election_timeout(&mut self, cx: &mut Cx<'_, Node>) {
        // Extensions, which are not in Figure 2: members without a vote, and CheckQuorum.
        if self.report_if_non_voter(cx.me(), cx) || self.postpone_election_if_leader_alive(cx) {
            return;
        }

        let silent_leader = self.leader.take();
        if let Some(leader) = silent_leader {
            self.suspected_leaders.insert(leader);
            cx.suspect(leader);
        }

        if cx.config().pre_vote {
            self.start_pre_vote(cx);
        } else {
            self.start_election(ElectionCause::Timeout(silent_leader), cx);
        }
    }

    /// "On conversion to candidate, start election" (Figure 2, candidates).
    pub(crate) fn start_election(&mut self, cause: ElectionCause, cx: &mut Cx<'_, Node>) {
        let me = cx.me();
        let term = Term(self.disk.term.0 + 1);
        self.report_election(cause, term, cx);
        self.leader = None;

        // "Increment currentTerm."
        self.disk.term = term;

        // "Vote for self."
        self.disk.voted_for = Some(me);
        self.save(cx);
        self.role =
            Role::Candidate { votes: ServerSet::singleton(me), refusals: ServerSet::default() };

        // "Reset election timer."
        self.reset_election_timer(cx);

        // "Send RequestVote RPCs to all other servers."
        let request = RequestVote {
            term,
            last_log_entry: self.disk.log.last(),
            is_transfer: matches!(cause, ElectionCause::Transfer(_)),
        };
        self.send_to_voters(Msg::RequestVote(request), cx);

        // A sole voter is a majority by itself.
        self.become_leader_if_elected(cx);
    }

    /// Reports why this server starts an election for `term`.
    fn report_election(&self, cause: ElectionCause, term: Term, cx: &mut Cx<'_, Node>) {
        let old = self.disk.term;
        match (&self.role, cause) {
            (_, ElectionCause::Transfer(leader)) => {
                fire!(cx, StartElection::Transfer, leader, term)
            }
            (_, ElectionCause::PreVotes(votes)) => fire!(cx, StartElection::PreVotes, votes, term),
            (Role::Candidate { votes, .. }, _) => {
                let all = self.members.voters.len();
                fire!(cx, StartElection::Retry, vote_count = votes.len(), all, old, term)
            }
            (_, ElectionCause::Timeout(Some(leader))) => {
                fire!(cx, StartElection::LeaderSilent, leader, old, term)
            }
            (_, ElectionCause::Timeout(None)) => fire!(cx, StartElection::NoLeader, old, term),
        }
    }

    /// Sends a message to all other voters.
    pub(crate) fn send_to_voters(&self, msg: Msg, cx: &mut Cx<'_, Node>) {
        let me = cx.me();
        for voter in self.members.all_voters().iter().filter(|voter| *voter != me) {
            cx.send(voter, msg.clone());
        }
    }

    /// Returns whether to ignore a RequestVote because a current leader is known (dissertation §4.2.3).
    pub(crate) fn should_withhold_vote(
        &self,
        from: NodeId,
        request: RequestVote,
        cx: &mut Cx<'_, Node>,
    ) -> bool {
        if request.is_transfer {
            // The current leader has asked for this election, so its existence is no reason to refuse.
            return false;
        }
        let Some(evidence) = self.reason_to_block_election(cx) else { return false };

        let term = request.term;
        match evidence {
            LeaderEvidence::IsLeader => fire!(cx, RefuseVoteLed::IsLeader, from, term),
            LeaderEvidence::RecentContact { since, min_timeout } => {
                fire!(cx, RefuseVoteLed::RecentContact, since, min_timeout, from, term)
            }
            LeaderEvidence::RecentRestart { since, min_timeout } => {
                fire!(cx, RefuseVoteLed::RecentRestart, since, min_timeout, from, term)
            }
        }
        true
    }

    /// Handles RequestVote (Figure 2, RequestVote RPC, receiver). `from` is the paper's candidateId.
    pub(crate) fn on_request_vote(
        &mut self,
        from: NodeId,
        request: RequestVote,
        cx: &mut Cx<'_, Node>,
    ) {
        let granted = self.should_grant_vote(from, request, cx);
        if granted {
            self.disk.voted_for = Some(from);
            self.save(cx);
            self.reset_election_timer(cx);
        }

        let reply =
            RequestVoteReply { term: self.disk.term, granted, asked_in: AskedIn(request.term) };
        cx.send(from, Msg::RequestVoteReply(reply));
    }

    /// Returns whether to grant the candidate this server's vote.
    fn should_grant_vote(&self, from: NodeId, request: RequestVote, cx: &mut Cx<'_, Node>) -> bool {
        let current_term = self.disk.term;

        // 1. "Reply false if term < currentTerm."
        if request.term < current_term {
            fire!(cx, RefuseVoteStaleTerm, from, own = current_term, term = request.term);
            return false;
        }

        // 2. "If votedFor is null or candidateId, …"
        let voted_for = self.disk.voted_for;
        seeded_bug!(cx.config(), Flaw::TwoVotes, voted_for = mutations::vote_unless_follower(self));
        if let Some(other) = voted_for
            && other != from
        {
            fire!(cx, RefuseVoteTaken, other, own = current_term);
            return false;
        }

        // "… and candidate's log is at least as up-to-date as receiver's log, …"
        let candidate_last = request.last_log_entry;
        let own_last = self.disk.log.last();
        let is_behind = !is_up_to_date(candidate_last, own_last);
        seeded_bug!(cx.config(), Flaw::NoLogCheck, is_behind = false);
        seeded_bug!(
            cx.config(),
            Flaw::LongerLogWins,
            is_behind = candidate_last.index < own_last.index
        );
        let their_log_end = candidate_last.describe_end();
        let log_end = own_last.describe_end();
        if is_behind {
            fire!(cx, RefuseVoteLogBehind, from, their_log_end, log_end);
            return false;
        }

        // "… grant vote."
        match self.disk.voted_for {
            None => fire!(cx, GrantVote, own = current_term, from, their_log_end, log_end),
            Some(vote) => {
                fire!(cx, GrantVote::Again, vote, own = current_term, from, their_log_end, log_end)
            }
        }
        true
    }

    /// Handles a vote. It counts only while this server is a candidate in the term of the vote (§5.2).
    pub(crate) fn on_request_vote_reply(
        &mut self,
        from: NodeId,
        reply: RequestVoteReply,
        cx: &mut Cx<'_, Node>,
    ) {
        let term = self.disk.term;
        let is_of_this_term = reply.term == term;
        seeded_bug!(
            cx.config(),
            Flaw::VotesFromThePast,
            is_of_this_term = is_of_this_term || !self.is_leader()
        );

        match &mut self.role {
            Role::Candidate { votes, .. } if is_of_this_term && reply.granted => {
                votes.insert(from);
                fire!(cx, CountVote, votes, term, quorum = self.members.describe_quorum());
                self.become_leader_if_elected(cx);
            }
            Role::Candidate { refusals, .. } if is_of_this_term => {
                refusals.insert(from);
                fire!(cx, CountRefusal, refusals, term);
            }
            Role::Leader { .. } if is_of_this_term => fire!(cx, IgnoreVote::AlreadyWon, term),
            role => fire!(cx, IgnoreVote::Stale, role = role.name(), term, their_term = reply.term),
        }
    }

    /// "If votes received from majority of servers: become leader" (Figure 2, candidates).
    fn become_leader_if_elected(&mut self, cx: &mut Cx<'_, Node>) {
        if let Role::Candidate { votes, .. } = self.role
            && self.members.is_quorum(votes)
        {
            self.become_leader(votes, cx);
        }
    }

    fn become_leader(&mut self, votes: ServerSet, cx: &mut Cx<'_, Node>) {
        let me = cx.me();
        let members = self.members.voters.len();
        fire!(cx, BecomeLeader, members, term = self.disk.term, votes, vote_count = votes.len());

        // nextIndex and matchIndex are "reinitialized after election" (Figure 2, state).
        let last_index = self.disk.log.last_index();
        let others = self.members.all_members().iter().filter(|id| *id != me);
        let followers = others.map(|id| Progress::new(id, last_index, cx.now())).collect();
        self.role = Role::Leader { followers, extensions: LeaderExtensions::default() };
        self.leader = Some(me);
        cx.cancel_timer(Timer::Election);

        // "Upon election: send initial empty AppendEntries RPCs (heartbeat) to each server" (Figure 2, leaders). Here,
        // those messages carry the no-op entry.
        self.append_no_op(cx);
        self.send_heartbeats(cx);
        self.commit_if_sole_voter(cx);
    }

    /// Appends an entry of the new term. Entries of earlier terms can only be committed together with one (§5.4.2, §8).
    fn append_no_op(&mut self, cx: &mut Cx<'_, Node>) {
        seeded_bug!(cx.config(), Flaw::NoNoOp, return);
        let term = self.disk.term;
        fire!(cx, AppendNoOp, term, index = self.disk.log.last_index().next());
        self.disk.log.push(Entry { term, payload: Payload::NoOp });
        self.save(cx);
    }
}

/// Returns whether a candidate's log is at least as up-to-date as the voter's. Compares the terms of the last entries
/// first, then the lengths (§5.4.1).
pub(crate) fn is_up_to_date(candidate: Position, voter: Position) -> bool {
    (candidate.term, candidate.index) >= (voter.term, voter.index)
}
