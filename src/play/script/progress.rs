//! Tracks a script's progress at every position of a run, so that a run forked in the past can resume the script from
//! there.

use std::rc::Rc;

use faultline_kit::Run;
use faultline_sim::{SharedVec, Step, StepIndex, Time};

use super::Script;
use super::runner::{Problem, RunnerState, ScriptRunner};

/// The script that a run follows, and the history of its progress.
#[derive(Clone)]
pub(crate) struct ScriptProgress {
    /// The script runner, as of the end of the run.
    pub runner: ScriptRunner,
    /// Every change of the runner's state, in order.
    state_changes: SharedVec<StateChange>,
    problems: SharedVec<Problem>,
}

#[derive(Clone)]
struct StateChange {
    position: StepIndex,
    time: Time,
    state: Rc<RunnerState>,
}

impl ScriptProgress {
    /// Starts following `script` at the beginning of a run.
    pub fn new(script: Script, run: &dyn Run) -> ScriptProgress {
        let runner = ScriptRunner::new(Rc::new(script), run);
        let state = Rc::new(runner.state().clone());
        let mut changes = SharedVec::default();
        changes.push(StateChange { position: 0, time: Time::ZERO, state });
        ScriptProgress { runner, state_changes: changes, problems: SharedVec::default() }
    }

    /// Returns the position at which the line with this zero-based index was completed, or `None` if it is pending.
    pub(crate) fn completed_position(&self, line: usize) -> Option<StepIndex> {
        self.completed_at(line).map(|(position, _)| position)
    }

    /// Like `completed_position`, but also returns the time, because several lines may complete between two steps.
    pub(crate) fn completed_at(&self, line: usize) -> Option<(StepIndex, Time)> {
        self.completion(line).map(|change| (change.position, change.time))
    }

    /// Returns the text of a completed `say` line with selectors, as it was when the line ran.
    pub(crate) fn expanded_caption(&self, line: usize) -> Option<&str> {
        self.completion(line)?.state.caption.as_deref()
    }

    fn completion(&self, line: usize) -> Option<&StateChange> {
        let index =
            self.state_changes.partition_point(|change| change.state.next_line_index() <= line);
        self.state_changes.get(index)
    }

    pub fn problems(&self) -> impl Iterator<Item = &Problem> {
        self.problems.iter()
    }

    pub(crate) fn add_problem(&mut self, problem: Problem) {
        self.problems.push(problem);
    }

    /// Removes the problem recorded at `time` for the line with this zero-based index. Returns false if there is none.
    pub(crate) fn remove_problem(&mut self, line: usize, time: Time) -> bool {
        let number = self.runner.script().lines[line].number;
        let is_match = |problem: &&Problem| (problem.line, problem.time) == (number, time);
        let Some(index) = self.problems.iter().position(|problem| is_match(&problem)) else {
            return false;
        };
        let later: Vec<Problem> = self.problems.iter().skip(index + 1).cloned().collect();
        self.problems.truncate(index);
        later.into_iter().for_each(|problem| self.problems.push(problem));
        true
    }

    /// Records the runner's state if it has changed. `run` must be at its end.
    pub(crate) fn record_state(&mut self, run: &dyn Run) {
        let state = self.runner.state();
        let known = self.state_changes.last().map(|change| change.state.version());
        if known != Some(state.version()) {
            let position = run.next_step();
            let time = run.now();
            self.state_changes.push(StateChange { position, time, state: Rc::new(state.clone()) });
        }
    }

    /// Returns the script's progress as of an earlier position. `run` must be at that position, and `last` is the step
    /// that precedes it.
    pub fn fork(&self, run: &dyn Run, last: Option<&Step>) -> ScriptProgress {
        let here = (run.next_step(), run.now());
        let past = |change: &StateChange| (change.position, change.time) <= here;
        let mut changes = self.state_changes.clone();
        changes.truncate(changes.partition_point(past));

        let change = changes.last().expect("the first state is at position 0");
        let last = if change.position < here.0 { last } else { None };
        let runner = self.runner.with_restored_state(&change.state, last, run);
        let has_occurred = |problem: &Problem| (problem.step, problem.time) <= here;
        let mut problems = self.problems.clone();
        problems.truncate(problems.partition_point(has_occurred));
        ScriptProgress { runner, state_changes: changes, problems }
    }
}
