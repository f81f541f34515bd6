//! The lab's goals, selectors, metrics and facts. A node argument may stand for all replicas of a part.

use faultline_sim::{Condition, NodeId, Ppm, Time, World, readings};

use super::SystemSpec;
use crate::protocol::language::Policy;
use crate::protocol::{Node, RequestCounts, Role, Route, Server};

readings! {
    |spec: &SystemSpec, world: &World<Node>|

    /// The requests in the last five seconds meet every goal of the design.
    goal "goal-met" => spec.all_goals_met(),

    /// A replica that a balancer has taken out of rotation.
    selector "ejected" => {
        world.living().flat_map(|(_, node)| &node.base.caller.routes).find_map(|it| it.rotation.ejected().next())
    },

    /// The requests of the first goal that were served within its time limit.
    metric count "served in time" in "requests" => spec.trackers[0].total_tally().served_in_time,
    /// The requests of the first goal that were not served within its time limit.
    metric count "late or failed" in "requests" => spec.trackers[0].total_tally().lost(),
    /// The median latency of the first goal's served requests.
    metric time "latency p50" [Latest] => spec.latencies.percentile(50).unwrap_or_default(),
    /// The 99th percentile of the latency of the first goal's served requests.
    metric time "latency p99" [Latest] => spec.latencies.percentile(99).unwrap_or_default(),

    /// The goals of the design.
    fact count "goals" => spec.design.goals.len(),
    /// The description of the first goal.
    fact text "first-goal" => spec.design.goals[0].describe(),
    /// The part to which the displayed goal applies. That is the first missed goal, or else the first goal.
    fact nodes "goal-part" => [spec.design.parts[spec.displayed_tracker().goal.part].id],
    /// The share that the displayed goal requires, in parts per million.
    fact count "goal-ppm" => spec.displayed_tracker().goal.share.0,
    /// The time limit of the displayed goal.
    fact time "time-limit" => spec.displayed_tracker().goal.time_limit,
    /// The requests of the displayed goal whose time limit expired in the last second.
    fact count "latest-total" => spec.displayed_tracker().latest_tally(world.now()).total,
    /// The requests in `latest-total` that were served in time.
    fact count "latest-in-time" => spec.displayed_tracker().latest_tally(world.now()).served_in_time,
    /// The faults that have been injected.
    fact count "injected-faults" => world.ledger().faults_from(|_| true).count(),
    /// The injected faults that are present.
    fact count "present-injected-faults" => world.ledger().faults_from(|_| true).filter(|it| it.present).count(),

    /// The replicas of a part.
    fact nodes "replicas"(part: NodeId) => world.roster().ids().iter().copied().filter(|id| part.covers(*id)),
    /// The cache has been flushed.
    fact flag "was-flushed"(part: NodeId) => {
        world.ledger().faults_from(|it| it.injects(part, "flush")).next().is_some()
    },
    /// The usable threads of a part's running replicas.
    fact count "threads"(part: NodeId) => servers(world, part).map(|(it, _)| it.usable_threads()).sum::<usize>(),
    /// The threads of a part that work on abandoned requests.
    fact count "wasted-threads"(part: NodeId) => {
        servers(world, part).map(|(it, now)| it.wasted_threads(now)).sum::<usize>()
    },
    /// The running replicas of a part that have no free thread.
    fact count "full-replicas"(part: NodeId) => {
        servers(world, part).filter(|(it, _)| it.busy_threads() >= it.usable_threads()).count()
    },
    /// The calls that a part has begun and not finished.
    fact count "open-calls"(part: NodeId) => {
        nodes(world, part).map(|(it, _)| it.base.caller.open_call_count()).sum::<usize>()
    },
    /// A request is queued at the server although its caller has timed out.
    fact flag "queues-abandoned"(node: NodeId) => {
        servers(world, node).next().map(|(it, now)| it.has_abandoned_request(now))?
    },
    /// The time since an optional call of the server failed.
    fact time "since-fallback"(node: NodeId) => {
        servers(world, node).next().and_then(|(it, now)| Some(now.since(it.last_fallback_at?)))?
    },
    /// The time since the queue delivered a job again.
    fact time "since-redelivery"(node: NodeId) => {
        let (Role::Queue(queue), now) = role(world, node)? else { return None };
        now.since(queue.redelivered_at?)
    },
    /// The keys for which the cache has a fresh entry.
    fact count "fresh-keys"(cache: NodeId) => occupancy(world, cache)?.0,
    /// The keys that the cache can be asked for.
    fact count "keys"(cache: NodeId) => occupancy(world, cache)?.1,
    /// The share of the users that is admitted, as a percentage.
    fact text "admitted"(users: NodeId) => admitted_share(world, users)?,
    /// The share of the users that is admitted, in parts per million.
    fact count "admitted-ppm"(users: NodeId) => admitted_share(world, users)?.0,
    /// The node ignores its health checks, because too many of them fail.
    fact flag "panics"(node: NodeId) => {
        nodes(world, node).next()?.0.base.caller.routes.iter().any(|it| it.rotation.is_in_panic_mode())
    },
    /// The replicas that the node has taken out of rotation.
    fact nodes "unhealthy"(node: NodeId) => {
        nodes(world, node).next()?.0.base.caller.routes.iter().flat_map(|it| it.rotation.ejected())
    },

    /// The first part is the second, or its calls lead to the second.
    fact flag "depends-on"(caller: NodeId, callee: NodeId) => {
        spec.design.reaches(spec.design.index_of(caller)?, spec.design.index_of(callee)?)
    },
    /// The caller's breaker for the callee is not closed.
    fact flag "breaker-opened"(caller: NodeId, callee: NodeId) => {
        routes(world, caller, callee).any(|(node, route, _)| node.base.caller.is_breaker_open(route))
    },
    /// The caller's requests to the callee that are in flight.
    fact count "in-flight"(caller: NodeId, callee: NodeId) => {
        routes(world, caller, callee).flat_map(|(_, it, _)| &it.rotation.targets).map(|it| it.in_flight).sum::<u64>()
    },
    /// A bulkhead limits the caller's calls to the callee.
    fact flag "has-bulkhead"(caller: NodeId, callee: NodeId) => routes(world, caller, callee)
        .any(|(_, route, _)| route.clauses.policies.iter().any(|it| matches!(it, Policy::Bulkhead(_)))),
    /// The caller's recent calls that the callee has served.
    fact count "answers"(caller: NodeId, callee: NodeId) => {
        recent_counts(world, caller, callee).map(|it| it.served).sum::<u64>()
    },
    /// The caller's recent calls to the callee that have failed.
    fact count "errors"(caller: NodeId, callee: NodeId) => {
        recent_counts(world, caller, callee).map(|it| it.errors).sum::<u64>()
    },
    /// In a recent second, the mean latency of the calls exceeded the time limit of the displayed goal.
    fact flag "is-late"(caller: NodeId, callee: NodeId) => {
        let limit = spec.displayed_tracker().goal.time_limit;
        recent_counts(world, caller, callee).any(|it| it.latency_us > it.served * limit.us())
    },
    /// A replica of the caller has requests to the callee in flight, and none was served recently.
    fact flag "is-stuck"(caller: NodeId, callee: NodeId) => routes(world, caller, callee).any(|(_, route, now)| {
        route.rotation.targets.iter().any(|it| it.in_flight > 0)
            && route.meter.recent(now).iter().all(|it| it.served == 0)
    }),
}

/// Iterates over the running nodes that `part` stands for, with the time on their clocks.
fn nodes(world: &World<Node>, part: NodeId) -> impl Iterator<Item = (&Node, Time)> {
    let up = world
        .nodes()
        .filter(move |(id, condition, _)| part.covers(*id) && *condition == Condition::Up);
    up.map(move |(id, _, node)| (node, world.clock(id).unwrap_or_default()))
}

fn role(world: &World<Node>, part: NodeId) -> Option<(&Role, Time)> {
    nodes(world, part).next().map(|(node, now)| (&node.role, now))
}

fn servers(world: &World<Node>, part: NodeId) -> impl Iterator<Item = (&Server, Time)> {
    nodes(world, part).filter_map(|(node, now)| {
        if let Role::Server(server) = &node.role { Some((server, now)) } else { None }
    })
}

fn occupancy(world: &World<Node>, cache: NodeId) -> Option<(usize, usize)> {
    if let (Role::Cache(it), now) = role(world, cache)? { Some(it.occupancy(now)) } else { None }
}

fn admitted_share(world: &World<Node>, users: NodeId) -> Option<Ppm> {
    if let (Role::Users(it), _) = role(world, users)? { Some(it.admitted_share) } else { None }
}

/// Iterates over the running replicas of `caller`, with their routes to `callee` and the time on their clocks.
fn routes(
    world: &World<Node>,
    caller: NodeId,
    callee: NodeId,
) -> impl Iterator<Item = (&Node, &Route, Time)> {
    nodes(world, caller).filter_map(move |(node, now)| {
        Some((node, node.base.caller.routes.iter().find(|it| it.callee == callee)?, now))
    })
}

fn recent_counts(
    world: &World<Node>,
    caller: NodeId,
    callee: NodeId,
) -> impl Iterator<Item = RequestCounts> {
    routes(world, caller, callee).flat_map(|(_, route, now)| route.meter.recent(now))
}
