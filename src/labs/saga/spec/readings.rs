//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{NodeId, World, readings};

use super::{SagaSpec, journal, missing_money, record, transfer_deadline};
use crate::protocol::coordinator::TransferPhase;
use crate::protocol::message::{ANNAS_BANK, BENS_BANK, node_for_step};
use crate::protocol::node::Node;
use crate::protocol::step::StepState;
use crate::protocol::variants::Flaw;

readings! {
    |spec: &SagaSpec, world: &World<Node>|

    /// Every transfer completes or is undone, and no money is missing.
    goal "served" => spec.lost_money == 0 && world.now().since(spec.last_progress_at) <= transfer_deadline(world),
    /// No transfer is in progress.
    goal "over" => journal(world).phase.is_finished(),
    /// The last transfer has completed successfully.
    goal "kept" => journal(world).phase == TransferPhase::Committed,
    /// The two accounts do not add up to the full amount at this moment.
    goal "middle" => missing_money(world) != 0,
    /// Steps of a transfer are being undone.
    goal "undoing" => journal(world).phase == TransferPhase::Undoing,

    /// The service whose step the transfer service is waiting for.
    selector "asked" => {
        let journal = journal(world);
        (!journal.phase.is_finished()).then(|| node_for_step(journal.step_index, journal.transfer_number))
    },
    /// The bank that the newest transfer takes money from.
    selector "payer" => Some(node_for_step(1, journal(world).transfer_number)),
    /// The bank that the newest transfer gives money to.
    selector "payee" => Some(node_for_step(2, journal(world).transfer_number)),

    /// The transfers that have completed.
    metric count "transfers carried out" => spec.committed_transfers,
    /// The transfers that were undone.
    metric count "transfers taken back" => spec.undone_transfers,
    /// The attempts to undo a step that have failed.
    metric count "undos that failed" => spec.failed_undos,

    /// The balance on this bank's disk.
    fact count "balance"(bank: NodeId) => record(world, bank).balance,
    /// The money that has been spent from both accounts.
    fact count "spent" => record(world, ANNAS_BANK).total_spent + record(world, BENS_BANK).total_spent,
    /// The services whose step of the newest transfer is done, but not confirmed.
    fact nodes "done-steps" => services_in(StepState::Done, world),
    /// The services whose step of the newest transfer is undone.
    fact nodes "undone-steps" => services_in(StepState::Undone, world),
    /// The services that have refused their step of the newest transfer.
    fact nodes "refused-steps" => services_in(StepState::Refused, world),
    /// The services that have executed their step of the newest transfer, even if they have undone it since.
    fact nodes "executed-steps" => world.roster().all('s').iter().copied().filter(|it| {
        spec.last_executed_transfer[usize::from(it.number()) - 1] == journal(world).transfer_number
    }),
    /// An undo that fails is tried again.
    fact flag "retries-undo" => !world.config().exhibits_flaw(Flaw::GivesUpUndoing),
    /// The steps of the newest transfer are being confirmed.
    fact flag "confirming" => journal(world).phase == TransferPhase::Confirming,
    /// The services trigger each other's steps.
    fact flag "choreography" => world.config().is_choreography(),
}

/// Returns the services whose disks have this state for the newest transfer.
fn services_in(state: StepState, world: &World<Node>) -> impl Iterator<Item = NodeId> {
    world.roster().all('s').iter().copied().filter(move |service| {
        let record = record(world, *service);
        (record.transfer_number, record.state) == (journal(world).transfer_number, state)
    })
}
