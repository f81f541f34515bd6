//! The actions that the dock suggests.

use faultline_kit::path::flow::Counts;
use faultline_kit::path::stage;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Input, tr};

use super::RetryWorld;
use crate::LAB;
use crate::protocol::config::DATABASE;

pub fn suggested_actions(world: &RetryWorld, last: Counts) -> Vec<SuggestedAction> {
    let mut acts = stage::repair_actions(world, &LAB);
    let is_healthy = acts.is_empty();
    let fails = last.bad > last.good;
    let sends_deadlines = world.config().propagate;
    if is_healthy && fails && !sends_deadlines {
        acts.push(stage::set(tr!("Send deadlines with calls"), "propagate", 1));
    }

    if is_healthy && fails {
        acts.push(stage::set(tr!("Serve the newest call first"), "order", 1));
    }

    if is_healthy && !fails {
        acts.push(SuggestedAction::new(tr!("Pause the database"), vec![Input::Pause(DATABASE)]));
        acts.push(SuggestedAction::new(
            tr!("Make every call fail"),
            vec![Input::Fault(DATABASE, "failing 100%".into())],
        ));
    }
    acts
}
