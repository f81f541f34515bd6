//! Performing actions. An action in the past forks a new run.

use faultline_sim::{Cause, Input, InputError, StepIndex, Time, msg, tr};

use super::{ActionResult, Fork, Origin, RUNS_MAX, RunEdit, RunId, SavedRun, Session, UndoTarget};
use crate::script::run::has_event_due_now;
use crate::script::runner as script_runner;
use crate::script::{self, Action, Template};
use crate::session::history::Recorded;

impl Session {
    /// Applies an input at the current position. If that position is before the end of the run, this forks a new run
    /// and keeps the old run. A rejected input changes nothing.
    pub fn act(&mut self, input: Input) -> Result<ActionResult, InputError> {
        // Convert the input to script syntax and parse it again, which guarantees that every session can be shared as
        // a script.
        self.act_from_text(&input.to_string())
    }

    /// Applies an input as part of the previous action, so that one undo reverts both.
    pub fn act_too(&mut self, input: Input) -> Result<ActionResult, InputError> {
        let words = input.to_string();
        let acted = self.act(input)?;
        self.merge_into_previous_action(&words);
        Ok(acted)
    }

    /// Merges the last input into the action before it, so that one undo reverts both. `words` is the input in script
    /// syntax.
    pub(crate) fn merge_into_previous_action(&mut self, words: &str) {
        self.history_mut().join_last_input();
        // If the merged action forked the current run, add the input to the fork's description.
        if self.undo_target_run().is_some()
            && let Some(origin) = &mut self.runs[self.current_index].origin
        {
            origin.what.add(RunEdit::Action(words.into()));
        }
    }

    /// Performs an action given in script syntax: `crash n3`, or `crash leader` with a selector.
    pub fn act_from_text(&mut self, words: &str) -> Result<ActionResult, InputError> {
        let action_template = self.read_input(words)?;
        let acted = self.apply_template(&action_template)?;
        self.redo_stack.clear();
        Ok(acted)
    }

    /// Resolves an action to an input without applying it. Fails if it is invalid or forbidden.
    pub fn input_of(&self, words: &str) -> Result<Input, InputError> {
        self.resolve_permitted_input(&self.read_input(words)?)
    }

    /// Checks whether the world would accept an input now, without applying it.
    pub fn check_input(&self, input: &Input) -> Result<(), InputError> {
        self.run.snapshot().apply(input).map(drop)
    }

    /// Returns whether the learner has injected any fault in the current run.
    pub fn has_own_faults(&self) -> bool {
        self.inputs()
            .any(|recorded_input| !recorded_input.is_scripted() && recorded_input.input.is_fault())
    }

    /// Restarts the run without the learner's actions. If the learner had acted, this creates a new run and returns the
    /// old run's id.
    pub fn start_over(&mut self) -> Option<RunId> {
        let touched = self.inputs().any(|recorded_input| !recorded_input.is_scripted())
            || self.runs[self.current_index].origin.is_some()
            || !self.runs[self.current_index].rejected_actions.is_empty();
        self.redo_stack.clear();
        self.move_to_computed(0, Time::ZERO);

        if !touched {
            return None;
        }

        let fork = self.fork_at((0, Time::ZERO));
        let description = RunEdit::Named(msg!("restarted").into());
        let kept = self.switch_to_fork(fork, (0, Time::ZERO), description);
        let shown = &mut self.runs[self.current_index];
        shown.rejected_actions.clear();
        shown.undo_target =
            Some(UndoTarget { run: kept, first_step_after_edit: 0, edited_chip: None });
        Some(kept)
    }

    // ---- internals ----

    pub(super) fn read_input(&self, words: &str) -> Result<Template, InputError> {
        match script::read_action(words, self.lab()).map_err(InputError)? {
            Action::Input(action_template) => Ok(action_template),
            Action::Expect(_) | Action::Say(_) | Action::Stop => {
                Err(InputError(tr!("`{words}` is not an action on the run")))
            }
        }
    }

    fn resolve_permitted_input(&self, action_template: &Template) -> Result<Input, InputError> {
        let input = script_runner::resolve_input(action_template, self.run.as_ref(), self.lab())
            .map_err(InputError)?;
        self.check_permitted(&input)?;
        Ok(input)
    }

    pub(super) fn apply_template(
        &mut self,
        action_template: &Template,
    ) -> Result<ActionResult, InputError> {
        let input = self.resolve_permitted_input(action_template)?;
        let at = self.current_position();
        self.check_changeable(at.0)?;

        let recorded = self.new_input_record(input.clone());
        let past = (at.0 < self.end().0).then(|| self.fork_at(at));
        let step = self.run.apply(&input)?;
        let kept = past.map(|past| self.switch_to_fork(past, at, RunEdit::of([&input])));
        self.push_step(step, Some(recorded));

        let step = self.step_at(at.0).expect("the step was just recorded");
        let SavedRun { script_progress: following, undo_target: left, .. } =
            &mut self.runs[self.current_index];
        if let Some(following) = following {
            following.runner.observe(Some(&step), self.run.as_ref());
            following.record_state(self.run.as_ref());
        }

        if let Some(run) = kept {
            *left = Some(UndoTarget { run, first_step_after_edit: at.0 + 1, edited_chip: None });
        }
        Ok(ActionResult { step, kept })
    }

    /// Returns whether an input created an entry in the fault ledger.
    pub(super) fn was_fault(&mut self, recorded: &Recorded) -> bool {
        let step = recorded.input.is_fault().then(|| self.step_at(recorded.step)).flatten();
        step.is_some_and(|step| matches!(step.cause, Cause::Input { fault: Some(_), .. }))
    }

    fn new_input_record(&self, input: Input) -> Recorded {
        let (step, time) = self.current_position();
        let crowded = has_event_due_now(self.run.as_ref());
        Recorded { step, time, input, crowded, line: None, joined: false }
    }

    /// Returns the current run's past up to this position, as the start of a fork.
    pub(super) fn fork_at(&mut self, (step, time): (StepIndex, Time)) -> Fork {
        let last = step.checked_sub(1).and_then(|last| self.step_at(last));
        let kept = &self.runs[self.current_index];
        let following = kept.script_progress.as_ref();
        let script_progress =
            following.map(|following| following.fork(self.run.as_ref(), last.as_deref()));
        let rejected_actions =
            kept.rejected_actions.iter().filter(|refused| refused.time <= time).cloned().collect();
        Fork { history: kept.history.fork(step, time), script_progress, rejected_actions }
    }

    /// Stores a fork as a new run and switches to it. Returns the previous run's id.
    pub(super) fn switch_to_fork(
        &mut self,
        fork: Fork,
        (step, time): (StepIndex, Time),
        description: RunEdit,
    ) -> RunId {
        let Fork { history, script_progress, rejected_actions: refused } = fork;
        let old = &mut self.runs[self.current_index];
        let from = old.id;
        old.saved_position = (step, time);

        let action_numbers =
            old.action_numbers.iter().filter(|(at, _)| *at < step).copied().collect();
        let id = RunId(self.runs_created);
        self.runs_created += 1;
        if self.runs.len() == RUNS_MAX {
            let oldest = (0..RUNS_MAX).find(|&index| index != self.current_index);
            self.runs.remove(oldest.expect("there are several"));
        }

        let origin = Some(Origin { from, step, time, what: description });
        let saved_position = (step, time);
        self.runs.push(SavedRun {
            id,
            history,
            script_progress,
            origin,
            saved_position,
            rejected_actions: refused,
            undo_target: None,
            action_numbers,
        });

        self.current_index = self.runs.len() - 1;
        from
    }
}
