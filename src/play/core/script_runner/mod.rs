//! The script interpreter, which decides when each line is due as the run advances.

mod conditions;
mod names;
mod problem;

use std::collections::VecDeque;
use std::rc::Rc;

use faultline_kit::Run;
use faultline_sim::{Cause, Input, MsgId, Step, StepIndex, Time, tr};

use crate::script::{Action, Condition, Line, Script, Trigger};
pub(super) use conditions::sends_matching_message;
use conditions::{SentMessage, describe_actual_state, triggering_messages};
pub use conditions::{condition_holds, field_matches};
use names::RunNames;
pub(super) use names::resolve_input;
use problem::problem_at_position;
pub use problem::{Problem, ProblemKind};

/// Maximum total number of firings of a script's `every` lines. Without a limit, lines that trigger each other would
/// never stop. Exceeding the limit is reported once as a [problem](ProblemKind::Limit).
pub const FIRINGS_MAX: u32 = 50_000;

/// Interprets a script. The runner never modifies the run. Instead, it returns an [effect](ScriptEffect) for the caller
/// to apply.
#[derive(Clone)]
pub struct ScriptRunner {
    script: Rc<Script>,
    state: RunnerState,
    /// Whether any line has a `sent` trigger.
    has_sent_trigger: bool,
}

/// The interpreter's progress through a script.
#[derive(Clone, Debug, Default)]
pub struct RunnerState {
    /// Index of the next line.
    next_line_index: usize,
    /// The time at which the previous line ran.
    previous_line_time: Time,
    /// Whether the next line's condition currently holds.
    next_condition_holds: bool,
    /// The `every` lines that are active.
    active_every_lines: Vec<ActiveEveryLine>,
    /// Firings of `every` lines that must run before the next event.
    pending_firings: VecDeque<PendingFiring>,
    /// The messages that were just sent and that no line has consumed yet.
    unmatched_messages: Vec<SentMessage>,
    firing_count: u32,
    stopped: bool,
    /// Indexes of the lines to skip the next time that they are due.
    lines_to_skip: Vec<usize>,
    /// Whether any line has been marked to be skipped.
    has_skipped_lines: bool,
    /// Incremented on each change that cannot be derived from the run's state.
    version: u32,
}

#[derive(Clone, Copy, Debug)]
struct ActiveEveryLine {
    line: usize,
    /// Whether the line's condition held at the last check.
    condition_held: bool,
}

#[derive(Clone, Copy, Debug)]
struct PendingFiring {
    line: usize,
    message: Option<MsgId>,
}

/// The effect of a script line, which the caller must apply to the run.
pub enum ScriptEffect {
    /// Apply this input. If the run rejects it, call [`ScriptRunner::handle_rejection`].
    Input { line: usize, input: Input },
    /// End the run here.
    Stop,
    /// Report this problem and continue.
    Problem(Problem),
    /// No visible effect.
    Nothing,
}

impl RunnerState {
    /// Returns a counter that is incremented whenever the runner's state changes, unless the change can be derived from
    /// the run.
    pub fn version(&self) -> u32 {
        self.version
    }

    /// Returns the zero-based index of the next line.
    pub fn next_line_index(&self) -> usize {
        self.next_line_index
    }
}

impl ScriptRunner {
    pub fn new(script: Rc<Script>, run: &dyn Run) -> ScriptRunner {
        let listens = contains_sent_trigger(&script);
        let mut runner =
            ScriptRunner { script, state: RunnerState::default(), has_sent_trigger: listens };
        runner.evaluate_next_condition(run);
        runner
    }

    /// Returns a runner for the same script, restored to `state`. Pass the previous step as `last` if the messages that
    /// it sent may still match a trigger.
    pub fn with_restored_state(
        &self,
        state: &RunnerState,
        last: Option<&Step>,
        run: &dyn Run,
    ) -> ScriptRunner {
        let mut runner = self.clone();
        runner.state = state.clone();
        if let Some(last) = last {
            runner.state.unmatched_messages.clear();
            runner.record_sent_messages(last);
        }
        runner.evaluate_next_condition(run);
        runner
    }

    /// Returns whether the script has reached `stop`.
    pub fn has_stopped(&self) -> bool {
        self.state.stopped
    }

    /// Replaces the script with a longer script, which must begin with the lines that have already run. If the old
    /// script had reached `stop`, execution resumes at that line.
    pub fn continue_with(&mut self, script: Rc<Script>, run: &dyn Run) {
        if std::mem::take(&mut self.state.stopped) {
            self.state.next_line_index -= 1;
        }
        self.has_sent_trigger = contains_sent_trigger(&script);
        self.script = script;
        self.state.version += 1;
        self.evaluate_next_condition(run);
    }

    /// Returns the script being run.
    pub fn script(&self) -> &Script {
        &self.script
    }

    pub fn state(&self) -> &RunnerState {
        &self.state
    }

    /// Returns whether the runner needs the record of every step, to match `sent` triggers.
    pub fn needs_step_records(&self) -> bool {
        self.has_sent_trigger
    }

    /// Returns the next line, or `None` if the script has finished.
    pub fn next_line(&self) -> Option<&Line> {
        if self.state.stopped { None } else { self.script.lines.get(self.state.next_line_index) }
    }

    /// Returns the lines that have run or were skipped as invalid.
    pub fn completed_lines(&self) -> &[Line] {
        self.completed_and_remaining_lines().0
    }

    /// Returns the completed lines and the remaining lines.
    pub fn completed_and_remaining_lines(&self) -> (&[Line], &[Line]) {
        self.script.lines.split_at(self.state.next_line_index)
    }

    /// Returns the time at which the most recently completed line ran.
    pub fn previous_line_time(&self) -> Time {
        self.state.previous_line_time
    }

    /// Returns the time at which a line is due, or `None` if an event comes first or no lines remain.
    pub fn next_due_time(&self, run: &dyn Run) -> Option<Time> {
        let now = run.now();
        if self.state.stopped {
            return None;
        }
        if !self.state.pending_firings.is_empty() {
            return Some(now);
        }
        // A timed line runs after all events that are due at or before the line's time.
        let due_time = |time: Time| {
            let idle = run.next_at().is_none_or(|next| next > time);
            idle.then_some(time.max(now))
        };
        match &self.next_line()?.trigger {
            Trigger::At(time) => due_time(*time),
            Trigger::After(span) => due_time(self.state.previous_line_time + *span),
            Trigger::Before(step) => (run.next_step() >= *step).then_some(now),
            Trigger::When(_) => self.state.next_condition_holds.then_some(now),
            Trigger::Every(_) => Some(now),
        }
    }

    /// Executes the line that is due. The run's clock must be at the time that [`ScriptRunner::next_due_time`] returned.
    pub fn execute_due_line(&mut self, run: &dyn Run) -> ScriptEffect {
        self.state.version += 1;
        if let Some(firing) = self.state.pending_firings.pop_front() {
            return self.execute_firing(firing, run);
        }
        let index = self.state.next_line_index;
        self.state.next_line_index += 1;
        self.state.previous_line_time = run.now();
        self.state.next_condition_holds = false;
        let script = Rc::clone(&self.script);
        match &script.lines[index].trigger {
            Trigger::Every(condition) => {
                self.activate_every_line(index, condition, run);
                self.evaluate_next_condition(run);
                ScriptEffect::Nothing
            }
            Trigger::When(condition) => {
                let it = self.take_matching_message(condition, run);
                self.execute_action(index, it, run)
            }
            Trigger::At(_) | Trigger::After(_) | Trigger::Before(_) => {
                self.execute_action(index, None, run)
            }
        }
    }

    /// Marks the line with this zero-based index to be skipped the next time that it is due.
    pub fn skip_line(&mut self, line: usize) {
        self.state.lines_to_skip.push(line);
        self.state.has_skipped_lines = true;
        self.state.version += 1;
    }

    /// Returns whether any line has been marked to be skipped.
    pub fn has_skipped_lines(&self) -> bool {
        self.state.has_skipped_lines
    }

    /// Re-evaluates the triggers after a step. `step` is optional, but must be given if the runner [needs step
    /// records](ScriptRunner::needs_step_records).
    pub fn observe(&mut self, step: Option<&Step>, run: &dyn Run) {
        if self.state.stopped {
            return;
        }
        if let Some(step) = step {
            self.record_sent_messages(step);
        }
        if self.check_every_lines(step, run) {
            self.state.version += 1;
        }
        self.evaluate_next_condition(run);
    }

    /// Returns the problem to report for a rejected input. Returns `None` if the input came from an `every` line,
    /// because such rejections are expected.
    pub fn handle_rejection(&mut self, line: usize, why: &str, run: &dyn Run) -> Option<Problem> {
        self.observe(None, run);
        let line = &self.script.lines[line];
        if let Trigger::Every(_) = line.trigger {
            return None;
        }
        let message = tr!("`{action}` was refused: {why}", action = line.act);
        Some(problem_at_position(ProblemKind::Refused, line.number, message, run))
    }

    /// Returns a problem if the line with this zero-based index has just run later than written. `step` is the position
    /// at which it ran.
    pub fn late_problem(&self, line: usize, step: StepIndex) -> Option<Problem> {
        let line = &self.script.lines[line];
        let time = self.state.previous_line_time;
        let is_late = match line.trigger {
            Trigger::At(due) => due < time,
            Trigger::Before(due) => due < step,
            Trigger::After(_) | Trigger::When(_) | Trigger::Every(_) => false,
        };
        if !is_late {
            return None;
        }
        let message = tr!("`{line}` ran late, at @{step}, because its time had passed");
        Some(Problem { kind: ProblemKind::Late, line: line.number, step, time, message })
    }

    /// Returns any problem at the end of the run: a line that was never reached, or a digest mismatch.
    pub fn final_problem(&self, run: &dyn Run) -> Option<Problem> {
        if let Some(line) = self.next_line() {
            let message = tr!("`{line}` was never reached");
            return Some(problem_at_position(ProblemKind::NeverReached, line.number, message, run));
        }
        let recorded = self.script.digest.as_ref()?;
        let digest = run.digest();
        let message = || tr!("the run is not the recorded one: its digest is {digest}");
        (digest != *recorded).then(|| problem_at_position(ProblemKind::Digest, 0, message(), run))
    }

    // ---- internals ----

    fn activate_every_line(&mut self, index: usize, condition: &Condition, run: &dyn Run) {
        let mut armed = ActiveEveryLine { line: index, condition_held: false };
        if let Condition::Sent { .. } = condition {
            for sent_message in &self.state.unmatched_messages {
                if sent_message.matches(condition, run) {
                    self.state
                        .pending_firings
                        .push_back(PendingFiring { line: index, message: Some(sent_message.id) });
                }
            }
        } else if condition_holds(condition, run) {
            armed.condition_held = true;
            self.state.pending_firings.push_back(PendingFiring { line: index, message: None });
        }
        self.state.active_every_lines.push(armed);
    }

    fn execute_firing(&mut self, firing: PendingFiring, run: &dyn Run) -> ScriptEffect {
        if self.state.firing_count > FIRINGS_MAX {
            return ScriptEffect::Nothing;
        }
        self.state.firing_count += 1;
        if self.state.firing_count > FIRINGS_MAX {
            let line = &self.script.lines[firing.line];
            let message = tr!(
                "`{line}` has stopped: `every` lines may fire at most {FIRINGS_MAX} times in a run"
            );
            return ScriptEffect::Problem(problem_at_position(
                ProblemKind::Limit,
                line.number,
                message,
                run,
            ));
        }
        match self.execute_action(firing.line, firing.message, run) {
            // An `every` line fires often, so an occasional rejection is not an error in the script.
            ScriptEffect::Problem(Problem { kind: ProblemKind::Refused, .. }) => {
                ScriptEffect::Nothing
            }
            cue => cue,
        }
    }

    fn execute_action(&mut self, index: usize, it: Option<MsgId>, run: &dyn Run) -> ScriptEffect {
        if let Some(passed) = self.state.lines_to_skip.iter().position(|&line| line == index) {
            self.state.lines_to_skip.remove(passed);
            self.evaluate_next_condition(run);
            return ScriptEffect::Nothing;
        }
        let script = Rc::clone(&self.script);
        let Line { number, act, .. } = &script.lines[index];
        match act {
            Action::Stop => {
                self.state.stopped = true;
                ScriptEffect::Stop
            }
            Action::Say(_) => {
                self.evaluate_next_condition(run);
                ScriptEffect::Nothing
            }
            Action::Expect(condition) if condition_holds(condition, run) => {
                self.evaluate_next_condition(run);
                ScriptEffect::Nothing
            }
            Action::Expect(condition) => {
                self.evaluate_next_condition(run);
                let message =
                    format!("expected `{condition}`, {}", describe_actual_state(condition, run));
                ScriptEffect::Problem(problem_at_position(
                    ProblemKind::Expectation,
                    *number,
                    message,
                    run,
                ))
            }
            Action::Input(template) => match template.input(&RunNames { run, trigger_message: it })
            {
                Ok(input) => ScriptEffect::Input { line: index, input },
                Err(why) => {
                    self.evaluate_next_condition(run);
                    let message = tr!("`{template}` cannot be applied now: {why}");
                    ScriptEffect::Problem(problem_at_position(
                        ProblemKind::Refused,
                        *number,
                        message,
                        run,
                    ))
                }
            },
        }
    }

    /// Re-evaluates the next line's condition.
    fn evaluate_next_condition(&mut self, run: &dyn Run) {
        let script = Rc::clone(&self.script);
        self.state.next_condition_holds =
            match script.lines.get(self.state.next_line_index).map(|line| &line.trigger) {
                Some(Trigger::When(condition @ Condition::Sent { .. })) => self
                    .state
                    .unmatched_messages
                    .iter()
                    .any(|sent_message| sent_message.matches(condition, run)),
                Some(Trigger::When(condition)) => condition_holds(condition, run),
                Some(
                    Trigger::At(_) | Trigger::After(_) | Trigger::Before(_) | Trigger::Every(_),
                )
                | None => false,
            };
    }

    /// Records the messages that a step sent, as candidates for `sent` triggers. If an input caused the step, its
    /// messages are added to the existing candidates. Otherwise, its messages replace the existing candidates.
    fn record_sent_messages(&mut self, step: &Step) {
        if !self.has_sent_trigger {
            return;
        }
        let by_input = matches!(step.cause, Cause::Input { .. });
        if !by_input {
            self.state.unmatched_messages.clear();
        }
        self.state.unmatched_messages.extend(triggering_messages(step));
    }

    fn check_every_lines(&mut self, step: Option<&Step>, run: &dyn Run) -> bool {
        // Past the limit nothing will fire, so there is no need to queue firings.
        if self.state.firing_count > FIRINGS_MAX {
            return false;
        }
        let script = Rc::clone(&self.script);
        let RunnerState { active_every_lines: armed, pending_firings: pending, .. } =
            &mut self.state;
        let mut changed = false;
        for armed in armed {
            let Trigger::Every(condition) = &script.lines[armed.line].trigger else { continue };
            if let Condition::Sent { .. } = condition {
                for sent_message in step.into_iter().flat_map(triggering_messages) {
                    if sent_message.matches(condition, run) {
                        pending.push_back(PendingFiring {
                            line: armed.line,
                            message: Some(sent_message.id),
                        });
                        changed = true;
                    }
                }
                continue;
            }
            let held =
                std::mem::replace(&mut armed.condition_held, condition_holds(condition, run));
            changed |= held != armed.condition_held;
            if armed.condition_held && !held {
                pending.push_back(PendingFiring { line: armed.line, message: None });
            }
        }
        changed
    }

    fn take_matching_message(&mut self, condition: &Condition, run: &dyn Run) -> Option<MsgId> {
        let Condition::Sent { .. } = condition else { return None };
        let index = self
            .state
            .unmatched_messages
            .iter()
            .position(|sent_message| sent_message.matches(condition, run))?;
        Some(self.state.unmatched_messages.remove(index).id)
    }
}

/// Returns whether any line has a `sent` trigger.
fn contains_sent_trigger(script: &Script) -> bool {
    script.lines.iter().any(|line| match &line.trigger {
        Trigger::When(condition) | Trigger::Every(condition) => {
            matches!(condition, Condition::Sent { .. })
        }
        Trigger::At(_) | Trigger::After(_) | Trigger::Before(_) => false,
    })
}
