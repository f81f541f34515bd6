//! The readings that every lab has.

use crate::faults::FaultStage;
use crate::world::Core;
use crate::{Fact, Outcome, Protocol, Reading, Readings, RequestLog, Span, World, readings};

/// The state of a run that is kept outside its world.
pub struct Observers<'a> {
    /// The clients' requests.
    pub requests: &'a RequestLog,
    /// The number of violated invariants.
    pub violations: usize,
}

readings! {
    |core: &Core, seen: &Observers<'_>|

    /// The node that is down. If several are, the one that has been down longest.
    selector "down" => core.longest_down(),

    /// The requests that have had a correct answer in time.
    metric count "requests correct" => seen.count(Outcome::Correct),
    /// The requests that have had a reduced answer in time.
    metric count "requests degraded" => seen.count(Outcome::Degraded),
    /// The wrong answers, and the confirmed results that were destroyed.
    metric count "requests wrong" => seen.count(Outcome::Wrong),
    /// The requests that were answered with an error message.
    metric count "requests refused" => seen.count(Outcome::Refused),
    /// The requests that were answered after their deadline.
    metric count "requests late" => seen.count(Outcome::Late),
    /// The requests that have had no answer by their deadline.
    metric count "requests unanswered" => seen.count(Outcome::Unanswered),
    /// The requests that were refused, or have had no answer by their deadline.
    metric count "requests not served" [Outcomes { pending: "requests open" }] => seen.requests.history().not_served(),
    /// The mean time until a request has its answer or reaches its deadline.
    metric time "mean wait" [Mean { sum: "total wait", count: "waits" }] => {
        let (waited, requests) = seen.requests.waited();
        Span(waited.us().checked_div(requests)?)
    },
    /// The total time of the failures, each from its first to its last harmed request.
    metric time "downtime" => core.ledger.observations.downtime(core.now),
    /// The suspicions of a node that could answer.
    metric count "false suspicions" => core.ledger.observations.false_alarms.count(),
    /// The time from the latest fault to its detection.
    metric time "time to notice" [Latest] => {
        let fault = core.ledger.faults().last()?;
        fault.reached(FaultStage::Detected)?.time.since(fault.introduced().time)
    },
    /// The messages that nodes have sent to each other, without those to or from clients.
    metric count "messages between nodes" => core.next_msg_id - 1 - core.client_messages,
    /// The messages to and from clients.
    metric count "client messages" => core.client_messages,
    /// The faults so far.
    metric count "faults" => core.ledger.faults().count(),
    /// The invariants that have been violated.
    metric count "violations" => seen.violations,

    /// The requests that have no answer yet, and have not reached their deadline.
    fact count "requests open" [Latest] => seen.requests.waiting_for(Span::ZERO, core.now),
    /// The sum of the times until each request had its answer or reached its deadline.
    fact time "total wait" => seen.requests.waited().0,
    /// The requests that are part of the total wait.
    fact count "waits" => seen.requests.waited().1,
    /// The system has served a request, or has been healthy while no request has failed.
    fact flag "has-worked" => {
        let totals = seen.requests.history().totals();
        totals.served() > 0 || totals.harmed() == 0 && core.ledger.has_worked()
    },
}

impl Observers<'_> {
    /// Computes one of the [common readings](READINGS). Returns `None` if it has no value now, or is not one of them.
    pub fn read_common<P: Protocol>(&self, reading: &Reading, world: &World<P>) -> Option<Fact> {
        world.core.read(reading, &[], self)
    }

    fn count(&self, outcome: Outcome) -> u64 {
        self.requests.history().totals()[outcome]
    }
}
