//! PreVote: a server asks whether it could win before it starts a new term (dissertation §9.6).

use faultline_kit::fire;
use faultline_sim::{Cx, NodeId};

use super::election::{ElectionCause, is_up_to_date};
use super::log::Term;
use super::message::{Msg, PreVote, PreVoteReply};
use super::node::{Node, Role, Server, ServerSet};
use super::rules::{Rule, reasons};
use super::variants::Flaw;

impl Server {
    /// Asks all other voters whether they would vote for this server. This changes no server's term.
    pub(super) fn start_pre_vote(&mut self, cx: &mut Cx<'_, Node>) {
        let term = self.disk.term;
        let next = Term(term.0 + 1);
        fire!(cx, StartPreVote, term, next);
        self.role = Role::PreCandidate { votes: ServerSet::singleton(cx.me()) };
        self.reset_election_timer(cx);
        let last = self.disk.log.last();
        self.send_to_voters(Msg::PreVote(PreVote { next_term: next, last_log_entry: last }), cx);
        self.count_pre_votes(cx);
    }

    pub(super) fn on_pre_vote(&mut self, from: NodeId, request: PreVote, cx: &mut Cx<'_, Node>) {
        let granted = self.should_grant_pre_vote(from, request, cx);
        let PreVote { next_term: next, .. } = request;
        let reply = PreVoteReply { term: self.disk.term, next_term: next, granted };
        cx.send(from, Msg::PreVoteReply(reply));
    }

    /// Returns whether to grant a pre-vote. Unlike a vote, a pre-vote is not binding, so a server may grant pre-votes
    /// to several servers.
    fn should_grant_pre_vote(&self, from: NodeId, request: PreVote, cx: &mut Cx<'_, Node>) -> bool {
        let (me, own) = (cx.me(), self.disk.term);
        if request.next_term <= own {
            fire!(cx, RefusePreVoteStale, from, own, next_term = request.next_term);
            return false;
        }
        if let Some(why) = self.recent_leader_evidence(cx)
            && !cx.config().has(Flaw::PreVoteWhileLed)
        {
            cx.fire(Rule::RefusePreVoteLed, || why.describe(me));
            return false;
        }
        let mine = self.disk.log.last();
        if !is_up_to_date(request.last_log_entry, mine) {
            cx.fire(Rule::RefusePreVoteLogBehind, || {
                let (theirs, mine) = (request.last_log_entry.describe_end(), mine.describe_end());
                format!("{from}'s log is behind (it {theirs}, and {me}'s {mine})")
            });
            return false;
        }
        cx.fire(Rule::GrantPreVote, || {
            let (theirs, mine) = (request.last_log_entry.describe_end(), mine.describe_end());
            format!("{me} hears no leader; {from}'s log {theirs}, and {me}'s {mine}")
        });
        true
    }

    pub(super) fn on_pre_vote_reply(
        &mut self,
        from: NodeId,
        reply: PreVoteReply,
        cx: &mut Cx<'_, Node>,
    ) {
        let next = Term(self.disk.term.0 + 1);
        match &mut self.role {
            Role::PreCandidate { votes } if reply.granted && reply.next_term == next => {
                votes.insert(from);
                let votes = *votes;
                fire!(cx, CountPreVote, votes, next);
                self.count_pre_votes(cx);
            }
            role => {
                let role = role.name();
                match reply.granted {
                    true => fire!(cx, IgnorePreVote, role, next, next_term = reply.next_term),
                    false => fire!(cx, IgnorePreVote::Case2, from, next_term = reply.next_term),
                }
            }
        }
    }

    fn count_pre_votes(&mut self, cx: &mut Cx<'_, Node>) {
        match self.role {
            Role::PreCandidate { votes } if self.members.is_quorum(votes) => {
                self.start_election(ElectionCause::PreVotes(votes), cx);
            }
            Role::PreCandidate { .. }
            | Role::Follower
            | Role::Candidate { .. }
            | Role::Leader { .. } => {}
        }
    }
}
