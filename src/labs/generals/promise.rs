//! What Lamport, Shostak and Pease promise, held against what the generals have heard and decided.
//!
//! Who keeps to the rules cannot be read from what was set: a crash, a lost message or a wrong clock makes a loyal
//! general behave like a traitor. So it is read from what the generals know at the end: whoever was heard to say
//! anything else than what it knew itself counts as a liar. If there are no more liars than rounds of reports, and
//! enough others, then all others must agree.

use faultline_sim::{Broken, NodeId, World};

use super::council::{COMMANDER, Council, Order, Plan, Way};
use super::node::General;

/// Looks at those who have decided in this battle.
pub fn check(world: &World<General>, plan: Plan) -> Result<(), Broken> {
    if !plan.signed && plan.generals <= 3 * plan.reports {
        return Ok(());
    }
    let councils = world.living().filter_map(|(_, general)| general.council.as_ref());
    let councils: Vec<&Council> =
        councils.filter(|it| it.plan == plan && it.does.is_some()).collect();
    let is_liar = |general: &NodeId| match plan.signed {
        false => lies(&councils, *general),
        true => lies_though_signed(&councils, *general),
    };
    let liars: Vec<NodeId> = plan.all().filter(is_liar).collect();
    if liars.len() > usize::from(plan.reports) {
        return Ok(());
    }
    let loyal = councils.iter().filter(|council| !liars.contains(&council.me));
    let loyal: Vec<(NodeId, Order)> = loyal.filter_map(|it| Some((it.me, it.does?))).collect();
    let words = || {
        let does =
            loyal.iter().map(|(general, does)| format!("{general} decides to {}", does.word()));
        format!("{}; liars: {}", does.collect::<Vec<_>>().join(", "), liars.len())
    };
    let ordered = loyal.iter().find(|(general, _)| *general == COMMANDER).map(|(_, order)| *order);
    let wrong = |than: Order| loyal.iter().any(|(_, does)| *does != than);
    match (ordered, loyal.first()) {
        (Some(order), _) if wrong(order) => Err(Broken { invariant: "loyal-obey", why: words() }),
        (None, Some((_, first))) if wrong(*first) => {
            Err(Broken { invariant: "loyal-agree", why: words() })
        }
        (_, _) => Ok(()),
    }
}

fn of<'a>(councils: &[&'a Council], general: NodeId) -> Option<&'a Council> {
    councils.iter().copied().find(|council| council.me == general)
}

/// The ways that lead to a general who could pass them on to another one.
fn told(council: &Council, other: NodeId) -> impl Iterator<Item = (Way, Order)> + '_ {
    let ways = council.heard.iter().map(|(way, order)| (*way, *order));
    ways.filter(move |(way, _)| council.others(*way).any(|it| it == other))
}

/// Whether somebody has heard from this general what it did not know. Silence counts as "retreat" for both.
fn lies(councils: &[&Council], general: NodeId) -> bool {
    let Some(own) = of(councils, general) else { return true };
    councils.iter().filter(|council| council.me != general).any(|other| {
        let hid = told(own, other.me).any(|(way, order)| other.heard(way.by(general)) != order);
        let made_up = other.heard.iter().any(|(way, order)| {
            way.last().is_some_and(|(last, before)| last == general && own.heard(before) != *order)
        });
        hid || made_up
    })
}

/// With signatures it counts which orders a general knows, not by which ways.
fn lies_though_signed(councils: &[&Council], general: NodeId) -> bool {
    let Some(own) = of(councils, general) else { return true };
    let ordered = own.heard(Way::default());
    councils.iter().filter(|council| council.me != general).any(|other| {
        let hid = told(own, other.me).any(|(_, order)| !other.orders().contains(&order));
        let made_up = other.heard.iter().any(|(way, order)| {
            let mut speakers = way.speakers();
            let is_first = speakers.next() == Some(general);
            // Of what the commander has said to somebody who cannot be asked, nobody else can be the source.
            let witness = speakers.next().unwrap_or(other.me);
            let is_told = way.length() == 1 || of(councils, witness).is_none();
            let is_two_faced = is_first && is_told && *order != ordered;
            let is_forgetful =
                way.speakers().any(|it| it == general) && !own.orders().contains(order);
            is_two_faced || is_forgetful && !is_first
        });
        hid || made_up
    })
}
