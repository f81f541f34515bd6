//! One run of an assignment's checks: either the script, varied by the seed and followed by the adversary, or a random
//! schedule of the script's faults.

use std::rc::Rc;

use faultline_kit::Run;
use faultline_play::analysis::search::{Adversary, Attack};
use faultline_play::explain::headline::CheckedHeadline;
use faultline_play::script::run as runner;
use faultline_play::script::run::PlaybackEvent;
use faultline_play::script::runner::ScriptRunner;
use faultline_play::script::{Condition, Line, ScriptError, Trigger};
use faultline_play::{ProblemKind, STEPS_MAX, Script};
use faultline_sim::{Cause, Input, Span, StepIndex, Time, Violation, tr};
use serde::{Deserialize, Serialize};

use super::checks::{CheckReport, Failure};
use super::random_faults::RandomFaults;
use super::variation::apply_variations;
use crate::lesson::judging::criteria_tracker::CriteriaTracker;
use crate::lesson::judging::judge::latest_goal_deadline;
use crate::lesson::judging::reason::timed_event;
use crate::lesson::{Assignment, Card, Criterion, MissedGoal, Task};

/// How long a run lasts if the task has no time limit and none of its goals has a later deadline.
pub(crate) const DEFAULT_DURATION: Span = Span::from_secs(60);
/// Maximum number of events, script lines or adversary actions that one call of [`CheckRun::advance`] processes.
const TURNS_PER_SLICE: usize = 100;
/// Mean time between two actions of the adversary.
const ADVERSARY_INTERVAL: Span = Span::from_ms(60);

/// Number of scripted actions at one instant beyond which a run is considered stuck. A program can make two `every`
/// lines trigger each other forever.
const ACTIONS_PER_INSTANT_MAX: usize = 200;

/// Why a goal's condition is false.
#[derive(Clone)]
struct Reason {
    condition: Condition,
    text: String,
    /// The time from which the goal is missed, and the last step before that is certain.
    missed_at: (Time, StepIndex),
    /// The time since which the condition has been false.
    false_since: Time,
}

impl Reason {
    /// Returns whether this only repeats an earlier reason, or the condition has been false ever since.
    fn repeats(&self, earlier: &Reason) -> bool {
        self.text == earlier.text
            || self.condition == earlier.condition && self.false_since == earlier.false_since
    }
}

/// The result of one run.
#[derive(Default, Serialize, Deserialize)]
pub struct RunResult {
    /// For each goal, its failure, or `None` if it has not failed.
    pub failures: Vec<Option<Failure>>,
    /// The first reason why the run as a whole does not count, such as a fault that could not be injected.
    pub obstacle: Option<Failure>,
    /// Whether the run was ended because the program exceeded a limit of work, memory or events.
    pub has_exceeded_limit: bool,
}

impl RunResult {
    pub fn has_failed(&self) -> bool {
        self.obstacle.is_some() || self.failures.iter().any(Option::is_some)
    }
}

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
    /// The schedule that replaces the script, in most runs of an assignment with a recovery time.
    random_faults: Option<RandomFaults>,
    /// The adversary and, once it has started, the time at which its attack ends.
    adversary: Option<(Adversary, Option<Time>)>,
    /// For each goal, the lab's reason why it was unmet before the latest event. A goal's failure shows only when time
    /// has passed, and the event that shows it may already have removed the reason.
    reasons: Vec<Option<Reason>>,
    /// The reasons that the failures of this run have given.
    reported_reasons: Vec<Reason>,
    /// The time of the latest scripted action, and the number of actions at that time.
    actions_at: (Time, usize),
    result: RunResult,
}

impl CheckRun {
    /// Prepares a run with the assignment's seed plus `offset`. Offset 0 plays the script unchanged, without variations
    /// or an adversary.
    pub fn new(card: &Card, task: &Task, offset: u64) -> Result<CheckRun, ScriptError> {
        let mut task = task.clone();
        let assignment = task.assignment.take().unwrap_or_default();
        task.background_script.setup.seed += offset;

        let recovery = assignment.recovery.filter(|it| it.applies_to(offset));
        let is_varied = offset > 0 && recovery.is_none();
        if is_varied {
            task = apply_variations(task, &assignment);
        }

        let after = |time: Time, line: &Line| match line.trigger {
            Trigger::At(at) => time.max(at),
            Trigger::After(span) => time + span,
            _ => time,
        };

        let kept = card.script.lines.len() - 1;
        let begin = task.background_script.lines.iter().take(kept).fold(Time::ZERO, after);
        let random_faults = recovery.map(|recovery| {
            RandomFaults::replace_script(
                &mut task,
                &assignment.variations,
                (kept, begin),
                recovery,
                offset,
            )
        });

        let script = task.background_script.clone();
        let run = runner::start_run(&script)?;
        let default_end =
            (begin + DEFAULT_DURATION).max(latest_goal_deadline(&task).unwrap_or_default());
        let adversary = if is_varied {
            assignment.adversary.map(|time| {
                let attack = Attack { time, pace: ADVERSARY_INTERVAL, wipe: false };
                let mut adversary = Adversary::new(&script.setup, script.setup.seed, attack);
                adversary.spares_clients = true;
                (adversary, None)
            })
        } else {
            None
        };

        Ok(CheckRun {
            runner: ScriptRunner::new(Rc::new(script.clone()), run.as_ref()),
            ends_at: task.time.map_or(default_end, |limit| begin + limit),
            result: RunResult { failures: vec![None; task.goals.len()], ..RunResult::default() },
            reasons: vec![None; task.goals.len()],
            reported_reasons: Vec::new(),
            actions_at: (Time::ZERO, 0),
            task: Task { assignment: Some(assignment), ..task },
            tracker: None,
            random_faults,
            run,
            script,
            goals_start_at: begin,
            adversary,
        })
    }

    /// Does one slice of work. Once the run is over, returns its result.
    pub fn advance(&mut self, judges_every_goal: bool) -> Option<RunResult> {
        for _ in 0..TURNS_PER_SLICE {
            let has_failed = self.result.has_failed();
            let is_stuck = self.actions_at.1 > ACTIONS_PER_INSTANT_MAX;
            self.result.has_exceeded_limit |=
                has_failed && (is_stuck || self.run.holds("within-limits") == Some(false));

            let open_goal = self.undecided_goals().next();
            let is_over = match open_goal {
                Some(_) if has_failed && !judges_every_goal => true,
                Some(_) if self.result.has_exceeded_limit => {
                    self.withhold_judgement(self.undecided_goals().collect());
                    true
                }
                Some(_) => {
                    self.advance_script();
                    false
                }
                None => has_failed || !self.advance_adversary(),
            };

            if is_over {
                return Some(std::mem::take(&mut self.result));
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
        (0..self.task.goals.len())
            .filter(move |index| self.result.failures[*index].is_none() && !is_reached(*index))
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

        let next_fault = self.random_faults.as_ref().and_then(RandomFaults::next_time);
        let until = until.min(next_fault.unwrap_or(until));
        let turn =
            runner::process_next_due(run, Some(&mut self.runner), until, runner::Recording::Full);
        let is_quiet = matches!(turn, PlaybackEvent::Idle | PlaybackEvent::Stop);
        match (&turn, &mut self.tracker) {
            (PlaybackEvent::Step { step, .. }, Some(watch)) => {
                watch.observe(step, run);
                self.random_faults.iter_mut().for_each(|it| it.observe(step));
            }
            (_, Some(watch)) => watch.update_statuses(run.now()),
            (_, None) if is_quiet => {
                let mut watch = CriteriaTracker::new(
                    self.task.goals.iter().map(|goal| &goal.criterion),
                    self.script.setup.lab(),
                    run,
                );
                watch.start_counting();
                self.tracker = Some(watch);
            }
            (_, None) => {}
        }

        if let PlaybackEvent::Step { step, .. } = &turn
            && matches!(step.cause, Cause::Input { .. })
        {
            let (time, count) = self.actions_at;
            self.actions_at = (step.time, if time == step.time { count + 1 } else { 1 });
        }

        // Overlapping faults make some inputs redundant, and the run refuses those.
        if let Some(input) = self.random_faults.as_mut().and_then(|it| it.take_due(run, is_quiet))
            && let Ok(step) = run.apply(&input)
        {
            let trigger =
                if is_quiet { Trigger::At(step.time) } else { Trigger::Before(step.index) };
            self.script.lines.push(Line { number: 0, trigger, act: input.into() });
            self.tracker.iter_mut().for_each(|it| it.observe(&step, run));
        }

        let is_out_of_time = is_quiet && run.now() >= self.ends_at;
        if let PlaybackEvent::Problem(it) = turn
            && it.kind == ProblemKind::Refused
            && !self.assignment().allows_skipped_faults
        {
            self.record_obstacle(&tr!(
                "a scripted fault could not happen: {reason}",
                reason = it.message
            ));
        }

        for index in self.undecided_goals().collect::<Vec<_>>() {
            let is_lost =
                self.tracker.as_ref().is_some_and(|watch| watch.statuses()[index].has_failed);
            if is_lost || is_out_of_time {
                self.record_failure(index);
            } else {
                self.reasons[index] = self.current_reason(index);
            }
        }

        if self.undecided_goals().next().is_none() {
            self.fail_if_nobody_served();
            self.fail_if_trigger_pending();
        } else if self.run.next_step() >= STEPS_MAX {
            self.record_obstacle(tr!("the run has too many events"));
            self.result.has_exceeded_limit = true;
        }
    }

    /// Fails a run in which the program has done nothing useful. Only violations keep their own verdict.
    fn fail_if_nobody_served(&mut self) {
        // A random schedule may give the program nothing to do.
        if self.random_faults.is_some() || !self.task.has_served_nobody(self.run.as_ref()) {
            return;
        }

        let failures = &self.result.failures;
        let is_violated =
            |index: &usize| failures[*index].as_ref().is_some_and(|it| it.is_violation);
        let (violated, others): (Vec<usize>, Vec<usize>) =
            (0..failures.len()).partition(is_violated);
        self.result.obstacle = None;

        if violated.is_empty() {
            let why = self.explanation("why-unserved", &[]);
            let why = why.as_deref().unwrap_or(tr!("the program has not done its job even once"));
            self.record_obstacle(&tr!("{why}, so the program earns no points"));
        }
        self.withhold_judgement(others);
    }

    /// Fails a run that has reached its goals although a scripted fault has not been injected yet, because the fault's
    /// `when` condition has not become true.
    fn fail_if_trigger_pending(&mut self) {
        let waiting =
            self.runner.next_line().filter(|line| matches!(line.trigger, Trigger::When(_)));
        if let Some(line) = waiting
            && !self.assignment().allows_skipped_faults
            && !self.result.has_failed()
        {
            self.record_obstacle(&tr!("a scripted fault could not happen: `{line}` never applied"));
        }
    }

    /// Lets the adversary take one action. Returns whether the attack should continue.
    fn advance_adversary(&mut self) -> bool {
        let duration = self.assignment().adversary.unwrap_or_default();
        let Some((adversary, end)) = &mut self.adversary else { return false };

        let run = self.run.as_mut();
        let end = *end.get_or_insert(run.now() + duration);
        let known = run.violations().len();
        let time = run.now() + adversary.next_delay();

        // The script's `every` lines stay in force, as they do when the run is replayed.
        let has_every_lines =
            self.script.lines.iter().any(|it| matches!(it.trigger, Trigger::Every(_)));
        while run.violations().len() == known {
            let has_advanced = if has_every_lines {
                let turn = runner::process_next_due(
                    run,
                    Some(&mut self.runner),
                    time,
                    runner::Recording::Full,
                );
                !matches!(turn, PlaybackEvent::Idle | PlaybackEvent::Stop)
            } else {
                run.next_at().is_some_and(|next| next <= time) && run.skip()
            };

            if !has_advanced {
                break;
            }
        }

        if run.violations().len() == known {
            run.wait_until(time);
            if let Some(input) = adversary.choose_action(run).filter(is_allowed_fault)
                && let Ok(step) = run.apply(&input)
            {
                self.runner.observe(Some(&step), run);
                self.script.lines.push(Line {
                    number: 0,
                    trigger: Trigger::At(time),
                    act: input.into(),
                });
            }
        }

        let covers = |goal: &crate::lesson::Goal| {
            run.violations()[known..].iter().any(|it| goal.criterion.is_failed_by(it))
        };
        if let Some(index) = self.task.goals.iter().position(covers) {
            self.record_failure(index);
        }
        time < end && self.run.next_step() < STEPS_MAX
    }

    fn record_failure(&mut self, index: usize) {
        let goal = &self.task.goals[index];
        let violation = self.run.violations().iter().find(|it| goal.criterion.is_failed_by(it));
        let is_violation = violation.is_some();
        let follows_violation = self.result.failures.iter().flatten().any(|it| it.is_violation);
        let event = match violation {
            Some(it) => Some((it.step, timed_event(it.time, &it.why.to_string()))),
            // What happens after a violation, such as a program error, is probably its consequence.
            None if follows_violation => None,
            None => self.explain_once(index),
        };

        let failure = self.failure(&self.task.goals[index].text, event);
        self.result.failures[index] = Some(Failure { is_violation, ..failure });
    }

    /// Returns when and why a goal has failed, or `None` if another goal of this run has failed for the same reason. The
    /// headline stands in for a reason that the lab does not give.
    fn explain_once(&mut self, index: usize) -> Option<(StepIndex, String)> {
        let Some(reason) = self.reasons[index].take().or_else(|| self.current_reason(index)) else {
            let headline =
                CheckedHeadline::of(self.script.setup.lab(), &*self.run, &self.run.scene());
            return Some(self.current_event(&headline.sentence.text));
        };
        if self.reported_reasons.iter().any(|earlier| reason.repeats(earlier)) {
            return None;
        }

        let (time, step) = reason.missed_at;
        let event = (step, timed_event(time, &reason.text));
        self.reported_reasons.push(reason);
        Some(event)
    }

    /// Returns why a goal's condition is false now. Returns `None` if the goal cannot fail at the next event.
    fn current_reason(&self, index: usize) -> Option<Reason> {
        let (condition, deadline) = match &self.task.goals[index].criterion {
            Criterion::Holds(condition, _) => (condition, self.ends_at),
            Criterion::During(condition, begin, _) => (condition, self.ends_at.min(*begin)),
            _ => return None,
        };

        let status = &self.tracker.as_ref()?.statuses()[index];
        if status.holds || self.run.next_at().is_some_and(|next| next < deadline) {
            return None;
        }

        Some(Reason {
            text: self.explanation("why-unmet", &[condition.to_string().into()])?,
            condition: condition.clone(),
            missed_at: (deadline.max(status.changed_at), self.run.next_step().saturating_sub(1)),
            false_since: status.changed_at,
        })
    }

    /// Returns the text of one of the lab's readings that explain a program's failure to its author.
    fn explanation(&self, name: &str, arguments: &[faultline_sim::Fact]) -> Option<String> {
        let reading = self.run.readings().iter().find(|it| it.name == name)?;
        Some(self.run.read(reading, arguments)?.text()?.into())
    }

    fn record_obstacle(&mut self, why: &str) {
        if self.result.obstacle.is_none() {
            self.result.obstacle =
                Some(self.failure(CheckReport::RUN_CHECK, Some(self.current_event(why))));
        }
    }

    /// Marks goals as not reached without blaming them, because the run has failed for another reason.
    fn withhold_judgement(&mut self, goals: Vec<usize>) {
        for index in goals {
            self.result.failures[index] = Some(self.failure(&self.task.goals[index].text, None));
        }
    }

    fn current_event(&self, why: &str) -> (StepIndex, String) {
        (self.run.next_step().saturating_sub(1), timed_event(self.run.now(), why))
    }

    fn failure(&self, goal: &str, event: Option<(StepIndex, String)>) -> Failure {
        Failure {
            script: self.script.clone(),
            missed: MissedGoal { goal: goal.into(), event, reason: None },
            is_violation: false,
            error: self
                .run
                .program()
                .and_then(|it| it.nodes.into_iter().find_map(|node| node.error)),
        }
    }
}

impl Criterion {
    /// Returns whether a violation fails this criterion.
    pub(crate) fn is_failed_by(&self, violation: &Violation) -> bool {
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
