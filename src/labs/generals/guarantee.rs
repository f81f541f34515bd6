//! Checks the generals' decisions against the guarantee proved by Lamport, Shostak and Pease.
//!
//! The injected lies do not show who is loyal, because a crash, a lost message or a wrong clock makes a loyal general
//! behave like a traitor. So loyalty is inferred from the generals' final state: a general counts as a liar if another
//! one heard something from it that differs from what it knew. If there are at most as many liars as rounds of reports,
//! and enough loyal generals, then all loyal generals must agree.

use faultline_sim::{Broken, NodeId, World};

use super::battle::{BattleSettings, BattleState, COMMANDER, Order, RelayPath};
use super::node::General;

/// Checks the invariants for the generals who have decided in this battle.
pub fn check(world: &World<General>, plan: BattleSettings) -> Result<(), Broken> {
    if !plan.signed && plan.generals <= 3 * plan.report_rounds {
        return Ok(());
    }
    let councils = world.living().filter_map(|(_, general)| general.battle.as_ref());
    let councils: Vec<&BattleState> =
        councils.filter(|it| it.settings == plan && it.decision.is_some()).collect();
    let is_liar = |general: &NodeId| match plan.signed {
        false => lied_in_oral_battle(&councils, *general),
        true => lied_in_signed_battle(&councils, *general),
    };
    let liars: Vec<NodeId> = plan.participants().filter(is_liar).collect();
    if liars.len() > usize::from(plan.report_rounds) {
        return Ok(());
    }
    let loyal = councils.iter().filter(|council| !liars.contains(&council.me));
    let loyal: Vec<(NodeId, Order)> = loyal.filter_map(|it| Some((it.me, it.decision?))).collect();
    let describe = || {
        let decisions = loyal
            .iter()
            .map(|(general, decision)| format!("{general} decides to {}", decision.word()));
        format!("{}; liars: {}", decisions.collect::<Vec<_>>().join(", "), liars.len())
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

fn battle_state_of<'a>(councils: &[&'a BattleState], general: NodeId) -> Option<&'a BattleState> {
    councils.iter().copied().find(|council| council.me == general)
}

/// Returns the orders, with their paths, that this general had to relay to `other`.
fn orders_to_relay(
    council: &BattleState,
    other: NodeId,
) -> impl Iterator<Item = (RelayPath, Order)> + '_ {
    let paths = council.received.iter().map(|(path, order)| (*path, *order));
    paths.filter(move |(path, _)| council.relay_targets(*path).any(|it| it == other))
}

/// Returns whether `general` lied in a battle without signatures: another general received an order from it that
/// differs from the one that `general` itself received. Silence counts as "retreat" on both sides.
fn lied_in_oral_battle(councils: &[&BattleState], general: NodeId) -> bool {
    let Some(own) = battle_state_of(councils, general) else { return true };
    councils.iter().filter(|council| council.me != general).any(|other| {
        let hid = orders_to_relay(own, other.me)
            .any(|(path, order)| other.received_order(path.with_speaker(general)) != order);
        let made_up = other.received.iter().any(|(path, order)| {
            path.split_last().is_some_and(|(last, before)| {
                last == general && own.received_order(before) != *order
            })
        });
        hid || made_up
    })
}

/// Returns whether `general` lied in a battle with signatures. Only the set of known orders matters, not their paths.
fn lied_in_signed_battle(councils: &[&BattleState], general: NodeId) -> bool {
    let Some(own) = battle_state_of(councils, general) else { return true };
    let ordered = own.received_order(RelayPath::default());
    councils.iter().filter(|council| council.me != general).any(|other| {
        let hid = orders_to_relay(own, other.me)
            .any(|(_, order)| !other.distinct_orders().contains(&order));
        let made_up = other.received.iter().any(|(path, order)| {
            let mut speakers = path.speakers();
            let is_first = speakers.next() == Some(general);
            // Blame the commander if the order came directly, or through a general whose state is unavailable.
            let witness = speakers.next().unwrap_or(other.me);
            let is_told = path.length() == 1 || battle_state_of(councils, witness).is_none();
            let is_two_faced = is_first && is_told && *order != ordered;
            let is_forgetful =
                path.speakers().any(|it| it == general) && !own.distinct_orders().contains(order);
            is_two_faced || is_forgetful && !is_first
        });
        hid || made_up
    })
}
