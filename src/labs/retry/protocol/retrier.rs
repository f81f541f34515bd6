//! Connects the retry policy and the deduplicating database to the request path.

use std::collections::VecDeque;

use faultline_kit::budget::{Budget, BudgetEvent, RetryCost};
use faultline_kit::path::{
    self, AfterCall, CallId, CallResult, DecidingLine, Dequeue, Job, Key, Load, Mechanism, Outcome,
    PathCx, Rejection, Request, SequenceMap, Step, TimeNeeded, Validity, time_to_answer, unit,
};
use faultline_kit::{fire, seeded_bug};
use faultline_sim::{Field, NodeId, Panel, Span, Time, tr};

use super::config::{Config, is_database};
use super::fields;
use super::mechanism::{FailedCall, Retry, RetryVerdict, is_permanent_failure, may_have_executed};
use super::message::{Command, Fault};
use super::mutations;
use super::printed::Alarm;
use super::rules::{Rule, reasons};
use super::store::Store;
use super::variants::Flaw;

#[derive(Clone, Debug)]
pub struct Retrier {
    pub me: NodeId,
    pub budget: Budget,
    pub store: Store,
    time_needed: TimeNeeded,
    /// The process-wide alarm (`signal.alarm`). Only the course's code (the as-printed variant) uses it for call
    /// timeouts.
    pub alarm: Alarm,
    /// The last decision to retry, kept for the invariant checks.
    pub last_decision: Option<RetryDecision>,
    pub last_request_completion: Option<Completion>,
    /// The result of the last call, kept for the invariant checks.
    pub last_call_completion: Option<Completion>,
    /// When a request that needed more than one call last succeeded, on this node's clock.
    pub last_retry_success: Option<Time>,
    /// Changes to the retry budget in the current step, in order, kept for the invariant checks.
    pub budget_events: Vec<BudgetEvent>,
    /// The nodes that receive the first and the second attempt of a request. Only set if there is more than one service
    /// layer.
    callees: Option<(NodeId, NodeId)>,
}

/// Retry state of a request in progress.
#[derive(Clone, Copy, Debug, Default)]
pub struct RetryState {
    /// The wait before the last retry.
    pub previous_delay: Span,
    /// Total time spent waiting before retries.
    pub total_delay: Span,
    /// The cost already charged to the budget for the next call.
    pub cost_paid: RetryCost,
    /// Whether the next call is a scheduled retry rather than a hedge.
    pub retry_scheduled: bool,
    /// Number of attempts that raised an error before making a call. This happens only in the course's code (the
    /// as-printed variant).
    pub errors_before_call: u32,
}

/// Data that a call carries until it completes.
#[derive(Clone, Copy, Debug)]
pub struct CallContext {
    /// The call's time limit, if any.
    pub time_limit: Option<Span>,
    pub cost_paid: RetryCost,
}

/// A decision to retry a failed call.
#[derive(Clone, Copy, Debug)]
pub struct RetryDecision {
    pub outcome: Outcome,
    /// Zero-based number of the retry.
    pub retry_index: u32,
    /// The delay before this retry.
    pub delay: Span,
    pub previous_delay: Span,
    pub pushback: Option<Span>,
    /// Sum of the delays that preceded this request's retries, including the delay before this retry.
    pub total_delay: Span,
    pub request_time_limit: Option<Span>,
}

/// Outcome, duration and time limit of a finished call or request.
#[derive(Clone, Copy, Debug)]
pub struct Completion {
    pub outcome: Outcome,
    pub duration: Span,
    pub time_limit: Option<Span>,
}

/// Class of requests that have no time limit.
pub const NO_TIME_LIMIT_CLASS: u8 = 1;

/// Class of requests made by a worker thread. This matters only to the course's code, because `signal.alarm` works only
/// in the main thread.
pub const WORKER_THREAD_CLASS: u8 = 2;

impl Mechanism for Retrier {
    type Config = Config;
    type Rule = Rule;
    type Command = Command;
    type Fault = Fault;
    type Ticket = CallContext;
    type Note = RetryState;

    fn new(me: NodeId, config: &Config, _: Time) -> Retrier {
        let callees = config.callee(me, 0).zip(config.callee(me, 1));
        Retrier {
            me,
            budget: Budget::new(config.budget_settings().0, config.budget_settings().1),
            store: Store::default(),
            time_needed: TimeNeeded::default(),
            alarm: Alarm::default(),
            last_decision: None,
            last_request_completion: None,
            last_call_completion: None,
            last_retry_success: None,
            budget_events: Vec::new(),
            callees: if config.layers > 1 { callees } else { None },
        }
    }

    fn apply_config(&mut self, config: &Config) {
        self.budget_events.clear();
        if !self.budget.has_settings(config.budget_settings()) {
            self.budget = Budget::new(config.budget_settings().0, config.budget_settings().1);
        }
    }

    fn before(&mut self, job: &mut Job<RetryState>, cx: PathCx<Self>) -> Step<CallContext> {
        // Count both this node's retries and its caller's retries, so that every second attempt goes to the replica
        // regardless of who retried.
        let attempt_index = u32::from(job.calls) + u32::from(job.attempt) - 1;
        let Some(to) = cx.config().callee(self.me, attempt_index) else {
            return self.store.execute_request(job, cx);
        };
        if job.caller.is_none() && job.deadline.is_none() && job.class.0 != NO_TIME_LIMIT_CLASS {
            job.deadline = Some(job.came + cx.config().deadline);
        }
        if job.calls == 0 && job.note.errors_before_call == 0 {
            self.record_budget_event(BudgetEvent::Request);
        }
        seeded_bug!(cx.config(), as_printed, return self.printed_before_call(job, to, cx));

        if job.calls == 0 {
            self.send_first_attempt(job, to, cx)
        } else if job.open > 0 && !job.note.retry_scheduled {
            self.send_hedged_call(job, to, cx)
        } else {
            job.note.retry_scheduled = false;
            fire!(cx, CallAgain, attempt = job.calls + 1, key = job.key);
            self.send_call(job, to, None, cx)
        }
    }

    fn after(
        &mut self,
        job: &mut Job<RetryState>,
        result: CallResult<CallContext>,
        cx: PathCx<Self>,
    ) -> AfterCall {
        self.last_call_completion = Some(Completion {
            outcome: result.outcome,
            duration: result.took,
            time_limit: result.ticket.time_limit,
        });
        if result.outcome.is_good() && job.calls > 1 {
            self.last_retry_success = Some(cx.now());
        }

        if result.outcome.is_good() {
            self.record_budget_event(BudgetEvent::Success(result.ticket.cost_paid));
        } else if !is_permanent_failure(result.outcome) && is_safe_to_retry(result.outcome, cx) {
            self.record_budget_event(BudgetEvent::Failure);
        }
        seeded_bug!(cx.config(), as_printed, return self.printed_after_call(job, result, cx));

        let late = job.is_expired(cx.now()) && result.outcome.is_good();
        let outcome = if late { Outcome::TimedOut } else { result.outcome };
        if outcome.is_good() {
            if job.open > 0 {
                fire!(cx, TakeFirstAnswer, key = job.key, call = result.call);
            }
            return AfterCall::Answer(outcome);
        }
        if job.open > 0 {
            return AfterCall::Stay;
        }
        self.retry_or_give_up(job, outcome, result.pushback, cx)
    }

    fn arrive(&mut self, _: &Request, load: Load, cx: PathCx<Self>) -> Result<(), Rejection> {
        let pushback = cx.config().pushback;
        let full = load.busy >= load.room.threads && load.waiting >= load.room.queue;
        if !is_database(self.me) || !full || pushback == Span::ZERO {
            return Ok(());
        }
        fire!(cx, AskForPeace, pushback);
        Err(Rejection { outcome: Outcome::Refused, pushback: Some(pushback) })
    }

    fn next(
        &mut self,
        queue: &mut VecDeque<u64>,
        jobs: &SequenceMap<u64, Job<RetryState>>,
        cx: PathCx<Self>,
    ) -> Dequeue {
        let newest = cx.config().newest_first && is_database(self.me);
        let Some(id) = (if newest { queue.pop_back() } else { queue.pop_front() }) else {
            return Dequeue::Nobody;
        };

        let expired = jobs.get(id).filter(|job| {
            time_to_answer(job, cx).is_some_and(|left| self.time_needed.exceeds(left))
        });
        match expired {
            Some(job) => {
                fire!(cx, DropExpired, key = job.key, age = cx.now().since(job.came));
                Dequeue::Drop(id, Outcome::Expired)
            }
            None => Dequeue::Take(id),
        }
    }

    fn on_finish(&mut self, job: &Job<RetryState>, outcome: Outcome, cx: PathCx<Self>) {
        if let Some(began) = job.began {
            self.time_needed.record(cx.now().since(began));
        }
        if job.caller.is_none() {
            let duration = cx.now().since(job.came);
            self.last_request_completion =
                Some(Completion { outcome, duration, time_limit: job.limit() });
        }
    }

    fn wake(&mut self, open: Vec<CallId>, cx: PathCx<Self>) -> Vec<CallId> {
        self.interrupt_call(open, cx)
    }

    fn sleeper_to_time_out(
        &mut self,
        jobs: &SequenceMap<u64, Job<RetryState>>,
        cx: PathCx<Self>,
    ) -> Option<u64> {
        self.interrupt_sleep(jobs, cx)
    }

    fn command(&mut self, command: Command, _: Vec<CallId>, cx: PathCx<Self>) -> Vec<CallId> {
        let Command::Alarm(span) = command;
        self.set_unrelated_alarm(span, cx);
        Vec::new()
    }

    fn accepts_command(me: NodeId, Command::Alarm(_): &Command) -> Result<(), String> {
        if is_database(me) {
            Err(tr!(
                "{me} makes no calls; send this command to {client}",
                client = NodeId::client(1)
            ))
        } else {
            Ok(())
        }
    }

    fn fault(&mut self, Fault::TimeoutError: Fault, cx: PathCx<Self>) {
        fire!(cx, RaiseTimeout::Injected);
        self.store.next_request_times_out = true;
    }

    fn accepts_fault(me: NodeId, Fault::TimeoutError: &Fault) -> Result<(), String> {
        if is_database(me) { Ok(()) } else { Err(tr!("{me} is not a database; d1 is")) }
    }

    fn calls(&self) -> Option<Vec<NodeId>> {
        let (first, second) = self.callees?;
        let mut calls = vec![first, second];
        calls.dedup();
        Some(calls)
    }

    fn fields(&self) -> Vec<Field> {
        fields::fields(self)
    }

    fn panels(&self) -> Vec<Panel> {
        fields::panels(self)
    }
}

impl Retrier {
    fn send_first_attempt(
        &mut self,
        job: &mut Job<RetryState>,
        to: NodeId,
        cx: PathCx<Self>,
    ) -> Step<CallContext> {
        let attempts = cx.config().attempts;
        if attempts == 0 {
            fire!(cx, AtLeastOne);
        }
        fire!(cx, FirstCall, to, key = job.key);
        let hedge = cx.config().hedge;
        let hedge_after = (hedge > Span::ZERO && cx.config().may_retry(self.me)).then_some(hedge);
        self.send_call(job, to, hedge_after, cx)
    }

    /// Sends a hedged call while the first call is still in flight. Requires that an attempt remains, that idempotency
    /// keys are enabled, and that the retry budget allows the call.
    fn send_hedged_call(
        &mut self,
        job: &mut Job<RetryState>,
        to: NodeId,
        cx: PathCx<Self>,
    ) -> Step<CallContext> {
        let may = u32::from(job.calls) < cx.config().attempts && cx.config().keys;
        let retry = BudgetEvent::Retry { after_timeout: false };
        let Some(cost_paid) = may.then(|| self.budget.apply(retry)).flatten() else {
            return Step::Stay;
        };
        self.budget_events.push(retry);
        job.note.cost_paid = cost_paid;
        fire!(cx, Hedge, delay = cx.config().hedge, key = job.key);
        self.send_call(job, to, None, cx)
    }

    fn send_call(
        &mut self,
        job: &mut Job<RetryState>,
        to: NodeId,
        hedge_after: Option<Span>,
        cx: PathCx<Self>,
    ) -> Step<CallContext> {
        let left = job.left(cx.now());
        let left_for_callee = time_to_answer(job, cx);
        if left_for_callee == Some(Span::ZERO) {
            fire!(cx, NoTimeLeft, key = job.key);
            return Step::Answer(Outcome::Expired);
        }

        let timeout = cx.config().call_timeout_of(self.me);
        let own_limit =
            (timeout > Span::ZERO && job.class.0 != NO_TIME_LIMIT_CLASS).then_some(timeout);
        let limit = match (own_limit, left) {
            (Some(own), Some(left)) => Some(own.min(left)),
            (own, left) => own.or(left),
        };
        let cost_paid = std::mem::take(&mut job.note.cost_paid);
        let sent_limit = limit.into_iter().chain(left_for_callee).min();

        let left = if cx.config().propagate { sent_limit } else { None };
        Step::Call {
            to,
            timeout: limit,
            left,
            ticket: CallContext { time_limit: limit, cost_paid },
            again: hedge_after,
        }
    }

    /// Retries a failed call, or gives up.
    fn retry_or_give_up(
        &mut self,
        job: &mut Job<RetryState>,
        outcome: Outcome,
        pushback: Option<Span>,
        cx: PathCx<Self>,
    ) -> AfterCall {
        let key = job.key;
        let ended = outcome.ended();
        let end = AfterCall::Answer(path::forwarded_outcome(self.me, outcome));
        if !cx.config().may_retry(self.me) {
            fire!(cx, LeaveRetries, key, ended);
            return end;
        }
        let policy = cx.config().retry_policy();
        let failure = FailedCall {
            outcome,
            pushback,
            calls_made: job.calls.into(),
            previous_delay: job.note.previous_delay,
            time_left: time_to_answer(job, cx),
        };
        seeded_bug!(
            cx.config(),
            Flaw::RetriesHopeless,
            mutations::report_hopeless_retry(outcome, key, cx)
        );

        let mut line = DecidingLine::default();
        match policy.decide(&failure, &mut self.budget, &mut || unit(cx), &mut line) {
            RetryVerdict::Retry(retry) => return self.back_off(job, &failure, retry, cx),
            RetryVerdict::NotRetryable => fire!(cx, GiveUpHopeless, key, ended),
            RetryVerdict::OutcomeUnknown => fire!(cx, GiveUpUnknown, key, ended),
            RetryVerdict::AttemptsExhausted(attempts) => {
                fire!(cx, GiveUpAttempts, key, ended, attempts)
            }
            RetryVerdict::PastDeadline(wait) => fire!(cx, GiveUpDeadline, key, ended, wait),
            RetryVerdict::BudgetExhausted => fire!(cx, GiveUpBudget, key, ended),
        }
        cx.decided_at(line.get());
        end
    }

    /// Schedules a retry, and fires the rule that explains its delay.
    fn back_off(
        &mut self,
        job: &mut Job<RetryState>,
        failure: &FailedCall,
        retry: Retry,
        cx: PathCx<Self>,
    ) -> AfterCall {
        seeded_bug!(
            cx.config(),
            Flaw::IgnoresBudget,
            mutations::report_unpaid_retry(retry, job.key, cx)
        );
        report_delay(job.key, failure, retry, cx);

        job.note.cost_paid = retry.cost_paid.unwrap_or_default();
        job.note.previous_delay = retry.backoff_delay;

        let decision = RetryDecision {
            outcome: failure.outcome,
            retry_index: failure.calls_made - 1,
            delay: retry.delay,
            previous_delay: failure.previous_delay,
            pushback: failure.pushback,
            total_delay: job.note.total_delay + retry.delay,
            request_time_limit: job.limit(),
        };
        self.schedule_retry(job, decision)
    }

    /// Applies `entry` to the retry budget, and records it for the invariant checks.
    fn record_budget_event(&mut self, entry: BudgetEvent) {
        self.budget.apply(entry);
        self.budget_events.push(entry);
    }

    /// Records a retry decision and schedules the retry.
    pub fn schedule_retry(
        &mut self,
        job: &mut Job<RetryState>,
        decision: RetryDecision,
    ) -> AfterCall {
        job.note.retry_scheduled = true;
        job.note.total_delay = decision.total_delay;
        self.budget_events.push(BudgetEvent::retry_after(decision.outcome));
        self.last_decision = Some(decision);
        AfterCall::Again(decision.delay)
    }
}

/// Fires the rule that explains a retry's delay.
fn report_delay(key: Key, failure: &FailedCall, retry: Retry, cx: PathCx<Retrier>) {
    let ended = failure.outcome.ended();
    let wait = retry.delay;
    seeded_bug!(
        cx.config(),
        Flaw::IgnoresPushback,
        if failure.pushback.is_some() {
            return mutations::report_ignored_pushback(failure.outcome, wait, key, cx);
        }
    );

    let policy = cx.config().retry_policy();
    if failure.pushback.is_some_and(|pushback| pushback >= retry.backoff_delay) {
        fire!(cx, HonourPushback, key, ended, wait);
    } else if policy.is_uncapped() && retry.backoff_delay > policy.backoff_policy.cap {
        fire!(cx, NoCap, key, ended, wait);
    } else {
        fire!(cx, BackOff, key, ended, wait);
    }
}

/// Returns whether a retry is safe: the request was not executed, or its key lets the database deduplicate it.
pub fn is_safe_to_retry(outcome: Outcome, cx: PathCx<Retrier>) -> bool {
    cx.config().keys || !may_have_executed(outcome)
}

/// Returns whether the request is malformed.
pub fn is_invalid_request(job: &Job<RetryState>) -> bool {
    job.nature == Validity::Invalid
}
