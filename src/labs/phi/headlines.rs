//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::{Claim, Condition, Fact, NodeId, RequestLog, World, claim};

use super::node::{Monitor, Node};
use super::spec::{MONITOR, phi_opinion};
use super::stage::phi_readings;

pub fn claims(world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
    let is_up = world.condition(MONITOR) == Some(Condition::Up);
    let Some(state) = world.node(MONITOR).filter(|_| is_up) else { return Vec::new() };
    let is_suspected = |node: &NodeId| phi_opinion(state, *node).is_some_and(|it| it.suspected);
    let (suspected, trusted): (Vec<NodeId>, Vec<NodeId>) =
        world.roster().all('n').iter().copied().partition(is_suspected);
    let mut claims = Vec::new();
    let monitor = if let Node::Monitor(monitor) = state { Some(monitor) } else { None };
    if suspected.is_empty() && requests.serves_everybody(world.now()) {
        claims.push(claim!(all_trusted));
        claims.extend(monitor.and_then(|monitor| fixed_timeout_claim(world, monitor)));
    }
    claims.extend(suspicion_claim(world, suspected, &trusted));
    claims.extend(monitor.and_then(|monitor| longer_silence_claim(world, monitor)));
    claims
}

/// Returns `silence(node)`: the time since the monitor's detector last recorded a heartbeat of the node.
pub fn fact(name: &str, arguments: &[Fact], world: &World<Node>) -> Option<Fact> {
    let ("silence", [node], Some(Node::Monitor(monitor))) = (name, arguments, world.node(MONITOR))
    else {
        return None;
    };
    let last = monitor.monitored_node(node.node()?)?.phi_detector.last()?;
    Some(world.clock(MONITOR)?.since(last).into())
}

/// Compares the nodes that the monitor suspects with those that have crashed.
fn suspicion_claim(
    world: &World<Node>,
    suspected: Vec<NodeId>,
    trusted: &[NodeId],
) -> Option<Claim> {
    let crashed_among = |nodes: &[NodeId]| -> Vec<NodeId> {
        let is_down = |node: &NodeId| world.condition(*node) == Some(Condition::Down);
        nodes.iter().copied().filter(is_down).collect()
    };
    let crashed = crashed_among(&suspected);
    match (suspected.len(), crashed.len()) {
        (0, _) => {
            let nodes = crashed_among(trusted);
            (!nodes.is_empty()).then(|| claim!(crash_unnoticed, nodes))
        }
        (_, 0) => Some(claim!(suspected_without_crash, nodes = suspected)),
        (all, down) if all == down => Some(claim!(crash_suspected, nodes = suspected)),
        _ => Some(claim!(some_suspects_crashed, nodes = suspected, crashed)),
    }
}

/// Reports the working nodes that the fixed timeout suspects.
fn fixed_timeout_claim(world: &World<Node>, monitor: &Monitor) -> Option<Claim> {
    let works = |node: &NodeId| world.is_prompt(*node) && !world.is_cut(*node, MONITOR);
    let suspected = monitor.nodes.iter().filter(|it| it.fixed_timeout_suspects);
    let nodes: Vec<NodeId> = suspected.map(|it| it.node).filter(works).collect();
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
