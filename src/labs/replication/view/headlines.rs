//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::{Claim, NodeId, RequestLog, Time, World, claim};

use super::{STALE_READ_NOTICE_DURATION, is_connected};
use crate::protocol::message::MANAGER;
use crate::protocol::node::Node;
use crate::spec::{
    ReplicationSpec, client, crashed_replicas, replica, unavailable_replicas, writable_replicas,
};

pub fn claim(spec: &ReplicationSpec, world: &World<Node>, requests: &RequestLog) -> Option<Claim> {
    if world.now() == Time::ZERO {
        return None;
    }

    let config = world.config();
    let down = crashed_replicas(world);
    let quorum = config.effective_write_quorum();
    let all = usize::from(config.replicas);
    if all - down.len() < quorum {
        return Some(claim!(too_few_replicas, down));
    }

    let missing = unavailable_replicas(world);
    if !config.primary && (2..all).contains(&missing.len()) {
        if all - missing.len() < quorum {
            return Some(claim!(too_few_available, missing));
        }
        if !down.is_empty()
            && are_clients_connected(world)
            && !has_other_cut(world, &missing)
            && !requests.service().failed
            && spec.conflict.is_none()
        {
            return Some(claim!(several_unavailable, missing));
        }
    }

    if requests.waiting(world.now()) > 0 && !requests.service().failed {
        return None;
    }
    if let Some((one, _)) = spec.conflict {
        return Some(claim!(conflict, number = one.number));
    }
    if config.primary {
        return failover_claim(spec, world)
            .or_else(|| stale_read_claim(spec, world, requests))
            .or_else(|| crash_risk_claim(spec, world));
    }

    let w = spec.write_quorum_size(world);
    let r = config.effective_read_quorum();
    let n = all;
    let is_fresh = spec.read_histories.iter().all(|reader| !reader.was_last_read_stale);
    stale_read_claim(spec, world, requests).or_else(|| {
        if spec.quorums_overlap(world) {
            is_fresh.then(|| {
                overlap_claim(spec, world).unwrap_or_else(|| claim!(quorums_overlap, w, r, n))
            })
        } else {
            Some(claim!(read_may_miss, w, r, n))
        }
    })
}

fn are_clients_connected(world: &World<Node>) -> bool {
    world.roster().all('c').iter().all(|it| is_connected(world, *it))
}

/// Returns whether a link between a client and a replica that is not `missing` is cut.
fn has_other_cut(world: &World<Node>, missing: &[NodeId]) -> bool {
    let clients = world.roster().all('c');
    let mut others = world.roster().all('n').iter().filter(|it| !missing.contains(it));
    others.any(|id| clients.iter().any(|it| world.is_cut(*it, *id) || world.is_cut(*id, *it)))
}

/// Reports a read that found the newest write on one replica, while the others that it asked still lag.
fn overlap_claim(spec: &ReplicationSpec, world: &World<Node>) -> Option<Claim> {
    let read = spec.last_read.as_ref().filter(|it| it.result == spec.newest_confirmed())?;
    let (holder, _) = *read.answers.iter().find(|(_, version)| *version == read.result)?;
    let mut others = read.answers.iter().filter(|(id, _)| *id != holder);
    (read.answers.len() > 1
        && others.all(|(id, version)| {
            *version != read.result && spec.lacks_newest_confirmed_write(*id, world)
        }))
    .then(|| claim!(found_in_overlap, holder))
}

/// Reports a client whose last read has missed a write, unless a client fails for another reason.
fn stale_read_claim(
    spec: &ReplicationSpec,
    world: &World<Node>,
    requests: &RequestLog,
) -> Option<Claim> {
    let readers = world.roster().all('c').iter().copied().zip(&spec.read_histories);
    let is_failing = |id: NodeId| {
        requests.service().failed && !requests.serves_client(usize::from(id.number()) - 1)
    };
    let is_stuck = |id| client(world, id).is_some_and(|it| it.has_exceeded_retry_limit());
    let stale = readers.filter(|(id, it)| it.was_last_read_stale && !is_stuck(*id));
    let explained = stale.clone().filter(|(id, _)| is_failing(*id)).count();
    let (client, reader) = stale.max_by_key(|(id, it)| (is_failing(*id), it.last_read_end.0))?;
    let (at, newest) = reader.last_read_end;
    let service = requests.service();

    let read = reader.last_result.number;
    let newest = newest.number;
    let is_recent = world.now().since(at) < STALE_READ_NOTICE_DURATION
        && (world.config().primary || newest == spec.newest_confirmed().number);
    let is_current = is_failing(client) || !service.failed && is_recent;

    // A failover can reuse the numbers of lost writes.
    let is_in_order = read < newest && newest <= spec.newest_confirmed().number;
    (is_current
        && is_in_order
        && service.failing as usize <= explained
        && are_clients_connected(world))
    .then(|| claim!(stale_read, client, read, newest))
}

fn failover_claim(spec: &ReplicationSpec, world: &World<Node>) -> Option<Claim> {
    let primary = spec.primary(world)?;
    if let Some(rival) = writable_replicas(world).find(|id| *id != primary) {
        return Some(claim!(two_primaries, rival, primary));
    }
    if spec.has_recently_lost_writes(world.now()) {
        return Some(claim!(writes_lost, lost = spec.lost_writes));
    }
    (spec.has_recently_failed_over(world.now()) && spec.lost_writes == 0)
        .then(|| claim!(taken_over, primary))
}

/// Says what a crash of the primary would lose at this moment. A mutated protocol allows no such prediction.
fn crash_risk_claim(spec: &ReplicationSpec, world: &World<Node>) -> Option<Claim> {
    let is_connected = |id: &NodeId| world.reaches(MANAGER, *id) && world.reaches(*id, MANAGER);
    let primary = spec.primary(world)?;
    if world.config().flaw.is_some() {
        return None;
    }

    let replicas = world.roster().all('n');
    if !replicas.iter().all(is_connected)
        || spec.epochs.is_missing_from_primary(spec.newest_confirmed())
    {
        return None;
    }

    let others = replicas.iter().filter(|id| **id != primary).filter_map(|id| replica(world, *id));
    Some(match others.map(|it| spec.epochs.writes_lost_if_promoted(&it.durable.log)).min()? {
        0 => claim!(crash_loses_nothing, primary),
        _ => claim!(crash_loses_writes, primary),
    })
}
