//! Par: the cost of a good shift, against which a learner's shift is graded.

use faultline_play::script::values;

use super::plan::parse_whole_seconds;
use super::read::ACTIONS_MAX;
use super::shift::MILLION;
use super::{OnCallShift, ShiftEnd};

/// The most that a shift may use and still earn all points.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Par {
    /// The error budget, in seconds of complete outage.
    pub budget_seconds: u64,
    /// The number of actions. Cancelled and free actions do not count.
    pub actions: u64,
    /// For each action of the outage, whether it is free.
    pub(crate) is_free: [bool; ACTIONS_MAX],
}

impl Par {
    /// Parses `18s, 2 actions`.
    pub(super) fn read(text: &str) -> Result<Par, String> {
        let text = text.to_lowercase();
        let (budget, actions) = text
            .split_once([',', ';'])
            .ok_or("expected a budget and a number of actions, as in `par 18s, 2 actions`")?;

        let actions = actions.trim_end_matches(['s', '.']).trim_end_matches("action");
        Ok(Par {
            budget_seconds: parse_whole_seconds(budget.trim())?,
            actions: values::whole(actions.trim())?,
            is_free: [false; ACTIONS_MAX],
        })
    }

    /// Returns how many of a shift's actions count against par.
    pub fn counted_actions(self, shift: &OnCallShift) -> u64 {
        shift.issued_actions().iter().filter(|it| !self.is_free(it.action)).count() as u64
    }

    /// Returns whether the outage's action with this index does not count against par.
    pub fn is_free(self, action: usize) -> bool {
        self.is_free.get(action) == Some(&true)
    }

    /// Returns whether a shift has restored the service, has done so within par's budget, and within par's actions.
    pub fn goals_reached(self, shift: &OnCallShift) -> [bool; 3] {
        let is_restored = shift.end() == Some(ShiftEnd::Restored);
        [
            is_restored,
            is_restored && shift.budget_spent() <= self.budget_seconds * MILLION,
            is_restored && self.counted_actions(shift) <= self.actions,
        ]
    }
}
