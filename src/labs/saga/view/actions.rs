//! The suggested actions.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, World, tr};

use super::has_refusal_fault;
use crate::LAB;
use crate::protocol::coordinator::{Journal, TransferPhase};
use crate::protocol::message::{ANNAS_BANK, BENS_BANK, COORDINATOR, Msg, Operation, node_for_step};
use crate::protocol::node::Node;

pub fn suggested(world: &World<Node>, journal: Journal) -> Vec<SuggestedAction> {
    let nodes = || std::iter::once(COORDINATOR).chain(world.roster().all('s').iter().copied());
    let down = nodes().find(|node| world.condition(*node) == Some(Condition::Down));
    if let Some(down) = down {
        let label = tr!("Restart {node}", node = LAB.node_in_sentence(down));
        return vec![SuggestedAction::new(label, vec![Input::Restart(down)])];
    }

    let mut actions = Vec::new();
    let faulty = nodes().find(|node| {
        has_refusal_fault(world, *node, false) || has_refusal_fault(world, *node, true)
    });
    if let Some(faulty) = faulty {
        let mend = vec![Input::Command(faulty, "mend".into())];
        actions.push(SuggestedAction::new(
            tr!("Let {node} work again", node = LAB.node_in_sentence(faulty)),
            mend,
        ));
    }

    if faulty.is_none() {
        // The undo fails in the current transfer if the payee's bank has not been asked yet, and otherwise
        // in the next transfer.
        let early = journal.phase == TransferPhase::Executing && journal.step_index < 2;
        let next = journal.transfer_number + u64::from(!early);
        let payer = node_for_step(1, next);
        let payee = node_for_step(2, next);
        let fault = |node, what: &str| Input::Fault(node, what.into());
        actions.push(SuggestedAction::new(
            tr!("Let Ben's bank refuse"),
            vec![fault(BENS_BANK, "refuse")],
        ));
        actions.push(SuggestedAction::new(
            tr!("Refuse, and let the undo fail, too").to_string(),
            vec![fault(payee, "refuse"), fault(payer, "refuse-undo")],
        ));
    }

    let step = world.flights().find(|(flight, msg)| {
        matches!(msg, Msg::Ask(Operation::Do, _))
            && (flight.to == ANNAS_BANK || flight.to == BENS_BANK)
    });
    match step {
        Some((flight, _)) => {
            actions.push(SuggestedAction::new(
                tr!("Deliver this step twice"),
                vec![Input::Duplicate(flight.id)],
            ));
        }
        None => actions.push(SuggestedAction::new(
            tr!("Kill the transfer service"),
            vec![Input::Crash(COORDINATOR)],
        )),
    }
    actions
}
