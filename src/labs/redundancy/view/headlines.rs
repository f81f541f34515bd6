//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::{Claim, Condition, NodeId, RequestLog, Span, Time, World, claim};

use super::{PAIR_SERVERS, is_pair_link_cut};
use crate::protocol::node::{BALANCER, Node, STORAGE, USERS};
use crate::spec::traffic::Traffic;
use crate::spec::{balancer, primaries, storage, workers};

/// How long the headline explains a refused write.
const REFUSAL_NOTICE_DURATION: Span = Span::from_secs(10);

/// How long a lost request affects the served count: its timeout, the count's window, and one request interval.
pub const LOSS_NOTICE_DURATION: Span = Span::from_ms(2_100);

/// Explains the requests that go to a missing server until the balancer removes it. They are lost however much capacity
/// remains, so they must not be mistaken for an overload.
pub fn misrouting_claim(world: &World<Node>, (server, at): (NodeId, Time)) -> Option<Claim> {
    let is_connected = |node| are_connected(world, BALANCER, node);
    let balancer = balancer(world)?;
    let is_main_problem = world.now().since(at) < LOSS_NOTICE_DURATION
        && is_connected(USERS)
        && world.is_prompt(USERS)
        && world.is_prompt(BALANCER)
        && workers(world).all(|(id, _)| id == server || world.is_prompt(id))
        && world.roster().all('s').iter().all(|id| is_connected(*id) == (*id != server))
        && workers(world).any(|(id, _)| is_connected(id) && balancer.is_in_rotation(id))
        && workers(world)
            .all(|(id, it)| !it.is_restarting && (id == server || balancer.is_in_rotation(id)));

    let is_used = balancer.is_in_rotation(server);
    is_main_problem.then(|| {
        if !is_used {
            claim!(missing_server_removed, server)
        } else if world.is_cut(BALANCER, server) || world.is_cut(server, BALANCER) {
            claim!(cut_server_used, server)
        } else {
            claim!(missing_server_used, server)
        }
    })
}

pub fn claim(world: &World<Node>, requests: &RequestLog) -> Option<Claim> {
    let is_waiting = requests.waiting(world.now()) > 0 && !requests.service().failed;
    if world.now() == Time::ZERO || is_waiting || !are_connected(world, USERS, BALANCER) {
        return None;
    }

    let is_served = requests.serves_everybody(world.now());
    if world.config().is_active_passive() {
        active_passive_claim(world, is_served)
    } else {
        active_active_claim(world, is_served)
    }
}

/// Names the servers that an overload has crashed, whatever began it.
pub fn out_of_memory_claim(world: &World<Node>, requests: &RequestLog) -> Option<Claim> {
    let crashed = workers(world)
        .filter(|(id, it)| it.is_restarting && world.condition(*id) == Some(Condition::Up));
    let servers: Vec<NodeId> = crashed.map(|(id, _)| id).collect();
    let is_relevant = requests.service().failed && are_connected(world, USERS, BALANCER);
    (is_relevant && !servers.is_empty()).then(|| claim!(out_of_memory, servers))
}

/// Returns the servers that have restarted so recently that their outage still affects the served count.
pub fn restarted_servers(world: &World<Node>, traffic: &Traffic) -> Vec<NodeId> {
    let has_restarted =
        |id: &NodeId| traffic.recent_overflow(*id, world.now(), LOSS_NOTICE_DURATION).is_some();
    workers(world).filter(|it| !it.1.is_restarting).map(|it| it.0).filter(has_restarted).collect()
}

/// Names an outage that has just ended, unless another continues or the load exceeds even the whole pool.
pub fn restart_claim(world: &World<Node>, traffic: &Traffic) -> Option<Claim> {
    let servers = restarted_servers(world, traffic);
    let config = world.config();
    let is_relevant = !servers.is_empty()
        && workers(world).all(|(_, it)| !it.is_restarting)
        && config.rate <= config.capacity * world.roster().all('s').len() as u64
        && servers.iter().chain([&USERS]).all(|id| are_connected(world, BALANCER, *id));
    is_relevant.then(|| claim!(restarted_after_overflow, servers))
}

pub fn are_connected(world: &World<Node>, one: NodeId, other: NodeId) -> bool {
    world.reaches(one, other) && world.reaches(other, one)
}

fn active_active_claim(world: &World<Node>, is_served: bool) -> Option<Claim> {
    let config = world.config();
    let balancer = balancer(world)?;
    let (remaining, missing): (Vec<NodeId>, Vec<NodeId>) =
        world.roster().all('s').iter().partition(|id| are_connected(world, BALANCER, **id));
    let states = || workers(world).filter(|(id, _)| remaining.contains(id));
    // The configured load does not reach the servers through a slow node.
    let is_load_arriving = world.is_prompt(USERS) && world.is_prompt(BALANCER);
    if let Some((server, worker)) = states().find(|(_, worker)| worker.is_half_speed) {
        let used = world.roster().all('s').iter().filter(|id| balancer.is_in_rotation(**id));
        let is_overloaded = is_load_arriving
            && world.is_prompt(server)
            && states().all(|(_, it)| !it.is_restarting)
            && 2 * config.rate > used.count() as u64 * config.capacity;
        return (is_overloaded && worker.is_falling_behind && balancer.is_in_rotation(server))
            .then(|| claim!(slow_server, server));
    }
    // Until the balancer has removed a missing server, the others do not get its share.
    if remaining.is_empty() || missing.iter().any(|id| balancer.is_in_rotation(*id)) {
        return None;
    }
    let load = config.rate;
    let capacity = config.capacity * remaining.len() as u64;
    let keeps_up = workers(world).all(|(_, it)| !it.is_restarting && !it.is_falling_behind)
        && remaining.iter().all(|id| balancer.is_in_rotation(*id) && world.is_prompt(*id));
    let have_failed = states().all(|(_, worker)| worker.is_restarting);
    // If a missing server has overflowed too, its absence did not start the overload.
    if workers(world).any(|(id, worker)| worker.is_restarting && missing.contains(&id)) {
        return None;
    }

    let is_complete = missing.is_empty();
    if !is_complete && have_failed {
        return Some(claim!(cascade, remaining));
    }
    if !is_load_arriving {
        return None;
    }
    if is_complete && load > capacity {
        return Some(claim!(all_overloaded, load, capacity));
    }
    if !is_complete && states().any(|(id, it)| it.is_restarting || !balancer.is_in_rotation(id)) {
        return None;
    }
    if load > capacity {
        return Some(claim!(remaining_overloaded, remaining, missing, load, capacity));
    }
    if !is_served || !keeps_up {
        return None;
    }

    Some(if !is_complete && load == capacity {
        claim!(remaining_at_limit, missing)
    } else if !is_complete {
        claim!(remaining_carry_load, remaining, missing, load, capacity)
    } else if load > capacity - config.capacity {
        claim!(no_spare_server)
    } else {
        claim!(spare_server)
    })
}

fn active_passive_claim(world: &World<Node>, is_served: bool) -> Option<Claim> {
    let other = |server: NodeId| PAIR_SERVERS[usize::from(server == PAIR_SERVERS[0])];
    let is = |server, condition| world.condition(server) == Some(condition);
    let Some((primary, member)) = primaries(world).max_by_key(|(_, member)| member.epoch) else {
        let server = PAIR_SERVERS.into_iter().find(|id| is(*id, Condition::Down))?;
        return are_connected(world, other(server), STORAGE)
            .then(|| claim!(awaiting_failover, server));
    };

    let server = other(primary);
    let is_cut = is_pair_link_cut(world);
    if !is(primary, Condition::Up) {
        return None;
    }
    if let Some((_, old)) = primaries(world).find(|(id, _)| *id == server) {
        return if is(server, Condition::Paused) {
            (old.epoch < member.epoch).then(|| claim!(primary_paused, server, primary))
        } else if is_cut {
            Some(claim!(split_brain))
        } else {
            world.config().is_printed().then(|| claim!(still_two_primaries))
        };
    }

    let storage = storage(world).filter(|storage| storage.disk.epoch == member.epoch)?;
    if !are_connected(world, primary, STORAGE) || !are_connected(world, primary, BALANCER) {
        return None;
    }
    if !is(server, Condition::Up) {
        return (is_served && is(server, Condition::Down))
            .then(|| claim!(no_standby, server, primary));
    }

    let now = world.clock(STORAGE)?;
    match storage.last_refusal.filter(|refusal| refusal.from == server) {
        Some(refusal) if is_cut || now.since(refusal.at) < REFUSAL_NOTICE_DURATION => {
            Some(claim!(fenced, server, primary))
        }
        _ if !is_served || !are_connected(world, server, STORAGE) => None,
        _ if world.is_cut(primary, server) && world.config().vote => Some(claim!(vetoed, primary)),
        _ => (!is_cut).then(|| claim!(standby_ready, server, primary)),
    }
}
