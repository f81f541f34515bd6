//! View changes: each replica sends proof of the requests that it has prepared, and the next primary proposes those
//! requests again.

use std::rc::Rc;

use faultline_kit::{fire, seeded_bug};
use faultline_sim::{Cx, NodeId, phrase};

use super::certificate::{
    NewView, ViewChange, is_signed_by_quorum, newest_checkpoint, proposals_for_new_view,
};
use super::log::ReplicaState;
use super::message::{Msg, Vote};
use super::node::Node;
use super::replica::Replica;
use super::rules::reasons;
use super::variants::Flaw;

impl Replica {
    /// Handles a timeout by requesting the next view. If this replica's current VIEW-CHANGE has no quorum yet, it
    /// resends that message instead.
    pub(crate) fn on_view_timeout(&mut self, cx: &mut Cx<'_, Node>) {
        let ReplicaState {
            view, is_changing_view: changing, pending_requests: ref waiting, ..
        } = *self.state;
        let primary = cx.config().primary(view);
        self.is_view_timer_set = false;

        let others = self.state.view_changes.values().filter(|change| change.view >= view).count();
        if changing && others < cx.config().quorum() {
            fire!(cx, WishAgain, votes = others);
            let own = self.state.view_changes.get(&cx.me()).cloned();
            self.broadcast(
                &Msg::ViewChange(own.expect("it sent a VIEW-CHANGE when it left the view")),
                cx,
            );
            return self.set_view_timer(cx);
        }

        match (changing, waiting.first()) {
            (false, Some(request)) => fire!(cx, SuspectPrimary::RequestStalled, request, primary),
            _ => fire!(cx, SuspectPrimary::ViewNotStarted, primary, view),
        }

        // Report a doubt rather than a suspicion, because the primary may be honest and merely blocked by other
        // replicas.
        if primary != cx.me() {
            cx.doubt(primary);
        }
        if !self.lies.is_liar() {
            cx.report_detection(phrase!("a replica times out"));
        }
        self.request_view_change(view + 1, cx);
    }

    /// Leaves the current view, and broadcasts a VIEW-CHANGE with the state that the next primary needs.
    fn request_view_change(&mut self, view: u64, cx: &mut Cx<'_, Node>) {
        let me = cx.me();
        let state = self.state_mut();
        state.view = view;
        state.is_changing_view = true;

        let certificates = state.slots.iter().filter_map(|(number, slot)| {
            slot.prepared_certificate.clone().map(|certificate| (*number, certificate))
        });
        let prepared_certificates = certificates.collect();
        seeded_bug!(cx.config(), Flaw::NoCertificates, prepared_certificates = Vec::new());

        let change = Rc::new(ViewChange {
            from: me,
            view,
            stable_checkpoint: state.stable_checkpoint.clone(),
            prepared_certificates,
        });

        state.view_changes.insert(me, change.clone());
        self.broadcast(&Msg::ViewChange(change), cx);
        self.set_view_timer(cx);
        self.failed_view_changes += 1;
        self.start_view_if_primary(cx);
    }

    pub(crate) fn on_view_change(&mut self, change: Rc<ViewChange>, cx: &mut Cx<'_, Node>) {
        let ReplicaState { view, is_changing_view: changing, .. } = *self.state;
        let from = change.from;
        let wanted = change.view;
        if wanted < view || wanted == view && !changing {
            // The sender has missed this view's NEW-VIEW, or that message is still in flight.
            fire!(cx, ShowView, from, wanted, view);
            if let Some(new) = self.state.new_view.clone() {
                self.send(from, Msg::NewView(new), cx);
            }
            return;
        }

        let before = self.state.view_changes.get(&from).map_or(0, |it| it.view);
        if wanted <= before {
            return fire!(cx, VotedBefore::OnView, from, before);
        }

        let quorum = cx.config().quorum();
        let is_proven = change.has_valid_proofs(quorum);
        seeded_bug!(cx.config(), Flaw::BelievesClaims, is_proven = true);
        if !is_proven {
            cx.doubt(from);
            return fire!(cx, RefuseClaim, from);
        }

        self.state_mut().view_changes.insert(from, change);
        let higher = || self.state.view_changes.values().map(|it| it.view).filter(|it| *it > view);
        let count = higher().count();
        if count > cx.config().max_faulty() {
            let lowest = higher().min().expect("the count is positive");
            fire!(cx, JoinWish, votes = count);
            return self.request_view_change(lowest, cx);
        }

        let all = self.state.view_changes.values().filter(|it| it.view >= wanted).count();
        fire!(cx, CountWish, votes = all, wanted);
        if changing && all == quorum && wanted == view {
            // A quorum has now requested the new view, so the timeout for the new primary starts here.
            self.set_view_timer(cx);
        }
        self.start_view_if_primary(cx);
    }

    /// Starts the new view if this replica is its primary and a quorum has requested it.
    fn start_view_if_primary(&mut self, cx: &mut Cx<'_, Node>) {
        let ReplicaState { view, is_changing_view: changing, .. } = *self.state;
        let view_changes = self.state.view_changes.values();
        let proofs: Vec<Rc<ViewChange>> =
            view_changes.filter(|it| it.view == view).cloned().collect();

        let is_next = changing && cx.config().primary(view) == cx.me();
        if !is_next || proofs.len() < cx.config().quorum() {
            return;
        }

        let new = Rc::new(NewView {
            view,
            proposals: proposals_for_new_view(&proofs),
            view_changes: proofs,
        });
        fire!(cx, BeginView, view, votes = new.view_changes.len());
        self.broadcast(&Msg::NewView(new.clone()), cx);
        self.enter_view(new, cx);
    }

    pub(crate) fn on_new_view(&mut self, from: NodeId, new: Rc<NewView>, cx: &mut Cx<'_, Node>) {
        let ReplicaState { view, is_changing_view: changing, .. } = *self.state;
        if new.view < view || new.view == view && !changing {
            return fire!(cx, OtherView::AlreadyEntered, view);
        }

        let quorum = cx.config().quorum();
        let are_proven = new.view_changes.iter().all(|it| it.has_valid_proofs(quorum));
        seeded_bug!(cx.config(), Flaw::BelievesClaims, are_proven = true);

        let signers: Vec<NodeId> = new.view_changes.iter().map(|it| it.from).collect();
        let are_proofs = are_proven
            && is_signed_by_quorum(&signers, quorum)
            && new.view_changes.iter().all(|it| it.view == new.view);
        if !are_proofs || proposals_for_new_view(&new.view_changes) != new.proposals {
            return fire!(cx, RefuseView, from);
        }

        fire!(cx, EnterView, primary = cx.config().primary(new.view), view = new.view);
        self.enter_view(new, cx);
    }

    /// Enters a new view, and repeats the agreement on the requests that may have been executed in the old view.
    fn enter_view(&mut self, new: Rc<NewView>, cx: &mut Cx<'_, Node>) {
        let view = new.view;
        let state = self.state_mut();
        state.view = view;
        state.is_changing_view = false;
        state.view_changes.retain(|_, change| change.view > view);
        state.new_view = Some(new.clone());
        self.adopt_checkpoint(newest_checkpoint(&new.view_changes).clone(), cx);

        for (number, digest) in new.proposals.iter().copied() {
            if number > self.state.stable_checkpoint.sequence {
                self.accept_proposal(Vote { view, sequence: number, digest }, cx);
            }
        }

        for (number, _) in &new.proposals {
            self.advance_phase(*number, cx);
        }
        self.execute_committed(cx);
        self.resend_checkpoint(cx);
        self.restart_view_timer(cx);

        if self.is_primary(cx) {
            self.propose_pending_requests(cx);
        }
    }
}
