//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::{Claim, Condition, NodeId, RequestLog, World, claim};

use crate::protocol::customers::Customers;
use crate::protocol::node::{Node, ROUTER, server_id};
use crate::protocol::placement::{ALL_SERVERS, Scheme, Servers, members, servers_where};
use crate::protocol::server::State;
use crate::spec::router;
use crate::spec::{ShardsSpec, connected_servers, workloads};

pub fn ids(servers: Servers) -> Vec<NodeId> {
    members(servers).map(server_id).collect()
}

pub fn claims(spec: &ShardsSpec, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
    let is_up = |node| world.condition(node) == Some(Condition::Up);
    let workloads = workloads(world);
    let up = servers_where(|it| is_up(server_id(it)));
    let [loading, overloaded, exhausted, poisoned] =
        [State::Loading, State::Overloaded, State::Exhausted, State::Poisoned]
            .map(|state| servers_where(|server| workloads[server].state == state));

    if spec.down == ALL_SERVERS {
        return collapse_claim(poisoned.count_ones(), exhausted.count_ones()).into_iter().collect();
    }
    if world.nodes().any(|(id, condition, _)| id == ROUTER && condition != Condition::Up) {
        return vec![claim!(router_stopped)];
    }
    let Some(router) = router(world) else {
        return Vec::new();
    };

    if is_router_at_fault(spec, world, requests) {
        return Vec::new();
    }

    let connected = connected_servers(world);
    let loading = loading & connected;
    let overloaded = overloaded & connected;
    let routes = &spec.routes;
    let harmed = spec.requests.harmed.len();
    let moved = routes.moved.len();
    let has_poison = router.poisonous.len() == 1;
    let is_served = requests.serves_everybody(world.now())
        && spec.requests.waiting(world.now()).is_empty()
        && routes.live & !connected == 0
        && !routes.current.contains(&0);

    let is_contained = has_poison
        && poisoned == spec.down
        && poisoned == routes.original_servers(router.poisonous);
    let lagging = lagging_servers(world) & routes.live;
    let unloaded = unloaded_customers(world);

    // A server that has come back fails its own customers even at full speed.
    let slow = lagging & !(loading & routes.original_servers(unloaded - routes.moved));
    let is_hot_to_blame =
        poisoned == 0 && (overloaded | exhausted) & !hot_servers(router.hot, world) == 0;
    let was_hot = router.hot.is_empty() && exhausted & !hot_servers(spec.ever_hot, world) == 0;
    let is_too_slow = spec.requests.harmed.iter().any(|it| routes.current[it] & slow != 0);
    let stranded = spec.requests.harmed - routes.moved;

    let awaited = stranded.iter().map(|it| routes.current[it] & loading).filter(|it| *it != 0);
    let claim = match routes.scheme {
        _ if poisoned | exhausted | loading | overloaded != 0
            && (is_too_slow || harmed == 0)
            && have_most_unserved(slow, spec, world) =>
        {
            if is_too_slow {
                claim!(too_slow, servers = ids(slow))
            } else {
                claim!(slow_survivors, servers = ids(slow))
            }
        }
        // Most failing customers wait for their own server, which has come back.
        _ if overloaded | exhausted != 0 && 2 * awaited.count() > harmed as usize => {
            claim!(loading, servers = ids(loading | overloaded & lacking_data(world)))
        }
        _ if has_poison && moved > 0 && poisoned.count_ones() > 1 && lagging != routes.live => {
            claim!(poison_spreads)
        }
        Scheme::Ring { points: 1 }
            if exhausted != 0 && overloaded & spec.down.rotate_left(1) != 0 =>
        {
            claim!(cascade)
        }
        _ if overloaded != 0 && is_hot_to_blame => match exhausted {
            0 => claim!(hot_overloads, servers = ids(overloaded)),
            _ => claim!(hot_spreads, crashed = ids(exhausted), servers = ids(overloaded)),
        },
        _ if overloaded != 0 && exhausted != 0 => {
            match exhausted & hot_servers(router.hot, world) {
                0 => claim!(
                    overloaded_after_crash,
                    crashed = ids(exhausted),
                    servers = ids(overloaded | swamped(world))
                ),
                _ => claim!(hot_exhausted, servers = ids(exhausted)),
            }
        }
        _ if overloaded != 0 => claim!(overloaded, servers = ids(overloaded | swamped(world))),
        Scheme::Pairs | Scheme::Shuffle { .. } if is_contained && harmed > 1 => {
            claim!(contained, harmed)
        }
        _ if poisoned != 0 && exhausted != 0 && !is_served => {
            claim!(poisoned_and_exhausted, count = (poisoned | exhausted).count_ones())
        }
        _ if poisoned != 0 && !is_served => claim!(poisoned, servers = ids(poisoned)),
        _ if exhausted & hot_servers(router.hot, world) != 0 && !is_served => {
            claim!(hot_exhausted, servers = ids(exhausted))
        }
        _ if exhausted != 0 && was_hot && !is_served => {
            claim!(hot_crashed, servers = ids(exhausted))
        }
        _ if exhausted != 0 && !is_served => claim!(exhausted, servers = ids(exhausted)),
        _ if loading != 0 && moved > 1 && 2 * (unloaded & routes.moved).len() > unloaded.len() => {
            claim!(moving, moved)
        }
        _ if loading != 0 => claim!(loading, servers = ids(loading)),
        _ if spec.down & routes.live != 0 && !requests.service().failed => {
            claim!(crash_unnoticed, servers = ids(spec.down & routes.live))
        }
        _ if !is_served || !members(routes.live).all(|it| world.is_prompt(server_id(it))) => {
            return Vec::new();
        }
        _ if moved > 1 => claim!(absorbed, moved),
        Scheme::Pairs | Scheme::Shuffle { .. } if spec.down != 0 => {
            claim!(shard_survives, servers = ids(spec.down))
        }
        _ if up & router.trusted == ALL_SERVERS => claim!(serving),
        _ => return Vec::new(),
    };
    vec![claim]
}

/// Returns the servers whose latest batch would have been within capacity without the only hot customer.
pub fn hot_servers(hot: Customers, world: &World<Node>) -> Servers {
    let batches = workloads(world).map(|it| it.customers);
    let capacity = world.config().capacity;
    servers_where(|it| {
        hot.len() == 1 && batches[it].len() <= capacity && !(batches[it] & hot).is_empty()
    })
}

pub fn lagging_servers(world: &World<Node>) -> Servers {
    servers_where(|it| world.reaches(ROUTER, server_id(it)) && !world.is_prompt(server_id(it)))
}

/// Returns the slow servers that are sent more than their capacity, but may still work on smaller batches.
pub fn swamped(world: &World<Node>) -> Servers {
    let Some(router) = router(world) else { return 0 };
    if !world.is_prompt(ROUTER) {
        return 0;
    }
    let offered = |it| router.offered_workload(it, Default::default()).requests;
    lagging_servers(world) & servers_where(|it| offered(it) > world.config().capacity)
}

pub fn lacking_data(world: &World<Node>) -> Servers {
    let lacks = |node: &Node| matches!(node, Node::Server(it) if !it.unloaded().is_empty());
    servers_where(|it| world.node(server_id(it)).is_some_and(lacks))
}

/// Returns whether `servers` have most of the harmed and waiting customers, not counting inherited ones.
fn have_most_unserved(servers: Servers, spec: &ShardsSpec, world: &World<Node>) -> bool {
    let unserved = spec.requests.harmed | spec.waiting(world);
    let unmoved = unserved - spec.routes.moved;
    let theirs = unmoved.iter().filter(|it| spec.routes.current[*it] & servers != 0).count();
    2 * theirs > unserved.len() as usize
}

/// Returns whether the router's own state matters more than that of the servers.
fn is_router_at_fault(spec: &ShardsSpec, world: &World<Node>, requests: &RequestLog) -> bool {
    members(ALL_SERVERS).all(|it| world.is_cut(ROUTER, server_id(it)))
        || !world.is_prompt(ROUTER)
            && (requests.service().failed || !spec.waiting(world).is_empty())
}

/// Returns the customers whose data their server lacks.
fn unloaded_customers(world: &World<Node>) -> Customers {
    world.living().fold(Customers::NONE, |all, (_, node)| match node {
        Node::Server(server) => all | server.unloaded(),
        Node::Router(_) => all,
    })
}

/// Explains why all servers are down, unless they were all killed.
fn collapse_claim(poisoned: u32, exhausted: u32) -> Option<Claim> {
    match (poisoned, exhausted) {
        (0, 0) => None,
        (count, 0) => Some(claim!(all_poisoned, count)),
        (0, count) => Some(claim!(all_exhausted, count)),
        _ => Some(claim!(all_crashed, poisoned, exhausted)),
    }
}
