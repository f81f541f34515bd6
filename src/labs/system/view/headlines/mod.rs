//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

mod cache;
mod path;

use faultline_sim::{Claim, Condition, NodeId, Protocol, RequestLog, Span, World, claim};

use crate::protocol::language::{DesignPartKind, Part};
use crate::protocol::{Node, Role};
use crate::spec::goals::{GOAL_WINDOW, GoalTracker};
use crate::spec::{Symptom, SystemSpec};
use cache::{bulkhead_effect, fill_percent};
use path::{Hop, failing_path, is_cut_either_way, running};

/// A failure has outlasted its fault if requests that were sent this long after the fault's end still fail.
const RECOVERY_GRACE_PERIOD: Span = Span::from_secs(3);

/// Returns the headline: whether the goals are met, and if not, where requests fail.
pub fn claim(world: &World<Node>, spec: &SystemSpec, requests: &RequestLog) -> Option<Claim> {
    let tracker = spec.displayed_tracker();
    let service = requests.service();
    if !spec.all_goals_met() {
        return Some(missed_goal(world, tracker));
    }

    // The general headlines report damage and waiting users, which matter more than a goal that is met.
    if service.failed
        || service.total == 0
        || running(world, &world.config().design.parts[tracker.goal.part]).next().is_none()
        || requests.damage().is_some()
        || requests.waiting(world.now()) > 0
        || has_unmeasured_fault(world, tracker.goal.time_limit)
    {
        return None;
    }

    let goal_met = || match spec.trackers.len() {
        1 => claim!(goal_met, goal = tracker.goal.describe()),
        _ => claim!(goals_met),
    };
    let protected =
        || world.config().design.parts.iter().find_map(|it| bulkhead_effect(world, it, true));

    // A goal without traffic is not missed, but nothing shows that it is met.
    let are_all_measured = spec.trackers.iter().all(|it| it.window_tally.total > 0);
    tolerated_symptom(world).or_else(protected).or_else(|| are_all_measured.then(goal_met))
}

/// Returns whether a further fault is so new that the goal has judged no request since. The measurements then describe
/// only the earlier faults.
fn has_unmeasured_fault(world: &World<Node>, limit: Span) -> bool {
    let mut later = world.ledger().faults_from(|_| true).skip(1);
    later.any(|fault| world.now().since(fault.introduced().time) < limit)
}

/// Describes the most informative symptom of a running node.
fn tolerated_symptom(world: &World<Node>) -> Option<Claim> {
    let up = world.nodes().filter(|(_, condition, _)| *condition == Condition::Up);
    let symptoms = up
        .filter_map(|(id, _, state)| Some((Symptom::detect(state, world.clock(id)?)?, id, state)));
    let (symptom, node, state) = symptoms.min_by_key(|(symptom, ..)| *symptom)?;
    let caller = &state.base.caller;

    Some(match symptom {
        Symptom::EjectedReplica => {
            let route = &caller.routes[0];
            let replicas: Vec<NodeId> = route.rotation.ejected().collect();
            if route.rotation.is_in_panic_mode() {
                claim!(met_panic, node, callee = route.callee)
            } else if replicas.iter().all(|id| world.condition(*id) == Some(Condition::Down)) {
                claim!(met_crashed, node, replicas)
            } else {
                claim!(met_ejected, node, replicas)
            }
        }
        Symptom::OpenBreaker => {
            let route = caller.routes.iter().find(|route| caller.is_breaker_open(route))?;
            claim!(met_breaker, node, callee = route.callee)
        }
        Symptom::AbandonedRequest => claim!(met_abandoned, node),
        Symptom::Redelivery => claim!(met_redelivery, node),
        Symptom::Fallback => claim!(met_fallback, node),
    })
}

fn missed_goal(world: &World<Node>, tracker: &GoalTracker) -> Claim {
    let goal = &tracker.goal;
    let now = world.now();
    let part = &world.config().design.parts[goal.part];
    let limit = goal.time_limit;
    if part.kind == DesignPartKind::Queue {
        return claim!(jobs_late, queue = part.id, limit);
    }
    if let Some((Node { role: Role::Users(users), .. }, _)) = running(world, part).next()
        && users.admitted_share.0 < goal.share.0
    {
        return claim!(turned_away, users = part.id, share = users.admitted_share.to_string());
    }

    let injected = || world.ledger().faults_from(|_| true);
    let path = failing_path(world, goal);
    if injected().next().is_none() {
        return match path.last().filter(|hop| is_saturated(world, hop.callee)) {
            Some(hop) => claim!(overloaded_without_fault, callee = hop.callee.id),
            None => claim!(missed_without_fault, limit),
        };
    }
    if running(world, part).next().is_none() || !world.is_prompt(part.id) {
        return claim!(missed, limit);
    }

    let latest = tracker.latest_tally(now);
    let pending = tracker.pending_tally();
    let is_unmeasured = has_unmeasured_fault(world, limit);
    if latest.total > 0 && goal.is_met_by(latest.served_in_time, latest.total) {
        let may_relapse = is_unmeasured || injected().count() > 1 && uses_faulty_replica(world);
        return if may_relapse { claim!(missed, limit) } else { claim!(recovering) };
    }

    let is_over = injected().all(|fault| {
        !fault.present
            && fault.ended.is_some_and(|end| now.since(end) > RECOVERY_GRACE_PERIOD + limit)
    });
    if is_over
        && let Some(claim) = path.last().and_then(|hop| bulkhead_effect(world, hop.callee, false))
    {
        return claim;
    }

    let is_down = latest.share_in_time() < 0.5 && pending.share_in_time() < 0.5;
    let recent = injected().filter(|it| it.ended.is_none_or(|end| now.since(end) < GOAL_WINDOW));
    match path.last() {
        Some(hop) if is_over && is_down && !hop.is_breaker_open => stays_down(world, hop),
        Some(hop) if is_cold(world, hop.caller) && is_saturated(world, hop.callee) => {
            cache::cold_cache(world, hop.caller.id, hop.callee.id)
        }
        _ if is_unmeasured => claim!(missed, limit),
        _ => failing_call(&path, recent.count() > 1).unwrap_or_else(|| claim!(missed, limit)),
    }
}

fn is_sound(world: &World<Node>, id: NodeId) -> bool {
    world.is_prompt(id) && world.node(id).is_some_and(|it| !it.has_active_fault())
}

/// Returns whether a replica in rotation has a fault or a cut link to its caller, so that open requests may yet fail.
fn uses_faulty_replica(world: &World<Node>) -> bool {
    world.living().any(|(from, node)| {
        let mut used = node.base.caller.routes.iter().flat_map(|it| it.rotation.members());
        used.any(|to| !is_sound(world, to) || is_cut_either_way(world, from, to))
    })
}

/// Says what keeps the system down after all faults have ended. `hop` is the end of the failing path.
fn stays_down(world: &World<Node>, hop: &Hop) -> Claim {
    let caller = hop.caller.id;
    let callee = hop.callee.id;
    let wasted = running(world, hop.callee).map(|(node, now)| match &node.role {
        Role::Server(server) => (server.wasted_threads(now), server.usable_threads()),
        Role::Users(_) | Role::Balancer(_) | Role::Cache(_) | Role::Queue(_) => (0, 0),
    });

    let (wasted, threads) = wasted.fold((0, 0), |sum, next| (sum.0 + next.0, sum.1 + next.1));
    match () {
        () if hop.has_no_replica => claim!(down_no_replica, caller, callee),
        () if 2 * wasted > threads && is_cold(world, hop.caller) => {
            claim!(down_cold_cache, caller, callee)
        }
        () if 2 * wasted > threads => claim!(down_abandoned, callee),
        () if hop.harmed > 0 => claim!(down_calls, caller, callee),
        () => claim!(threads_wait, caller, callee),
    }
}

/// Describes the end of the failing path.
fn failing_call(path: &[Hop], has_several_faults: bool) -> Option<Claim> {
    let hop = path.last()?;
    let caller = hop.caller.id;
    let callee = hop.callee.id;
    let replicas = hop.crashed.clone();
    let is_all_down = replicas.len() == hop.callee.replicas();
    Some(match path.iter().rfind(|hop| hop.holds_threads) {
        _ if hop.is_breaker_open => claim!(breaker_open, caller, callee),
        _ if hop.has_no_replica => claim!(no_replica, caller, callee),
        Some(held) if is_all_down && hop.harmed > 0 => {
            claim!(crash_holds_threads, replicas, caller, callee, waiter = held.caller.id)
        }
        // The meters learn of a loss only at its timeout, so another fault may be losing more requests elsewhere.
        _ if has_several_faults && !hop.holds_threads => return None,
        _ if !replicas.is_empty() && hop.harmed > 0 => {
            claim!(crash_fails_calls, replicas, caller, callee)
        }
        _ if hop.holds_threads => claim!(threads_wait, caller, callee),
        _ => claim!(calls_fail, caller, callee),
    })
}

/// Returns whether requests wait for a thread at every replica of a part.
fn is_saturated(world: &World<Node>, part: &Part) -> bool {
    let has_queue =
        |(node, _): &(&Node, _)| matches!(&node.role, Role::Server(it) if !it.waiting.is_empty());
    running(world, part).filter(has_queue).count() == part.replicas()
}

fn is_cold(world: &World<Node>, cache: &Part) -> bool {
    fill_percent(world, cache).is_some_and(|percent| percent < 50)
}
