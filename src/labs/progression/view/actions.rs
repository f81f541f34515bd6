//! The actions that the dock suggests.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, World, tr};

use super::{FaultProgress, ServiceView};
use crate::LAB;
use crate::protocol::config::SALE_RATE;
use crate::protocol::faults::{ActivationCondition, FAULT_KINDS, FaultKind};
use crate::protocol::node::{Node, ORDER_SERVICE, PEOPLE, SPARE_SERVICE, WEBSITE};

fn set_param_input(param: &str, value: u64) -> Input {
    Input::Set(param.into(), value)
}

fn service_command(text: impl Into<String>) -> Input {
    Input::Command(ORDER_SERVICE, text.into())
}

pub fn suggested_actions(world: &World<Node>, view: &ServiceView) -> Vec<SuggestedAction> {
    if let Some(down) = [ORDER_SERVICE, WEBSITE, SPARE_SERVICE, PEOPLE]
        .into_iter()
        .find(|node| world.condition(*node) == Some(Condition::Down))
    {
        let label = tr!("Restart {node}", node = LAB.node_in_sentence(down));
        return vec![SuggestedAction::new(label, vec![Input::Restart(down)])];
    }

    let put = |kind: &FaultKind| Input::Fault(ORDER_SERVICE, kind.name.into());
    let clean =
        || SuggestedAction::new(tr!("Fix everything and restart"), vec![service_command("mend")]);
    let mut actions = Vec::new();
    match (view.progress, view.fault_kind().map(|kind| kind.condition)) {
        (FaultProgress::NoFault, _) | (_, None) => {
            actions
                .push(SuggestedAction::new(tr!("Add a memory leak"), vec![put(&FAULT_KINDS[0])]));
            actions.push(SuggestedAction::new(
                tr!("Add all 12 faults"),
                FAULT_KINDS.iter().map(put).collect(),
            ));
        }
        (FaultProgress::Fault, Some(condition)) => {
            actions.push(match condition {
                ActivationCondition::ManyOrders | ActivationCondition::ConcurrentOrders => {
                    SuggestedAction::new(
                        tr!("Begin the sale: 40 visits a second"),
                        vec![set_param_input("rate", SALE_RATE)],
                    )
                }
                ActivationCondition::UnusualOrder => SuggestedAction::new(
                    tr!("Send unusual orders"),
                    vec![set_param_input("unusual_percent", 10)],
                ),
                ActivationCondition::Restart => SuggestedAction::new(
                    tr!("Restart the order service"),
                    vec![service_command("restart")],
                ),
            });

            actions.push(SuggestedAction::new(
                tr!("Add all 12 faults"),
                FAULT_KINDS.iter().map(put).collect(),
            ));
        }
        (FaultProgress::Activated | FaultProgress::Error | FaultProgress::Failure, Some(_)) => {
            actions.push(clean());
            actions.push(SuggestedAction::new(
                tr!("Restart the order service"),
                vec![service_command("restart")],
            ));
            if view.stuck_threads > 0 && world.config().timeout.us() > 250_000 {
                let wait = vec![set_param_input("timeout_ms", 250)];
                actions.push(SuggestedAction::new(tr!("Set a website timeout of 0.25 s"), wait));
            }
        }
    }
    actions
}
