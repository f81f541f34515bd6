//! Script conditions that every lab supports. They test the stages of the injected faults and the outcomes of the
//! clients' requests.

use std::fmt;

use faultline_kit::condition::{Expression, Operator};
use faultline_kit::{Definition, Run};
use faultline_sim::faults::FaultStage;
use faultline_sim::language::translate;
use faultline_sim::{Outcome, msg, tr};

use super::Term;
use super::action::{ParseResult, Word};
use super::parse::{end_column, error_at_column, reject_extra_words};

/// The syntax and description of every verdict condition, for help texts.
pub static VERDICTS: &[Definition] = &[
    Definition { name: "latent", means: msg!("A fault has been neither activated nor detected.") },
    Definition { name: "activated", means: msg!("A fault has had an effect.") },
    Definition { name: "error", means: msg!("A fault has caused an error.") },
    Definition { name: "failure", means: msg!("A fault has harmed a client.") },
    Definition { name: "detected", means: msg!("The system has detected a fault.") },
    Definition {
        name: "recovered",
        means: msg!("There were errors or failures, and all of them have ended."),
    },
    Definition {
        name: "masked",
        means: msg!("A fault was activated or detected, and caused no error."),
    },
    Definition {
        name: "false-alarm",
        means: msg!("A node has suspected another node that was able to respond."),
    },
    Definition {
        name: "fault NUMBER STAGE",
        means: "One of the above holds for this fault, counted from 1.",
    },
    Definition { name: "faults NUMBER", means: "The strip has exactly this many faults." },
    Definition { name: "unserved", means: msg!("A client is not served at this moment.") },
    Definition {
        name: "damage",
        means: msg!("There is lasting damage, such as lost data or a double charge."),
    },
    Definition {
        name: "requests OUTCOME NUMBER",
        means: "This many requests were correct, wrong, degraded, refused, late or unanswered. Without a number: at \
                least one.",
    },
];

/// A condition on the stages of the injected faults, or on the outcomes of the clients' requests. See [`VERDICTS`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VerdictCondition {
    /// Some fault has reached this stage.
    AnyFaultAtStage(FaultStage),
    /// The fault with this number has reached this stage.
    FaultAtStage(u64, FaultStage),
    /// There are exactly this many faults.
    FaultCount(u64),
    /// A client is currently not being served.
    Unserved,
    /// There is lasting damage.
    Damage,
    /// Exactly this many requests had this outcome, or at least one if the count is `None`.
    RequestCount(Outcome, Option<u64>),
}

/// The stages that a condition can refer to.
const STAGES: [FaultStage; 8] = [
    FaultStage::Latent,
    FaultStage::Activated,
    FaultStage::Error,
    FaultStage::Failure,
    FaultStage::Detected,
    FaultStage::Recovered,
    FaultStage::Masked,
    FaultStage::FalseAlarm,
];

fn stage_keyword(stage: FaultStage) -> String {
    stage.word().replace(' ', "-")
}

fn parse_stage(word: &str) -> Option<FaultStage> {
    STAGES.into_iter().find(|stage| stage_keyword(*stage) == word)
}

/// Returns the first word of every verdict.
pub(super) fn verdict_keywords() -> impl Iterator<Item = &'static str> {
    VERDICTS.iter().filter_map(|definition| definition.name.split(' ').next())
}

impl VerdictCondition {
    /// Parses all of `words` as a verdict condition. Returns `None` if the first word is not a verdict keyword.
    pub(super) fn read(words: &[Word<'_>]) -> ParseResult<Option<VerdictCondition>> {
        let text = |index: usize| words.get(index).map_or("", |word| word.text);
        let expected = |index: usize, what: &str| {
            let column = words.get(index).map_or(end_column(words), |word| word.column);
            error_at_column(column, format!("expected {what} after `{}`", text(index - 1)))
        };

        let number = |index: usize| text(index).parse::<u64>().ok();
        let (verdict, length) = match text(0) {
            "unserved" => (VerdictCondition::Unserved, 1),
            "damage" => (VerdictCondition::Damage, 1),
            "faults" => match number(1) {
                Some(count) => (VerdictCondition::FaultCount(count), 2),
                None => return expected(1, "a number"),
            },
            "fault" => match (number(1), parse_stage(text(2))) {
                (Some(number @ 1..), Some(stage)) => {
                    (VerdictCondition::FaultAtStage(number, stage), 3)
                }
                (Some(1..), None) => {
                    return expected(
                        2,
                        &format!("one of {}", STAGES.map(stage_keyword).join(", ")),
                    );
                }
                (Some(0) | None, _) => return expected(1, "the number of a fault, from 1 upward,"),
            },
            "requests" => match Outcome::ALL.into_iter().find(|it| it.word() == text(1)) {
                Some(outcome) => (
                    VerdictCondition::RequestCount(outcome, number(2)),
                    2 + usize::from(number(2).is_some()),
                ),
                None => {
                    return expected(
                        1,
                        &format!("one of {}", Outcome::ALL.map(Outcome::word).join(", ")),
                    );
                }
            },
            other => match parse_stage(other) {
                Some(stage) => (VerdictCondition::AnyFaultAtStage(stage), 1),
                None => return Ok(None),
            },
        };

        reject_extra_words(words, length).map(|()| Some(verdict))
    }

    /// Returns the condition as an expression over the common readings.
    pub(super) fn expression(self) -> Expression {
        let read = |name: &str| Term::common(name).expression();
        let equals = |name: &str, count: u64| {
            read(name).join(Operator::Equal, Expression::Literal(count.into()))
        };
        match self {
            VerdictCondition::AnyFaultAtStage(stage) => Expression::Stage(None, stage),
            VerdictCondition::FaultAtStage(number, stage) => Expression::Stage(Some(number), stage),
            VerdictCondition::FaultCount(count) => equals("faults", count),
            VerdictCondition::Unserved => read("failed"),
            VerdictCondition::Damage => read("damaged"),
            VerdictCondition::RequestCount(_, None) => {
                Expression::IsSet(Box::new(read(&self.to_string())))
            }
            VerdictCondition::RequestCount(outcome, Some(count)) => {
                equals(&format!("requests {}", outcome.word()), count)
            }
        }
    }

    /// Describes the actual state, for the message of a failed expectation.
    pub(crate) fn describe_actual(self, run: &dyn Run) -> String {
        match self {
            VerdictCondition::Unserved => run.service().to_string(),
            VerdictCondition::Damage => match run.requests().damage() {
                Some(damage) => damage.to_string(),
                None => "there is none".into(),
            },
            VerdictCondition::RequestCount(outcome, _) => {
                format!("there are {}", run.requests().history().totals()[outcome])
            }
            VerdictCondition::AnyFaultAtStage(_)
            | VerdictCondition::FaultAtStage(..)
            | VerdictCondition::FaultCount(_) => {
                let rows: Vec<String> =
                    run.faults().iter().map(crate::explain::faults::stages::describe).collect();
                if rows.is_empty() {
                    "there is no fault".into()
                } else {
                    format!("the strip shows {}", rows.join("; "))
                }
            }
        }
    }

    /// Describes the condition as a sentence.
    pub fn describe(self) -> String {
        match self {
            VerdictCondition::FaultAtStage(number, stage) => {
                tr!("Fault {number} has the verdict “{stage}”.", stage = translate(stage.word()))
            }
            VerdictCondition::FaultCount(count) => tr!("The number of faults is {count}."),
            VerdictCondition::RequestCount(outcome, None) => {
                tr!("At least one request was {outcome}.", outcome = translate(outcome.word()))
            }
            VerdictCondition::RequestCount(outcome, Some(count)) => {
                tr!(
                    "The number of {outcome} requests is {count}.",
                    outcome = translate(outcome.word())
                )
            }
            VerdictCondition::AnyFaultAtStage(_)
            | VerdictCondition::Unserved
            | VerdictCondition::Damage => {
                let name = self.to_string();
                VERDICTS
                    .iter()
                    .find(|definition| definition.name == name)
                    .map_or(name, |it| translate(it.means).into())
            }
        }
    }
}

impl fmt::Display for VerdictCondition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            VerdictCondition::AnyFaultAtStage(stage) => f.write_str(&stage_keyword(stage)),
            VerdictCondition::FaultAtStage(number, stage) => {
                write!(f, "fault {number} {}", stage_keyword(stage))
            }
            VerdictCondition::FaultCount(count) => write!(f, "faults {count}"),
            VerdictCondition::Unserved => f.write_str("unserved"),
            VerdictCondition::Damage => f.write_str("damage"),
            VerdictCondition::RequestCount(outcome, None) => {
                write!(f, "requests {}", outcome.word())
            }
            VerdictCondition::RequestCount(outcome, Some(count)) => {
                write!(f, "requests {} {count}", outcome.word())
            }
        }
    }
}
