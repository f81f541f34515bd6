//! The facts of the picture: the two accounts, the money between them, and the steps of the transfer.

pub mod actions;
pub mod headlines;
mod money;
mod steps;

use faultline_picture::{Rect, Sheet, Subject, Tone, xywh};
use faultline_sim::view::DeliveryOutcome;
use faultline_sim::{Condition, NodeId, World, tr, trn};

use crate::LAB;
use crate::protocol::coordinator::{Journal, TransferPhase};
use crate::protocol::message::{
    ANNAS_BANK, BENS_BANK, COORDINATOR, STEP_COUNT, TRANSFER_AMOUNT, node_for_step,
};
use crate::protocol::node::Node;
use crate::protocol::step::StepState;
use crate::spec::{SagaSpec, journal, missing_money, record};
use headlines::is_blocked;

/// Index of the step that takes the money from the payer.
pub const DEBIT: usize = 1;
/// Index of the step that gives the money to the payee.
const CREDIT: usize = 2;

#[derive(PartialEq)]
pub struct Facts {
    pub steps: [Step; STEP_COUNT],
    /// The bank that the money in transit is moving to, unless it is stuck.
    pub destination: Option<NodeId>,
    /// The amount that is in neither account. It is negative if money was created.
    missing: i64,
    /// The part of that amount that no running transfer accounts for.
    lost: i64,
    is_choreography: bool,
    has_locks: bool,
    service_status: (String, Tone),
}

/// A step of the latest transfer, and the service that carries it out.
#[derive(PartialEq)]
pub struct Step {
    pub node: NodeId,
    pub progress: Progress,
    pub undo: Option<Undo>,
    pub refuses_step: bool,
    refuses_undo: bool,
    balance: u64,
    spent: u64,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Progress {
    /// The course's code has only the steps of the two banks.
    Unused,
    NotStarted,
    Requested,
    /// The request never arrived.
    Failed,
    Refused,
    Done,
    Confirmed,
    Undone,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Undo {
    Pending,
    Running,
    Failing,
    Abandoned,
    Done,
}

/// The latest transfer, as the services' disks record it.
struct Transfer<'a> {
    spec: &'a SagaSpec,
    world: &'a World<Node>,
    journal: Journal,
}

impl Transfer<'_> {
    fn node(&self, step: usize) -> NodeId {
        node_for_step(step, self.journal.transfer_number)
    }

    fn state(&self, step: usize) -> StepState {
        step_state(self.world, self.journal, step)
    }

    /// Returns the step that is being undone. In a choreography, the journal does not know it.
    fn undoing(&self) -> Option<usize> {
        let is_refused = (0..STEP_COUNT).any(|it| self.state(it) == StepState::Refused);
        match self.journal.phase {
            TransferPhase::Undoing => Some(self.journal.step_index),
            TransferPhase::AwaitingOutcome if is_refused => {
                (0..STEP_COUNT).rfind(|it| self.state(*it) == StepState::Done)
            }
            _ => None,
        }
    }

    /// Returns whether the service of a step is running and can be asked. In a choreography, its neighbour asks it.
    fn can_run(&self, step: usize) -> bool {
        let neighbour = if self.undoing().is_some() { Some(step + 1) } else { step.checked_sub(1) };
        let neighbour =
            neighbour.filter(|it| *it < STEP_COUNT && self.world.config().is_choreography());
        let caller = neighbour.map_or(COORDINATOR, |it| self.node(it));
        let service = self.node(step);
        self.world.reaches(caller, service) && self.world.reaches(service, caller)
    }

    fn progress(&self, step: usize) -> Progress {
        let Journal { transfer_number, phase, step_index } = self.journal;
        // A service also acknowledges the undo of a step whose request it never received.
        let executed = self.spec.last_executed_transfer[usize::from(self.node(step).number()) - 1];

        match (self.state(step), phase) {
            _ if self.world.config().is_printed() && step != DEBIT && step != CREDIT => {
                Progress::Unused
            }
            (StepState::NotRequested, TransferPhase::Executing) if step == step_index => {
                Progress::Requested
            }
            (StepState::NotRequested, TransferPhase::Undoing) if step == step_index => {
                Progress::Failed
            }
            (StepState::NotRequested, _) => Progress::NotStarted,
            (StepState::Done, _) => Progress::Done,
            (StepState::Confirmed, _) => Progress::Confirmed,
            (StepState::Undone, _) if executed == transfer_number => Progress::Undone,
            (StepState::Undone, _) => Progress::Failed,
            (StepState::Refused, _) => Progress::Refused,
        }
    }

    fn step(&self, index: usize) -> Step {
        let Journal { transfer_number, phase, .. } = self.journal;
        // After a start without a journal, show the steps that the next transfer will take.
        let is_new = phase == TransferPhase::Undone
            && self.spec.last_undone_transfer != Some(transfer_number)
            && (0..STEP_COUNT).all(|it| self.state(it) == StepState::NotRequested);
        let node = node_for_step(index, transfer_number + u64::from(is_new));
        let account = record(self.world, node);
        let refuses_undo = has_refusal_fault(self.world, node, true);
        let cannot_undo = refuses_undo || index == CREDIT && account.balance < TRANSFER_AMOUNT;
        let has_failed = self.spec.last_failed_undo == Some((node, transfer_number));

        let progress = self.progress(index);
        let undo = match (progress, self.undoing()) {
            (Progress::Undone, _) => Some(Undo::Done),
            (Progress::Done, None) if phase == TransferPhase::Undone => Some(Undo::Abandoned),
            (Progress::Done, Some(current)) if current < index => Some(Undo::Abandoned),
            (Progress::Done, Some(_)) if cannot_undo && has_failed => Some(Undo::Failing),
            (Progress::Done, Some(current)) if current > index || !self.can_run(index) => {
                Some(Undo::Pending)
            }
            (Progress::Done, Some(_)) => Some(Undo::Running),
            _ => None,
        };

        let refuses_step = has_refusal_fault(self.world, node, false);
        Step {
            node,
            progress,
            undo,
            refuses_step,
            refuses_undo,
            balance: account.balance,
            spent: account.total_spent,
        }
    }

    fn service_status(&self) -> (String, Tone) {
        let step = self.journal.step_index;
        let has_timed_out = self.progress(step) == Progress::Failed;
        let (text, tone) = match (self.world.condition(COORDINATOR), self.journal.phase) {
            (Some(Condition::Down), _) => (tr!("Is down"), Tone::Bad),
            (Some(Condition::Paused), _) => (tr!("Is paused"), Tone::Bad),
            (_, TransferPhase::AwaitingOutcome) => (tr!("Waits for the outcome"), Tone::Quiet),
            (_, TransferPhase::Undone | TransferPhase::Committed) => (tr!("Is idle"), Tone::Quiet),
            (_, TransferPhase::Undoing) if self.step(step).undo == Some(Undo::Failing) => {
                let count = self.spec.undo_attempts;
                let text = trn!(count, "Has tried to undo once", "Has tried to undo {count} times");
                return (text, Tone::Bad);
            }
            (_, TransferPhase::Undoing) if is_blocked(self.world) || has_timed_out => {
                return (tr!("Tries to undo step {step}", step = step + 1), Tone::Bad);
            }
            _ if is_blocked(self.world) => (tr!("Is blocked"), Tone::Bad),
            (_, TransferPhase::Executing) => (tr!("Runs the steps in order"), Tone::Special),
            (_, TransferPhase::Confirming) => (tr!("Confirms the steps"), Tone::Special),
            (_, TransferPhase::Undoing) => (tr!("Undoes the last step first"), Tone::Doubt),
        };
        (text.into(), tone)
    }
}

impl Facts {
    pub fn new(spec: &SagaSpec, world: &World<Node>) -> Facts {
        let transfer = Transfer { spec, world, journal: journal(world) };
        let steps: [Step; STEP_COUNT] = std::array::from_fn(|index| transfer.step(index));
        let payer = &steps[DEBIT];
        let payee = &steps[CREDIT];
        let is_choreography = world.config().is_choreography();
        let is_in_transit = payer.progress == Progress::Done
            && !matches!(payee.progress, Progress::Done | Progress::Confirmed)
            && !transfer.journal.phase.is_finished();
        let can_move = is_in_transit
            && world.flights().any(|(it, _)| it.fate == DeliveryOutcome::Travelling)
            && (is_choreography || transfer.can_run(transfer.journal.step_index));

        let is_accepted = !payee.refuses_step && payee.progress != Progress::Refused;
        let destination = match payer.undo {
            Some(Undo::Running) if !payer.refuses_undo => Some(payer.node),
            None if is_accepted && transfer.can_run(CREDIT) => Some(payee.node),
            _ => None,
        };

        let missing = missing_money(world);
        Facts {
            steps,
            destination: if can_move { destination } else { None },
            missing,
            lost: missing - if is_in_transit { TRANSFER_AMOUNT as i64 } else { 0 },
            is_choreography,
            has_locks: world.config().locks,
            service_status: transfer.service_status(),
        }
    }

    /// Returns whether the transfer got beyond a step, so that its undo comes back from the following one.
    pub fn has_passed(&self, step: usize) -> bool {
        self.steps
            .get(step + 1)
            .is_some_and(|next| !matches!(next.progress, Progress::Unused | Progress::NotStarted))
    }

    /// Returns the steps of Anna's bank and of Ben's bank.
    fn banks(&self) -> [&Step; 2] {
        [ANNAS_BANK, BENS_BANK]
            .map(|node| &self.steps[if self.steps[DEBIT].node == node { DEBIT } else { CREDIT }])
    }
}

struct Areas {
    banks: [Rect; 2],
    pipe: Rect,
    steps: Rect,
    service: Rect,
}

const WIDE: Areas = Areas {
    banks: [xywh(4.0, 4.0, 400.0, 276.0), xywh(972.0, 4.0, 400.0, 276.0)],
    pipe: xywh(404.0, 146.0, 568.0, 86.0),
    steps: xywh(4.0, 312.0, 1368.0, 78.0),
    service: xywh(4.0, 472.0, 1368.0, 56.0),
};
const COMPACT: Areas = Areas {
    banks: [xywh(4.0, 4.0, 190.0, 158.0), xywh(446.0, 4.0, 190.0, 158.0)],
    pipe: xywh(194.0, 88.0, 252.0, 46.0),
    steps: xywh(4.0, 178.0, 632.0, 52.0),
    service: xywh(4.0, 278.0, 632.0, 35.0),
};
const UPRIGHT: Areas = Areas {
    banks: [xywh(4.0, 4.0, 171.0, 140.0), xywh(183.0, 4.0, 171.0, 140.0)],
    pipe: xywh(56.0, 156.0, 246.0, 42.0),
    steps: xywh(4.0, 268.0, 350.0, 100.0),
    service: xywh(4.0, 404.0, 350.0, 35.0),
};

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        let areas = sheet.pick(WIDE, COMPACT, UPRIGHT);
        money::draw(sheet, self, &areas);
        steps::draw(sheet, self, &areas);
    }

    fn table(&self) -> Vec<(String, String)> {
        let mut rows =
            self.banks().map(|it| (LAB.node_name(it.node), format!("${}", it.balance))).to_vec();
        rows.push((LAB.node_name(COORDINATOR), self.service_status.0.clone()));
        let steps = self.steps.iter().enumerate();
        rows.extend(steps.map(|(index, it)| (steps::title(index, it), steps::status(it).0.into())));
        rows
    }
}

pub fn account_owner(node: NodeId) -> &'static str {
    if node == ANNAS_BANK { "Anna" } else { "Ben" }
}

pub fn step_state(world: &World<Node>, journal: Journal, step: usize) -> StepState {
    let record = record(world, node_for_step(step, journal.transfer_number));
    if record.transfer_number == journal.transfer_number && journal.transfer_number > 0 {
        record.state
    } else {
        StepState::NotRequested
    }
}

pub fn has_refusal_fault(world: &World<Node>, node: NodeId, is_undo: bool) -> bool {
    match world.node(node) {
        Some(Node::Step(step)) if is_undo => step.refuses_undo,
        Some(Node::Step(step)) => step.refuses_step,
        Some(Node::Coordinator(_)) | None => false,
    }
}
