//! One run of an assignment's checks: the script, varied by the seed, followed by the adversary's random faults.

use std::rc::Rc;

use faultline_kit::Run;
use faultline_sim::{Input, Span, StepIndex, Time, Violation};

use super::checks::Failure;
use super::criteria_tracker::CriteriaTracker;
use super::judge::latest_goal_deadline;
use super::variation::apply_variations;
use super::{Assignment, Card, Criterion, MissedGoal, Task};
use crate::headline::headline;
use crate::runner::{self, PlaybackEvent};
use crate::script::{Line, ScriptError, Trigger};
use crate::script_runner::{ProblemKind, ScriptRunner};
use crate::search::{Adversary, Attack};
use crate::words::format_clock;
use crate::{STEPS_MAX, Script};

/// How long a run lasts if the task has no time limit and none of its goals has a later deadline.
const DEFAULT_DURATION: Span = Span::from_secs(60);
/// Maximum number of events, script lines or adversary actions that one call of [`CheckRun::advance`] processes.
const TURNS_PER_SLICE: usize = 100;
/// Mean time between two actions of the adversary.
const ADVERSARY_INTERVAL: Span = Span::from_ms(60);

pub struct CheckRun {
    task: Task,
    run: Box<dyn Run>,
    runner: ScriptRunner,
    /// The script so far, including the adversary's actions.
    script: Script,
    /// The simulated time at which evaluation of the goals starts.
    goals_start_at: Time,
    ends_at: Time,
    tracker: Option<CriteriaTracker>,
    /// The adversary and, once it has started, the time at which its attack ends.
    adversary: Option<(Adversary, Option<Time>)>,
    failures: Vec<Option<Failure>>,
}

impl CheckRun {
    /// Prepares a run with the assignment's seed plus `offset`. Offset 0 plays the script unchanged, without variations
    /// or an adversary.
    pub fn new(card: &Card, task: &Task, offset: u64) -> Result<CheckRun, ScriptError> {
        let mut task = task.clone();
        let assignment = task.assignment.take().unwrap_or_default();
        task.meanwhile.setup.seed += offset;
        if offset > 0 {
            task = apply_variations(task, &assignment.variations);
        }
        let script = task.meanwhile.clone();
        let run = runner::start_run(&script)?;
        let after = |time: Time, line: &Line| match line.trigger {
            Trigger::At(at) => time.max(at),
            Trigger::After(span) => time + span,
            _ => time,
        };
        let begin = script.lines.iter().take(card.script.lines.len() - 1).fold(Time::ZERO, after);
        let default_end =
            (begin + DEFAULT_DURATION).max(latest_goal_deadline(&task).unwrap_or_default());
        let adversary = assignment.adversary.filter(|_| offset > 0).map(|time| {
            let attack = Attack { time, pace: ADVERSARY_INTERVAL, wipe: false };
            let mut adversary = Adversary::new(&script.setup, script.setup.seed, attack);
            adversary.spares_clients = true;
            (adversary, None)
        });
        Ok(CheckRun {
            runner: ScriptRunner::new(Rc::new(script.clone()), run.as_ref()),
            ends_at: task.time.map_or(default_end, |limit| begin + limit),
            failures: vec![None; task.goals.len()],
            task: Task { assignment: Some(assignment), ..task },
            tracker: None,
            run,
            script,
            goals_start_at: begin,
            adversary,
        })
    }

    /// Does one slice of work. Once the run is over, returns each goal's failure, or `None` for a goal that has not
    /// failed.
    pub fn advance(&mut self, judges_every_goal: bool) -> Option<Vec<Option<Failure>>> {
        for _ in 0..TURNS_PER_SLICE {
            let has_failed = self.failures.iter().any(Option::is_some);
            let open_goal = self.undecided_goals().next();
            let is_over = match open_goal {
                Some(_) if has_failed && !judges_every_goal => true,
                Some(_) => {
                    self.advance_script();
                    false
                }
                None => has_failed || !self.advance_adversary(),
            };
            if is_over {
                return Some(std::mem::take(&mut self.failures));
            }
        }
        None
    }

    fn assignment(&self) -> &Assignment {
        self.task.assignment.as_ref().expect("it was set at the start")
    }

    /// Returns the indexes of the goals that are neither reached nor missed.
    fn undecided_goals(&self) -> impl Iterator<Item = usize> {
        let is_reached = |index: usize| {
            self.tracker.as_ref().is_some_and(|it| it.statuses()[index].reached_at.is_some())
        };
        (0..self.failures.len())
            .filter(move |index| self.failures[*index].is_none() && !is_reached(*index))
    }

    /// Processes the next event or script line, and records the goals that fail as a result.
    fn advance_script(&mut self) {
        let run = self.run.as_mut();
        // Stop at the goals' latest deadline, so that the clock does not jump past it when no event is due.
        let until = match latest_goal_deadline(&self.task).filter(|deadline| run.now() < *deadline)
        {
            _ if self.tracker.is_none() => self.goals_start_at,
            Some(deadline) => deadline.min(self.ends_at),
            None => self.ends_at,
        };
        let turn =
            runner::process_next_due(run, Some(&mut self.runner), until, runner::Recording::Full);
        let is_quiet = matches!(turn, PlaybackEvent::Idle | PlaybackEvent::Stop);
        match (&turn, &mut self.tracker) {
            (PlaybackEvent::Step { step, .. }, Some(watch)) => watch.observe(step, run),
            (_, Some(watch)) => watch.update_statuses(run.now()),
            (_, None) if is_quiet => {
                let mut watch =
                    CriteriaTracker::new(self.task.goals.iter().map(|goal| &goal.proof), run);
                watch.start_counting();
                self.tracker = Some(watch);
            }
            (_, None) => {}
        }
        let is_out_of_time = is_quiet && run.now() >= self.ends_at;
        let obstacle = match turn {
            PlaybackEvent::Problem(it)
                if it.kind == ProblemKind::Refused && !self.assignment().allows_skipped_faults =>
            {
                Some(format!("a scripted fault could not happen: {}", it.message))
            }
            _ if self.run.next_step() >= STEPS_MAX => Some("the run has too many events".into()),
            _ => None,
        };
        for index in self.undecided_goals().collect::<Vec<_>>() {
            let is_lost =
                self.tracker.as_ref().is_some_and(|watch| watch.statuses()[index].has_failed);
            if is_lost || is_out_of_time || obstacle.is_some() {
                self.record_failure(index, obstacle.clone());
            }
        }
        if self.undecided_goals().next().is_none() {
            self.fail_if_trigger_pending();
        }
    }

    /// Fails a run that has reached its goals although a scripted fault has not been injected yet, because the fault's
    /// `when` condition has not become true.
    fn fail_if_trigger_pending(&mut self) {
        let waiting =
            self.runner.next_line().filter(|line| matches!(line.trigger, Trigger::When(_)));
        if let Some(line) = waiting.filter(|_| !self.assignment().allows_skipped_faults)
            && self.failures.iter().all(Option::is_none)
        {
            self.record_failure(
                0,
                Some(format!("a scripted fault could not happen: `{line}` never applied")),
            );
        }
    }

    /// Lets the adversary take one action. Returns whether the attack should continue.
    fn advance_adversary(&mut self) -> bool {
        let duration = self.assignment().adversary.unwrap_or_default();
        let Some((adversary, end)) = &mut self.adversary else { return false };
        let run = self.run.as_mut();
        let (end, known) = (*end.get_or_insert(run.now() + duration), run.violations().len());
        let time = run.now() + adversary.next_delay();
        while run.next_at().is_some_and(|next| next <= time) && run.violations().len() == known {
            run.skip();
        }
        if run.violations().len() == known {
            run.wait_until(time);
            if let Some(input) = adversary
                .choose_action(run)
                .filter(|it| is_allowed_fault(it) && run.apply(it).is_ok())
            {
                self.script.lines.push(Line {
                    number: 0,
                    trigger: Trigger::At(time),
                    act: input.into(),
                });
            }
        }
        let covers = |goal: &super::Goal| {
            run.violations()[known..].iter().any(|it| goal.proof.is_failed_by(it))
        };
        if let Some(index) = self.task.goals.iter().position(covers) {
            self.record_failure(index, None);
        }
        time < end && self.run.next_step() < STEPS_MAX
    }

    fn record_failure(&mut self, index: usize, obstacle: Option<String>) {
        let (run, goal) = (self.run.as_ref(), &self.task.goals[index]);
        let violation =
            run.violations().iter().find(|violation| goal.proof.is_failed_by(violation));
        let (step, time, why): (StepIndex, _, _) = match (violation, obstacle) {
            (Some(violation), _) => (violation.step, violation.time, violation.why.clone()),
            (None, why) => {
                let why =
                    why.unwrap_or_else(|| headline(self.script.setup.lab(), &run.scene()).text);
                (run.next_step().saturating_sub(1), run.now(), why)
            }
        };
        let event = Some((step, format!("{}: {why}", format_clock(time))));
        self.failures[index] = Some(Failure {
            script: self.script.clone(),
            missed: MissedGoal { goal: goal.text.clone(), event, reason: None },
            is_violation: violation.is_some(),
            error: run.program().and_then(|it| it.nodes.into_iter().find_map(|node| node.error)),
        });
    }
}

impl Criterion {
    /// Returns whether a violation fails this criterion.
    pub(super) fn is_failed_by(&self, violation: &Violation) -> bool {
        match self {
            Criterion::Unviolated(_) => true,
            Criterion::Upheld(invariants, _) => invariants.contains(&violation.invariant),
            _ => false,
        }
    }
}

/// Returns whether the adversary may use this input. Every program must tolerate crashes and an unreliable network, but
/// not clock errors, lost disks or commands.
fn is_allowed_fault(input: &Input) -> bool {
    use Input::{Crash, Cut, Heal, HealAll, Link, Partition, Restart};
    input.message().is_some()
        || matches!(
            input,
            Crash(_) | Restart(_) | Cut(..) | Heal(..) | HealAll | Partition(_) | Link(..)
        )
}
