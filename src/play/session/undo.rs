//! Undo and redo, for a single session and for the sessions of a comparison.
//!
//! A run's own actions are the undo stack. Undoing an action switches to a run without that action. The redo stack
//! lists the runs that undo has switched away from. A comparison keeps no stack of its own. Instead, it numbers each
//! action, and undoes or redoes an action in every session that has that number on top of its stack.

use faultline_sim::{InputError, StepIndex, Time, tr};

use super::{EditResult, RunEdit, RunId, SavedRun, Session, UndoResult};
use crate::explain::press::Presses;
use crate::session::history::Recorded;

/// One action of the learner, which may consist of several inputs.
pub(crate) struct LearnerAction {
    /// The number given by [`Session::record_action_number`], or 0 if the action has none.
    pub number: u32,
    /// The position and time just before the action's first input.
    pub start: (StepIndex, Time),
    /// The position just after the action's last input.
    pub end: StepIndex,
    pub edit: RunEdit,
}

impl Session {
    /// Undoes the learner's last action before the current position, or the script's last fault if that is more recent.
    /// If that action or a script edit forked the current run, and nothing has been done since, switches back to the
    /// parent run.
    pub fn undo(&mut self) -> Result<UndoResult, InputError> {
        let UndoResult { what, kept, refused } = self.undo_edit()?;
        Ok(UndoResult { what: what.to_string(), kept, refused })
    }

    pub(crate) fn undo_edit(&mut self) -> Result<UndoResult<RunEdit>, InputError> {
        let (here, clock) = self.current_position();
        let just_made = self.last_action().filter(|it| (it.end, it.start.1) == (here, clock));
        let undone = match self.undo_target_run() {
            Some(run) => self.switch_at_time(run, clock),
            None => {
                let recorded: Vec<Recorded> = self.inputs().cloned().collect();
                // A link or a script does not record which inputs were applied together.
                let presses = Presses::of(self);
                let is_one_press = |one: &Recorded, next: &Recorded| {
                    let press = if one.is_scripted() { presses.at_step(one.step) } else { None };
                    next.joined
                        || next.is_scripted() && press.is_some_and(|it| it.contains(next.step))
                };

                let mut acts = recorded.chunk_by(is_one_press).rev();
                let last = acts
                    .find(|act| act[0].step < here && act.iter().any(|it| self.is_undoable(it)));
                let Some(last) = last else {
                    return Err(InputError(tr!("there is nothing to undo").into()));
                };

                let chip_indexes: Vec<usize> = last
                    .iter()
                    .filter_map(|recorded| self.chip_index_of_step(recorded.step))
                    .collect();
                let what = RunEdit::of(last.iter().map(|it| &it.input));
                let EditResult { kept, refused, .. } = self.undo_chips(&chip_indexes, &what)?;
                UndoResult { what, kept, refused }
            }
        };

        // Seeking by time alone would skip the events that were still due at the instant of the action.
        if let Some(action) = just_made.filter(|action| action.edit == undone.what) {
            self.back_to(action.start);
        }
        self.redo_stack.push(undone.kept);
        Ok(undone)
    }

    /// Redoes the last undone action by switching to the run that still contains it. Returns that run's id.
    pub fn redo(&mut self) -> Result<RunId, InputError> {
        let clock = self.clock();
        let run = self.redo_stack.pop().filter(|run| self.runs.iter().any(|kept| kept.id == *run));
        let run = run.ok_or_else(|| InputError(tr!("there is nothing to redo").into()))?;
        self.switch_at_time(run, clock);
        Ok(run)
    }

    /// Returns whether [`Session::redo`] has an action to redo.
    pub fn can_redo(&self) -> bool {
        self.redo_stack.last().is_some_and(|run| self.runs.iter().any(|kept| kept.id == *run))
    }

    /// Returns whether [`Session::undo`] may have an action to undo.
    pub fn can_undo(&self) -> bool {
        let here = self.position();
        let mut past = self.inputs().take_while(|recorded| recorded.step < here);
        let is_free = |made: &Recorded| made.step >= self.fixed_until.0;
        self.undo_target_run().is_some()
            || past.any(|made| is_free(made) && (!made.is_scripted() || made.input.is_fault()))
    }

    /// Makes the actions so far a part of [opening this run](Session::open_run), so that one undo returns to the
    /// earlier run.
    pub(crate) fn merge_actions_into_opening(&mut self) {
        let position = self.position();
        if let Some(target) = &mut self.runs[self.current_index].undo_target {
            target.first_step_after_edit = position;
        }
    }

    // ---- comparisons ----

    /// Returns the learner's last action in the current run, even if it is after the playback position.
    pub(crate) fn last_action(&self) -> Option<LearnerAction> {
        self.runs[self.current_index].last_action()
    }

    /// Returns the last action of the run that [`Session::redo`] would switch to.
    pub(crate) fn undone_action(&self) -> Option<LearnerAction> {
        let run = self.redo_stack.last()?;
        self.runs.iter().find(|kept| kept.id == *run)?.last_action()
    }

    /// Returns whether the run that redo would switch to has been evicted.
    pub(crate) fn is_redo_run_evicted(&self) -> bool {
        !self.redo_stack.is_empty() && !self.can_redo()
    }

    /// Records that a side-by-side comparison has applied the action with this `number`. `step` is the action's first
    /// step in this session, or `None` if this session rejected the action. In both cases the redo stack is cleared.
    pub(crate) fn record_action_number(&mut self, number: u32, step: Option<StepIndex>) {
        self.runs[self.current_index].action_numbers.extend(step.map(|step| (step, number)));
        self.redo_stack.clear();
    }

    /// Returns whether the current run has the action with this number.
    pub(crate) fn has_action(&self, number: u32) -> bool {
        self.runs[self.current_index].action_numbers.iter().any(|(_, it)| *it == number)
    }

    // ---- internals ----

    /// Returns the run that the current run forked from, unless the learner has acted since the fork.
    pub(super) fn undo_target_run(&self) -> Option<RunId> {
        let left = self.runs[self.current_index].undo_target.as_ref()?;
        let new = |recorded: &Recorded| !recorded.is_scripted() && !recorded.joined;
        let since = self
            .inputs()
            .any(|recorded| recorded.step >= left.first_step_after_edit && new(recorded));
        let there = self.runs.iter().any(|kept| kept.id == left.run);
        (there && !since).then_some(left.run)
    }

    /// Switches to another run, and seeks to the time `clock` in it.
    fn switch_at_time(&mut self, run: RunId, clock: Time) -> UndoResult<RunEdit> {
        let kept = &self.runs[self.current_index];
        let what = kept.origin.as_ref().map_or(RunEdit::of([]), |origin| origin.what.clone());
        let undone = UndoResult { what, kept: kept.id, refused: Vec::new() };
        self.switch_run(run);
        self.seek_time(clock);
        undone
    }

    /// Returns whether an input can be undone. All of the learner's inputs can be undone, but of the script's inputs,
    /// only faults can.
    fn is_undoable(&mut self, recorded: &Recorded) -> bool {
        !recorded.is_scripted() || self.was_fault(recorded)
    }
}

impl SavedRun {
    fn last_action(&self) -> Option<LearnerAction> {
        let own: Vec<&Recorded> =
            self.history.inputs().iter().filter(|recorded| !recorded.is_scripted()).collect();
        let inputs = &own[own.iter().rposition(|recorded| !recorded.joined)?..];
        let first = inputs.first()?;
        let last = inputs.last()?;
        let numbered = self.action_numbers.last().filter(|(step, _)| *step == first.step);

        Some(LearnerAction {
            number: numbered.map_or(0, |(_, number)| *number),
            start: (first.step, first.time),
            end: last.step + 1,
            edit: RunEdit::of(inputs.iter().map(|it| &it.input)),
        })
    }
}
