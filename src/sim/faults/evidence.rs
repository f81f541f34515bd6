//! Collects the evidence for and against each fault: how strong its effects were, and the outcomes of the requests that
//! it obstructed.

use std::rc::Rc;

use crate::id::FaultId;
use crate::requests::RequestLog;
use crate::time::{Span, Time};

use super::{FaultStage, Ledger};

/// A delay of at most this length never explains an error or a failure.
const NEGLIGIBLE_DELAY: Span = Span::from_ms(1);

/// A shorter delay explains an error or a failure only if nothing else does.
pub(crate) const SIGNIFICANT_DELAY: Span = Span::from_ms(20);

/// The delay of a message or a request that is lost or spoiled.
pub(crate) const FOREVER: Span = Span(u64::MAX);

/// Harm that follows other harm within this time continues it.
const HARM_GAP: Span = Span::from_secs(1);

/// How a fault acts on the system.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum FaultKind {
    /// It crashes or pauses a node other than a client.
    Stop,
    /// It crashes or pauses a client.
    ClientStop,
    /// It destroys messages.
    Loss,
    /// It changes when things happen. Holds the longest delay that is known so far.
    Delay(Span),
    /// It changes a node's state, the load or a setting.
    #[default]
    Other,
}

/// How much a fault's effects so far can explain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Weight {
    /// Nothing: a cut that no message has reached, or a tiny delay.
    None,
    /// Only what nothing else explains: the crash of a client or of an idle node, or a short delay.
    Minor,
    /// Any error or failure.
    Major,
}

/// The known effects of one fault.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Evidence {
    pub kind: FaultKind,
    /// Number of obstructed requests that were harmed.
    harmed: u64,
    /// Number of obstructed requests that were served nevertheless.
    served: u64,
    /// Number of those that were served while there was no failure.
    served_without_failure: u64,
    /// When an obstructed request was last harmed, unless a fault that is already blamed obstructed it too.
    harmed_at: Option<Time>,
    /// Whether requests were already being harmed without an obstacle when the fault was injected.
    pub follows_unexplained_harm: bool,
    /// Whether no user at all was being served when the fault was injected.
    pub follows_total_failure: bool,
}

impl Evidence {
    /// Returns whether the system has shown that it can serve the requests that the fault obstructs. One such request
    /// is not enough, because its answer may already have been on its way.
    pub(crate) fn is_survivable(&self) -> bool {
        self.served_without_failure > 1 || self.served > self.harmed
    }

    /// Returns whether the fault can do harm without obstructing a request, as additional load does.
    pub(crate) fn is_indirect(&self) -> bool {
        matches!(self.kind, FaultKind::Delay(_) | FaultKind::Other) && !self.has_met_request()
    }

    /// Returns whether a request that the fault obstructed has ended.
    pub(crate) fn has_met_request(&self) -> bool {
        self.harmed + self.served > 0
    }

    /// Returns whether a request that the fault obstructed was harmed.
    pub(crate) fn has_done_harm(&self) -> bool {
        self.harmed > 0
    }

    /// Returns whether the fault is a delay that is too short to explain anything.
    pub(crate) fn is_negligible(&self) -> bool {
        matches!(self.kind, FaultKind::Delay(delay) if delay <= NEGLIGIBLE_DELAY)
    }
}

/// The harm that requests have suffered since the last assessment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Harm {
    None,
    /// Each harmed request had an obstacle that accounts for the harm.
    Explained,
    Unexplained,
}

impl Ledger {
    /// Records how a fault that has just been injected acts.
    pub(crate) fn set_kind(&mut self, id: FaultId, kind: FaultKind, now: Time) {
        let Some(index) = self.index_of(id) else { return };
        self.pending_faults.take();
        let evidence = &mut Rc::make_mut(&mut self.evidence)[index];
        evidence.kind = kind;
        evidence.follows_unexplained_harm =
            self.unexplained_harm_at.is_some_and(|harmed| now.since(harmed) <= HARM_GAP);
        evidence.follows_total_failure =
            self.is_failing && self.service.as_ref().is_some_and(|it| it.failing == it.total);
    }

    /// Records that a fault has delayed something, including any time spent in a queue that the fault has caused.
    pub(crate) fn record_delay(&mut self, id: FaultId, delay: Span) {
        if let Some(index) = self.index_of(id)
            && matches!(self.evidence[index].kind, FaultKind::Delay(longest) if longest < delay)
        {
            Rc::make_mut(&mut self.evidence)[index].kind = FaultKind::Delay(delay);
        }
    }

    /// Counts the outcomes of the requests since the last assessment for or against their obstacles.
    pub(super) fn weigh_outcomes(&mut self, requests: &RequestLog, now: Time) -> Harm {
        let mut harm = Harm::None;

        for &(obstacles, is_harmed) in requests.fresh_outcomes() {
            let indices = obstacles.map(|id| id.and_then(|id| self.index_of(id)));
            let indices = || indices.into_iter().flatten();
            let has_known_cause =
                indices().any(|index| self.faults[index].present && self.has_failed(index));
            for index in indices() {
                let evidence = &mut Rc::make_mut(&mut self.evidence)[index];
                if !is_harmed {
                    evidence.served += 1;
                    evidence.served_without_failure += u64::from(!self.is_failing);
                } else if !has_known_cause {
                    evidence.harmed += 1;
                    evidence.harmed_at = Some(now);
                }
            }

            if !is_harmed {
                continue;
            }

            if indices().any(|it| self.has_failed(it) || !self.evidence[it].is_survivable()) {
                harm = harm.max(Harm::Explained);
            } else {
                harm = Harm::Unexplained;
                self.unexplained_harm_at = Some(now);
            }
        }
        harm
    }

    pub(super) fn weight(&self, index: usize) -> Weight {
        let fault = &self.faults[index];
        match (self.evidence[index].kind, fault.has(FaultStage::Activated)) {
            _ if fault.has(FaultStage::Error) => Weight::Major,
            (FaultKind::Other, _) | (FaultKind::Stop | FaultKind::Loss, true) => Weight::Major,
            (FaultKind::Delay(delay), true) if delay >= SIGNIFICANT_DELAY => Weight::Major,
            (FaultKind::Delay(delay), true) if delay > NEGLIGIBLE_DELAY => Weight::Minor,
            (FaultKind::Stop, false) | (FaultKind::ClientStop, _) => Weight::Minor,
            (FaultKind::Loss | FaultKind::Delay(_), _) => Weight::None,
        }
    }

    /// Returns whether a request that the fault obstructed was harmed within the last settling time, and after the
    /// fault's last recovery.
    pub(super) fn has_harmed_request(&self, index: usize, now: Time) -> bool {
        self.evidence[index].harmed_at.is_some_and(|harmed| {
            let recovered = self.faults[index].reached(FaultStage::Recovered);
            now.since(harmed) <= self.settle && recovered.is_none_or(|it| it.time < harmed)
        })
    }

    /// Returns whether the fault is a delay that cannot be what a node has noticed: it is tiny, has delayed nothing, or
    /// is short while another fault does harm.
    pub(super) fn is_imperceptible(&self, index: usize) -> bool {
        let evidence = &self.evidence[index];
        let least = if self.has_harmful_fault() { Weight::Major } else { Weight::Minor };
        evidence.is_negligible()
            || matches!(evidence.kind, FaultKind::Delay(_)) && self.weight(index) < least
    }

    /// Returns whether the fault is blamed for a failure from which the system has not recovered.
    pub(super) fn has_failed(&self, index: usize) -> bool {
        self.faults[index].has_reached_since_recovery(FaultStage::Failure)
            && !self.is_design_flaw(index)
    }
}
