//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{World, readings};

use super::{
    RedundancySpec, balancer, capacity_after_one_failure, newest_primary, pair_members, primaries,
    tolerates_one_failure, users, workers,
};
use crate::protocol::node::Node;
use crate::protocol::users::Users;
use crate::view::headlines::restarted_servers;

readings! {
    |spec: &RedundancySpec, world: &World<Node>|

    /// Each request of the last second was answered in time.
    goal "all-served" => users(world).map(Users::recent_counts).is_some_and(|it| it.total > 0 && it.failed == 0),
    /// Any one server could fail now, and the others could do its work.
    goal "one-may-fail" => tolerates_one_failure(world),
    /// A server is overloaded: its queue is growing, or it has run out of memory.
    goal "overloaded" => workers(world).any(|(_, it)| it.is_restarting || it.is_falling_behind),
    /// If one server failed, the others would run at 90 % of their capacity or more.
    goal "well-used" => {
        let remaining = capacity_after_one_failure(world);
        remaining > 0 && world.config().rate * 10 >= remaining * 9
    },
    /// No server is working: all are down or restarting, or none is primary.
    goal "all-down" => primaries(world).count() == 0 && workers(world).all(|(_, it)| it.is_restarting),
    /// Both servers of a pair believe that they are primary.
    goal "two-primaries" => primaries(world).count() == 2,
    /// No record that was stored has been overwritten.
    goal "nothing-lost" => spec.overwritten_requests == 0,

    /// The server of a pair with the newest epoch.
    selector "primary" => newest_primary(world),
    /// The replaced server that still believes it is primary.
    selector "old-primary" => {
        primaries(world).min_by_key(|(_, it)| it.epoch).filter(|_| primaries(world).count() == 2).map(|(node, _)| node)
    },
    /// The server of a pair that is not primary.
    selector "standby" => pair_members(world).find(|(_, it)| !it.is_primary).map(|(node, _)| node),
    /// A server that has run out of memory and is restarting.
    selector "starting" => workers(world).find(|(_, it)| it.is_restarting).map(|(node, _)| node),

    /// The requests that the users have counted as failed.
    metric count "requests not answered" => users(world).map_or(0, |it| it.failed_requests),
    /// The requests that were stored and then overwritten.
    metric count "requests overwritten" => spec.overwritten_requests,

    /// The servers that ran out of memory and have just restarted.
    fact nodes "just-restarted" => restarted_servers(world, &spec.traffic),
    /// The latest server that was sent requests while it was stopped or cut off.
    fact nodes "last-misrouted" => [spec.last_misrouted?.0],
    /// The configured load, in requests per second.
    fact count "load" => world.config().rate,
    /// The requests per second that one healthy server can answer.
    fact count "server-capacity" => world.config().capacity,
    /// The storage has a vote in a failover.
    fact flag "storage-votes" => world.config().vote,
    /// The servers that the balancer uses.
    fact nodes "in-rotation" => {
        let balancer = balancer(world)?;
        world.roster().all('s').iter().copied().filter(|id| balancer.is_in_rotation(*id))
    },
}
