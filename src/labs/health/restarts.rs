//! How long to wait before a server is restarted again: Kubernetes' CrashLoopBackOff. No messages, no clock of
//! its own.

use faultline_sim::{Span, Time};

/// Restarts of one server that came soon one after the other.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Restarts {
    /// When the last one was ordered.
    at: Time,
    /// How many there were.
    count: u32,
}

/// The longest wait, as a multiple of the first: 10 s and 300 s in Kubernetes.
const LONGEST: u64 = 30;

/// After so many times the longest wait without a restart, the next one counts as the first: 10 minutes in
/// Kubernetes.
const FORGOTTEN: u64 = 2;

impl Restarts {
    /// One more, now.
    pub fn add(before: Option<Restarts>, now: Time, backoff: Span) -> Restarts {
        let recent = before.filter(|it| !it.is_forgotten(now, backoff));
        Restarts { at: now, count: recent.map_or(1, |it| it.count + 1) }
    }

    /// How long ago the last one was.
    pub fn since(&self, now: Time) -> Span {
        now.since(self.at)
    }

    /// How long the next one has to wait, counted from the last; nothing if that is forgotten.
    pub fn wait(&self, now: Time, backoff: Span) -> Span {
        if self.is_forgotten(now, backoff) {
            return Span::ZERO;
        }
        let doubled = 1_u64 << (self.count - 1).min(10);
        Span(backoff.0 * doubled.min(LONGEST))
    }

    fn is_forgotten(&self, now: Time, backoff: Span) -> bool {
        self.since(now).0 > backoff.0 * LONGEST * FORGOTTEN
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
    fn the_wait_is_that_of_kubernetes() {
        let backoff = Span::from_secs(10);
        let (mut restarts, mut now) = (Restarts::add(None, secs(0), backoff), 0);
        for wait in [10, 20, 40, 80, 160, 300, 300] {
            assert_eq!(restarts.wait(secs(now), backoff), Span::from_secs(wait));
            now += wait;
            restarts = Restarts::add(Some(restarts), secs(now), backoff);
        }
        assert_eq!(restarts.wait(secs(now + 600), backoff), Span::from_secs(300));
        assert_eq!(restarts.wait(secs(now + 601), backoff), Span::ZERO);
        let first_again = Restarts::add(Some(restarts), secs(now + 601), backoff);
        assert_eq!(first_again.wait(secs(now + 601), backoff), backoff);
    }
}
