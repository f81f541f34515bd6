//! The suggested actions.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, NodeId, World, tr};

use crate::LAB;
use crate::protocol::node::{Node, SUPERVISOR};
use crate::protocol::supervision::SupervisorActivity;
use crate::spec::{host_unless_crashed, supervisor};

pub fn suggested(world: &World<Node>) -> Vec<SuggestedAction> {
    let processes = world.roster().all('w');
    let is_misconfigured =
        |node: &NodeId| host_unless_crashed(world, *node).is_some_and(|it| it.has_bad_config);
    let has_given_up = supervisor(world)
        .is_some_and(|it| matches!(it.activity, SupervisorActivity::GivenUp { .. }));
    let mut actions = Vec::new();
    let fault = |node, what: &str| Input::Fault(node, what.into());
    let node = processes.get(1).copied().unwrap_or(processes[0]);
    let down = processes.iter().copied().find(|it| world.condition(*it) == Some(Condition::Down));

    if let Some(node) = processes.iter().copied().find(is_misconfigured) {
        let mend = Input::Command(node, "mend".into());
        actions.push(SuggestedAction::new(tr!("Repair the configuration"), vec![mend]));
    }
    if has_given_up {
        let reset = Input::Command(SUPERVISOR, "reset".into());
        actions.push(SuggestedAction::new(tr!("Reset the supervisor"), vec![reset]));
    }

    if actions.is_empty() && down.is_none() {
        let inputs = vec![fault(node, "bad-config"), fault(node, "exit")];
        actions
            .push(SuggestedAction::new(tr!("Break {node}'s configuration and crash it"), inputs));
        actions.push(SuggestedAction::new(tr!("Crash {node}"), vec![fault(node, "exit")]));
    }

    if let Some(down) = down {
        actions.push(SuggestedAction::new(
            tr!("Restart the machine of {down}"),
            vec![Input::Restart(down)],
        ));
    }

    for action in &mut actions {
        action.label = LAB.with_node_names(&action.label);
    }
    actions
}
