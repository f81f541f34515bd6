//! Tests whether a sequence of actions reaches a task's goals, both with the task's own seed and with other seeds.

use std::collections::VecDeque;

use faultline_play::{Halt, Session};
use faultline_sim::{Span, Time};

use super::judge::{Attempt, action_filter, latest_goal_deadline, open_session};
use crate::lesson::{Card, MissedGoal, Prompt, SeedsView, SolutionStep, Task};

/// How long to run after the last action, unless the task has a time limit.
const SETTLE_TIME: Span = Span::from_secs(60);

/// Interval between checks of the goals.
const CHECK_INTERVAL: Span = Span::from_ms(100);

/// Number of checks per slice of work, before yielding to the caller.
const CHECKS_PER_SLICE: u64 = 10;

/// A line number and an error message.
pub type LineError = (usize, String);

/// The predicted result of a sequence of actions, if no further action is performed.
pub struct Forecast {
    pub is_solved: bool,
    /// A time just after the verdict.
    pub until: Time,
    /// The times of the script's actions up to the verdict.
    pub scripted_times: Vec<Time>,
}

/// One run of a sequence of actions against a task, advanced in slices.
pub struct TaskTrial {
    session: Session,
    attempt: Attempt,
    pending_actions: VecDeque<SolutionStep>,
    /// The time of the next action. Once all actions have been performed, this is the time at which the trial ends.
    next_due_at: Time,
    settle_time: Span,
}

impl TaskTrial {
    pub fn new(card: &Card, task: &Task, actions: &[SolutionStep]) -> Result<TaskTrial, LineError> {
        let mut session = open_session(card, None).map_err(|why| (card.line, why))?;
        let attempt = Attempt::begin(task, &mut session);
        session.forbid(action_filter(task));

        let named = latest_goal_deadline(task).unwrap_or_default().since(session.clock());
        let settle = task.time.unwrap_or(SETTLE_TIME.max(named + CHECK_INTERVAL));
        let next_due_at = session.clock() + actions.first().map_or(settle, |action| action.after);
        Ok(TaskTrial {
            session,
            attempt,
            pending_actions: actions.iter().cloned().collect(),
            next_due_at,
            settle_time: settle,
        })
    }

    /// Does one slice of work. Returns whether the goals are reached, or `None` while that is undecided.
    pub fn advance(&mut self) -> Result<Option<bool>, LineError> {
        if self.attempt.advance_audits() {
            return Ok(None);
        }

        for _ in 0..CHECKS_PER_SLICE {
            while self.session.clock() >= self.next_due_at
                && let Some(action) = self.pending_actions.pop_front()
            {
                self.session.act_from_text(&action.words).map_err(|why| (action.line, why.0))?;
                self.next_due_at = self.next_due_at
                    + self.pending_actions.front().map_or(self.settle_time, |next| next.after);
            }

            let now = self.session.clock();
            if now >= self.next_due_at {
                return Ok(Some(false));
            }

            let halt = self
                .session
                .play_for(CHECK_INTERVAL.min(self.next_due_at.since(now)), u64::MAX)
                .halt;
            if self.pending_actions.is_empty() {
                self.attempt.process_new_steps(&self.session);
            }

            if self.attempt.has_reached_all_goals()
                || self.attempt.has_failed_goal()
                || halt == Halt::Full
            {
                return Ok(Some(self.attempt.has_reached_all_goals()));
            }
        }
        Ok(None)
    }

    /// Plays until a learner could get a verdict. Returns `None` if an action is rejected.
    pub fn forecast(mut self) -> Option<Forecast> {
        // A goal with a long duration may be due later than a trial usually ends.
        self.settle_time = self.settle_time.max(self.attempt.timeout() + CHECK_INTERVAL);

        loop {
            let reached = self.advance().ok()?;
            let is_late = self.attempt.exceeded_limits(&self.session).1
                || self.pending_actions.is_empty() && self.attempt.is_overdue(&self.session);
            if reached.is_some() || is_late {
                let scripted = self.session.inputs().filter(|it| it.is_scripted());
                return Some(Forecast {
                    is_solved: reached == Some(true),
                    until: self.session.clock() + CHECK_INTERVAL,
                    scripted_times: scripted.map(|it| it.time).collect(),
                });
            }
        }
    }

    /// Returns the run and the missed goal. The run is positioned at the event that decided that goal.
    fn into_failure(mut self) -> (Session, Option<MissedGoal>) {
        let missed = self.attempt.missed_goal(&self.session);
        if let Some(MissedGoal { event: Some((step, _)), .. }) = missed {
            self.session.seek_step(step + 1);
        }
        (self.session, missed)
    }
}

/// Returns whether these actions reach a task's goals with each of the task's seeds.
pub(crate) fn reaches_goals(
    card: &Card,
    task: &Task,
    actions: &[SolutionStep],
) -> Result<bool, LineError> {
    let mut trial = TaskTrial::new(card, task, actions)?;
    let reached = loop {
        if let Some(reached) = trial.advance()? {
            break reached;
        }
    };

    // Test the other seeds with resolved actions, as for a learner: `crash leader` becomes a crash of the node that
    // led in the first run.
    let mut seed_test = SeedTest::new(task, trial.attempt.learner_actions(&trial.session));
    while reached && !seed_test.is_over() && seed_test.first_failed_seed.is_none() {
        seed_test.advance(card);
    }
    match seed_test.skip_reason {
        Some(refused) => Err(refused),
        None => Ok(reached && seed_test.passed_seeds == seed_test.total_seeds),
    }
}

/// Returns a copy of the card with its seed increased by `offset`.
fn with_seed_offset(card: &Card, offset: u64) -> Card {
    let mut card = card.clone();
    card.script.setup.seed += offset;
    if let Prompt::Try(task) = &mut card.prompt {
        task.background_script.setup.seed += offset;
    }
    card
}

/// Tests a learner's actions with each of a task's other seeds. It continues after a failure, because each seed earns a
/// point.
pub struct SeedTest {
    pub actions: Vec<SolutionStep>,
    pub tested_seeds: u64,
    pub passed_seeds: u64,
    pub total_seeds: u64,
    current_trial: Option<TaskTrial>,
    /// Whether the next seed failed on a worker, and is being replayed locally so that its run can be shown.
    is_replaying_failed_seed: bool,
    /// The error for a seed that was skipped because its run never reaches the start of the task.
    skip_reason: Option<LineError>,
    /// The offset of the first seed that has failed.
    first_failed_seed: Option<u64>,
    /// The run of that seed, kept until it is shown.
    pub failed_run: Option<Session>,
    pub failure_was_shown: bool,
    /// The goal that the failed run missed.
    missed_goal: Option<MissedGoal>,
    pub missed_line: Option<usize>,
}

impl SeedTest {
    pub fn new(task: &Task, actions: Vec<SolutionStep>) -> SeedTest {
        SeedTest {
            actions,
            tested_seeds: 0,
            passed_seeds: 0,
            total_seeds: task.seeds,
            current_trial: None,
            is_replaying_failed_seed: false,
            skip_reason: None,
            first_failed_seed: None,
            failed_run: None,
            failure_was_shown: false,
            missed_goal: None,
            missed_line: None,
        }
    }

    pub fn is_over(&self) -> bool {
        self.tested_seeds == self.total_seeds
    }

    /// Lists the offsets of the seeds that can be handed to workers.
    pub(crate) fn upcoming_seed_offsets(&self) -> impl Iterator<Item = u64> {
        (self.tested_seeds + 1..=self.total_seeds).filter(|_| !self.is_replaying_failed_seed)
    }

    /// Accepts the result of the first upcoming seed.
    pub(crate) fn accept_seed_result(&mut self, has_passed: bool) {
        self.current_trial = None;
        if has_passed || self.first_failed_seed.is_some() {
            self.count_seed(has_passed);
        } else {
            self.is_replaying_failed_seed = true;
        }
    }

    fn count_seed(&mut self, has_passed: bool) {
        self.is_replaying_failed_seed = false;
        self.tested_seeds += 1;
        self.passed_seeds += u64::from(has_passed);
    }

    pub fn view(&self) -> SeedsView {
        SeedsView {
            tested: self.tested_seeds,
            of: self.total_seeds,
            first_failed: self.first_failed_seed.filter(|_| self.is_over()),
            missed: self.missed_goal.clone(),
        }
    }

    /// Does one slice of work.
    pub fn advance(&mut self, card: &Card) {
        if self.is_over() {
            return;
        }

        let card = with_seed_offset(card, self.tested_seeds + 1);
        let Prompt::Try(task) = &card.prompt else { return };

        // Drop the action limit. The limit was already checked in the original attempt, where inputs applied together
        // counted as one action.
        let task = Task { acts: None, ..task.clone() };
        let trial = match self.current_trial.take() {
            Some(trial) => Ok(trial),
            None => TaskTrial::new(&card, &task, &self.actions),
        };

        let mut trial = match trial {
            Ok(trial) => trial,
            // The task cannot start with this seed. That is a mistake in the lesson, not the learner's mistake, so the
            // seed counts as passed.
            Err((line, why)) => {
                let seed = card.script.setup.seed;
                self.skip_reason =
                    Some((line, format!("with seed={seed}, which `seeds` also tests: {why}")));
                return self.count_seed(true);
            }
        };

        match trial.advance() {
            Ok(Some(true)) => self.count_seed(true),
            Ok(None) => self.current_trial = Some(trial),
            // An action that is rejected with this seed also counts as a failure.
            Ok(Some(false)) | Err(_) if self.first_failed_seed.is_some() => self.count_seed(false),
            Ok(Some(false)) | Err(_) => {
                self.count_seed(false);
                self.first_failed_seed = Some(self.tested_seeds);
                self.missed_line = trial.attempt.first_missed().map(|(goal, _)| goal.line);
                let (run, missed) = trial.into_failure();
                self.failed_run = Some(run);
                self.missed_goal = missed;
            }
        }
    }
}
