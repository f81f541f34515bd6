//! Decides which times of a fault's stages are its own. Another fault can start a timeout or delay a recovery, so a
//! time counts only if no other fault was at work yet, or if a replay with this fault alone has the same.

use faultline_sim::faults::{FaultRecord, FaultStage, HistoryEntry};
use faultline_sim::{Scene, Span, Time};

use super::{ShownFault, is_one_off};
use crate::fault_action::FaultAction;

/// Two delays are the same if they differ by at most this percentage.
const TOLERANCE_PERCENT: u64 = 5;

/// For this long after a repair, the system may still be reacting to it.
const TIME_TO_SETTLE: Span = Span::from_ms(500);

/// The evidence for the times of a fault's stages.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Timing {
    /// The earliest time that another fault may have influenced.
    pub overlap: Option<Time>,
    /// When the fault reaches each stage alone.
    pub alone: Vec<(FaultStage, Time)>,
}

impl Timing {
    pub fn of(fault: &FaultRecord, scene: &Scene) -> Timing {
        let start = fault.introduced().time;
        let others = scene.faults.iter().filter(|it| it.introduced().time != start);
        Timing { overlap: others.filter_map(|it| at_work_from(it, start)).min(), alone: Vec::new() }
    }

    pub fn alone_at(&self, stage: FaultStage) -> Option<Time> {
        self.alone.iter().find(|it| it.0 == stage).map(|it| it.1)
    }
}

/// Returns the first time, not before `start`, at which a fault has an effect that the system has not overcome.
fn at_work_from(fault: &FaultRecord, start: Time) -> Option<Time> {
    let action = FaultAction::of(fault);
    let is_steady =
        action.is_stop() || action.is_cut() || fault.ended.is_some_and(|it| it <= start);
    let is_quiet = |entry: &HistoryEntry| match entry.stage {
        FaultStage::Introduced | FaultStage::Latent => !action.is_stop(),
        FaultStage::Masked | FaultStage::Recovered => is_steady,
        _ => false,
    };
    let present = fault.history.iter().rposition(|it| it.time <= start).unwrap_or(0);
    let effect =
        fault.history[present..].iter().find(|it| !is_quiet(it)).map(|it| it.time.max(start));
    let repair = fault
        .ended
        .filter(|it| *it + TIME_TO_SETTLE >= start && fault.has(FaultStage::Activated))
        .map(|it| it.max(start));
    effect.into_iter().chain(repair).min()
}

impl ShownFault {
    /// Returns whether an entry is a detection that came after the repair of a crash, pause or cut.
    pub(super) fn is_found_too_late(&self, entry: &HistoryEntry) -> bool {
        let action = FaultAction::of(&self.record);
        entry.stage == FaultStage::Detected
            && (action.is_stop() || action.is_cut())
            && !is_one_off(&self.record)
            && self.record.ended.is_some_and(|end| end <= entry.time)
    }

    /// Returns whether the time of an entry of the fault's history is known to be due to this fault.
    pub fn is_timed(&self, entry: &HistoryEntry) -> bool {
        let delay = entry.time.0.saturating_sub(self.record.introduced().time.0);
        let is_same = |it: Time| it.0.abs_diff(entry.time.0) <= delay * TOLERANCE_PERCENT / 100;
        // A cut has lost no message yet, so an error at its injection may be another fault's.
        let is_new_cut = entry.stage == FaultStage::Error && FaultAction::of(&self.record).is_cut();
        let is_immediate = delay == 0
            && entry.stage != FaultStage::Detected
            && !is_new_cut
            && (entry.stage != FaultStage::Error
                || self.timing.alone_at(entry.stage).is_none_or(|it| it <= entry.time));
        !self.untimed.contains(&entry.stage)
            && !self.is_found_too_late(entry)
            && (is_immediate
                || self.timing.overlap.is_none_or(|it| entry.time < it)
                || self.timing.alone_at(entry.stage).is_some_and(is_same))
    }
}
