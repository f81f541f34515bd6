//! Undo and redo, for a single session and for the sessions of a comparison.
//!
//! A run's own actions are the undo stack. Undoing one switches to a run without it, and the redo stack lists the runs
//! that were left in this way. A comparison keeps no stack: it numbers each action, and undoes or redoes it in the
//! sessions that have that number on top.

use faultline_sim::{InputError, StepIndex, Time};

use super::{EditResult, RunId, SavedRun, Session, UndoResult};
use crate::history::Recorded;

/// One action of the learner, which may consist of several inputs.
pub(crate) struct LearnerAction {
    /// The number given by [`Session::number_action`], or 0 if it has none.
    pub number: u32,
    /// The position and time just before its first input.
    pub start: (StepIndex, Time),
    /// The position just after its last input.
    pub end: StepIndex,
    /// The action's inputs in script syntax: `cut n1 n3, cut n3 n1`.
    pub text: String,
}

impl Session {
    /// Undoes the learner's last action before the current position, or the script's last fault if that is more recent.
    /// If that action or a script edit forked the current run, and nothing has been done since, switches back to the
    /// parent run.
    pub fn undo(&mut self) -> Result<UndoResult, InputError> {
        let (here, clock) = self.current_position();
        let undone = match self.undo_target_run() {
            Some(run) => self.switch_at_time(run, clock),
            None => {
                let made: Vec<Recorded> = self.inputs().cloned().collect();
                let mut acts = made.chunk_by(|_, next| next.joined).rev();
                let last = acts.find(|act| act[0].step < here && self.is_undoable(&act[0]));
                let Some(last) = last else {
                    return Err(InputError("there is nothing to undo".into()));
                };
                let places: Vec<usize> =
                    last.iter().filter_map(|made| self.chip_of(made.step)).collect();
                let what: Vec<String> = last.iter().map(|made| made.input.to_string()).collect();
                let what = what.join(", ");
                let EditResult { kept, refused, .. } = self.undo_chips(&places, &what)?;
                UndoResult { what, kept, refused }
            }
        };
        self.redo.push(undone.kept);
        Ok(undone)
    }

    /// Redoes the last undone action by switching to the run that still contains it. Returns that run's id.
    pub fn redo(&mut self) -> Result<RunId, InputError> {
        let clock = self.clock();
        let run = self.redo.pop().filter(|run| self.runs.iter().any(|kept| kept.id == *run));
        let run = run.ok_or_else(|| InputError("there is nothing to redo".into()))?;
        self.switch_at_time(run, clock);
        Ok(run)
    }

    /// Returns whether [`Session::redo`] has an action to redo.
    pub fn can_redo(&self) -> bool {
        self.redo.last().is_some_and(|run| self.runs.iter().any(|kept| kept.id == *run))
    }

    /// Returns whether [`Session::undo`] may have an action to undo.
    pub fn can_undo(&self) -> bool {
        let here = self.position();
        let mut past = self.inputs().take_while(|recorded| recorded.step < here);
        self.undo_target_run().is_some()
            || past.any(|made| !made.is_scripted() || made.input.is_fault())
    }

    // ---- comparisons ----

    /// Returns the learner's last action in the current run, even if it is after the playback position.
    pub(crate) fn last_action(&self) -> Option<LearnerAction> {
        self.runs[self.current].last_action()
    }

    /// Returns the last action of the run that [`Session::redo`] would switch to.
    pub(crate) fn undone_action(&self) -> Option<LearnerAction> {
        let run = self.redo.last()?;
        self.runs.iter().find(|kept| kept.id == *run)?.last_action()
    }

    /// Returns whether the run that redo would switch to has been evicted.
    pub(crate) fn has_lost_redo(&self) -> bool {
        !self.redo.is_empty() && !self.can_redo()
    }

    /// Records that a comparison has applied its action `number`. `step` is the action's first step in this session, or
    /// `None` if this session rejected it. Either way, nothing is left to redo.
    pub(crate) fn number_action(&mut self, number: u32, step: Option<StepIndex>) {
        self.runs[self.current].action_numbers.extend(step.map(|step| (step, number)));
        self.redo.clear();
    }

    // ---- internals ----

    /// Returns the run that this one forked from, unless the learner has acted since the fork.
    pub(super) fn undo_target_run(&self) -> Option<RunId> {
        let left = self.runs[self.current].fork_point.as_ref()?;
        let new = |made: &Recorded| !made.is_scripted() && !made.joined;
        let since = self.inputs().any(|made| made.step >= left.since && new(made));
        let there = self.runs.iter().any(|kept| kept.id == left.run);
        (there && !since).then_some(left.run)
    }

    /// Switches to another run, at the same time.
    fn switch_at_time(&mut self, run: RunId, clock: Time) -> UndoResult {
        let kept = &self.runs[self.current];
        let what = kept.origin.as_ref().map_or_else(String::new, |origin| origin.what.clone());
        let undone = UndoResult { what, kept: kept.id, refused: Vec::new() };
        self.switch_run(run);
        self.seek_time(clock);
        undone
    }

    /// Returns whether an input can be undone: any of the learner's, or a fault from the script.
    fn is_undoable(&mut self, recorded: &Recorded) -> bool {
        !recorded.is_scripted() || self.was_fault(recorded)
    }
}

impl SavedRun {
    fn last_action(&self) -> Option<LearnerAction> {
        let own: Vec<&Recorded> =
            self.history.inputs().iter().filter(|made| !made.is_scripted()).collect();
        let inputs = &own[own.iter().rposition(|made| !made.joined)?..];
        let (first, last) = (inputs.first()?, inputs.last()?);
        let numbered = self.action_numbers.last().filter(|(step, _)| *step == first.step);
        let words: Vec<String> = inputs.iter().map(|made| made.input.to_string()).collect();
        Some(LearnerAction {
            number: numbered.map_or(0, |(_, number)| *number),
            start: (first.step, first.time),
            end: last.step + 1,
            text: words.join(", "),
        })
    }
}
