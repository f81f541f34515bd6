//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_kit::detection::stage::{has_backlog, suspicion_claim};
use faultline_sim::{Claim, Condition, NodeId, RequestLog, World, claim};

use super::phi_readings;
use crate::protocol::monitor::Monitor;
use crate::protocol::node::Node;
use crate::spec::{FalseAlarms, MONITOR, phi_opinion};

/// Number of false alarms that is too high to be explained by phi still adapting to a change.
const MANY_FALSE_ALARMS: u64 = 5;

pub fn claims(world: &World<Node>, requests: &RequestLog, alarms: FalseAlarms) -> Vec<Claim> {
    if world.condition(MONITOR) != Some(Condition::Up) {
        return vec![claim!(monitor_stopped)];
    }
    if has_backlog(world, MONITOR, world.config().interval) {
        return vec![claim!(monitor_behind)];
    }
    let Some(state) = world.node(MONITOR) else { return Vec::new() };

    let is_suspected = |node: &NodeId| phi_opinion(state, *node).is_some_and(|it| it.suspected);
    let (suspected, trusted): (Vec<NodeId>, Vec<NodeId>) =
        world.roster().all('n').iter().copied().partition(is_suspected);
    let mut claims = Vec::new();
    let monitor = if let Node::Monitor(monitor) = state { Some(monitor) } else { None };

    let is_calm = suspected.is_empty() && requests.serves_everybody(world.now());
    if is_calm {
        claims.push(claim!(all_trusted));
        claims.extend(monitor.and_then(|monitor| fixed_timeout_claim(world, monitor)));
    }

    let ignores_late = monitor.is_some() && world.config().longest <= world.config().interval;
    let all_work = monitor.is_some() && world.roster().all('n').iter().all(|it| works(world, *it));
    if all_work && ignores_late && alarms.phi >= MANY_FALSE_ALARMS {
        return vec![claim!(repeated_false_alarms)];
    }

    let is_phi_better = alarms.fixed_timeout >= 3 * (alarms.phi + MANY_FALSE_ALARMS);
    if all_work && !ignores_late && is_phi_better && is_calm {
        return vec![claim!(all_trusted), claim!(fewer_false_alarms)];
    }

    let is_false_alarm =
        !suspected.is_empty() && suspected.iter().all(|it| !world.is_silent(*it, MONITOR));
    if ignores_late && is_false_alarm {
        return vec![claim!(late_heartbeats_ignored, nodes = suspected)];
    }

    let is_cut = suspected.iter().any(|it| world.is_cut(*it, MONITOR));
    claims.extend(suspicion_claim(world, suspected.clone(), &trusted).and_then(|it| match it.id {
        "pause_suspected" if is_cut => Some(claim!(suspected_without_crash, nodes = suspected)),
        "some_suspects_crashed" if trusted.iter().any(|it| world.node(*it).is_none()) => None,
        _ => Some(it),
    }));

    claims.extend(monitor.and_then(|monitor| longer_silence_claim(world, monitor)));
    claims
}

fn works(world: &World<Node>, node: NodeId) -> bool {
    world.is_prompt(node) && !world.is_silent(node, MONITOR)
}

/// Reports the working nodes that the fixed timeout suspects.
fn fixed_timeout_claim(world: &World<Node>, monitor: &Monitor) -> Option<Claim> {
    let suspected = monitor.nodes.iter().filter(|it| it.fixed_timeout_suspects);
    let nodes: Vec<NodeId> = suspected.map(|it| it.node).filter(|it| works(world, *it)).collect();
    (!nodes.is_empty()).then(|| claim!(fixed_timeout_wrong, nodes))
}

/// Reports a trusted node that has been silent for longer than a suspected one.
fn longer_silence_claim(world: &World<Node>, monitor: &Monitor) -> Option<Claim> {
    let readings = phi_readings(world, monitor);
    let suspect =
        readings.iter().filter(|it| it.watched.is_suspected).min_by_key(|it| it.silence)?;
    let other =
        readings.iter().find(|it| !it.watched.is_suspected && it.silence > suspect.silence)?;
    Some(claim!(longer_silence_trusted, node = suspect.watched.node, other = other.watched.node))
}
