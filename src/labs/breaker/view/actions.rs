//! The actions that the dock suggests.

use faultline_kit::path::stage;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Input, NodeId, tr};

use super::PathWorld;
use crate::LAB;

pub fn suggested_actions(world: &PathWorld) -> Vec<SuggestedAction> {
    let service = NodeId::new('s', world.config().layers);
    let mut acts = stage::repair_actions(world, &LAB);
    let is_healthy = acts.is_empty();
    if is_healthy {
        acts.push(stage::hang(service, &LAB.node_in_sentence(service)));
        acts.push(SuggestedAction::new(
            tr!("Make 4 of 5 calls fail"),
            vec![Input::Fault(service, "failing 80%".into())],
        ));
    }
    acts
}
