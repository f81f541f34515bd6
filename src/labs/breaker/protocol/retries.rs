//! Retries at the gateway, and how they nest with the breaker.
//!
//! With the retries outermost (resilience4j's default), the breaker admits and counts each attempt. With the breaker
//! outermost, it admits the request once and records only the result of the last attempt.

use faultline_kit::path::{self, AfterCall, CallResult, Job, Outcome, PathCx, Step};
use faultline_kit::{choices, fire, seeded_bug};
use faultline_sim::panel::Passage;
use faultline_sim::{Span, Time};

use super::guard::{BreakerGuard, BreakerImpl, CallTicket, GATEWAY, SERVICE, call_step};
use super::mutations;
use super::rules::reasons;
use super::variants::Flaw;

/// The gateway's retry settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Retries {
    /// Maximum number of calls per request, including the first.
    pub max_attempts: u32,
    /// Delay before each retry.
    pub delay: Span,
    /// Whether calls rejected by the breaker are also retried.
    pub retry_rejected: bool,
    pub outermost: Outermost,
}

choices! {
    /// Selects whether the retries wrap the breaker or the breaker wraps the retries.
    pub enum Outermost {
        Retries,
        Breaker,
    }
}

/// The gateway's retry state for one request.
#[derive(Clone, Copy, Debug, Default)]
pub struct RetryState {
    /// Number of attempts, including those that the breaker rejected.
    attempts: u32,
    /// The ticket that the breaker issued when it admitted the request, and the time of that admission. The field is
    /// set only if the breaker wraps the retries.
    admission: Option<(CallTicket, Time)>,
}

impl BreakerGuard {
    /// Starts the next attempt. Returns the call to make if this attempt bypasses the breaker. Returns `None` if the
    /// caller must first ask the breaker to admit the attempt.
    pub(crate) fn start_attempt(
        &self,
        job: &mut Job<RetryState>,
        cx: PathCx<Self>,
    ) -> Option<Step<CallTicket>> {
        job.note.attempts += 1;
        seeded_bug!(
            cx.config(),
            Flaw::RetryUnasked,
            if job.note.attempts > 1 {
                return Some(mutations::retry_unasked(job, job.note.attempts, cx));
            }
        );

        let (ticket, _) = job.note.admission?;
        seeded_bug!(
            cx.config(),
            Flaw::RetryTakesPermit,
            return mutations::ask_for_another_permit(job.key, cx)
        );
        fire!(cx, RetryInside, attempt = job.note.attempts, key = job.key);
        Some(call_step(SERVICE, Some(cx.config().call_timeout), ticket))
    }

    /// Calls the service for a request that the breaker has admitted.
    pub(crate) fn on_admitted(
        &self,
        job: &mut Job<RetryState>,
        ticket: CallTicket,
        cx: PathCx<Self>,
    ) -> Step<CallTicket> {
        if cx.config().retry_settings().outermost == Outermost::Breaker {
            let since = job.note.admission.map_or(cx.now(), |(_, since)| since);
            job.note.admission = Some((ticket, since));
        }
        call_step(SERVICE, Some(cx.config().call_timeout), ticket)
    }

    /// Handles a rejection by the breaker: schedules a retry if that is enabled, or fails the request.
    pub(crate) fn on_rejected(
        &mut self,
        job: &Job<RetryState>,
        cx: PathCx<Self>,
    ) -> Step<CallTicket> {
        let retries = cx.config().retry_settings();
        let around = retries.retry_rejected && retries.outermost == Outermost::Retries;
        if !around || !can_retry(job, cx) {
            return self.reject_call();
        }
        self.rejected_calls += 1;
        self.record_outcome(Passage::Refused);
        fire!(cx, RetryRejected, key = job.key, delay = retries.delay);
        Step::Wait(retries.delay)
    }

    /// Handles the result of an attempt, and retries if possible. If the breaker wraps the retries, only the last
    /// attempt is recorded in the breaker.
    pub(crate) fn after_attempt(
        &mut self,
        job: &Job<RetryState>,
        call_result: CallResult<CallTicket>,
        cx: PathCx<Self>,
    ) -> AfterCall {
        let retries = cx.config().retry_settings();
        let again = is_retryable(call_result.outcome) && can_retry(job, cx);
        let since = job.note.admission.map(|(_, since)| since);
        if let BreakerImpl::Corrected(_) = self.breaker
            && !(again && since.is_some())
        {
            // A breaker that wraps the retries measures the duration of all attempts together.
            let took = since.map_or(call_result.took, |since| cx.now().since(since));
            self.record_result(job, &CallResult { took, ..call_result }, cx);
        }

        if !again {
            return AfterCall::Answer(path::forwarded_outcome(GATEWAY, call_result.outcome));
        }

        let next = job.note.attempts + 1;
        let ended = call_result.outcome.ended();
        let Retries { max_attempts, delay, .. } = retries;
        fire!(cx, Retry, key = job.key, ended, next, max_attempts, delay);
        AfterCall::Again(delay)
    }
}

/// Returns whether the request has an attempt left, and that attempt can start before the request's deadline.
fn can_retry(job: &Job<RetryState>, cx: PathCx<BreakerGuard>) -> bool {
    let retries = cx.config().retry_settings();
    let has_time = job.left(cx.now()).is_none_or(|left| left > retries.delay);
    job.note.attempts < retries.max_attempts && has_time
}

/// Returns whether a retry could succeed after this outcome.
fn is_retryable(outcome: Outcome) -> bool {
    match outcome {
        Outcome::Failed
        | Outcome::Refused
        | Outcome::Expired
        | Outcome::Conflict
        | Outcome::TimedOut => true,
        Outcome::Ok | Outcome::Degraded | Outcome::Invalid | Outcome::Cancelled => false,
    }
}
