//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_kit::jobs::{JobMonitor, sole_leader};
use faultline_sim::{Claim, Condition, NodeId, Time, World, claim};

use crate::spec::elections::has_no_election_activity;
use crate::spec::{ElectionParticipant, is_idle, leaders, live_members};

pub fn claim<P: ElectionParticipant>(world: &World<P>) -> Option<Claim> {
    if world.now() == Time::ZERO && world.nodes().count() < world.roster().ids().len() {
        return None;
    }
    let leaders: Vec<NodeId> = leaders(world).collect();
    match leaders[..] {
        [] => Some(leaderless_claim(world)),
        [leader] => leader_claim(world, leader),
        _ => Some(claim!(split_brain, leaders)),
    }
}

/// Says whose writes the leader lacks.
pub fn lost_writes<P: ElectionParticipant>(
    monitor: &JobMonitor,
    world: &World<P>,
) -> Option<Claim> {
    let leader = sole_leader(world)?;
    let count = monitor.lost_writes(world);
    (count > 0).then(|| {
        claim!(writes_lost, leader, count, acceptors = monitor.acceptors_of_lost_writes(world))
    })
}

fn leader_claim<P: ElectionParticipant>(world: &World<P>, leader: NodeId) -> Option<Claim> {
    let others = || live_members(world).filter(|(id, _)| *id != leader);
    let is_cut_off = |id: &NodeId| !world.reaches(*id, leader) || !world.reaches(leader, *id);
    let nodes: Vec<NodeId> = others().map(|(id, _)| id).filter(is_cut_off).collect();
    let rival = others().find(|(id, node)| {
        nodes.contains(id) && node.known_leader() == Some(*id) && !node.is_electing()
    });

    if let Some((elected, _)) = rival {
        return Some(claim!(rival_without_quorum, leader, elected));
    }
    if !nodes.is_empty() {
        return Some(claim!(leader_unreachable, leader, nodes));
    }

    let mut dissenters = others().filter(|(_, node)| node.known_leader() != Some(leader));
    if let Some((node, _)) = dissenters.next() {
        // Without a name, a stopped node would be mistaken for the one that does not follow.
        if dissenters.next().is_none()
            && world.nodes().any(|(_, condition, _)| condition != Condition::Up)
        {
            return Some(claim!(node_not_following, leader, node));
        }
        return Some(claim!(leader_not_followed, leader));
    }

    // A later harmful fault would be taken for the cause of the election.
    let is_news = |former| !world.ledger().has_failing_fault_since_stop(former);
    // A lower node that stopped while it claimed to lead has not been replaced: it would have lost anyway.
    match stopped_leaders(world).find(|former| *former > leader && is_news(*former)) {
        Some(former) => Some(claim!(new_leader, leader, former)),
        None => others().all(|(id, _)| id < leader).then(|| claim!(leader, leader)),
    }
}

fn leaderless_claim<P: ElectionParticipant>(world: &World<P>) -> Claim {
    if live_members(world).next().is_none() {
        return claim!(no_node);
    }
    if live_members(world).any(|(_, node)| node.is_electing()) {
        return claim!(election);
    }

    let elected = live_members(world).filter(|(id, node)| node.known_leader() == Some(*id)).last();
    if let Some((elected, _)) = elected {
        return claim!(no_quorum, elected);
    }

    let is_unnoticed = |former: &NodeId| {
        live_members(world).all(|(_, node)| node.known_leader() == Some(*former))
            && !world.ledger().is_stop_detected(*former)
    };
    match stopped_leaders(world).find(is_unnoticed) {
        Some(former) if world.node(former).is_none() => claim!(leader_down_unnoticed, former),
        Some(former) => claim!(leader_paused_unnoticed, former),
        None if is_idle(world) && has_no_election_activity(world) => claim!(nobody_starts),
        None => claim!(no_leader),
    }
}

/// Returns the nodes that were leaders when they crashed or were paused.
fn stopped_leaders<P: ElectionParticipant>(world: &World<P>) -> impl Iterator<Item = NodeId> {
    let led = |(_, condition, node): &(NodeId, Condition, &P)| {
        *condition != Condition::Up && node.is_acting_leader() && !node.is_electing()
    };
    world.nodes().filter(led).map(|(id, ..)| id)
}
