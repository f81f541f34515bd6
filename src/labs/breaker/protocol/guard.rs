//! Connects the circuit breaker to the request path. The gateway consults the breaker before each call, and reports
//! each result to it.

use std::collections::VecDeque;

use faultline_kit::breaker::{
    Admission, Breaker, CallCounts, CallOutcome, Decision, Probes, State, Ticket, WindowKind,
};
use faultline_kit::path::{
    self, AfterCall, CallId, CallResult, Job, Mechanism, Outcome, PathCx, Step, Timer,
};
use faultline_kit::{fire, seeded_bug};
use faultline_sim::panel::Passage;
use faultline_sim::{Field, NodeId, Span, Time, exactly, tr};

use super::config::Config;
use super::message::{Command, Fault};
use super::printed::{AsPrintedBreaker, StateKind};
use super::retries::RetryState;
use super::rules::{Rule, reasons};
use super::variants::Flaw;
use super::{fields, mutations};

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
    pub ticket: Ticket,
    pub is_probe: bool,
}

pub(crate) const NO_BREAKER_TICKET: CallTicket =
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
        let breaker = if me == GATEWAY && config.on {
            BreakerImpl::Corrected(Breaker::new(&config.breaker_settings()))
        } else {
            BreakerImpl::None
        };
        seeded_bug!(config, as_printed, breaker = breaker.into_printed(now));

        BreakerGuard {
            me,
            breaker,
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
        seeded_bug!(
            cx.config(),
            as_printed,
            if let BreakerImpl::AsPrinted { .. } = self.breaker {
                self.record_result_as_printed(job, &call_result, cx);
                return AfterCall::Answer(path::forwarded_outcome(self.me, call_result.outcome));
            }
        );

        if self.me == GATEWAY {
            return self.after_attempt(job, call_result, cx);
        }
        AfterCall::Answer(path::forwarded_outcome(self.me, call_result.outcome))
    }

    fn wake(&mut self, _: Vec<CallId>, cx: PathCx<Self>) -> Vec<CallId> {
        let now = cx.now();
        let settings = cx.config().breaker_settings();
        let BreakerImpl::Corrected(breaker) = &mut self.breaker else { return Vec::new() };

        if breaker.try_half_open(now, &settings) {
            fire!(cx, HalfOpen::ByTimer, permits = settings.permits);
            cx.decided_at(breaker.deciding_line());
            self.last_change = (now, ChangeReason::WaitOver);
        } else if let State::Open { since, wait } = breaker.state {
            // The user fired the timer early, so set it again for the rest of the wait.
            cx.set_timer(Timer::Own, exactly((since + wait).since(now) + Span(1)));
        }
        Vec::new()
    }

    fn command(&mut self, command: Command, open: Vec<CallId>, cx: PathCx<Self>) -> Vec<CallId> {
        match command {
            Command::Cancel => {
                fire!(cx, CancelCalls, calls = open.len());
                open
            }
        }
    }

    fn fault(&mut self, fault: Fault, cx: PathCx<Self>) {
        let Fault::ClockBack(by) = fault;
        fire!(cx, SetClockBack, by);
        seeded_bug!(cx.config(), as_printed, self.breaker.set_wall_clock_back(by));
    }

    fn accepts_command(me: NodeId, Command::Cancel: &Command) -> std::result::Result<(), String> {
        require_breaker(me)
    }

    fn accepts_fault(me: NodeId, Fault::ClockBack(_): &Fault) -> std::result::Result<(), String> {
        require_breaker(me)
    }

    fn calls(&self) -> Option<Vec<NodeId>> {
        if !self.me.is_client() { path::callees_in_chain(self.me, self.chain_length) } else { None }
    }

    fn fields(&self) -> Vec<Field> {
        fields::breaker_fields(self)
    }
}

fn require_breaker(me: NodeId) -> std::result::Result<(), String> {
    if me == GATEWAY { Ok(()) } else { Err(tr!("{me} has no breaker; only {GATEWAY} has one")) }
}

pub(crate) fn call_step(to: NodeId, timeout: Option<Span>, ticket: CallTicket) -> Step<CallTicket> {
    Step::Call { to, timeout, left: timeout, ticket, again: None }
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
        let Some(next) = cx.config().next_in_chain(self.me) else {
            return Step::Answer(job.nature.outcome());
        };

        let timeout = Some(cx.config().call_timeout);
        seeded_bug!(cx.config(), as_printed, timeout = None);
        call_step(next, timeout, NO_BREAKER_TICKET)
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

    fn admit_corrected(&mut self, job: &mut Job<RetryState>, cx: PathCx<Self>) -> Step<CallTicket> {
        let now = cx.now();
        let settings = cx.config().breaker_settings();
        let BreakerImpl::Corrected(breaker) = &mut self.breaker else {
            return Step::Answer(Outcome::Failed);
        };
        if breaker.try_half_open(now, &settings) {
            fire!(cx, HalfOpen::ByCall, permits = settings.permits);
            cx.decided_at(breaker.deciding_line());
            self.last_change = (now, ChangeReason::WaitOver);
        }

        let admission = breaker.admit(now, &settings);
        seeded_bug!(
            cx.config(),
            Flaw::ProbesUnbounded,
            if let Some(ticket) = mutations::admit_excess_probe(breaker, admission, job.key, cx) {
                return self.on_admitted(job, ticket, cx);
            }
        );
        let probes = match breaker.state {
            State::HalfOpen(probes) => Some(probes),
            State::Closed | State::Open { .. } => None,
        };
        let is_probe = probes.is_some();
        let Probes { permits, free, .. } = probes.unwrap_or_default();

        match admission {
            Admission::Admitted(_) if is_probe => {
                fire!(cx, AdmitProbe, key = job.key, free, permits)
            }
            Admission::Admitted(_) => fire!(cx, AdmitClosed),
            Admission::Open(left) => fire!(cx, RefuseOpen, left),
            Admission::NoPermit => fire!(cx, RefuseNoPermit, permits),
        }
        cx.decided_at(breaker.deciding_line());

        match admission {
            Admission::Admitted(ticket) => {
                self.on_admitted(job, CallTicket { ticket, is_probe }, cx)
            }
            Admission::Open(_) | Admission::NoPermit => self.on_rejected(job, cx),
        }
    }

    pub(crate) fn record_outcome(&mut self, passage: Passage) {
        if self.recent_outcomes.len() == OUTCOMES_SHOWN {
            self.recent_outcomes.pop_front();
        }
        self.recent_outcomes.push_back(passage);
    }

    pub(crate) fn reject_call(&mut self) -> Step<CallTicket> {
        self.record_outcome(Passage::Refused);
        self.rejected_calls += 1;
        self.time_saved += self.last_failed_or_slow_call_duration;
        Step::Answer(Outcome::Refused)
    }

    /// Lets the breaker count a call's result, and reports what it decides.
    pub(crate) fn record_result(
        &mut self,
        job: &Job<RetryState>,
        call: &CallResult<CallTicket>,
        cx: PathCx<Self>,
    ) {
        let BreakerImpl::Corrected(breaker) = &mut self.breaker else { return };
        let now = cx.now();
        let settings = cx.config().breaker_settings();
        let key = job.key;
        let took = call.took;
        let ended = call.outcome.ended();

        let result = classify(call.outcome);
        seeded_bug!(
            cx.config(),
            Flaw::CallersErrorsCount,
            result = mutations::blame_service(call.outcome, result, key, cx)
        );
        let decision = breaker.record(now, call.ticket.ticket, result, took, &settings);
        let is_slow = took > settings.slow_after;

        match decision {
            // The call was admitted in an earlier state, so it says nothing about the present one.
            Decision::Stale => {
                seeded_bug!(
                    cx.config(),
                    Flaw::LateFailureRestarts,
                    if result == CallOutcome::Failure
                        && mutations::restart_wait(breaker, call, key, cx)
                    {
                        return;
                    }
                );
                seeded_bug!(
                    cx.config(),
                    Flaw::StaleCounts,
                    if result == CallOutcome::Success && breaker.state != State::Closed {
                        let decision = mutations::close_on_stale_success(breaker, call, key, cx);
                        self.last_change = (now, ChangeReason::Decided(decision));
                        return report_transition(breaker, decision, call.outcome, cx);
                    }
                );

                fire!(cx, StaleOutcome, key, ended);
                cx.decided_at(breaker.deciding_line());
            }
            Decision::Ignored => {
                seeded_bug!(
                    cx.config(),
                    Flaw::PermitLeaks,
                    if mutations::leak_permit(breaker, call, key, cx) {
                        return;
                    }
                );
                fire!(cx, IgnoreOutcome, key, ended, service = SERVICE);
                cx.decided_at(breaker.deciding_line());
            }
            Decision::Counted => report_count(breaker, result, is_slow, cx),
            Decision::TooManyFailed(_)
            | Decision::TooManySlow(_)
            | Decision::ConsecutiveFailures(_)
            | Decision::ProbesSucceeded
            | Decision::ProbesFailed
            | Decision::ProbesSlow => {
                if result == CallOutcome::Failure {
                    fire!(cx, RecordFailure::Decisive, key, ended, took);
                } else if is_slow {
                    fire!(cx, RecordSlow::Decisive, key, ended, took);
                } else {
                    fire!(cx, RecordSuccess::Decisive, key, ended, took);
                }

                self.last_change = (now, ChangeReason::Decided(decision));
                report_transition(breaker, decision, call.outcome, cx);
            }
        }
    }
}

/// Returns what an outcome says about the service's health.
fn classify(outcome: Outcome) -> CallOutcome {
    match outcome {
        Outcome::Ok | Outcome::Degraded => CallOutcome::Success,
        Outcome::Invalid | Outcome::Cancelled => CallOutcome::Ignored,
        Outcome::Failed
        | Outcome::Refused
        | Outcome::Expired
        | Outcome::Conflict
        | Outcome::TimedOut => CallOutcome::Failure,
    }
}

/// Reports a state change, and sets the half-open timer if needed. `last` is the outcome that caused the change.
fn report_transition(
    breaker: &Breaker,
    decision: Decision,
    last: Outcome,
    cx: PathCx<BreakerGuard>,
) {
    let settings = cx.config().breaker_settings();
    match decision {
        Decision::TooManyFailed(rates @ CallCounts { failed, calls, .. }) => {
            let percent = rates.failed_percent();
            let threshold = settings.failure_percent;
            fire!(cx, TripFailures, failed, calls, percent, threshold);
        }
        Decision::TooManySlow(rates @ CallCounts { slow, calls, .. }) => {
            let percent = rates.slow_percent();
            let threshold = settings.slow_percent;
            fire!(cx, TripSlow, slow, calls, percent, threshold);
        }
        Decision::ConsecutiveFailures(failures) => fire!(cx, TripInARow, failures),
        Decision::ProbesSucceeded => fire!(cx, ProbesClose),
        Decision::ProbesFailed => fire!(cx, ProbesReopen),
        Decision::ProbesSlow => fire!(cx, ProbesReopen::Slow),
        Decision::Counted | Decision::Ignored | Decision::Stale => return,
    }

    cx.decided_at(breaker.deciding_line());
    let State::Open { wait, .. } = breaker.state else { return cx.trust(SERVICE) };

    // After a timeout, do not suspect the service here. The shared request-path code already suspects a service
    // after several consecutive timeouts.
    if last != Outcome::TimedOut {
        cx.suspect(SERVICE);
    }
    if cx.config().automatic {
        cx.set_timer(Timer::Own, exactly(wait + Span(1)));
    }
}

/// Reports a result that was counted without changing the state, and how far the breaker is from its next decision.
fn report_count(breaker: &Breaker, result: CallOutcome, is_slow: bool, cx: PathCx<BreakerGuard>) {
    let settings = cx.config().breaker_settings();
    let rates = breaker.window.last_rates();
    let calls = rates.calls;
    let size = settings.size;
    let minimum = settings.min_calls();

    let (bad, ended, percent, threshold) = if is_slow {
        (
            rates.slow,
            tr!("follows a number of calls" => "were slow"),
            rates.slow_percent(),
            settings.slow_percent,
        )
    } else {
        (
            rates.failed,
            tr!("follows a number of calls" => "failed"),
            rates.failed_percent(),
            settings.failure_percent,
        )
    };

    // The three rules have the same cases.
    macro_rules! fire_with_counts {
        ($rule:ident) => {
            match (breaker.state, settings.window) {
                (State::HalfOpen(Probes { completed, results_needed, .. }), _) => {
                    fire!(cx, $rule::Probing, completed, results_needed)
                }
                (_, WindowKind::InARow) => {
                    fire!(cx, $rule::InARow, size, failures = breaker.window.consecutive_failures())
                }
                _ if calls < minimum => fire!(cx, $rule::TooFew, calls, minimum),
                (_, WindowKind::Count) => {
                    fire!(cx, $rule::CountWindow, bad, calls, ended, percent, threshold)
                }
                (_, WindowKind::Time) => {
                    fire!(cx, $rule::TimeWindow, bad, calls, size, ended, percent, threshold)
                }
            }
        };
    }

    match result {
        CallOutcome::Failure => fire_with_counts!(RecordFailure),
        _ if is_slow => fire_with_counts!(RecordSlow),
        _ => fire_with_counts!(RecordSuccess),
    }
    cx.decided_at(breaker.deciding_line());
}
