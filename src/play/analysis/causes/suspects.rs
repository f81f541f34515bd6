//! Chooses the faults that an experiment varies: those since the system was last well when a fault was injected, and
//! those that were still present then.

use std::rc::Rc;

use crate::explain::faults::Instant;
use faultline_sim::faults::{FaultRecord, FaultStage};
use faultline_sim::{Scene, Time};

use crate::explain::faults::Fault;

/// Returns the faults that may have caused the latest failure.
pub(super) fn suspects(scene: &Scene, faults: &[Fault]) -> Vec<Fault> {
    let mut period = Period { start: (Time::ZERO, 0), faults: Vec::new() };
    for fault in faults {
        if fault.number.is_some() && period.is_over(scene, fault.start()) {
            period.start = fault.start();
            period.faults.retain(|it| it.ended.is_none_or(|end| end > fault.time));
        }
        period.faults.push(fault.clone());
    }
    period.faults
}

struct Period {
    start: Instant,
    faults: Vec<Fault>,
}

impl Period {
    fn is_over(&self, scene: &Scene, at: Instant) -> bool {
        let has_settled = |record| {
            stages_before(record, at).any(|it| {
                matches!(it, FaultStage::Masked | FaultStage::Latent | FaultStage::Recovered)
            })
        };
        let is_own =
            |record: &&FaultRecord| self.faults.iter().any(|it| it.records.contains(&record.id));
        let has_recovery = scene.faults.iter().flat_map(|it| &it.history).any(|it| {
            it.stage == FaultStage::Recovered && (self.start..at).contains(&(it.time, it.step))
        });

        let mut own = scene.faults.iter().map(Rc::as_ref).filter(is_own);
        is_well(scene, at) && (has_recovery || own.all(has_settled))
    }
}

/// Returns whether, just before an instant, the service was not failing and no record awaited its recovery.
fn is_well(scene: &Scene, at: Instant) -> bool {
    let awaits_recovery = |record| {
        let mut episode =
            stages_before(record, at).rev().take_while(|it| *it != FaultStage::Recovered);
        episode.any(|it| matches!(it, FaultStage::Error | FaultStage::Failure))
    };
    let is_failing = scene.failures.iter().any(|(start, end)| *start < at.0 && at.0 <= *end)
        || scene.service.failed && scene.failures.last().is_some_and(|(start, _)| *start < at.0);
    !is_failing && !scene.faults.iter().map(Rc::as_ref).any(awaits_recovery)
}

fn stages_before(record: &FaultRecord, at: Instant) -> impl DoubleEndedIterator<Item = FaultStage> {
    record.history.iter().filter(move |it| (it.time, it.step) < at).map(|it| it.stage)
}
