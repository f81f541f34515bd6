//! Restricts the learner's actions in a session, for example to those that an embedded frame's URL allows.

use std::rc::Rc;

use crate::script;
use faultline_sim::{Input, InputError, StepIndex, tr};

use super::Session;

/// Returns the reason why an input is forbidden, or `None` if it is allowed.
pub type ActionFilter = Rc<dyn Fn(&Input) -> Option<String>>;

impl Session {
    /// Sets the filter for performing, editing and undoing actions. The filter does not apply to the script that the
    /// run follows.
    pub fn forbid(&mut self, filter: ActionFilter) {
        self.action_filter = Some(filter);
    }

    /// Returns the filter, if there is one.
    pub fn action_filter(&self) -> Option<&ActionFilter> {
        self.action_filter.as_ref()
    }

    /// Forbids any change to the steps so far, because a lesson's task is judged from here.
    pub fn fix_past(&mut self) {
        self.fixed_until = self.current_position();
    }

    /// Fails if the run cannot be changed at this position.
    pub(super) fn check_changeable(&self, position: StepIndex) -> Result<(), InputError> {
        let (first, time) = self.fixed_until;
        if position < first {
            return Err(InputError(tr!(
                "the task begins at {time}, so choose that time or a later one"
            )));
        }
        Ok(())
    }

    /// Returns whether the filter allows an input.
    pub fn permits(&self, input: &Input) -> bool {
        self.check_permitted(input).is_ok()
    }

    /// Fails with the filter's reason if an input is forbidden.
    pub(super) fn check_permitted(&self, input: &Input) -> Result<(), InputError> {
        let why = self.action_filter.as_ref().and_then(|filter| filter(input));
        why.map_or(Ok(()), |why| Err(InputError(why)))
    }

    /// Like `check_permitted`, for an action in script syntax. Any selector is replaced by an arbitrary node.
    pub(super) fn check_text_permitted(&self, words: &str) -> Result<(), InputError> {
        if self.action_filter.is_none() {
            return Ok(());
        }
        self.check_permitted(&script::any_input(words, self.lab()).map_err(InputError)?)
    }

    /// Fails if the filter forbids editing the action at this index of the script bar.
    pub fn permit_chip(&self, index: usize) -> Result<(), InputError> {
        let chip = self.chips().into_iter().nth(index);
        chip.map_or(Ok(()), |chip| self.check_text_permitted(&chip.words))
    }
}
