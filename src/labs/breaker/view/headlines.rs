//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_kit::breaker::{Decision, WindowKind};
use faultline_kit::detection::stage::has_backlog;
use faultline_kit::path::flow::Counts;
use faultline_kit::path::stage::HANGS;
use faultline_kit::path::{PathNode, flow, has_just_ended, obstacles};
use faultline_sim::panel::Passage;
use faultline_sim::requests::WINDOW;
use faultline_sim::{Claim, Condition, NodeId, RequestLog, World, claim};

use crate::protocol::guard::{BreakerGuard, BreakerImpl, ChangeReason, GATEWAY, SERVICE};
use crate::protocol::printed::StateKind;

type PathWorld = World<PathNode<BreakerGuard>>;

const CLIENT: NodeId = NodeId::client(1);

pub fn claims(world: &PathWorld, requests: &RequestLog, last: Counts) -> Vec<Claim> {
    let claim = state_claim(world, requests, last);
    let has_failed = requests.service().failed;
    claim.or_else(|| has_failed.then(|| inaction_claim(world, last))?).into_iter().collect()
}

/// Says what state the breaker and the gateway's threads are in, if that is what users experience.
fn state_claim(world: &PathWorld, requests: &RequestLog, last: Counts) -> Option<Claim> {
    let is_up = |node| world.condition(node) == Some(Condition::Up);
    let gateway = world.node(GATEWAY)?;
    if !is_up(GATEWAY) {
        return None;
    }

    let has_failed = requests.service().failed;
    let is_connected = world.reaches(CLIENT, GATEWAY) && world.reaches(GATEWAY, CLIENT);

    // The general headline says that users are waiting, and why.
    if !is_connected || !has_failed && requests.waiting(world.now()) > 0 {
        return None;
    }

    // Users time out in front of a gateway with a backlog, whatever its breaker does.
    if has_backlog(world, GATEWAY, world.config().user_timeout) {
        return None;
    }

    let hangs =
        |id: &NodeId| is_up(*id) && world.node(*id).is_some_and(|it| it.health.slow >= HANGS);

    // A hang explains nothing if calls are held up before they get there.
    let is_reached = world.is_prompt(GATEWAY)
        && world.reaches(GATEWAY, SERVICE)
        && world.reaches(SERVICE, GATEWAY);
    let hanging =
        if is_reached { world.roster().all('s').iter().copied().find(hangs) } else { None };
    let is_healthy =
        world.is_sound() && flow::unhealthy_node(world).is_none() && world.longest_down().is_none();
    let calling = gateway.jobs.values().filter(|job| job.open > 0).count();
    let is_blocked = 2 * calling > world.config().gateway_threads as usize;

    let outwaits = |service| {
        world
            .node(service)
            .is_some_and(|it| world.config().call_timeout.us() > 10 * it.health.slow.us())
    };

    match (gateway.mech.state_kind(), hanging) {
        // A slow client may still be reading older replies, or not call until the wait is over.
        (Some(StateKind::Open), _) if !world.is_prompt(CLIENT) => None,
        (Some(StateKind::Open), Some(service)) if !has_failed || last.refused == 0 => {
            Some(claim!(open_hanging, service))
        }
        (Some(StateKind::Open), None) if !has_failed || last.refused == 0 => Some(claim!(open)),
        (Some(StateKind::Open), Some(service)) => Some(claim!(rejecting_hanging, service)),
        (Some(StateKind::Open), None) if is_healthy => Some(claim!(rejecting_healthy)),
        (Some(StateKind::Open), None) => Some(claim!(rejecting)),
        (Some(StateKind::HalfOpen), _) => Some(claim!(half_open)),
        (Some(StateKind::Closed), Some(service)) if is_blocked && outwaits(service) => {
            Some(claim!(timeout_too_long, service))
        }
        (None, Some(service)) if is_blocked => Some(claim!(unprotected, service)),
        (_, Some(service)) if is_blocked => Some(claim!(blocked_by_hanging, service)),
        (_, Some(service)) if calling > 0 => Some(claim!(hanging, service)),
        _ if is_healthy && has_failed && is_busy_in_vain(world) => Some(claim!(abandoned_calls)),
        _ if is_blocked && has_failed && world.is_prompt(GATEWAY) => {
            Some(if gateway.pools[0].queue.is_empty() {
                claim!(blocked)
            } else {
                claim!(queued_at_gateway)
            })
        }
        _ if !requests.serves_everybody(world.now()) => None,
        (Some(StateKind::Closed), _) => Some(claim!(closed)),
        (None, _) => Some(claim!(no_breaker)),
    }
}

/// Says why the breaker does not act, although users fail.
fn inaction_claim(world: &PathWorld, last: Counts) -> Option<Claim> {
    let in_front = obstacles(world, &[CLIENT, GATEWAY]).first().copied();
    let out_of_reach = in_front.map(|obstacle| claim!(fault_before_breaker, obstacle));
    if in_front.is_some_and(|it| it.is_total())
        || has_backlog(world, GATEWAY, world.config().user_timeout)
        || !world.is_prompt(CLIENT)
    {
        return out_of_reach;
    }

    let guard = &world.node(GATEWAY)?.mech;
    let has_failed_call = guard.recent_outcomes.contains(&Passage::Failed);
    let (changed_at, reason) = guard.last_change;
    let has_just_closed = reason == ChangeReason::Decided(Decision::ProbesSucceeded)
        && world.clock(GATEWAY)?.since(changed_at) <= WINDOW;

    match guard.state_kind() {
        Some(StateKind::Open | StateKind::HalfOpen) => out_of_reach,
        Some(StateKind::Closed) if has_just_closed && last.refused > 0 => Some(claim!(just_closed)),
        _ if in_front.is_some() && !has_failed_call => out_of_reach,
        _ if has_just_ended(world, world.config().user_timeout, |_| true) => out_of_reach,
        Some(StateKind::Closed) => closed_claim(world, guard),
        None => Some(claim!(failing_without_breaker)),
    }
}

/// Compares the count of a closed breaker with the count at which it opens.
fn closed_claim(world: &PathWorld, guard: &BreakerGuard) -> Option<Claim> {
    let settings = world.config().breaker_settings();
    let size = settings.size;
    let counts = match &guard.breaker {
        BreakerImpl::Corrected(breaker) if settings.window != WindowKind::InARow => {
            breaker.window.last_rates()
        }
        _ => return (consecutive_failures(guard)? < size).then(|| claim!(not_in_a_row, size)),
    };

    let minimum = settings.min_calls();
    let threshold = settings.failure_percent;
    let outwaits_users = world.config().call_timeout > world.config().user_timeout;
    if counts.calls < minimum {
        Some(claim!(too_few_calls, minimum))
    } else if counts.failed == 0 && outwaits_users {
        Some(claim!(users_give_up_first))
    } else {
        // A lowered threshold takes effect with the next result.
        (!counts.failed_at_least(threshold)).then(|| {
            claim!(below_threshold, failed_calls = counts.failed, calls = counts.calls, threshold)
        })
    }
}

pub fn consecutive_failures(guard: &BreakerGuard) -> Option<u32> {
    match &guard.breaker {
        BreakerImpl::None => None,
        BreakerImpl::Corrected(breaker) => Some(breaker.window.consecutive_failures()),
        BreakerImpl::AsPrinted { breaker, .. } => Some(breaker.failure_count),
    }
}

/// Returns whether the gateway no longer waits for most of the calls that the service has accepted.
fn is_busy_in_vain(world: &PathWorld) -> bool {
    let nodes = world.node(SERVICE).zip(world.node(GATEWAY));
    nodes.is_some_and(|(service, gateway)| service.jobs.len() > 2 * gateway.calls.len())
}
