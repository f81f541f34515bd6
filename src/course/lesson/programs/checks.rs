//! Checks a program against an assignment, with every seed. The page, `faultline run` and the grader all use this
//! module.

use std::ops::RangeInclusive;

use faultline_play::Script;
use faultline_sim::program::ProgramError;
use faultline_sim::{msg, tr};
use serde::{Deserialize, Serialize};

use super::check_run::{CheckRun, RunResult};
use crate::lesson::{Card, MissedGoal, Prompt, Task};

/// Number of runs that may exceed a limit before the remaining runs are skipped. Each such run is slow.
const RUNS_OVER_LIMIT_MAX: u64 = 3;

/// The checks of one program, run incrementally.
pub struct AssignmentChecks {
    card: Card,
    task: Task,
    /// The runs that have not begun, as offsets from the assignment's own seed.
    remaining_seed_offsets: RangeInclusive<u64>,
    current_run: Option<Box<CheckRun>>,
    /// Whether a run continues after one goal has failed, so that every goal gets a result.
    judges_every_goal: bool,
    /// The number of runs in which the program has exceeded a limit.
    runs_over_limit: u64,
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
    /// The total number of runs. It shrinks if the remaining runs are [skipped](AssignmentChecks::skipped_runs).
    pub total_runs: u64,
    /// One entry for each goal of the assignment. If a run has failed as a whole, an entry for
    /// [`RUN_CHECK`](CheckReport::RUN_CHECK) follows.
    pub goals: Vec<GoalReport>,
}

/// The results for one goal.
#[derive(Clone, Debug, PartialEq)]
pub struct GoalReport {
    /// The goal as the learner reads it.
    pub text: String,
    /// The number of runs that missed the goal.
    pub failed_runs: u64,
    /// The run that missed the goal soonest, preferring runs in which the goal [was judged](Failure::is_judged).
    pub first_failure: Option<Failure>,
}

/// The results of the checks, in the form that a lesson card displays.
#[derive(Clone, Debug, PartialEq)]
pub struct ChecksView {
    /// The number of finished runs.
    pub finished_runs: u64,
    /// The total number of runs.
    pub total_runs: u64,
    /// For each goal, the number of runs that missed the goal, and a description of what happened in the shortest such
    /// run. The description is empty if the goal was not [judged](Failure::is_judged). The entries are those of
    /// [`CheckReport::goals`].
    pub failures: Vec<(u64, String)>,
    /// The index of the goal whose failure is explained.
    pub explained_goal: Option<usize>,
}

/// A run that missed a goal.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Failure {
    /// The script that repeats the run, with its seed and program.
    #[serde(with = "faultline_play::jobs::wire::script")]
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
        let Prompt::Try(task @ Task { assignment: Some(_), .. }) = &card.prompt else {
            return None;
        };

        let goal = |goal: &crate::lesson::Goal| GoalReport {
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
            runs_over_limit: 0,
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
        self.report.total_runs = offsets.clone().count() as u64;
        self.remaining_seed_offsets = offsets;
        self.judges_every_goal = false;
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
                Some(result) => self.record_run(result),
                None => self.current_run = Some(run),
            },
            // A run whose setup cannot start counts as finished but not passed.
            Some(Err(_)) => self.report.finished_runs += 1,
        }

        !self.report.is_complete()
    }

    /// Returns the number of runs that were skipped because the program had exceeded a limit in several runs.
    pub fn skipped_runs(&self) -> u64 {
        if self.judges_every_goal { self.task.seeds + 1 - self.report.total_runs } else { 0 }
    }

    fn record_run(&mut self, result: RunResult) {
        self.runs_over_limit += u64::from(result.has_exceeded_limit);
        self.report.record_run(result);
        if self.judges_every_goal && self.runs_over_limit == RUNS_OVER_LIMIT_MAX {
            self.remaining_seed_offsets.by_ref().for_each(drop);
            self.report.total_runs = self.report.finished_runs;
        }
    }

    /// Lists the seed offsets of the runs that can be handed to workers.
    pub(crate) fn upcoming_seed_offsets(&self) -> impl Iterator<Item = u64> {
        let offsets = self.current_run.is_none().then(|| self.remaining_seed_offsets.clone());
        offsets.into_iter().flatten()
    }

    /// Accepts the result of the next scheduled run, which is `None` if the run could not start.
    pub(crate) fn accept_run_result(&mut self, result: Option<RunResult>) {
        self.remaining_seed_offsets.next();
        match result {
            Some(result) => self.record_run(result),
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
    /// The text of the additional check that fails if a run does not count as a whole: a scripted fault could not be
    /// injected, the run has too many events, or the program has served nobody.
    pub const RUN_CHECK: &'static str = msg!("Every run can be judged.");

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
            let (_, event) = it.missed.event.as_ref()?;
            // Translators: {event} is a time, a colon and what happened then.
            Some(tr!("Seed {seed}, at {event}", seed = it.script.setup.seed))
        };

        let failures = self.goals.iter().map(|it| {
            (it.failed_runs, it.first_failure.as_ref().and_then(why).unwrap_or_default())
        });
        let explained_goal = watched.or(self.main_failure_goal_index());
        ChecksView {
            finished_runs: self.finished_runs,
            total_runs: self.total_runs,
            failures: failures.collect(),
            explained_goal,
        }
    }

    fn main_failure_goal_index(&self) -> Option<usize> {
        let failures = self
            .goals
            .iter()
            .enumerate()
            .filter_map(|(index, it)| Some((index, it.first_failure.as_ref()?)));
        failures.min_by_key(|(_, it)| (!it.is_violation, !it.is_judged())).map(|(index, _)| index)
    }

    fn record_run(&mut self, result: RunResult) {
        self.finished_runs += 1;
        self.passed_runs += u64::from(!result.has_failed());
        if result.obstacle.is_some() && self.goals.len() == result.failures.len() {
            self.goals.push(GoalReport {
                text: Self::RUN_CHECK.into(),
                failed_runs: 0,
                first_failure: None,
            });
        }

        for (goal, failure) in
            self.goals.iter_mut().zip(result.failures.into_iter().chain([result.obstacle]))
        {
            goal.failed_runs += u64::from(failure.is_some());
            let known = goal.first_failure.take().into_iter();
            goal.first_failure = known
                .chain(failure)
                .min_by_key(|it| it.missed.event.as_ref().map_or(u64::MAX, |(step, _)| *step));
        }
    }
}

impl Failure {
    /// Returns whether the goal itself was missed. Otherwise, the run has failed for a reason that another goal reports,
    /// and says nothing about this goal.
    pub fn is_judged(&self) -> bool {
        self.missed.event.is_some()
    }

    /// Describes the failure in one line: the seed, the goal and the event.
    pub fn summary(&self) -> String {
        let event = self.missed.event.as_ref().map_or("", |(_, event)| event);
        format!("with seed={} it misses “{}” ({event})", self.script.setup.seed, self.missed.goal)
    }
}
