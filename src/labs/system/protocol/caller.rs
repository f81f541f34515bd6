//! Passes a node's outgoing calls through their policies (timeout, retry, circuit breaker and bulkhead).
//!
//! The policies of a call are nested, and each policy forms one layer. A call *enters* its layers from the outermost to
//! the innermost, and then sends an attempt. The attempt's outcome *unwinds* the layers in the opposite order, until a
//! retry enters the inner layers again or the call is finished.

use std::collections::{BTreeMap, VecDeque};

use faultline_kit::breaker::{self, Admission, Decision, State, Ticket};
use faultline_kit::budget::BudgetEvent;
use faultline_kit::fire;
use faultline_kit::path::load::DeadlineQueue;
use faultline_sim::tracing::{SpanId, SpanKind, SpanOutcome};
use faultline_sim::{RequestTrace, Span, Time, phrase};

use super::language::{Clauses, DesignPartKind};
use super::message::{Attempt, Msg, Outcome, Purpose};
use super::route::{LAYERS_MAX, Mechanism, PolicyLayer, Route};
use super::rules::reasons;
use super::tracing::{Origin, Tracer};
use super::variants::Flaw;
use super::{Context, Request, draw_uniform};

/// A call in progress.
#[derive(Clone, Debug)]
struct OpenCall {
    request: Request,
    route_index: usize,
    stack_index: usize,
    is_optional: bool,
    /// Index of the replica to call, if the `each` clause sends one copy of the call to every replica.
    fixed_target: Option<usize>,
    /// The number of policy layers that the call has entered.
    layers_entered: usize,
    /// The deadline of each timeout layer that the call has entered, indexed by layer.
    deadlines: [Time; LAYERS_MAX],
    breaker_ticket: Ticket,
    attempt: u8,

    /// The bit set of the replicas that earlier attempts went to.
    tried_replicas: u16,
    /// Whether the next attempt avoids `tried_replicas`.
    avoids_tried_replicas: bool,
    waiting_for: WaitingFor,
    /// The step that sent the latest attempt or began the backoff.
    trace: RequestTrace,
}

impl OpenCall {
    fn origin(&self) -> Origin {
        let origin = self.request.origin;
        Origin { is_required: origin.is_required && !self.is_optional, ..origin }
    }

    /// Sets the timeout of the layer that the call is entering.
    fn expire_at(&mut self, due: Time, id: u64, timeouts: &mut DeadlineQueue) {
        self.deadlines[self.layers_entered] = due;
        timeouts.add(due, id * LAYERS_MAX as u64 + self.layers_entered as u64);
    }

    fn attempt_id(&self, call: u64) -> Attempt {
        Attempt { call, number: self.attempt }
    }

    fn backoff_span(&self, call: u64, cx: &Context<'_>) -> SpanId {
        SpanId::new(SpanKind::Backoff, cx.me(), call, self.attempt)
    }
}

/// An unanswered message of an attempt.
#[derive(Clone, Copy, Debug)]
struct SentCopy {
    /// The index of the called replica.
    target: usize,
    sent_at: Time,
}

/// The event that a call is waiting for.
#[derive(Clone, Copy, Debug)]
enum WaitingFor {
    Nothing,
    /// An answer to the attempt or to its hedge, in this order. `hedge_at` is when the hedge is due.
    Answer {
        copies: [Option<SentCopy>; 2],
        hedge_at: Option<Time>,
    },
    /// The end of a backoff.
    Retry(Time),
}

/// A call that has completed and unwound through all of its policies.
#[derive(Clone, Copy, Debug)]
pub struct FinishedCall {
    /// The number of the call.
    pub call_id: u64,
    /// The incoming request for which the call was made.
    pub request: Request,
    /// The outcome of the call.
    pub outcome: Outcome,
    /// Whether the request can still be served if this call fails.
    pub is_optional: bool,
}

/// All outgoing calls of a node.
#[derive(Clone, Debug, Default)]
pub struct Caller {
    /// The outgoing connections, in the order in which the design declares them.
    pub routes: Vec<Route>,
    /// Finished calls that the node has not handled yet.
    pub finished: VecDeque<FinishedCall>,
    /// The deadlines of pending timeouts. Each entry is encoded as the call number times [`LAYERS_MAX`], plus the index
    /// of the timeout layer.
    pub timeout_deadlines: DeadlineQueue,
    /// The times at which backoffs end, by call number.
    pub retry_deadlines: DeadlineQueue,
    /// The times at which hedges are due, by call number.
    pub hedge_deadlines: DeadlineQueue,
    /// The span events and dependencies of the node's latest step.
    pub tracer: Tracer,
    /// Stacks of policy layers. When a configuration change replaces a stack, the old stack is kept for the calls that
    /// still use it.
    layer_stacks: Vec<Vec<PolicyLayer>>,
    calls: BTreeMap<u64, OpenCall>,
    last_id: u64,
}

impl Caller {
    /// Returns a caller whose call numbers are all greater than `last_id`.
    pub fn new(routes: Vec<Route>, last_id: u64) -> Caller {
        let mut caller = Caller { routes, last_id, ..Caller::default() };
        for index in 0..caller.routes.len() {
            caller.replace_clauses(index, caller.routes[index].clauses.clone());
        }
        caller
    }

    /// Replaces the clauses of a route, and resets the state of its policies.
    pub fn replace_clauses(&mut self, index: usize, clauses: Clauses) {
        let route = &mut self.routes[index];
        route.clauses = clauses;
        route.first_stack = self.layer_stacks.len();
        let deadline = route.clauses.passes_deadline.then_some(PolicyLayer::Deadline);
        let stack: Vec<_> = deadline
            .into_iter()
            .chain(route.clauses.policies.iter().map(PolicyLayer::new))
            .collect();
        self.layer_stacks.extend(std::iter::repeat_n(stack, route.fan_out()));
    }

    /// Returns an unused number for a call, a job or a check.
    pub fn next_id(&mut self) -> u64 {
        self.last_id += 1;
        self.last_id
    }

    /// Returns the number of calls in progress.
    pub fn open_call_count(&self) -> usize {
        self.calls.len()
    }

    /// Returns the earliest deadline among the requests for which a call is in progress.
    #[cfg(test)]
    pub fn earliest_request_deadline(&self) -> Option<Time> {
        self.calls.values().map(|call| call.request.deadline).min()
    }

    /// Iterates over the current layers of a route.
    pub fn layers(&self, route: &Route) -> impl Iterator<Item = &PolicyLayer> {
        self.layer_stacks[route.first_stack..][..route.fan_out()].iter().flatten()
    }

    /// Returns whether any circuit breaker of this route is open or half-open.
    pub fn is_breaker_open(&self, route: &Route) -> bool {
        self.layers(route).any(
            |layer| matches!(layer, PolicyLayer::Breaker(breaker, _) if breaker.state != State::Closed),
        )
    }

    /// Returns whether permits, budgets and attempts are within their bounds.
    pub fn is_within_bounds(&self) -> bool {
        let layers_hold = self.layer_stacks.iter().flatten().all(|layer| match layer {
            PolicyLayer::Bulkhead { permits, taken } => {
                taken <= permits && *taken <= self.calls.len() as u64
            }
            PolicyLayer::Retry { budget, .. } => budget.tokens() <= budget.capacity(),
            PolicyLayer::Deadline | PolicyLayer::Timeout(_) | PolicyLayer::Breaker(..) => true,
        });

        let allowed = |call: &OpenCall| {
            let limit = |layer: &PolicyLayer| {
                if let PolicyLayer::Retry { attempts, .. } = layer { Some(*attempts) } else { None }
            };
            self.layer_stacks[call.stack_index].iter().find_map(limit).unwrap_or(1)
        };
        layers_hold
            && self.calls.values().next_back().is_none_or(|call| call.attempt <= allowed(call))
    }

    /// Starts a call and returns its number. For a call to every replica (`each`), `copy` is the index of the replica;
    /// for any other call, `copy` is 0.
    pub fn start(
        &mut self,
        route: usize,
        copy: usize,
        request: Request,
        cx: &mut Context<'_>,
    ) -> u64 {
        let id = self.next_id();
        let Route { clauses, first_stack, .. } = &self.routes[route];

        let call = OpenCall {
            request,
            route_index: route,
            stack_index: first_stack + copy,
            is_optional: clauses.is_optional,
            fixed_target: clauses.calls_each_replica.then_some(copy),
            layers_entered: 0,
            deadlines: [Time(u64::MAX); LAYERS_MAX],
            breaker_ticket: Ticket { generation: 0 },
            attempt: 1,

            tried_replicas: 0,
            avoids_tried_replicas: false,
            waiting_for: WaitingFor::Nothing,
            trace: cx.trace(),
        };
        self.enter_layers(id, call, cx);
        id
    }

    /// Handles an answer. Late and duplicate answers are ignored. A hedged attempt fails only if both copies fail.
    pub fn on_reply(&mut self, attempt: Attempt, outcome: Outcome, cx: &mut Context<'_>) {
        let copy = usize::from(attempt.is_hedge());
        let is_awaited = |call: &OpenCall| {
            call.attempt == attempt.copy(false).number
                && matches!(call.waiting_for, WaitingFor::Answer { copies, .. } if copies[copy].is_some())
        };

        if !self.calls.get(&attempt.call).is_some_and(is_awaited) {
            return fire!(cx, IgnoreLateAnswer, call = attempt.call);
        }
        let Some(mut call) = self.calls.remove(&attempt.call) else { return };
        let WaitingFor::Answer { copies, .. } = &mut call.waiting_for else { return };

        let answered = copies[copy].take();
        let has_other = copies[1 - copy].is_some();
        if let Some(sent) = answered {
            self.end_copy(call.route_index, attempt, sent, outcome.into(), cx);
            let meter = &mut self.routes[call.route_index].meter;
            meter.count_completion(cx.now(), sent.sent_at, outcome.is_served());
        }

        if has_other && !outcome.is_served() {
            self.calls.insert(attempt.call, call);
        } else {
            self.stop_waiting(attempt.call, &mut call, SpanOutcome::Cancelled, cx);
            self.unwind_layers(attempt.call, call, outcome, cx);
        }
    }

    /// Sends the hedge that is due first, to another replica if there is one.
    pub fn on_hedge(&mut self, cx: &mut Context<'_>) {
        let Some(id) = self.hedge_deadlines.take(cx.now(), true) else { return };
        let Some(mut call) = self.calls.remove(&id) else { return };

        let route = &mut self.routes[call.route_index];
        if let WaitingFor::Answer { copies: [Some(first), None], .. } = call.waiting_for
            && let Some(target) = call
                .fixed_target
                .or_else(|| route.rotation.pick(call.attempt, 1 << first.target, cx.now()))
        {
            cx.resume(call.trace);
            route.fire(Mechanism::Hedge, cx.now());
            fire!(cx, Hedge, callee = route.rotation.targets[target].node);
            let hedge = self.send_copy(call.attempt_id(id).copy(true), &mut call, target, cx);
            call.waiting_for =
                WaitingFor::Answer { copies: [Some(first), Some(hedge)], hedge_at: None };
        }

        self.calls.insert(id, call);
    }

    /// Handles the expiry of the earliest timeout.
    pub fn on_timeout(&mut self, cx: &mut Context<'_>) {
        let Some(entry) = self.timeout_deadlines.take(cx.now(), true) else { return };
        let id = entry / LAYERS_MAX as u64;
        let layer = (entry % LAYERS_MAX as u64) as usize;
        let Some(mut call) = self.calls.remove(&id) else { return };

        cx.resume(call.trace);
        fire!(cx, TimeOut, id, callee = self.routes[call.route_index].callee);
        if cx.config().flaw == Some(Flaw::AnswersOnTimeout) && call.request.from != cx.me() {
            cx.send(
                call.request.from,
                Msg::Reply { attempt: call.request.attempt, outcome: Outcome::Failed, threads: 0 },
            );
        }

        let route = call.route_index;
        let waiting_for = call.waiting_for;
        self.routes[route].fire(Mechanism::Timeout, cx.now());
        self.abandon_layers(id, &mut call, layer + 1, SpanOutcome::TimedOut, cx);
        self.unwind_layers(id, call, Outcome::TimedOut, cx);

        // A user who gives up has only experienced a failure, whereas one who retries has detected the fault.
        let design = &cx.config().design;
        let is_user = design
            .index_of(cx.me())
            .is_some_and(|part| design.parts[part].kind == DesignPartKind::Users);
        if let WaitingFor::Answer { copies: [first, second], .. } = waiting_for
            && let Some(SentCopy { target, sent_at }) = first.or(second)
            && (!is_user || self.calls.contains_key(&id))
        {
            let waited = cx.now().since(sent_at);
            cx.time_out(self.routes[route].rotation.targets[target].node, waited);
        }
    }

    /// Retries the call whose backoff ends first.
    pub fn on_retry(&mut self, cx: &mut Context<'_>) {
        let Some(id) = self.retry_deadlines.take(cx.now(), true) else { return };
        let Some(call) = self.calls.remove(&id) else { return };
        cx.resume(call.trace);
        self.tracer.end(call.backoff_span(id, cx), SpanOutcome::Done);
        self.enter_layers(
            id,
            OpenCall { attempt: call.attempt + 1, waiting_for: WaitingFor::Nothing, ..call },
            cx,
        );
    }

    /// Cancels a call, if it is still in progress. The callee is not told.
    pub fn cancel(&mut self, id: u64, cx: &mut Context<'_>) {
        if let Some(mut call) = self.calls.remove(&id) {
            self.abandon_layers(id, &mut call, 0, SpanOutcome::Cancelled, cx);
        }
    }

    fn enter_layers(&mut self, id: u64, mut call: OpenCall, cx: &mut Context<'_>) {
        let now = cx.now();
        let route = &mut self.routes[call.route_index];

        while let Some(layer) = self.layer_stacks[call.stack_index].get_mut(call.layers_entered) {
            match layer {
                PolicyLayer::Deadline if call.request.deadline <= now => {
                    fire!(cx, SkipLateCall, callee = route.callee);
                    return self.reject(id, call, SpanOutcome::TimedOut, cx);
                }
                PolicyLayer::Deadline => {
                    call.expire_at(call.request.deadline, id, &mut self.timeout_deadlines)
                }
                PolicyLayer::Timeout(time) => {
                    call.expire_at(now + *time, id, &mut self.timeout_deadlines)
                }
                PolicyLayer::Retry { budget, .. } => _ = budget.apply(BudgetEvent::Request),
                PolicyLayer::Breaker(breaker, settings) => {
                    let Admission::Admitted(ticket) = breaker.admit(now, settings) else {
                        fire!(cx, BreakerRejects, callee = route.callee);
                        cx.decided_at(breaker.deciding_line());
                        return self.reject(id, call, SpanOutcome::BreakerOpen, cx);
                    };
                    call.breaker_ticket = ticket;
                }
                PolicyLayer::Bulkhead { permits, taken } if *taken >= *permits => {
                    fire!(cx, BulkheadRejects, taken, callee = route.callee);
                    cx.report_overload();
                    route.fire(Mechanism::Bulkhead, now);
                    return self.reject(id, call, SpanOutcome::BulkheadFull, cx);
                }
                PolicyLayer::Bulkhead { taken, .. } => *taken += 1,
            }

            call.layers_entered += 1;
        }
        let avoided = if call.avoids_tried_replicas { call.tried_replicas } else { 0 };
        let Some(target) =
            call.fixed_target.or_else(|| route.rotation.pick(call.attempt - 1, avoided, now))
        else {
            fire!(cx, NoReplica, callee = route.callee);
            return self.reject(id, call, SpanOutcome::NoReplica, cx);
        };
        let hedge_at = route.clauses.hedge.map(|delay| now + delay);
        hedge_at.inspect(|due| self.hedge_deadlines.add(*due, id));
        fire!(cx, Call, callee = route.rotation.targets[target].node);
        let copies = [Some(self.send_copy(call.attempt_id(id), &mut call, target, cx)), None];
        let waiting_for = WaitingFor::Answer { copies, hedge_at };
        self.calls.insert(id, OpenCall { waiting_for, trace: cx.trace(), ..call });
    }

    fn send_copy(
        &mut self,
        attempt: Attempt,
        call: &mut OpenCall,
        target: usize,
        cx: &mut Context<'_>,
    ) -> SentCopy {
        let now = cx.now();
        let route = &mut self.routes[call.route_index];
        route.rotation.targets[target].add_attempts(1, now);
        route.meter.record(now, |counts| counts.calls += 1);
        call.tried_replicas |= 1 << target;

        let node = route.rotation.targets[target].node;
        let origin = call.origin();
        let item = call.request.item;
        let left =
            call.deadlines.into_iter().min().map_or(Span::ZERO, |deadline| deadline.since(now));
        self.tracer.begin_attempt(attempt.span(cx.me()), origin, call.request.span, node);
        cx.send(node, Msg::Request { attempt, purpose: Purpose::Request, item, left, origin });
        SentCopy { target, sent_at: now }
    }

    fn end_copy(
        &mut self,
        route: usize,
        attempt: Attempt,
        copy: SentCopy,
        outcome: SpanOutcome,
        cx: &Context<'_>,
    ) {
        self.routes[route].rotation.targets[copy.target].add_attempts(-1, cx.now());
        self.tracer.end(attempt.span(cx.me()), outcome);
    }

    /// Fails an attempt without sending it.
    fn reject(&mut self, id: u64, call: OpenCall, why: SpanOutcome, cx: &mut Context<'_>) {
        let span = call.attempt_id(id).span(cx.me());
        let callee = self.routes[call.route_index].callee;
        self.tracer.begin_attempt(span, call.origin(), call.request.span, callee);
        self.tracer.end(span, why);
        let outcome =
            if why == SpanOutcome::TimedOut { Outcome::TimedOut } else { Outcome::Refused };
        self.unwind_layers(id, call, outcome, cx);
    }

    fn unwind_layers(
        &mut self,
        id: u64,
        mut call: OpenCall,
        outcome: Outcome,
        cx: &mut Context<'_>,
    ) {
        let result = if outcome.is_served() {
            breaker::CallOutcome::Success
        } else {
            breaker::CallOutcome::Failure
        };

        while call.layers_entered > 0 {
            if let PolicyLayer::Retry { attempts, waits, budget, avoids_failed_replica } =
                &mut self.layer_stacks[call.stack_index][call.layers_entered - 1]
                && !outcome.is_served()
            {
                let attempt = call.attempt;
                if attempt >= *attempts {
                    fire!(cx, GiveUp::Attempts, attempt, attempts, outcome = outcome.label());
                } else if budget
                    .apply(BudgetEvent::Retry { after_timeout: outcome == Outcome::TimedOut })
                    .is_none()
                {
                    fire!(cx, GiveUp::Budget);
                } else {
                    let wait =
                        waits.sample_delay(u32::from(attempt - 1), Span::ZERO, draw_uniform(cx));
                    fire!(cx, Retry, attempts, wait, attempt = attempt + 1);
                    self.retry_deadlines.add(cx.now() + wait, id);
                    self.routes[call.route_index].fire(Mechanism::Retry, cx.now());

                    self.tracer.begin(
                        call.backoff_span(id, cx),
                        call.origin(),
                        Some(call.request.span),
                    );

                    self.calls.insert(
                        id,
                        OpenCall {
                            waiting_for: WaitingFor::Retry(cx.now() + wait),
                            trace: cx.trace(),
                            avoids_tried_replicas: *avoids_failed_replica,
                            ..call
                        },
                    );
                    return;
                }
            }

            self.leave_layer(id, &mut call, result, cx);
        }

        if call.is_optional && !outcome.is_served() {
            self.routes[call.route_index].fire(Mechanism::Fallback, cx.now());
        }

        self.finished.push_back(FinishedCall {
            call_id: id,
            request: call.request,
            outcome,
            is_optional: call.is_optional,
        });
    }

    /// Exits the call's policy layers until only `depth` remain. No outcome is recorded, because a circuit breaker does
    /// not count a cancelled call.
    fn abandon_layers(
        &mut self,
        id: u64,
        call: &mut OpenCall,
        depth: usize,
        why: SpanOutcome,
        cx: &mut Context<'_>,
    ) {
        if let WaitingFor::Answer { copies, .. } = call.waiting_for {
            let unanswered = copies.iter().flatten().count() as u64;
            self.routes[call.route_index].meter.record(cx.now(), |it| it.errors += unanswered);
        }
        self.stop_waiting(id, call, why, cx);
        while call.layers_entered > depth {
            self.leave_layer(id, call, breaker::CallOutcome::Ignored, cx);
        }
    }

    fn stop_waiting(&mut self, id: u64, call: &mut OpenCall, why: SpanOutcome, cx: &Context<'_>) {
        match std::mem::replace(&mut call.waiting_for, WaitingFor::Nothing) {
            WaitingFor::Answer { copies, hedge_at } => {
                hedge_at.inspect(|due| self.hedge_deadlines.remove(*due, id));
                for (copy, is_hedge) in copies.into_iter().zip([false, true]) {
                    if let Some(copy) = copy {
                        self.end_copy(
                            call.route_index,
                            call.attempt_id(id).copy(is_hedge),
                            copy,
                            why,
                            cx,
                        );
                    }
                }
            }
            WaitingFor::Retry(due) => {
                self.retry_deadlines.remove(due, id);
                self.tracer.end(call.backoff_span(id, cx), why);
            }
            WaitingFor::Nothing => {}
        }
    }

    fn leave_layer(
        &mut self,
        id: u64,
        call: &mut OpenCall,
        result: breaker::CallOutcome,
        cx: &mut Context<'_>,
    ) {
        call.layers_entered -= 1;
        let callee = self.routes[call.route_index].callee;

        match &mut self.layer_stacks[call.stack_index][call.layers_entered] {
            PolicyLayer::Deadline | PolicyLayer::Timeout(_) => {
                let deadline =
                    std::mem::replace(&mut call.deadlines[call.layers_entered], Time(u64::MAX));
                self.timeout_deadlines
                    .remove(deadline, id * LAYERS_MAX as u64 + call.layers_entered as u64);
            }
            PolicyLayer::Retry { .. } => {}
            PolicyLayer::Bulkhead { taken, .. } => *taken -= 1,
            PolicyLayer::Breaker(breaker, settings) => {
                match breaker.record(cx.now(), call.breaker_ticket, result, Span::ZERO, settings) {
                    Decision::TooManyFailed(rates) => {
                        fire!(cx, OpenBreaker, callee, failed = rates.failed, calls = rates.calls);
                        for target in &self.routes[call.route_index].rotation.targets {
                            cx.doubt(target.node);
                        }
                        cx.report_detection(phrase!(
                            "{caller} opens its breaker for {callee}",
                            caller = cx.me()
                        ));
                    }
                    Decision::ProbesFailed | Decision::ProbesSlow => {
                        fire!(cx, OpenBreaker::ProbesFailed, callee)
                    }
                    Decision::ProbesSucceeded => fire!(cx, CloseBreaker, callee),
                    _ => return,
                }

                cx.decided_at(breaker.deciding_line());
            }
        }
    }
}
