//! The lab's goals, selectors, metrics and facts.

use faultline_kit::path::stage;
use faultline_sim::readings;

use super::call_tree::nodes_in_call_order;
use super::give_ups::GiveUp;
use super::{RetrySpec, RetryWorld};
use crate::protocol::config::DATABASE;
use crate::view::headlines::{self, CLIENT};

readings! {
    |spec: &RetrySpec, world: &RetryWorld|

    /// At least 9 of 10 requests in the last second were served.
    goal "serving" => spec.flow.serves(world.now()),
    /// Users have sent requests, and none of them is waiting.
    goal "answered" => spec.flow.total.offered > 0 && spec.flow.waiting() == 0,
    /// At most 1 of 10 calls in the last second was a retry.
    goal "quiet" => spec.has_few_retries(world.now()),
    /// Of the database calls in the last 20 seconds, fewer than half arrived in any one second.
    goal "spread" => spec.are_arrivals_spread_out(world.now()),

    /// The database.
    selector "database" => Some(DATABASE),
    /// The first caller that is waiting before a retry.
    selector "retrying" => {
        world.living().find(|(_, node)| node.jobs.values().any(|job| job.note.retry_scheduled)).map(|(id, _)| id)
    },

    /// The requests that were not served.
    metric count "not served" in "requests" => spec.flow.total.bad,
    /// The calls that have reached the database, per 100 requests.
    metric count "retry amplification" in "%" => spec.flow.total.reached * 100 / spec.flow.total.offered.max(1),
    /// The requests for which users are still waiting.
    metric count "still waiting" in "requests" => spec.flow.waiting(),
    // The spec counts wasted work itself, because the database may not know the callers' deadlines.
    /// The good answers that arrived after their callers had stopped waiting.
    metric count "wasted work" in "requests" => spec.flow.late,
    /// The calls of all callers, including retries.
    metric count "calls" => spec.flow.called,
    /// The median latency of the served requests, or zero if there are none.
    metric time "latency p50" [Latest] => spec.flow.latencies.percentile(50).unwrap_or_default(),
    /// The 95th percentile latency of the served requests, or zero if there are none.
    metric time "latency p95" [Latest] => spec.flow.latencies.percentile(95).unwrap_or_default(),
    /// The 99th percentile latency of the served requests, or zero if there are none.
    metric time "latency p99" [Latest] => spec.flow.latencies.percentile(99).unwrap_or_default(),

    /// A retry has recently succeeded.
    fact flag "retry-succeeded" => headlines::has_recent_retry_success(world),
    /// A client has recently given up on a request.
    fact flag "gave-up" => spec.give_ups.recent(world).is_some(),
    /// A client has recently given up because a retry was not safe.
    fact flag "gave-up-unsafe" => spec.give_ups.is_recent(GiveUp::Unsafe, world),
    /// A client has recently given up because its retry budget was spent.
    fact flag "gave-up-for-budget" => spec.give_ups.is_recent(GiveUp::Budget, world),
    /// A client has recently given up because it had no attempt left.
    fact flag "gave-up-for-attempts" => spec.give_ups.is_recent(GiveUp::Attempts, world),
    /// A client has recently given up because it had no time left.
    fact flag "gave-up-for-deadline" => spec.give_ups.is_recent(GiveUp::Deadline, world),
    /// The lab runs the course's code.
    fact flag "as-printed" => world.config().is_printed(),
    /// The maximum number of attempts for a request.
    fact count "attempts" => world.config().attempts,
    /// The timeout of a call.
    fact time "call-timeout" => world.config().timeout,
    /// The time that the links and the database need for a call, on average.
    fact time "call-time" => headlines::call_time(world),
    /// The deadline of a request.
    fact time "deadline" => world.config().deadline,
    /// The calls that have reached the database.
    fact count "database-calls" => spec.flow.total.reached,
    /// The retries of all callers.
    fact count "all-retries" => spec.flow.again,
    /// The age of the client's oldest open request.
    fact time "longest-wait" => world.clock(CLIENT)?.since(world.node(CLIENT)?.jobs.values().map(|it| it.came).min()?),
    /// The calls on which the database works although nobody waits for them.
    fact count "abandoned-work" => {
        world.node(DATABASE)?.jobs.values().filter(|job| job.began.is_some() && !stage::is_awaited(world, job)).count()
    },
    /// Callers have a retry budget.
    fact flag "has-budget" => headlines::has_budget(world),
    /// The calls per second that reach the database.
    fact count "database-load" => spec.traffic.passage(world, &nodes_in_call_order(world)).flow(),
    /// The calls per second that the database can answer.
    fact count "database-capacity" => headlines::database_capacity(world),
    /// The size of the database's thread pool.
    fact count "database-threads" => world.node(DATABASE)?.pools[0].room.threads,
}
