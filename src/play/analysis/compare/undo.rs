//! Undo and redo in all runs. The undo and redo stacks belong to the sessions; this module only selects the sessions
//! that take part.

use faultline_sim::{InputError, StepIndex, Time, tr};

use super::Runs;
use crate::session::LearnerAction;
use crate::{RunEdit, RunId, Session};

/// The result of an undo or redo.
pub struct Reversal<Change = String> {
    /// The action in script syntax: `crash n4`.
    pub what: Change,
    /// The run that contains the undone or redone action. `None` when several runs are compared.
    pub kept: Option<RunId>,
    /// Later actions that are no longer valid, each with the reason.
    pub refused: Vec<(String, String)>,
}

impl Runs {
    /// Undoes the learner's last action in all runs and returns its description. Scripted actions are unaffected.
    pub(crate) fn undo_in_all(&mut self) -> Option<RunEdit> {
        let mut actions = self.actions_by_side(Session::last_action);
        let latest = actions.iter().map(|(_, action)| action.number).max()?;
        actions.retain(|(_, action)| action.number == latest);

        // In a manual network, the time since a move has passed only because of that move.
        let clock = match actions.first() {
            Some((_, action)) if self.sides[0].session.is_network_manual() => {
                action.start.1.min(self.clock())
            }
            _ => self.clock(),
        };
        let words = self.undo_or_redo_in_sides(actions, |session, action| {
            session.seek_step(action.end);
            let is_undone = session.undo().is_ok();
            session.back_to(action.start);
            is_undone
        });
        self.seek(clock, u64::MAX);
        words
    }

    /// Restores the last undone action and returns its description. If the action's time is still in the future, seeks
    /// to that time.
    pub(crate) fn redo_in_all(&mut self) -> Option<RunEdit> {
        let clock = self.clock();
        let mut actions = self.actions_by_side(Session::undone_action);
        let first = actions.iter().map(|(_, action)| action).min_by_key(|action| action.number);
        let (number, time) = first.map(|it| (it.number, it.start.1))?;
        if !self.can_redo() {
            return None;
        }

        actions.retain(|(_, action)| action.number == number);
        // Seek to the action's time first, so that the runs are switched at a time that their outcome histories cover.
        self.seek(time, u64::MAX);
        let words = self.undo_or_redo_in_sides(actions, |session, _| session.redo().is_ok());
        self.seek(clock.max(time), u64::MAX);
        words
    }

    /// Undoes the last action. With a single run, this can also undo an edit of the run's past, or a fault that a
    /// script injected, as in [`Session::undo`].
    pub fn undo_edit(&mut self) -> Result<Reversal<RunEdit>, InputError> {
        if let Some(session) = self.single_session() {
            let undone = session.undo_edit()?;
            let what = undone.what;
            let kept = Some(undone.kept);
            return Ok(Reversal { what, kept, refused: undone.refused });
        }
        self.undo_in_all()
            .map(multi_run_reversal)
            .ok_or_else(|| InputError(tr!("there is nothing to undo").into()))
    }

    /// Reverts the last [`undo_edit`](Self::undo_edit).
    pub fn redo_edit(&mut self) -> Result<Reversal<RunEdit>, InputError> {
        if let Some(session) = self.single_session() {
            let run = session.redo()?;
            return Ok(Reversal { what: RunEdit::of([]), kept: Some(run), refused: Vec::new() });
        }
        self.redo_in_all()
            .map(multi_run_reversal)
            .ok_or_else(|| InputError(tr!("there is nothing to redo").into()))
    }

    /// Returns whether [`undo_edit`](Self::undo_edit) has an action to undo.
    pub fn can_undo(&self) -> bool {
        match self.sides.as_slice() {
            [side] => side.session.can_undo(),
            _ => self.has_actions(),
        }
    }

    /// Returns whether [`redo_edit`](Self::redo_edit) has an action to redo. The result is false once any session has
    /// evicted the run that contains the action, so that an action is never restored in only some of the runs.
    pub fn can_redo(&self) -> bool {
        let sessions = || self.sides.iter().map(|side| &side.session);
        sessions().any(Session::can_redo) && !sessions().any(Session::is_redo_run_evicted)
    }

    /// Removes all of the learner's actions, and seeks to the starting point: `position` for a single run, `time` for
    /// several. A single run that had actions is saved before they are removed, and the id of the saved run is
    /// returned.
    pub fn begin_again(&mut self, (position, time): (StepIndex, Time)) -> Option<RunId> {
        if let Some(session) = self.single_session() {
            let kept = session.start_over();
            session.seek_exactly((position, time));
            return kept;
        }
        while self.undo_in_all().is_some() {}
        self.go_to(time);
        None
    }

    /// Returns the index of each side for which `top` finds an action, with that action.
    fn actions_by_side(
        &self,
        top: fn(&Session) -> Option<LearnerAction>,
    ) -> Vec<(usize, LearnerAction)> {
        let sides = self.sides.iter().enumerate();
        sides.filter_map(|(index, side)| Some((index, top(&side.session)?))).collect()
    }

    /// Undoes or redoes one action by calling `switch` on each side that has the action. `switch` returns true on
    /// success. Returns the action's description if `switch` succeeded on any side.
    fn undo_or_redo_in_sides(
        &mut self,
        actions: Vec<(usize, LearnerAction)>,
        switch: fn(&mut Session, &LearnerAction) -> bool,
    ) -> Option<RunEdit> {
        let mut words = None;
        for (index, action) in actions {
            if switch(&mut self.sides[index].session, &action) {
                self.invalidate_differences(action.start.0);
                words = words.or(Some(action.edit));
            }
        }
        words
    }
}

fn multi_run_reversal(what: RunEdit) -> Reversal<RunEdit> {
    Reversal { what, kept: None, refused: Vec::new() }
}

#[cfg(test)]
mod tests;
