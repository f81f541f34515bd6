//! The record of a single fault, and queries on its history.

use serde::Serialize;

use crate::id::{FaultId, NodeId, StepIndex};
use crate::time::{Span, Time};
use crate::{Phrase, msg};

use super::stage::FaultStage;

/// One fault and its history.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct FaultRecord {
    /// Unique identifier within the run.
    pub id: FaultId,
    /// The input that injected the fault, in script syntax. For a fault in the initial settings, this is a description
    /// of the problem, or [`SETUP`](super::SETUP).
    pub what: String,
    /// The translatable form of `what`, if the fault is a flaw of the design or of the settings.
    #[serde(skip)]
    pub flaw: Option<Phrase>,
    /// Whether the fault is still present. A restart, a healed link or the end of a one-off effect clears this.
    pub present: bool,
    /// When the fault ended. An error or failure within one settling time after that is still blamed on this fault.
    #[serde(rename = "ended_us")]
    pub ended: Option<Time>,
    /// Every stage that the fault has reached, in order. The first is always `Introduced`.
    pub history: Vec<HistoryEntry>,
    /// The step from which the ledger lists this fault. For a setting or a command, this is the step in which it first
    /// did harm.
    pub known: StepIndex,
}

/// An entry in a fault's history.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct HistoryEntry {
    /// The stage that was reached.
    pub stage: FaultStage,
    /// When the stage was reached.
    #[serde(rename = "time_us")]
    pub time: Time,
    /// The step in which the stage was reached.
    pub step: StepIndex,
    /// The node involved, such as the one that detected the fault.
    pub by: Option<NodeId>,
    /// A short description of what happened. May be empty.
    pub note: Phrase,
}

impl FaultRecord {
    /// Returns the first history entry, which records the injection.
    pub fn introduced(&self) -> &HistoryEntry {
        &self.history[0]
    }

    /// Returns [`what`](FaultRecord::what), or the translated description of a flaw.
    pub fn name(&self) -> String {
        self.flaw.as_ref().map_or_else(|| self.what.clone(), Phrase::to_string)
    }

    /// Returns the current stage.
    pub fn stage(&self) -> FaultStage {
        let last = self.history.last().expect("a fault begins with `introduced`");
        last.stage
    }

    /// Returns the latest history entry for this stage, if any.
    pub fn reached(&self, stage: FaultStage) -> Option<&HistoryEntry> {
        self.history.iter().rev().find(|reached| reached.stage == stage)
    }

    /// Returns whether the fault has an ongoing error or failure.
    pub fn harms(&self) -> bool {
        let harm = |stage| matches!(stage, FaultStage::Error | FaultStage::Failure);
        let last =
            self.history.iter().rev().find(|r| harm(r.stage) || r.stage == FaultStage::Recovered);
        last.is_some_and(|reached| harm(reached.stage))
    }

    /// Returns whether the fault has a failure whose recovery is not confirmed yet.
    pub fn has_open_failure(&self) -> bool {
        self.has_reached_since_recovery(FaultStage::Failure)
    }

    /// Returns whether the fault has ever reached this stage.
    pub fn has(&self, stage: FaultStage) -> bool {
        self.reached(stage).is_some()
    }

    /// Returns whether the fault is present, or had its last effect less than `settle` ago.
    pub(super) fn may_be_cause(&self, now: Time, settle: Span) -> bool {
        self.present || now.since(self.last_effect_time()) < settle
    }

    /// Returns whether the fault has been activated and could explain an error or failure at `now`.
    pub(super) fn is_active(&self, now: Time, settle: Span) -> bool {
        self.has(FaultStage::Activated) && self.may_be_cause(now, settle)
    }

    /// Returns the time of the fault's last effect, or `None` if it has ever caused an error.
    pub(super) fn harmless_since(&self) -> Option<Time> {
        if self.has(FaultStage::Error) {
            return None;
        }
        Some(self.last_effect_time())
    }

    /// Returns the stage that the fault enters if it stays harmless for a settling time, with a note that explains the
    /// stage. Returns `None` if the fault has already reached that stage, or is masked.
    pub(super) fn stage_once_settled(&self) -> Option<(FaultStage, &'static str)> {
        let (stage, note) = match (self.has(FaultStage::Activated), self.has(FaultStage::Detected))
        {
            (true, _) => (FaultStage::Masked, msg!("users never noticed")),
            (false, true) if !self.present => {
                (FaultStage::Masked, msg!("it was found before it did harm"))
            }
            (false, _) if self.present => {
                (FaultStage::Latent, msg!("it is there and has had no effect"))
            }
            (false, _) => (FaultStage::Latent, msg!("it came and went without effect")),
        };

        (!self.has(FaultStage::Masked) && !self.has(stage)).then_some((stage, note))
    }

    pub(super) fn last_effect_time(&self) -> Time {
        let last = self.reached(FaultStage::Activated).unwrap_or(self.introduced()).time;
        self.ended.map_or(last, |ended| ended.max(last))
    }

    /// Returns whether the fault may still change its stage without being triggered again.
    pub(super) fn is_open(&self) -> bool {
        self.present || !self.is_tolerated()
    }

    /// Returns whether the passage of time alone can no longer change the fault's stage.
    pub(super) fn is_dormant(&self) -> bool {
        let settles = !self.has(FaultStage::Error)
            && !self.has(FaultStage::Masked)
            && (self.has(FaultStage::Activated) || !self.has(FaultStage::Latent));
        !self.is_open() && !settles
    }

    /// Evicts one history entry, keeping at least one entry for every stage that was reached.
    pub(super) fn evict_history_entry(&mut self) {
        let recurs = |index: &usize| {
            let stage = self.history[*index].stage;
            self.history[index + 1..].iter().any(|later| later.stage == stage)
        };
        let oldest = (1..self.history.len()).find(recurs);
        self.history.remove(oldest.expect("a full history repeats some stage"));
    }

    /// Returns whether the system has tolerated the fault: it is masked, latent or recovered, and does no harm now.
    pub(super) fn is_tolerated(&self) -> bool {
        // A fault stops being latent once it has had an effect.
        let is_latent = self.has(FaultStage::Latent) && !self.has(FaultStage::Activated);
        let settled = is_latent || self.has(FaultStage::Masked) || self.has(FaultStage::Recovered);
        settled && !self.harms()
    }

    /// Returns whether the fault has reached this stage since its last recovery.
    pub(super) fn has_reached_since_recovery(&self, stage: FaultStage) -> bool {
        let since = self.history.iter().rev().take_while(|r| r.stage != FaultStage::Recovered);
        since.into_iter().any(|reached| reached.stage == stage)
    }

    /// Returns the history index of the latest recovery, if it was after `since`.
    pub(super) fn recovery_index_after(&self, since: Time) -> Option<usize> {
        let index =
            self.history.iter().rposition(|reached| reached.stage == FaultStage::Recovered)?;
        (self.history[index].time > since).then_some(index)
    }

    /// Removes the recovery at this history index. The episode before the recovery then continues. A later error,
    /// failure or detection entry is removed too if that episode already has an entry for the same stage.
    pub(super) fn revoke_recovery(&mut self, index: usize) {
        let later = self.history.split_off(index);
        let again = |reached: &HistoryEntry| {
            matches!(reached.stage, FaultStage::Error | FaultStage::Failure | FaultStage::Detected)
                && self.has_reached_since_recovery(reached.stage)
        };
        let new: Vec<HistoryEntry> = later.into_iter().skip(1).filter(|it| !again(it)).collect();
        self.history.extend(new);
    }
}
