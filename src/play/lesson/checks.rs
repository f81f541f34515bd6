//! Checks a program against an assignment, with every seed. The page, `faultline run` and the grader all use this
//! module.

use std::ops::RangeInclusive;

use serde::{Deserialize, Serialize};

use faultline_sim::program::ProgramError;

use super::check_run::CheckRun;
use super::{Card, MissedGoal, Prompt, Task};
use crate::Script;

/// The checks of one program, run incrementally.
pub struct AssignmentChecks {
    card: Card,
    task: Task,
    /// The runs that have not begun, as offsets from the assignment's own seed.
    remaining_seed_offsets: RangeInclusive<u64>,
    current_run: Option<Box<CheckRun>>,
    /// Whether a run continues after one goal has failed, so that every goal gets a result.
    judges_every_goal: bool,
    /// The results so far.
    pub report: CheckReport,
}

/// The results of the checks.
#[derive(Clone, Debug, PartialEq)]
pub struct CheckReport {
    /// The number of finished runs.
    pub finished_runs: u64,
    /// The number of runs that reached every goal.
    pub passed_runs: u64,
    /// The total number of runs.
    pub total_runs: u64,
    /// One entry for each goal of the assignment.
    pub goals: Vec<GoalReport>,
}

/// The results for one goal.
#[derive(Clone, Debug, PartialEq)]
pub struct GoalReport {
    /// The goal as the learner reads it.
    pub text: String,
    /// The number of runs that missed the goal.
    pub failed_runs: u64,
    /// The first run that missed the goal.
    pub first_failure: Option<Failure>,
}

/// The results of the checks, in the form that a lesson card displays.
#[derive(Clone, Debug, PartialEq)]
pub struct ChecksView {
    /// The number of finished runs.
    pub finished_runs: u64,
    /// The total number of runs.
    pub total_runs: u64,
    /// For each goal, the number of runs that missed the goal, and a description of what happened in the first such
    /// run.
    pub failures: Vec<(u64, String)>,
    /// The index of the goal whose failure is explained.
    pub explained_goal: Option<usize>,
}

/// A run that missed a goal.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Failure {
    /// The script that repeats the run, with its seed and program.
    #[serde(with = "crate::jobs::wire::script")]
    pub script: Script,
    /// The missed goal, and the event that caused the miss.
    pub missed: MissedGoal,
    /// Whether an invariant was violated, which usually explains the other failures.
    pub is_violation: bool,
    /// The error that had stopped a node's program by the time of the failure, if any.
    pub error: Option<ProgramError>,
}

impl AssignmentChecks {
    /// Prepares the checks of the program on a card. Returns `None` if the card is not a programming assignment.
    pub fn new(card: &Card) -> Option<AssignmentChecks> {
        // Design tasks are checked separately, by the lab's design audits.
        if card.script.setup.lab().designer.is_some() {
            return None;
        }
        let Prompt::Try(task @ Task { assignment: Some(_), .. }) = &card.then else { return None };
        let goal = |goal: &super::Goal| GoalReport {
            text: goal.text.clone(),
            failed_runs: 0,
            first_failure: None,
        };
        let goals = task.goals.iter().map(goal).collect();
        Some(AssignmentChecks {
            card: card.clone(),
            task: task.clone(),
            remaining_seed_offsets: 0..=task.seeds,
            current_run: None,
            judges_every_goal: true,
            report: CheckReport {
                finished_runs: 0,
                passed_runs: 0,
                total_runs: task.seeds + 1,
                goals,
            },
        })
    }

    /// Makes each run end at its first missed goal, and restricts the checks to the seeds at `offsets`. The numbers of
    /// finished and passed runs stay exact, but a goal's failures may be undercounted.
    pub fn fail_fast(mut self, offsets: RangeInclusive<u64>) -> AssignmentChecks {
        (self.report.total_runs, self.remaining_seed_offsets, self.judges_every_goal) =
            (offsets.clone().count() as u64, offsets, false);
        self
    }

    /// Does a small amount of work, and returns whether there is more.
    pub fn advance(&mut self) -> bool {
        let running = self.current_run.take().map(Ok);
        let mut start = || {
            Some(
                CheckRun::new(&self.card, &self.task, self.remaining_seed_offsets.next()?)
                    .map(Box::new),
            )
        };
        match running.or_else(&mut start) {
            None => return false,
            Some(Ok(mut run)) => match run.advance(self.judges_every_goal) {
                Some(failures) => self.report.record_run(failures),
                None => self.current_run = Some(run),
            },
            // A run whose setup cannot start counts as finished but not passed.
            Some(Err(_)) => self.report.finished_runs += 1,
        }
        !self.report.is_complete()
    }

    /// Lists the seed offsets of the runs that can be handed to workers.
    pub(super) fn upcoming_seed_offsets(&self) -> impl Iterator<Item = u64> {
        self.remaining_seed_offsets.clone().filter(|_| self.current_run.is_none())
    }

    /// Accepts the failures of the next scheduled run, one entry per goal. `failures` is `None` if the run could not
    /// start.
    pub(super) fn accept_run_result(&mut self, failures: Option<Vec<Option<Failure>>>) {
        self.remaining_seed_offsets.next();
        match failures {
            Some(failures) => self.report.record_run(failures),
            None => self.report.finished_runs += 1,
        }
    }

    /// Continues until a run fails or all have passed, and returns the failure.
    pub fn first_failure(mut self) -> Option<Failure> {
        while self.advance() && self.report.passed_runs == self.report.finished_runs {}
        self.report.main_failure().cloned()
    }
}

impl CheckReport {
    /// Returns whether every run has finished.
    pub fn is_complete(&self) -> bool {
        self.finished_runs == self.total_runs
    }

    /// Returns whether every run has finished and reached every goal.
    pub fn has_passed(&self) -> bool {
        self.passed_runs == self.total_runs
    }

    /// Returns the failure that the learner should look at first: an invariant violation if there is one, or else the
    /// first failed goal.
    pub fn main_failure(&self) -> Option<&Failure> {
        self.goals[self.main_failure_goal_index()?].first_failure.as_ref()
    }

    /// Returns the results for a card. `watched` is the goal whose failing run is currently displayed.
    pub fn view(&self, watched: Option<usize>) -> ChecksView {
        let why = |it: &Failure| {
            let event = it.missed.event.as_ref().map_or("", |(_, event)| event);
            format!("Seed {}, at {event}", it.script.setup.seed)
        };
        let failures = self
            .goals
            .iter()
            .map(|it| (it.failed_runs, it.first_failure.as_ref().map(why).unwrap_or_default()));
        let explained = watched.or(self.main_failure_goal_index());
        ChecksView {
            finished_runs: self.finished_runs,
            total_runs: self.total_runs,
            failures: failures.collect(),
            explained_goal: explained,
        }
    }

    fn main_failure_goal_index(&self) -> Option<usize> {
        let failures = self
            .goals
            .iter()
            .enumerate()
            .filter_map(|(index, it)| Some((index, it.first_failure.as_ref()?)));
        failures.min_by_key(|(_, failure)| !failure.is_violation).map(|(index, _)| index)
    }

    fn record_run(&mut self, failures: Vec<Option<Failure>>) {
        self.finished_runs += 1;
        self.passed_runs += u64::from(failures.iter().all(Option::is_none));
        for (goal, failure) in self.goals.iter_mut().zip(failures) {
            goal.failed_runs += u64::from(failure.is_some());
            goal.first_failure = goal.first_failure.take().or(failure);
        }
    }
}

impl Failure {
    /// Describes the failure in one line: the seed, the goal and the event.
    pub fn summary(&self) -> String {
        let event = self.missed.event.as_ref().map_or("", |(_, event)| event);
        format!("with seed={} it misses “{}” ({event})", self.script.setup.seed, self.missed.goal)
    }
}
