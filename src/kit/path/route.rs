//! Whether requests and answers can currently travel along a path. Request counts cover the last second, so they cannot
//! tell.

use faultline_sim::{NodeId, World};

use super::mechanism::Mechanism;
use super::node::PathNode;
use super::stage::HANGS;

/// Returns whether a call can travel from the first node of `path` to the last: all nodes are up, and no link is cut in
/// that direction.
pub fn carries_calls<M: Mechanism>(world: &World<PathNode<M>>, path: &[NodeId]) -> bool {
    path.windows(2).all(|link| world.reaches(link[0], link[1]))
}

/// Returns whether answers can return from the last node of `path` to the first: the way back is open, no node hangs,
/// and the last node gets new calls or still has earlier ones.
pub fn carries_answers<M: Mechanism>(world: &World<PathNode<M>>, path: &[NodeId]) -> bool {
    let nodes = || path.iter().filter_map(|id| world.node(*id));
    path.windows(2).all(|link| world.reaches(link[1], link[0]))
        && nodes().all(|node| node.health.slow < HANGS)
        && (carries_calls(world, path)
            || nodes().next_back().is_some_and(|last| !last.jobs.is_empty()))
}
