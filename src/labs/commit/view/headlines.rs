//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::view::DeliveryOutcome;
use faultline_sim::{Claim, NodeId, RequestLog, World, claim};

use crate::protocol::bank::{State, payer};
use crate::protocol::config::Guess;
use crate::protocol::coordinator::Phase;
use crate::protocol::message::{BANKS, COORDINATOR, Decision, Kind};
use crate::protocol::node::Node;
use crate::spec::history::{Source, Transfer};
use crate::spec::state::{accounts, coordinator, total_money};
use crate::spec::{CommitSpec, is_stopped};

pub fn claims(spec: &CommitSpec, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
    let transfer = spec.history.latest();
    let progress = progress(&transfer, world).filter(|_| !requests.service().failed);

    // A later fault would be mistaken for the reason why the transfer ended as it did.
    let is_news =
        !world.ledger().faults().any(|it| it.present && it.introduced().time > spec.decided_at);
    let claims = [
        progress,
        ending(&transfer, world).filter(|_| is_news && !spec.is_abort_outdated(world)),
        BANKS.iter().all(|it| is_stopped(world, *it)).then(|| claim!(banks_stopped)),
        damage(spec),
        doubt(spec, world),
        wrong_guess(&transfer, world),
    ];

    claims.into_iter().flatten().collect()
}

fn progress(transfer: &Transfer, world: &World<Node>) -> Option<Claim> {
    let phase = coordinator(world).filter(|_| !is_stopped(world, COORDINATOR))?.phase;
    let states = accounts(world).map(|it| it.state.outcome());
    Some(match phase {
        Phase::Idle if transfer.number == 0 => claim!(ready),
        _ if transfer.lacks_funds && transfer.has(Decision::Abort) => {
            claim!(overdrawn, bank = BANKS[payer(transfer.number)])
        }
        _ if transfer.outcomes() == states && states == [Some(Decision::Commit); 2] => {
            claim!(committed)
        }
        Phase::Voting => claim!(voting),
        Phase::Announcing(Kind::Precommit, _) => claim!(precommitting),
        Phase::Announcing(Kind::Decided(Decision::Commit), _) => claim!(committing),
        _ => return None,
    })
}

/// Describes a transfer that has ended in an unusual way, but without damage.
fn ending(transfer: &Transfer, world: &World<Node>) -> Option<Claim> {
    if transfer.is_contradictory() || transfer.lacks_funds {
        return None;
    }

    let is_over = accounts(world).iter().all(|it| !it.is_locked());
    let with = |source| transfer.bank_with(source).filter(|_| is_over).map(|it| BANKS[it]);
    let objector = transfer.parts.iter().position(|it| it.vote == Some(Kind::No));
    Some(match (with(Source::Timeout), with(Source::OtherBank), objector) {
        (Some(_), ..) => claim!(
            decided_alone,
            banks = banks_where(|it| transfer.parts[it].source == Source::Timeout)
        ),
        (_, Some(bank), _) => claim!(learned, bank),
        _ if !transfer.has(Decision::Abort) => return None,
        (.., Some(bank)) if transfer.decision.is_none() || transfer.is_vetoed => {
            claim!(voted_no, bank = BANKS[bank])
        }
        _ if transfer.decision.is_some()
            && transfer.bank_with(Source::Timeout).is_none()
            && !is_stopped(world, COORDINATOR) =>
        {
            if transfer.is_abandoned {
                claim!(aborted_after_crash)
            } else if let Some(bank) = objector
                && transfer.is_vote_failed
            {
                claim!(veto_unheard, bank = BANKS[bank])
            } else {
                return transfer.is_vote_failed.then(|| claim!(aborted));
            }
        }
        _ => return None,
    })
}

fn damage(spec: &CommitSpec) -> Option<Claim> {
    let split = spec.history.last_split?;
    let index = usize::from(split.parts[1].outcome == Some(Decision::Commit));
    let committer = BANKS[index];
    let other = BANKS[1 - index];

    let amount = spec.history.surplus.abs();
    match spec.history.surplus {
        0 => None,
        1.. => Some(claim!(money_created, committer, other, amount)),
        _ => Some(claim!(money_lost, committer, other, amount)),
    }
}

fn doubt(spec: &CommitSpec, world: &World<Node>) -> Option<Claim> {
    let banks = spec.banks_in_doubt(world);
    let must_wait = banks.len() == 2
        && have_one_transfer(world)
        && never_decides_alone(world)
        && !is_decision_travelling(world);
    let can_be_told =
        |bank: &NodeId| !is_stopped(world, *bank) && !world.is_cut(COORDINATOR, *bank);
    // If the decision was sent, another fault has kept it from the bank.
    let was_sent = (0..2)
        .zip(accounts(world))
        .any(|(index, it)| it.is_locked() && spec.history.get(it.transfer).parts[index].is_told);
    if banks.iter().all(|it| is_stopped(world, *it)) {
        return None;
    }

    let is_coordinator_stopped = is_stopped(world, COORDINATOR);
    if must_wait && is_coordinator_stopped && BANKS.iter().all(can_be_told) {
        Some(claim!(blocked, total = total_money(world)))
    } else if (must_wait || banks.len() == 1) && is_coordinator_stopped && !was_sent {
        Some(claim!(left_in_doubt, banks))
    } else if must_wait && BANKS.iter().all(|it| world.is_cut(COORDINATOR, *it)) {
        Some(claim!(blocked_by_cut))
    } else if spec.history.latest().is_abandoned && banks.iter().any(can_be_told) {
        // The crash explains these locks, and no present fault does.
        None
    } else {
        Some(claim!(in_doubt, banks))
    }
}

fn wrong_guess(transfer: &Transfer, world: &World<Node>) -> Option<Claim> {
    let decision = transfer.decision?;
    if transfer.is_split() {
        return None;
    }

    let banks = banks_where(|index| {
        let account = accounts(world)[index];
        account.transfer == transfer.number
            && matches!(account.state, State::Guessed(it) if it != decision)
    });
    (!banks.is_empty()).then(|| claim!(wrong_guess, banks))
}

pub fn have_one_transfer(world: &World<Node>) -> bool {
    let [first, second] = accounts(world);
    first.transfer == second.transfer
}

pub fn never_decides_alone(world: &World<Node>) -> bool {
    !world.config().has_three_phases && world.config().guess == Guess::Never
}

pub fn is_decision_travelling(world: &World<Node>) -> bool {
    world.flights().any(|(flight, msg)| {
        matches!(msg.kind, Kind::Decided(_))
            && matches!(flight.fate, DeliveryOutcome::Travelling | DeliveryOutcome::Waiting)
    })
}

pub fn banks_where(test: impl Fn(usize) -> bool) -> Vec<NodeId> {
    (0..2).filter(|it| test(*it)).map(|it| BANKS[it]).collect()
}
