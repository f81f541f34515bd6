//! The actions that the stage suggests.

use faultline_kit::detection::stage;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, LinkSettings, Ppm, World, tr};

use crate::protocol::node::{MONITOR, Node};

/// Returns whether an action has made any link lose messages.
fn has_lossy_link(world: &World<Node>) -> bool {
    world.altered_links().any(|link| link.loss != Ppm::NEVER)
}

pub fn suggested_actions(world: &World<Node>) -> Vec<SuggestedAction> {
    let nodes = world.roster().all('n');
    let mut acts = stage::repair_actions(world, nodes, &[MONITOR]);
    let node = nodes.get(2).copied().unwrap_or(nodes[0]);
    if world.condition(node) == Some(Condition::Up) {
        acts.push(SuggestedAction::new(tr!("Kill {node}"), vec![Input::Crash(node)]));
    }

    if has_lossy_link(world) {
        acts.push(SuggestedAction::new(tr!("Stop losing heartbeats"), vec![Input::HealAll]));
    } else {
        let link = LinkSettings { loss: Ppm::percent(20), ..world.config().network.link() };
        let inputs = nodes.iter().map(|node| Input::Link(*node, MONITOR, link)).collect();
        acts.insert(0, SuggestedAction::new(tr!("Lose a fifth of the heartbeats"), inputs));
    }

    acts.truncate(3);
    acts
}
