//! The facts that the conditions in `headlines.txt` ask for. A node argument may stand for all replicas of a part.

use faultline_sim::{Condition, Fact, NodeId, Time, World};

use crate::protocol::language::Policy;
use crate::protocol::{Node, Role, Route};
use crate::spec::SystemSpec;

/// Returns a fact about the goals, a part or a call.
pub fn fact(
    name: &str,
    arguments: &[Fact],
    world: &World<Node>,
    spec: &SystemSpec,
) -> Option<Fact> {
    match arguments {
        [] => of_run(name, world, spec),
        [part] => of_part(name, part.node()?, world),
        [caller, callee] => of_call(name, caller.node()?, callee.node()?, world, spec),
        _ => None,
    }
}

fn of_run(name: &str, world: &World<Node>, spec: &SystemSpec) -> Option<Fact> {
    let tracker = spec.displayed_tracker();
    let design = &world.config().design;
    let injected = || world.ledger().faults_from(|_| true);
    Some(match name {
        "goals" => design.goals.len().into(),
        "first-goal" => design.goals[0].describe().into(),
        "goal-part" => design.parts[tracker.goal.part].id.into(),
        "goal-ppm" => tracker.goal.share.0.into(),
        "time-limit" => tracker.goal.time_limit.into(),
        "latest-total" => tracker.latest_tally(world.now()).total.into(),
        "latest-served" => tracker.latest_tally(world.now()).served_in_time.into(),
        "injected-faults" => injected().count().into(),
        "present-injected-faults" => injected().filter(|fault| fault.present).count().into(),
        _ => return None,
    })
}

/// Iterates over the running nodes that `part` stands for, with the time on their clocks.
fn nodes(world: &World<Node>, part: NodeId) -> impl Iterator<Item = (&Node, Time)> {
    let up = world
        .nodes()
        .filter(move |(id, condition, _)| part.covers(*id) && *condition == Condition::Up);
    up.map(move |(id, _, node)| (node, world.clock(id).unwrap_or_default()))
}

fn of_part(name: &str, part: NodeId, world: &World<Node>) -> Option<Fact> {
    let servers = || {
        nodes(world, part).filter_map(|(node, now)| {
            if let Role::Server(server) = &node.role { Some((server, now)) } else { None }
        })
    };

    let first = nodes(world, part).next();
    Some(match (name, first.map(|(node, now)| (&node.role, now))) {
        ("replicas", _) => world
            .roster()
            .ids()
            .iter()
            .copied()
            .filter(|id| part.covers(*id))
            .collect::<Vec<_>>()
            .into(),
        ("was-flushed", _) => {
            world.ledger().faults_from(|it| it.injects(part, "flush")).next().is_some().into()
        }
        ("threads", _) => servers().map(|(it, _)| it.usable_threads()).sum::<usize>().into(),
        ("wasted-threads", _) => {
            servers().map(|(it, now)| it.wasted_threads(now)).sum::<usize>().into()
        }
        ("full-replicas", _) => {
            servers().filter(|(it, _)| it.busy_threads() >= it.usable_threads()).count().into()
        }
        ("open-calls", _) => {
            nodes(world, part).map(|(it, _)| it.base.caller.open_call_count()).sum::<usize>().into()
        }
        ("queues-abandoned", Some((Role::Server(it), now))) => it.has_abandoned_request(now).into(),
        ("since-fallback", Some((Role::Server(it), now))) => now.since(it.last_fallback_at?).into(),
        ("since-redelivery", Some((Role::Queue(it), now))) => now.since(it.redelivered_at?).into(),
        ("fresh-keys", Some((Role::Cache(it), now))) => it.occupancy(now).0.into(),
        ("keys", Some((Role::Cache(it), now))) => it.occupancy(now).1.into(),
        ("admitted", Some((Role::Users(it), _))) => it.admitted_share.to_string().into(),
        ("admitted-ppm", Some((Role::Users(it), _))) => it.admitted_share.0.into(),
        ("panics", _) => {
            first?.0.base.caller.routes.iter().any(|it| it.rotation.is_in_panic_mode()).into()
        }
        ("unhealthy", _) => Fact::Nodes(
            first?.0.base.caller.routes.iter().flat_map(|it| it.rotation.ejected()).collect(),
        ),
        _ => return None,
    })
}

fn of_call(
    name: &str,
    caller: NodeId,
    callee: NodeId,
    world: &World<Node>,
    spec: &SystemSpec,
) -> Option<Fact> {
    let routes = || {
        nodes(world, caller).filter_map(|(node, now)| {
            Some((node, node.base.caller.routes.iter().find(|it| it.callee == callee)?, now))
        })
    };

    let seconds = || routes().flat_map(|(_, route, now)| route.meter.recent(now));
    let design = &world.config().design;
    Some(match name {
        "depends-on" => design.reaches(design.index_of(caller)?, design.index_of(callee)?).into(),
        "breaker-opened" => {
            routes().any(|(node, route, _)| node.base.caller.is_breaker_open(route)).into()
        }
        "in-flight" => routes()
            .flat_map(|(_, route, _)| &route.rotation.targets)
            .map(|it| it.in_flight)
            .sum::<u64>()
            .into(),
        "has-bulkhead" => routes()
            .flat_map(|(_, route, _)| &route.clauses.policies)
            .any(|it| matches!(it, Policy::Bulkhead(_)))
            .into(),
        "answers" => seconds().map(|it| it.served).sum::<u64>().into(),
        "errors" => seconds().map(|it| it.errors).sum::<u64>().into(),
        "is-late" => {
            let limit = spec.displayed_tracker().goal.time_limit;
            seconds().any(|it| it.latency_us > it.served * limit.us()).into()
        }
        "is-stuck" => {
            let is_stuck = |(_, route, now): (_, &Route, _)| {
                route.rotation.targets.iter().any(|it| it.in_flight > 0)
                    && route.meter.recent(now).iter().all(|it| it.served == 0)
            };
            routes().any(is_stuck).into()
        }
        _ => return None,
    })
}
