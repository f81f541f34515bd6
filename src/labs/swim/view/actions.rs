//! The actions that the stage suggests.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, NodeId, World, tr};

use crate::protocol::node::Node;
use crate::spec::trace::GossipSubject;

pub fn suggested_actions(
    world: &World<Node>,
    about: Option<GossipSubject>,
) -> Vec<SuggestedAction> {
    let ids = world.roster().ids();
    let node = about.map_or(ids[ids.len() / 3], |about| about.node);
    let mut acts = vec![match world.condition(node) {
        Some(Condition::Up) => SuggestedAction::new(tr!("Kill {node}"), vec![Input::Crash(node)]),
        Some(Condition::Paused) => {
            SuggestedAction::new(tr!("Resume {node}"), vec![Input::Resume(node)])
        }
        Some(Condition::Down) | None => {
            SuggestedAction::new(tr!("Restart {node}"), vec![Input::Restart(node)])
        }
    }];

    let others: Vec<NodeId> = ids.iter().copied().filter(|id| *id != node).collect();
    if let [liar, victim, ..] = others[..]
        && world.condition(liar) == Some(Condition::Up)
    {
        let lie = Input::Fault(liar, format!("slander {victim}"));
        acts.push(SuggestedAction::new(
            tr!("Let {liar} claim that {victim} has failed"),
            vec![lie],
        ));
    }
    acts
}
