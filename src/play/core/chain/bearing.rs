//! Measures which faults each candidate for the headline is about. A reader takes a fault that is named after a
//! sentence for its cause.

use faultline_sim::Scene;
use faultline_sim::faults::FaultStage;

use super::ShownFault;
use super::pending::stops_client;
use super::suspects::Suspect;
use super::symptoms::{Symptom, Symptoms};

/// The causal relation between a fault and a claim.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Bearing {
    /// Without the fault, the claim would be false or about other nodes.
    Cause,
    /// The claim holds without any fault, or another fault is the cause and this one is neither needed nor enough.
    Separate,
    /// The claim depends on the fault, but perhaps only because that has shifted later events.
    Possible,
}

impl ShownFault {
    /// Returns the fault's bearing on the claim with this id, if the replays are clear about it.
    pub(crate) fn bearing(&self, id: &str) -> Option<Bearing> {
        self.bearings.iter().find(|it| it.0 == id).map(|it| it.1)
    }
}

/// Gives the suspects their bearings. `replays` has the symptoms without each suspect, and with only that one.
pub(super) fn assign_bearings(
    scene: &Scene,
    [actual, baseline]: [&Symptoms; 2],
    replays: &[(&Suspect, [Symptoms; 2])],
    faults: &mut [ShownFault],
) {
    for id in actual.claim_ids() {
        let is_usual = baseline.agrees(actual, id);
        let judge = |(suspect, [without, alone]): &(&Suspect, [Symptoms; 2])| {
            let record = &faults[suspect.index].record;
            let (is_needed, is_enough) = (!without.agrees(actual, id), alone.resembles(actual, id));
            // Any fault can shift the phases of a protocol.
            let is_plausible = record.harms() || suspect.is_destructive && record.present;
            // A lab makes other claims during a failure, although this one may hold as well.
            let hides = |it: &Symptoms| {
                id != "error" && !scene.service.failed && it.amount(Symptom::Failing, actual) > 0
            };
            match (is_needed && !hides(without), is_enough) {
                (true, false) if hides(alone) && suspect.is_destructive => Some(Bearing::Cause),
                (true, true) => Some(Bearing::Cause),
                (false, true) if is_usual => Some(Bearing::Separate),
                (false, false) => Some(Bearing::Separate),
                (true, false) if stops_client(scene, record) => Some(Bearing::Separate),
                (true, false) if is_plausible && record.has(FaultStage::Activated) => {
                    Some(Bearing::Cause)
                }
                (true, false) => Some(Bearing::Possible),
                (false, true) => None,
            }
        };
        let bearings: Vec<_> = replays.iter().map(judge).collect();
        let has_cause = is_usual || bearings.contains(&Some(Bearing::Cause));
        for ((suspect, _), bearing) in replays.iter().zip(bearings) {
            let bearing = bearing.filter(|it| has_cause || *it == Bearing::Possible);
            faults[suspect.index].bearings.extend(bearing.map(|it| (id, it)));
        }
    }
}
