//! Leadership transfer: a leader hands over to a chosen server (dissertation §3.10).

use faultline_kit::{fire, seeded_bug};
use faultline_sim::{Cx, NodeId, Time};

use super::election::ElectionCause;
use super::log::Term;
use super::message::Msg;
use super::node::{Node, Role, Server};
use super::rules::reasons;
use super::variants::Flaw;

/// A leadership transfer in progress.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Transfer {
    /// The intended new leader.
    pub target: NodeId,
    /// Time at which the leader aborts the transfer, by its own clock.
    pub deadline: Time,
    /// Whether TimeoutNow has been sent to the target.
    pub timeout_now_sent: bool,
}

impl Server {
    pub(crate) fn on_transfer_command(&mut self, target: NodeId, cx: &mut Cx<'_, Node>) {
        let Role::Leader { extensions, .. } = &self.role else { return };
        if !cx.config().transfer {
            return fire!(cx, RefuseOrder::TransferOff);
        }
        if let Some(Transfer { target, .. }) = extensions.transfer {
            return fire!(cx, RefuseOrder::SecondTransfer, target);
        }
        if target == cx.me() {
            return fire!(cx, RefuseOrder::AlreadyLeader);
        }

        if !self.members.voters.contains(target) {
            return fire!(cx, RefuseOrder::TargetHasNoVote, target);
        }

        // Refuse during a membership change. The leader may still append a configuration entry that the target never
        // gets, and servers with that entry would not vote for the target.
        if self.is_changing_membership() {
            return fire!(cx, RefuseOrder::DuringChange);
        }

        let deadline = cx.now() + cx.config().election_max;
        fire!(cx, StartTransfer, target, deadline);
        let Role::Leader { extensions, .. } = &mut self.role else { return };

        extensions.transfer = Some(Transfer { target, deadline, timeout_now_sent: false });
        self.advance_transfer(cx);
    }

    /// "The prior leader … sends a TimeoutNow request to the target server" once the target has the whole log.
    pub(crate) fn advance_transfer(&mut self, cx: &mut Cx<'_, Node>) {
        let last = self.disk.log.last_index();
        let term = self.disk.term;
        let Role::Leader { followers, extensions } = &mut self.role else { return };
        let Some(Transfer { target, timeout_now_sent: false, .. }) = extensions.transfer else {
            return;
        };

        let follower = followers.iter().find(|follower| follower.id == target);
        if follower.is_none_or(|follower| follower.match_index < last) {
            return;
        }

        // From now on the target may be elected at any time. So this leader cannot use a lease for the rest of its
        // term, even if the transfer is aborted.
        extensions.gave_up_lease = true;
        seeded_bug!(cx.config(), Flaw::LeaseKeptInTransfer, extensions.gave_up_lease = false);
        if let Some(transfer) = &mut extensions.transfer {
            transfer.timeout_now_sent = true;
        }

        fire!(cx, SendTimeoutNow, target, last);
        cx.send(target, Msg::TimeoutNow(term));
    }

    /// "If leadership transfer does not complete after about an election timeout, the prior leader aborts
    /// the transfer and resumes accepting client requests."
    pub(crate) fn abort_overdue_transfer(&mut self, cx: &mut Cx<'_, Node>) {
        seeded_bug!(cx.config(), Flaw::TransferNeverGivenUp, return);
        let now = cx.now();
        let Role::Leader { extensions, .. } = &mut self.role else { return };
        if let Some(Transfer { target, deadline, .. }) = extensions.transfer
            && now >= deadline
        {
            extensions.transfer = None;
            fire!(cx, AbortTransfer, target, deadline);
        }
    }

    /// Returns the target of the transfer in progress, if any.
    pub(crate) fn transfer_target(&self) -> Option<NodeId> {
        match &self.role {
            Role::Leader { extensions, .. } => extensions.transfer.map(|transfer| transfer.target),
            Role::Follower | Role::PreCandidate { .. } | Role::Candidate { .. } => None,
        }
    }

    /// "This causes the target server to start an election" immediately, regardless of its timer and without a
    /// pre-vote.
    pub(crate) fn on_timeout_now(&mut self, from: NodeId, term: Term, cx: &mut Cx<'_, Node>) {
        let own = self.disk.term;
        let role = self.role.name();
        let has_vote = self.members.voters.contains(cx.me());
        if term < own || self.is_leader() || !has_vote {
            return if has_vote {
                fire!(cx, IgnoreTimeoutNow::Stale, term, role, own)
            } else {
                fire!(cx, IgnoreTimeoutNow::NoVote)
            };
        }

        fire!(cx, TakeOver, from, term);
        self.start_election(ElectionCause::Transfer(from), cx);
    }
}
