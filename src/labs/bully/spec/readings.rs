//! The lab's goals, selectors, metrics and facts.

use faultline_kit::readings_with_jobs;
use faultline_sim::{NodeId, World};

use super::elections::has_no_election_activity;
use super::{BullySpec, ElectionParticipant, highest_live_member, leaders, live_members};

readings_with_jobs! {
    for<P: ElectionParticipant> |spec: &BullySpec, world: &World<P>|

    /// At most one live node believes it is leader. A partition breaks this, because Bully needs no majority.
    goal "one-leader" => leaders(world).count() <= 1,
    /// Every live node follows the highest live node, which believes it is leader.
    goal "agreed" => highest_live_member(world).is_some_and(|(top, node)| {
        node.is_acting_leader() && live_members(world).all(|(_, node)| node.known_leader() == Some(top))
    }),
    /// At least one live node believes it is leader.
    goal "led" => leaders(world).next().is_some(),
    /// No live node holds an election, and no election message is in flight.
    goal "quiet" => has_no_election_activity(world),

    /// The highest live node that believes it is leader.
    selector "leader" => leaders(world).last(),
    /// The highest live node: the one that should lead.
    selector "highest-live" => highest_live_member(world).map(|(id, _)| id),
    /// The second-highest live node.
    selector "next-in-line" => {
        let index = live_members(world).count().checked_sub(2);
        index.and_then(|index| live_members(world).nth(index)).map(|(id, _)| id)
    },
    /// The lowest live node.
    selector "lowest-live" => live_members(world).next().map(|(id, _)| id),
    /// The highest live node that holds an election.
    selector "candidate" => live_members(world).filter(|(_, node)| node.is_electing()).last().map(|(id, _)| id),

    // At most four metrics are shown, and a job has two or three of its own.
    /// The ELECTION, OK and COORDINATOR messages of the latest election.
    metric count "last election" in "messages" if world.config().jobs.job.is_none() => {
        spec.elections.last().map_or(0, |it| it.message_count())
    },
    /// The elections so far. Overlapping elections count as one.
    metric count "elections" if world.config().jobs.job != Some(Job::Primary) => spec.elections.count(),
    /// The time without a live leader since the first one was elected. With `quorum`, it must reach a majority.
    metric time "time without a leader" => spec.time_between_leaders.total(world.now()),
    /// The live nodes that consider themselves the leader.
    metric count "leaders now" if world.config().jobs.job.is_none() => leaders(world).count(),

    /// The nodes that are not down, and consider this node the leader.
    fact nodes "followers"(leader: NodeId) => {
        world.living().filter(|(_, it)| it.known_leader() == Some(leader)).map(|(id, _)| id)
    },
    /// The crash or pause of this node has been detected.
    fact flag "stop-detected"(node: NodeId) => world.ledger().is_stop_detected(node),
}
