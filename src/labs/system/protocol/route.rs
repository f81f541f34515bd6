//! A node's view of one of its connections: the replicas that it can call, and the state of the policies.

use faultline_kit::backoff::{Backoff, BackoffPolicy, Jitter};
use faultline_kit::breaker::{self, Breaker};
use faultline_kit::budget::{self, Budget};
use faultline_sim::{NodeId, Span, Time};

use super::language::{Clauses, Part, Policy};
use super::meter::Meter;
use super::rotation::Rotation;

/// Maximum number of policies of a call: a deadline, two timeouts, a retry, a breaker and a bulkhead.
pub const LAYERS_MAX: usize = 6;

/// How long a mechanism counts as firing after it has acted.
const FIRING_WINDOW: Span = Span::from_secs(2);

/// A mechanism of a call that acts only now and then.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mechanism {
    /// A timeout has expired.
    Timeout,
    /// An attempt is repeated.
    Retry,
    /// A bulkhead has rejected a call.
    Bulkhead,
    /// A second copy of an attempt is sent.
    Hedge,
    /// An optional call has failed.
    Fallback,
}

/// A policy with its state.
#[derive(Clone, Debug)]
pub enum PolicyLayer {
    /// The outermost timeout, which expires at the deadline of the incoming request.
    Deadline,
    /// A timeout.
    Timeout(Span),
    /// A retry with its budget.
    Retry { attempts: u8, waits: BackoffPolicy, budget: Budget, avoids_failed_replica: bool },
    /// A circuit breaker.
    Breaker(Box<Breaker>, breaker::Settings),
    /// A bulkhead, and how many of its permits are taken.
    Bulkhead { permits: u64, taken: u64 },
}

impl PolicyLayer {
    /// Returns a policy in its initial state.
    pub fn new(policy: &Policy) -> PolicyLayer {
        match policy {
            Policy::Timeout(time) => PolicyLayer::Timeout(*time),
            Policy::Bulkhead(permits) => PolicyLayer::Bulkhead { permits: *permits, taken: 0 },
            Policy::Retry(values) => {
                let jitter =
                    if values.has_keyword("jitter", "full") { Jitter::Full } else { Jitter::None };
                let kind = if values.has_keyword("budget", "none") {
                    budget::BudgetKind::None
                } else {
                    budget::BudgetKind::Ratio
                };

                PolicyLayer::Retry {
                    attempts: values.count("attempts") as u8,
                    waits: BackoffPolicy {
                        backoff: Backoff::Capped,
                        jitter,
                        base: values.span("backoff"),
                        cap: values.span("cap"),
                    },
                    budget: Budget::new(kind, values.count("budget") / 10_000),
                    avoids_failed_replica: values.has_keyword("replica", "other"),
                }
            }
            Policy::Breaker(values) => {
                let size = values.count("window") as u32;
                let permits = values.count("probes") as u32;
                let settings = breaker::Settings {
                    window: breaker::WindowKind::Count,
                    size,
                    // The breaker evaluates its window only when the window is full, and evaluates its probes only when
                    // all probes have returned.
                    minimum: size.max(permits),
                    failure_percent: values.share("failures").0 / 10_000,
                    slow_percent: 100,
                    slow_after: Span(u64::MAX),
                    open_for: values.span("open"),
                    grows: false,
                    permits,
                };

                PolicyLayer::Breaker(Box::new(Breaker::new(&settings)), settings)
            }
        }
    }
}

/// One outgoing connection of a node.
#[derive(Clone, Debug)]
pub struct Route {
    /// The part that is called.
    pub callee: NodeId,
    /// The current clauses of the call. An operator may replace them during a run.
    pub clauses: Clauses,
    /// The replicas.
    pub rotation: Rotation,
    /// Index of the route's first stack of policy layers among the caller's stacks. A route that calls every replica
    /// (`each`) has one stack per replica.
    pub first_stack: usize,

    /// Counters of the attempts sent on this route.
    pub meter: Meter,

    /// When each [`Mechanism`] last acted.
    fired_at: [Option<Time>; 5],
}

impl Route {
    /// Returns a route to a part.
    pub fn new(callee: &Part, clauses: Clauses) -> Route {
        Route {
            callee: callee.id,
            clauses,
            rotation: Rotation::new(callee),
            first_stack: 0,
            meter: Meter::default(),
            fired_at: [None; 5],
        }
    }

    /// Records that a mechanism has acted.
    pub fn fire(&mut self, mechanism: Mechanism, now: Time) {
        self.fired_at[mechanism as usize] = Some(now);
    }

    /// Returns whether a mechanism has acted in the last two seconds.
    pub fn has_fired(&self, mechanism: Mechanism, now: Time) -> bool {
        self.fired_at[mechanism as usize].is_some_and(|at| now.since(at) < FIRING_WINDOW)
    }

    /// Returns the number of calls that one request makes on this route: one per replica with `each`, and otherwise
    /// one.
    pub fn fan_out(&self) -> usize {
        if self.clauses.calls_each_replica { self.rotation.targets.len() } else { 1 }
    }
}
