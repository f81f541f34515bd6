//! The actions that the dock suggests.

use faultline_kit::path::stage;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, NodeId, tr};

use super::PathWorld;
use crate::LAB;

pub fn suggested_actions(world: &PathWorld) -> Vec<SuggestedAction> {
    let service = NodeId::new('s', world.config().layers);
    let name = LAB.node_in_sentence(service);
    let condition = world.condition(service);
    let is_healthy = world.node(service).is_some_and(|it| it.health.is_healthy());

    let faults = [
        (condition == Some(Condition::Up), tr!("Make {name} hang"), Input::Pause(service)),
        (condition != Some(Condition::Down), tr!("Kill {name}"), Input::Crash(service)),
        (
            condition == Some(Condition::Up) && is_healthy,
            tr!("Make 4 of 5 calls fail").into(),
            Input::Fault(service, "failing 80%".into()),
        ),
    ];
    let faults = faults.into_iter().filter(|(applies, ..)| *applies);

    let mut acts = stage::repair_actions(world, &LAB);
    acts.extend(faults.map(|(_, label, input)| SuggestedAction::new(label, vec![input])));
    acts
}
