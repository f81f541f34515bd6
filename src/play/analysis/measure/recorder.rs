//! Follows a run, to evaluate measures at its end.

use faultline_kit::condition::Facts;
use faultline_kit::{Lab, Run};
use faultline_sim::Time;

use super::{Measure, Milestone, Window};
use crate::script::{Condition, Predicate};

/// Records the events of a run that are needed to compute a set of measures.
#[derive(Clone)]
pub(crate) struct MeasureRecorder {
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
            let Window::Between(from, to) = &measure.window else { continue };
            for moment in [from, to] {
                let Milestone::Holds(condition) = moment else { continue };
                let once = *from == Milestone::LastAct;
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
    pub fn evaluate(&self, measure: &Measure, run: &dyn Run) -> Option<u64> {
        let Window::Between(from, to) = &measure.window else {
            return measure.value(&Facts::of(run));
        };
        let from = self.first_occurrence(from, Time::ZERO, run)?;
        Some(self.first_occurrence(to, from, run)?.since(from).us())
    }

    /// Returns the first occurrence of `moment` at or after `since`.
    fn first_occurrence(&self, moment: &Milestone, since: Time, run: &dyn Run) -> Option<Time> {
        match moment {
            Milestone::Start => (since == Time::ZERO).then_some(since),
            Milestone::LastAct => {
                Some(self.last_action_at.unwrap_or(Time::ZERO)).filter(|act| *act >= since)
            }
            Milestone::Stage(stage, fault) => {
                let faults = run.faults();
                let history = &faults.get(fault - 1)?.history;
                let reached = history.iter().find(|r| r.stage == *stage && r.time >= since);
                reached.map(|reached| reached.time)
            }
            Milestone::Holds(condition) => {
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
