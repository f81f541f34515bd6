//! The transfer service. Before it requests a step, it saves the step to its journal, so that the transfer can resume
//! after a crash at any moment.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, exactly};

use super::message::{Command, Msg, Operation, STEP_COUNT, Timer, node_for_step};
use super::node::{Durable, Node};
use super::rules::reasons;
use super::variants::Flaw;

#[derive(Clone, Debug)]
pub struct Coordinator {
    pub journal: Journal,
    /// Number of consecutive timeouts of the current request.
    consecutive_timeouts: u64,
}

/// The transfer service's progress, which is saved on its disk.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Journal {
    /// Number of the latest transfer, which the steps use as an idempotency key.
    pub transfer_number: u64,
    pub phase: TransferPhase,
    /// Index of the step that is currently being requested.
    pub step_index: usize,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TransferPhase {
    /// Idle. The last transfer was undone, or there has been no transfer yet.
    #[default]
    Undone,
    /// Idle. The last transfer was completed.
    Committed,
    Executing,
    Undoing,
    Confirming,
    /// In a choreography: the steps are running the transfer, and will report its outcome.
    AwaitingOutcome,
}

impl TransferPhase {
    pub fn is_finished(self) -> bool {
        matches!(self, TransferPhase::Undone | TransferPhase::Committed)
    }

    fn operation(self) -> Option<Operation> {
        match self {
            TransferPhase::Executing => Some(Operation::Do),
            TransferPhase::Undoing => Some(Operation::Undo),
            TransferPhase::Confirming => Some(Operation::Confirm),
            TransferPhase::Undone | TransferPhase::Committed | TransferPhase::AwaitingOutcome => {
                None
            }
        }
    }
}

impl NodeRole<Node> for Coordinator {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Ask(operation, number) => self.on_outcome_report(from, operation, number, cx),
            Msg::Answer(operation, number, succeeded) => {
                self.on_answer(from, (operation, number, succeeded), cx)
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Next => self.begin_transfer(cx),
            Timer::Answer => self.on_timeout(cx),
        }
    }

    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        self.begin_transfer(cx);
    }
}

impl Coordinator {
    pub fn start(journal: Option<Journal>, cx: &mut Cx<'_, Node>) -> Coordinator {
        // Without a journal, derive an unused transfer number from the clock.
        let new = || Journal { transfer_number: cx.now().0 / 1_000 * 2, ..Journal::default() };
        let journal = journal.unwrap_or_else(new);
        let coordinator = Coordinator { journal, consecutive_timeouts: 0 };
        let Journal { transfer_number: transfer, phase, .. } = journal;
        if phase.is_finished() {
            cx.set_timer(Timer::Next, exactly(cx.config().pause));
        } else {
            fire!(cx, Resume, transfer);
            coordinator.send_request(cx);
        }
        coordinator
    }

    fn save(&self, cx: &mut Cx<'_, Node>) {
        if !cx.config().exhibits_flaw(Flaw::ForgetsIntent) {
            cx.save(Durable::Journal(self.journal));
        }
    }

    /// Returns the indices of the first and the last step. The course's code has only the steps at the two banks.
    fn step_range(cx: &Cx<'_, Node>) -> (usize, usize) {
        if cx.config().is_printed() { (1, 2) } else { (0, STEP_COUNT - 1) }
    }

    fn current_node(&self) -> NodeId {
        node_for_step(self.journal.step_index, self.journal.transfer_number)
    }

    fn begin_transfer(&mut self, cx: &mut Cx<'_, Node>) {
        if !self.journal.phase.is_finished() {
            return fire!(cx, OneAtATime, transfer = self.journal.transfer_number);
        }
        let transfer = self.journal.transfer_number + 1;
        let step = Coordinator::step_range(cx).0;
        fire!(cx, Begin, transfer);
        cx.cancel_timer(Timer::Next);
        self.enter_phase(TransferPhase::Executing, step, transfer, cx);
    }

    fn enter_phase(
        &mut self,
        phase: TransferPhase,
        step: usize,
        transfer: u64,
        cx: &mut Cx<'_, Node>,
    ) {
        self.journal = Journal { transfer_number: transfer, phase, step_index: step };
        self.consecutive_timeouts = 0;
        self.save(cx);
        cx.cancel_timer(Timer::Answer);
        if phase.is_finished() {
            cx.set_timer(Timer::Next, exactly(cx.config().pause));
        }
        self.send_request(cx);
    }

    fn send_request(&self, cx: &mut Cx<'_, Node>) {
        if let Some(operation) = self.journal.phase.operation() {
            cx.send(self.current_node(), Msg::Ask(operation, self.journal.transfer_number));
            cx.set_timer(Timer::Answer, exactly(cx.config().timeout));
        }
    }

    fn on_answer(
        &mut self,
        from: NodeId,
        (operation, number, succeeded): (Operation, u64, bool),
        cx: &mut Cx<'_, Node>,
    ) {
        cx.trust(from);
        let Journal { transfer_number: transfer, phase, step_index: step } = self.journal;
        if (from, Some(operation), number) != (self.current_node(), phase.operation(), transfer) {
            return fire!(cx, LateAnswer, transfer = number);
        }

        let (first, last) = Coordinator::step_range(cx);
        match (operation, succeeded) {
            (Operation::Do, true) if cx.config().is_choreography() => {
                fire!(cx, Passed, from, transfer);
                self.enter_phase(TransferPhase::AwaitingOutcome, step, transfer, cx);
            }
            (Operation::Do, true) if step < last => {
                fire!(cx, NextStep, from, step = step + 1);
                self.enter_phase(TransferPhase::Executing, step + 1, transfer, cx);
            }
            (Operation::Do, true) => {
                fire!(cx, AllDone, transfer);
                let phase = if cx.config().is_printed() {
                    TransferPhase::Committed
                } else {
                    TransferPhase::Confirming
                };
                self.enter_phase(phase, first, transfer, cx);
            }
            (Operation::Do, false) => {
                cx.doubt(from);
                fire!(cx, TurnBack::Orchestrated, from, step = step + 1);
                self.undo_previous_step(step, cx);
            }
            (Operation::Undo, true) => {
                fire!(cx, Undone, from, step = step + 1);
                self.undo_previous_step(step, cx);
            }
            (Operation::Undo, false) if cx.config().exhibits_flaw(Flaw::GivesUpUndoing) => {
                fire!(cx, SwallowFailure::Refused, from, step = step + 1);
                self.undo_previous_step(step, cx);
            }
            // The undo is retried after the timeout.
            (Operation::Undo, false) => {
                self.consecutive_timeouts = 0;
                cx.doubt(from);
                fire!(cx, UndoFails::Orchestrated, from, step = step + 1);
            }
            (Operation::Confirm, _) if step < last => {
                fire!(cx, Confirmed::OneStep, from, transfer);
                self.enter_phase(TransferPhase::Confirming, step + 1, transfer, cx);
            }
            (Operation::Confirm, _) => {
                fire!(cx, Confirmed::AllSteps, transfer);
                self.enter_phase(TransferPhase::Committed, step, transfer, cx);
            }
        }
    }

    /// Continues the compensation with the step before `step`, or ends the compensation if `step` is the first step.
    fn undo_previous_step(&mut self, step: usize, cx: &mut Cx<'_, Node>) {
        let transfer = self.journal.transfer_number;
        if step == Coordinator::step_range(cx).0 {
            fire!(cx, TakenBack, transfer);
            self.enter_phase(TransferPhase::Undone, step, transfer, cx);
        } else {
            self.enter_phase(TransferPhase::Undoing, step - 1, transfer, cx);
        }
    }

    fn on_timeout(&mut self, cx: &mut Cx<'_, Node>) {
        let Journal { transfer_number: transfer, phase, step_index: step } = self.journal;
        let target = self.current_node();
        self.consecutive_timeouts += 1;
        cx.time_out(target, Span(cx.config().timeout.0 * self.consecutive_timeouts));

        let tries = if cx.config().is_printed() { 1 } else { cx.config().tries };
        if self.consecutive_timeouts == tries.min(2) {
            fire!(cx, Suspect, target);
            cx.suspect(target);
        }

        match phase {
            // In a choreography the coordinator never starts an undo. It keeps retrying, because only the first step
            // can report the outcome.
            TransferPhase::Executing
                if self.consecutive_timeouts >= tries && !cx.config().is_choreography() =>
            {
                fire!(cx, UnknownOutcome, transfer, step = step + 1);
                if cx.config().exhibits_flaw(Flaw::SkipsUnknown) {
                    self.undo_previous_step(step, cx)
                } else {
                    self.enter_phase(TransferPhase::Undoing, step, transfer, cx)
                }
            }
            TransferPhase::Undoing if cx.config().exhibits_flaw(Flaw::GivesUpUndoing) => {
                fire!(cx, SwallowFailure::TimedOut, target);
                self.undo_previous_step(step, cx);
            }
            TransferPhase::Executing | TransferPhase::Undoing | TransferPhase::Confirming => {
                fire!(cx, AskAgain, target);
                self.send_request(cx);
            }
            TransferPhase::Undone | TransferPhase::Committed | TransferPhase::AwaitingOutcome => {}
        }
    }

    /// Handles the first step's report of how a choreographed transfer has ended.
    fn on_outcome_report(
        &mut self,
        from: NodeId,
        operation: Operation,
        number: u64,
        cx: &mut Cx<'_, Node>,
    ) {
        let Journal { transfer_number: transfer, phase, step_index: step } = self.journal;
        cx.send(from, Msg::Answer(operation, number, true));
        if number != transfer || phase.is_finished() {
            return fire!(cx, OldTransfer::Finished, transfer = number);
        }

        match operation {
            Operation::Confirm => {
                fire!(cx, AllDone, transfer);
                self.enter_phase(TransferPhase::Committed, step, transfer, cx);
            }
            Operation::Undo | Operation::Do => {
                fire!(cx, TakenBack, transfer);
                self.enter_phase(TransferPhase::Undone, step, transfer, cx);
            }
        }
    }
}
