//! CheckQuorum and leader leases (dissertation §6.2, §6.4.1, §4.2.3).
//!
//! Every AppendEntries carries a *stamp*: the time on the leader's clock when the round of messages was sent. Stamps
//! are adjusted so that each round has a greater stamp than the previous round. The reply echoes the stamp, so the
//! leader knows the latest round that each follower has received. No other leader can be elected for a certain time
//! after the latest round that a majority has received. Clocks of different servers are never compared.

use faultline_kit::{fire, seeded_bug};
use faultline_sim::{Cx, NodeId, Span, Time};

use super::config::Reads;
use super::mutations;
use super::node::{Node, Progress, Role, Server, Timer};
use super::rules::reasons;
use super::variants::Flaw;

/// The reason why a server assumes that a leader is alive.
pub(crate) enum LeaderEvidence {
    /// The server is the leader itself.
    IsLeader,
    /// The server heard from a leader `since` ago, which is less than the minimum election timeout.
    RecentContact { since: Span, min_timeout: Span },
    /// The server restarted `since` ago, and may have acknowledged a leader just before it crashed.
    RecentRestart { since: Span, min_timeout: Span },
}

impl Server {
    /// Returns evidence of a current leader, if there is any: "if a server receives a RequestVote request within the
    /// minimum election timeout of hearing from a current leader, it does not update its term or grant its vote"
    /// (dissertation §4.2.3).
    pub(crate) fn recent_leader_evidence(&self, cx: &Cx<'_, Node>) -> Option<LeaderEvidence> {
        if self.is_leader() {
            return Some(LeaderEvidence::IsLeader);
        }

        let min_timeout = cx.config().election_min;
        let within = |at: Option<Time>| {
            let since = cx.now().since(at?);
            (since < min_timeout).then_some(since)
        };

        if let Some(since) = within(self.last_leader_contact) {
            return Some(LeaderEvidence::RecentContact { since, min_timeout });
        }

        // A restarted server does not know which leader it acknowledged just before the crash. A server that starts in
        // term 0 has never acknowledged a leader.
        if !cx.config().check_quorum {
            return None;
        }

        let since = within(self.restarted_at)?;
        Some(LeaderEvidence::RecentRestart { since, min_timeout })
    }

    /// Returns the evidence that a leader is alive, if that evidence forbids this server to start an election or to
    /// vote. This restriction applies only with CheckQuorum. Returns `None` if the server may both campaign and vote.
    pub(crate) fn reason_to_block_election(&self, cx: &Cx<'_, Node>) -> Option<LeaderEvidence> {
        seeded_bug!(cx.config(), Flaw::VoteWhileLed, return None);
        if cx.config().check_quorum { self.recent_leader_evidence(cx) } else { None }
    }

    /// Steps down, and returns true, if no majority has replied for an election timeout (dissertation §6.2). The term
    /// does not change.
    pub(crate) fn step_down_if_quorum_lost(&mut self, cx: &mut Cx<'_, Node>) -> bool {
        seeded_bug!(cx.config(), Flaw::NeverResigns, return false);
        if !cx.config().check_quorum {
            return false;
        }

        let silent = self.majority_silence(cx);
        let timeout = cx.config().election_max;
        if silent <= timeout {
            return false;
        }

        fire!(cx, Resign, silent, timeout);
        self.leader = None;
        self.step_down(cx);
        true
    }

    /// Returns how long ago a majority last replied to this leader.
    pub(crate) fn majority_silence(&self, cx: &Cx<'_, Node>) -> Span {
        let heard = self.quorum_value(cx, cx.now(), |follower| follower.last_reply_at);
        cx.now().since(heard)
    }

    /// Records that a follower has acknowledged the round of messages that the leader sent at `stamp`.
    pub(crate) fn record_reply(&mut self, from: NodeId, stamp: Time, cx: &mut Cx<'_, Node>) {
        let now = cx.now();
        let Role::Leader { followers, .. } = &mut self.role else { return };
        let Some(follower) = followers.iter_mut().find(|follower| follower.id == from) else {
            return;
        };

        follower.last_reply_at = now;
        let is_newer = stamp > follower.acked_stamp;
        follower.acked_stamp = follower.acked_stamp.max(stamp);
        if is_newer && cx.config().reads != Reads::Log {
            self.renew_lease(cx);
            self.answer_reads(cx);
        }
    }

    /// Returns the send time (stamp) of the latest round of messages that a majority has acknowledged.
    pub(crate) fn quorum_acked_stamp(&self, cx: &Cx<'_, Node>) -> Time {
        self.quorum_value(cx, Time(u64::MAX), |follower| follower.acked_stamp)
    }

    /// "The leader's lease is extended to start + election timeout / clock drift bound" once a majority has
    /// acknowledged the round that was sent at `start` (dissertation §6.4.1).
    fn renew_lease(&mut self, cx: &mut Cx<'_, Node>) {
        if cx.config().reads != Reads::Lease {
            return;
        }

        let start = self.quorum_acked_stamp(cx).min(cx.now());
        seeded_bug!(
            cx.config(),
            Flaw::LeaseFromAnswer,
            start = mutations::time_of_answers(self, cx)
        );
        let until = start + cx.config().lease_duration();
        let Role::Leader { extensions, .. } = &mut self.role else { return };
        // No round has been acknowledged yet if `start` is zero.
        if start > Time::ZERO {
            extensions.lease_until = extensions.lease_until.max(Some(until));
        }
    }

    /// Returns the local time until which this server can be certain that there is no other leader.
    pub fn lease_until(&self) -> Option<Time> {
        match &self.role {
            Role::Leader { extensions, .. } if !extensions.gave_up_lease => extensions.lease_until,
            Role::Leader { .. }
            | Role::Follower
            | Role::Candidate { .. }
            | Role::PreCandidate { .. } => None,
        }
    }

    /// Returns the highest value that a majority has reached. `leader_value` is the leader's own value, and
    /// `follower_value` extracts a follower's value from its progress record.
    pub(crate) fn quorum_value<T: Copy + Ord + Default>(
        &self,
        cx: &Cx<'_, Node>,
        leader_value: T,
        follower_value: impl Fn(&Progress) -> T,
    ) -> T {
        let Role::Leader { followers, .. } = &self.role else { return T::default() };
        let me = cx.me();
        let value = |id: NodeId| {
            if id == me {
                return leader_value;
            }
            followers
                .iter()
                .find(|follower| follower.id == id)
                .map_or(T::default(), &follower_value)
        };

        self.members.quorum_value(value).unwrap_or_default()
    }

    /// Starts a new round of messages to the followers. The new round's timestamp is later than the timestamps of all
    /// earlier rounds.
    pub(crate) fn begin_round(&mut self, cx: &Cx<'_, Node>) {
        if let Role::Leader { extensions, .. } = &mut self.role {
            extensions.round_stamp = cx.now().max(extensions.round_stamp + Span(1));
        }
    }

    /// Returns the stamp of the leader's latest round of messages, or zero if this server is not the leader.
    pub(crate) fn round_stamp(&self) -> Time {
        let Role::Leader { extensions, .. } = &self.role else { return Time::ZERO };
        extensions.round_stamp
    }

    /// Postpones an election, and returns true, if CheckQuorum is on and the server still has evidence of a live
    /// leader. This happens if the election timer fires early, for example because the user fired it. A server that
    /// campaigned right after acknowledging a leader would invalidate that leader's lease.
    pub(crate) fn postpone_election_if_leader_alive(&self, cx: &mut Cx<'_, Node>) -> bool {
        let Some(evidence) = self.reason_to_block_election(cx) else { return false };
        match evidence {
            LeaderEvidence::IsLeader => fire!(cx, HoldElection::IsLeader),
            LeaderEvidence::RecentContact { since, min_timeout } => {
                fire!(cx, HoldElection::RecentContact, since, min_timeout)
            }
            LeaderEvidence::RecentRestart { since, min_timeout } => {
                fire!(cx, HoldElection::RecentRestart, since, min_timeout)
            }
        }

        cx.set_timer(Timer::Election, cx.config().election_timeout_range());
        true
    }
}
