//! Stores newer settings in released types, and recognizes released texts.

use faultline_kit::Lab;
use faultline_sim::{Span, Time};

use super::{Assignment, Variation};

/// [`Assignment`] is released and cannot gain a field, so the line `recover within` is stored as a delay that begins
/// at this time, and therefore delays nothing.
const NEVER: Time = Time(u64::MAX);

impl Assignment {
    /// Returns the time that a program has to recover, if it is judged under random schedules of faults.
    pub(super) fn recovery(&self) -> Option<Span> {
        self.variations.iter().rev().find_map(|it| match it {
            Variation::Delay(NEVER, span) => Some(*span),
            _ => None,
        })
    }

    pub(super) fn set_recovery(&mut self, span: Span) {
        self.variations.push(Variation::Delay(NEVER, span));
    }
}

/// Returns whether this is a built-in text from before 0.3.0, the release that gave the assignments `missed` lines.
pub(super) fn has_legacy_rules(text: &str, labs: &[&Lab]) -> bool {
    labs.iter().flat_map(|lab| lab.earlier).any(|(_, earlier)| *earlier == text)
        && !text.contains("\nmissed ")
}
