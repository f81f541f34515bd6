//! "All lies tried": a battle for each thing that the traitors could say, played by the same generals as on the
//! network, with messages that arrive in the order in which they are sent.

use std::collections::VecDeque;

use faultline_sim::NodeId;

use super::council::{COMMANDER, Council, GENERALS_MAX, Lie, Lies, News, Order, Plan, Way};
use super::variants::Flaw;

/// At most so many battles are played for one question. Two liars among seven need 1,024.
pub const BATTLES_MAX: u64 = 5_000;

/// What each general says, by its place.
pub type AllLies = [Lies; GENERALS_MAX];

/// What has come of every lie.
#[derive(Clone, Debug, PartialEq)]
pub struct Tried {
    /// The rules, and who has lied.
    pub plan: Plan,
    pub liars: Vec<NodeId>,
    /// Whether each battle was lost, in the order in which they were played. Empty if there are too many.
    pub lost: Vec<bool>,
    /// How many there are.
    pub battles: u64,
    /// The first lie that works, with the order that the commander gives.
    pub works: Option<(Order, AllLies)>,
}

/// Those who do something else than they should. All loyal generals should do what a loyal commander does; if he is
/// none of them, what most do.
pub fn astray(loyal: &[(NodeId, Order)]) -> Vec<NodeId> {
    let those = |order| loyal.iter().filter(move |(_, does)| *does == order).map(|(it, _)| *it);
    let (attack, retreat) = (those(Order::Attack), those(Order::Retreat));
    let should = match loyal.iter().find(|(general, _)| *general == COMMANDER) {
        Some((_, order)) => *order,
        None if retreat.count() > attack.count() => Order::Retreat,
        None => Order::Attack,
    };
    those(should.opposite()).collect()
}

/// What each general decides, if each message arrives.
pub fn play(plan: Plan, order: Order, lies: &AllLies, flaw: Option<Flaw>) -> Vec<(NodeId, Order)> {
    let place = |general: NodeId| usize::from(general.number()) - 1;
    let mut councils: Vec<Council> = plan.all().map(|me| Council::new(me, plan)).collect();
    councils[0].heard.insert(Way::default(), order);
    let mut news = VecDeque::from([(COMMANDER, Way::default())]);
    while let Some((speaker, way)) = news.pop_front() {
        for (to, said) in councils[place(speaker)].report(way, lies[place(speaker)]) {
            let (Some(said), way) = (said, way.by(speaker)) else { continue };
            if councils[place(to)].hear(way, said, flaw) == News::Report {
                news.push_back((to, way));
            }
        }
    }
    councils.iter().map(|council| (council.me, council.decide(flaw))).collect()
}

/// Everything that these generals could tell the others: each of them always the same thing to the same general.
pub fn try_every_lie(plan: Plan, liars: Vec<NodeId>, flaw: Option<Flaw>) -> Tried {
    let is_loyal = |general: &NodeId| !liars.contains(general);
    // What traitors tell each other changes nothing, unless they need a signature.
    let hears = |liar: NodeId, to: NodeId| {
        to != COMMANDER && to != liar && (is_loyal(&to) || plan.signed && liar == COMMANDER)
    };
    let pairs: Vec<(NodeId, NodeId)> = liars
        .iter()
        .flat_map(|liar| plan.all().filter(|to| hears(*liar, *to)).map(|to| (*liar, to)))
        .collect();
    let (attack, retreat) = (Lie::Order(Order::Attack), Lie::Order(Order::Retreat));
    // Silence counts as "retreat", unless there are signatures. With them, to change an order is to keep silent, so a
    // lieutenant can pass on both orders of a lying commander, one, or none.
    let choices = |liar: NodeId| match (plan.signed, liar == COMMANDER) {
        (false, _) => vec![Some(attack), Some(retreat)],
        (true, true) => vec![Some(attack), Some(retreat), Some(Lie::Nothing)],
        (true, false) => vec![Some(attack), Some(retreat), Some(Lie::Nothing), None],
    };
    // What a lying commander was to say does not matter.
    let orders = match is_loyal(&COMMANDER) {
        true => vec![Order::Attack, Order::Retreat],
        false => vec![Order::Attack],
    };
    let ways = pairs.iter().map(|(liar, _)| choices(*liar).len() as u64);
    let lies = ways.fold(1_u64, u64::saturating_mul);
    let battles = lies.saturating_mul(orders.len() as u64);
    let mut tried = Tried { plan, liars: liars.clone(), lost: Vec::new(), battles, works: None };
    if battles > BATTLES_MAX {
        return tried;
    }
    for order in orders {
        for mut number in 0..lies {
            let mut all = AllLies::default();
            for (liar, to) in &pairs {
                let choices = choices(*liar);
                let count = choices.len() as u64;
                all[usize::from(liar.number()) - 1].tell(*to, choices[(number % count) as usize]);
                number /= count;
            }
            let mut decided = play(plan, order, &all, flaw);
            decided.retain(|(general, _)| is_loyal(general));
            let is_lost = !astray(&decided).is_empty();
            tried.lost.push(is_lost);
            if is_lost && tried.works.is_none() {
                tried.works = Some((order, all));
            }
        }
    }
    tried
}
