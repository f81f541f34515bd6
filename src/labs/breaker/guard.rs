//! Connects the circuit breaker to the request path. The gateway consults the breaker before each call, and reports
//! each result to it.

use std::collections::VecDeque;

use faultline_kit::breaker::{Admission, Breaker, CallOutcome, Decision, State, Ticket};
use faultline_kit::fire;
use faultline_kit::path::{
    self, AfterCall, CallId, CallResult, Job, Key, Mechanism, Outcome, PathCx, Rule as PathRule,
    Step, Timer,
};
use faultline_sim::panel::Passage;
use faultline_sim::{Field, NodeId, Span, Time, exactly};

use super::config::Config;
use super::message::{Command, Fault};
use super::printed::{AsPrintedBreaker, StateKind, WallTime};
use super::retries::RetryState;
use super::rules::{Rule, reasons};
use super::variants::Flaw;
use super::{mutations, view};

/// Number of recent call outcomes to display.
const OUTCOMES_SHOWN: usize = 20;

/// Per-node state of the client, the gateway or a service. Only the gateway has a breaker.
#[derive(Clone, Debug)]
pub struct BreakerGuard {
    pub me: NodeId,
    pub breaker: BreakerImpl,
    /// When the breaker last changed its state, and why.
    pub last_change: (Time, ChangeReason),
    /// Number of calls that the breaker has rejected.
    pub rejected_calls: u64,
    /// Duration of the last failed or slow call. Each rejected call is assumed to save this much time.
    last_failed_or_slow_call_duration: Span,
    /// Estimated total time that callers would have waited for the rejected calls.
    pub time_saved: Span,
    /// Total time that callers have waited for failed or slow calls.
    pub time_waited: Span,
    /// Outcomes of the most recent calls, oldest first.
    pub recent_outcomes: VecDeque<Passage>,
    /// Number of services in the chain.
    chain_length: u8,
}

#[derive(Clone, Debug)]
pub enum BreakerImpl {
    /// No breaker: the node is the client or a service, or the breaker is switched off.
    None,
    Corrected(Breaker),
    AsPrinted {
        breaker: AsPrintedBreaker,
        /// How far the wall clock has been set back.
        clock_set_back: Span,
        /// Time of the last failure, on the monotonic clock. The course's code does not track this time, or the number
        /// of half-open calls in flight (`probes`), but the narration and the invariants need both.
        failed_at: Time,
        probes: u32,
    },
}

/// Reason for the breaker's last state change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangeReason {
    Start,
    Decided(Decision),
    WaitOver,
    AsPrinted(&'static str),
}

/// Ticket that an admitted call carries until its result is recorded.
#[derive(Clone, Copy, Debug)]
pub struct CallTicket {
    ticket: Ticket,
    is_probe: bool,
}

pub(super) const NO_BREAKER_TICKET: CallTicket =
    CallTicket { ticket: Ticket { generation: 0 }, is_probe: false };

/// The only gateway.
pub const GATEWAY: NodeId = NodeId::new('g', 1);
pub const SERVICE: NodeId = NodeId::new('s', 1);

impl Mechanism for BreakerGuard {
    type Config = Config;
    type Rule = Rule;
    type Command = Command;
    type Fault = Fault;
    type Ticket = CallTicket;
    type Note = RetryState;

    fn new(me: NodeId, config: &Config, now: Time) -> BreakerGuard {
        let breaker_impl = match (me == GATEWAY && config.on, config.is_printed()) {
            (false, _) => BreakerImpl::None,
            (true, false) => BreakerImpl::Corrected(Breaker::new(&config.breaker_settings())),
            (true, true) => BreakerImpl::AsPrinted {
                breaker: AsPrintedBreaker::new(),
                clock_set_back: Span::ZERO,
                failed_at: now,
                probes: 0,
            },
        };
        BreakerGuard {
            me,
            breaker: breaker_impl,
            last_change: (now, ChangeReason::Start),
            rejected_calls: 0,
            last_failed_or_slow_call_duration: Span::ZERO,
            time_saved: Span::ZERO,
            time_waited: Span::ZERO,
            recent_outcomes: VecDeque::new(),
            chain_length: config.layers,
        }
    }

    fn before(&mut self, job: &mut Job<RetryState>, cx: PathCx<Self>) -> Step<CallTicket> {
        let user_timeout = Some(cx.config().user_timeout);
        match self.me.letter() {
            'c' => call_step(GATEWAY, user_timeout, NO_BREAKER_TICKET),
            'g' => self.check_breaker(job, cx),
            _ => self.forward_or_answer(job, cx),
        }
    }

    fn after(
        &mut self,
        job: &mut Job<RetryState>,
        call_result: CallResult<CallTicket>,
        cx: PathCx<Self>,
    ) -> AfterCall {
        if !call_result.outcome.is_good()
            || call_result.took > cx.config().breaker_settings().slow_after
        {
            self.last_failed_or_slow_call_duration = call_result.took;
            self.time_waited += call_result.took;
        }
        if self.me == GATEWAY {
            let good = call_result.outcome.is_good();
            self.record_outcome(if good { Passage::Succeeded } else { Passage::Failed });
        }
        if let BreakerImpl::AsPrinted { .. } = &self.breaker {
            self.record_result_as_printed(job, &call_result, cx);
        } else if self.me == GATEWAY {
            return self.after_attempt(job, call_result, cx);
        }
        AfterCall::Answer(path::forwarded_outcome(self.me, call_result.outcome))
    }

    fn wake(&mut self, _: Vec<CallId>, cx: PathCx<Self>) -> Vec<CallId> {
        let (now, settings) = (cx.now(), cx.config().breaker_settings());
        let BreakerImpl::Corrected(breaker) = &mut self.breaker else { return Vec::new() };
        if breaker.try_half_open(now, &settings) {
            self.report_half_open(now, "by a timer", cx);
        } else if let State::Open { since, wait } = breaker.state {
            // The user fired the timer early, so set it again for the rest of the wait.
            cx.set_timer(Timer::Own, exactly((since + wait).since(now) + Span(1)));
        }
        Vec::new()
    }

    fn command(&mut self, command: Command, open: Vec<CallId>, cx: PathCx<Self>) -> Vec<CallId> {
        match command {
            Command::Cancel => {
                let count = open.len();
                fire!(cx, CancelCalls, count);
                open
            }
        }
    }

    fn fault(&mut self, fault: Fault, cx: PathCx<Self>) {
        let Fault::ClockBack(by) = fault;
        fire!(cx, SetClockBack, by);
        if let BreakerImpl::AsPrinted { clock_set_back: back, .. } = &mut self.breaker {
            *back += by;
        }
    }

    fn accepts_command(me: NodeId, Command::Cancel: &Command) -> std::result::Result<(), String> {
        require_breaker(me)
    }

    fn accepts_fault(me: NodeId, Fault::ClockBack(_): &Fault) -> std::result::Result<(), String> {
        require_breaker(me)
    }

    fn calls(&self) -> Option<Vec<NodeId>> {
        path::callees_in_chain(self.me, self.chain_length).filter(|_| self.me.letter() != 'c')
    }

    fn fields(&self) -> Vec<Field> {
        view::breaker_fields(self)
    }
}

fn require_breaker(me: NodeId) -> std::result::Result<(), String> {
    match me == GATEWAY {
        true => Ok(()),
        false => Err(format!("{me} has no breaker; only {GATEWAY} has one")),
    }
}

pub(super) fn call_step(to: NodeId, timeout: Option<Span>, ticket: CallTicket) -> Step<CallTicket> {
    Step::Call { to, timeout, left: timeout, ticket, again: None }
}

pub(super) fn fire_rule(cx: PathCx<BreakerGuard>, rule: Rule, because: impl FnOnce() -> String) {
    cx.fire(PathRule::Own(rule), because);
}

impl BreakerGuard {
    /// Returns the breaker's state, or `None` if this node has no breaker.
    pub fn state_kind(&self) -> Option<StateKind> {
        match &self.breaker {
            BreakerImpl::None => None,
            BreakerImpl::Corrected(breaker) => Some(match breaker.state {
                State::Closed => StateKind::Closed,
                State::Open { .. } => StateKind::Open,
                State::HalfOpen(_) => StateKind::HalfOpen,
            }),
            BreakerImpl::AsPrinted { breaker, .. } => Some(breaker.state),
        }
    }

    /// Forwards the request to the next service, or answers it if this service is the last.
    fn forward_or_answer(&self, job: &Job<RetryState>, cx: PathCx<Self>) -> Step<CallTicket> {
        match cx.config().next_in_chain(self.me) {
            // The course's code has no timeouts.
            Some(next) if cx.config().is_printed() => call_step(next, None, NO_BREAKER_TICKET),
            Some(next) => call_step(next, Some(cx.config().call_timeout), NO_BREAKER_TICKET),
            None => Step::Answer(job.nature.outcome()),
        }
    }

    /// Decides whether the gateway may call the service now.
    fn check_breaker(&mut self, job: &mut Job<RetryState>, cx: PathCx<Self>) -> Step<CallTicket> {
        if let Some(step) = self.start_attempt(job, cx) {
            return step;
        }
        let timeout = cx.config().call_timeout;
        match &self.breaker {
            BreakerImpl::None => {
                fire!(cx, NoBreaker, service = SERVICE);
                call_step(SERVICE, Some(timeout), NO_BREAKER_TICKET)
            }
            BreakerImpl::Corrected(_) => self.admit_corrected(job, cx),
            BreakerImpl::AsPrinted { .. } => self.admit_as_printed(cx),
        }
    }

    // ---- corrected ----

    fn admit_corrected(&mut self, job: &mut Job<RetryState>, cx: PathCx<Self>) -> Step<CallTicket> {
        let (now, settings, key) = (cx.now(), cx.config().breaker_settings(), job.key);
        let BreakerImpl::Corrected(breaker) = &mut self.breaker else {
            return Step::Answer(Outcome::Failed);
        };
        let was_open = matches!(breaker.state, State::Open { .. });
        let admission = breaker.admit(now, &settings);
        let admission = mutations::mutate_admission(cx.config().flaw, breaker, admission);
        let probes = match breaker.state {
            State::HalfOpen(probes) => Some(probes),
            State::Closed | State::Open { .. } => None,
        };
        if was_open && probes.is_some() {
            self.report_half_open(now, "by the next call", cx);
        }
        match (admission, probes) {
            (Admission::Admitted(ticket), None) => {
                fire!(cx, AdmitClosed);
                self.on_admitted(job, CallTicket { ticket, is_probe: false }, cx)
            }
            (Admission::Admitted(ticket), Some(probes)) => {
                let beyond = probes.in_flight + probes.completed > probes.permits;
                let rule = if beyond { Rule::ProbesUnbounded } else { Rule::AdmitProbe };
                fire_rule(cx, rule, || {
                    format!(
                        "{key} took a permit, and {} of {} are left",
                        probes.free, probes.permits
                    )
                });
                self.on_admitted(job, CallTicket { ticket, is_probe: true }, cx)
            }
            (Admission::Open(left), _) => {
                fire!(cx, RefuseOpen, left);
                self.on_rejected(job, cx)
            }
            (Admission::NoPermit, _) => {
                let permits = probes.map_or(0, |probes| probes.permits);
                fire!(cx, RefuseNoPermit, permits);
                self.on_rejected(job, cx)
            }
        }
    }

    pub(super) fn record_outcome(&mut self, passage: Passage) {
        if self.recent_outcomes.len() == OUTCOMES_SHOWN {
            self.recent_outcomes.pop_front();
        }
        self.recent_outcomes.push_back(passage);
    }

    pub(super) fn reject_call(&mut self) -> Step<CallTicket> {
        self.record_outcome(Passage::Refused);
        self.rejected_calls += 1;
        self.time_saved += self.last_failed_or_slow_call_duration;
        Step::Answer(Outcome::Refused)
    }

    fn report_half_open(&mut self, now: Time, trigger: &'static str, cx: PathCx<Self>) {
        self.last_change = (now, ChangeReason::WaitOver);
        let permits = cx.config().breaker_settings().permits;
        fire!(cx, HalfOpen, trigger, permits);
    }

    pub(super) fn record_result(
        &mut self,
        job: &Job<RetryState>,
        call_result: &CallResult<CallTicket>,
        cx: PathCx<Self>,
    ) {
        let (now, settings) = (cx.now(), cx.config().breaker_settings());
        let BreakerImpl::Corrected(breaker) = &mut self.breaker else { return };
        let result = match call_result.outcome {
            Outcome::Ok | Outcome::Degraded => CallOutcome::Success,
            Outcome::Invalid if cx.config().has(Flaw::CallersErrorsCount) => {
                fire!(cx, CallersErrorsCount, key = job.key);
                CallOutcome::Failure
            }
            Outcome::Invalid | Outcome::Cancelled => CallOutcome::Ignored,
            Outcome::Failed
            | Outcome::Refused
            | Outcome::Expired
            | Outcome::Conflict
            | Outcome::TimedOut => CallOutcome::Failure,
        };
        let before = breaker.state;
        let decision =
            breaker.record(now, call_result.ticket.ticket, result, call_result.took, &settings);
        let decision = mutations::mutate_decision(
            cx.config().flaw,
            breaker,
            (result, decision),
            now,
            &settings,
        );
        let after = breaker.state;
        let (took, ended, key) = (call_result.took, call_result.outcome.ended(), job.key);
        let slow = took > settings.slow_after;
        let counted = match result {
            CallOutcome::Failure => Rule::RecordFailure,
            CallOutcome::Success if slow => Rule::RecordSlow,
            CallOutcome::Success | CallOutcome::Ignored => Rule::RecordSuccess,
        };
        match decision {
            Decision::Stale => self.on_stale_result(before, after, (key, ended), cx),
            Decision::Ignored => {
                let leaks = cx.config().has(Flaw::PermitLeaks) && call_result.ticket.is_probe;
                let rule = if leaks { Rule::PermitLeaks } else { Rule::IgnoreOutcome };
                fire_rule(cx, rule, || {
                    format!("{key} {ended}, which says nothing about {SERVICE}")
                });
            }
            Decision::Counted => {
                fire_rule(cx, counted, || view::explain_unchanged_state(breaker, &settings, slow));
            }
            decision => {
                let stale =
                    call_result.ticket.ticket.generation + 1 < breaker_generation(&self.breaker);
                let rule = if stale { Rule::StaleCounts } else { counted };
                fire_rule(cx, rule, || format!("{key} {ended} after {took}"));
                self.report_transition(now, decision, call_result.outcome, cx);
            }
        }
    }

    fn on_stale_result(
        &mut self,
        before: State,
        after: State,
        (key, ended): (Key, &'static str),
        cx: PathCx<Self>,
    ) {
        let rule = if before == after { Rule::StaleOutcome } else { Rule::LateFailureRestarts };
        fire_rule(cx, rule, || {
            format!("{key} {ended}, but was admitted before the last state change")
        });
    }

    /// Reports a state change, and sets the half-open timer if needed. `last` is the outcome that caused the change.
    fn report_transition(
        &mut self,
        now: Time,
        decision: Decision,
        last: Outcome,
        cx: PathCx<Self>,
    ) {
        self.last_change = (now, ChangeReason::Decided(decision));
        let settings = cx.config().breaker_settings();
        match decision {
            Decision::TooManyFailed(rates) => {
                fire_rule(cx, Rule::TripFailures, || view::describe_failure_rate(&rates, &settings))
            }
            Decision::TooManySlow(rates) => {
                fire_rule(cx, Rule::TripSlow, || view::describe_slow_rate(&rates, &settings))
            }
            Decision::ConsecutiveFailures(count) => {
                fire!(cx, TripInARow, count);
            }
            Decision::ProbesSucceeded => {
                fire!(cx, ProbesClose);
                return cx.trust(SERVICE);
            }
            Decision::ProbesFailed => {
                fire!(cx, ProbesReopen)
            }
            Decision::Counted | Decision::Ignored | Decision::Stale => return,
        }
        // After a timeout, do not suspect the service here. The shared request-path code already suspects a service
        // after several consecutive timeouts.
        if last != Outcome::TimedOut {
            cx.suspect(SERVICE);
        }
        if let (BreakerImpl::Corrected(breaker), true) = (&self.breaker, cx.config().automatic)
            && let State::Open { wait, .. } = breaker.state
        {
            cx.set_timer(Timer::Own, exactly(wait + Span(1)));
        }
    }

    // ---- as printed ----

    fn admit_as_printed(&mut self, cx: PathCx<Self>) -> Step<CallTicket> {
        let (now, timeout) = (cx.now(), cx.config().breaker_settings().open_for);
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
        let count = *probes;
        match (before, breaker.state) {
            (StateKind::Open, StateKind::HalfOpen) => {
                self.last_change = (now, ChangeReason::AsPrinted("the timeout is over"));
                fire!(cx, PrintedHalfOpen, timeout);
            }
            (_, StateKind::HalfOpen) => fire!(cx, PrintedAdmitAll, count),
            _ => fire!(cx, PrintedCall),
        }
        call_step(SERVICE, None, CallTicket { ticket, is_probe: probe })
    }

    fn record_result_as_printed(
        &mut self,
        job: &Job<RetryState>,
        call_result: &CallResult<CallTicket>,
        cx: PathCx<Self>,
    ) {
        let (now, settings, key) = (cx.now(), cx.config().breaker_settings(), job.key);
        let (took, ended) = (call_result.took, call_result.outcome.ended());
        let BreakerImpl::AsPrinted { breaker, clock_set_back: back, failed_at, probes } =
            &mut self.breaker
        else {
            return;
        };
        let before = (breaker.state, breaker.failure_count);
        if call_result.ticket.is_probe {
            *probes = probes.saturating_sub(1);
        }
        let stale = call_result.ticket.ticket.generation != breaker.transition_count;
        match call_result.outcome {
            Outcome::Cancelled => fire_rule(cx, Rule::PrintedCancelUnseen, || {
                format!(
                    "the exception that ended {key} is not an Exception, so the state stays {:?}",
                    before.0
                )
            }),
            Outcome::Ok | Outcome::Degraded => {
                breaker.on_success();
                let rule = match before {
                    (StateKind::Open, _) if call_result.ticket.is_probe => Rule::PrintedOtherProbe,
                    (StateKind::Open, _) => Rule::PrintedLateSuccess,
                    (StateKind::Closed, 1..) => Rule::PrintedForgive,
                    _ if took > settings.slow_after => Rule::PrintedSlowUnseen,
                    _ => Rule::PrintedSuccess,
                };
                fire_rule(cx, rule, || {
                    format!(
                        "{key} {ended} after {took}, so failure_count goes from {} to 0",
                        before.1
                    )
                });
                if before.0 != StateKind::Closed {
                    self.last_change = (now, ChangeReason::AsPrinted("a call succeeded"));
                    cx.trust(SERVICE);
                }
            }
            _ => {
                let since = now.since(std::mem::replace(failed_at, now));
                let first = breaker.last_failure_time.is_none();
                breaker.on_failure(WallTime::at(now, *back), settings.size);
                let count = breaker.failure_count;
                let rule = match before.0 {
                    _ if call_result.outcome == Outcome::Invalid => Rule::PrintedCallersError,
                    StateKind::Open if stale => Rule::PrintedLateFailure,
                    StateKind::Closed if !first && since > settings.open_for => {
                        Rule::PrintedNeverExpires
                    }
                    _ => Rule::PrintedFailure,
                };
                let opened = before.0 != StateKind::Open && breaker.state == StateKind::Open;
                fire_rule(cx, rule, || format!("{key} {ended}, and failure_count is now {count}"));
                if opened {
                    self.last_change =
                        (now, ChangeReason::AsPrinted("failure_count has reached the threshold"));
                    fire!(cx, PrintedOpen, count);
                    cx.suspect(SERVICE);
                }
            }
        }
    }
}

fn breaker_generation(breaker_impl: &BreakerImpl) -> u64 {
    match breaker_impl {
        BreakerImpl::Corrected(breaker) => breaker.generation,
        BreakerImpl::None | BreakerImpl::AsPrinted { .. } => 0,
    }
}
