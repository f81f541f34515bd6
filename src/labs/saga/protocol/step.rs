//! One step of the saga: the record keeper, a bank, or the fraud service. Each step saves its state for the
//! latest transfer, so that duplicated and late requests are harmless.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, exactly};

use super::message::{
    ANNAS_BANK, BENS_BANK, COORDINATOR, Command, Fault, Msg, Operation, STEP_COUNT,
    TRANSFER_AMOUNT, Timer, node_for_step, step_for_node,
};
use super::node::{Durable, Node};
use super::rules::reasons;
use super::variants::Flaw;

#[derive(Clone, Debug)]
pub struct Step {
    pub record: StepRecord,
    /// Whether an injected fault makes this node refuse to execute its step. A crash clears the fault flags.
    pub refuses_step: bool,
    pub refuses_undo: bool,
}

/// A step's state, which is saved on its disk.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct StepRecord {
    /// The account's balance in dollars, or 0 if this step is not a bank.
    pub balance: u64,
    pub total_spent: u64,
    /// Number of the latest transfer that this step has seen. `state` is the step's state in that transfer.
    pub transfer_number: u64,
    pub state: StepState,
    /// In a choreography, the request that this step has sent to another node. The step repeats the request until it is
    /// answered.
    pending_request: Option<(NodeId, Operation)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepState {
    /// The step has not been requested for this transfer.
    NotRequested,
    /// The step was refused, and will also be refused if it is requested again.
    Refused,
    Done,
    Undone,
    /// The step is done, and the transfer is final.
    Confirmed,
}

impl StepRecord {
    pub fn new(me: NodeId) -> StepRecord {
        let balance = match me {
            ANNAS_BANK => 100,
            BENS_BANK => 50,
            _ => 0,
        };

        StepRecord {
            balance,
            total_spent: 0,
            transfer_number: 0,
            state: StepState::NotRequested,
            pending_request: None,
        }
    }
}

/// Returns `Some(true)` if this node debits its account in the transfer, `Some(false)` if it credits its account, and
/// `None` if the node is not a bank.
fn is_debit(me: NodeId, transfer: u64) -> Option<bool> {
    match step_for_node(me, transfer) {
        1 => Some(true),
        2 => Some(false),
        _ => None,
    }
}

impl NodeRole<Node> for Step {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Ask(operation, number) => self.on_request(from, operation, number, cx),
            Msg::Answer(operation, number, succeeded) => {
                self.on_answer(from, (operation, number, succeeded), cx)
            }
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Cx<'_, Node>) {
        self.on_timeout(cx);
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match command {
            Command::Spend => self.spend(cx),
            Command::Mend => {
                let spent = std::mem::take(&mut self.record.total_spent);
                self.record.balance += spent;
                self.refuses_step = false;
                self.refuses_undo = false;
                fire!(cx, Mend, spent);
                self.save(cx);
            }
            Command::Transfer => panic!("a step begins no transfer"),
        }
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        match fault {
            Fault::Refuse => {
                self.refuses_step = true;
                fire!(cx, BeginToRefuse::Steps);
            }
            Fault::RefuseUndo => {
                self.refuses_undo = true;
                fire!(cx, BeginToRefuse::Undos);
            }
        }
    }

    fn has_active_fault(&self) -> bool {
        self.refuses_step || self.refuses_undo
    }
}

impl Step {
    pub fn start(record: Option<StepRecord>, cx: &mut Cx<'_, Node>) -> Step {
        let record = record.unwrap_or_else(|| StepRecord::new(cx.me()));
        let step = Step { record, refuses_step: false, refuses_undo: false };
        step.send_pending_request(cx);
        step
    }

    fn save(&self, cx: &mut Cx<'_, Node>) {
        cx.save(Durable::Step(self.record));
    }

    fn on_request(
        &mut self,
        from: NodeId,
        operation: Operation,
        transfer: u64,
        cx: &mut Cx<'_, Node>,
    ) {
        let keyless = cx.config().exhibits_flaw(Flaw::NoKeys);
        if transfer < self.record.transfer_number && !keyless {
            fire!(cx, OldTransfer::Superseded, transfer, latest = self.record.transfer_number);
            return cx.send(from, Msg::Answer(operation, transfer, operation != Operation::Do));
        }

        if transfer > self.record.transfer_number {
            self.record = StepRecord {
                transfer_number: transfer,
                state: StepState::NotRequested,
                pending_request: None,
                ..self.record
            };
        }

        let succeeded = match operation {
            Operation::Do => self.execute(cx),
            Operation::Undo => self.undo(cx),
            Operation::Confirm => self.confirm(cx),
        };

        self.save(cx);
        cx.send(from, Msg::Answer(operation, transfer, succeeded));
        self.send_pending_request(cx);
    }

    fn execute(&mut self, cx: &mut Cx<'_, Node>) -> bool {
        let StepRecord { transfer_number: transfer, state, balance, .. } = self.record;
        let is_repeated = match state {
            StepState::NotRequested => false,
            StepState::Undone | StepState::Refused => !cx.config().exhibits_flaw(Flaw::LateStep),
            StepState::Done | StepState::Confirmed => !cx.config().exhibits_flaw(Flaw::NoKeys),
        };

        if is_repeated {
            let done = matches!(state, StepState::Done | StepState::Confirmed);
            if done {
                fire!(cx, DoneBefore, transfer)
            } else {
                fire!(cx, RefuseLate, transfer)
            }
            return done;
        }

        let takes = is_debit(cx.me(), transfer);
        if self.refuses_step || takes == Some(true) && balance < TRANSFER_AMOUNT {
            self.record.state = StepState::Refused;
            cx.activate_fault("refuse");
            if self.refuses_step {
                fire!(cx, RefuseStep::Faulty, transfer)
            } else {
                fire!(cx, RefuseStep::LowBalance, balance, transfer)
            }
            return false;
        }

        match takes {
            Some(true) => self.record.balance -= TRANSFER_AMOUNT,
            Some(false) => self.record.balance += TRANSFER_AMOUNT,
            None => {}
        }

        self.record.state = StepState::Done;
        match takes {
            Some(_) => {
                fire!(cx, CarryOut::AtBank, transfer, before = balance, after = self.record.balance)
            }
            None => fire!(cx, CarryOut::WithoutAccount, transfer),
        }

        if cx.config().is_choreography() {
            let step = step_for_node(cx.me(), transfer);
            self.record.pending_request = Some(match step + 1 {
                STEP_COUNT => (predecessor(step, transfer), Operation::Confirm),
                next => (node_for_step(next, transfer), Operation::Do),
            });
        }
        true
    }

    /// Undoes the step. Returns `true` if it is now undone or was never carried out.
    fn undo(&mut self, cx: &mut Cx<'_, Node>) -> bool {
        let StepRecord { transfer_number: transfer, state, balance, .. } = self.record;
        let takes = is_debit(cx.me(), transfer);
        if state != StepState::Done
            && !(cx.config().exhibits_flaw(Flaw::NoKeys) && state == StepState::Undone)
        {
            if state == StepState::NotRequested {
                self.record.state = StepState::Undone;
            }
            fire!(cx, NothingToUndo, transfer);
        } else if self.refuses_undo || takes == Some(false) && balance < TRANSFER_AMOUNT {
            cx.activate_fault("refuse-undo");
            if self.refuses_undo {
                fire!(cx, CannotUndo::Faulty, transfer)
            } else {
                fire!(cx, CannotUndo::LowBalance, balance, transfer)
            }
            return false;
        } else {
            match takes {
                Some(true) => self.record.balance += TRANSFER_AMOUNT,
                Some(false) => self.record.balance -= TRANSFER_AMOUNT,
                None => {}
            }

            self.record.state = StepState::Undone;
            match takes {
                Some(_) => fire!(
                    cx,
                    UndoStep::AtBank,
                    transfer,
                    before = balance,
                    after = self.record.balance
                ),
                None => fire!(cx, UndoStep::WithoutAccount, transfer),
            }
        }

        if cx.config().is_choreography() {
            let step = step_for_node(cx.me(), transfer);
            self.record.pending_request = Some((predecessor(step, transfer), Operation::Undo));
        }
        true
    }

    fn confirm(&mut self, cx: &mut Cx<'_, Node>) -> bool {
        let transfer = self.record.transfer_number;
        self.record.state = StepState::Confirmed;
        fire!(cx, ConfirmStep, transfer);
        if cx.config().is_choreography() {
            let step = step_for_node(cx.me(), transfer);
            self.record.pending_request = Some((predecessor(step, transfer), Operation::Confirm));
        }
        true
    }

    /// Sends the pending request of a choreography, if any, and sets the retry timer.
    fn send_pending_request(&self, cx: &mut Cx<'_, Node>) {
        if let Some((to, operation)) = self.record.pending_request {
            cx.send(to, Msg::Ask(operation, self.record.transfer_number));
            cx.set_timer(Timer::Answer, exactly(cx.config().timeout));
        }
    }

    fn on_timeout(&mut self, cx: &mut Cx<'_, Node>) {
        if let Some((to, _)) = self.record.pending_request {
            fire!(cx, AskAgain, target = to);
            cx.time_out(to, cx.config().timeout);
            cx.suspect(to);
            self.send_pending_request(cx);
        }
    }

    fn on_answer(
        &mut self,
        from: NodeId,
        (operation, transfer, succeeded): (Operation, u64, bool),
        cx: &mut Cx<'_, Node>,
    ) {
        cx.trust(from);
        if self.record.pending_request != Some((from, operation))
            || self.record.transfer_number != transfer
        {
            return fire!(cx, LateAnswer, transfer);
        }

        match (operation, succeeded) {
            (_, true) => {
                fire!(cx, Passed, from, transfer);
                self.record.pending_request = None;
                cx.cancel_timer(Timer::Answer);
                self.save(cx);
            }
            // The next step has refused, so undo this step and pass the undo on to the previous step.
            (Operation::Do, false) => {
                cx.doubt(from);
                fire!(cx, TurnBack::Choreographed, from, transfer);
                if self.undo(cx) {
                    self.save(cx);
                    self.send_pending_request(cx);
                }
            }
            // The request is retried after the timeout.
            (Operation::Undo | Operation::Confirm, false) => {
                fire!(cx, UndoFails::Choreographed, from, transfer);
            }
        }
    }

    fn spend(&mut self, cx: &mut Cx<'_, Node>) {
        let StepRecord { balance, transfer_number: transfer, state, .. } = self.record;
        let arrives = state == StepState::Done && is_debit(cx.me(), transfer) == Some(false);
        let locked = if arrives && cx.config().locks { TRANSFER_AMOUNT } else { 0 };
        if balance < TRANSFER_AMOUNT + locked {
            return match locked {
                0 => fire!(cx, CannotSpend::LowBalance, balance),
                _ => fire!(cx, CannotSpend::Locked, locked, balance),
            };
        }

        self.record.balance -= TRANSFER_AMOUNT;
        self.record.total_spent += TRANSFER_AMOUNT;
        fire!(cx, Spend, balance = self.record.balance);
        self.save(cx);
    }
}

/// Returns the node before `step` in the chain. The predecessor of the first step is the transfer service.
fn predecessor(step: usize, transfer: u64) -> NodeId {
    match step {
        0 => COORDINATOR,
        _ => node_for_step(step - 1, transfer),
    }
}
