//! The seeded bugs. They alter the state or the decisions of the kit's correct breaker.

use faultline_kit::breaker::{Admission, Breaker, CallOutcome, Decision, State, Ticket};
use faultline_kit::fire;
use faultline_kit::path::{CallResult, Job, Key, Outcome, PathCx, Step};

use super::guard::{BreakerGuard, CallTicket, NO_BREAKER_TICKET, SERVICE, call_step};
use super::retries::RetryState;
use super::rules::reasons;

/// Admits a probe although no permit is free. Returns its ticket if the probes now exceed the permits.
pub fn admit_excess_probe(
    breaker: &mut Breaker,
    admission: Admission,
    key: Key,
    cx: PathCx<BreakerGuard>,
) -> Option<CallTicket> {
    let State::HalfOpen(probes) = &mut breaker.state else { return None };
    if admission == Admission::NoPermit {
        probes.in_flight += 1;
    }
    if probes.in_flight + probes.completed <= probes.permits {
        return None;
    }

    fire!(cx, ProbesUnbounded, key, free = probes.free, permits = probes.permits);
    Some(CallTicket { ticket: Ticket { generation: breaker.generation }, is_probe: true })
}

/// Counts an invalid request as a failure of the service.
pub fn blame_service(
    outcome: Outcome,
    correct: CallOutcome,
    key: Key,
    cx: PathCx<BreakerGuard>,
) -> CallOutcome {
    if outcome != Outcome::Invalid {
        return correct;
    }

    fire!(cx, CallersErrorsCount, key);
    CallOutcome::Failure
}

/// Takes away the permit that an ignored probe has just released. Returns whether it did.
pub fn leak_permit(
    breaker: &mut Breaker,
    call: &CallResult<CallTicket>,
    key: Key,
    cx: PathCx<BreakerGuard>,
) -> bool {
    let State::HalfOpen(probes) = &mut breaker.state else { return false };

    probes.free -= 1;
    fire!(cx, PermitLeaks, key, ended = call.outcome.ended(), service = SERVICE);
    true
}

/// Restarts an open breaker's wait after a stale failure. Returns whether the wait has changed.
pub fn restart_wait(
    breaker: &mut Breaker,
    call: &CallResult<CallTicket>,
    key: Key,
    cx: PathCx<BreakerGuard>,
) -> bool {
    let State::Open { since, .. } = &mut breaker.state else { return false };
    if *since == cx.now() {
        return false;
    }

    *since = cx.now();
    fire!(cx, LateFailureRestarts, key, ended = call.outcome.ended());
    true
}

/// Closes the breaker after a stale success, and returns the decision that this imitates.
pub fn close_on_stale_success(
    breaker: &mut Breaker,
    call: &CallResult<CallTicket>,
    key: Key,
    cx: PathCx<BreakerGuard>,
) -> Decision {
    breaker.close(&cx.config().breaker_settings());
    fire!(cx, StaleCounts, key, ended = call.outcome.ended(), took = call.took);
    Decision::ProbesSucceeded
}

/// Sends a retry straight to the service.
pub fn retry_unasked(
    job: &Job<RetryState>,
    attempt: u32,
    cx: PathCx<BreakerGuard>,
) -> Step<CallTicket> {
    fire!(cx, RetryUnasked, key = job.key, attempt);
    call_step(SERVICE, Some(cx.config().call_timeout), NO_BREAKER_TICKET)
}

/// Lets a retry ask the breaker again, although its request has been admitted.
pub fn ask_for_another_permit(key: Key, cx: PathCx<BreakerGuard>) -> Option<Step<CallTicket>> {
    fire!(cx, RetryTakesPermit, key);
    None
}
