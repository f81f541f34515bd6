//! Headlines about a cache that protects the part behind it with a bulkhead.

use faultline_sim::{Claim, World, claim};

use super::path::running;
use crate::engine::{Node, Role};
use crate::language::{Part, Policy};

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
    let (cache, callee) = (part.id, route.callee);
    let calls_succeed = last.served + current.served > 4 * (last.errors + current.errors);
    match (is_goal_met, fill_percent(world, part)?) {
        (true, 50..) => Some(claim!(met_with_bulkhead, cache, callee)),
        (false, 0..50) if calls_succeed => Some(claim!(cache_refills, cache, callee)),
        _ => None,
    }
}
