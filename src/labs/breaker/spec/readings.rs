//! The lab's goals, selectors, metrics and facts.

use faultline_kit::breaker::CallCounts;
use faultline_sim::{NodeId, Span, readings};

use super::{BreakerSpec, PathWorld, has_half_of_threads_free};
use crate::protocol::guard::{BreakerImpl, GATEWAY, SERVICE};
use crate::protocol::printed::StateKind;
use crate::view::headlines::consecutive_failures;

readings! {
    |spec: &BreakerSpec, world: &PathWorld|

    /// At least 9 of 10 requests in the last second were served.
    goal "serving" => spec.flow.serves(world.now()),
    /// The breaker is closed.
    goal "closed" => state(world) == Some(StateKind::Closed),
    /// The breaker is open.
    goal "open" => state(world) == Some(StateKind::Open),
    /// The breaker is half-open.
    goal "half-open" => state(world) == Some(StateKind::HalfOpen),
    /// The breaker is not closed while enough of the last calls failed or were slow to open it.
    goal "guarded" => state(world) != Some(StateKind::Closed) || !spec.should_open(world),
    /// At least half of the gateway's threads are free, so callers do not pile up.
    goal "callers-free" => world.node(GATEWAY).is_some_and(has_half_of_threads_free),
    /// Every thread of the gateway is busy.
    goal "no-thread-left" => {
        world.node(GATEWAY).is_some_and(|gateway| gateway.pools.iter().all(|pool| pool.busy >= pool.room.threads))
    },

    /// The service.
    selector "service" => Some(SERVICE),
    /// The gateway, which has the breaker.
    selector "gateway" => Some(GATEWAY),
    /// The gateway, while its breaker is not closed.
    selector "tripped" => state(world).is_some_and(|it| it != StateKind::Closed).then_some(GATEWAY),

    /// The requests that were not served.
    metric count "not served" in "requests" => spec.flow.total.bad,
    /// The waiting time that the breaker has saved by rejecting calls.
    metric time "time saved by failing fast" => Span(spec.time_saved_us.total()),
    /// The times that the breaker has opened.
    metric count "times opened" => spec.times_opened,
    /// The total time for which the breaker has been open.
    metric time "time open" => spec.total_open_time + spec.open_since.map_or(Span::ZERO, |it| world.now().since(it)),
    /// The median latency of the served requests, or zero if there are none.
    metric time "latency p50" [Latest] => spec.flow.latencies.percentile(50).unwrap_or_default(),
    /// The 95th percentile latency of the served requests, or zero if there are none.
    metric time "latency p95" [Latest] => spec.flow.latencies.percentile(95).unwrap_or_default(),
    /// The 99th percentile latency of the served requests, or zero if there are none.
    metric time "latency p99" [Latest] => spec.flow.latencies.percentile(99).unwrap_or_default(),

    /// The calls in the breaker's window.
    fact count "counted-calls" => rates(world)?.calls,
    /// The failed calls in the breaker's window.
    fact count "counted-failures" => rates(world)?.failed,
    /// The consecutive failures that the breaker has counted.
    fact count "failures-in-a-row" => consecutive_failures(&world.node(GATEWAY)?.mech)?,
    /// The configured size of the window.
    fact count "window-size" => world.config().size,
    /// The calls that the breaker must count before it can open.
    fact count "minimum-calls" => world.config().breaker_settings().min_calls(),
    /// The failure rate at which the breaker opens, in percent.
    fact count "threshold" => world.config().failure_percent,
    /// The users' timeout.
    fact time "patience" => world.config().user_timeout,
    /// The time since the breaker last changed its state.
    fact time "since-change" => world.clock(GATEWAY)?.since(world.node(GATEWAY)?.mech.last_change.0),
    /// The requests that were rejected in the last second.
    fact count "rejected" => spec.flow.last_second(world.now()).refused,
    /// The timeout of a call to the service.
    fact time "call-timeout" => world.config().call_timeout,
    /// The gateway has a breaker.
    fact flag "has-breaker" => world.config().on,
    /// The configured number of gateway threads.
    fact count "gateway-threads" => world.config().gateway_threads,
    /// The calls for which the gateway is waiting.
    fact count "gateway-calls" => world.node(GATEWAY)?.calls.len(),
    /// The requests that wait for one of the gateway's threads.
    fact count "gateway-queue" => world.node(GATEWAY)?.pools[0].queue.len(),
    /// The calls that the service has accepted and not yet answered.
    fact count "service-calls" => world.node(SERVICE)?.jobs.len(),
    /// The time that a fault adds to this node's work.
    fact time "delay"(node: NodeId) => world.node(node)?.health.slow,
}

fn state(world: &PathWorld) -> Option<StateKind> {
    world.node(GATEWAY)?.mech.state_kind()
}

fn rates(world: &PathWorld) -> Option<CallCounts> {
    match &world.node(GATEWAY)?.mech.breaker {
        BreakerImpl::Corrected(breaker) => Some(breaker.window.last_rates()),
        BreakerImpl::None | BreakerImpl::AsPrinted { .. } => None,
    }
}
