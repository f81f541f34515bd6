//! Finds a changed setting that may be a fault, although the ledger has no record of it. The ledger blames a setting
//! only for harm that nothing else explains, so it misses one that was changed during another fault's failure.

use faultline_sim::faults::{FaultRecord, FaultStage, HistoryEntry};
use faultline_sim::{FaultId, Input, Scene};

use super::shown::press_of;
use crate::press::{Press, Presses};

/// Returns a record for the newest press of settings, if it has none and users have failed since.
pub(super) fn unrecorded_setting(scene: &Scene, presses: &Presses) -> Option<FaultRecord> {
    let is_setting = |press: &&Press| {
        press.inputs.iter().all(|it| it.time < scene.time && matches!(it.input, Input::Set(..)))
    };
    let press = presses.all().iter().rfind(is_setting)?;
    let first = &press.inputs[0];
    let is_recorded = scene.faults.iter().any(|it| press_of(it, presses) == Some(press));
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
