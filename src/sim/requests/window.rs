//! The outcomes of a crowd's requests in the last [`WINDOW`].

use crate::time::Time;

use super::{Outcome, Request, RequestLog, WINDOW};

impl RequestLog {
    /// Moves a crowd's window to a time between two assessments, as far as that changes no verdict.
    pub fn move_window(&mut self, now: Time) {
        self.forget_outcomes(now, |log, outcome, count| match outcome {
            Outcome::Correct => false,
            Outcome::Degraded => log.crowd_counts[outcome] == count,
            _ => log.crowd_counts.harmed() == count,
        });
    }

    pub(super) fn forget_outcomes(
        &mut self,
        now: Time,
        is_kept: fn(&RequestLog, Outcome, u64) -> bool,
    ) {
        while let Some(&(time, outcome, count, _)) = self.crowd_outcomes.front()
            && now.since(time) >= WINDOW
            && !is_kept(self, outcome, count)
        {
            self.crowd_counts.remove(outcome, count);
            self.crowd_outcomes.pop_front();
        }
    }

    /// Removes an overdue request from a crowd's window, because its answer is about to be counted.
    pub(super) fn uncount_expiry(&mut self, request: &Request) {
        let first = self.crowd_outcomes.partition_point(|it| it.0 < request.expires_at());
        let mut expiries =
            self.crowd_outcomes.range_mut(first..).take_while(|it| it.0 == request.expires_at());
        if let Some(expiry) =
            expiries.find(|it| it.1 == Outcome::Unanswered && it.2 >= request.count)
        {
            expiry.2 -= request.count;
            self.crowd_counts.remove(Outcome::Unanswered, request.count);
        }
    }
}
