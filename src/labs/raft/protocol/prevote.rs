//! PreVote: a server asks whether it could win before it starts a new term (dissertation §9.6).

use faultline_kit::{fire, seeded_bug};
use faultline_sim::{Cx, NodeId};

use super::election::{ElectionCause, is_up_to_date};
use super::lease::LeaderEvidence;
use super::log::Term;
use super::message::{Msg, PreVote, PreVoteReply};
use super::node::{Node, Role, Server, ServerSet};
use super::rules::reasons;
use super::variants::Flaw;

impl Server {
    /// Asks all other voters whether they would vote for this server. This changes no server's term.
    pub(crate) fn start_pre_vote(&mut self, cx: &mut Cx<'_, Node>) {
        let term = self.disk.term;
        let next = Term(term.0 + 1);
        fire!(cx, StartPreVote, term, next);
        self.role = Role::PreCandidate { votes: ServerSet::singleton(cx.me()) };
        self.reset_election_timer(cx);
        let last_log_entry = self.disk.log.last();
        self.send_to_voters(Msg::PreVote(PreVote { next_term: next, last_log_entry }), cx);
        self.count_pre_votes(cx);
    }

    pub(crate) fn on_pre_vote(&mut self, from: NodeId, request: PreVote, cx: &mut Cx<'_, Node>) {
        let granted = self.should_grant_pre_vote(from, request, cx);
        let reply = PreVoteReply { term: self.disk.term, next_term: request.next_term, granted };
        cx.send(from, Msg::PreVoteReply(reply));
    }

    /// Returns whether to grant a pre-vote. Unlike a vote, a pre-vote is not binding, so a server may grant pre-votes
    /// to several servers.
    fn should_grant_pre_vote(&self, from: NodeId, request: PreVote, cx: &mut Cx<'_, Node>) -> bool {
        let own = self.disk.term;
        if request.next_term <= own {
            fire!(cx, RefusePreVoteStale, from, own, next_term = request.next_term);
            return false;
        }

        let evidence = self.recent_leader_evidence(cx);
        seeded_bug!(cx.config(), Flaw::PreVoteWhileLed, evidence = None);
        if let Some(evidence) = evidence {
            match evidence {
                LeaderEvidence::IsLeader => fire!(cx, RefusePreVoteLed::IsLeader),
                LeaderEvidence::RecentContact { since, min_timeout } => {
                    fire!(cx, RefusePreVoteLed::RecentContact, since, min_timeout)
                }
                LeaderEvidence::RecentRestart { since, min_timeout } => {
                    fire!(cx, RefusePreVoteLed::RecentRestart, since, min_timeout)
                }
            }
            return false;
        }

        let own_last = self.disk.log.last();
        let their_log_end = request.last_log_entry.describe_end();
        let log_end = own_last.describe_end();
        if !is_up_to_date(request.last_log_entry, own_last) {
            fire!(cx, RefusePreVoteLogBehind, from, their_log_end, log_end);
            return false;
        }

        fire!(cx, GrantPreVote, from, their_log_end, log_end);
        true
    }

    pub(crate) fn on_pre_vote_reply(
        &mut self,
        from: NodeId,
        reply: PreVoteReply,
        cx: &mut Cx<'_, Node>,
    ) {
        let next = Term(self.disk.term.0 + 1);
        match &mut self.role {
            Role::PreCandidate { votes } if reply.granted && reply.next_term == next => {
                votes.insert(from);
                fire!(cx, CountPreVote, votes, next);
                self.count_pre_votes(cx);
            }
            role => {
                let role = role.name();
                if reply.granted {
                    fire!(cx, IgnorePreVote::Stale, role, next, asked_term = reply.next_term)
                } else {
                    fire!(cx, IgnorePreVote::Refused, from, asked_term = reply.next_term)
                }
            }
        }
    }

    fn count_pre_votes(&mut self, cx: &mut Cx<'_, Node>) {
        if let Role::PreCandidate { votes } = self.role
            && self.members.is_quorum(votes)
        {
            self.start_election(ElectionCause::PreVotes(votes), cx);
        }
    }
}
