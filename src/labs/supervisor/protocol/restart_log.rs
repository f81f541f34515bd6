//! Tracks restart attempts in a sliding window (OTP's restart intensity), and computes the backoff.

use std::rc::Rc;

use faultline_sim::{Span, Time};

/// The times of recent restart attempts, on the supervisor's clock. Cheap to clone.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RestartLog {
    /// Times of the attempts, oldest first. Attempts that have left the window are dropped, so the list is never longer
    /// than the restart limit.
    attempts: Rc<Vec<Time>>,
}

impl RestartLog {
    /// Returns the number of attempts in the window that ends at `now`. The window is closed at both ends, as in OTP
    /// (`supervisor.erl`: `Now =< Then + Period`), so an attempt exactly one window ago counts.
    pub fn count_in_window(&self, now: Time, window: Span) -> u64 {
        self.attempts.iter().filter(|at| now.since(**at) <= window).count() as u64
    }

    /// Like [`RestartLog::count_in_window`], but excludes an attempt exactly one window ago, as the course's code does.
    pub fn count_in_half_open_window(&self, now: Time, window: Span) -> u64 {
        self.attempts.iter().filter(|at| now.since(**at) < window).count() as u64
    }

    /// Records an attempt at `now`, and drops the attempts that have left the window.
    pub fn record_attempt(&mut self, now: Time, window: Span) {
        let mut kept: Vec<Time> =
            self.attempts.iter().copied().filter(|at| now.since(*at) <= window).collect();
        kept.push(now);
        self.attempts = Rc::new(kept);
    }

    /// Returns the recorded attempts, oldest first.
    pub fn attempts(&self) -> &[Time] {
        &self.attempts
    }
}

/// Returns the delay before the next attempt: `base`, doubled for each recent attempt, and capped at `max`.
pub fn backoff_delay(base: Span, max: Span, attempts: u64) -> Span {
    let factor = 1_u64.checked_shl(attempts.min(63) as u32).unwrap_or(u64::MAX);
    Span(base.0.saturating_mul(factor)).min(max)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// With a 300 s window, the restarts at 0, 100 and 200 s are all still in the window when the process crashes at
    /// 300 s. OTP therefore gives up, whereas the course's code restarts again (flaw SV-5).
    #[test]
    fn restart_window_includes_attempts_on_the_boundary_as_in_otp() {
        let window = Span::from_secs(300);
        let mut record = RestartLog::default();
        for at in [0, 100, 200] {
            record.record_attempt(Time::ZERO + Span::from_secs(at), window);
        }
        let now = Time::ZERO + Span::from_secs(300);
        assert_eq!(record.count_in_window(now, window), 3);
        assert_eq!(record.count_in_half_open_window(now, window), 2);
        assert_eq!(record.count_in_window(now + Span::from_us(1), window), 2);
    }

    #[test]
    fn the_backoff_doubles_up_to_the_maximum() {
        let wait = |n| backoff_delay(Span::from_ms(100), Span::from_ms(1_000), n).0 / 1_000;
        assert_eq!([wait(0), wait(1), wait(3), wait(4), wait(200)], [100, 200, 800, 1_000, 1_000]);
    }
}
