//! Goals that judge a design itself instead of one run: `goal design REQUIREMENT`.

use std::collections::VecDeque;
use std::sync::Arc;

use faultline_kit::design::{Audit, DesignError, DesignSearch};
use faultline_kit::{Lab, Setup};

use crate::lesson::{Criterion, Task};

/// Number of events that an audit plays per slice of work.
const EVENTS_PER_SLICE: u64 = 30_000;

/// A check in progress, or the reason why it could not start.
type StartedAudit = Result<Box<dyn Audit>, DesignError>;

/// A requirement on the learner's design, which the lab checks.
#[derive(Clone, Debug, PartialEq)]
pub struct DesignGoal {
    requirement: String,
    /// The lesson's original design. This field is set when the learner's design replaces the original design in the
    /// task.
    original_design: Option<Arc<str>>,
}

impl DesignGoal {
    /// Parses the words after `design`.
    pub(crate) fn parse(requirement: String, lab: &'static Lab) -> Result<DesignGoal, String> {
        let goal = DesignGoal { requirement, original_design: None };
        goal.start_audit(&Setup::new(lab, 1)).map_err(|error| error.to_string())?;
        Ok(goal)
    }

    fn start_audit(&self, actual: &Setup) -> StartedAudit {
        let designer = actual
            .lab()
            .designer
            .ok_or_else(|| DesignError::InvalidGoal("this lab has no designs".into()))?;
        let mut given = actual.clone();
        if let Some(text) = &self.original_design {
            given.set_program(text).map_err(DesignError::InvalidDesign)?;
        }
        (designer.audit)(&self.requirement, &given, actual)
    }
}

/// Stores the task's current design as the `original_design` of each design goal that has no original design yet.
pub(crate) fn store_original_design(task: &mut Task) {
    for goal in &mut task.goals {
        if let Criterion::Design(DesignGoal { original_design: given @ None, .. }) =
            &mut goal.criterion
        {
            *given = task.background_script.setup.program();
        }
    }
}

/// The checks of a task's design goals. They run in order, and stop at the first goal that fails.
pub(crate) struct DesignAudits {
    /// The unfinished checks, each with the index of its goal.
    pending: VecDeque<(usize, StartedAudit)>,
    /// The results so far, each with the index of its goal.
    pub results: Vec<(usize, Result<(), DesignError>)>,
}

impl DesignAudits {
    pub fn new(task: &Task) -> DesignAudits {
        let pending =
            task.goals.iter().enumerate().filter_map(|(index, goal)| match &goal.criterion {
                Criterion::Design(design) => {
                    Some((index, design.start_audit(&task.background_script.setup)))
                }
                _ => None,
            });
        DesignAudits { pending: pending.collect(), results: Vec::new() }
    }

    pub fn is_running(&self) -> bool {
        !self.pending.is_empty()
    }

    /// Does one slice of work.
    pub fn advance(&mut self) {
        let Some((index, audit)) = self.pending.front_mut() else { return };
        let result = match audit {
            Ok(audit) => audit.poll(EVENTS_PER_SLICE),
            Err(why) => Some(Err(why.clone())),
        };
        let Some(result) = result else { return };
        let finished = if result.is_ok() { 1 } else { usize::MAX };
        self.results.push((*index, result));
        self.pending.drain(..finished.min(self.pending.len()));
    }

    /// Returns the search that the current check is waiting for.
    pub(crate) fn current_search(&self) -> Option<&dyn DesignSearch> {
        self.pending.front()?.1.as_ref().ok()?.search()
    }

    /// Passes the result of a run to the search that the current check is waiting for.
    pub(crate) fn accept_trial(&mut self, result: &[u64]) {
        if let Some((_, Ok(audit))) = self.pending.front_mut() {
            audit.accept_run_result(result);
        }
    }

    /// Returns the reason why a goal was missed, or `None` if no goal was missed.
    pub(crate) fn failure_reason(&self) -> Option<&str> {
        self.results.last()?.1.as_ref().err().map(DesignError::message)
    }
}
