//! A port of the course's `call_with_timeout(lambda: retry_with_exponential_backoff(f), deadline)`, where `f` is a call
//! that may have its own timeout.
//!
//! Each node is one process. `signal.alarm` provides a single alarm per process and takes whole seconds. The code that
//! is running when the alarm fires gets a TimeoutError. In this simulation, the error goes to the newest call in
//! flight. If no call is in flight, the error goes to the newest request that is sleeping before a retry.

use faultline_kit::fire;
use faultline_kit::path::{
    self, AfterCall, CallId, CallResult, Job, Outcome, PathCx, SequenceMap, Step, Timer, unit,
};
use faultline_sim::{NodeId, Span, Time, exactly};

use super::mechanism::is_permanent_failure;
use super::retrier::{
    CallContext, NO_TIME_LIMIT_CLASS, Retrier, RetryDecision, RetryState, WORKER_THREAD_CLASS,
};
use super::rules::reasons;

/// State of the process-wide `signal.alarm`.
#[derive(Clone, Copy, Debug, Default)]
pub struct Alarm {
    /// Time at which the alarm fires, if it is set.
    fires_at: Option<Time>,
    /// Whether unrelated code in the process set the alarm.
    set_by_unrelated_code: bool,
    /// Whether the course's `timeout_handler` has replaced the program's own SIGALRM handler. The course's code never
    /// restores the original handler.
    timeout_handler_installed: bool,
}

/// The code that a time limit wraps.
enum AlarmScope {
    Retries,
    Call,
}

impl Retrier {
    pub fn printed_before_call(
        &mut self,
        job: &mut Job<RetryState>,
        to: NodeId,
        cx: PathCx<Self>,
    ) -> Step<CallContext> {
        let timeout = cx.config().call_timeout_of(self.me);
        let deadline = cx.config().deadline;
        let key = job.key;
        let limited = job.class.0 != NO_TIME_LIMIT_CLASS;
        if job.class.0 == WORKER_THREAD_CLASS {
            fire!(cx, PrintedTypeError::WorkerThread);
            return Step::Answer(Outcome::Failed);
        }

        let attempt = attempts_made(job);
        if attempt == 0 && limited {
            if alarm_raises_type_error(deadline, cx) {
                return Step::Answer(Outcome::Failed);
            }
            self.set_alarm(deadline, AlarmScope::Retries, cx);
        }

        if cx.config().attempts == 0 {
            fire!(cx, PrintedNeverCalls);
            return Step::Answer(Outcome::Cancelled);
        }
        if limited && alarm_raises_type_error(timeout, cx) {
            job.note.errors_before_call += 1;
            return match self.on_exception(job, Outcome::Failed, None, cx) {
                AfterCall::Answer(outcome) => Step::Answer(outcome),
                AfterCall::Again(wait) => Step::Wait(wait),
                AfterCall::Stay => Step::Stay,
            };
        }

        if attempt > 0 && !self.me.is_client() {
            fire!(cx, PrintedEachLayer, key);
        } else {
            fire!(cx, PrintedCall, attempt, key);
        }

        if limited && timeout > Span::ZERO {
            self.set_alarm(timeout, AlarmScope::Call, cx);
        }

        let own_limit = (timeout > Span::ZERO).then_some(timeout);
        let left = job.left(cx.now());
        let time_limit = if limited { own_limit.or(left) } else { None };
        let ticket = CallContext { time_limit, cost_paid: Default::default() };
        Step::Call { to, timeout: None, left: None, ticket, again: None }
    }

    pub fn printed_after_call(
        &mut self,
        job: &mut Job<RetryState>,
        result: CallResult<CallContext>,
        cx: PathCx<Self>,
    ) -> AfterCall {
        let outcome = result.outcome;
        let key = job.key;
        let ended = result.outcome.ended();
        if outcome.is_good() {
            if job.class.0 != NO_TIME_LIMIT_CLASS {
                // `signal.alarm(0)` cancels both the call's timeout and the outer deadline.
                self.alarm.fires_at = None;
                cx.cancel_timer(Timer::Own);
            }
            return AfterCall::Answer(outcome);
        }

        if outcome == Outcome::Expired {
            fire!(cx, PrintedForeignTimeout, key);
        }
        if outcome != Outcome::TimedOut && self.alarm.fires_at.is_some() {
            fire!(cx, PrintedAlarmStays, key, ended);
        }
        self.on_exception(job, outcome, result.pushback, cx)
    }

    /// Models `except Exception as e`: re-raises after the last attempt, and otherwise sleeps before the next attempt.
    fn on_exception(
        &mut self,
        job: &mut Job<RetryState>,
        outcome: Outcome,
        pushback: Option<Span>,
        cx: PathCx<Self>,
    ) -> AfterCall {
        let key = job.key;
        let ended = outcome.ended();
        let attempts_made = attempts_made(job);
        if attempts_made >= cx.config().attempts {
            fire!(cx, PrintedRaise, key, ended);
            return AfterCall::Answer(path::forwarded_outcome(self.me, outcome));
        }

        if outcome == Outcome::TimedOut {
            fire!(cx, PrintedSwallow);
        }
        if is_permanent_failure(outcome) {
            fire!(cx, PrintedAnyError, key, ended);
        }

        let waits = cx.config().backoff_policy();
        let retry = attempts_made - 1;
        let before = job.note.previous_delay;
        let wait = waits.sample_delay(retry, before, unit(cx));
        if let Some(retry_after) = pushback {
            fire!(cx, PrintedNoPushback, retry_after);
        }

        if waits.nominal_delay(retry) > waits.cap {
            fire!(cx, PrintedNoCap, key, wait);
        } else if waits.nominal_delay(retry) >= Span::from_secs(2) {
            fire!(cx, PrintedSmallJitter, key, delay = waits.nominal_delay(retry));
        } else {
            fire!(cx, PrintedSleep, key, wait);
        }

        job.note.previous_delay = wait;
        let total_delay = job.note.total_delay + wait;
        let request_time_limit = job.limit();
        self.schedule_retry(
            job,
            RetryDecision {
                outcome,
                retry_index: retry,
                delay: wait,
                previous_delay: before,
                pushback,
                total_delay,
                request_time_limit,
            },
        )
    }

    fn set_alarm(&mut self, span: Span, scope: AlarmScope, cx: PathCx<Self>) {
        self.alarm.timeout_handler_installed = true;
        self.alarm.set_by_unrelated_code = false;
        if span == Span::ZERO {
            fire!(cx, PrintedZero);
            self.alarm.fires_at = None;
            return cx.cancel_timer(Timer::Own);
        }

        let fires_at = cx.now() + span;
        match (self.alarm.fires_at.replace(fires_at), scope) {
            (Some(replaced), AlarmScope::Retries) => fire!(cx, PrintedOneAlarm::Retries, replaced),
            (Some(replaced), AlarmScope::Call) => fire!(cx, PrintedOneAlarm::Call, replaced),
            (None, AlarmScope::Retries) => fire!(cx, PrintedAlarm::Retries, fires_at),
            (None, AlarmScope::Call) => fire!(cx, PrintedAlarm::Call, fires_at),
        }
        cx.set_timer(Timer::Own, exactly(span));
    }

    /// Sets an alarm on behalf of unrelated code that has its own handler. This works the same in all variants.
    pub fn set_unrelated_alarm(&mut self, span: Span, cx: PathCx<Self>) {
        let fires_at = cx.now() + span;
        self.alarm.fires_at = Some(fires_at);
        self.alarm.set_by_unrelated_code = true;
        fire!(cx, SetAlarm, fires_at);
        cx.set_timer(Timer::Own, exactly(span));
    }

    /// Handles SIGALRM. Once `timeout_handler` is installed, the newest call in flight gets a TimeoutError, regardless
    /// of who set the alarm.
    pub fn interrupt_call(&mut self, open: Vec<CallId>, cx: PathCx<Self>) -> Vec<CallId> {
        self.alarm.fires_at = None;
        if !self.alarm.timeout_handler_installed {
            fire!(cx, OwnHandler);
            return Vec::new();
        }
        if self.alarm.set_by_unrelated_code {
            fire!(cx, PrintedHandlerStays);
        }
        open.last().copied().into_iter().collect()
    }

    /// Handles SIGALRM when no call is in flight: the newest sleeping request gets the TimeoutError.
    pub fn interrupt_sleep(
        &self,
        jobs: &SequenceMap<u64, Job<RetryState>>,
        cx: PathCx<Self>,
    ) -> Option<u64> {
        let sleeps = |(_, job): &(u64, &Job<RetryState>)| {
            self.alarm.timeout_handler_installed && job.sleeps()
        };
        let (id, job) = jobs.iter().rev().find(sleeps)?;
        fire!(cx, PrintedWakes, key = job.key);
        Some(id)
    }
}

/// Returns the number of attempts, including those that raised an error before making a call.
fn attempts_made(job: &Job<RetryState>) -> u32 {
    u32::from(job.calls) + job.note.errors_before_call
}

/// Returns whether `signal.alarm` raises a TypeError because `span` is not a whole number of seconds.
fn alarm_raises_type_error(span: Span, cx: PathCx<Retrier>) -> bool {
    let raises = !span.us().is_multiple_of(1_000_000);
    if raises {
        fire!(cx, PrintedTypeError::Fraction, span);
    }
    raises
}
