//! The actions that the stage suggests.

use faultline_kit::detection::stage;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, Latency, LinkSettings, Span, World, tr};

use crate::protocol::node::Node;
use crate::spec::MONITOR;

pub fn suggested_actions(world: &World<Node>) -> Vec<SuggestedAction> {
    let nodes = world.roster().all('n');
    let mut repairs = match world.condition(MONITOR) {
        Some(Condition::Down) => {
            vec![SuggestedAction::new(tr!("Restart the monitor"), vec![Input::Restart(MONITOR)])]
        }
        Some(Condition::Paused) => {
            vec![SuggestedAction::new(tr!("Resume the monitor"), vec![Input::Resume(MONITOR)])]
        }
        Some(Condition::Up) | None => Vec::new(),
    };

    repairs.extend(stage::repair_actions(world, nodes, &[MONITOR]));
    if !repairs.is_empty() {
        return repairs;
    }

    let first = nodes[0];
    let second = nodes.get(1).copied().unwrap_or(nodes[0]);
    let up = |node| world.condition(node) == Some(Condition::Up);
    let mut acts = Vec::new();
    if up(first) && up(second) && first != second {
        let both = vec![Input::Crash(first), Input::Crash(second)];
        acts.push(SuggestedAction::new(tr!("Kill {first} and {second} together"), both));
    }

    let interval = world.config().interval;
    let latency = Latency::Uniform { min: Span::ZERO, max: Span(interval.us() * 6 / 10) };
    let link = Input::Link(second, MONITOR, LinkSettings::reliable(latency));
    acts.push(SuggestedAction::new(tr!("Make the link of {second} irregular"), vec![link]));
    acts
}
