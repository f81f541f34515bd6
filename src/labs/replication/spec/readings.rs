//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{Condition, NodeId, World, readings};

use super::{
    ReplicationSpec, are_all_clients_served, crashed_replicas, replica, replicas_oldest_first,
    unavailable_replicas, writable_replicas,
};
use crate::protocol::node::Node;

readings! {
    |spec: &ReplicationSpec, world: &World<Node>|

    /// Every client gets its answers in time.
    goal "served" => are_all_clients_served(world),
    /// The last read of every client found the newest confirmed write.
    goal "fresh" => !spec.read_histories.iter().any(|it| it.was_last_read_stale),
    /// The last read of every client included its own writes.
    goal "own-writes" => !spec.read_histories.iter().any(|it| it.missed_own_write),
    /// No client's last read was older than the one before.
    goal "never-back" => !spec.read_histories.iter().any(|it| it.violated_monotonic_reads),
    /// No confirmed write is lost.
    goal "nothing-lost" => spec.lost_writes == 0,
    /// No two confirmed writes have the same number.
    goal "no-conflict" => spec.conflict.is_none(),
    /// Every replica is up and has the newest confirmed write.
    goal "everywhere" => world.roster().all('n').iter().all(|id| {
        world.condition(*id) == Some(Condition::Up) && !spec.lacks_newest_confirmed_write(*id, world)
    }),
    /// There is exactly one primary.
    goal "led" => writable_replicas(world).count() == 1,
    /// A replica is down, and every client gets its answers in time.
    goal "bears-a-crash" => !crashed_replicas(world).is_empty() && are_all_clients_served(world),

    /// The primary of the newest epoch.
    selector "primary" => spec.primary(world),
    /// A replaced primary that still believes it is the primary.
    selector "rival" => writable_replicas(world).find(|id| !spec.epochs.is_current_primary(*id)),
    /// The first replica that does not have the newest confirmed write.
    selector "behind" => {
        world.roster().all('n').iter().copied().find(|id| spec.lacks_newest_confirmed_write(*id, world))
    },
    /// The replica with the oldest data.
    selector "oldest" => replicas_oldest_first(world).first().copied(),
    /// The replica with the second-oldest data.
    selector "second-oldest" => replicas_oldest_first(world).get(1).copied(),
    /// The replica with the third-oldest data.
    selector "third-oldest" => replicas_oldest_first(world).get(2).copied(),

    /// The number of the newest confirmed write.
    metric count "confirmed writes" => spec.newest_confirmed().number,
    /// The confirmed writes that a failover or a conflict has lost.
    metric count "confirmed writes lost" => spec.lost_writes,
    /// The reads that have been completed.
    metric count "reads" => spec.read_count,
    /// The reads that missed a write that was confirmed before they began.
    metric count "outdated reads" => spec.stale_read_count,

    /// The replicas that are down, paused, or cut off from all clients.
    fact nodes "unavailable" => unavailable_replicas(world),
    /// The replicas that must store a write before it is confirmed.
    fact count "write-quorum" => world.config().effective_write_quorum(),
    /// The replicas that must answer a read.
    fact count "read-quorum" => world.config().effective_read_quorum(),
    /// The replicas that acknowledged the latest write without a primary.
    fact count "acknowledgements" => spec.last_quorum_write.1.len(),
    /// The replicas whose logs contain the newest confirmed write, without those that are down.
    fact nodes "holders-of-newest" => world.roster().all('n').iter().copied().filter(|id| {
        replica(world, *id).is_some_and(|it| it.durable.log.contains(spec.newest_confirmed()))
    }),
    /// The replicas that answered the latest read with the newest confirmed write.
    fact nodes "answered-newest" => {
        spec.last_read.as_ref()?.answers.iter().filter(|it| it.1 == spec.newest_confirmed()).map(|it| it.0)
    },
    /// The number that two confirmed writes share.
    fact count "conflicting-number" => spec.conflict?.1.number,
    /// The time since a replica last became the primary.
    fact time "since-takeover" => world.now().since(spec.last_takeover_at),
    /// The number of the write that the client's last read returned.
    fact count "last-read"(client: NodeId) => {
        spec.read_histories.get(usize::from(client.number()) - 1)?.last_result.number
    },
}
