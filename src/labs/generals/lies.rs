//! Exhaustive search for a lie that works. It computes one battle for each combination of lies, with the same logic as
//! the networked generals and with messages delivered in order.

use std::collections::VecDeque;

use faultline_sim::NodeId;

use super::battle::{
    BattleSettings, BattleState, COMMANDER, GENERALS_MAX, Lie, Lies, Order, ReceiveResult,
    RelayPath,
};
use super::variants::Flaw;

/// Maximum number of battles in one search. Two liars among seven generals need 1,024.
pub const BATTLES_MAX: u64 = 5_000;

/// The lies of every general, by index.
pub type AllLies = [Lies; GENERALS_MAX];

/// The result of trying every lie.
#[derive(Clone, Debug, PartialEq)]
pub struct SearchResult {
    /// Settings of the battles.
    pub plan: BattleSettings,
    pub liars: Vec<NodeId>,
    /// Whether each battle was lost, in search order. Empty if the search exceeds [`BATTLES_MAX`].
    pub battles_lost: Vec<bool>,
    /// Number of battles that the search needs.
    pub battles: u64,
    /// The first combination of lies that works, with the commander's order.
    pub first_successful_lie: Option<(Order, AllLies)>,
}

/// Returns the loyal generals who decided wrongly. The right decision is the commander's if the commander is loyal, and
/// otherwise that of the majority.
pub fn misled_generals(loyal: &[(NodeId, Order)]) -> Vec<NodeId> {
    let those =
        |order| loyal.iter().filter(move |(_, decision)| *decision == order).map(|(it, _)| *it);
    let (attack, retreat) = (those(Order::Attack), those(Order::Retreat));
    let should = match loyal.iter().find(|(general, _)| *general == COMMANDER) {
        Some((_, order)) => *order,
        None if retreat.count() > attack.count() => Order::Retreat,
        None => Order::Attack,
    };
    those(should.opposite()).collect()
}

/// Returns each general's decision when no message is lost.
pub fn simulate_battle(
    plan: BattleSettings,
    order: Order,
    lies: &AllLies,
    flaw: Option<Flaw>,
) -> Vec<(NodeId, Order)> {
    let index_of = |general: NodeId| usize::from(general.number()) - 1;
    let mut councils: Vec<BattleState> =
        plan.participants().map(|me| BattleState::new(me, plan)).collect();
    councils[0].received.insert(RelayPath::default(), order);
    let mut queue = VecDeque::from([(COMMANDER, RelayPath::default())]);
    while let Some((speaker, path)) = queue.pop_front() {
        for (to, statement) in
            councils[index_of(speaker)].relay_statements(path, lies[index_of(speaker)])
        {
            let (Some(statement), path) = (statement, path.with_speaker(speaker)) else { continue };
            if councils[index_of(to)].receive(path, statement, flaw) == ReceiveResult::New {
                queue.push_back((to, path));
            }
        }
    }
    councils.iter().map(|council| (council.me, council.decide(flaw))).collect()
}

/// Computes a battle for every combination of lies by `liars`. A liar always tells a given general the same thing.
pub fn try_every_lie(plan: BattleSettings, liars: Vec<NodeId>, flaw: Option<Flaw>) -> SearchResult {
    let is_loyal = |general: &NodeId| !liars.contains(general);
    // Messages between traitors have no effect, unless they carry the commander's signature.
    let hears = |liar: NodeId, to: NodeId| {
        to != COMMANDER && to != liar && (is_loyal(&to) || plan.signed && liar == COMMANDER)
    };
    let pairs: Vec<(NodeId, NodeId)> = liars
        .iter()
        .flat_map(|liar| plan.participants().filter(|to| hears(*liar, *to)).map(|to| (*liar, to)))
        .collect();
    let (attack, retreat) = (Lie::Order(Order::Attack), Lie::Order(Order::Retreat));
    // Without signatures, silence equals "retreat". With signatures, a changed order is rejected and equals silence,
    // so a lieutenant can relay both orders of a lying commander, one, or none.
    let choices = |liar: NodeId| match (plan.signed, liar == COMMANDER) {
        (false, _) => vec![Some(attack), Some(retreat)],
        (true, true) => vec![Some(attack), Some(retreat), Some(Lie::Nothing)],
        (true, false) => vec![Some(attack), Some(retreat), Some(Lie::Nothing), None],
    };
    // A lying commander's original order is irrelevant.
    let orders = match is_loyal(&COMMANDER) {
        true => vec![Order::Attack, Order::Retreat],
        false => vec![Order::Attack],
    };
    let counts = pairs.iter().map(|(liar, _)| choices(*liar).len() as u64);
    let lies = counts.fold(1_u64, u64::saturating_mul);
    let battles = lies.saturating_mul(orders.len() as u64);
    let mut tried = SearchResult {
        plan,
        liars: liars.clone(),
        battles_lost: Vec::new(),
        battles,
        first_successful_lie: None,
    };
    if battles > BATTLES_MAX {
        return tried;
    }
    for order in orders {
        for mut number in 0..lies {
            let mut all = AllLies::default();
            for (liar, to) in &pairs {
                let choices = choices(*liar);
                let count = choices.len() as u64;
                all[usize::from(liar.number()) - 1].set(*to, choices[(number % count) as usize]);
                number /= count;
            }
            let mut decided = simulate_battle(plan, order, &all, flaw);
            decided.retain(|(general, _)| is_loyal(general));
            let is_lost = !misled_generals(&decided).is_empty();
            tried.battles_lost.push(is_lost);
            if is_lost && tried.first_successful_lie.is_none() {
                tried.first_successful_lie = Some((order, all));
            }
        }
    }
    tried
}
