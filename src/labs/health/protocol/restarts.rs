//! Exponential backoff between restarts of a server, like Kubernetes' CrashLoopBackOff. It sends no messages and has no
//! clock.

use faultline_sim::{Span, Time};

/// A series of restarts of one server in quick succession.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RestartBackoff {
    /// Time at which the last restart was ordered.
    last_restart_at: Time,
    /// Number of restarts in the series.
    restart_count: u32,
}

/// The longest wait between restarts, as a multiple of the first wait. In Kubernetes, the wait grows from 10 s to 300
/// s.
const BACKOFF_FACTOR_MAX: u64 = 30;

/// Time without a restart after which the backoff resets, as a multiple of the longest wait. In Kubernetes, this time
/// is 10 minutes.
const RESET_AFTER_FACTOR: u64 = 2;

impl RestartBackoff {
    /// Records a restart at `now`, and starts a new series if the backoff of the previous series has reset.
    pub fn after_restart(
        before: Option<RestartBackoff>,
        now: Time,
        backoff: Span,
    ) -> RestartBackoff {
        let recent = before.filter(|it| !it.has_reset(now, backoff));
        RestartBackoff {
            last_restart_at: now,
            restart_count: recent.map_or(1, |it| it.restart_count + 1),
        }
    }

    /// Returns the time since the last restart.
    pub fn since_last_restart(&self, now: Time) -> Span {
        now.since(self.last_restart_at)
    }

    /// Returns the required wait between the last restart and the next, or zero if the backoff has reset.
    pub fn required_wait(&self, now: Time, backoff: Span) -> Span {
        if self.has_reset(now, backoff) {
            return Span::ZERO;
        }
        let doubled = 1_u64 << (self.restart_count - 1).min(10);
        Span(backoff.0 * doubled.min(BACKOFF_FACTOR_MAX))
    }

    fn has_reset(&self, now: Time, backoff: Span) -> bool {
        self.since_last_restart(now).0 > backoff.0 * BACKOFF_FACTOR_MAX * RESET_AFTER_FACTOR
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn secs(secs: u64) -> Time {
        Time::ZERO + Span::from_secs(secs)
    }

    /// "After containers in a Pod exit, the kubelet restarts them with an exponential backoff delay (10s, 20s,
    /// 40s, …), that is capped at 300 seconds. Once a container has executed for 10 minutes without any problems,
    /// the kubelet resets the restart backoff timer" (Kubernetes, Pod Lifecycle).
    #[test]
    fn the_restart_backoff_matches_kubernetes() {
        let backoff = Span::from_secs(10);
        let mut restarts = RestartBackoff::after_restart(None, secs(0), backoff);
        let mut now = 0;
        for wait in [10, 20, 40, 80, 160, 300, 300] {
            assert_eq!(restarts.required_wait(secs(now), backoff), Span::from_secs(wait));
            now += wait;
            restarts = RestartBackoff::after_restart(Some(restarts), secs(now), backoff);
        }

        assert_eq!(restarts.required_wait(secs(now + 600), backoff), Span::from_secs(300));
        assert_eq!(restarts.required_wait(secs(now + 601), backoff), Span::ZERO);
        let first_again = RestartBackoff::after_restart(Some(restarts), secs(now + 601), backoff);
        assert_eq!(first_again.required_wait(secs(now + 601), backoff), backoff);
    }
}
