//! The actions that the dock suggests.

use faultline_kit::path::stage;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Input, tr, trn};

use super::ToggleWorld;
use crate::LAB;
use crate::protocol::feature::Feature;
use crate::protocol::shop::GATEWAY;

pub fn suggested_actions(world: &ToggleWorld) -> Vec<SuggestedAction> {
    let first = Feature::Recommendations.service();
    let mut acts = stage::repair_actions(world, &LAB);
    let Some(gateway) = world.node(GATEWAY) else { return acts };

    // A running gateway is repaired without a restart, which would reset its switches.
    acts.retain(|action| !action.inputs.contains(&Input::Crash(GATEWAY)));
    let is_rest_healthy = acts.is_empty();
    let room = stage::pool_usage(world, GATEWAY, 0);
    if room.lost > 0 || !gateway.health.is_healthy() {
        acts.push(SuggestedAction::new(
            if room.lost > 0 { tr!("Give the threads back") } else { tr!("Repair the gateway") },
            vec![Input::Command(GATEWAY, "mend".into())],
        ));
    } else {
        let left = room.threads * 6 / 10;
        let label = trn!(
            room.threads,
            "Take away {count} of {threads} threads",
            "Take away {count} of {threads} threads",
            count = room.threads - left,
            threads = room.threads
        );
        acts.push(SuggestedAction::new(label, vec![Input::Fault(GATEWAY, "capacity 60%".into())]));
    }

    if is_rest_healthy {
        acts.push(SuggestedAction::new(tr!("Kill the recommender"), vec![Input::Crash(first)]));
    }
    acts
}
