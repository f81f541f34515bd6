//! The use of a server's threads and queue.

use faultline_sim::{NodeId, World};

use crate::path::mechanism::{Config as _, Job, Mechanism};
use crate::path::node::PathNode;

/// Returns whether the sender of a request is still waiting for the answer. The callee itself may not know this.
pub fn is_awaited<M: Mechanism>(world: &World<PathNode<M>>, job: &Job<M::Note>) -> bool {
    let Some((caller, call)) = job.caller else { return true };
    world.node(caller).is_some_and(|caller| caller.calls.get(call).is_some())
}

/// The current occupancy of a pool and its queue.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PoolUsage {
    /// Number of available threads.
    pub threads: u64,
    /// Number of threads lost to a fault.
    pub lost: u64,
    /// Number of busy threads.
    pub busy: u64,
    /// Number of threads that are busy with abandoned requests.
    pub busy_for_nobody: u64,
    /// Number of queued requests.
    pub waiting: u64,
    /// Number of queued requests that their caller has abandoned.
    pub abandoned: u64,
}

/// Returns the occupancy of one of a server's pools.
pub fn pool_usage<M: Mechanism>(
    world: &World<PathNode<M>>,
    id: NodeId,
    pool_index: usize,
) -> PoolUsage {
    let (threads, lost) = thread_counts(world, id, pool_index);
    let mut room = PoolUsage { threads, lost, ..PoolUsage::default() };
    let jobs = world.node(id).into_iter().flat_map(|node| node.jobs.values());
    for job in jobs.filter(|job| job.pool == pool_index) {
        let (all, abandoned) = match job.began {
            Some(_) => (&mut room.busy, &mut room.busy_for_nobody),
            None => (&mut room.waiting, &mut room.abandoned),
        };
        *all += 1;
        *abandoned += u64::from(!is_awaited(world, job));
    }
    room
}

/// Returns a pool's numbers of available and lost threads. A crashed server has lost all of them.
pub(super) fn thread_counts<M: Mechanism>(
    world: &World<PathNode<M>>,
    id: NodeId,
    pool_index: usize,
) -> (u64, u64) {
    let all = u64::from(world.config().pool(id, pool_index).threads);
    let left = |node: &PathNode<M>| {
        u64::from(node.health.threads(world.config().pool(id, pool_index).threads))
    };
    let left = world.node(id).map_or(0, left);
    (left, all.saturating_sub(left))
}
