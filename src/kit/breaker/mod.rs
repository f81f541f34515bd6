//! The circuit breaker's state machine. It sends no messages and has no clock: the caller passes in the time.

mod window;

use std::panic::Location;

use faultline_sim::{Span, Time};

use crate::choices;
use crate::path::DecidingLine;

pub use window::{CallCounts, Window};

/// A breaker's thresholds and timings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    /// The type of the sliding window.
    pub window: WindowKind,
    /// Window size, in calls or seconds. For `InARow`, the number of consecutive failures that opens the breaker.
    pub size: u32,
    /// Minimum number of results before the rates are evaluated. The minimum is capped by the size of a count-based
    /// window, and by `permits` while the breaker is half-open.
    pub minimum: u32,
    /// Failure rate, in percent, at or above which the breaker opens.
    pub failure_percent: u32,
    /// Slow-call rate, in percent, at or above which the breaker opens.
    pub slow_percent: u32,
    /// A call is slow if it takes longer than this.
    pub slow_after: Span,
    /// How long the breaker stays open.
    pub open_for: Span,
    /// Whether the open time doubles whenever the probes fail, up to a factor of [`OPEN_TIME_FACTOR_MAX`].
    pub grows: bool,
    /// Number of probe calls permitted while half-open.
    pub permits: u32,
}

/// Maximum factor by which the open time can grow.
pub const OPEN_TIME_FACTOR_MAX: u64 = 16;

choices! {
    /// Type of sliding window.
    pub enum WindowKind {
        /// Consecutive failures, as in the course's code. One success resets the count.
        InARow,
        /// The last [`Settings::size`] calls.
        Count,
        /// The calls of the last [`Settings::size`] seconds.
        Time,
    }
}

/// The state of a breaker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// All calls are admitted, and their results are counted.
    Closed,
    /// All calls are rejected until `wait` has passed.
    Open {
        /// When the breaker opened.
        since: Time,
        /// How long the breaker stays open.
        wait: Span,
    },
    /// A few probes are admitted, and their results decide the next state.
    HalfOpen(Probes),
}

/// Permit counts of a half-open breaker. `free + in_flight + completed` must equal `permits`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Probes {
    /// Number of permits.
    pub permits: u32,
    /// Number of results needed to close or reopen the breaker.
    pub results_needed: u32,
    /// Permits that no call has taken.
    pub free: u32,
    /// Probes without a result yet.
    pub in_flight: u32,
    /// Probes with a result.
    pub completed: u32,
    /// Probes that failed.
    pub failed: u32,
    /// Probes that were slow.
    pub slow: u32,
}

/// Identifies the generation that admitted a call. Every state change starts a new generation, as in gobreaker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ticket {
    /// The breaker's generation at the time of admission.
    pub generation: u64,
}

/// A call's result, as the breaker classifies it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallOutcome {
    /// The callee answered.
    Success,
    /// The callee failed or did not answer.
    Failure,
    /// An invalid or cancelled call, which says nothing about the callee's health.
    Ignored,
}

/// The breaker's decision on whether a call may proceed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Admission {
    /// The call may proceed. Its result must be recorded with this ticket.
    Admitted(Ticket),
    /// Rejected: the breaker is open, and this much of its wait remains.
    Open(Span),
    /// Rejected: the breaker is half-open, and no permit is free.
    NoPermit,
}

/// The effect of recording a call's result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    /// The result was counted, and the state is unchanged.
    Counted,
    /// The result was not counted.
    Ignored,
    /// The result was discarded, because the breaker has changed state since it admitted the call.
    Stale,
    /// The failure rate reached its threshold, so the breaker opened.
    TooManyFailed(CallCounts),
    /// The slow-call rate reached its threshold, so the breaker opened.
    TooManySlow(CallCounts),
    /// The breaker opened after this many consecutive failures.
    ConsecutiveFailures(u32),
    /// Enough probes succeeded, so the breaker closed.
    ProbesSucceeded,
    /// Too many probes failed, so the breaker reopened. For `InARow`, one failure is enough.
    ProbesFailed,
    /// Too many probes were slow, so the breaker reopened.
    ProbesSlow,
}

/// A circuit breaker.
#[derive(Clone, Debug)]
pub struct Breaker {
    /// The current state.
    pub state: State,
    /// Increases with every change of state.
    pub generation: u64,
    /// The recent results.
    pub window: Window,
    /// Number of times the breaker has opened since it was last closed.
    consecutive_openings: u32,
    line: DecidingLine,
}

impl Breaker {
    /// Returns a closed breaker.
    pub fn new(settings: &Settings) -> Breaker {
        Breaker {
            state: State::Closed,
            generation: 1,
            window: Window::new(settings),
            consecutive_openings: 0,
            line: DecidingLine::default(),
        }
    }

    /// Returns the source line of the last decision about a call, a result or the state.
    pub fn deciding_line(&self) -> &'static Location<'static> {
        self.line.get()
    }

    /// Admits or rejects a call.
    pub fn admit(&mut self, now: Time, settings: &Settings) -> Admission {
        self.try_half_open(now, settings);
        let ticket = Ticket { generation: self.generation };
        match &mut self.state {
            State::Closed => self.line.mark(Admission::Admitted(ticket)),
            State::Open { since, wait } => {
                self.line.mark(Admission::Open((*since + *wait).since(now)))
            }
            State::HalfOpen(probes) => {
                if probes.free == 0 {
                    return self.line.mark(Admission::NoPermit);
                }
                probes.free -= 1;
                probes.in_flight += 1;
                self.line.mark(Admission::Admitted(ticket))
            }
        }
    }

    /// Moves to half-open if the wait is over, and returns whether it did. The elapsed time must be strictly longer
    /// than the wait, as in resilience4j and Hystrix.
    pub fn try_half_open(&mut self, now: Time, settings: &Settings) -> bool {
        let State::Open { since, wait } = self.state else { return false };
        if now <= since + wait {
            return false;
        }

        let probes = Probes {
            permits: settings.permits,
            results_needed: settings.probes_needed(),
            free: settings.permits,
            ..Probes::default()
        };
        self.transition(State::HalfOpen(probes));
        true
    }

    /// Records the result and duration of an admitted call.
    pub fn record(
        &mut self,
        now: Time,
        ticket: Ticket,
        result: CallOutcome,
        duration: Span,
        settings: &Settings,
    ) -> Decision {
        if ticket.generation != self.generation {
            return self.line.mark(Decision::Stale);
        }

        let slow = duration > settings.slow_after;
        match &mut self.state {
            State::Closed if result == CallOutcome::Ignored => self.line.mark(Decision::Ignored),
            State::Closed => {
                self.window.push(now, result == CallOutcome::Failure, slow, settings);
                self.evaluate_window(now, settings)
            }
            // Unreachable: an open breaker admits no calls, so no ticket has its generation.
            State::Open { .. } => Decision::Stale,
            State::HalfOpen(probes) => {
                probes.in_flight -= 1;
                if result == CallOutcome::Ignored {
                    probes.free += 1;
                    return self.line.mark(Decision::Ignored);
                }
                probes.completed += 1;
                probes.failed += u32::from(result == CallOutcome::Failure);
                probes.slow += u32::from(slow);
                self.evaluate_probes(now, settings)
            }
        }
    }

    fn evaluate_window(&mut self, now: Time, settings: &Settings) -> Decision {
        let rates = self.window.rates(now, settings);
        if settings.window == WindowKind::InARow {
            let failures = self.window.consecutive_failures();
            if failures >= settings.size {
                return self.open(Decision::ConsecutiveFailures(failures), now, settings);
            }
        } else if rates.calls >= settings.min_calls() {
            if rates.failed_at_least(settings.failure_percent) {
                return self.open(Decision::TooManyFailed(rates), now, settings);
            }
            if rates.slow_at_least(settings.slow_percent) {
                return self.open(Decision::TooManySlow(rates), now, settings);
            }
        }

        self.line.mark(Decision::Counted)
    }

    fn evaluate_probes(&mut self, now: Time, settings: &Settings) -> Decision {
        let State::HalfOpen(probes) = self.state else { return Decision::Counted };
        // With the consecutive-failures window, one failed probe reopens the breaker without waiting for the other
        // probes, as in gobreaker.
        let is_decided = settings.window == WindowKind::InARow && probes.failed > 0;
        if probes.completed < probes.results_needed && !is_decided {
            return self.line.mark(Decision::Counted);
        }

        let Probes { completed, failed, slow, .. } = probes;
        let rates = CallCounts { calls: completed, failed, slow };
        let has_rates = settings.window != WindowKind::InARow;
        if is_decided || has_rates && rates.failed_at_least(settings.failure_percent) {
            self.open(Decision::ProbesFailed, now, settings)
        } else if has_rates && rates.slow_at_least(settings.slow_percent) {
            self.open(Decision::ProbesSlow, now, settings)
        } else {
            self.close(settings);
            Decision::ProbesSucceeded
        }
    }

    #[track_caller]
    fn open(&mut self, cause: Decision, now: Time, settings: &Settings) -> Decision {
        let growth = if settings.grows { 1 << self.consecutive_openings.min(10) } else { 1 };
        let wait = Span(settings.open_for.us() * growth.min(OPEN_TIME_FACTOR_MAX));
        self.consecutive_openings += 1;
        self.transition(State::Open { since: now, wait });
        cause
    }

    /// Closes the breaker, and empties its window.
    #[track_caller]
    pub fn close(&mut self, settings: &Settings) {
        self.consecutive_openings = 0;
        self.window = Window::new(settings);
        self.transition(State::Closed);
    }

    #[track_caller]
    fn transition(&mut self, state: State) {
        self.state = self.line.mark(state);
        self.generation += 1;
    }
}

impl Settings {
    /// Returns the number of results needed to evaluate the window. A full count-based window is enough, even if it is
    /// smaller than the minimum (resilience4j, `CircuitBreakerMetrics`).
    pub fn min_calls(&self) -> u32 {
        match self.window {
            WindowKind::InARow | WindowKind::Time => self.minimum,
            WindowKind::Count => self.minimum.min(self.size),
        }
    }

    /// Returns the number of probe results needed to leave the half-open state. For count and time windows, this is the
    /// smaller of `minimum` and `permits`, as in resilience4j. For `InARow` (gobreaker), all probes must succeed.
    pub fn probes_needed(&self) -> u32 {
        match self.window {
            WindowKind::InARow => self.permits,
            WindowKind::Count | WindowKind::Time => self.minimum.min(self.permits),
        }
    }
}
