//! The suggested actions.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, Protocol, World, tr};

use crate::protocol::Node;
use crate::protocol::language::DesignPartKind;

/// Returns an action that ends the active faults. If no fault is active, returns actions that each inject a fault.
pub fn suggested_actions(world: &World<Node>) -> Vec<SuggestedAction> {
    let repair = |(id, condition, node): (_, _, &Node)| match condition {
        Condition::Down => Some(Input::Restart(id)),
        Condition::Paused => Some(Input::Resume(id)),
        Condition::Up => node.has_active_fault().then(|| Input::Command(id, "mend".into())),
    };

    let repairs: Vec<Input> = world.nodes().filter_map(repair).collect();
    if !repairs.is_empty() {
        let label = match repairs[..] {
            [Input::Restart(node)] => tr!("Restart {node}"),
            _ => tr!("End the fault").into(),
        };
        return vec![SuggestedAction::new(label, repairs)];
    }

    let parts = &world.config().design.parts;
    let flush = parts.iter().find(|part| part.kind == DesignPartKind::Cache);
    let flush = flush.map(|part| {
        (tr!("Flush {cache}", cache = part.name), Input::Fault(part.id, "flush".into()))
    });
    let slow = parts.iter().rfind(|part| part.kind.is_server());
    let slow = slow.map(|part| {
        (tr!("Slow down {node}", node = part.name), Input::Fault(part.id, "slow 200ms".into()))
    });
    let kill = parts.iter().find(|part| part.kind.is_server()).and_then(|part| part.nodes().last());

    let kill = kill.map(|node| (tr!("Kill {node}"), Input::Crash(node)));
    [flush, slow, kill]
        .into_iter()
        .flatten()
        .map(|(label, input)| SuggestedAction::new(label, vec![input]))
        .collect()
}
