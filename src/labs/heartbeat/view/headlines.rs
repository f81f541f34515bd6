//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_kit::detection::stage::{has_backlog, suspicion_claim};
use faultline_sim::{Claim, Condition, NodeId, RequestLog, World, claim};

use super::{MONITOR, owns};
use crate::protocol::node::{Node, SPARE, STORE};
use crate::spec::{is_isolated, opinion_of};

/// Returns the candidates. `taken_over` lists the nodes whose shards the spare was the last to write to.
pub fn claims(
    world: &World<Node>,
    requests: &RequestLog,
    taken_over: &[NodeId],
    replaced_alive: &[NodeId],
    unserved: &[NodeId],
) -> Vec<Claim> {
    let is_up = |node| world.condition(node) == Some(Condition::Up);
    let has_failed = requests.service().failed;
    // Without the store or the monitor, the general headline about that fault matters most.
    if !is_up(STORE) || has_failed && is_store_unusable(world) {
        return Vec::new();
    }
    if let Some(claim) = blocked_takeover(world)
        && has_failed
    {
        return vec![claim];
    }

    let Some(monitor) = world.node(MONITOR) else { return Vec::new() };
    if !is_up(MONITOR) {
        return Vec::new();
    }
    if has_backlog(world, MONITOR, world.config().interval) {
        return vec![claim!(monitor_behind)];
    }

    let nodes = world.roster().all('n');
    let judged = |monitor: &Node, suspected: bool| -> Vec<NodeId> {
        let agrees =
            |node: &NodeId| opinion_of(monitor, *node).is_some_and(|it| it.suspected == suspected);
        nodes.iter().copied().filter(agrees).collect()
    };

    let suspected = judged(monitor, true);
    if suspected == nodes && is_isolated(world, MONITOR) {
        // A slow monitor may have fenced shards before it was cut off.
        return world
            .is_prompt(MONITOR)
            .then(|| claim!(monitor_cut_off))
            .into_iter()
            .collect::<Vec<_>>();
    }

    // A suspicion does not explain the failure of another node's shard.
    if has_failed && !suspected.is_empty() && !suspected.iter().any(|it| unserved.contains(it)) {
        return Vec::new();
    }

    let is_served = requests.serves_everybody(world.now());
    let is_replaced = |node: &NodeId| {
        world.condition(*node) == Some(Condition::Down)
            && taken_over.contains(node)
            && owns(world, SPARE, *node)
    };

    // A monitor that has restarted has forgotten its suspicions, but has not overlooked those crashes.
    let is_missing = |node: &NodeId| {
        if suspected.is_empty() {
            world.condition(*node) == Some(Condition::Down)
        } else {
            suspected.contains(node)
        }
    };

    let missing: Vec<NodeId> = nodes.iter().copied().filter(is_missing).collect();
    if is_served && is_up(SPARE) && !missing.is_empty() && missing.iter().all(is_replaced) {
        return vec![match missing.iter().copied().find(|it| replaced_alive.contains(it)) {
            Some(node) => claim!(taken_over_before_crash, node),
            None => claim!(taken_over, nodes = missing),
        }];
    }

    let is_calm = is_served && world.living().all(|(_, node)| judged(node, true).is_empty());
    let calm = is_calm.then(|| claim!(nobody_suspected));

    // The cut would seem to explain what a pause, an earlier crash or a stopped spare has done.
    let has_second_cause = |node: &NodeId| match world.condition(*node) {
        Some(Condition::Up) if !is_up(SPARE) => !has_failed && !owns(world, *node, *node),
        Some(Condition::Up) => taken_over.contains(node) && !replaced_alive.contains(node),
        condition => condition != Some(Condition::Down),
    };

    let is_clear = !suspected.iter().any(|it| world.is_cut(*it, MONITOR) && has_second_cause(it));
    let claim =
        if is_clear { suspicion_claim(world, suspected, &judged(monitor, false)) } else { None };
    calm.into_iter().chain(claim).collect()
}

/// Returns whether the store is stopped, cut off or too slow, so that no takeover could help.
pub fn is_store_unusable(world: &World<Node>) -> bool {
    world.condition(STORE) != Some(Condition::Up)
        || has_backlog(world, STORE, world.config().interval)
        || world.roster().all('n').iter().chain([&SPARE]).all(|it| world.is_cut(*it, STORE))
}

/// Names the second fault that keeps the shards of stopped nodes from being served.
fn blocked_takeover(world: &World<Node>) -> Option<Claim> {
    let is_stopped = |node| world.condition(node) != Some(Condition::Up);
    let mut nodes: Vec<NodeId> =
        world.roster().all('n').iter().copied().filter(|it| is_stopped(*it)).collect();
    if !is_stopped(SPARE) && !world.is_cut(SPARE, STORE) {
        nodes.retain(|it| !owns(world, SPARE, *it));
    }

    let needs_order = !nodes.iter().any(|it| owns(world, SPARE, *it));
    let can_order =
        world.is_prompt(MONITOR) && world.reaches(MONITOR, STORE) && world.reaches(STORE, MONITOR);
    match () {
        () if nodes.is_empty() => cut_off_without_takeover(world),
        // The state of the spare matters only once a takeover is ordered.
        () if needs_order && !can_order && !(is_stopped(MONITOR) && is_stopped(SPARE)) => {
            is_stopped(MONITOR).then(|| claim!(coordinator_stopped, nodes))
        }
        () if is_stopped(SPARE) => Some(claim!(spare_stopped, nodes)),
        () => (world.is_cut(SPARE, STORE) || world.is_cut(MONITOR, SPARE))
            .then(|| claim!(spare_cut_off, nodes)),
    }
}

fn cut_off_without_takeover(world: &World<Node>) -> Option<Claim> {
    let helper =
        [SPARE, MONITOR].into_iter().find(|it| world.condition(*it) != Some(Condition::Up))?;
    let is_stranded = |node: &NodeId| {
        world.is_cut(*node, STORE)
            && world.is_cut(*node, MONITOR)
            && (helper == SPARE || !owns(world, SPARE, *node))
    };
    let node = world.roster().all('n').iter().copied().find(is_stranded)?;
    Some(claim!(cut_off_without_takeover, node, helper))
}
