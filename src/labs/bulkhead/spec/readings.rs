//! The lab's goals, selectors, metrics and facts.

use faultline_kit::path::{Job, flow};
use faultline_sim::requests::WINDOW;
use faultline_sim::{NodeId, Time, readings};

use super::{BulkheadSpec, PathWorld};
use crate::protocol::config::{DEPENDENCIES, Isolation};
use crate::protocol::gate::{DEPENDENCY_NAMES, GATEWAY};
use crate::view::headlines::{CLIENT, was_gateway_unreachable};

readings! {
    |spec: &BulkheadSpec, world: &PathWorld|

    /// At least 9 of 10 requests in the last second were served.
    goal "serving" => spec.flow.serves(world.now()),
    /// In the last second, at least one request was served, or none arrived.
    goal "working" => {
        let last = spec.flow.last_second(world.now());
        last.good > 0 || last.offered == 0
    },
    /// At least 9 of 10 requests for A in the last second were served.
    goal "a-served" => is_served(spec, 0, world.now()),
    /// At least 9 of 10 requests for B in the last second were served.
    goal "b-served" => is_served(spec, 1, world.now()),
    /// At least 9 of 10 requests for C in the last second were served.
    goal "c-served" => is_served(spec, 2, world.now()),

    /// The gateway, which calls A, B and C.
    selector "gateway" => Some(GATEWAY),
    /// The first node that is down, slow or failing.
    selector "ailing" => flow::unhealthy_node(world),

    /// The requests for A that were not served.
    metric count "A not served" in "requests" => spec.shares.total.bad[0],
    /// The requests for B that were not served.
    metric count "B not served" in "requests" => spec.shares.total.bad[1],
    /// The requests for C that were not served.
    metric count "C not served" in "requests" => spec.shares.total.bad[2],
    /// The peak number of busy gateway threads.
    metric count "most threads taken" => spec.peak_busy_threads,
    /// The 99th percentile latency of the served requests for A, or zero if there are none.
    metric time "A latency p99" => spec.latencies[0].percentile(99).unwrap_or_default(),
    /// The 99th percentile latency of the served requests for B, or zero if there are none.
    metric time "B latency p99" => spec.latencies[1].percentile(99).unwrap_or_default(),
    /// The 99th percentile latency of the served requests for C, or zero if there are none.
    metric time "C latency p99" => spec.latencies[2].percentile(99).unwrap_or_default(),

    /// The kind of isolation: `shared`, `pools` or `semaphores`.
    fact text "walls" => Isolation::WORDS[world.config().walls as usize],
    /// The configured number of gateway threads.
    fact count "gateway-threads" => world.config().total_threads(),
    /// The threads or permits of this dependency.
    fact count "limit-for"(name: &str) => world.config().pool_sizes()[index(name)?],
    /// Users have recently been unable to reach the gateway.
    fact flag "gateway-was-unreachable" => was_gateway_unreachable(world),
    /// The configured load, in requests per second.
    fact count "rate" => world.config().rate,
    /// The configured work time of a service, in microseconds.
    fact count "work-us" => world.config().work_time.us(),
    /// The time that a fault adds to this node's work.
    fact time "delay"(node: NodeId) => world.node(node)?.health.slow,
    /// The requests for this dependency that were served in the last second.
    fact count "served-for"(name: &str) => spec.recent.last_second(world.now(), index(name)?).0,
    /// The requests for this dependency that failed in the last second, or have been waiting for a second.
    fact count "unserved-for"(name: &str) => {
        let now = world.clock(CLIENT)?;
        let waiting = jobs_for(name, CLIENT, world)?.filter(|job| job.came + WINDOW <= now).count();
        spec.recent.last_second(world.now(), index(name)?).1 + waiting as u64
    },
    /// The gateway threads that calls to this dependency hold.
    fact count "threads-for"(name: &str) => jobs_for(name, GATEWAY, world)?.filter(|job| job.began.is_some()).count(),
    /// The services of this dependency.
    fact nodes "services-for"(name: &str) => {
        world.roster().all('s').iter().skip(index(name)?).step_by(DEPENDENCIES).copied()
    },
}

fn is_served(spec: &BulkheadSpec, index: usize, now: Time) -> bool {
    let (good, bad) = spec.shares.last_second(now, index..index + 1);
    bad * 10 <= good + bad && good > 0
}

/// Returns the index of the dependency with this name.
fn index(name: &str) -> Option<usize> {
    DEPENDENCY_NAMES.iter().position(|it| *it == name)
}

/// Iterates over a node's jobs for the dependency with this name.
fn jobs_for<'a>(
    name: &str,
    node: NodeId,
    world: &'a PathWorld,
) -> Option<impl Iterator<Item = &'a Job<()>>> {
    let index = index(name)?;
    Some(world.node(node)?.jobs.values().filter(move |job| usize::from(job.class.0) == index))
}
