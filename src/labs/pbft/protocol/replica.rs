//! A replica's normal operation: the primary assigns each request a sequence number, and the replicas agree on it in
//! three phases.

use std::rc::Rc;

use faultline_kit::{NodeRole, fire, seeded_bug};
use faultline_sim::{Cx, NodeId, Span, exactly};

use super::certificate::{Checkpoint, PreparedCertificate};
use super::lies::LieTable;
use super::log::{ReplicaState, Votes};
use super::message::{Account, Command, Digest, Fault, Msg, Request, Timer, Vote};
use super::node::Node;
use super::rules::reasons;
use super::variants::Flaw;

#[derive(Clone, Debug)]
pub struct Replica {
    pub state: Rc<ReplicaState>,
    pub lies: LieTable,
    /// Number of view changes since the replica last executed a request. Each view change doubles the timeout.
    pub failed_view_changes: u32,
    /// Whether this replica is the primary of its view.
    pub is_current_primary: bool,
    /// Whether the view-change timer is running.
    pub(crate) is_view_timer_set: bool,
}

impl NodeRole<Node> for Replica {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let before = Rc::as_ptr(&self.state);
        match msg {
            Msg::Request(request) => self.on_request(from, request, cx),
            Msg::PrePrepare(vote) => self.on_pre_prepare(from, vote, cx),
            Msg::Prepare(vote) => self.on_vote(from, vote, false, cx),
            Msg::Commit(vote) => self.on_vote(from, vote, true, cx),
            Msg::Checkpoint { number, account } => self.on_checkpoint(from, number, account, cx),
            Msg::ViewChange(change) => self.on_view_change(change, cx),
            Msg::NewView(new) => self.on_new_view(from, new, cx),
            Msg::Reply { .. } => panic!("replicas do not answer each other"),
        }

        self.save_if_changed(before, cx);
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Cx<'_, Node>) {
        let before = Rc::as_ptr(&self.state);
        self.on_view_timeout(cx);
        self.save_if_changed(before, cx);
    }

    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        self.stop_lying(cx);
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        self.start_lying(fault, cx);
    }

    fn has_active_fault(&self) -> bool {
        self.lies.is_liar()
    }
}

impl Replica {
    pub fn start(state: Rc<ReplicaState>, cx: &mut Cx<'_, Node>) -> Replica {
        let lies = LieTable::default();
        let mut replica = Replica {
            state,
            lies,
            failed_view_changes: 0,
            is_current_primary: false,
            is_view_timer_set: false,
        };

        replica.is_current_primary = replica.is_primary(cx);
        if replica.state.is_changing_view || !replica.state.pending_requests.is_empty() {
            replica.set_view_timer(cx);
        }
        replica
    }

    /// Persists the state if it has changed. The simulated disk shares the `Rc` with this replica, so any modification
    /// copies the state to a new address. The state has therefore changed if its pointer differs from `before`.
    fn save_if_changed(&mut self, before: *const ReplicaState, cx: &mut Cx<'_, Node>) {
        self.is_current_primary = self.is_primary(cx);
        if Rc::as_ptr(&self.state) != before {
            cx.save(self.state.clone());
        }
    }

    pub(crate) fn is_primary(&self, cx: &Cx<'_, Node>) -> bool {
        !self.state.is_changing_view && cx.config().primary(self.state.view) == cx.me()
    }

    /// Returns the state for modification, copying it if the disk still shares it.
    pub(crate) fn state_mut(&mut self) -> &mut ReplicaState {
        Rc::make_mut(&mut self.state)
    }

    // ---- sending ----

    pub(crate) fn send(&mut self, to: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        if self.lies.is_liar() {
            return self.send_altered(to, msg, cx);
        }
        cx.send(to, msg);
    }

    pub(crate) fn broadcast(&mut self, msg: &Msg, cx: &mut Cx<'_, Node>) {
        for peer in cx.peers().to_vec() {
            self.send(peer, msg.clone(), cx);
        }
    }

    fn send_last_reply(&mut self, client: NodeId, cx: &mut Cx<'_, Node>) {
        let view = self.state.view;
        let done = self.state.account.last_reply(client);
        self.send(client, Msg::Reply { view, done }, cx);
    }

    // ---- assigning sequence numbers ----

    fn on_request(&mut self, from: NodeId, request: Request, cx: &mut Cx<'_, Node>) {
        let Request { client, timestamp: stamp, .. } = request;
        let last = self.state.account.last_reply(client).timestamp;
        if stamp < last {
            return fire!(cx, OldRequest, client);
        }
        if stamp == last {
            fire!(cx, ReplyAgain, client);
            return self.send_last_reply(client, cx);
        }

        self.state_mut().add_pending_request(request);
        if self.is_primary(cx) {
            return match self.state.sequence_of(request) {
                Some(number) => fire!(cx, UnderWay, request, number),
                None => self.propose_pending_requests(cx),
            };
        }

        let primary = cx.config().primary(self.state.view);
        if self.state.is_changing_view {
            fire!(cx, KeepRequest, primary);
        } else {
            fire!(cx, PassOn, primary);
            if from == client {
                self.send(primary, Msg::Request(request), cx);
            }
        }

        self.start_view_timer_if_waiting(cx);
    }

    /// Assigns a sequence number to each waiting request that has none. Only called on the primary.
    pub(crate) fn propose_pending_requests(&mut self, cx: &mut Cx<'_, Node>) {
        let view = self.state.view;
        let high = self.state.stable_checkpoint.sequence + cx.config().water_mark_window();
        for request in self.state.pending_requests.clone() {
            if self.state.sequence_of(request).is_some() {
                continue;
            }

            let number = self.state.next_sequence();
            if number > high {
                fire!(cx, WaitForCheckpoint, number, high);
                continue;
            }

            let vote = Vote { view, sequence: number, digest: Digest::Request(request) };
            self.state_mut().slots.entry(number).or_default().proposal = Some((view, vote.digest));
            fire!(cx, Propose, request, number);
            self.broadcast(&Msg::PrePrepare(vote), cx);
        }
    }

    /// Returns whether a sequence number is between the water marks.
    fn is_within_water_marks(&self, number: u64, cx: &mut Cx<'_, Node>) -> bool {
        let low = self.state.stable_checkpoint.sequence;
        let high = low + cx.config().water_mark_window();
        let inside = low < number && number <= high;
        seeded_bug!(cx.config(), Flaw::NoWaterMarks, inside = low < number);
        if !inside {
            fire!(cx, OutsideMarks, number, high, low = low + 1);
        }
        inside
    }

    fn on_pre_prepare(&mut self, from: NodeId, vote: Vote, cx: &mut Cx<'_, Node>) {
        let Vote { view, sequence: number, digest } = vote;
        let ReplicaState { view: own, is_changing_view: changing, .. } = *self.state;
        if changing || view != own {
            // The sender has missed a view change. Send it the NEW-VIEW message; otherwise the sender would keep acting
            // as primary forever.
            if let Some(new) = self.state.new_view.clone().filter(|new| new.view > view) {
                self.send(from, Msg::NewView(new), cx);
            }

            return if changing {
                fire!(cx, OtherView::Changing, own)
            } else {
                fire!(cx, OtherView::Mismatch, view, own)
            };
        }

        if !self.is_within_water_marks(number, cx) {
            return;
        }
        let Digest::Request(request) = digest else {
            cx.doubt(from);
            return fire!(cx, RefuseForgery, digest);
        };

        let before = self.state.slots.get(&number).and_then(|slot| slot.proposal);
        let first = before.filter(|(before, _)| *before == view).map(|(_, digest)| digest);
        seeded_bug!(cx.config(), Flaw::TwoProposals, first = first.filter(|it| *it == digest));
        if let Some(first) = first {
            return fire!(cx, RefuseSecond, number, first);
        }

        fire!(cx, Accept, number, digest);
        self.state_mut().add_pending_request(request);
        self.start_view_timer_if_waiting(cx);
        self.accept_proposal(vote, cx);
        self.echo_vote(from, vote, cx);
        self.advance_phase(number, cx);
    }

    /// Accepts the primary's proposal. A backup also broadcasts its PREPARE.
    pub(crate) fn accept_proposal(&mut self, vote: Vote, cx: &mut Cx<'_, Node>) {
        let me = cx.me();
        let slot = self.state_mut().slots.entry(vote.sequence).or_default();
        slot.proposal = Some((vote.view, vote.digest));
        if me != cx.config().primary(vote.view) {
            let add_vote = Votes::add;
            seeded_bug!(cx.config(), Flaw::TwoProposals, add_vote = Votes::add_unchecked);
            add_vote(&mut slot.prepares, me, vote);
            self.broadcast(&Msg::Prepare(vote), cx);
        }
    }

    // ---- voting ----

    fn on_vote(&mut self, from: NodeId, vote: Vote, is_commit: bool, cx: &mut Cx<'_, Node>) {
        if !self.is_within_water_marks(vote.sequence, cx) {
            return;
        }

        let slot = self.state_mut().slots.entry(vote.sequence).or_default();
        let votes = if is_commit { &mut slot.commits } else { &mut slot.prepares };
        let add_vote = Votes::add;
        seeded_bug!(cx.config(), Flaw::CountsTwice, add_vote = Votes::add_unchecked);
        if !add_vote(votes, from, vote) {
            return fire!(cx, VotedBefore::OnRequest, from, sequence = vote.sequence);
        }

        let matching = votes.voters_for(vote.view, vote.digest).len();
        if vote.digest == Digest::Forged {
            cx.doubt(from);
        }

        let Vote { sequence: number, digest, .. } = vote;
        if is_commit {
            fire!(cx, CountCommit, matching, number, digest);
        } else {
            fire!(cx, CountPrepare, matching, number, digest);
            self.echo_vote(from, vote, cx);
        }
        self.advance_phase(vote.sequence, cx);
    }

    /// Moves a sequence number to the next phase if it has enough votes.
    pub(crate) fn advance_phase(&mut self, number: u64, cx: &mut Cx<'_, Node>) {
        let me = cx.me();
        let quorum = cx.config().quorum();
        let ReplicaState { view, is_changing_view: changing, .. } = *self.state;
        let Some(slot) = self.state.slots.get(&number) else { return };

        let proposal = slot.proposal.filter(|(proposed, _)| *proposed == view && !changing);
        let has_committed = slot.commits.in_view(view).any(|(voter, _)| voter == me);
        if let Some((_, digest)) = proposal
            && !has_committed
        {
            // The proposal counts as the primary's vote.
            let primary = cx.config().primary(view);
            let mut signers = vec![primary];
            signers
                .extend(slot.prepares.voters_for(view, digest).iter().filter(|it| **it != primary));
            if signers.len() >= quorum {
                let count = signers.len();
                let vote = Vote { view, sequence: number, digest };
                let slot = self.state_mut().slots.entry(number).or_default();
                slot.prepared_certificate = Some(PreparedCertificate { view, digest, signers });
                slot.commits.add(me, vote);
                fire!(cx, Prepared, votes = count, number, digest);
                self.broadcast(&Msg::Commit(vote), cx);
            }
        }

        let slot = &self.state.slots[&number];
        if slot.committed_digest.is_none()
            && let Some(digest) = slot.commits.quorum_digest(quorum)
        {
            self.state_mut().slots.entry(number).or_default().committed_digest = Some(digest);
            fire!(cx, Committed, quorum, number, digest);
            self.execute_committed(cx);
        }
    }

    /// Executes committed requests in sequence order.
    pub(crate) fn execute_committed(&mut self, cx: &mut Cx<'_, Node>) {
        let before = self.state.last_executed;
        loop {
            let number = self.state.last_executed + 1;
            let decided = self.state.slots.get(&number).and_then(|slot| slot.committed_digest);
            let Some(digest) = decided else { break };

            self.state_mut().last_executed = number;
            match digest {
                Digest::Request(request) if self.is_unexecuted(request) => {
                    let state = self.state_mut();
                    state.account.execute(request);
                    state.remove_executed_requests();
                    fire!(cx, Execute, number, digest, balance = state.account.balance);
                    self.send_last_reply(request.client, cx);
                }
                Digest::Request(_) | Digest::Null | Digest::Forged => {
                    fire!(cx, ExecuteNothing, number, digest);
                }
            }

            if number.is_multiple_of(cx.config().checkpoint) {
                let account = self.state.account;
                fire!(cx, Checkpoint, number);
                self.broadcast(&Msg::Checkpoint { number, account }, cx);
                self.count_checkpoint_vote(cx.me(), number, account, cx);
            }
        }

        if self.state.last_executed > before && !self.state.is_changing_view {
            self.failed_view_changes = 0;
            self.restart_view_timer(cx);
        }
    }

    fn is_unexecuted(&self, request: Request) -> bool {
        request.timestamp > self.state.account.last_reply(request.client).timestamp
    }

    // ---- checkpoints ----

    fn on_checkpoint(
        &mut self,
        from: NodeId,
        number: u64,
        account: Account,
        cx: &mut Cx<'_, Node>,
    ) {
        fire!(cx, CompareState, from, number, balance = account.balance);
        self.count_checkpoint_vote(from, number, account, cx);
    }

    fn count_checkpoint_vote(
        &mut self,
        from: NodeId,
        number: u64,
        account: Account,
        cx: &mut Cx<'_, Node>,
    ) {
        if number <= self.state.stable_checkpoint.sequence {
            return;
        }

        let signers = self.state_mut().record_checkpoint(from, number, account);
        if signers.len() >= cx.config().quorum() {
            self.adopt_checkpoint(Checkpoint { sequence: number, account, signers }, cx);
            self.execute_committed(cx);
            if self.is_primary(cx) {
                self.propose_pending_requests(cx);
            }
        }
    }

    /// Resends this replica's latest unstable checkpoint, in case it was lost.
    pub(crate) fn resend_checkpoint(&mut self, cx: &mut Cx<'_, Node>) {
        let me = cx.me();
        let own = self.state.unstable_checkpoints.iter().rev().find(|(node, ..)| *node == me);
        if let Some((_, number, account)) = own.copied() {
            self.broadcast(&Msg::Checkpoint { number, account }, cx);
        }
    }

    /// Adopts a stable checkpoint, and discards the log up to it.
    pub(crate) fn adopt_checkpoint(&mut self, stable: Checkpoint, cx: &mut Cx<'_, Node>) {
        let Checkpoint { sequence: number, account, .. } = stable;
        if number <= self.state.stable_checkpoint.sequence {
            return;
        }

        let executed = self.state.last_executed;
        let state = self.state_mut();
        state.stable_checkpoint = stable;
        state.slots = state.slots.split_off(&(number + 1));
        state.unstable_checkpoints.retain(|(_, other, _)| *other > number);
        fire!(cx, Stable, number);

        if executed < number {
            state.last_executed = number;
            state.account = account;
            state.remove_executed_requests();
            if !state.is_changing_view {
                self.restart_view_timer(cx);
            }
            fire!(cx, CatchUp, executed, number);
        }
    }

    // ---- timer ----

    /// Starts the timer if a backup is waiting for a request or a new view, and the timer is not running yet.
    pub(crate) fn start_view_timer_if_waiting(&mut self, cx: &mut Cx<'_, Node>) {
        let waits = self.state.is_changing_view || !self.state.pending_requests.is_empty();
        if waits && !self.is_view_timer_set && !self.is_primary(cx) {
            self.set_view_timer(cx);
        }
    }

    /// Restarts the timer after progress, so that the primary gets a full timeout for the next waiting request.
    pub(crate) fn restart_view_timer(&mut self, cx: &mut Cx<'_, Node>) {
        self.is_view_timer_set = false;
        cx.cancel_timer(Timer::Primary);
        self.start_view_timer_if_waiting(cx);
    }

    pub(crate) fn set_view_timer(&mut self, cx: &mut Cx<'_, Node>) {
        let wait =
            Span(cx.config().timeout.0 << self.failed_view_changes.min(TIMEOUT_DOUBLINGS_MAX));
        self.is_view_timer_set = true;
        cx.set_timer(Timer::Primary, exactly(wait));
    }
}

/// Maximum number of times that the timeout doubles. The longest timeout is therefore 32 times the initial timeout.
const TIMEOUT_DOUBLINGS_MAX: u32 = 5;
