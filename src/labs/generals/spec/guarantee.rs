//! Checks the generals' decisions against the guarantee proved by Lamport, Shostak and Pease.
//!
//! The injected lies do not show who is loyal, because a crash, a lost message or a wrong clock makes a loyal general
//! behave like a traitor. So loyalty is inferred from the generals' final state: general A counts as a liar if what
//! another general received from A differs from what A itself knew. If there are at most as many liars as rounds of
//! reports, and enough loyal generals, then all loyal generals must agree.

use faultline_sim::{Broken, NodeId, World, phrase};

use crate::protocol::battle::{BattleSettings, BattleState, COMMANDER, Order, RelayPath};
use crate::protocol::node::General;

/// Checks the invariants for the generals who have decided in this battle.
pub fn check_agreement_guarantee(
    world: &World<General>,
    settings: BattleSettings,
) -> Result<(), Broken> {
    if !settings.uses_signatures && settings.general_count <= 3 * settings.report_rounds {
        return Ok(());
    }

    let states = world.living().filter_map(|(_, general)| general.battle.as_ref());
    let states: Vec<&BattleState> =
        states.filter(|it| it.settings == settings && it.decision.is_some()).collect();
    let is_liar = |general: &NodeId| {
        if settings.uses_signatures {
            lied_in_signed_battle(&states, *general)
        } else {
            lied_in_oral_battle(&states, *general)
        }
    };

    let liars: Vec<NodeId> = settings.participants().filter(is_liar).collect();
    if liars.len() > usize::from(settings.report_rounds) {
        return Ok(());
    }

    let loyal = states.iter().filter(|state| !liars.contains(&state.me));
    let loyal: Vec<(NodeId, Order)> = loyal.filter_map(|it| Some((it.me, it.decision?))).collect();
    let describe = || {
        let decisions = loyal.iter().map(|(general, decision)| match decision {
            Order::Attack => phrase!("{general} decides to attack"),
            Order::Retreat => phrase!("{general} decides to retreat"),
        });
        let decisions =
            decisions.reduce(|items, item| phrase!("{items}, {item}")).unwrap_or_default();
        phrase!("{decisions}; liars: {count}", count = liars.len())
    };

    let ordered = loyal.iter().find(|(general, _)| *general == COMMANDER).map(|(_, order)| *order);
    let wrong = |than: Order| loyal.iter().any(|(_, decision)| *decision != than);
    match (ordered, loyal.first()) {
        (Some(order), _) if wrong(order) => {
            Err(Broken { invariant: "loyal-obey", why: describe() })
        }
        (None, Some((_, first))) if wrong(*first) => {
            Err(Broken { invariant: "loyal-agree", why: describe() })
        }
        (_, _) => Ok(()),
    }
}

fn battle_state_of<'a>(states: &[&'a BattleState], general: NodeId) -> Option<&'a BattleState> {
    states.iter().copied().find(|state| state.me == general)
}

/// Returns the orders, with their paths, that this general had to relay to `other`.
fn orders_to_relay(
    state: &BattleState,
    other: NodeId,
) -> impl Iterator<Item = (RelayPath, Order)> + '_ {
    let paths = state.received_orders.iter().map(|(path, order)| (*path, *order));
    paths.filter(move |(path, _)| state.relay_targets(*path).any(|it| it == other))
}

/// Returns whether `general` lied in a battle without signatures, that is, whether any order that it relayed differs
/// from the order that it had received. On both sides of this comparison, a missing message counts as "retreat".
fn lied_in_oral_battle(states: &[&BattleState], general: NodeId) -> bool {
    let Some(own) = battle_state_of(states, general) else { return true };
    states.iter().filter(|state| state.me != general).any(|other| {
        let withheld = orders_to_relay(own, other.me)
            .any(|(path, order)| other.received_order(path.with_speaker(general)) != order);
        let fabricated = other.received_orders.iter().any(|(path, order)| {
            path.split_last().is_some_and(|(last, before)| {
                last == general && own.received_order(before) != *order
            })
        });
        withheld || fabricated
    })
}

/// Returns whether `general` lied in a battle with signatures. Only the set of known orders matters, not their paths.
fn lied_in_signed_battle(states: &[&BattleState], general: NodeId) -> bool {
    let Some(own) = battle_state_of(states, general) else { return true };
    let ordered = own.received_order(RelayPath::default());
    states.iter().filter(|state| state.me != general).any(|other| {
        let withheld = orders_to_relay(own, other.me)
            .any(|(_, order)| !other.distinct_orders().contains(&order));
        let fabricated = other.received_orders.iter().any(|(path, order)| {
            let mut speakers = path.speakers();
            let is_first = speakers.next() == Some(general);

            // Blame the commander for a conflicting order only if the order came directly from the commander, or
            // through a general whose state is unavailable.
            let witness = speakers.next().unwrap_or(other.me);
            let is_told = path.length() == 1 || battle_state_of(states, witness).is_none();
            let is_two_faced = is_first && is_told && *order != ordered;
            let is_forgetful =
                path.speakers().any(|it| it == general) && !own.distinct_orders().contains(order);
            is_two_faced || is_forgetful && !is_first
        });
        withheld || fabricated
    })
}
