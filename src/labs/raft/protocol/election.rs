//! Terms and elections (Raft §5.1, §5.2, §5.4.1; Figure 2, "RequestVote RPC" and "Rules for Servers").

use faultline_kit::detection::watch::Detector;
use faultline_kit::fire;
use faultline_sim::{Cx, NodeId, Span, exactly};

use super::lease::LeaderEvidence;
use super::log::{Entry, Payload, Position, Term};
use super::message::{Msg, RequestVote, RequestVoteReply};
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
    /// all servers). The vote is cleared for the new term.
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
        self.disk.term = term;
        self.disk.voted_for.take_if(|_| !cx.config().has(Flaw::KeepsOldVote));
        self.leader = None;
        self.save(cx);
        self.step_down(cx);
    }

    /// Becomes a follower, from any role.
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
        let led = self.leader.is_some();
        let drawn = || match led {
            true => cx.config().follower_timeout(&self.heartbeat_watch),
            false => cx.config().election_timeout_range(),
        };
        let range = self.fixed_timeout.map_or_else(drawn, exactly);
        cx.set_timer(Timer::Election, range);
    }

    /// Passes a message from the leader to the failure detector as a heartbeat. Ignores a message that arrives within
    /// half a heartbeat interval of the previous heartbeat. Messages with entries arrive at the rate of client
    /// requests, so they would distort the detector's estimate of the interval.
    pub(crate) fn record_heartbeat(&mut self, cx: &Cx<'_, Node>) {
        let (now, config) = (cx.now(), cx.config());
        let soon = |last| now.since(last) < Span(config.heartbeat.us() / 2);
        if config.detector != Detector::Timeout && !self.heartbeat_watch.last().is_some_and(soon) {
            self.heartbeat_watch.beat(now, false, &config.thresholds());
        }
    }

    /// "If election timeout elapses without receiving AppendEntries RPC from current leader or
    /// granting vote to candidate: convert to candidate" (Figure 2, followers), and "if election
    /// timeout elapses: start new election" (candidates).
    pub(crate) fn on_election_timeout(&mut self, cx: &mut Cx<'_, Node>) {
        if self.report_if_non_voter(cx.me(), cx) || self.postpone_election_if_leader_alive(cx) {
            return;
        }
        let silent = self.leader.take();
        if let Some(leader) = silent {
            self.suspected_leaders.insert(leader);
            cx.suspect(leader);
        }
        if cx.config().pre_vote {
            self.start_pre_vote(cx);
        } else {
            self.start_election(ElectionCause::Timeout(silent), cx);
        }
    }

    /// "On conversion to candidate, start election: increment currentTerm, vote for self, reset election
    /// timer, send RequestVote RPCs to all other servers" (Figure 2, candidates).
    pub(crate) fn start_election(&mut self, election_cause: ElectionCause, cx: &mut Cx<'_, Node>) {
        let me = cx.me();
        let (old, term) = (self.disk.term, Term(self.disk.term.0 + 1));
        match (&self.role, election_cause) {
            (_, ElectionCause::Transfer(leader)) => {
                fire!(cx, StartElection::Transfer, leader, term)
            }
            (_, ElectionCause::PreVotes(votes)) => fire!(cx, StartElection::PreVotes, votes, term),
            (Role::Candidate { votes, .. }, _) => fire!(
                cx,
                StartElection::Retry,
                vote_count = votes.len(),
                all = self.members.voters.len(),
                old,
                term
            ),
            (_, ElectionCause::Timeout(Some(leader))) => {
                fire!(cx, StartElection::LeaderSilent, leader, old, term)
            }
            (_, ElectionCause::Timeout(None)) => fire!(cx, StartElection::NoLeader, old, term),
        }
        self.leader = None;
        self.disk.term = term;
        self.disk.voted_for = Some(me);
        self.save(cx);
        self.role =
            Role::Candidate { votes: ServerSet::singleton(me), refusals: ServerSet::default() };
        self.reset_election_timer(cx);
        let last = self.disk.log.last();
        let ordered = matches!(election_cause, ElectionCause::Transfer(_));
        self.send_to_voters(
            Msg::RequestVote(RequestVote { term, last_log_entry: last, is_transfer: ordered }),
            cx,
        );
        self.become_leader_if_elected(cx);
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
            // "Servers … process a RequestVote request even if they believe a current cluster leader exists", if that
            // leader requested the election (dissertation §4.2.3).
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

    /// Handles RequestVote (Figure 2, RequestVote RPC, receiver).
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
        let reply = RequestVoteReply { term: self.disk.term, granted };
        cx.send(from, Msg::RequestVoteReply(reply));
    }

    /// Returns whether to grant the candidate this server's vote.
    fn should_grant_vote(&self, from: NodeId, request: RequestVote, cx: &mut Cx<'_, Node>) -> bool {
        let own = self.disk.term;
        if request.term < own {
            fire!(cx, RefuseVoteStaleTerm, from, own, term = request.term);
            return false;
        }
        let again = cx.config().has(Flaw::TwoVotes) && self.role == Role::Follower;
        if let Some(other) = self.disk.voted_for.filter(|other| *other != from && !again) {
            fire!(cx, RefuseVoteTaken, other, own);
            return false;
        }
        let (theirs, mine) = (request.last_log_entry, self.disk.log.last());
        let is_behind = match cx.config().flaw {
            Some(Flaw::NoLogCheck) => false,
            Some(Flaw::LongerLogWins) => theirs.index < mine.index,
            _ => !is_up_to_date(theirs, mine),
        };
        if is_behind {
            fire!(
                cx,
                RefuseVoteLogBehind,
                from,
                their_log_end = theirs.describe_end(),
                log_end = mine.describe_end()
            );
            return false;
        }
        match self.disk.voted_for {
            None => fire!(
                cx,
                GrantVote,
                own,
                from,
                their_log_end = theirs.describe_end(),
                log_end = mine.describe_end()
            ),
            Some(vote) => fire!(
                cx,
                GrantVote::Again,
                vote,
                own,
                from,
                their_log_end = theirs.describe_end(),
                log_end = mine.describe_end()
            ),
        }
        true
    }

    /// Handles a vote. A server counts it "only while it is still candidate in the same term" (§5.2).
    pub(crate) fn on_request_vote_reply(
        &mut self,
        from: NodeId,
        reply: RequestVoteReply,
        cx: &mut Cx<'_, Node>,
    ) {
        let term = self.disk.term;
        let of_this_term = reply.term == term || cx.config().has(Flaw::VotesFromThePast);
        match &mut self.role {
            Role::Candidate { votes, .. } if of_this_term && reply.granted => {
                votes.insert(from);
                fire!(cx, CountVote, votes, term, quorum = self.members.describe_quorum());
                self.become_leader_if_elected(cx);
            }
            Role::Candidate { refusals, .. } if of_this_term => {
                refusals.insert(from);
                fire!(cx, CountRefusal, refusals, term);
            }
            Role::Leader { .. } if reply.term == term => {
                fire!(cx, IgnoreVote::AlreadyWon, term);
            }
            role => {
                fire!(cx, IgnoreVote::Stale, role = role.name(), term, their_term = reply.term);
            }
        }
    }

    /// "If votes received from majority of servers: become leader" (Figure 2, candidates).
    fn become_leader_if_elected(&mut self, cx: &mut Cx<'_, Node>) {
        match self.role {
            Role::Candidate { votes, .. } if self.members.is_quorum(votes) => {
                self.become_leader(votes, cx);
            }
            Role::Candidate { .. }
            | Role::PreCandidate { .. }
            | Role::Follower
            | Role::Leader { .. } => {}
        }
    }

    fn become_leader(&mut self, votes: ServerSet, cx: &mut Cx<'_, Node>) {
        let term = self.disk.term;
        let members = self.members.voters.len();
        fire!(cx, BecomeLeader, members, term, votes, vote_count = votes.len());
        let last = self.disk.log.last_index();
        let now = cx.now();
        let me = cx.me();
        let others = self.members.all_members().iter().filter(|id| *id != me);
        let followers = others.map(|id| Progress::new(id, last, now)).collect();
        self.role = Role::Leader { followers, extensions: LeaderExtensions::default() };
        self.leader = Some(cx.me());
        cx.cancel_timer(Timer::Election);
        if !cx.config().has(Flaw::NoNoOp) {
            // Entries of earlier terms can only be committed together with an entry of the leader's term (§5.4.2, §8).
            fire!(cx, AppendNoOp, term, index = last.next());
            self.disk.log.push(Entry { term, payload: Payload::NoOp });
            self.save(cx);
        }
        // "Upon election: send initial empty AppendEntries RPCs (heartbeat) to each server" (Figure 2, leaders). In
        // this lab, those messages carry the no-op entry.
        self.send_heartbeats(cx);
        self.commit_if_sole_voter(cx);
    }
}

/// Returns whether a candidate's log is at least as up-to-date as the voter's. Compares the terms of the last entries
/// first, then the lengths (§5.4.1).
pub(crate) fn is_up_to_date(candidate: Position, voter: Position) -> bool {
    (candidate.term, candidate.index) >= (voter.term, voter.index)
}
