//! Measures of a run: one of the lab's metrics, or the time between two moments.
//!
//! | measure | meaning |
//! |---|---|
//! | `elections` | one of the lab's metrics, at the end of the run |
//! | `violations` | the number of violated invariants |
//! | `MOMENT to MOMENT` | the time from the first moment to the second, if both occurred |
//!
//! | moment | meaning |
//! |---|---|
//! | `start` | the start of the run |
//! | `last act` | the script's last action, or the start if it has none |
//! | `failure`, `recovered of fault 2` | when the first fault, or the given one, reached this stage |
//! | `leader`, `agreed`, `not agreed` | the first time at which this condition holds |

use std::fmt;

use crate::script::Predicate;
use crate::script::{Condition, Script, read_condition};
use faultline_kit::{Lab, Run};
use faultline_sim::faults::{FaultRecord, FaultStage};
use faultline_sim::language::{number, translate};
use faultline_sim::view::Metric;
use faultline_sim::{Span, Time};

/// A quantity that can be measured in every run of a script.
#[derive(Clone, Debug, PartialEq)]
pub enum Measure {
    /// A metric of the lab at the end of the run, given by its name and unit.
    Figure(&'static str, &'static str),
    /// The number of violated invariants.
    Violations,
    /// The time from the first moment to the next occurrence of the second, in µs.
    Between(Moment, Moment),
}

/// A point in a run at which a time measurement starts or ends.
#[derive(Clone, Debug, PartialEq)]
pub enum Moment {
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

/// Old and new names of metrics renamed since version 0.1. Existing scripts and links still use the old names.
const RENAMED_METRICS: [(&str, &str); 6] = [
    ("waiting saved", "time saved by failing fast"),
    ("openings", "times opened"),
    ("calls that reach the database, of 100 requests", "retry amplification"),
    ("done for nobody", "wasted work"),
    ("calls of the operator", "operator paged"),
    ("messages a node and 100 periods", "messages per node and 100 periods"),
];

impl Measure {
    /// Parses a measure, given the lab's metrics in `figures`. The error lists the available measures.
    pub fn read(text: &str, lab: &'static Lab, figures: &[Metric]) -> Result<Measure, String> {
        let text = text.trim();
        if text == "violations" {
            return Ok(Measure::Violations);
        }
        if let Some((from, to)) = text.split_once(" to ") {
            return Ok(Measure::Between(Moment::read(from, lab)?, Moment::read(to, lab)?));
        }

        let renamed = RENAMED_METRICS.iter().find(|(before, _)| *before == text);
        let name = renamed.map_or(text, |(_, now)| now);
        let known = figures.iter().find(|figure| figure.name == name);
        known.map(|figure| Measure::Figure(figure.name, figure.unit)).ok_or_else(|| {
            let mut names: Vec<String> =
                figures.iter().map(|figure| format!("`{}`", figure.name)).collect();
            names.push("`violations`".to_string());
            let names = names.join(", ");
            format!("`{text}` is not a measure; use one of {names}, or `MOMENT to MOMENT`")
        })
    }

    /// Returns the measures to suggest for a script.
    pub fn offered(script: &Script, figures: &[Metric]) -> Vec<Measure> {
        let lab = script.setup.lab();
        let to = |name| Measure::Between(Moment::LastAct, Moment::Holds(name));
        let stage = |from, to| Measure::Between(Moment::Stage(from, 1), Moment::Stage(to, 1));
        let mut offered = vec![
            stage(FaultStage::Introduced, FaultStage::Detected),
            stage(FaultStage::Introduced, FaultStage::Recovered),
            stage(FaultStage::Failure, FaultStage::Recovered),
        ];

        // A selector that only ranks nodes by the age of their data is not an event to wait for.
        let selectors = lab.selectors.iter().filter(|it| !it.name.ends_with("oldest"));
        offered.extend(selectors.map(|definition| to(Condition::Role(definition.name, None))));
        offered.extend(lab.goals.iter().map(|definition| to(Condition::Goal(definition.name))));
        offered.extend(figures.iter().map(|figure| Measure::Figure(figure.name, figure.unit)));
        offered.push(Measure::Violations);
        offered
    }

    /// Returns the unit of the values, or an empty string for a plain number.
    pub fn unit(&self) -> &'static str {
        match self {
            Measure::Figure(_, unit) => unit,
            Measure::Violations => "",
            Measure::Between(..) => "µs",
        }
    }

    /// Formats a value with its unit.
    pub fn words(&self, value: u64) -> String {
        match self.unit() {
            "µs" => number(Span(value)),
            "" => value.to_string(),
            unit => format!("{value} {}", translate(unit)),
        }
    }
}

impl Moment {
    fn read(text: &str, lab: &'static Lab) -> Result<Moment, String> {
        let text = text.trim();
        match text {
            "start" => return Ok(Moment::Start),
            "last act" => return Ok(Moment::LastAct),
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
                Ok(number @ 1..) => Ok(Moment::Stage(stage, number)),
                Ok(0) | Err(_) => Err(format!("`{text}`: faults are numbered from 1")),
            };
        }

        match read_condition(text, lab) {
            Ok(Condition::Sent(_)) => Err("a `sent` condition cannot be used in a measure".into()),
            Ok(condition) => Ok(Moment::Holds(condition)),
            Err(error) => {
                let stages = MEASURABLE_FAULT_STAGES.map(FaultStage::word).join(", ");
                Err(format!("{error}; or `start`, `last act`, or a fault's {stages}"))
            }
        }
    }
}

impl fmt::Display for Measure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Measure::Figure(name, _) => f.write_str(name),
            Measure::Violations => f.write_str("violations"),
            Measure::Between(from, to) => write!(f, "{from} to {to}"),
        }
    }
}

impl fmt::Display for Moment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Moment::Start => f.write_str("start"),
            Moment::LastAct => f.write_str("last act"),
            Moment::Stage(stage, 1) => f.write_str(stage.word()),
            Moment::Stage(stage, fault) => write!(f, "{} of fault {fault}", stage.word()),
            Moment::Holds(condition) => write!(f, "{condition}"),
        }
    }
}

/// Records the events of a run that are needed to compute a set of measures.
#[derive(Clone)]
pub(super) struct MeasureRecorder {
    conditions: Vec<ConditionHistory>,
    last_action_at: Option<Time>,
}

/// The history of a condition that a measure refers to.
#[derive(Clone)]
struct ConditionHistory {
    predicate: Predicate,
    condition: Condition,
    /// The time and new value of each change.
    changes: Vec<(Time, bool)>,
    /// Whether the measures need only the first time at which the condition holds after the script's last action.
    needs_only_first_occurrence: bool,
}

impl ConditionHistory {
    /// Returns whether the condition needs no further checks until the script's next action.
    fn is_complete(&self, now: Time, last_action_at: Time) -> bool {
        let held = self.changes.last().is_some_and(|(_, held)| *held);
        self.changes.len() >= MAX_CONDITION_CHANGES
            || (self.needs_only_first_occurrence && held && now > last_action_at)
    }
}

/// Maximum number of changes recorded for a condition.
const MAX_CONDITION_CHANGES: usize = 100_000;

impl MeasureRecorder {
    pub fn new(measures: &[Measure], lab: &'static Lab) -> MeasureRecorder {
        let mut conditions: Vec<ConditionHistory> = Vec::new();
        for measure in measures {
            let Measure::Between(from, to) = measure else { continue };
            for moment in [from, to] {
                let Moment::Holds(condition) = moment else { continue };
                let once = *from == Moment::LastAct;
                match conditions.iter_mut().find(|known| known.condition == *condition) {
                    Some(known) => known.needs_only_first_occurrence &= once,
                    None => {
                        let condition = condition.clone();
                        conditions.push(ConditionHistory {
                            predicate: Predicate::new(&condition, lab),
                            condition,
                            changes: Vec::new(),
                            needs_only_first_occurrence: once,
                        });
                    }
                }
            }
        }

        MeasureRecorder { conditions, last_action_at: None }
    }

    /// Fails if a condition names something that the run does not have.
    pub fn check(&self, run: &dyn Run) -> Result<(), String> {
        self.conditions.iter().try_for_each(|it| it.predicate.check(run))
    }

    /// Updates the recorded conditions after a step. `acted` is true if the step was one of the script's actions.
    pub fn observe(&mut self, run: &dyn Run, acted: bool) {
        let now = run.now();
        if acted {
            self.last_action_at = Some(now);
        }

        let last_action_at = self.last_action_at.unwrap_or(Time::ZERO);
        for watched in self.conditions.iter_mut().filter(|it| !it.is_complete(now, last_action_at))
        {
            let held = watched.changes.last().is_some_and(|(_, held)| *held);
            if watched.predicate.holds(run) != held {
                watched.changes.push((now, !held));
            }
        }
    }

    /// Returns the value of a measure at the end of the run, or `None` if one of its moments never occurred.
    pub fn evaluate(&self, measure: &Measure, run: &dyn Run, end: &FinalState) -> Option<u64> {
        match measure {
            Measure::Figure(name, _) => {
                let figure = end.metrics.iter().find(|figure| figure.name == *name);
                figure.map(|figure| figure.value)
            }
            Measure::Violations => Some(run.violations().len() as u64),
            Measure::Between(from, to) => {
                let from = self.first_occurrence(from, Time::ZERO, end)?;
                Some(self.first_occurrence(to, from, end)?.since(from).us())
            }
        }
    }

    /// Returns the first occurrence of `moment` at or after `since`.
    fn first_occurrence(&self, moment: &Moment, since: Time, end: &FinalState) -> Option<Time> {
        match moment {
            Moment::Start => (since == Time::ZERO).then_some(since),
            Moment::LastAct => {
                Some(self.last_action_at.unwrap_or(Time::ZERO)).filter(|act| *act >= since)
            }
            Moment::Stage(stage, fault) => {
                let history = &end.faults.get(fault - 1)?.history;
                let reached = history.iter().find(|r| r.stage == *stage && r.time >= since);
                reached.map(|reached| reached.time)
            }
            Moment::Holds(condition) => {
                let watched = self.conditions.iter().find(|it| it.condition == *condition)?;
                let changes = &watched.changes;
                let later = changes.partition_point(|(time, _)| *time <= since);
                if later > 0 && changes[later - 1].1 {
                    return Some(since);
                }
                changes[later..].iter().find(|(_, held)| *held).map(|(time, _)| *time)
            }
        }
    }
}

/// The metrics and fault records at the end of a run.
pub(super) struct FinalState {
    pub metrics: Vec<Metric>,
    pub faults: Vec<FaultRecord>,
}
