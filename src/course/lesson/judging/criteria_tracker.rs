//! Evaluates criteria that depend on a run's history, by observing its steps.

use std::collections::BTreeSet;

use faultline_kit::{Lab, Run};
use faultline_play::script::Predicate;
use faultline_sim::{Cause, NodeId, Span, Step, Time};

use crate::lesson::Criterion;

/// Observes a run step by step, and tracks how long each criterion has held.
pub struct CriteriaTracker {
    statuses: Vec<CriterionStatus>,
    /// The rules that each node has fired since the last action.
    fired_rules: BTreeSet<(NodeId, &'static str)>,
    last_action_at: Time,
    /// The time at which the question was asked. A `took` criterion is measured from this time.
    asked_at: Time,
    /// Whether a satisfied criterion is marked as reached. This is false until the learner has acted.
    counts_reached_goals: bool,
}

/// The state of one criterion.
pub struct CriterionStatus {
    criterion: Criterion,
    predicate: Option<Predicate>,
    pub(crate) holds: bool,
    /// The time at which `holds` last changed.
    pub(crate) changed_at: Time,
    /// The longest time for which the criterion has held without interruption since the last action. Earlier
    /// periods may precede the fault or the load that the goal is about.
    pub(crate) longest_hold: Span,
    pub changed_by: Option<Step>,
    /// The time at which the criterion was first satisfied.
    pub reached_at: Option<Time>,
    /// Whether the criterion covers a time interval and has already failed within it.
    pub has_failed: bool,
}

impl CriteriaTracker {
    pub fn new<'a>(
        criteria: impl Iterator<Item = &'a Criterion>,
        lab: &'static Lab,
        run: &dyn Run,
    ) -> CriteriaTracker {
        let since = run.now();
        let status = |criterion: &Criterion| CriterionStatus {
            criterion: criterion.clone(),
            predicate: criterion.predicate(lab),
            holds: false,
            changed_at: since,
            longest_hold: Span::ZERO,
            changed_by: None,
            reached_at: None,
            has_failed: false,
        };

        let statuses = criteria.map(status).collect();
        let mut watch = CriteriaTracker {
            statuses,
            fired_rules: BTreeSet::new(),
            last_action_at: since,
            asked_at: since,
            counts_reached_goals: false,
        };
        watch.evaluate(run, None);
        watch
    }

    /// Processes a step. `run` must be positioned just after that step.
    pub fn observe(&mut self, step: &Step, run: &dyn Run) {
        // Update the statuses first, because a condition may have held long enough before this step makes it false.
        self.update_statuses(step.time);
        if let Cause::Input { .. } = step.cause {
            self.fired_rules.clear();
            self.last_action_at = step.time;
            self.statuses.iter_mut().for_each(|status| status.longest_hold = Span::ZERO);
        }

        if let Some(node) = step.node {
            self.fired_rules.extend(step.fired.iter().map(|firing| (node, firing.rule)));
        }
        self.evaluate(run, Some(step));
    }

    /// Records the time at which the question is asked.
    pub(crate) fn set_asked_at(&mut self, now: Time) {
        self.asked_at = now;
    }

    /// Starts counting goals as reached. Called once the learner has acted.
    pub(crate) fn start_counting(&mut self) {
        self.counts_reached_goals = true;
    }

    /// Permanently fails every criterion that is not met yet.
    pub(crate) fn fail_unmet_criteria(&mut self) {
        for status in self.statuses.iter_mut().filter(|status| status.reached_at.is_none()) {
            status.has_failed = true;
            status.holds = false;
        }
    }

    /// Marks the criteria that are satisfied or have failed by `now`.
    pub fn update_statuses(&mut self, now: Time) {
        for status in self.statuses.iter_mut().filter(|status| !status.holds) {
            status.has_failed |= match status.criterion {
                Criterion::During(_, begin, end) => begin < now && status.changed_at < end,
                Criterion::Unviolated(end) | Criterion::Upheld(_, end) => status.changed_at < end,
                Criterion::Holds(..)
                | Criterion::Fired(..)
                | Criterion::Design(_)
                | Criterion::Took(..)
                | Criterion::Given(_) => false,
            };
        }

        for index in 0..if self.counts_reached_goals { self.statuses.len() } else { 0 } {
            let status = &mut self.statuses[index];
            if status.holds {
                let held = now.since(status.changed_at.max(self.last_action_at));
                status.longest_hold = status.longest_hold.max(held);
            }
            if self.statuses[index].reached_at.is_none() && self.is_satisfied(index, now) {
                self.statuses[index].reached_at = Some(now);
            }
        }
    }

    /// Returns whether the criterion with this index is satisfied at `now`.
    pub(crate) fn is_satisfied(&self, index: usize, now: Time) -> bool {
        let status = &self.statuses[index];
        match &status.criterion {
            // Count the duration only from the last action onwards, because that action's effects may still make the
            // condition false.
            Criterion::Holds(_, span) => {
                let since = if *span > Span::ZERO {
                    status.changed_at.max(self.last_action_at)
                } else {
                    status.changed_at
                };
                status.holds && now.since(since) >= *span
            }
            Criterion::Fired(..) => status.holds,
            Criterion::During(_, _, end)
            | Criterion::Unviolated(end)
            | Criterion::Upheld(_, end) => {
                now >= *end && !status.has_failed && (status.holds || status.changed_at >= *end)
            }
            Criterion::Given(is_right) => *is_right,
            Criterion::Design(_) => false,
            Criterion::Took(least, most) => (*least..=*most).contains(&now.since(self.asked_at)),
        }
    }

    /// Records the result of a criterion that does not depend on the run.
    pub fn record_result(&mut self, index: usize, is_met: bool) {
        let status = &mut self.statuses[index];
        status.reached_at = is_met.then_some(status.changed_at);
        status.has_failed = !is_met;
    }

    pub fn statuses(&self) -> &[CriterionStatus] {
        &self.statuses
    }

    fn evaluate(&mut self, run: &dyn Run, step: Option<&Step>) {
        let fired = &self.fired_rules;
        let now = run.now();

        // Skip criteria that have already failed, so that they still refer to the step at which they failed.
        for status in self.statuses.iter_mut().filter(|status| !status.has_failed) {
            let holds = match &status.criterion {
                Criterion::Holds(..) | Criterion::During(..) => {
                    status.predicate.as_ref().is_some_and(|it| it.holds(run))
                }
                criterion @ (Criterion::Unviolated(_) | Criterion::Upheld(..)) => {
                    !run.violations().iter().any(|violation| criterion.is_failed_by(violation))
                }
                Criterion::Fired(rule, node, expected) => {
                    fired.iter().any(|(by, fired_rule)| by == node && fired_rule == rule)
                        == *expected
                }
                Criterion::Design(_) | Criterion::Took(..) | Criterion::Given(_) => false,
            };

            if holds != status.holds {
                status.holds = holds;
                status.changed_at = now;
                status.changed_by = step.cloned();
            }
        }
    }
}
