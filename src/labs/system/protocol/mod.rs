//! The nodes that run a design. Each has a [`Role`], and a [`BaseState`] that is the same for all roles.

mod balancer;
mod cache;
mod caller;
mod change;
pub mod fields;
pub mod language;
mod message;
mod meter;
pub mod node;
mod queue;
mod rotation;
mod route;
pub mod rules;
mod scaler;
mod server;
mod tracing;
mod users;
pub mod variants;

use std::rc::Rc;

use faultline_kit::fire;
use faultline_sim::tracing::{SpanId, SpanOutcome};
use faultline_sim::{Cx, NodeId, Ppm, RequestTrace, Span, Time, exactly};

use balancer::Balancer;
use cache::Cache;
use caller::{Caller, FinishedCall};
use change::Deployment;
use language::{Design, DesignPartKind};
use message::{Attempt, Purpose, TIMER_NAMES, Timer};
pub use message::{Msg, Outcome};
use meter::Meter;
pub use meter::RequestCounts;
use queue::{JobStore, Queue};
pub use route::{Mechanism, Route};
use rules::reasons;
pub use server::Server;
use tracing::Origin;
use users::Users;
use variants::Flaw;

/// Maximum number of open requests at a balancer or a cache. These parts have no thread pool, so nothing else limits
/// their memory use.
const CONNECTIONS_MAX: usize = 20_000;

/// The range of the random integer that [`draw_uniform`] maps to (0, 1).
const UNIFORM_DRAW_RANGE: u64 = 1 << 52;

type Context<'a> = Cx<'a, Node>;

/// The configuration that all nodes of a run share.
#[derive(Clone, Debug)]
pub struct Config {
    /// The design that runs.
    pub design: Rc<Design>,
    /// The bug that is deliberately injected into the engine, if any.
    pub flaw: Option<Flaw>,
}

/// A request that a node has received, or that one of its users has made.
#[derive(Clone, Copy, Debug)]
pub struct Request {
    /// The id that this node has assigned to the request, or 0 if the request needs no id.
    id: u64,
    from: NodeId,
    attempt: Attempt,
    purpose: Purpose,
    item: u32,
    arrived_at: Time,
    /// The time before which an answer must leave to arrive while the caller still waits.
    deadline: Time,
    /// The step in which the request arrived or was made.
    trace: RequestTrace,
    origin: Origin,
    /// The span that encloses all that this node does for the request.
    span: SpanId,
}

/// The beginning or the end of a user's request or of a job. Each event carries the id of the request or job. A node
/// assigns these ids in increasing order.
#[derive(Clone, Copy, Debug)]
pub enum RequestEvent {
    /// The request was sent, or the job was stored.
    Began(u64),
    /// The request or job ended, with its outcome and duration.
    Ended(u64, Outcome, Span),
}

/// The state that every node has.
#[derive(Clone, Debug)]
pub struct BaseState {
    /// The outgoing calls.
    pub caller: Caller,
    /// Request counters. Health checks are not counted.
    pub meter: Meter,
    /// The events of the node's latest step.
    pub events: Vec<RequestEvent>,
    /// The number of requests and health checks received.
    pub received_count: u64,
    /// The thread count that this node reports in its replies.
    threads: u16,
}

impl BaseState {
    fn answer(&mut self, request: Request, outcome: Outcome, cx: &mut Context<'_>) {
        self.answer_as(request, outcome, outcome.into(), cx);
    }

    /// Answers a request, and records `traced` as the outcome of its span.
    fn answer_as(
        &mut self,
        request: Request,
        outcome: Outcome,
        traced: SpanOutcome,
        cx: &mut Context<'_>,
    ) {
        if request.purpose == Purpose::Request {
            self.caller.tracer.end(request.span, traced);
            self.meter.count_completion(cx.now(), request.arrived_at, outcome.is_served());
        }
        cx.send(
            request.from,
            Msg::Reply { attempt: request.attempt, outcome, threads: self.threads },
        );
    }

    /// Forwards a request on the node's only outgoing route, and returns the number of the call. Refuses the request
    /// instead if too many connections are open.
    fn forward(&mut self, request: Request, cx: &mut Context<'_>) -> Option<u64> {
        if self.caller.open_call_count() < CONNECTIONS_MAX {
            return Some(self.caller.start(0, 0, request, cx));
        }
        fire!(cx, Refuse::Connections, connections_max = CONNECTIONS_MAX);
        self.answer(request, Outcome::Refused, cx);
        None
    }

    /// Answers a forwarded request with the outcome of its call.
    fn relay(&mut self, request: Request, outcome: Outcome, cx: &mut Context<'_>) {
        let outcome = if outcome == Outcome::TimedOut { Outcome::Failed } else { outcome };
        let took = cx.now().since(request.arrived_at);
        fire!(cx, Answer, took, outcome = outcome.label());
        self.answer(request, outcome, cx);
    }
}

/// The state that depends on the kind of part.
#[derive(Clone, Debug)]
pub enum Role {
    /// Users.
    Users(Users),
    /// A service or a database.
    Server(Server),
    /// A balancer.
    Balancer(Balancer),
    /// A cache.
    Cache(Cache),
    /// A queue.
    Queue(Queue),
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Disk {
    deployment: Option<Rc<Deployment>>,
    jobs: JobStore,
}

/// One replica of a part.
#[derive(Clone, Debug)]
pub struct Node {
    /// The state that every node has.
    pub base: BaseState,
    /// The state that depends on the node's kind.
    pub role: Role,
    design: Rc<Design>,
    deployment: Rc<Deployment>,
    /// The current deadline of each [`Timer`] that serves a queue of deadlines, kept so that a timer is only reset
    /// when its deadline changes.
    armed_timers: [Option<Time>; TIMER_NAMES.len()],
}

fn to_unit_interval(draw: u64) -> f64 {
    (draw as f64 + 0.5) / UNIFORM_DRAW_RANGE as f64
}

/// Draws from the open interval (0, 1).
fn draw_uniform(cx: &mut Context<'_>) -> f64 {
    to_unit_interval(cx.pick(UNIFORM_DRAW_RANGE))
}

/// Returns true with probability `share`. A probability of 100 % consumes no random number.
fn draw_bool(share: Ppm, cx: &mut Context<'_>) -> bool {
    share == Ppm::ALWAYS || cx.pick(1_000_000) < u64::from(share.0)
}

impl Node {
    /// Returns the kind of part that this node is a replica of.
    pub fn kind(&self) -> DesignPartKind {
        self.deployment.part.kind
    }

    /// Returns the number of requests that this node has received and not yet answered.
    pub fn unanswered_requests(&self) -> usize {
        match &self.role {
            Role::Server(server) => server.busy_threads() + server.waiting.len(),
            Role::Balancer(_) => self.base.caller.open_call_count(),
            Role::Cache(cache) => self.base.caller.open_call_count() + cache.merged.count,
            Role::Users(_) | Role::Queue(_) => 0,
        }
    }

    fn on_request(&mut self, request: Request, cx: &mut Context<'_>) {
        let base = &mut self.base;
        let now = cx.now();
        base.received_count += 1;
        if request.purpose == Purpose::Request {
            base.meter.record(now, |counts| counts.calls += 1);
            base.caller.tracer.begin(
                request.span,
                request.origin,
                Some(request.attempt.span(request.from)),
            );
        }

        match &mut self.role {
            Role::Server(server) => server.on_request(request, base, cx),
            Role::Queue(queue) => queue.on_request(request, base, cx),
            Role::Balancer(_) => _ = base.forward(request, cx),
            Role::Cache(cache) => cache.on_request(request, base, cx),
            // A valid design has no call to users.
            Role::Users(_) => {}
        }
    }

    fn on_call_finished(&mut self, finished: FinishedCall, cx: &mut Context<'_>) {
        let FinishedCall { request, outcome, .. } = finished;
        match &mut self.role {
            Role::Server(server) => server.on_call_finished(finished, &mut self.base, cx),
            Role::Users(_) => Users::on_finished(request, outcome, &mut self.base, cx),
            Role::Cache(cache) => cache.on_call_finished(finished, &mut self.base, cx),
            Role::Balancer(_) | Role::Queue(_) => self.base.relay(request, outcome, cx),
        }
    }

    /// Runs an event handler, processes the calls that finished as a result, and then updates the disk and the timers.
    fn run_handler(
        &mut self,
        cx: &mut Context<'_>,
        handler: impl FnOnce(&mut Node, &mut Context<'_>),
    ) {
        self.base.events.clear();
        self.base.caller.tracer.clear();
        handler(self, cx);
        while let Some(finished) = self.base.caller.finished.pop_front() {
            self.on_call_finished(finished, cx);
        }

        let (work, shed, redeliver, delay) = match &mut self.role {
            Role::Server(server) => {
                (server.work_deadlines.earliest(), server.next_shed_time(), None, None)
            }
            Role::Queue(queue) => {
                queue.deliver(&mut self.base, cx);
                if std::mem::take(&mut queue.is_dirty) {
                    cx.save(Disk {
                        deployment: Some(self.deployment.clone()),
                        jobs: queue.store.clone(),
                    });
                }
                (None, None, queue.deadlines.earliest(), queue.next_delay_end())
            }
            Role::Users(_) | Role::Balancer(_) | Role::Cache(_) => (None, None, None, None),
        };

        let timeout = self.base.caller.timeout_deadlines.earliest();
        let retry = self.base.caller.retry_deadlines.earliest();
        let wanted = [
            (Timer::Timeout, timeout),
            (Timer::Retry, retry),
            (Timer::Work, work),
            (Timer::Shed, shed),
            (Timer::Redeliver, redeliver),
            (Timer::Hedge, self.base.caller.hedge_deadlines.earliest()),
            (Timer::Delay, delay),
        ];

        for (timer, due) in wanted {
            if std::mem::replace(&mut self.armed_timers[timer as usize], due) != due {
                match due {
                    Some(due) => cx.set_timer(timer, exactly(due.since(cx.now()))),
                    None => cx.cancel_timer(timer),
                }
            }
        }
    }

    /// Passes the deployment's drained replicas to the routes, and its defects to the server.
    fn apply_runtime_settings(&mut self) {
        for target in
            self.base.caller.routes.iter_mut().flat_map(|route| &mut route.rotation.targets)
        {
            target.is_drained = self.deployment.drained.contains(&target.node);
        }

        match &mut self.role {
            Role::Server(server) => server.defects = self.deployment.defects,
            Role::Balancer(balancer) => balancer.check_timeout = self.deployment.check_timeout,
            _ => {}
        }
    }

    fn redeploy(&mut self, deployment: Deployment, cx: &mut Context<'_>) {
        for (index, (new, old)) in deployment.calls.iter().zip(&self.deployment.calls).enumerate() {
            if new != old {
                self.base.caller.replace_clauses(index, new.1.clone());
            }
        }

        self.deployment = Rc::new(deployment);
        self.apply_runtime_settings();
        let values = &self.deployment.part.values;
        let mut jobs = JobStore::default();
        self.base.threads = values.count("threads") as u16;

        match &mut self.role {
            Role::Users(users) => users.configure(values),
            Role::Balancer(balancer) => {
                balancer.configure(values, &mut self.base.caller.routes[0].rotation, cx)
            }
            Role::Cache(cache) => cache.configure(values),
            Role::Server(server) => {
                server.configure(values);
                server.start_waiting_requests(&mut self.base, cx);
            }
            Role::Queue(queue) => {
                queue.configure(values);
                jobs = queue.store.clone();
            }
        }

        cx.save(Disk { deployment: Some(self.deployment.clone()), jobs });
    }
}
