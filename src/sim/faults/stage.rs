//! The stages of a fault, with their names and explanations.

use serde::Serialize;

use crate::id::{FaultId, NodeId};
use crate::{msg, tr};

use super::ServiceNote;

/// A stage in the life cycle of a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum FaultStage {
    /// The fault is present.
    Introduced,
    /// The fault has had its first effect.
    Activated,
    /// The internal state is incorrect, although users may not have noticed.
    Error,
    /// Users get wrong, refused or late answers, or no answers at all.
    Failure,
    /// A node has detected the fault.
    Detected,
    /// Users are served again, or the error disappeared before they noticed.
    Recovered,
    /// The fault has had no effect for a settling time.
    Latent,
    /// The fault had an effect, but nothing went wrong.
    Masked,
    /// A node suspected another node that was able to answer.
    FalseAlarm,
}

impl FaultStage {
    /// Returns the stage's name as shown to users, such as `false alarm`.
    pub fn word(self) -> &'static str {
        match self {
            FaultStage::Introduced => msg!("introduced"),
            FaultStage::Activated => msg!("activated"),
            FaultStage::Error => msg!("error"),
            FaultStage::Failure => msg!("failure"),
            FaultStage::Detected => msg!("detected"),
            FaultStage::Recovered => msg!("recovered"),
            FaultStage::Latent => msg!("latent"),
            FaultStage::Masked => msg!("masked"),
            FaultStage::FalseAlarm => msg!("false alarm"),
        }
    }

    /// Returns a one-sentence explanation for the timeline and the glossary.
    pub fn meaning(self) -> &'static str {
        match self {
            FaultStage::Introduced => {
                tr!(
                    "The fault is present: a crash, a cut, a bad setting or a flaw that can do harm."
                )
            }
            FaultStage::Activated => tr!("The fault has had its first effect."),
            FaultStage::Error => {
                tr!("Something is wrong inside the system; users may not have noticed yet.")
            }
            FaultStage::Failure => {
                tr!("Users notice: an answer is wrong, refused, late or missing.")
            }
            FaultStage::Detected => {
                tr!(
                    "A node has found it: by a check, a vote, a checksum or a timeout, or by noticing that it is overloaded."
                )
            }
            FaultStage::Recovered => {
                tr!("Users are served again, or the error is gone before they noticed.")
            }
            FaultStage::Latent => tr!("The fault is present but has had no effect so far."),
            FaultStage::Masked => {
                tr!(
                    "The fault had an effect or was found in time, and the service kept its promise to its users."
                )
            }
            FaultStage::FalseAlarm => tr!("A node suspects another node that is able to respond."),
        }
    }
}

/// A fault's transition to a new stage.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct StageChange {
    /// The fault that changed its stage, if it is known.
    pub fault: Option<FaultId>,
    /// The new stage.
    pub stage: FaultStage,
    /// The node involved, such as the one that detected the fault or completed the recovery.
    pub by: Option<NodeId>,
    /// A short description of what happened. May be empty.
    pub note: crate::Phrase,
    /// The facts behind `note`, if it is about the service.
    #[serde(skip)]
    pub service: Option<Box<ServiceNote>>,
}
