//! Stores newer settings in released types.

use faultline_sim::Time;

use super::programs::random_faults::Recovery;
use super::{Assignment, Variation};

/// [`Assignment`] is released and cannot gain a field, so a [`Recovery`] is stored as a delay that begins after this
/// time, and therefore delays nothing.
const NEVER: u64 = u64::MAX - u32::MAX as u64;

impl Assignment {
    /// Returns the settings of the random schedules, if the assignment has any.
    pub(super) fn recovery(&self) -> Option<Recovery> {
        self.variations.iter().rev().find_map(|it| match *it {
            Variation::Delay(time, within) => {
                Some(Recovery { within, first_run: time.0.checked_sub(NEVER)? })
            }
            Variation::Nodes(_) => None,
        })
    }

    pub(super) fn set_recovery(&mut self, Recovery { within, first_run }: Recovery) {
        self.variations.push(Variation::Delay(Time(NEVER.saturating_add(first_run)), within));
    }
}
