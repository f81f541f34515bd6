//! Lets a state machine that cannot fire rules remember where it made its last decision.

use std::panic::Location;

/// The source line of a state machine's last decision. The code that fires the rule passes it to
/// [`Cx::decided_at`](faultline_sim::Cx::decided_at), so that the page marks the decision and not its report.
#[derive(Clone, Copy, Debug)]
pub struct DecidingLine(&'static Location<'static>);

impl Default for DecidingLine {
    fn default() -> DecidingLine {
        DecidingLine(Location::caller())
    }
}

impl DecidingLine {
    /// Remembers the calling line, and returns `decision`.
    #[track_caller]
    pub fn mark<T>(&mut self, decision: T) -> T {
        self.0 = Location::caller();
        decision
    }

    /// Returns the line that was marked last.
    pub fn get(self) -> &'static Location<'static> {
        self.0
    }
}
