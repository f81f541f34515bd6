//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{NodeId, World, readings};

use super::{GeneralsSpec, live_generals};
use crate::protocol::lies::misled_generals;
use crate::protocol::node::General;
use crate::view::has_missed_battle;
use crate::view::headlines::unused_generals;

readings! {
    |spec: &GeneralsSpec, world: &World<General>|

    /// In the last battle, all loyal generals acted alike, and followed the order of a loyal commander.
    goal "together" => !spec.loyal_decisions.is_empty() && spec.misled().is_empty(),
    /// In the last battle, a loyal general made the wrong decision.
    goal "split" => !spec.misled().is_empty(),
    /// There is no traitor among the generals.
    goal "nobody-lies" => traitors(world).next().is_none(),
    /// At least two generals lie.
    goal "two-lie" => traitors(world).count() >= 2,
    /// Every lie was tried, and none misleads a loyal general. This result holds until the settings change or the lies
    /// are tried again.
    goal "no-lie-works" => has_found_lie(spec) == Some(false),
    /// Every lie was tried, and at least one misleads a loyal general.
    goal "a-lie-works" => has_found_lie(spec) == Some(true),
    /// A loyal general can prove who has lied in this battle.
    goal "unmasked" => live_generals(world).any(|it| it.lies.is_empty() && it.proven_traitor.is_some()),

    /// The lying general with the highest number.
    selector "traitor" => traitors(world).last(),
    /// A loyal general who made the wrong decision.
    selector "misled" => spec.misled().first().copied(),

    /// The battles for which the commander has given an order.
    metric count "battles" => spec.battle_count,
    /// The messages that have been sent.
    metric count "messages" => world.messages_sent(),

    /// The loyal generals whose standing decision is this order.
    fact nodes "chose"(order: &str) => spec.loyal_decisions.iter().filter(|it| it.1.as_str() == order).map(|it| it.0),
    /// The generals who have missed a battle, and still act on an earlier one.
    fact nodes "left-out" => {
        let generals = live_generals(world).map(|it| it.me);
        generals.filter(|it| spec.absentees.contains(it) || has_missed_battle(world, spec, *it))
    },
    /// A general is waiting for reports.
    fact flag "deciding" => live_generals(world).any(General::is_waiting_for_reports),
    /// A loyal general decided wrongly in the last battle, even if that general has stopped since.
    fact flag "battle-lost" => !misled_generals(&spec.last_battle).is_empty(),
    /// A participant has had a new fault since the last battle was decided.
    fact flag "later-fault" => spec.has_later_fault(world),
    /// The settings have changed since the last battle.
    fact flag "new-settings" => spec.have_settings_changed(world),
    /// A loyal general received a lie in the last battle.
    fact flag "lie-heard" => spec.was_lie_heard,
    /// The generals who take no part in battles.
    fact nodes "unused" => unused_generals(world),
    /// A general who decided wrongly after hearing both orders without signatures.
    fact nodes "heard-both-orders" => spec.conflicted_general,
    /// The liars in the latest search for lies.
    fact nodes "searched-liars" => spec.lie_search.as_ref()?.liars.clone(),
    /// The battles in the latest search for lies.
    fact count "searched-battles" => spec.lie_search.as_ref()?.battle_count,
    /// The battles that were lost in the latest search for lies.
    fact count "lost-battles" => spec.lie_search.as_ref()?.battles_lost.iter().filter(|it| **it).count(),
}

fn traitors(world: &World<General>) -> impl Iterator<Item = NodeId> {
    live_generals(world).filter(|it| !it.lies.is_empty()).map(|it| it.me)
}

/// Returns whether some lie misleads a loyal general, or `None` unless every lie was tried.
fn has_found_lie(spec: &GeneralsSpec) -> Option<bool> {
    let search = spec.lie_search.as_ref().filter(|it| !it.battles_lost.is_empty())?;
    Some(search.first_successful_lie.is_some())
}
