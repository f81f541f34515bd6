//! Exhaustive search for a lie that works. It computes one battle for each combination of lies, with the same logic as
//! the networked generals and with messages delivered in order.

use std::collections::VecDeque;

use faultline_sim::NodeId;

use super::battle::{
    BattleSettings, BattleState, COMMANDER, GENERALS_MAX, Lie, LieTable, Order, ReceiveResult,
    RelayPath,
};
use super::variants::Flaw;

/// Maximum number of battles in one search. Two liars among seven generals need 1,024.
pub const MAX_BATTLES_PER_SEARCH: u64 = 5_000;

/// The lies of every general, indexed by the general's number minus one.
pub type LiesByGeneral = [LieTable; GENERALS_MAX];

/// The result of trying every lie.
#[derive(Clone, Debug, PartialEq)]
pub struct LieSearchResult {
    /// Settings of the battles.
    pub settings: BattleSettings,
    pub liars: Vec<NodeId>,
    /// For each simulated battle, in search order, whether a loyal general was misled. Empty if the search would need
    /// more than [`MAX_BATTLES_PER_SEARCH`] battles.
    pub battles_lost: Vec<bool>,
    /// Number of battles that the search needs.
    pub battle_count: u64,
    /// The first combination of lies that misleads a loyal general, with the commander's order in that battle.
    pub first_successful_lie: Option<(Order, LiesByGeneral)>,
}

impl LieSearchResult {
    /// Returns whether at least two generals were loyal. Otherwise no battle can be lost.
    pub fn can_split(&self) -> bool {
        self.settings.participants().filter(|it| !self.liars.contains(it)).count() > 1
    }
}

/// Returns the loyal generals who decided wrongly. If the commander is loyal, the right decision is the commander's
/// order. Otherwise it is the decision of the majority of the loyal generals.
pub fn misled_generals(loyal: &[(NodeId, Order)]) -> Vec<NodeId> {
    let those =
        |order| loyal.iter().filter(move |(_, decision)| *decision == order).map(|(it, _)| *it);
    let attack = those(Order::Attack);
    let retreat = those(Order::Retreat);
    let correct_order = match loyal.iter().find(|(general, _)| *general == COMMANDER) {
        Some((_, order)) => *order,
        None if retreat.count() > attack.count() => Order::Retreat,
        None => Order::Attack,
    };
    those(correct_order.opposite()).collect()
}

/// Returns each general's decision when no message is lost.
pub fn simulate_battle(
    settings: BattleSettings,
    order: Order,
    lies: &LiesByGeneral,
    flaw: Option<Flaw>,
) -> Vec<(NodeId, Order)> {
    let index_of = |general: NodeId| usize::from(general.number()) - 1;
    let mut states: Vec<BattleState> =
        settings.participants().map(|me| BattleState::new(me, settings)).collect();
    states[0].received_orders.insert(RelayPath::default(), order);

    let mut queue = VecDeque::from([(COMMANDER, RelayPath::default())]);
    while let Some((speaker, path)) = queue.pop_front() {
        for (to, statement) in
            states[index_of(speaker)].relay_statements(path, lies[index_of(speaker)])
        {
            let (Some(statement), path) = (statement, path.with_speaker(speaker)) else { continue };
            if states[index_of(to)].receive(path, statement, flaw) == ReceiveResult::New {
                queue.push_back((to, path));
            }
        }
    }

    states.iter().map(|state| (state.me, state.decide(flaw))).collect()
}

/// Computes a battle for every combination of lies by `liars`. A liar always tells a given general the same thing.
pub fn try_every_lie(
    settings: BattleSettings,
    liars: Vec<NodeId>,
    flaw: Option<Flaw>,
) -> LieSearchResult {
    let is_loyal = |general: &NodeId| !liars.contains(general);
    // Messages between traitors have no effect, unless they carry the commander's signature.
    let hears = |liar: NodeId, to: NodeId| {
        to != COMMANDER
            && to != liar
            && (is_loyal(&to) || settings.uses_signatures && liar == COMMANDER)
    };

    let pairs: Vec<(NodeId, NodeId)> = liars
        .iter()
        .flat_map(|liar| {
            settings.participants().filter(|to| hears(*liar, *to)).map(|to| (*liar, to))
        })
        .collect();

    let attack = Lie::Order(Order::Attack);
    let retreat = Lie::Order(Order::Retreat);
    // Without signatures, silence equals "retreat". With signatures, a changed order is rejected, which has the same
    // effect as silence. If a lying commander has signed both orders, a lieutenant can therefore relay both orders,
    // only one of them, or neither.
    let choices = |liar: NodeId| match (settings.uses_signatures, liar == COMMANDER) {
        (false, _) => vec![Some(attack), Some(retreat)],
        (true, true) => vec![Some(attack), Some(retreat), Some(Lie::Silence)],
        (true, false) => vec![Some(attack), Some(retreat), Some(Lie::Silence), None],
    };

    // A lying commander's original order is irrelevant.
    let orders = if is_loyal(&COMMANDER) {
        vec![Order::Attack, Order::Retreat]
    } else {
        vec![Order::Attack]
    };

    let counts = pairs.iter().map(|(liar, _)| choices(*liar).len() as u64);
    let lies = counts.fold(1_u64, u64::saturating_mul);
    let battles = lies.saturating_mul(orders.len() as u64);
    let mut result = LieSearchResult {
        settings,
        liars: liars.clone(),
        battles_lost: Vec::new(),
        battle_count: battles,
        first_successful_lie: None,
    };

    if battles > MAX_BATTLES_PER_SEARCH {
        return result;
    }

    for order in orders {
        for mut number in 0..lies {
            let mut all = LiesByGeneral::default();
            for (liar, to) in &pairs {
                let choices = choices(*liar);
                let count = choices.len() as u64;
                all[usize::from(liar.number()) - 1].set(*to, choices[(number % count) as usize]);
                number /= count;
            }

            let mut decided = simulate_battle(settings, order, &all, flaw);
            decided.retain(|(general, _)| is_loyal(general));
            let is_lost = !misled_generals(&decided).is_empty();
            result.battles_lost.push(is_lost);
            if is_lost && result.first_successful_lie.is_none() {
                result.first_successful_lie = Some((order, all));
            }
        }
    }
    result
}
