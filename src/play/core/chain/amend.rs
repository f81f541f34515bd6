//! Adds stages to a fault's record, and removes them, as the [review](super::review) decides.

use faultline_sim::faults::{FaultRecord, FaultStage, HistoryEntry, NOT_SERVED};
use faultline_sim::{Scene, StepIndex, Time};

use super::ShownFault;
use crate::Session;

/// Returns the session's last step at a time that a replay has found.
pub(super) fn moment(session: &Session, time: Time) -> (Time, StepIndex) {
    (time, session.marks().after(time).min(session.position()).saturating_sub(1))
}

/// Adds a stage whose exact time is unknown.
pub(super) fn add_untimed(
    fault: &mut ShownFault,
    stage: FaultStage,
    (time, step): (Time, StepIndex),
    note: &str,
) {
    let history = &mut fault.record.history;
    let place = history.partition_point(|it| it.time <= time).max(1);
    history.insert(place, HistoryEntry { stage, time, step, by: None, note: note.into() });
    fault.untimed.push(stage);
}

pub(super) fn remove(fault: &mut FaultRecord, stages: &[FaultStage]) {
    fault.history.retain(|it| !stages.contains(&it.stage));
}

/// Adds a failure to a record. It ends with the first recovery from a failure that the ledger confirmed after `last`.
pub(super) fn blame(
    fault: &mut FaultRecord,
    (time, step): (Time, StepIndex),
    last: Time,
    note: &str,
    scene: &Scene,
) {
    let entry = |stage, note: &str| HistoryEntry { stage, time, step, by: None, note: note.into() };
    let history = &mut fault.history;
    history.retain(|it| {
        !matches!(it.stage, FaultStage::Masked | FaultStage::Latent | FaultStage::Recovered)
    });
    history.retain(|it| it.stage != FaultStage::Error || it.time <= time);
    let place = history.iter().position(|it| it.time > time).unwrap_or(history.len());
    history.insert(place, entry(FaultStage::Failure, note));
    if history.iter().all(|it| it.stage != FaultStage::Error) {
        history.insert(place, entry(FaultStage::Error, NOT_SERVED));
    }
    let failed = scene.faults.iter().filter(|it| it.has(FaultStage::Failure));
    let recoveries = failed.flat_map(|it| &it.history);
    let recoveries = recoveries.filter(|it| it.stage == FaultStage::Recovered && it.time >= last);
    history.extend(recoveries.min_by_key(|it| it.time).cloned());
}

/// Removes a bystander's failures, and the errors that were inferred from them.
pub(super) fn clear(fault: &mut ShownFault) {
    let record = &mut fault.record;
    let failures = record.history.iter().filter(|it| it.stage == FaultStage::Failure);
    let failures: Vec<Time> = failures.map(|it| it.time).collect();
    record.history.retain(|it| {
        !matches!(it.stage, FaultStage::Error | FaultStage::Failure) || !failures.contains(&it.time)
    });
    if !record.has(FaultStage::Error) {
        record.history.retain(|it| it.stage != FaultStage::Recovered);
    }
    fault.is_bystander = true;
}
