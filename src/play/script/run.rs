//! Plays a script from start to end, non-interactively.

use std::rc::Rc;

use faultline_kit::{Lab, Run};
use faultline_sim::{Input, Reading, Scene, Span, Step, StepIndex, Time, Violation};

use super::runner::{Problem, ProblemKind, ScriptEffect, ScriptRunner};
use super::{Script, ScriptError, Trigger};

/// Limits on how far a script is played.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// Maximum number of steps. The default allows ten minutes at 1,000 requests per second.
    pub steps: StepIndex,
    /// How long the run continues after its last line, if the script has no `stop`.
    pub settle: Span,
    /// How long a line waits for its condition. A recorded position, `@N`, has no time limit.
    pub wait: Span,
}

impl Default for Limits {
    fn default() -> Limits {
        Limits { steps: 10_000_000, settle: Span::from_secs(10), wait: Span::from_secs(300) }
    }
}

/// The result of playing a script.
pub struct ScriptOutcome {
    /// The number of steps taken.
    pub steps: StepIndex,
    /// The simulated time at the end.
    pub time: Time,
    /// The digest of all steps, as 16 hexadecimal digits.
    pub digest: String,
    /// The first violation of each violated invariant.
    pub violations: Vec<Violation>,
    /// Failed expectations and other problems, in order.
    pub problems: Vec<Problem>,
    /// Lines that ran later than written, in order. These are warnings; a late `expect` is a problem.
    pub late: Vec<Problem>,
    /// Each applicable goal of the lab, and whether it held at the end.
    pub goals: Vec<(&'static str, bool)>,
    /// The run in its final state.
    pub run: Box<dyn Run>,
}

impl ScriptOutcome {
    /// Returns the scene at the end of the run.
    pub fn scene(&self) -> Scene {
        self.run.scene()
    }

    /// Returns whether the script ran without problems and without invariant violations.
    pub fn is_success(&self) -> bool {
        self.problems.is_empty() && self.violations.is_empty()
    }

    /// Returns whether the goal with this name held at the end.
    pub fn holds(&self, goal: &str) -> bool {
        self.goals.iter().any(|(name, holds)| *name == goal && *holds)
    }

    /// Returns whether the invariant with this name was violated.
    pub fn has_broken(&self, invariant: &str) -> bool {
        self.violations.iter().any(|violation| violation.invariant == invariant)
    }
}

/// Plays a script to its end as fast as possible. Fails if the setup is invalid.
pub fn run_script(script: &Script, limits: Limits) -> Result<ScriptOutcome, ScriptError> {
    play_to_end(script, limits, None)
}

/// Plays a script to its end. After each step, calls `observer` with that step and the run.
pub fn watch_script(
    script: &Script,
    limits: Limits,
    observer: &mut dyn FnMut(&Step, &dyn Run),
) -> Result<ScriptOutcome, ScriptError> {
    play_to_end(script, limits, Some(observer))
}

type Observer<'a> = Option<&'a mut dyn FnMut(&Step, &dyn Run)>;

fn play_to_end(
    script: &Script,
    limits: Limits,
    mut observer: Observer<'_>,
) -> Result<ScriptOutcome, ScriptError> {
    let mut player = ScriptPlayer::new(script, limits, observer.is_some())?;
    while let Some(turn) = player.advance() {
        if let (Some(observer), PlaybackEvent::Step { step, .. }) = (&mut observer, &turn) {
            observer(step, player.run());
        }
    }
    Ok(player.finish())
}

/// Plays a script incrementally, one event or script line at a time.
pub struct ScriptPlayer {
    run: Box<dyn Run>,
    runner: ScriptRunner,
    limits: Limits,
    recording: Recording,
    problems: Vec<Problem>,
    late_lines: Vec<Problem>,
    lab: &'static Lab,
}

impl ScriptPlayer {
    /// Starts the run. Fails if the setup is invalid.
    pub fn new(
        script: &Script,
        limits: Limits,
        recording: bool,
    ) -> Result<ScriptPlayer, ScriptError> {
        let run = start_run(script)?;
        let runner = ScriptRunner::new(Rc::new(script.clone()), run.as_ref());
        let recording = recording || runner.needs_step_records();
        let lab = script.setup.lab();
        Ok(ScriptPlayer {
            run,
            runner,
            limits,
            recording: if recording { Recording::Full } else { Recording::Off },
            problems: Vec::new(),
            late_lines: Vec::new(),
            lab,
        })
    }

    /// Returns the run that is being played.
    pub fn run(&self) -> &dyn Run {
        self.run.as_ref()
    }

    /// Processes the next event or script line. Returns `None` at the end.
    pub fn advance(&mut self) -> Option<PlaybackEvent> {
        if self.run.next_step() >= self.limits.steps {
            return None;
        }

        let until = run_deadline(&self.runner, self.limits);
        let line = self.runner.state().next_line_index();
        let step = self.run.next_step();
        let turn =
            process_next_due(self.run.as_mut(), Some(&mut self.runner), until, self.recording);
        let is_reported =
            matches!(&turn, PlaybackEvent::Problem(it) if it.kind == ProblemKind::Late);

        if self.runner.state().next_line_index() > line && !is_reported {
            self.late_lines.extend(self.runner.late_problem(line, step));
        }

        match &turn {
            PlaybackEvent::Problem(problem) => self.problems.push(problem.clone()),
            PlaybackEvent::Stop | PlaybackEvent::Idle => return None,
            PlaybackEvent::Step { .. }
            | PlaybackEvent::UnrecordedStep
            | PlaybackEvent::NoEffect => {}
        }
        Some(turn)
    }

    /// Ends the run and returns its outcome.
    pub fn finish(mut self) -> ScriptOutcome {
        let run = self.run;
        if let Some(mut problem) = self.runner.final_problem(run.as_ref()) {
            if run.next_step() >= self.limits.steps {
                problem.message +=
                    &format!("; the run has reached its limit of {} steps", self.limits.steps);
            }
            self.problems.push(problem);
        }

        let holds = |goal: &Reading| (goal.name, run.is_met(goal) && !run.is_undecided(goal.name));
        let counts = |goal: &&Reading| goal.name == self.lab.recovers_to || run.applies(goal.name);
        ScriptOutcome {
            steps: run.next_step(),
            time: run.now(),
            digest: run.digest(),
            violations: run.violations().to_vec(),
            problems: self.problems,
            late: self.late_lines,
            goals: self.lab.goals().filter(counts).map(holds).collect(),
            run,
        }
    }
}

/// Starts the run of a script's setup.
pub fn start_run(script: &Script) -> Result<Box<dyn Run>, ScriptError> {
    script.setup.start().map_err(|message| ScriptError::new(1, 1, message))
}

/// Returns the time at which the run ends unless another line runs first.
fn run_deadline(runner: &ScriptRunner, limits: Limits) -> Time {
    match runner.next_line().map(|line| &line.trigger) {
        None => runner.previous_line_time() + limits.settle,
        // A recorded position is always reached eventually, unless it is beyond the step limit.
        Some(Trigger::Before(step)) if *step <= limits.steps => Time(u64::MAX),
        Some(Trigger::When(_) | Trigger::Before(_)) => runner.previous_line_time() + limits.wait,
        Some(Trigger::At(_) | Trigger::After(_) | Trigger::Every(_)) => Time(u64::MAX),
    }
}

/// The result of processing one event or script line.
pub enum PlaybackEvent {
    /// A recorded step, and the script line that caused it, if any.
    Step {
        /// The step.
        step: Box<Step>,
        /// The line and its input.
        scripted: Option<ScriptedInput>,
    },
    /// A step that was not recorded.
    UnrecordedStep,
    /// A script line failed.
    Problem(Problem),
    /// A script line ran without a visible effect.
    NoEffect,
    /// The script reached `stop`.
    Stop,
    /// Nothing is due before the time limit. The clock has advanced to that limit.
    Idle,
}

/// An input applied by a script line.
pub struct ScriptedInput {
    /// Zero-based index of the line.
    pub line: usize,
    /// The input that was applied.
    pub input: Input,
    /// Whether another event was due at the same time.
    pub has_event_due: bool,
}

/// How much of an event is recorded. Inputs are always recorded in full.
#[derive(Clone, Copy, PartialEq)]
pub enum Recording {
    /// Nothing.
    Off,
    /// Without text: see [`Run::step_outline`].
    Outline,
    /// The whole step.
    Full,
}

/// Processes the next event or script line, provided that it is due by `until`.
pub fn process_next_due(
    run: &mut dyn Run,
    runner: Option<&mut ScriptRunner>,
    until: Time,
    recording: Recording,
) -> PlaybackEvent {
    let Some(runner) = runner else { return run_next_event(run, None, until, recording) };
    match runner.next_due_time(run) {
        Some(due) if due <= until => {
            run.wait_until(due);
            run_due_line(run, runner)
        }
        Some(_) | None => run_next_event(run, Some(runner), until, recording),
    }
}

fn run_due_line(run: &mut dyn Run, runner: &mut ScriptRunner) -> PlaybackEvent {
    match runner.execute_due_line(run) {
        ScriptEffect::Nothing => PlaybackEvent::NoEffect,
        ScriptEffect::Stop => PlaybackEvent::Stop,
        ScriptEffect::Problem(problem) => PlaybackEvent::Problem(problem),
        ScriptEffect::Input { line, input } => {
            let has_event_due = has_event_due_now(run);
            match run.apply(&input) {
                Ok(step) => {
                    runner.observe(Some(&step), run);
                    PlaybackEvent::Step {
                        step,
                        scripted: Some(ScriptedInput { line, input, has_event_due }),
                    }
                }
                Err(error) => match runner.handle_rejection(line, &error.0, run) {
                    Some(problem) => PlaybackEvent::Problem(problem),
                    None => PlaybackEvent::NoEffect,
                },
            }
        }
    }
}

/// Returns whether an event is still due at the current time. In that case, the time alone does not identify the
/// position in the run.
pub(crate) fn has_event_due_now(run: &dyn Run) -> bool {
    run.next_at().is_some_and(|next| next <= run.now())
}

fn run_next_event(
    run: &mut dyn Run,
    runner: Option<&mut ScriptRunner>,
    until: Time,
    recording: Recording,
) -> PlaybackEvent {
    if run.next_at().is_none_or(|due| due > until) {
        if until < Time(u64::MAX) {
            run.wait_until(until);
        }
        return PlaybackEvent::Idle;
    }

    let step = match recording {
        Recording::Full => run.step(),
        Recording::Outline => run.step_outline(),
        Recording::Off => {
            run.skip();
            None
        }
    };

    if let Some(runner) = runner {
        runner.observe(step.as_deref(), run);
    }
    step.map_or(PlaybackEvent::UnrecordedStep, |step| PlaybackEvent::Step { step, scripted: None })
}
