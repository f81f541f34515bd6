//! Passes a node's outgoing calls through their policies (timeout, retry, circuit breaker and bulkhead).
//!
//! The policies of a call are nested, and each policy forms one layer. A call *enters* its layers from the outermost to
//! the innermost, and then sends an attempt. The attempt's outcome *unwinds* the layers in the opposite order, until a
//! retry enters the inner layers again or the call is finished.

use std::collections::{BTreeMap, VecDeque};

use faultline_kit::breaker::{self, Admission, Decision, State, Ticket};
use faultline_kit::budget::BudgetEvent;
use faultline_kit::path::load::DeadlineQueue;
use faultline_sim::{RequestTrace, Span, Time};

use super::message::{Attempt, Msg, Outcome, Purpose};
use super::route::{LAYERS_MAX, PolicyLayer, Route};
use super::{Context, Request, draw_uniform};
use crate::language::Clauses;
use crate::rules::Rule;
use crate::variants::Flaw;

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
    waiting_for: WaitingFor,
    /// The step that sent the latest attempt or began the backoff.
    trace: RequestTrace,
}

/// The event that a call is waiting for.
#[derive(Clone, Copy, Debug)]
enum WaitingFor {
    Nothing,
    /// The call is waiting for an answer. Holds the index of the called replica, and the time at which the attempt was
    /// sent.
    Answer(usize, Time),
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
        (route.clauses, route.first_stack) = (clauses, self.layer_stacks.len());
        let stack: Vec<PolicyLayer> = route.clauses.policies.iter().map(PolicyLayer::new).collect();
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
            PolicyLayer::Timeout(_) | PolicyLayer::Breaker(..) => true,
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
        let (id, Route { clauses, first_stack, .. }) = (self.next_id(), &self.routes[route]);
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
            waiting_for: WaitingFor::Nothing,
            trace: cx.trace(),
        };
        self.enter_layers(id, call, cx);
        id
    }

    /// Handles an answer. Late and duplicate answers are ignored.
    pub fn on_reply(&mut self, attempt: Attempt, outcome: Outcome, cx: &mut Context<'_>) {
        let is_awaited = |call: &OpenCall| {
            call.attempt == attempt.number && matches!(call.waiting_for, WaitingFor::Answer(..))
        };
        if !self.calls.get(&attempt.call).is_some_and(is_awaited) {
            return cx.fire(Rule::IgnoreLateAnswer, || {
                format!("no request is waiting for call {} any more", attempt.call)
            });
        }
        let Some(mut call) = self.calls.remove(&attempt.call) else { return };
        self.stop_waiting(attempt.call, &mut call, outcome.is_served(), cx.now());
        self.unwind_layers(attempt.call, call, outcome, cx);
    }

    /// Handles the expiry of the earliest timeout.
    pub fn on_timeout(&mut self, cx: &mut Context<'_>) {
        let Some(entry) = self.timeout_deadlines.take(cx.now(), true) else { return };
        let (id, layer) = (entry / LAYERS_MAX as u64, (entry % LAYERS_MAX as u64) as usize);
        let Some(mut call) = self.calls.remove(&id) else { return };
        cx.resume(call.trace);
        cx.fire(Rule::TimeOut, || {
            format!("{} has not answered call {id} in time", self.routes[call.route_index].callee)
        });
        if cx.config().flaw == Some(Flaw::AnswersOnTimeout) && call.request.from != cx.me() {
            cx.send(
                call.request.from,
                Msg::Reply { attempt: call.request.attempt, outcome: Outcome::Failed, threads: 0 },
            );
        }
        self.abandon_layers(id, &mut call, layer + 1, cx);
        self.unwind_layers(id, call, Outcome::TimedOut, cx);
    }

    /// Retries the call whose backoff ends first.
    pub fn on_retry(&mut self, cx: &mut Context<'_>) {
        let Some(id) = self.retry_deadlines.take(cx.now(), true) else { return };
        let Some(call) = self.calls.remove(&id) else { return };
        cx.resume(call.trace);
        self.enter_layers(
            id,
            OpenCall { attempt: call.attempt + 1, waiting_for: WaitingFor::Nothing, ..call },
            cx,
        );
    }

    /// Cancels a call, if it is still in progress. The callee is not told.
    pub fn cancel(&mut self, id: u64, cx: &mut Context<'_>) {
        if let Some(mut call) = self.calls.remove(&id) {
            self.abandon_layers(id, &mut call, 0, cx);
        }
    }

    fn enter_layers(&mut self, id: u64, mut call: OpenCall, cx: &mut Context<'_>) {
        let (now, route) = (cx.now(), &mut self.routes[call.route_index]);
        while let Some(layer) = self.layer_stacks[call.stack_index].get_mut(call.layers_entered) {
            match layer {
                PolicyLayer::Timeout(time) => {
                    call.deadlines[call.layers_entered] = now + *time;
                    self.timeout_deadlines
                        .add(now + *time, id * LAYERS_MAX as u64 + call.layers_entered as u64);
                }
                PolicyLayer::Retry { budget, .. } => _ = budget.apply(BudgetEvent::Request),
                PolicyLayer::Breaker(breaker, settings) => {
                    let Admission::Admitted(ticket) = breaker.admit(now, settings) else {
                        cx.fire(Rule::BreakerRejects, || {
                            format!("the breaker for {} is open", route.callee)
                        });
                        return self.unwind_layers(id, call, Outcome::Refused, cx);
                    };
                    call.breaker_ticket = ticket;
                }
                PolicyLayer::Bulkhead { permits, taken } if *taken >= *permits => {
                    cx.fire(Rule::BulkheadRejects, || {
                        format!("{taken} calls to {} are in flight", route.callee)
                    });
                    cx.report_overload();
                    return self.unwind_layers(id, call, Outcome::Refused, cx);
                }
                PolicyLayer::Bulkhead { taken, .. } => *taken += 1,
            }
            call.layers_entered += 1;
        }
        let is_panicking = route.is_in_panic_mode();
        let Some(target) = call
            .fixed_target
            .or_else(|| route.pick_target(|_, target| target.is_healthy || is_panicking))
        else {
            cx.fire(Rule::NoReplica, || format!("no replica of {} is in rotation", route.callee));
            return self.unwind_layers(id, call, Outcome::Refused, cx);
        };
        route.targets[target].in_flight += 1;
        route.meter.record(now, |counts| counts.calls += 1);
        let (node, attempt) =
            (route.targets[target].node, Attempt { call: id, number: call.attempt });
        let left =
            call.deadlines.into_iter().min().map_or(Span::ZERO, |deadline| deadline.since(now));
        cx.fire(Rule::Call, || node.to_string());
        cx.send(
            node,
            Msg::Request { attempt, purpose: Purpose::Request, item: call.request.item, left },
        );
        self.calls.insert(
            id,
            OpenCall { waiting_for: WaitingFor::Answer(target, now), trace: cx.trace(), ..call },
        );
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
            if let PolicyLayer::Retry { attempts, waits, budget } =
                &mut self.layer_stacks[call.stack_index][call.layers_entered - 1]
                && !outcome.is_served()
            {
                let attempt = call.attempt;
                if attempt >= *attempts {
                    cx.fire(Rule::GiveUp, || {
                        format!("attempt {attempt} of {attempts} {}", outcome.label())
                    });
                } else if budget
                    .apply(BudgetEvent::Retry { after_timeout: outcome == Outcome::TimedOut })
                    .is_none()
                {
                    cx.fire(Rule::GiveUp, || "the retry budget is spent".into());
                } else {
                    let wait =
                        waits.sample_delay(u32::from(attempt - 1), Span::ZERO, draw_uniform(cx));
                    cx.fire(Rule::Retry, || {
                        format!("attempt {} of {attempts} follows in {wait}", attempt + 1)
                    });
                    self.retry_deadlines.add(cx.now() + wait, id);
                    self.calls.insert(
                        id,
                        OpenCall {
                            waiting_for: WaitingFor::Retry(cx.now() + wait),
                            trace: cx.trace(),
                            ..call
                        },
                    );
                    return;
                }
            }
            self.leave_layer(id, &mut call, result, cx);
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
    fn abandon_layers(&mut self, id: u64, call: &mut OpenCall, depth: usize, cx: &mut Context<'_>) {
        self.stop_waiting(id, call, false, cx.now());
        while call.layers_entered > depth {
            self.leave_layer(id, call, breaker::CallOutcome::Ignored, cx);
        }
    }

    fn stop_waiting(&mut self, id: u64, call: &mut OpenCall, is_served: bool, now: Time) {
        match std::mem::replace(&mut call.waiting_for, WaitingFor::Nothing) {
            WaitingFor::Answer(target, sent) => {
                let route = &mut self.routes[call.route_index];
                route.targets[target].in_flight -= 1;
                route.meter.count_completion(now, sent, is_served);
            }
            WaitingFor::Retry(due) => self.retry_deadlines.remove(due, id),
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
            PolicyLayer::Timeout(_) => {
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
                        cx.fire(Rule::OpenBreaker, || {
                            format!("{} of {} calls to {callee} failed", rates.failed, rates.calls)
                        });
                        cx.report_detection(format!("{} opens its breaker for {callee}", cx.me()));
                    }
                    Decision::ProbesFailed => {
                        cx.fire(Rule::OpenBreaker, || format!("the trial calls to {callee} failed"))
                    }
                    Decision::ProbesSucceeded => cx.fire(Rule::CloseBreaker, || {
                        format!("the trial calls to {callee} succeeded")
                    }),
                    _ => {}
                }
            }
        }
    }
}
