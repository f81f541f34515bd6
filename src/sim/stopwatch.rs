//! Adds up the time during which a condition holds.

use crate::{Span, Time};

/// The total time during which a condition has held.
#[derive(Clone, Copy, Debug, Default)]
pub struct Stopwatch {
    /// Start of the current period, while the condition holds.
    since: Option<Time>,
    /// Total duration of the earlier periods.
    earlier: Span,
}

impl Stopwatch {
    /// Returns a running stopwatch. The default one is stopped.
    pub fn started_at(now: Time) -> Stopwatch {
        Stopwatch { since: Some(now), earlier: Span::ZERO }
    }

    /// Starts or stops the watch, unless it is in that state.
    pub fn set_running(&mut self, is_running: bool, now: Time) {
        if is_running != self.since.is_some() {
            *self = Stopwatch { since: is_running.then_some(now), earlier: self.total(now) };
        }
    }

    /// Returns the time for which it has run.
    pub fn total(&self, now: Time) -> Span {
        self.earlier + self.since.map_or(Span::ZERO, |since| now.since(since))
    }
}
