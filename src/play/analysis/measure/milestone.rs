//! The moments between which a time is measured.
//!
//! | moment | meaning |
//! |---|---|
//! | `start` | the start of the run |
//! | `last act` | the script's last action, or the start if it has none |
//! | `failure`, `recovered of fault 2` | when the first fault, or the given one, reached this stage |
//! | `leader`, `agreed`, `not agreed` | the first time at which this condition holds |

use std::fmt;

use faultline_kit::Lab;
use faultline_sim::faults::FaultStage;

use crate::script::{Condition, read_condition};

/// A point in a run at which a time measurement starts or ends.
#[derive(Clone, Debug, PartialEq)]
pub enum Milestone {
    /// The start of the run.
    Start,
    /// The script's last action, or the start of the run if the script has no actions.
    LastAct,
    /// The time at which a fault reached a stage. Faults are numbered from 1.
    Stage(FaultStage, usize),
    /// The time at which a condition became true.
    Holds(Condition),
}

/// The fault stages that a measure can refer to.
const MEASURABLE_FAULT_STAGES: [FaultStage; 8] = [
    FaultStage::Introduced,
    FaultStage::Activated,
    FaultStage::Error,
    FaultStage::Failure,
    FaultStage::Detected,
    FaultStage::Recovered,
    FaultStage::Latent,
    FaultStage::Masked,
];

impl Milestone {
    pub(super) fn read(text: &str, lab: &'static Lab) -> Result<Milestone, String> {
        let text = text.trim();
        match text {
            "start" => return Ok(Milestone::Start),
            "last act" => return Ok(Milestone::LastAct),
            _ => {}
        }

        let (stage, fault) = match text.split_once(" of fault ") {
            Some((stage, number)) => (stage, Some(number)),
            None => (text, None),
        };
        if let Some(stage) = MEASURABLE_FAULT_STAGES.into_iter().find(|known| known.word() == stage)
        {
            let number = fault.map_or(Ok(1), |number| number.trim().parse());
            return match number {
                Ok(number @ 1..) => Ok(Milestone::Stage(stage, number)),
                Ok(0) | Err(_) => Err(format!("`{text}`: faults are numbered from 1")),
            };
        }

        match read_condition(text, lab) {
            Ok(Condition::Sent(_)) => Err("a `sent` condition cannot be used in a measure".into()),
            Ok(condition) => Ok(Milestone::Holds(condition)),
            Err(error) => {
                let stages = MEASURABLE_FAULT_STAGES.map(FaultStage::word).join(", ");
                Err(format!("{error}; or `start`, `last act`, or a fault's {stages}"))
            }
        }
    }
}

impl fmt::Display for Milestone {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Milestone::Start => f.write_str("start"),
            Milestone::LastAct => f.write_str("last act"),
            Milestone::Stage(stage, 1) => f.write_str(stage.word()),
            Milestone::Stage(stage, fault) => write!(f, "{} of fault {fault}", stage.word()),
            Milestone::Holds(condition) => write!(f, "{condition}"),
        }
    }
}
