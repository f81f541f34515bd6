//! Seeks back to the previous turning point.

use super::{MoveResult, Session};

impl Session {
    /// Seeks back to the turning point before the current one, or to the start if there is none.
    pub fn back_to_change(&mut self) -> MoveResult {
        let before = self.position().saturating_sub(1);
        let turning = |step: &u64| self.marks().get(*step).is_some_and(|mark| mark.turning);
        let last = (0..before).rev().find(turning);
        self.seek_step(last.map_or(0, |step| step + 1))
    }
}
