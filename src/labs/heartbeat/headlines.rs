//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_kit::detection::stage::suspicion_claim;
use faultline_sim::{Claim, Condition, NodeId, RequestLog, World, claim};

use super::node::{Node, SPARE, STORE};
use super::spec::opinion_of;
use super::stage::MONITOR;

/// Returns the candidates. `taken_over` lists the nodes whose shards the spare was the last to write to.
pub fn claims(world: &World<Node>, requests: &RequestLog, taken_over: &[NodeId]) -> Vec<Claim> {
    let is_up = |node| world.condition(node) == Some(Condition::Up);
    // Without the monitor or the store, the general headline about that fault matters most.
    let Some(monitor) = world.node(MONITOR).filter(|_| is_up(MONITOR) && is_up(STORE)) else {
        return Vec::new();
    };
    let nodes = world.roster().all('n');
    let judged = |monitor: &Node, suspected: bool| -> Vec<NodeId> {
        let agrees =
            |node: &NodeId| opinion_of(monitor, *node).is_some_and(|it| it.suspected == suspected);
        nodes.iter().copied().filter(agrees).collect()
    };
    let suspected = judged(monitor, true);
    let is_served = requests.serves_everybody(world.now());
    let spare_owns = |shard: &NodeId| matches!(world.node(SPARE), Some(Node::Owner(spare)) if spare.tokens.iter().any(|it| it.shard == *shard));
    let is_replaced = |node: &NodeId| {
        world.condition(*node) == Some(Condition::Down)
            && taken_over.contains(node)
            && spare_owns(node)
    };
    if is_served && is_up(SPARE) && !suspected.is_empty() && suspected.iter().all(is_replaced) {
        return vec![claim!(taken_over, nodes = suspected)];
    }
    let is_calm = is_served && world.living().all(|(_, node)| judged(node, true).is_empty());
    let calm = is_calm.then(|| claim!(nobody_suspected));
    calm.into_iter().chain(suspicion_claim(world, suspected, &judged(monitor, false))).collect()
}
