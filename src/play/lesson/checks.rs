//! Checks a program against an assignment, with every seed. The page, `faultline run` and the grader all use this.

use std::ops::RangeInclusive;

use serde::{Deserialize, Serialize};

use faultline_sim::program::ProgramError;

use super::check_run::CheckRun;
use super::{Card, MissedGoal, Prompt, Task};
use crate::Script;

/// The checks of one program, run incrementally.
pub struct Checks {
    card: Card,
    task: Task,
    /// The runs that have not begun, as offsets to the assignment's own seed.
    remaining: RangeInclusive<u64>,
    running: Option<Box<CheckRun>>,
    /// Whether a run continues after a goal is lost, so that every goal gets a verdict.
    is_thorough: bool,
    /// The results so far.
    pub report: Report,
}

/// The results of the checks.
#[derive(Clone, Debug, PartialEq)]
pub struct Report {
    /// The number of finished runs.
    pub finished: u64,
    /// The number of runs that reached every goal.
    pub passed: u64,
    /// The total number of runs.
    pub total: u64,
    /// One entry for each goal of the assignment.
    pub goals: Vec<GoalReport>,
}

/// The results for one goal.
#[derive(Clone, Debug, PartialEq)]
pub struct GoalReport {
    /// The goal as the learner reads it.
    pub text: String,
    /// The number of runs that missed it.
    pub failures: u64,
    /// The first run that missed the goal.
    pub failure: Option<Failure>,
}

/// The results as a card shows them.
#[derive(Clone, Debug, PartialEq)]
pub struct ChecksView {
    /// The number of finished runs.
    pub finished: u64,
    /// The total number of runs.
    pub total: u64,
    /// For each goal, the number of runs that missed it, and what happened in the first.
    pub failures: Vec<(u64, String)>,
    /// The index of the goal whose failure is explained.
    pub explained: Option<usize>,
}

/// A run that missed a goal.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Failure {
    /// The script that repeats the run, with its seed and program.
    #[serde(with = "crate::jobs::wire::script")]
    pub script: Script,
    /// The goal, and the event that decided it.
    pub missed: MissedGoal,
    /// Whether an invariant was violated, which usually explains the other failures.
    pub is_violation: bool,
    /// The error of a program that had stopped by then.
    pub error: Option<ProgramError>,
}

impl Checks {
    /// Prepares the checks of the program on a card. Returns `None` if the card is not a programming assignment.
    pub fn new(card: &Card) -> Option<Checks> {
        // A design has its own audits.
        if card.script.setup.lab().designer.is_some() {
            return None;
        }
        let Prompt::Try(task @ Task { assignment: Some(_), .. }) = &card.then else { return None };
        let goal =
            |goal: &super::Goal| GoalReport { text: goal.text.clone(), failures: 0, failure: None };
        let goals = task.goals.iter().map(goal).collect();
        Some(Checks {
            card: card.clone(),
            task: task.clone(),
            remaining: 0..=task.seeds,
            running: None,
            is_thorough: true,
            report: Report { finished: 0, passed: 0, total: task.seeds + 1, goals },
        })
    }

    /// Ends each run at its first missed goal, and uses only the seeds at these offsets. The counts of runs stay exact.
    pub fn fail_fast(mut self, offsets: RangeInclusive<u64>) -> Checks {
        (self.report.total, self.remaining, self.is_thorough) =
            (offsets.clone().count() as u64, offsets, false);
        self
    }

    /// Does a small amount of work, and returns whether there is more.
    pub fn advance(&mut self) -> bool {
        let running = self.running.take().map(Ok);
        let mut start =
            || Some(CheckRun::new(&self.card, &self.task, self.remaining.next()?).map(Box::new));
        match running.or_else(&mut start) {
            None => return false,
            Some(Ok(mut run)) => match run.advance(self.is_thorough) {
                Some(failures) => self.report.add(failures),
                None => self.running = Some(run),
            },
            // A run whose setup cannot start counts as finished but not passed.
            Some(Err(_)) => self.report.finished += 1,
        }
        !self.report.is_complete()
    }

    /// Lists the seed offsets of the runs that can be handed to workers.
    pub(super) fn upcoming(&self) -> impl Iterator<Item = u64> {
        self.remaining.clone().filter(|_| self.running.is_none())
    }

    /// Accepts the result of the first upcoming run, which is `None` if it could not start.
    pub(super) fn accept(&mut self, failures: Option<Vec<Option<Failure>>>) {
        self.remaining.next();
        match failures {
            Some(failures) => self.report.add(failures),
            None => self.report.finished += 1,
        }
    }

    /// Continues until a run fails or all have passed, and returns the failure.
    pub fn first_failure(mut self) -> Option<Failure> {
        while self.advance() && self.report.passed == self.report.finished {}
        self.report.main_failure().cloned()
    }
}

impl Report {
    /// Returns whether every run has finished.
    pub fn is_complete(&self) -> bool {
        self.finished == self.total
    }

    /// Returns whether every run has finished and reached every goal.
    pub fn has_passed(&self) -> bool {
        self.passed == self.total
    }

    /// Returns the failure to look at first.
    pub fn main_failure(&self) -> Option<&Failure> {
        self.goals[self.main_goal()?].failure.as_ref()
    }

    /// Returns the results for a card. `watched` is the goal whose failing run is on the stage.
    pub fn view(&self, watched: Option<usize>) -> ChecksView {
        let why = |it: &Failure| {
            let event = it.missed.event.as_ref().map_or("", |(_, event)| event);
            format!("Seed {}, at {event}", it.script.setup.seed)
        };
        let failures = self
            .goals
            .iter()
            .map(|it| (it.failures, it.failure.as_ref().map(why).unwrap_or_default()));
        let explained = watched.or(self.main_goal());
        ChecksView {
            finished: self.finished,
            total: self.total,
            failures: failures.collect(),
            explained,
        }
    }

    fn main_goal(&self) -> Option<usize> {
        let failures = self
            .goals
            .iter()
            .enumerate()
            .filter_map(|(index, it)| Some((index, it.failure.as_ref()?)));
        failures.min_by_key(|(_, failure)| !failure.is_violation).map(|(index, _)| index)
    }

    fn add(&mut self, failures: Vec<Option<Failure>>) {
        self.finished += 1;
        self.passed += u64::from(failures.iter().all(Option::is_none));
        for (goal, failure) in self.goals.iter_mut().zip(failures) {
            goal.failures += u64::from(failure.is_some());
            goal.failure = goal.failure.take().or(failure);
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
