//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::view::DeliveryOutcome;
use faultline_sim::{Claim, Condition, NodeId, RequestLog, World, claim};

use super::{DEBIT, account_owner, has_refusal_fault, step_state};
use crate::protocol::coordinator::{Journal, TransferPhase};
use crate::protocol::message::{COORDINATOR, STEP_COUNT, TRANSFER_AMOUNT, node_for_step};
use crate::protocol::node::Node;
use crate::protocol::step::StepState;
use crate::protocol::variants::Flaw;
use crate::spec::{SagaSpec, journal, missing_money, record};

pub fn claim(spec: &SagaSpec, world: &World<Node>, requests: &RequestLog) -> Option<Claim> {
    let journal = journal(world);
    let amount = missing_money(world);
    let in_transit = amount > 0 && spec.lost_money == 0 && !journal.phase.is_finished();
    match world.condition(COORDINATOR)? {
        // Once the credit is requested, the crash is not what keeps the money from arriving.
        Condition::Down if journal.step_index > DEBIT => return None,
        Condition::Down if journal.phase == TransferPhase::Undoing => return None,
        Condition::Down => return in_transit.then(|| claim!(crashed_in_the_middle, amount)),
        Condition::Paused => return None,
        Condition::Up => {}
    }

    let [payer, payee] = [1, 2].map(|step| node_for_step(step, journal.transfer_number));
    let is_calm = requests.damage().is_none() && world.ledger().faults().all(|it| !it.present);
    let has_executed = |bank: NodeId| {
        spec.last_executed_transfer[usize::from(bank.number()) - 1] == journal.transfer_number
    };
    let is_refused = |step| step_state(world, journal, step) == StepState::Refused;
    let is_started = |step| step_state(world, journal, step) != StepState::NotRequested;

    let asked = node_for_step(journal.step_index, journal.transfer_number);
    match journal.phase {
        TransferPhase::Undone
            if amount == TRANSFER_AMOUNT as i64
                && is_refused(2)
                && step_state(world, journal, 1) == StepState::Done =>
        {
            Some(claim!(refund_abandoned, payee))
        }
        phase if phase.is_finished() && amount > 0 => Some(claim!(money_lost, amount)),
        phase if phase.is_finished() && amount < 0 => Some(claim!(money_created, amount = -amount)),
        TransferPhase::Undone if spec.last_undone_transfer != Some(journal.transfer_number) => {
            is_calm.then(|| claim!(ready))
        }
        TransferPhase::Undone if !has_executed(payer) => {
            (!has_executed(payee)).then(|| claim!(failed_unpaid))
        }
        TransferPhase::Undone => (step_state(world, journal, 1) == StepState::Undone).then(|| {
            let owner = account_owner(payer);
            match (0..STEP_COUNT).find(|step| is_refused(*step)) {
                Some(step) => {
                    let service = node_for_step(step, journal.transfer_number);
                    claim!(refused_and_refunded, service, owner)
                }
                None => claim!(refunded, owner),
            }
        }),
        TransferPhase::Committed => is_calm.then(|| claim!(completed, payer, payee)),
        TransferPhase::Confirming if is_blocked(world) => Some(match world.condition(asked)? {
            Condition::Up => claim!(confirmation_cut),
            _ => claim!(confirmation_blocked, service = asked),
        }),
        // The general headlines would name the fault that made the undo necessary.
        TransferPhase::Undoing
            if is_blocked(world) && (journal.step_index + 1..STEP_COUNT).any(is_started) =>
        {
            let reaches_others = world.roster().all('s').iter().any(|it| is_reachable(world, *it));
            reaches_others.then(|| claim!(undo_blocked, service = asked))
        }
        TransferPhase::Undoing if journal.step_index == 0 && !has_executed(asked) => None,
        TransferPhase::Undoing => undo_claim(spec, world, journal, Some(journal.step_index)),
        TransferPhase::AwaitingOutcome if (0..STEP_COUNT).any(is_refused) => {
            let is_done = |step: &usize| step_state(world, journal, *step) == StepState::Done;
            undo_claim(spec, world, journal, (0..STEP_COUNT).rfind(is_done))
        }
        TransferPhase::Executing if is_refused(journal.step_index) && !is_blocked(world) => {
            Some(claim!(refused, service = asked))
        }
        TransferPhase::Executing | TransferPhase::Confirming | TransferPhase::AwaitingOutcome => {
            if in_transit {
                Some(claim!(in_transit, amount))
            } else {
                is_calm.then(|| claim!(transferring, payer, payee))
            }
        }
    }
}

/// Announces a refusal, if nothing holds the transfer up.
pub fn coming_refusal(world: &World<Node>, requests: &RequestLog) -> Option<Claim> {
    let services = world.roster().all('s');
    let service = *services.iter().find(|it| has_refusal_fault(world, **it, false))?;
    (services.iter().all(|it| is_reachable(world, *it))
        && !requests.service().failed
        && requests.waiting(world.now()) == 0)
        .then(|| claim!(will_refuse, service))
}

/// Describes a compensation that has got as far as `step`. If it is held up by a crash or a cut link, the general
/// headlines say so instead.
fn undo_claim(
    spec: &SagaSpec,
    world: &World<Node>,
    journal: Journal,
    step: Option<usize>,
) -> Option<Claim> {
    let service = node_for_step(step.unwrap_or(0), journal.transfer_number);
    let is_connected = |one, other| world.reaches(one, other) && world.reaches(other, one);
    let is_connected_to_all = |one: NodeId| {
        world.roster().ids().iter().all(|other| one == *other || is_connected(one, *other))
    };

    let can_continue = if world.config().is_choreography() {
        is_connected_to_all(service)
    } else {
        is_connected(COORDINATOR, service)
    };

    let is_done = step.is_some_and(|step| step_state(world, journal, step) == StepState::Done);
    let is_spent = step == Some(2) && record(world, service).balance < TRANSFER_AMOUNT;
    let has_failed = spec.last_failed_undo == Some((service, journal.transfer_number));
    if !can_continue {
        None
    } else if !(is_done && has_failed && (is_spent || has_refusal_fault(world, service, true))) {
        Some(claim!(undoing, service))
    } else if world.config().exhibits_flaw(Flaw::GivesUpUndoing) {
        Some(claim!(undo_abandoned, service))
    } else {
        Some(claim!(undo_fails, service))
    }
}

/// Returns whether the transfer service cannot get an answer to its current request.
pub fn is_blocked(world: &World<Node>) -> bool {
    let Journal { transfer_number, step_index, .. } = journal(world);
    let asked = node_for_step(step_index, transfer_number);
    let has_answered = world.condition(COORDINATOR) == Some(Condition::Up)
        && world.flights().any(|(it, _)| {
            (it.from, it.to, it.fate) == (asked, COORDINATOR, DeliveryOutcome::Travelling)
        });
    !has_answered && !is_reachable(world, asked)
}

fn is_reachable(world: &World<Node>, service: NodeId) -> bool {
    world.reaches(COORDINATOR, service) && world.reaches(service, COORDINATOR)
}
