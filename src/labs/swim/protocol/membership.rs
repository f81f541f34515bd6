//! Membership state changes: suspecting, confirming, declaring failure and refuting.

use faultline_kit::detection::remaining_wait;
use faultline_kit::detection::suspicion::Suspicion;
use faultline_kit::{fire, seeded_bug};
use faultline_sim::{Cx, NodeId, Span, exactly};

use super::message::{MemberStatus, Timer, Update};
use super::node::{Durable, Member, Node};
use super::precedence::{UpdateEffect, refuting_incarnation, update_effect};
use super::rules::reasons;
use super::variants::Flaw;

impl Node {
    /// Suspects `target`, which answered neither direct nor indirect probes in the last period.
    pub fn suspect(&mut self, target: NodeId, cx: &mut Cx<'_, Node>) {
        let Some(member) = self.member(target) else { return };
        let incarnation = member.incarnation;
        seeded_bug!(cx.config(), Flaw::SpeaksForOthers, incarnation = incarnation + 1);

        let update =
            Update { node: target, status: MemberStatus::Suspect, incarnation, origin: self.me };
        seeded_bug!(
            cx.config(),
            Flaw::NoSuspicion,
            return self.declare_without_suspicion(update, cx)
        );
        self.apply_update(update, true, cx);
    }

    /// Applies an update if it takes precedence over the stored status. `is_explicit` is false if the update is only
    /// implied: receiving any message implies that its sender is alive.
    pub fn apply_update(&mut self, update: Update, is_explicit: bool, cx: &mut Cx<'_, Node>) {
        if update.node == self.me {
            return self.apply_update_about_self(update, cx);
        }
        let Some(index) = self.index_of(update.node) else { return };

        let Member { node, status, incarnation: known, .. } = self.members[index];
        let claimed = (update.status, update.incarnation);
        match update_effect(claimed, (status, known)) {
            UpdateEffect::MarkAlive => self.revive(index, update, cx),
            UpdateEffect::StartSuspicion => self.begin_suspicion(index, update, cx),
            UpdateEffect::ConfirmSuspicion => self.confirm_suspicion(index, update, cx),
            UpdateEffect::MarkFailed => {
                fire!(cx, HearDeclared, node, by = update.origin);
                self.declare_failed(update, cx);
            }
            UpdateEffect::RecordLaterFailure => {
                self.members[index].incarnation = update.incarnation;
                fire!(cx, HearDeclaredAgain, update, known);
                self.enqueue_gossip(update, cx);
            }
            UpdateEffect::Stale => fire!(cx, IgnoreOldNews, update, node, known),
            UpdateEffect::NoChange => {
                seeded_bug!(
                    cx.config(),
                    Flaw::OldNewsRevives,
                    if is_explicit {
                        self.revive_by_stale_update(index, update, cx);
                    }
                );
            }
        }
    }

    /// Handles an update about this node: refutes a suspicion or a declared failure, and ignores an alive status.
    fn apply_update_about_self(&mut self, update: Update, cx: &mut Cx<'_, Node>) {
        let me = self.me;
        let by = update.origin;
        if update.status == MemberStatus::Alive {
            return;
        }
        seeded_bug!(cx.config(), Flaw::DoesNotRefute, return fire!(cx, DoNotRefute, by, update));

        let incarnation = refuting_incarnation(self.incarnation, update.incarnation);
        if incarnation > self.incarnation {
            self.incarnation = incarnation;
            cx.save(Durable { incarnation });
        }

        fire!(cx, Refute, by, update, incarnation);
        self.enqueue_gossip(
            Update { node: me, status: MemberStatus::Alive, incarnation, origin: me },
            cx,
        );
    }

    pub fn revive(&mut self, index: usize, update: Update, cx: &mut Cx<'_, Node>) {
        let member = &mut self.members[index];
        let node = member.node;
        let incarnation = update.incarnation;
        let before = std::mem::replace(&mut member.status, MemberStatus::Alive);
        member.incarnation = incarnation;
        member.suspicion = None;

        if cx.config().all_to_all {
            cx.set_timer(Timer::Suspect(node), exactly(cx.config().heartbeat_timeout()));
            self.members[index].last_heartbeat = cx.now();
        } else {
            cx.cancel_timer(Timer::Suspect(node));
        }

        if before == MemberStatus::Failed {
            cx.trust(node);
            fire!(cx, TrustAgain, node, incarnation);
        }
        self.enqueue_gossip(update, cx);
    }

    fn begin_suspicion(&mut self, index: usize, update: Update, cx: &mut Cx<'_, Node>) {
        let suspicion = Suspicion::new(update.origin, cx.now());
        let (least, most) = cx.config().suspicion_range();
        let needed = cx.config().required_confirmations();
        let timeout = suspicion.timeout(needed, least, most);
        let member = &mut self.members[index];
        member.status = MemberStatus::Suspect;
        member.incarnation = update.incarnation;
        member.suspicion = Some(suspicion);

        let node = update.node;
        let by = update.origin;
        cx.doubt(node);
        fire!(cx, Suspect, by, node, timeout);
        cx.set_timer(Timer::Suspect(node), exactly(timeout));
        self.enqueue_gossip(update, cx);
    }

    fn confirm_suspicion(&mut self, index: usize, update: Update, cx: &mut Cx<'_, Node>) {
        let (least, most) = cx.config().suspicion_range();
        let needed = cx.config().required_confirmations();
        let suspicion = self.members[index]
            .suspicion
            .as_mut()
            .expect("only a suspected member can be confirmed");

        if !suspicion.confirm(update.origin, needed) {
            return;
        }

        let timeout = suspicion.timeout(needed, least, most);
        let elapsed = cx.now().since(suspicion.since);
        let node = update.node;
        let by = update.origin;
        fire!(cx, Confirm, by, node, timeout);
        cx.set_timer(Timer::Suspect(node), exactly(remaining_wait(timeout, elapsed)));
        self.enqueue_gossip(update, cx);
    }

    /// Declares a suspect failed if it has not refuted the suspicion in time. With the all-to-all detector, the same
    /// timer signals that a member's heartbeats have stopped.
    pub fn on_suspicion_timeout(&mut self, node: NodeId, cx: &mut Cx<'_, Node>) {
        let (least, most) = cx.config().suspicion_range();
        let needed = cx.config().required_confirmations();
        let Some(member) = self.member(node) else { return };
        seeded_bug!(
            cx.config(),
            Flaw::DeclaresAgain,
            if member.status == MemberStatus::Failed {
                return fire!(cx, Declare::Again, node);
            }
        );

        let (elapsed, timeout) = match (&member.suspicion, cx.config().all_to_all) {
            (Some(suspicion), false) => {
                (cx.now().since(suspicion.since), suspicion.timeout(needed, least, most))
            }
            (_, true) if member.status == MemberStatus::Alive => {
                (cx.now().since(member.last_heartbeat), cx.config().heartbeat_timeout())
            }
            (None, false) | (_, true) => return,
        };

        if elapsed < timeout {
            fire!(cx, NotYet, elapsed, timeout, node);
            return cx.set_timer(Timer::Suspect(node), exactly(Span(timeout.0 - elapsed.0)));
        }
        seeded_bug!(
            cx.config(),
            Flaw::NeverDeclares,
            return fire!(cx, NotYet::NeverDeclares, node)
        );

        if cx.config().all_to_all {
            fire!(cx, Declare::NoHeartbeats, node, missed = cx.config().missed)
        } else {
            fire!(cx, Declare::Unrefuted, node)
        }

        let origin = self.me;
        let incarnation = member.incarnation;
        self.declare_failed(Update { node, status: MemberStatus::Failed, incarnation, origin }, cx);
    }

    pub fn declare_failed(&mut self, update: Update, cx: &mut Cx<'_, Node>) {
        let Some(index) = self.index_of(update.node) else { return };
        let member = &mut self.members[index];
        member.status = MemberStatus::Failed;
        member.suspicion = None;
        member.incarnation = update.incarnation;

        let node = update.node;
        cx.cancel_timer(Timer::Suspect(node));
        seeded_bug!(
            cx.config(),
            Flaw::DeclaresAgain,
            cx.set_timer(Timer::Suspect(node), exactly(cx.config().period))
        );

        cx.suspect(node);
        self.enqueue_gossip(update, cx);
    }
}
