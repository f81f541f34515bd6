//! The actions that the stage suggests.

use faultline_kit::detection::stage;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, World, tr};

use crate::protocol::node::Node;

pub fn suggested_actions(world: &World<Node>) -> Vec<SuggestedAction> {
    let nodes = world.roster().all('n');
    let monitors = world.roster().all('m');
    let first = nodes[0];
    let second = nodes.get(1).copied().unwrap_or(nodes[0]);

    let mut acts = Vec::new();
    if monitors.iter().all(|monitor| !world.is_cut(first, *monitor)) && first != second {
        let cut = monitors.iter().map(|monitor| Input::Cut(first, *monitor)).collect();
        acts.push(SuggestedAction::new(tr!("Cut {first} off from the monitors"), cut));
    }

    if world.condition(second) == Some(Condition::Up) {
        acts.push(SuggestedAction::new(tr!("Kill {second}"), vec![Input::Crash(second)]));
    }
    acts.extend(stage::repair_actions(world, nodes, monitors));
    acts.truncate(3);
    acts
}
