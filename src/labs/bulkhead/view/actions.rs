//! The actions that the dock suggests.

use faultline_kit::path::stage;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Input, NodeId, tr};

use super::PathWorld;
use super::headlines::chain;
use crate::LAB;
use crate::protocol::gate::GATEWAY;

pub fn suggested_actions(world: &PathWorld) -> Vec<SuggestedAction> {
    if let Some(repair) = stage::repair_action(world, GATEWAY, tr!("the gateway")) {
        return vec![repair];
    }

    let service = chain(world, 0).last().expect("a chain has a first service");
    let name = LAB.node_in_sentence(service);
    if let Some(repair) = stage::repair_action(world, service, &name) {
        return vec![repair, stage::set(tr!("Time out after 0.5 s"), "call_timeout_ms", 500)];
    }

    let first = NodeId::new('s', 1);
    if world.is_cut(GATEWAY, first) {
        let heal = vec![Input::Heal(GATEWAY, first), Input::Heal(first, GATEWAY)];
        return vec![SuggestedAction::new(tr!("Heal the link to service A"), heal)];
    }

    let repairs = stage::repair_actions(world, &LAB);
    if !repairs.is_empty() {
        return repairs;
    }

    let cut = vec![Input::Cut(GATEWAY, first), Input::Cut(first, GATEWAY)];
    vec![stage::hang(service, &name), SuggestedAction::new(tr!("Cut the link to service A"), cut)]
}
