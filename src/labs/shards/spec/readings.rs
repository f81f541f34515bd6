//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{World, readings};

use super::{ShardsSpec, router, workloads};
use crate::protocol::node::{Node, server_id};
use crate::protocol::placement::{ALL_SERVERS, Scheme, members};
use crate::protocol::server::State;
use crate::view::headlines::{hot_servers, ids, lacking_data, lagging_servers, swamped};

readings! {
    |spec: &ShardsSpec, world: &World<Node>|

    /// No customer has been waiting for a second or more.
    goal "all-served" => spec.requests.harmed.is_empty(),
    /// No bystander has been harmed. A bystander has an original server without an injected fault or a hot or poisonous
    /// customer.
    goal "bystanders-unharmed" => !spec.has_harmed_bystander,
    /// All eight servers are down.
    goal "all-down" => spec.down == ALL_SERVERS,
    /// Every customer that is assigned to a running server is served.
    goal "survivors-serve" => {
        spec.down == ALL_SERVERS || spec.requests.harmed.iter().all(|it| spec.routes.current[it] & !spec.down == 0)
    },
    /// At most 20 customers have been harmed so far.
    goal "few-harmed" => spec.requests.ever_harmed.len() <= 20,
    /// No server is down because of overload or poison.
    goal "no-cascade" => !spec.states.iter().any(|it| matches!(it, State::Exhausted | State::Poisoned)),

    /// The running server that gets the most requests.
    selector "busiest" => {
        let workloads = workloads(world);
        members(!spec.down).max_by_key(|server| workloads[*server].requests).map(server_id)
    },

    /// The customers that have been harmed so far.
    metric count "customers harmed" => spec.requests.ever_harmed.len(),
    /// The customers that the router has moved to another server.
    metric count "customers moved" => spec.routes.moved.len(),
    /// The most requests that a server has had in one batch.
    metric count "highest load" in "requests" => spec.peak_load,
    /// The servers that are down.
    metric count "servers down" => spec.down.count_ones(),

    /// The placement is a ring with one point per server.
    fact flag "one-point-ring" => router(world)?.routes.scheme == Scheme::Ring { points: 1 },
    /// The servers that the router uses.
    fact nodes "in-use" => ids(router(world)?.routes.live),
    /// The servers whose latest batch would have been within capacity without the only hot customer.
    fact nodes "hot-servers" => ids(hot_servers(router(world)?.hot, world)),
    /// The same for the only customer that has ever been hot.
    fact nodes "once-hot-servers" if router(world).is_some() => ids(hot_servers(spec.ever_hot, world)),
    /// The slow servers that the router can reach.
    fact nodes "lagging" if router(world).is_some() => ids(lagging_servers(world)),
    /// The slow servers that are sent more than their capacity.
    fact nodes "swamped" if router(world).is_some() => ids(swamped(world)),
    /// The servers that have not yet loaded the data of all their customers.
    fact nodes "lacking-data" if router(world).is_some() => ids(lacking_data(world)),
    /// Each customer has a shard of several servers.
    fact flag "sharded" => router(world)?.routes.scheme.shard_size().is_some(),
    /// The original servers of the poisonous customers.
    fact nodes "poisoned-shard" => ids(router(world).map(|it| it.routes.original_servers(it.poisonous))?),
}
