//! The stages of a fault, for the glossary and the command line.

use faultline_sim::faults::{FaultRecord, FaultStage};

/// All stages: the six main ones, followed by latent, masked and false alarm.
pub const STAGES: [FaultStage; 9] = [
    FaultStage::Introduced,
    FaultStage::Activated,
    FaultStage::Error,
    FaultStage::Failure,
    FaultStage::Detected,
    FaultStage::Recovered,
    FaultStage::Latent,
    FaultStage::Masked,
    FaultStage::FalseAlarm,
];

/// Describes a fault and the stages that it has reached. The stages are ordered by their latest occurrence:
/// `crash n1: activated, error, recovered`.
pub fn describe(fault: &FaultRecord) -> String {
    let later = |index: usize| fault.history[index + 1..].iter().map(|it| it.stage);
    let reached = fault.history.iter().enumerate().skip(1);
    let last = reached.filter(|(index, it)| later(*index).all(|stage| stage != it.stage));
    let stages: Vec<&str> = last.map(|(_, it)| it.stage.word()).collect();
    if stages.is_empty() {
        format!("{}: no effect yet", fault.name())
    } else {
        format!("{}: {}", fault.name(), stages.join(", "))
    }
}
