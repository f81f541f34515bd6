//! What happened in each round, including the votes that acceptors have since overwritten or lost.

use std::collections::BTreeSet;

use faultline_sim::world::StepKind;
use faultline_sim::{NodeId, World};

use crate::protocol::message::{AcceptorSet, Msg, Name, Vote};
use crate::protocol::node::Node;
use crate::protocol::proposer::{Phase, Proposer};

/// The number of latest rounds that are kept even if they are over.
const RECENT_ROUNDS: usize = 4;

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Round {
    pub number: u64,
    pub promised: AcceptorSet,
    pub rejected: AcceptorSet,
    /// The acceptors of each name. A round has two names only if its proposer lost its disk.
    pub accepted: [AcceptorSet; 2],
    /// The acceptors whose disks were erased after they voted in this round.
    pub erased: AcceptorSet,
    /// The report that the proposer relies on, and its sender.
    pub report: Option<(NodeId, Vote)>,
    pub chosen: Option<Name>,
    pub has_timed_out: bool,
}

#[derive(Clone, Default)]
pub struct History {
    /// The rounds that may still matter, in the order in which they began.
    pub rounds: Vec<Round>,
    pub rounds_started: u64,
    /// The first choice of each name, in the order in which they were made.
    pub choices: Vec<Vote>,
}

impl History {
    pub fn owner(&self) -> Option<Name> {
        self.choices.first().map(|choice| choice.name)
    }

    pub fn is_sold_twice(&self) -> bool {
        self.choices.len() > 1
    }

    pub fn has_chosen(&self, name: Name) -> bool {
        self.choices.iter().any(|choice| choice.name == name)
    }

    pub fn round(&self, number: u64) -> Option<&Round> {
        self.rounds.iter().rfind(|round| round.number == number)
    }

    pub fn begin_round(&mut self, number: u64, world: &World<Node>) {
        let in_flight = world.flights().map(|(_, msg)| msg.round());
        let on_disk = world.roster().ids().iter().filter_map(|id| Some(world.durable(*id)?.round));
        let recent = self.rounds.iter().rev().take(RECENT_ROUNDS).map(|round| round.number);
        let needed: BTreeSet<u64> = in_flight
            .chain(on_disk)
            .chain(recent)
            .chain(self.choices.iter().map(|it| it.round))
            .collect();

        let round = self.round(number).copied().unwrap_or_default();
        self.rounds.retain(|it| it.number != number && needed.contains(&it.number));
        self.rounds.push(Round { number, report: None, has_timed_out: false, ..round });
        self.rounds_started += 1;
    }

    /// Notes the sender of the last promise, if the proposer now relies on its report.
    pub fn record_report(&mut self, proposer: &Proposer, step: StepKind) {
        if let Phase::Preparing { best: Some(best), .. } | Phase::Prepared { best: Some(best), .. } =
            proposer.phase
            && let StepKind::Deliver { from, .. } = step
            && let Some(round) = self.rounds.iter_mut().rfind(|it| it.number == proposer.round)
            && round.report.is_none_or(|(_, known)| known != best)
        {
            round.report = Some((from, best));
        }
    }

    /// Records the reply of an acceptor that now holds `vote`.
    pub fn record_reply(&mut self, acceptor: NodeId, reply: Msg, vote: Option<Vote>, quorum: u8) {
        let Some(round) = self.rounds.iter_mut().rfind(|it| it.number == reply.round()) else {
            return;
        };

        match (reply, vote) {
            (Msg::Accepted { .. }, Some(vote)) => {
                let voters = &mut round.accepted[vote.name as usize];
                voters.insert(acceptor);
                if voters.count() >= quorum {
                    round.chosen = Some(vote.name);
                    if !self.has_chosen(vote.name) {
                        self.choices.push(vote);
                    }
                }
            }
            (Msg::Promise { .. }, _) => round.promised.insert(acceptor),
            _ => round.rejected.insert(acceptor),
        }
    }

    pub fn record_erasure(&mut self, acceptor: NodeId) {
        for round in self.rounds.iter_mut().filter(|it| it.vote_of(acceptor).is_some()) {
            round.erased.insert(acceptor);
        }
    }
}

impl Round {
    pub fn vote_of(&self, acceptor: NodeId) -> Option<Name> {
        Name::BOTH.into_iter().find(|name| self.accepted[*name as usize].contains(acceptor))
    }
}
