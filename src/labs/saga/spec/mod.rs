//! Invariants, goals and metrics. The observer reads both banks' disks, so it can add up the money at any moment.

mod readings;

use faultline_kit::Definition;
use faultline_picture::{Drawing, drawing};
use faultline_sim::stage::Stage;
use faultline_sim::{
    Audience, Belief, Broken, Claim, Condition, FieldType, FieldTypes, NodeId, Outcome, Phrase,
    Request, RequestLog, Span, Spec, Time, World, phrase,
};

use crate::protocol::coordinator::{Journal, TransferPhase};
use crate::protocol::message::{
    ANNAS_BANK, BENS_BANK, COORDINATOR, STEP_COUNT, TRANSFER_AMOUNT, node_for_step,
};
use crate::protocol::node::{Durable, Node};
use crate::protocol::rules::Rule;
use crate::protocol::step::{StepRecord, StepState};
use crate::view::headlines;
use crate::view::{Facts, actions};
pub use readings::READINGS;

/// Initial sum of both accounts.
pub const TOTAL_MONEY: u64 = 150;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "money-conserved",
        means: "When no transfer is in progress, there is as much money as at the beginning.",
    },
    Definition {
        name: "all-or-nothing",
        means: "When a transfer is over, either all of its steps are done, or none is.",
    },
    Definition { name: "done-once", means: "No step is executed twice for one transfer." },
];

/// Observer that checks the invariants and counts the outcomes of transfers.
#[derive(Clone)]
pub struct SagaSpec {
    /// For each step, the number of the last transfer in which that step was executed.
    pub last_executed_transfer: [u64; STEP_COUNT],
    /// Number of the last transfer that was undone, if any.
    pub last_undone_transfer: Option<u64>,
    /// When a transfer last began or ended.
    last_progress_at: Time,
    committed_transfers: u64,
    undone_transfers: u64,
    /// Number of failed undos.
    failed_undos: u64,
    /// The service at which an undo last failed, and the number of that transfer.
    pub last_failed_undo: Option<(NodeId, u64)>,
    /// Number of times that this undo has failed.
    pub undo_attempts: u64,
    /// Amount of money missing at the end of the last transfer. The amount still counts as lost while the next transfer
    /// is in progress.
    pub lost_money: i64,
    /// Whether money that was in transit while the transfer service was down has yet to reach an account.
    is_money_stranded: bool,
    /// Whether a step of this transfer was refused for lack of money.
    refused_for_insufficient_funds: bool,
}

impl Spec<Node> for SagaSpec {
    const FIELD_TYPES: FieldTypes = &[(
        "state",
        FieldType::Words(&["not asked", "refused", "done", "undone", "done for good"]),
    )];

    fn new(_: &World<Node>) -> SagaSpec {
        SagaSpec {
            last_executed_transfer: [0; STEP_COUNT],
            last_undone_transfer: None,
            last_progress_at: Time::ZERO,
            committed_transfers: 0,
            undone_transfers: 0,
            failed_undos: 0,
            last_failed_undo: None,
            undo_attempts: 0,
            lost_money: 0,
            is_money_stranded: false,
            refused_for_insufficient_funds: false,
        }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        let mut twice = None;
        for rule in world.fired() {
            match rule {
                Rule::Begin => self.last_progress_at = world.now(),
                Rule::AllDone => {
                    self.committed_transfers += 1;
                    self.last_progress_at = world.now();
                }
                Rule::TakenBack => {
                    self.last_undone_transfer = Some(journal(world).transfer_number);
                    self.undone_transfers += 1;
                    self.last_progress_at = world.now();
                }
                Rule::CannotUndo => {
                    self.failed_undos += 1;
                    let undo = world.last().node.map(|it| (it, record(world, it).transfer_number));
                    self.undo_attempts =
                        if undo == self.last_failed_undo { self.undo_attempts + 1 } else { 1 };
                    self.last_failed_undo = undo;
                }
                Rule::CarryOut => {
                    let node = world.last().node.expect("the step belongs to a node");
                    let transfer = record(world, node).transfer_number;
                    let last = &mut self.last_executed_transfer[usize::from(node.number()) - 1];
                    if *last == transfer {
                        twice = Some(phrase!(
                            "{node} has executed its step of transfer {transfer} twice"
                        ));
                    }
                    *last = transfer;
                }
                _ => {}
            }
        }

        self.is_money_stranded = missing_money(world) != self.lost_money
            && live_journal(world)
                .is_none_or(|it| self.is_money_stranded && !it.phase.is_finished());
        if let Some(why) = twice {
            return Err(Broken { invariant: "done-once", why });
        }

        // Check the outcome only while the transfer service is up and considers the transfer finished.
        match live_journal(world) {
            Some(journal) if journal.phase.is_finished() => {
                self.lost_money = missing_money(world);
                check_finished_transfer(world, journal)
            }
            Some(_) | None => Ok(()),
        }
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        let phase = journal(world).phase;
        let is_stopped = world.nodes().any(|(id, it, _)| id == COORDINATOR && it != Condition::Up);
        let is_blocked = matches!(phase, TransferPhase::Executing | TransferPhase::Confirming)
            && headlines::is_blocked(world);

        match phase {
            TransferPhase::Undoing => Some(phrase!("a transfer must be undone")),
            _ if self.is_money_stranded || is_blocked && missing_money(world) > self.lost_money => {
                Some(phrase!("$30 is in neither account"))
            }
            _ => match self.lost_money {
                0 if is_blocked && phase == TransferPhase::Executing => Some(if is_stopped {
                    phrase!("a transfer is blocked")
                } else {
                    phrase!("step {step} is blocked", step = journal(world).step_index + 1)
                }),
                0 => (is_stopped || is_blocked).then(|| phrase!("no transfer can start")),
                1.. => Some(phrase!("${amount} is lost", amount = self.lost_money)),
                _ => Some(phrase!("${amount} appeared from nowhere", amount = -self.lost_money)),
            },
        }
    }

    fn audience(&self, _: &World<Node>) -> Audience {
        Audience::Clients("customers", 1)
    }

    /// Records the customer's requests and their outcomes. The customer is modelled as waiting for each transfer to
    /// end, and then for the next transfer to begin.
    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        let request = Request::of(0, transfer_deadline(world));
        if world.last().index == 0 {
            log.send(request.unattended());
        }

        for rule in world.fired() {
            let outcome = match rule {
                Rule::Begin => None,
                Rule::AllDone => Some(Outcome::Correct),
                // Refusing to overdraw an account is correct behaviour.
                Rule::TakenBack if self.refused_for_insufficient_funds => Some(Outcome::Correct),
                Rule::TakenBack => Some(Outcome::Refused),
                Rule::RefuseStep => {
                    let step = world.last().node.and_then(|node| world.node(node));
                    self.refused_for_insufficient_funds =
                        matches!(step, Some(Node::Step(step)) if !step.refuses_step);
                    continue;
                }
                _ => continue,
            };

            match outcome {
                Some(outcome) => log.answer(0, outcome),
                None => log.withdraw(0),
            }
            self.refused_for_insufficient_funds = false;
            log.send(if outcome.is_some() { request.unattended() } else { request });
        }

        log.set_damage(self.lost_money.unsigned_abs().div_ceil(TRANSFER_AMOUNT), || {
            match self.lost_money {
                1.. => phrase!("${amount} is lost", amount = self.lost_money),
                _ => phrase!("${amount} appeared from nowhere", amount = -self.lost_money),
            }
        });
        log.set_wronged((self.lost_money != 0).into());
    }

    /// Returns the transfer deadline. Within that time, a transfer either ends or is counted as a failure.
    fn settle(&self, world: &World<Node>) -> Span {
        transfer_deadline(world)
    }

    fn is_damage(&self, invariant: &str) -> bool {
        invariant == "done-once"
    }

    /// Compares the transfer service's view of the money with the actual balances.
    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        let Some(journal) = live_journal(world).filter(|_| node == COORDINATOR) else {
            return Vec::new();
        };

        let over = journal.phase.is_finished();
        let missing = missing_money(world);
        let truth = match missing {
            0 => "nothing is missing".to_string(),
            1.. => format!("${missing} is in neither account"),
            _ => format!("${} too much", -missing),
        };

        vec![Belief {
            about: "the money",
            believes: if over { "nothing is missing" } else { "$30 may be in transit" }.into(),
            right: !over || missing == 0,
            truth: truth.clone().into(),
            note: truth,
        }]
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        let claim = headlines::claim(self, world, requests);
        claim.or_else(|| headlines::coming_refusal(world, requests)).into_iter().collect()
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        Stage { acts: actions::suggested(world, journal(world)) }
    }

    fn drawing(&self, world: &World<Node>, _: &RequestLog) -> Option<Drawing> {
        Some(drawing(Facts::new(self, world)))
    }
}

/// Returns the time after which a transfer that has not ended counts as a failure.
fn transfer_deadline(world: &World<Node>) -> Span {
    let config = world.config();
    // The deadline is the sum of the pause between transfers, eight round trips (four steps and their four
    // confirmations), two timeouts, and one second of slack.
    Span(config.pause.0 + 16 * config.latency.0 + 2 * config.timeout.0 + 1_000_000)
}

/// Checks that money is conserved and that the finished transfer was atomic.
fn check_finished_transfer(world: &World<Node>, journal: Journal) -> Result<(), Broken> {
    let missing = missing_money(world);
    if missing != 0 {
        let why = phrase!(
            "the accounts have ${amount} instead of ${TOTAL_MONEY}",
            amount = TOTAL_MONEY as i64 - missing
        );
        return Err(Broken { invariant: "money-conserved", why });
    }

    let is_done = |step: &usize| {
        let record = record(world, node_for_step(*step, journal.transfer_number));
        record.transfer_number == journal.transfer_number
            && matches!(record.state, StepState::Done | StepState::Confirmed)
    };

    // The course's code has only the steps of the two banks.
    let steps = if world.config().is_printed() { 1..3 } else { 0..STEP_COUNT };
    let done = steps.clone().filter(is_done).count();
    let all = steps.len();
    if done == 0 || done == all {
        return Ok(());
    }

    let why = phrase!(
        [done]
        "only {done} of {all} steps of transfer {transfer} are done",
        "only {done} of {all} steps of transfer {transfer} are done",
        transfer = journal.transfer_number
    );
    Err(Broken { invariant: "all-or-nothing", why })
}

/// Returns the amount that is in neither account and was not spent. It is negative if money was created.
pub fn missing_money(world: &World<Node>) -> i64 {
    let all = |node| {
        let StepRecord { balance: money, total_spent: spent, .. } = record(world, node);
        (money + spent) as i64
    };
    TOTAL_MONEY as i64 - all(ANNAS_BANK) - all(BENS_BANK)
}

/// Returns the record on a step's disk.
pub fn record(world: &World<Node>, node: NodeId) -> StepRecord {
    match world.durable(node) {
        Some(Durable::Step(record)) => *record,
        _ => StepRecord::new(node),
    }
}

/// Returns the transfer service's journal. If the service is down, the journal is read from the service's disk.
pub fn journal(world: &World<Node>) -> Journal {
    let saved = match world.durable(COORDINATOR) {
        Some(Durable::Journal(journal)) => *journal,
        _ => Journal::default(),
    };
    live_journal(world).unwrap_or(saved)
}

fn live_journal(world: &World<Node>) -> Option<Journal> {
    match world.node(COORDINATOR)? {
        Node::Coordinator(coordinator) => Some(coordinator.journal),
        Node::Step(_) => None,
    }
}
