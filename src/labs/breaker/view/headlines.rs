//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_kit::detection::stage::has_backlog;
use faultline_kit::path::flow::Counts;
use faultline_kit::path::stage::HANGS;
use faultline_kit::path::{PathNode, flow};
use faultline_sim::{Claim, Condition, Fact, NodeId, RequestLog, World, claim};

use crate::protocol::guard::{BreakerGuard, GATEWAY, SERVICE};
use crate::protocol::printed::StateKind;

type PathWorld = World<PathNode<BreakerGuard>>;

pub fn claims(world: &PathWorld, requests: &RequestLog, last: Counts) -> Vec<Claim> {
    let is_up = |node| world.condition(node) == Some(Condition::Up);
    let Some(gateway) = world.node(GATEWAY) else { return Vec::new() };
    if !is_up(GATEWAY) {
        return Vec::new();
    }

    let client = NodeId::client(1);
    let has_failed = requests.service().failed;
    let is_connected = world.reaches(client, GATEWAY) && world.reaches(GATEWAY, client);

    // The general headline says that users are waiting, and why.
    if !is_connected || !has_failed && requests.waiting(world.now()) > 0 {
        return Vec::new();
    }

    // Users time out in front of a gateway with a backlog, whatever its breaker does.
    if has_backlog(world, GATEWAY, world.config().user_timeout) {
        return Vec::new();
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

    let claim = match (gateway.mech.state_kind(), hanging) {
        // A slow client may still be reading older replies, or not call until the wait is over.
        (Some(StateKind::Open), _) if !world.is_prompt(client) => None,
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
        _ if is_blocked && has_failed && world.is_prompt(GATEWAY) => Some(claim!(blocked)),
        _ if !requests.serves_everybody(world.now()) => None,
        (Some(StateKind::Closed), _) => Some(claim!(closed)),
        (None, _) => Some(claim!(no_breaker)),
    };

    claim.into_iter().collect()
}

/// Returns whether the gateway no longer waits for most of the calls that the service has accepted.
fn is_busy_in_vain(world: &PathWorld) -> bool {
    let nodes = world.node(SERVICE).zip(world.node(GATEWAY));
    nodes.is_some_and(|(service, gateway)| service.jobs.len() > 2 * gateway.calls.len())
}

/// Returns a fact that a condition in `headlines.txt` asks for.
pub fn fact(name: &str, arguments: &[Fact], world: &PathWorld, last: Counts) -> Option<Fact> {
    Some(match name {
        "rejected" => last.refused.into(),
        "call-timeout" => world.config().call_timeout.into(),
        "has-breaker" => world.config().on.into(),
        "gateway-threads" => world.config().gateway_threads.into(),
        "gateway-calls" => world.node(GATEWAY)?.calls.len().into(),
        "service-calls" => world.node(SERVICE)?.jobs.len().into(),
        "delay" => world.node(arguments.first()?.node()?)?.health.slow.into(),
        _ => return None,
    })
}
