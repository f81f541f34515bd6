//! Headlines about a cache and the part behind it.

use faultline_sim::{Claim, Input, NodeId, Span, World, claim};

use super::path::running;
use crate::protocol::language::{Part, Policy};
use crate::protocol::{Node, Role};

/// For this long, a flush may be why a cache is cold.
const FLUSH_AGE_MAX: Span = Span::from_secs(15);

/// Returns the percentage of a running cache's keys that have a fresh entry, or `None` for any other part.
pub fn fill_percent(world: &World<Node>, part: &Part) -> Option<usize> {
    let (node, now) = running(world, part).next()?;
    let Role::Cache(cache) = &node.role else { return None };
    let (fresh, keys) = cache.occupancy(now);
    Some(fresh * 100 / keys)
}

/// Says what the bulkhead of a cache achieves, if `part` is such a cache.
pub fn bulkhead_effect(world: &World<Node>, part: &Part, is_goal_met: bool) -> Option<Claim> {
    let (node, now) = running(world, part).next()?;
    let route = node.base.caller.routes.first()?;
    let [last, current] = route.meter.recent(now);
    if !route.clauses.policies.iter().any(|it| matches!(it, Policy::Bulkhead(_))) {
        return None;
    }

    let cache = part.id;
    let callee = route.callee;
    let calls_succeed = last.served + current.served > 4 * (last.errors + current.errors);
    match (is_goal_met, fill_percent(world, part)?) {
        (true, 50..) => Some(claim!(met_with_bulkhead, cache, callee)),
        (false, 0..50) if calls_succeed => Some(claim!(cache_refills, cache, callee)),
        _ => None,
    }
}

/// Says that a cold cache overloads its callee. Beside another fault, it names a recent flush, because that fault
/// would otherwise seem to have emptied the cache.
pub fn cold_cache(world: &World<Node>, caller: NodeId, callee: NodeId) -> Claim {
    let ledger = world.ledger();
    let flushes = |it: &Input| it.injects(caller, "flush");
    let emptied_by = ledger.faults_from(|it| flushes(it) || *it == Input::Crash(caller)).last();
    let is_flushed = emptied_by.is_some_and(|it| {
        ledger.input(it.id).is_some_and(flushes)
            && world.now().since(it.introduced().time) < FLUSH_AGE_MAX
    });

    if is_flushed && ledger.faults_from(|it| !flushes(it)).next().is_some() {
        claim!(flushed_cache, caller, callee)
    } else {
        claim!(cold_cache, caller, callee)
    }
}
