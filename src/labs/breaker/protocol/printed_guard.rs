//! Connects the course's breaker (`as-printed`) to the gateway, and reports which of its flaws each call meets.

use faultline_kit::breaker::Ticket;
use faultline_kit::fire;
use faultline_kit::path::{CallResult, Job, Outcome, PathCx, Step};
use faultline_sim::{Span, Time};

use super::guard::{BreakerGuard, BreakerImpl, CallTicket, ChangeReason, SERVICE, call_step};
use super::printed::{AsPrintedBreaker, StateKind, WallTime};
use super::retries::RetryState;
use super::rules::reasons;

impl BreakerImpl {
    /// Returns the course's breaker in place of the corrected one.
    pub(crate) fn into_printed(self, now: Time) -> BreakerImpl {
        let BreakerImpl::Corrected(_) = self else { return self };
        BreakerImpl::AsPrinted {
            breaker: AsPrintedBreaker::new(),
            clock_set_back: Span::ZERO,
            failed_at: now,
            probes: 0,
        }
    }

    /// Sets back the wall clock, which only the course's breaker reads.
    pub(crate) fn set_wall_clock_back(&mut self, by: Span) {
        if let BreakerImpl::AsPrinted { clock_set_back, .. } = self {
            *clock_set_back += by;
        }
    }
}

impl BreakerGuard {
    pub(crate) fn admit_as_printed(&mut self, cx: PathCx<Self>) -> Step<CallTicket> {
        let now = cx.now();
        let timeout = cx.config().breaker_settings().open_for;
        let BreakerImpl::AsPrinted { breaker, clock_set_back: back, failed_at, probes } =
            &mut self.breaker
        else {
            return Step::Answer(Outcome::Failed);
        };

        let before = breaker.state;
        if !breaker.try_admit(WallTime::at(now, *back), timeout) {
            let since = now.since(*failed_at);
            if since > timeout {
                fire!(cx, PrintedWallClock, since);
            }
            fire!(cx, PrintedRefuse, timeout);
            return self.reject_call();
        }

        let ticket = Ticket { generation: breaker.transition_count };
        let probe = breaker.state == StateKind::HalfOpen;
        if probe {
            *probes += 1;
        }

        match (before, breaker.state) {
            (StateKind::Open, StateKind::HalfOpen) => {
                self.last_change = (now, ChangeReason::AsPrinted("the timeout is over"));
                fire!(cx, PrintedHalfOpen, timeout);
            }
            (_, StateKind::HalfOpen) => fire!(cx, PrintedAdmitAll, probes),
            _ => fire!(cx, PrintedCall),
        }

        call_step(SERVICE, None, CallTicket { ticket, is_probe: probe })
    }

    pub(crate) fn record_result_as_printed(
        &mut self,
        job: &Job<RetryState>,
        call_result: &CallResult<CallTicket>,
        cx: PathCx<Self>,
    ) {
        let now = cx.now();
        let settings = cx.config().breaker_settings();
        let key = job.key;
        let took = call_result.took;
        let ended = call_result.outcome.ended();

        let BreakerImpl::AsPrinted { breaker, clock_set_back: back, failed_at, probes } =
            &mut self.breaker
        else {
            return;
        };

        let before = breaker.state;
        let failures = breaker.failure_count;
        if call_result.ticket.is_probe {
            *probes = probes.saturating_sub(1);
        }

        let stale = call_result.ticket.ticket.generation != breaker.transition_count;
        match call_result.outcome {
            Outcome::Cancelled => {
                fire!(cx, PrintedCancelUnseen, key, state = format!("{before:?}"))
            }
            Outcome::Ok | Outcome::Degraded => {
                breaker.on_success();
                match (before, failures) {
                    (StateKind::Open, _) if call_result.ticket.is_probe => {
                        fire!(cx, PrintedOtherProbe, key, ended, took, failures)
                    }
                    (StateKind::Open, _) => {
                        fire!(cx, PrintedLateSuccess, key, ended, took, failures)
                    }
                    (StateKind::Closed, 1..) => {
                        fire!(cx, PrintedForgive, key, ended, took, failures)
                    }
                    _ if took > settings.slow_after => {
                        fire!(cx, PrintedSlowUnseen, key, ended, took, failures)
                    }
                    _ => fire!(cx, PrintedSuccess, key, ended, took, failures),
                }

                if before != StateKind::Closed {
                    self.last_change = (now, ChangeReason::AsPrinted("a call succeeded"));
                    cx.trust(SERVICE);
                }
            }
            _ => {
                let since = now.since(std::mem::replace(failed_at, now));
                let first = breaker.last_failure_time.is_none();
                breaker.on_failure(WallTime::at(now, *back), settings.size);

                let failures = breaker.failure_count;
                match before {
                    _ if call_result.outcome == Outcome::Invalid => {
                        fire!(cx, PrintedCallersError, key, ended, failures)
                    }
                    StateKind::Open if stale => fire!(cx, PrintedLateFailure, key, ended, failures),
                    StateKind::Closed if !first && since > settings.open_for => {
                        fire!(cx, PrintedNeverExpires, key, ended, failures)
                    }
                    _ => fire!(cx, PrintedFailure, key, ended, failures),
                }

                let opened = before != StateKind::Open && breaker.state == StateKind::Open;
                if opened {
                    self.last_change =
                        (now, ChangeReason::AsPrinted("failure_count has reached the threshold"));
                    fire!(cx, PrintedOpen, failures);
                    cx.suspect(SERVICE);
                }
            }
        }
    }
}
