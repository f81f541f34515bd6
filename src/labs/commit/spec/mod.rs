//! Invariants, goals and metrics.
//!
//! A customer whose transfer was aborted during a cut fails until the cut ends.

pub mod customers;
pub mod explore;
pub mod history;
mod readings;
pub mod state;

use faultline_kit::Definition;
use faultline_picture::{Drawing, drawing};
use faultline_sim::orders::System;
use faultline_sim::stage::Stage;
use faultline_sim::{
    Audience, Belief, Broken, Claim, Condition, FieldType, FieldTypes, NodeId, Outcome, Phrase,
    Request, RequestLog, Span, Spec, Time, World, phrase,
};

use crate::protocol::bank::payer;
use crate::protocol::config::Guess;
use crate::protocol::message::{BANKS, COORDINATOR, Decision, bank_index};
use crate::protocol::node::Node;
use crate::protocol::rules::Rule;
use crate::view::{self, headlines};
use customers::{Customers, READ_DEADLINE, WAITING_MAX};
use history::{History, Source};
pub use readings::READINGS;
use state::{accounts, bank};

const TRANSFER_REQUEST: u64 = 0;
/// A transfer may take all day. Meanwhile, its locks harm the customers' reads.
const TRANSFER_DEADLINE: Span = Span::from_secs(86_400);

pub static INVARIANTS: &[Definition] = &[Definition {
    name: "all-or-nothing",
    means: "With two phases and no guess, no transfer commits at one bank only.",
}];

#[derive(Clone, Default)]
pub struct CommitSpec {
    pub history: History,
    pub customers: Customers,
    is_transfer_open: bool,
    /// Whether both banks had committed an earlier transfer with the number of the open one.
    is_number_reused: bool,
    /// When the last transfer that ended was aborted, if the payer had the money.
    pub refused_at: Option<Time>,
    was_vetoed: bool,
    /// Whether each customer's transfer was aborted during a cut that still lasts. A read does not make up for that.
    pub cannot_pay: [bool; 2],
    /// When a node last decided the latest transfer, or learned its outcome.
    pub decided_at: Time,
    committed: u64,
    aborted: u64,
}

impl CommitSpec {
    /// Returns the locked banks whose decision is overdue, or cannot come from the coordinator.
    pub fn banks_in_doubt(&self, world: &World<Node>) -> Vec<NodeId> {
        let is_in_doubt = |bank: &NodeId| {
            let account = accounts(world)[bank_index(*bank)];
            let has_asked =
                self.history.get(account.transfer).parts[bank_index(*bank)].questions > 0;
            account.is_locked() && (has_asked || !world.reaches(COORDINATOR, *bank))
        };
        BANKS.into_iter().filter(is_in_doubt).collect()
    }

    /// Returns whether a fault has ended since the last abort, so that the remaining ones may not explain it.
    pub fn is_abort_outdated(&self, world: &World<Node>) -> bool {
        self.refused_at.is_some()
            && !(self.was_vetoed && has_refusing_bank(world))
            && world.ledger().faults().any(|it| it.ended > self.refused_at)
    }

    fn damage(&self) -> Option<Phrase> {
        match self.history.surplus {
            0 => (self.history.contradictions > 0)
                .then(|| phrase!("a bank contradicted the decision")),
            surplus @ 1.. => Some(phrase!("${surplus} appeared from nowhere")),
            surplus => Some(phrase!("${amount} is lost", amount = -surplus)),
        }
    }

    /// Returns whether a customer is the payee of the transfer that has made the total wrong.
    fn is_wronged(&self, customer: usize) -> bool {
        self.history.surplus != 0
            && customer != payer(self.history.last_split.unwrap_or(self.history.latest()).number)
    }

    fn report_wronged(&mut self, log: &mut RequestLog) {
        self.customers.is_owed = [0, 1].map(|it| self.cannot_pay[it] || self.is_wronged(it));
        let Customers { waiting, was_refused, is_owed, .. } = &self.customers;
        let harmed =
            (0..2).filter(|&it| is_owed[it] || was_refused[it] || waiting[it].len() > WAITING_MAX);
        log.set_wronged(if is_owed.contains(&true) { harmed.count() as u32 } else { 0 });
    }

    fn record_transfer(&mut self, world: &World<Node>, log: &mut RequestLog) {
        let transfer = self.history.latest();
        self.was_vetoed = transfer.decision.map_or(self.was_vetoed, |_| transfer.is_vetoed);
        if world.fired().any(|it| it == Rule::Begin) {
            log.withdraw(TRANSFER_REQUEST);
            let request = Request::new(TRANSFER_REQUEST, TRANSFER_DEADLINE);
            log.send(request.client(payer(transfer.number)).unattended().in_background());
            self.is_transfer_open = true;
            self.is_number_reused = transfer.outcomes() == [Some(Decision::Commit); 2];
        }

        if self.is_number_reused {
            // The banks repeat their old votes, and move no money.
            let outcome = world.fired().find_map(|rule| match rule {
                Rule::DecideCommit => Some(Outcome::Wrong),
                Rule::DecideAbort => Some(Outcome::Refused),
                _ => None,
            });

            if let Some(outcome) = outcome
                && self.is_transfer_open
            {
                self.is_transfer_open = false;
                self.aborted += u64::from(outcome == Outcome::Refused);
                log.answer(TRANSFER_REQUEST, outcome);
            }
            return;
        }

        let is_committed = transfer.outcomes() == [Some(Decision::Commit); 2];
        if !self.is_transfer_open || !is_committed && !transfer.has(Decision::Abort) {
            return;
        }

        self.is_transfer_open = false;
        if transfer.is_contradictory() {
            // It counts as damage instead.
            return log.withdraw(TRANSFER_REQUEST);
        }

        self.committed += u64::from(is_committed);
        self.aborted += u64::from(!is_committed);
        let is_refused = !is_committed && !transfer.lacks_funds;
        self.refused_at = is_refused.then(|| world.now());

        let harmed = log.history().totals().harmed();
        log.answer(TRANSFER_REQUEST, if is_refused { Outcome::Refused } else { Outcome::Correct });

        // The log ignores a refusal while the service is still starting.
        let is_harmed = log.history().totals().harmed() > harmed;
        self.cannot_pay[payer(transfer.number)] = is_harmed;
        self.customers.was_refused[payer(transfer.number)] = is_harmed;
    }
}

pub fn has_refusing_bank(world: &World<Node>) -> bool {
    (0..2).any(|index| bank(world, index).is_some_and(|it| it.refuses))
}

pub fn is_stopped(world: &World<Node>, node: NodeId) -> bool {
    world.nodes().any(|(id, condition, _)| id == node && condition != Condition::Up)
}

/// Returns whether a cut link keeps the coordinator from collecting both votes.
fn is_voting_cut(world: &World<Node>) -> bool {
    BANKS.iter().any(|it| world.is_cut(COORDINATOR, *it) || world.is_cut(*it, COORDINATOR))
}

impl Spec<Node> for CommitSpec {
    const FIELD_TYPES: FieldTypes = &[
        (
            "phase",
            FieldType::Words(&[
                "idle",
                "voting",
                "precommitting",
                "committing",
                "aborting",
                "recovering",
            ]),
        ),
        (
            "state",
            FieldType::Words(&["working", "prepared", "precommitted", "committed", "aborted"]),
        ),
    ];

    fn new(_: &World<Node>) -> CommitSpec {
        CommitSpec::default()
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        let before = self.history.latest();
        self.history.observe(world);
        let after = self.history.latest();
        if (before.decision, before.outcomes()) != (after.decision, after.outcomes()) {
            self.decided_at = world.now();
        }

        match self.history.last_split {
            Some(split)
                if !world.config().has_three_phases && split.bank_with(Source::Guess).is_none() =>
            {
                let bank = BANKS[usize::from(split.parts[1].outcome == Some(Decision::Commit))];
                let why =
                    phrase!("only {bank} has committed transfer {number}", number = split.number);
                Err(Broken { invariant: "all-or-nothing", why })
            }
            _ => Ok(()),
        }
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        if let Some(damage) = self.damage() {
            return Some(damage);
        }

        Some(match self.banks_in_doubt(world).len() {
            2 => phrase!("both banks are in doubt"),
            1 => phrase!("a bank is in doubt"),
            _ if BANKS.iter().any(|it| is_stopped(world, *it)) => {
                phrase!("an account is unavailable")
            }
            _ if is_stopped(world, COORDINATOR) => phrase!("no transfer can start"),
            _ if is_voting_cut(world) => phrase!("not all messages can arrive"),
            _ if self.refused_at.is_none() || self.is_abort_outdated(world) => return None,
            _ if self.is_transfer_open => phrase!("an earlier transfer failed"),
            _ => phrase!("a transfer was aborted"),
        })
    }

    fn audience(&self, _: &World<Node>) -> Audience {
        Audience::Clients("customers", 2)
    }

    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        self.customers.record(world, log);
        self.record_transfer(world, log);
        let is_total_wrong = self.history.surplus != 0;
        log.set_damage(self.history.contradictions.max(is_total_wrong.into()), Phrase::default);
        if let Some(damage) = self.damage() {
            log.report_damage(damage);
        }
        self.cannot_pay = self.cannot_pay.map(|it| it && is_voting_cut(world));
        self.report_wronged(log);
    }

    fn next_client_deadline(&self, world: &World<Node>) -> Option<Time> {
        self.customers.next_read(world)
    }

    fn record_deadline(&mut self, now: Time, log: &mut RequestLog) {
        self.customers.read_both(now, log);
        self.report_wronged(log);
    }

    fn settle(&self, world: &World<Node>) -> Span {
        let config = world.config();
        config.timeout + config.timeout + READ_DEADLINE
    }

    fn applies(&self, claim: &str, world: &World<Node>) -> bool {
        let config = world.config();
        claim != "all-or-nothing"
            || !config.has_three_phases && (config.guess == Guess::Never || config.flaw.is_some())
    }

    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        let account = accounts(world)[bank_index(node)];
        let own = account.state.outcome();
        let truth = self.history.get(account.transfer).decision;
        let word = |decision, otherwise| match decision {
            Some(Decision::Commit) => "commit",
            Some(Decision::Abort) => "abort",
            None => otherwise,
        };

        let belief = || Belief {
            about: "the decision",
            believes: word(own, "unknown").into(),
            truth: word(truth, "not made yet").into(),
            right: own.zip(truth).is_none_or(|(own, truth)| own == truth),
            note: format!("transfer {}", account.transfer),
        };
        (node != COORDINATOR && account.transfer > 0).then(belief).into_iter().collect()
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        Stage { acts: view::suggested_actions(self, world) }
    }

    fn drawing(&self, world: &World<Node>, requests: &RequestLog) -> Option<Drawing> {
        Some(drawing(view::Facts::new(self, world, requests)))
    }

    fn order_search(&self, world: &World<Node>) -> Option<System> {
        Some(System::of(world))
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        headlines::claims(self, world, requests)
    }
}
