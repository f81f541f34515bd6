//! The stages of a fault, each with its word and its meaning.

use serde::Serialize;

use crate::id::{FaultId, NodeId};

/// How far a fault has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Stage {
    Introduced,
    Activated,
    Error,
    Failure,
    Detected,
    Recovered,
    /// A side exit: it is there and has had no effect.
    Latent,
    /// A side exit: it had an effect, and nothing went wrong.
    Masked,
    /// Somebody took a node for failed that was not.
    FalseAlarm,
}

impl Stage {
    pub fn word(self) -> &'static str {
        match self {
            Stage::Introduced => "introduced",
            Stage::Activated => "activated",
            Stage::Error => "error",
            Stage::Failure => "failure",
            Stage::Detected => "detected",
            Stage::Recovered => "recovered",
            Stage::Latent => "latent",
            Stage::Masked => "masked",
            Stage::FalseAlarm => "false alarm",
        }
    }

    /// What it means, in a sentence for the strip and the glossary.
    pub fn meaning(self) -> &'static str {
        match self {
            Stage::Introduced => {
                "The fault is there: a crash, a cut, a bad setting or a flaw that can do harm."
            }
            Stage::Activated => "The fault has had its first effect.",
            Stage::Error => "Something is wrong inside the system; users may not have noticed yet.",
            Stage::Failure => "Users notice: an answer is wrong, refused, late or missing.",
            Stage::Detected => {
                "A node has found it: by a check, a vote, a checksum or a timeout, or because it has too much to do."
            }
            Stage::Recovered => "Users are served again, or the error is gone before they noticed.",
            Stage::Latent => "The fault is there and has had no effect so far.",
            Stage::Masked => {
                "The fault had an effect or was found in time, and users never noticed."
            }
            Stage::FalseAlarm => "A node suspects another one that could answer.",
        }
    }
}

/// A fault that reached a stage.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct StageChange {
    pub fault: Option<FaultId>,
    pub stage: Stage,
    /// The node by which it came: the one that detected, or that brought recovery.
    pub by: Option<NodeId>,
    /// The facts in a clause.
    pub note: String,
}
