//! Conditions on the fault strip and the clients' requests. Every lab has them.

use std::fmt;

use faultline_kit::{Claim, Run};
use faultline_sim::Outcome;
use faultline_sim::faults::{FaultRecord, Stage};

use super::act::{Read, Word};
use super::parse::{end, nothing_after, wrong};

/// The form of every verdict, and its meaning.
pub static VERDICTS: &[Claim] = &[
    Claim { name: "latent", means: "A fault has been neither activated nor detected." },
    Claim { name: "activated", means: "A fault has had an effect." },
    Claim { name: "error", means: "A fault has caused an error." },
    Claim { name: "failure", means: "A fault has harmed a client." },
    Claim { name: "detected", means: "The system has detected a fault." },
    Claim { name: "recovered", means: "There was an error or a failure, and all of it is over." },
    Claim { name: "masked", means: "A fault was activated or detected, and caused no error." },
    Claim { name: "false-alarm", means: "A node has suspected one that could answer." },
    Claim {
        name: "fault NUMBER STAGE",
        means: "One of the above holds for this fault, counted from 1.",
    },
    Claim { name: "faults NUMBER", means: "The strip has exactly this many faults." },
    Claim { name: "unserved", means: "A client is not served at this moment." },
    Claim {
        name: "damage",
        means: "There is lasting damage, such as lost data or a double charge.",
    },
    Claim {
        name: "requests OUTCOME NUMBER",
        means: "This many requests were correct, wrong, degraded, refused, late or unanswered. Without a number: at \
                least one.",
    },
];

/// A statement about the fault strip or the clients' requests. See [`VERDICTS`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Some fault has reached this stage.
    Stage(Stage),
    /// The fault with this number has.
    FaultStage(u64, Stage),
    /// There are exactly this many faults.
    Faults(u64),
    /// A client is not served now.
    Unserved,
    /// There is lasting damage.
    Damage,
    /// This many requests had this outcome, or at least one.
    Requests(Outcome, Option<u64>),
}

/// The stages that a script can ask about.
const STAGES: [Stage; 8] = [
    Stage::Latent,
    Stage::Activated,
    Stage::Error,
    Stage::Failure,
    Stage::Detected,
    Stage::Recovered,
    Stage::Masked,
    Stage::FalseAlarm,
];

fn name(stage: Stage) -> String {
    stage.word().replace(' ', "-")
}

fn stage(word: &str) -> Option<Stage> {
    STAGES.into_iter().find(|stage| name(*stage) == word)
}

/// Returns the first word of every verdict.
pub(super) fn first_words() -> impl Iterator<Item = &'static str> {
    VERDICTS.iter().filter_map(|claim| claim.name.split(' ').next())
}

/// Returns whether a stage is true of a fault. Latent, masked and recovered can stop being true.
fn is_at(fault: &FaultRecord, stage: Stage) -> bool {
    match stage {
        Stage::Latent => !fault.has(Stage::Activated) && !fault.has(Stage::Detected),
        Stage::Masked => fault.has(Stage::Masked) && !fault.has(Stage::Error),
        Stage::Recovered => fault.has(Stage::Recovered) && !fault.harms(),
        _ => fault.has(stage),
    }
}

impl Verdict {
    /// Reads a verdict that takes all of these words. Returns `None` if the first word begins no verdict.
    pub(super) fn read(words: &[Word<'_>]) -> Read<Option<Verdict>> {
        let text = |index: usize| words.get(index).map_or("", |word| word.text);
        let expected = |index: usize, what: &str| {
            let column = words.get(index).map_or(end(words), |word| word.column);
            wrong(column, format!("expected {what} after `{}`", text(index - 1)))
        };
        let number = |index: usize| text(index).parse::<u64>().ok();
        let (verdict, length) = match text(0) {
            "unserved" => (Verdict::Unserved, 1),
            "damage" => (Verdict::Damage, 1),
            "faults" => match number(1) {
                Some(count) => (Verdict::Faults(count), 2),
                None => return expected(1, "a number"),
            },
            "fault" => match (number(1), stage(text(2))) {
                (Some(number @ 1..), Some(stage)) => (Verdict::FaultStage(number, stage), 3),
                (Some(1..), None) => {
                    return expected(2, &format!("one of {}", STAGES.map(name).join(", ")));
                }
                (Some(0) | None, _) => return expected(1, "the number of a fault, from 1 upward,"),
            },
            "requests" => match Outcome::ALL.into_iter().find(|it| it.word() == text(1)) {
                Some(outcome) => {
                    (Verdict::Requests(outcome, number(2)), 2 + usize::from(number(2).is_some()))
                }
                None => {
                    return expected(
                        1,
                        &format!("one of {}", Outcome::ALL.map(Outcome::word).join(", ")),
                    );
                }
            },
            other => match stage(other) {
                Some(stage) => (Verdict::Stage(stage), 1),
                None => return Ok(None),
            },
        };
        nothing_after(words, length).map(|()| Some(verdict))
    }

    /// Returns whether it holds now.
    pub fn holds(self, run: &dyn Run) -> bool {
        match self {
            Verdict::Stage(stage) => {
                let faults = run.faults();
                let is_open = stage == Stage::Recovered && faults.iter().any(FaultRecord::harms);
                !is_open && faults.iter().any(|fault| is_at(fault, stage))
            }
            Verdict::FaultStage(number, stage) => {
                run.faults().iter().any(|it| u64::from(it.id.0) == number && is_at(it, stage))
            }
            Verdict::Faults(count) => run.faults().len() as u64 == count,
            Verdict::Unserved => run.service().failed,
            Verdict::Damage => run.requests().is_some_and(|log| log.damage().is_some()),
            Verdict::Requests(outcome, None) => requests(run, outcome) > 0,
            Verdict::Requests(outcome, Some(count)) => requests(run, outcome) == count,
        }
    }

    /// Returns the facts that it is about, for the message of a failed expectation.
    pub(crate) fn facts(self, run: &dyn Run) -> String {
        match self {
            Verdict::Unserved => run.service().to_string(),
            Verdict::Damage => match run.requests().and_then(|log| log.damage()) {
                Some(damage) => damage.into(),
                None => "there is none".into(),
            },
            Verdict::Requests(outcome, _) => format!("there are {}", requests(run, outcome)),
            Verdict::Stage(_) | Verdict::FaultStage(..) | Verdict::Faults(_) => {
                let rows: Vec<String> = run.faults().iter().map(crate::strip::describe).collect();
                match rows.is_empty() {
                    true => "there is no fault".into(),
                    false => format!("the strip shows {}", rows.join("; ")),
                }
            }
        }
    }

    /// Returns it as a sentence.
    pub fn sentence(self) -> String {
        match self {
            Verdict::FaultStage(number, stage) => {
                format!("Fault {number} has the verdict “{}”.", stage.word())
            }
            Verdict::Faults(count) => format!("The number of faults is {count}."),
            Verdict::Requests(outcome, None) => {
                format!("At least one request was {}.", outcome.word())
            }
            Verdict::Requests(outcome, Some(count)) => {
                format!("The number of {} requests is {count}.", outcome.word())
            }
            Verdict::Stage(_) | Verdict::Unserved | Verdict::Damage => {
                let name = self.to_string();
                VERDICTS.iter().find(|claim| claim.name == name).map_or(name, |it| it.means.into())
            }
        }
    }
}

fn requests(run: &dyn Run, outcome: Outcome) -> u64 {
    run.requests().map_or(0, |log| log.history().totals()[outcome])
}

impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Verdict::Stage(stage) => f.write_str(&name(stage)),
            Verdict::FaultStage(number, stage) => write!(f, "fault {number} {}", name(stage)),
            Verdict::Faults(count) => write!(f, "faults {count}"),
            Verdict::Unserved => f.write_str("unserved"),
            Verdict::Damage => f.write_str("damage"),
            Verdict::Requests(outcome, None) => write!(f, "requests {}", outcome.word()),
            Verdict::Requests(outcome, Some(count)) => {
                write!(f, "requests {} {count}", outcome.word())
            }
        }
    }
}
