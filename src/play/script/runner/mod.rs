//! The script interpreter, which decides when each line is due as the run advances.

mod names;
mod problem;

use std::collections::VecDeque;
use std::rc::Rc;

use faultline_kit::Run;
use faultline_sim::view::Envelope;
use faultline_sim::{Cause, Input, Step, StepIndex, Time, tr};

use crate::explain::names::placeholders::expand_caption;
use crate::script::{Action, Condition, Line, Predicate, Script, Trigger};
pub(crate) use names::resolve_input;
use names::{Subject, resolve_action};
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
    /// The condition of each line's trigger.
    triggers: Rc<[Option<Predicate>]>,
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
    unmatched_messages: Vec<Envelope>,
    /// The latest `say` line's text as it was shown, if it has selectors.
    pub(crate) caption: Option<Rc<str>>,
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
    message: Option<Subject>,
}

/// The effect of a script line, which the caller must apply to the run.
pub enum ScriptEffect {
    /// Apply this input. If the run rejects it, call [`ScriptRunner::handle_rejection`].
    Input {
        /// Zero-based index of the line.
        line: usize,
        /// The input to apply.
        input: Input,
    },
    /// End the run here.
    Stop,
    /// Report this problem and continue.
    Problem(Problem),
    /// No visible effect.
    Nothing,
}

impl ActiveEveryLine {
    /// Queues a firing for each matching message, or one if the condition has become true. Returns whether anything changed.
    fn check<'a>(
        &mut self,
        triggers: &[Option<Predicate>],
        sent: impl Iterator<Item = &'a Envelope>,
        run: &dyn Run,
        pending: &mut VecDeque<PendingFiring>,
    ) -> bool {
        let line = self.line;
        let count = pending.len();
        let Some(trigger) = &triggers[line] else { return false };
        let held = std::mem::replace(&mut self.condition_held, trigger.holds(run));
        let messages =
            sent.filter(|it| trigger.awaits(it, run)).map(|it| Some(Subject::Sent(it.id)));
        let rise = (self.condition_held && !held).then_some(None);
        pending.extend(messages.chain(rise).map(|message| PendingFiring { line, message }));
        held != self.condition_held || pending.len() > count
    }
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
    /// Creates a runner at the script's first line.
    pub fn new(script: Rc<Script>, run: &dyn Run) -> ScriptRunner {
        let has_sent_trigger = contains_sent_trigger(&script);
        let mut runner = ScriptRunner {
            triggers: trigger_predicates(&script),
            script,
            state: RunnerState::default(),
            has_sent_trigger,
        };
        runner.evaluate_next_condition(run);
        runner
    }

    /// Returns a runner for the same script, restored to `state`. Pass the previous step as `last` if the messages that
    /// it sent may still match a trigger.
    pub(crate) fn with_restored_state(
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
        self.triggers = trigger_predicates(&script);
        self.script = script;
        self.state.version += 1;
        self.evaluate_next_condition(run);
    }

    /// Returns the script being run.
    pub fn script(&self) -> &Script {
        &self.script
    }

    /// Returns how far the script has run.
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
    pub(crate) fn previous_line_time(&self) -> Time {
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
    pub(crate) fn execute_due_line(&mut self, run: &dyn Run) -> ScriptEffect {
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
            Trigger::Every(_) => {
                self.activate_every_line(index, run);
                self.evaluate_next_condition(run);
                ScriptEffect::Nothing
            }
            Trigger::When(_) => {
                let it = self.take_matching_message(index, run);
                self.execute_action(index, it, run)
            }
            Trigger::At(_) | Trigger::After(_) | Trigger::Before(_) => {
                self.execute_action(index, None, run)
            }
        }
    }

    /// Marks the line with this zero-based index to be skipped the next time that it is due.
    pub(crate) fn skip_line(&mut self, line: usize) {
        self.state.lines_to_skip.push(line);
        self.state.has_skipped_lines = true;
        self.state.version += 1;
    }

    /// Returns whether any line has been marked to be skipped.
    pub(crate) fn has_skipped_lines(&self) -> bool {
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
    pub(crate) fn late_problem(&self, line: usize, step: StepIndex) -> Option<Problem> {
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
    pub(crate) fn final_problem(&self, run: &dyn Run) -> Option<Problem> {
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

    fn activate_every_line(&mut self, line: usize, run: &dyn Run) {
        let mut armed = ActiveEveryLine { line, condition_held: false };
        let RunnerState { unmatched_messages, pending_firings, .. } = &mut self.state;
        armed.check(&self.triggers, unmatched_messages.iter(), run, pending_firings);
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

    fn execute_action(&mut self, index: usize, it: Option<Subject>, run: &dyn Run) -> ScriptEffect {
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
            Action::Say(text) => {
                self.state.caption = expand_caption(text, script.setup.lab(), run).map(Rc::from);
                self.evaluate_next_condition(run);
                ScriptEffect::Nothing
            }

            Action::Expect(condition) => {
                self.evaluate_next_condition(run);
                // The state at another time says nothing about the time that the line names.
                if let Some(late) = self.late_problem(index, run.next_step()) {
                    return ScriptEffect::Problem(late);
                }

                let Err(actual) = Predicate::new(condition, script.setup.lab()).expect(run) else {
                    return ScriptEffect::Nothing;
                };
                let message = format!("expected `{condition}`, but {actual}");
                ScriptEffect::Problem(problem_at_position(
                    ProblemKind::Expectation,
                    *number,
                    message,
                    run,
                ))
            }
            Action::Input(template) => {
                match resolve_action(template, it, run, script.setup.lab()) {
                    Ok((input, others)) => {
                        let firing = |id| PendingFiring {
                            line: index,
                            message: Some(Subject::OneOfAll(id)),
                        };
                        self.state.pending_firings.extend(others.into_iter().map(firing));
                        ScriptEffect::Input { line: index, input }
                    }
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
                }
            }
        }
    }

    /// Re-evaluates the next line's condition.
    fn evaluate_next_condition(&mut self, run: &dyn Run) {
        let trigger = self.triggers.get(self.state.next_line_index).and_then(Option::as_ref);
        let mut sent = self.state.unmatched_messages.iter();
        self.state.next_condition_holds =
            trigger.is_some_and(|it| it.holds(run) || sent.any(|message| it.awaits(message, run)));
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
        self.state.unmatched_messages.extend(triggering_messages(step).cloned());
    }

    fn check_every_lines(&mut self, step: Option<&Step>, run: &dyn Run) -> bool {
        // Past the limit nothing will fire, so there is no need to queue firings.
        if self.state.firing_count > FIRINGS_MAX {
            return false;
        }

        let mut changed = false;
        for armed in &mut self.state.active_every_lines {
            let sent = step.into_iter().flat_map(triggering_messages);
            changed |= armed.check(&self.triggers, sent, run, &mut self.state.pending_firings);
        }
        changed
    }

    fn take_matching_message(&mut self, line: usize, run: &dyn Run) -> Option<Subject> {
        let trigger = self.triggers[line].as_ref()?;
        let index = self.state.unmatched_messages.iter().position(|it| trigger.awaits(it, run))?;
        Some(Subject::Sent(self.state.unmatched_messages.remove(index).id))
    }
}

fn contains_sent_trigger(script: &Script) -> bool {
    script.lines.iter().any(|line| matches!(line.conditions()[0], Some(Condition::Sent(_))))
}

fn trigger_predicates(script: &Script) -> Rc<[Option<Predicate>]> {
    script
        .lines
        .iter()
        .map(|line| Some(Predicate::new(line.conditions()[0]?, script.setup.lab())))
        .collect()
}

/// Returns the messages of a step that can match a `sent` trigger. Copies made by a `duplicate` action are excluded,
/// because a line that duplicates every message would otherwise trigger itself forever.
pub(crate) fn triggering_messages(step: &Step) -> impl Iterator<Item = &Envelope> {
    let by_input = matches!(step.cause, Cause::Input { .. });
    step.sent.iter().filter(move |it| !by_input || it.copy_of.is_none()).map(|it| &it.message)
}
