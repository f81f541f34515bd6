//! A line-by-line port of the course's circuit breaker.
//!
//! The original neither imports `time` nor defines `CircuitBreakerOpenError`; this port supplies both. `time.time()` is
//! the machine's wall clock, which can be set back.

use faultline_sim::{Span, Time};

/// The course's `CircuitBreaker(failure_threshold, timeout)` class.
#[derive(Clone, Debug)]
pub struct AsPrintedBreaker {
    pub failure_count: u32,
    pub last_failure_time: Option<WallTime>,
    pub state: StateKind,
    /// Number of state changes. The original has no such counter; the narration uses it to recognize calls that were
    /// admitted in an earlier state.
    pub transition_count: u64,
}

/// The state of a breaker without its data. These are the values of `self.state` in the course's code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StateKind {
    Closed,
    Open,
    HalfOpen,
}

/// A wall-clock time in microseconds. It is not monotonic.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct WallTime(pub i64);

impl WallTime {
    /// Returns the wall-clock time at `now`, on a machine whose clock has been set back by a total of `back`.
    pub fn at(now: Time, back: Span) -> WallTime {
        WallTime(now.0 as i64 - back.us() as i64)
    }
}

impl AsPrintedBreaker {
    pub fn new() -> AsPrintedBreaker {
        AsPrintedBreaker {
            failure_count: 0,
            last_failure_time: None,
            state: StateKind::Closed,
            transition_count: 0,
        }
    }

    /// Implements the check at the start of the original's `call` method. Returns false where the original raises
    /// `CircuitBreakerOpenError`.
    pub fn try_admit(&mut self, now: WallTime, timeout: Span) -> bool {
        if self.state == StateKind::Open {
            let last = self.last_failure_time.expect("an open breaker has recorded a failure");
            if now.0 - last.0 > timeout.us() as i64 {
                self.transition(StateKind::HalfOpen);
            } else {
                return false;
            }
        }
        true
    }

    pub fn on_success(&mut self) {
        self.failure_count = 0;
        self.transition(StateKind::Closed);
    }

    pub fn on_failure(&mut self, now: WallTime, failure_threshold: u32) {
        self.failure_count += 1;
        self.last_failure_time = Some(now);
        if self.failure_count >= failure_threshold {
            self.transition(StateKind::Open);
        }
    }

    fn transition(&mut self, state: StateKind) {
        self.transition_count += u64::from(self.state != state);
        self.state = state;
    }
}
