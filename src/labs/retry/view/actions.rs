//! The actions that the dock suggests.

use faultline_kit::path::flow::Counts;
use faultline_kit::path::stage;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, tr};

use super::RetryWorld;
use crate::LAB;
use crate::protocol::config::DATABASE;

pub fn suggested_actions(world: &RetryWorld, last: Counts) -> Vec<SuggestedAction> {
    let mut acts = stage::repair_actions(world, &LAB);
    let is_storm = acts.is_empty() && last.bad > last.good;
    if world.condition(DATABASE) == Some(Condition::Up) {
        acts.push(SuggestedAction::new(tr!("Pause the database"), vec![Input::Pause(DATABASE)]));
        if world.node(DATABASE).is_some_and(|it| it.health.is_healthy()) {
            let failing = Input::Fault(DATABASE, "failing 20%".into());
            acts.push(SuggestedAction::new(tr!("Make 1 of 5 calls fail"), vec![failing]));
        }
    }

    if is_storm {
        acts.push(if world.config().propagate {
            stage::set(tr!("Serve the newest call first"), "order", 1)
        } else {
            stage::set(tr!("Send deadlines with calls"), "propagate", 1)
        });
    }
    acts
}
