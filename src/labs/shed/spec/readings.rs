//! The lab's goals, selectors, metrics and facts.

use faultline_kit::path::shares::CLASSES;
use faultline_kit::path::{Arrivals, stage};
use faultline_sim::readings;

use super::{ShedSpec, ShedWorld, capacity};
use crate::protocol::config::LOWEST_IMPORTANT_CLASS;
use crate::protocol::shedder::SERVICE;
use crate::view::headlines::{self, CLIENT};

readings! {
    |spec: &ShedSpec, world: &ShedWorld|

    /// At least 9 of 10 requests in the last second were served.
    goal "serving" => spec.flow.serves(world.now()),
    /// In the last second, at least one request was served, or none arrived.
    goal "working" => {
        let last = spec.flow.last_second(world.now());
        last.good > 0 || last.offered == 0
    },
    /// At least 9 of 10 important requests in the last second were served.
    goal "important-served" => {
        let (good, bad) = spec.outcomes_by_class.last_second(world.now(), usize::from(LOWEST_IMPORTANT_CLASS)..CLASSES);
        bad * 10 <= good + bad
    },
    /// In the last second, goodput was at least 80 % of the service's capacity, or nearly as high as the load.
    goal "goodput" => {
        let last = spec.flow.last_second(world.now());
        let asked = (last.good + last.bad) * 9 / 10;
        last.good >= asked.min(capacity(world) * 4 / 5)
    },

    /// The service.
    selector "service" => Some(SERVICE),
    /// The service, while requests wait for a thread.
    selector "overloaded" => world.node(SERVICE).is_some_and(|it| !it.pools[0].queue.is_empty()).then_some(SERVICE),

    /// The requests that were served.
    metric count "served" in "requests" => spec.flow.total.good,
    /// The requests that were not served.
    metric count "not served" in "requests" => spec.flow.total.bad,
    /// The requests of the important classes that were not served.
    metric count "important and not served" in "requests" => {
        spec.outcomes_by_class.total.bad[usize::from(LOWEST_IMPORTANT_CLASS)..].iter().sum::<u64>()
    },
    /// The requests that a service finished after their deadline.
    metric count "wasted work" in "requests" => spec.flow.wasted,
    /// The median latency of the served requests, or zero if there are none.
    metric time "latency p50" [Latest] => spec.flow.latencies.percentile(50).unwrap_or_default(),
    /// The 95th percentile latency of the served requests, or zero if there are none.
    metric time "latency p95" [Latest] => spec.flow.latencies.percentile(95).unwrap_or_default(),
    /// The 99th percentile latency of the served requests, or zero if there are none.
    metric time "latency p99" [Latest] => spec.flow.latencies.percentile(99).unwrap_or_default(),

    /// No fault obstructs the path of the requests, apart from slow work and lost threads.
    fact flag "unobstructed" => headlines::obstacle(world).is_none(),
    /// The time that a fault adds to the service's work.
    fact time "delay" => world.node(SERVICE)?.health.slow,
    /// The configured load, in requests per second.
    fact count "rate" => world.config().rate,
    /// The configured bound on the requests in the service.
    fact count "bound" => world.config().bound,
    /// The users' timeout, in microseconds.
    fact count "patience-us" => world.config().user_timeout.us(),
    /// The requests that were sent in the last second.
    fact count "offered" => spec.flow.last_second(world.now()).offered,
    /// The requests per second that the services can answer.
    fact count "capacity" => capacity(world),
    /// The service's working threads.
    fact count "threads" => headlines::threads(world),
    /// Requests arrive as a Poisson process.
    fact flag "random-arrivals" => world.config().arrivals == Arrivals::Poisson,
    /// The service accepts every call.
    fact flag "accepts-all" => headlines::accepts_every_call(world),
    /// The requests that were rejected in the last second.
    fact count "rejected" => spec.flow.last_second(world.now()).refused,
    /// The requests that were not served in the last second, including the rejected ones.
    fact count "recently-unserved" => spec.flow.last_second(world.now()).bad,
    /// The age of the client's oldest open request, or zero if there is none.
    fact time "longest-wait" => {
        let now = world.clock(CLIENT)?;
        world.node(CLIENT)?.jobs.values().map(|job| now.since(job.came)).max().unwrap_or_default()
    },
    /// The requests on which the service works although nobody waits for them.
    fact count "abandoned-work" => {
        world.node(SERVICE)?.jobs.values().filter(|job| job.began.is_some() && !stage::is_awaited(world, job)).count()
    },
}
