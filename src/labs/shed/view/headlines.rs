//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_kit::headline::Obstacle;
use faultline_kit::path::flow::Counts;
use faultline_kit::path::{Arrivals, PathNode, has_just_ended, obstacles, params, stage};
use faultline_picture::requests::Traffic;
use faultline_sim::{Claim, Condition, NodeId, RequestLog, Service, Span, World, claim};

use crate::protocol::config::SheddingPolicy;
use crate::protocol::shedder::{SERVICE, Shedder};
use crate::spec::capacity;

type ShedWorld = World<PathNode<Shedder>>;

pub const CLIENT: NodeId = NodeId::client(1);

/// A request that has been open for this long is not served in time, however patient its user is.
const LONG_WAIT: Span = Span::from_secs(5);

pub fn claims(
    world: &ShedWorld,
    requests: &RequestLog,
    last: Counts,
    traffic: &Traffic,
) -> Vec<Claim> {
    let load = load(world, last);
    let capacity = capacity(world);
    let Service { failing, total, failed, .. } = requests.service();

    // The other headlines explain the outcomes by the load, which is wrong if something else is broken.
    if let Some(obstacle) = obstacle(world) {
        let is_shedding = load > capacity && last.refused > 0 && is_path_open(world);
        return match (failed, is_shedding) {
            (false, _) => Vec::new(),
            (true, true) => vec![claim!(rejecting, load, capacity)],
            (true, false) => vec![claim!(other_fault, obstacle)],
        };
    }
    if !is_path_open(world) {
        return Vec::new();
    }

    let is_served = requests.serves_everybody(world.now());
    let works_for_nobody = || {
        let usage = stage::pool_usage(world, SERVICE, 0);
        2 * usage.busy_for_nobody > usage.threads
    };
    let mut open_requests = world.node(CLIENT).into_iter().flat_map(|it| it.jobs.values());
    let now = world.clock(CLIENT).unwrap_or_default();
    let is_prompt = requests.waiting(world.now()) == 0
        && open_requests.all(|it| now.since(it.came) < LONG_WAIT);

    let config = world.config();
    let is_bound_too_high = config.policy == SheddingPolicy::Bounded
        && u64::from(config.bound) * 1_000_000 > capacity.saturating_mul(config.user_timeout.us());
    let is_bound_too_low =
        !config.is_printed() && config.policy.is_bounded() && config.bound < threads(world);
    let is_in_time = || traffic.passage(world, &[CLIENT, SERVICE]).late_answers == 0;
    let claim = match () {
        () if load <= capacity && is_served => Some(claim!(within_capacity, load, capacity)),
        () if load <= capacity && 2 * failing > total && works_for_nobody() => {
            Some(claim!(backlog, load, capacity))
        }
        () if load <= capacity && (!failed || was_interrupted(world)) => None,
        () if load <= capacity && last.refused > 0 && is_bound_too_low => {
            Some(claim!(bound_too_low, bound = config.bound, threads = threads(world)))
        }
        () if load <= capacity && last.refused > 0 && rejects_only_bursts(world) => {
            Some(claim!(rejected_in_burst, load, capacity))
        }
        () if load <= capacity && last.refused > 0 => {
            Some(claim!(rejected_within_capacity, load, capacity))
        }
        () if load <= capacity => Some(claim!(late_within_capacity, load, capacity)),
        () if requests.serves_in_time(world.now()) => {
            is_in_time().then(|| claim!(overloaded, load, capacity))
        }
        () if !failed => None,
        () if is_overloaded_by_slowdown(world, load) && last.refused > 0 => {
            Some(claim!(slow_and_rejecting, load, capacity))
        }
        () if is_overloaded_by_slowdown(world, load) => {
            Some(claim!(slow_and_overloaded, load, capacity))
        }
        () if last.refused == 0 && failing == total && is_all_work_wasted(world) => {
            Some(claim!(serves_nobody, load, capacity))
        }
        () if last.bad > last.refused && was_interrupted(world) => None,
        () if last.refused == 0 && failing == total => Some(claim!(collapsed, load, capacity)),
        () if last.bad > last.refused
            && accepts_every_call(world)
            && (last.refused > 0 || requests.is_service_fading(world.now())) =>
        {
            Some(claim!(accepting_too_much))
        }
        () if last.refused == 0 && requests.is_service_fading(world.now()) => None,
        () if last.refused == 0 => Some(claim!(collapsing, load, capacity)),
        () if accepts_every_call(world) => {
            (last.bad == last.refused && is_prompt && !was_interrupted(world))
                .then(|| claim!(rejected_earlier))
        }
        () if last.bad > last.refused && is_bound_too_high => Some(claim!(bound_too_high)),
        () if last.bad > last.refused => Some(claim!(shedding_too_little, load, capacity)),
        () if failing < total && is_prompt && !was_interrupted(world) => {
            Some(claim!(shedding, load, capacity))
        }
        () => Some(claim!(rejecting, load, capacity)),
    };

    claim.into_iter().collect()
}

fn path(world: &ShedWorld) -> Vec<NodeId> {
    [&[CLIENT], world.roster().all(SERVICE.letter())].concat()
}

/// Returns the most severe fault among those that the [`capacity`] does not account for.
pub fn obstacle(world: &ShedWorld) -> Option<Obstacle> {
    let mut all = obstacles(world, &path(world)).into_iter();
    all.find(|it| !matches!(it, Obstacle::SlowWork(_) | Obstacle::FewerThreads(_)))
}

/// Returns whether no link of the path is cut, and each of its nodes handles messages without delay.
fn is_path_open(world: &ShedWorld) -> bool {
    let path = path(world);
    !world.is_network_manual()
        && path.iter().all(|it| world.is_prompt(*it))
        && obstacles(world, &path).iter().all(|it| !it.is_total())
}

/// Returns whether the only service is slow, and could handle the load otherwise.
fn is_overloaded_by_slowdown(world: &ShedWorld, load: u64) -> bool {
    let config = world.config();
    config.layers == 1
        && world.node(SERVICE).is_some_and(|it| {
            let threads = u64::from(it.health.threads(it.pools[0].room.threads));
            it.health.slow > Span::ZERO && load * config.work_time.us() <= threads * 1_000_000
        })
}

/// Returns whether no mechanism rejects calls and memory is far from full, so that any counted rejections are over.
pub fn accepts_every_call(world: &ShedWorld) -> bool {
    let config = world.config();
    let room = params::requests_in(config.memory) as usize;
    let mut services = world.roster().all(SERVICE.letter()).iter().filter_map(|id| world.node(*id));
    !config.is_printed()
        && config.policy == SheddingPolicy::None
        && !has_own_limit(world)
        && services.all(|it| 2 * it.jobs.len() < room)
}

/// Returns whether a fault of a node or link has ended so recently that its timeouts still count.
fn was_interrupted(world: &ShedWorld) -> bool {
    has_just_ended(world, world.config().user_timeout, |it| !it.nodes().is_empty())
}

/// Returns whether requests arrive at random, and nothing but a full queue can have rejected them.
fn rejects_only_bursts(world: &ShedWorld) -> bool {
    let config = world.config();
    config.arrivals == Arrivals::Poisson
        && !has_own_limit(world)
        && !has_just_ended(world, config.user_timeout, |_| true)
}

/// Returns whether throttling or an adaptive limit is on. Both remember an earlier overload.
fn has_own_limit(world: &ShedWorld) -> bool {
    let mut services = world.roster().all(SERVICE.letter()).iter().filter_map(|id| world.node(*id));
    world.config().throttle_multiplier().is_some()
        || services.any(|it| it.mech.admission.limit.current().is_some())
}

/// Returns the number of the service's threads that work.
pub fn threads(world: &ShedWorld) -> u32 {
    world.node(SERVICE).map_or(0, |it| it.health.threads(it.pools[0].room.threads))
}

fn is_all_work_wasted(world: &ShedWorld) -> bool {
    let usage = stage::pool_usage(world, SERVICE, 0);
    usage.busy_for_nobody >= usage.threads
}

/// Returns the load in calls per second: the configured rate if the users keep to it, and otherwise the measured rate.
fn load(world: &ShedWorld, last: Counts) -> u64 {
    let config = world.config();
    let has_rate =
        matches!(config.arrivals, Arrivals::Constant | Arrivals::Poisson | Arrivals::Burst);
    if has_rate && world.condition(NodeId::client(1)) == Some(Condition::Up) {
        config.rate
    } else {
        // The counts cover up to 1.1 s.
        last.offered * 10 / 11
    }
}
