//! What has really happened to each transfer. No node knows all of it.

use faultline_sim::world::StepKind;
use faultline_sim::{Time, World};

use super::state::{accounts, coordinator, total_money};
use crate::protocol::bank::{AMOUNT, TOTAL, change, payer};
use crate::protocol::coordinator::Phase;
use crate::protocol::message::{COORDINATOR, Decision, Kind, bank_index};
use crate::protocol::node::Node;
use crate::protocol::rules::Rule;

/// How a bank reached its outcome.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Source {
    #[default]
    Protocol,
    OtherBank,
    Timeout,
    Guess,
}

/// One bank's part in a transfer.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Part {
    pub vote: Option<Kind>,
    pub voted_at: Time,
    pub outcome: Option<Decision>,
    pub source: Source,
    /// Whether the coordinator has sent the decision to this bank.
    pub is_told: bool,
    /// How often the bank has asked for the decision.
    pub questions: u64,
    /// The other bank's latest answer.
    pub answer: Option<Kind>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Transfer {
    pub number: u64,
    pub decision: Option<Decision>,
    pub parts: [Part; 2],
    pub lacks_funds: bool,
    /// Whether the coordinator aborted because a no vote reached it.
    pub is_vetoed: bool,
    /// Whether the coordinator aborted during the vote, after a no or a timeout.
    pub is_vote_failed: bool,
    /// Whether the coordinator restarted without having decided, which means an abort.
    pub is_abandoned: bool,
}

impl Transfer {
    pub fn outcomes(&self) -> [Option<Decision>; 2] {
        self.parts.map(|it| it.outcome)
    }

    pub fn has(&self, decision: Decision) -> bool {
        self.decision == Some(decision) || self.outcomes().contains(&Some(decision))
    }

    pub fn is_contradictory(&self) -> bool {
        self.has(Decision::Commit) && self.has(Decision::Abort)
    }

    pub fn is_split(&self) -> bool {
        matches!(self.outcomes(), [Some(one), Some(other)] if one != other)
    }

    pub fn bank_with(&self, source: Source) -> Option<usize> {
        self.parts.iter().position(|it| it.source == source)
    }

    fn observe(&mut self, world: &World<Node>) {
        for (flight, msg) in world.last_sent().filter(|(_, msg)| msg.transfer == self.number) {
            let sender = bank_index(flight.from);
            let receiver = bank_index(flight.to);
            let part = &mut self.parts[if flight.to == COORDINATOR { sender } else { receiver }];

            match (msg.kind, flight.from, flight.to) {
                (Kind::Decided(_), COORDINATOR, _) => part.is_told = true,
                (_, COORDINATOR, _) => {}
                (Kind::Yes | Kind::No, ..) if part.vote != Some(Kind::Yes) => {
                    part.vote = Some(msg.kind);
                    part.voted_at = world.now();
                }
                // A bank that acknowledges a commit without having applied it has dropped the transfer.
                (Kind::Ack, ..) => part.outcome = part.outcome.or(Some(Decision::Abort)),
                (Kind::Ask(_), _, COORDINATOR) => part.questions += 1,
                (Kind::Decided(_) | Kind::Unsure(_), _, to)
                    if to != COORDINATOR && world.reaches(flight.from, to) =>
                {
                    part.answer = Some(msg.kind)
                }
                _ => {}
            }
        }

        self.observe_decision(world);
        for (index, account) in accounts(world).into_iter().enumerate() {
            let part = &mut self.parts[index];
            if account.transfer == self.number {
                part.outcome = account.state.outcome();
                if world.last().node.map(bank_index) == Some(index) {
                    part.source = source_of_outcome(world).unwrap_or(part.source);
                }
            }
        }

        // A bank that takes no part in an aborted transfer will never match the other's commit.
        if self.decision == Some(Decision::Abort) && self.has(Decision::Commit) {
            for (part, account) in self.parts.iter_mut().zip(accounts(world)) {
                part.outcome =
                    part.outcome.or(self.decision.filter(|_| !account.awaits(self.number)));
            }
        }
    }

    fn observe_decision(&mut self, world: &World<Node>) {
        match coordinator(world).filter(|it| it.transfer == self.number).map(|it| it.phase) {
            Some(Phase::Announcing(Kind::Decided(it), _)) => {
                self.decision = self.decision.or(Some(it))
            }
            Some(Phase::Idle)
                if !self.parts.iter().any(|it| it.is_told)
                    && !self.outcomes().contains(&Some(Decision::Commit)) =>
            {
                self.is_abandoned |= self.decision.is_none();
                self.decision = Some(Decision::Abort);
            }
            Some(Phase::Idle) => self.decision = self.decision.or(Some(Decision::Abort)),
            _ => {}
        }
    }
}

fn source_of_outcome(world: &World<Node>) -> Option<Source> {
    world.fired().find_map(|rule| match (rule, world.last().happening) {
        (Rule::Guess, _) => Some(Source::Guess),
        (Rule::DecideAlone, _) => Some(Source::Timeout),
        (Rule::ApplyDecision, StepKind::Deliver { from, .. }) if from != COORDINATOR => {
            Some(Source::OtherBank)
        }
        _ => None,
    })
}

/// The number of recent transfers that are kept, because a late message may still concern them.
const RECENT_MAX: u64 = 4;

#[derive(Clone, Default)]
pub struct History {
    /// The recent transfers, and those that a bank still remembers.
    transfers: Vec<Transfer>,
    latest: u64,
    /// The number of transfers in which a bank contradicted the decision or the other bank.
    pub contradictions: u64,
    /// The latest transfer that one bank committed and the other aborted.
    pub last_split: Option<Transfer>,
    /// The money that has been created for good. It is negative if money was lost.
    pub surplus: i64,
}

impl History {
    pub fn latest(&self) -> Transfer {
        self.get(self.latest)
    }

    pub fn get(&self, number: u64) -> Transfer {
        let known = self.transfers.iter().find(|it| it.number == number);
        known.copied().unwrap_or(Transfer { number, ..Transfer::default() })
    }

    pub fn observe(&mut self, world: &World<Node>) {
        if world.fired().any(|it| it == Rule::Begin) {
            self.begin(world);
        }
        self.surplus = total_money(world) as i64 - TOTAL as i64;

        for transfer in &mut self.transfers {
            let before = *transfer;
            transfer.observe(world);

            // The coordinator may crash in the step in which it decides.
            if transfer.number == self.latest && transfer.decision.is_none() {
                transfer.decision = world.fired().find_map(|rule| match rule {
                    Rule::DecideCommit => Some(Decision::Commit),
                    Rule::DecideAbort => Some(Decision::Abort),
                    _ => None,
                });
            }

            transfer.is_vote_failed |=
                transfer.number == self.latest && world.fired().any(|it| it == Rule::DecideAbort);
            transfer.is_vetoed |= transfer.number == self.latest
                && matches!(world.last().happening, StepKind::Deliver { .. })
                && world.fired().any(|it| it == Rule::DecideAbort);
            self.contradictions +=
                u64::from(transfer.is_contradictory() && !before.is_contradictory());

            if transfer.is_split() && !before.is_split() {
                self.last_split = Some(*transfer);
            }

            self.surplus -= match transfer.outcomes() {
                [Some(Decision::Commit), None] => change(transfer.number, 0),
                [None, Some(Decision::Commit)] => change(transfer.number, 1),
                _ => 0,
            };
        }
    }

    fn begin(&mut self, world: &World<Node>) {
        let number = coordinator(world).map_or(0, |it| it.transfer);
        let accounts = accounts(world);
        let recent = number.saturating_sub(RECENT_MAX)..number;
        self.transfers.retain(|old| {
            recent.contains(&old.number) || accounts.iter().any(|it| it.transfer == old.number)
        });

        // A coordinator that has lost its disk uses old numbers again.
        if self.transfers.iter().all(|it| it.number != number) {
            let paying = accounts[payer(number)];
            let lacks_funds = paying.balance < AMOUNT && !paying.is_locked();
            self.transfers.push(Transfer { number, lacks_funds, ..Transfer::default() });
        }
        self.latest = number;
    }
}
