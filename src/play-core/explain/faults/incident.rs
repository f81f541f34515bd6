//! Divides a run into incidents. A fault begins a new one if the system is well, and the last incident has had a
//! recovery or has proved harmless.

use faultline_sim::faults::{FaultRecord, FaultStage, HistoryEntry};
use faultline_sim::{Scene, Time};

use super::{Fault, Instant};

pub(crate) struct Incident<'a> {
    pub start: Instant,
    /// The faults that began during the incident, or were still present at its start.
    pub faults: Vec<&'a Fault>,
}

impl<'a> Incident<'a> {
    /// Returns the incident to which the last of these faults belongs.
    pub fn latest(scene: &Scene, faults: &'a [Fault]) -> Incident<'a> {
        let mut incident = Incident { start: (Time::ZERO, 0), faults: Vec::new() };
        for fault in faults {
            if fault.number.is_some() && incident.is_over(scene, fault.start()) {
                incident.start = fault.start();
                incident.faults.retain(|it| it.ended.is_none_or(|end| end > fault.time));
            }
            incident.faults.push(fault);
        }
        incident
    }

    fn is_over(&self, scene: &Scene, at: Instant) -> bool {
        let has_settled = |record| {
            stages_before(record, at).any(|it| {
                matches!(it, FaultStage::Masked | FaultStage::Latent | FaultStage::Recovered)
            })
        };
        is_well(scene, at)
            && (self.entries(scene, FaultStage::Recovered).any(|(_, it)| (it.time, it.step) < at)
                || self.records(scene).all(has_settled))
    }

    /// Returns the ledger's records of the incident's faults.
    pub fn records<'s>(&self, scene: &'s Scene) -> impl Iterator<Item = &'s FaultRecord> {
        let ids = self.faults.iter().flat_map(|it| &it.records);
        ids.filter_map(|id| {
            scene.faults.get(scene.faults.binary_search_by_key(id, |it| it.id).ok()?)
        })
    }

    /// Returns the entries of a stage since the incident began, whichever record holds them.
    pub fn entries<'s>(
        &self,
        scene: &'s Scene,
        stage: FaultStage,
    ) -> impl Iterator<Item = (&'s FaultRecord, &'s HistoryEntry)> {
        let all = scene
            .faults
            .iter()
            .flat_map(|record| record.history.iter().map(move |it| (record, it)));
        all.filter(move |(_, it)| it.stage == stage && (it.time, it.step) >= self.start)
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
    !is_failing && !scene.faults.iter().any(awaits_recovery)
}

fn stages_before(record: &FaultRecord, at: Instant) -> impl DoubleEndedIterator<Item = FaultStage> {
    record.history.iter().filter(move |it| (it.time, it.step) < at).map(|it| it.stage)
}
