//! The actions that the dock suggests.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, World, tr};

use crate::protocol::node::{CLIENT, Node, SERVER};

pub fn suggested_actions(world: &World<Node>) -> Vec<SuggestedAction> {
    let repair = |(node, name)| match world.condition(node)? {
        Condition::Down => {
            Some(SuggestedAction::new(tr!("Restart {name}"), vec![Input::Restart(node)]))
        }
        Condition::Paused => {
            Some(SuggestedAction::new(tr!("Resume {name}"), vec![Input::Resume(node)]))
        }
        Condition::Up => None,
    };

    let mut acts: Vec<SuggestedAction> = [(SERVER, tr!("the service")), (CLIENT, tr!("the shop"))]
        .into_iter()
        .filter_map(repair)
        .collect();
    let is_up = acts.is_empty();

    acts.push(if world.is_cut(SERVER, CLIENT) || world.is_cut(CLIENT, SERVER) {
        SuggestedAction::new(tr!("Heal the network"), vec![Input::HealAll])
    } else {
        SuggestedAction::new(tr!("Lose all replies"), vec![Input::Cut(SERVER, CLIENT)])
    });

    acts.extend(
        is_up.then(|| SuggestedAction::new(tr!("Kill the service"), vec![Input::Crash(SERVER)])),
    );
    acts
}
