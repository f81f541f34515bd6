//! Whether requests and answers can currently travel along a path. Request counts cover the last second, so they cannot
//! tell.

use faultline_sim::{Input, NodeId, Ppm, Span, World};

use super::mechanism::Mechanism;
use super::node::PathNode;
use super::stage::HANGS;
use crate::headline::Obstacle;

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

/// Returns the faults that affect calls along `path`, the most severe first.
pub fn obstacles<M: Mechanism>(world: &World<PathNode<M>>, path: &[NodeId]) -> Vec<Obstacle> {
    let mut obstacles = Obstacle::on_path(world, path);
    // These nodes keep nothing on disk.
    obstacles.retain(|it| !matches!(it, Obstacle::SlowDisk(_)));

    for &id in path {
        let Some(PathNode { health, .. }) = world.node(id) else { continue };
        obstacles.extend(health.is_failing().then_some(Obstacle::Failing(id)));
        obstacles.extend((health.slow > Span::ZERO).then_some(Obstacle::SlowWork(id)));
        obstacles.extend((health.lost != Ppm::NEVER).then_some(Obstacle::FewerThreads(id)));
    }

    obstacles.sort();
    obstacles
}

/// Returns whether a fault of the given kind has ended so recently that the counts still include the requests that it
/// harmed, whose users wait for `patience`. Nothing in the present explains those failures.
pub fn has_just_ended<M: Mechanism>(
    world: &World<PathNode<M>>,
    patience: Span,
    is_of_kind: impl Fn(&Input) -> bool,
) -> bool {
    // The counts cover up to 1.1 s.
    let aftermath = patience + Span::from_ms(1_100);
    let mut ends = world.ledger().faults_from(is_of_kind).filter_map(|fault| fault.ended);
    ends.any(|end| world.now().since(end) < aftermath)
}
