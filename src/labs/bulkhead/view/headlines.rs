//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_kit::path::stage::HANGS;
use faultline_kit::path::{Arrivals, PathNode, carries_answers, carries_calls};
use faultline_sim::requests::WINDOW;
use faultline_sim::{Claim, Condition, Input, NodeId, RequestLog, World, claim};

use crate::protocol::config::{DEPENDENCIES, Isolation, next_in_chain};
use crate::protocol::gate::{Bulkheads, DEPENDENCY_NAMES, GATEWAY, dependency_index};
use crate::spec::outcomes::RecentOutcomes;

type PathWorld = World<PathNode<Bulkheads>>;

pub const CLIENT: NodeId = NodeId::client(1);

pub fn claims(world: &PathWorld, requests: &RequestLog, recent: &RecentOutcomes) -> Vec<Claim> {
    // A stopped gateway outweighs any fault behind it, even before its own requests time out.
    if !requests.serves_everybody(world.now())
        && world.condition(CLIENT) == Some(Condition::Up)
        && !world.is_cut(CLIENT, GATEWAY)
        && world.ledger().faults().filter(|it| it.present).count() > 1
    {
        match world.condition(GATEWAY) {
            Some(Condition::Down) => return vec![claim!(gateway_crashed)],
            Some(Condition::Paused) => return vec![claim!(gateway_paused)],
            Some(Condition::Up) | None => {}
        }
    }

    // A slowed client sends too few requests to show what the walls do.
    if !world.is_prompt(CLIENT) && requests.service().failed {
        return Vec::new();
    }
    if !requests.service().failed
        && !was_gateway_unreachable(world)
        && is_working(world, CLIENT, GATEWAY)
        && let Some(service) = world.roster().all('s').iter().copied().find(|id| hangs(world, *id))
        && world.node(GATEWAY).is_some_and(|it| !it.jobs.is_empty())
    {
        return vec![claim!(hanging, service)];
    }

    if requests.serves_everybody(world.now()) {
        return vec![match world.config().walls {
            Isolation::Shared => claim!(shared),
            Isolation::Pools => claim!(pools),
            Isolation::Semaphores => claim!(semaphores),
        }];
    }
    if !requests.service().failed || !is_working(world, CLIENT, GATEWAY) {
        return Vec::new();
    }

    let waiting = waiting_requests(world);
    let outcomes: [_; DEPENDENCIES] = std::array::from_fn(|index| {
        let (good, bad) = recent.last_second(world.now(), index);
        (good, bad + waiting[index])
    });

    // These failures are no evidence that a service's trouble has crossed a wall.
    if was_gateway_unreachable(world) && outcomes.iter().all(|(_, unserved)| *unserved > 0) {
        let is_only_cause = !world.ledger().faults().any(|it| it.present && it.harms())
            && world
                .node(GATEWAY)
                .is_some_and(|it| it.jobs.values().all(|job| job.began.is_some()))
            && (0..DEPENDENCIES).all(|index| is_chain_working(world, index));
        return is_only_cause.then(|| claim!(lost_earlier)).into_iter().collect();
    }

    (0..DEPENDENCIES).filter_map(|index| claim_about(world, index, outcomes)).collect()
}

/// Returns whether a crash or a cut between the users and the gateway has ended so recently that the requests that it lost
/// still count.
pub fn was_gateway_unreachable(world: &PathWorld) -> bool {
    let separates = |it: &Input| {
        *it == Input::Crash(GATEWAY) || it.cuts(CLIENT, GATEWAY) || it.cuts(GATEWAY, CLIENT)
    };
    let is_recent = |end| world.now().since(end) < world.config().user_timeout + WINDOW;
    is_working(world, CLIENT, GATEWAY)
        && world.ledger().faults_from(separates).any(|it| it.ended.is_some_and(is_recent))
}

/// Says whether the trouble of one dependency has spread to the others. `outcomes` holds each dependency's numbers of
/// served and unserved requests.
fn claim_about(
    world: &PathWorld,
    index: usize,
    outcomes: [(u64, u64); DEPENDENCIES],
) -> Option<Claim> {
    let others = [[1, 2], [0, 2], [0, 1]][index];
    if outcomes[index].1 == 0 || !others.iter().all(|other| is_chain_working(world, *other)) {
        return None;
    }

    let name = DEPENDENCY_NAMES[index];
    let [second, third] = others.map(|it| DEPENDENCY_NAMES[it]);
    let hanging = chain(world, index).find(|id| hangs(world, *id));
    let others = others.map(|other| outcomes[other]);
    if others.iter().all(|(good, unserved)| *good > 0 && *unserved == 0) {
        let path: Vec<_> = [GATEWAY].into_iter().chain(chain(world, index)).collect();
        let is_connected = carries_calls(world, &path) && carries_answers(world, &path);
        return Some(match hanging {
            Some(service) => claim!(hang_contained, service, name, second, third),
            None if is_chain_working(world, index) && is_undersized(world, index) => {
                claim!(too_few_threads, name, second, third)
            }
            None if outcomes[index].0 > 0 && is_connected => {
                claim!(partly_contained, name, second, third)
            }
            None => claim!(contained, name, second, third),
        });
    }

    let config = world.config();
    let gateway = world.node(GATEWAY)?;
    let running = gateway.jobs.values().filter(|job| job.began.is_some());
    let held = running.filter(|job| dependency_index(job.class) == index).count();
    let is_starving = config.walls == Isolation::Shared
        && gateway.pools[0].busy >= config.total_threads()
        && 2 * held > config.total_threads() as usize;

    let has_spread = is_starving && others.iter().all(|(_, unserved)| *unserved > 0);
    match hanging {
        Some(service) if has_spread => Some(claim!(hang_spread, service, name, second, third)),
        Some(service) if is_starving => Some(claim!(hang_fills_pool, service, name)),
        Some(service) => Some(claim!(hanging, service)),
        None => has_spread.then(|| claim!(spread, name, second, third)),
    }
}

/// Returns whether a service hangs. Behind a cut, that explains nothing.
fn hangs(world: &PathWorld, service: NodeId) -> bool {
    world.reaches(GATEWAY, service)
        && world.reaches(service, GATEWAY)
        && world.node(service).is_some_and(|it| it.health.slow >= HANGS)
}

/// Returns whether a dependency's share of a steady load needs more threads than its bulkhead allows.
fn is_undersized(world: &PathWorld, index: usize) -> bool {
    let config = world.config();
    let work_per_second = config.rate * config.work_time.us() / DEPENDENCIES as u64;
    config.walls != Isolation::Shared
        && matches!(config.arrivals, Arrivals::Constant | Arrivals::Poisson)
        && work_per_second > u64::from(config.pool_sizes()[index]) * 1_000_000
}

/// Returns the number of requests for each dependency that have had no answer for a second.
pub fn waiting_requests(world: &PathWorld) -> [u64; DEPENDENCIES] {
    let now = world.clock(CLIENT).unwrap_or_default();
    let mut waiting = [0; DEPENDENCIES];
    let jobs = world.node(CLIENT).into_iter().flat_map(|client| client.jobs.values());
    for job in jobs.filter(|job| now.since(job.came) >= WINDOW) {
        waiting[dependency_index(job.class)] += 1;
    }
    waiting
}

/// Returns how many requests for each dependency a fault holds up.
pub fn held_up_requests(world: &PathWorld, requests: &RequestLog) -> [u64; DEPENDENCIES] {
    let ids: std::collections::BTreeSet<u64> = requests.held_up_ids(world.now()).collect();
    let mut held_up = [0; DEPENDENCIES];
    let jobs = world.node(CLIENT).into_iter().flat_map(|client| client.jobs.values());
    for job in jobs.filter(|job| ids.contains(&job.key.0)) {
        held_up[dependency_index(job.class)] += 1;
    }
    held_up
}

/// Iterates over the services of a dependency, starting with the one that the gateway calls.
pub fn chain(world: &PathWorld, index: usize) -> impl Iterator<Item = NodeId> {
    let first = NodeId::new('s', index as u8 + 1);
    std::iter::successors(Some(first), |service| next_in_chain(*service, world.config().layers))
}

fn is_chain_working(world: &PathWorld, index: usize) -> bool {
    let callers = std::iter::once(GATEWAY).chain(chain(world, index));
    callers.zip(chain(world, index)).all(|(caller, callee)| is_working(world, caller, callee))
}

/// Returns whether `callee` is healthy, and can exchange messages with `caller`.
fn is_working(world: &PathWorld, caller: NodeId, callee: NodeId) -> bool {
    world.reaches(caller, callee)
        && world.reaches(callee, caller)
        && world.is_prompt(callee)
        && world.node(callee).is_some_and(|it| it.health.is_healthy())
}
