//! Finds a changed setting that may be a fault, although the ledger has no record of it. The ledger blames a setting
//! only for harm that nothing else explains, so it misses one that was changed during another fault's failure.

use faultline_sim::faults::{FaultRecord, FaultStage, HistoryEntry};
use faultline_sim::{FaultId, Input, Scene};

use super::shown::press_of;
use crate::press::{Press, Presses};

/// Returns records for the two newest presses of settings, except for one whose setting was changed again.
pub(super) fn unrecorded_settings(scene: &Scene, presses: &Presses) -> Vec<FaultRecord> {
    let is_setting = |press: &&Press| {
        press.inputs.iter().all(|it| it.time < scene.time && matches!(it.input, Input::Set(..)))
    };
    let mut newest: Vec<&Press> = presses.all().iter().rev().filter(is_setting).take(2).collect();
    newest.dedup_by(|a, b| matches!((&a.inputs[0].input, &b.inputs[0].input), (Input::Set(a, _), Input::Set(b, _)) if a == b));
    newest.into_iter().filter_map(|it| record_for(it, scene, presses)).collect()
}

/// Returns a record for a press, if it has none and users have failed since.
fn record_for(press: &Press, scene: &Scene, presses: &Presses) -> Option<FaultRecord> {
    let first = &press.inputs[0];
    let is_recorded = scene.faults.iter().any(|it| press.contains(it.introduced().step));
    let has_rival = scene.faults.iter().any(|it| press_of(it, presses).is_some());
    if is_recorded || !has_rival || scene.failures.last()?.1 <= first.time {
        return None;
    }
    let entry = |stage| HistoryEntry {
        stage,
        time: first.time,
        step: first.step,
        by: None,
        note: String::new(),
    };
    Some(FaultRecord {
        id: FaultId(scene.faults.last()?.id.0 + 1),
        what: first.input.to_string(),
        present: true,
        ended: None,
        history: [FaultStage::Introduced, FaultStage::Activated].map(entry).into(),
        known: first.step + 1,
    })
}
