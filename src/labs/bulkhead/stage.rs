//! The stage: the gateway's threads with the bulkheads between them, and the three services with their outcomes.

use faultline_kit::path::flow::Counts;
use faultline_kit::path::shares::Shares;
use faultline_kit::path::{PathNode, carries_answers, carries_calls, stage};
use faultline_sim::stage::{
    Key, Part, PartKind, Sign, Stage, SuggestedAction, Tone, Unit, VisibilityCondition, Wire,
};
use faultline_sim::{Input, NodeId, RequestLog, World};

use super::LAB;
use super::config::{DEPENDENCIES, Isolation};
use super::gate::{Bulkheads, DEPENDENCY_NAMES, GATEWAY, dependency_index};
use super::headlines::{chain, waiting_requests};

type PathWorld = World<PathNode<Bulkheads>>;

/// Requests served and not served in the last second, per dependency. None count as served once its path is broken.
type OutcomeCounts = [(u64, u64); DEPENDENCIES];

pub fn stage(
    world: &PathWorld,
    shares: &Shares,
    last_second: Counts,
    requests: &RequestLog,
) -> Stage {
    let outcome_counts: OutcomeCounts = std::array::from_fn(|dependency| {
        let (good, bad) = shares.last_second(world.now(), dependency..dependency + 1);
        let path = request_path(world, dependency);
        let is_serving = carries_calls(world, &path) && carries_answers(world, &path);
        // These counts cover up to 1.1 s, and the served count only 1 s.
        let is_failing = requests.service().failed && world.node(path[0]).is_some();
        (if is_serving { good } else { 0 }, if is_failing { bad } else { 0 })
    });
    let pools = if world.config().walls == Isolation::Pools { DEPENDENCIES } else { 1 };
    let wall = |index: usize| Part::new(Key("wall", index as u64), PartKind::Wall);
    let inside = (0..pools).flat_map(|index| [wall(index), pool_part(world, index, pools)]).skip(1);
    let note = match world.config().walls {
        Isolation::Shared => "All services share its threads",
        Isolation::Pools => "One pool of threads for each service",
        Isolation::Semaphores => "Limits the calls to each service",
    };
    let gateway = stage::as_node_part(
        world,
        GATEWAY,
        Unit::card("Gateway").note(note, Tone::Quiet).children(inside.collect()),
    );
    let services = Part::across(
        (0..DEPENDENCIES)
            .map(|dependency| service_card(world, dependency, outcome_counts[dependency]))
            .collect(),
    );
    let mut parts = vec![Part::along(vec![
        stage::users_or_waiting(world, last_second, requests),
        Part::space().only(VisibilityCondition::Wide),
        gateway,
        services,
    ])];
    parts.extend(wires(world, last_second, outcome_counts, pools));
    Stage { parts, acts: suggested_actions(world), ..Stage::default() }
}

/// Returns a pool's queue and threads, on a background that is tinted while all its threads are stuck.
fn pool_part(world: &PathWorld, index: usize, pools: usize) -> Part {
    let mut threads = stage::threads(world, GATEWAY, index, class_letter);
    let mut tone = Tone::Plain;
    if let PartKind::Places(places) = &mut threads.what {
        tone = places.tone;
        places.text = if pools > 1 {
            format!("{}: {}", DEPENDENCY_NAMES[index], places.text)
        } else {
            places.text.clone()
        };
    }
    let queue = stage::waiting(world, GATEWAY, index, class_letter).only(VisibilityCondition::Wide);
    let unit = Unit::band(
        if tone == Tone::Bad { Tone::Bad } else { Tone::Plain },
        vec![Part::side_by_side(vec![queue, threads])],
    );
    unit.into_part(Key("pool", index as u64))
}

fn class_letter(class: u8) -> Option<char> {
    DEPENDENCY_NAMES.get(usize::from(class))?.chars().next()
}

/// Returns the service that does a dependency's work, which is the last in its chain.
fn last_in_chain(world: &PathWorld, dependency: usize) -> NodeId {
    chain(world, dependency).last().expect("a chain has a first service")
}

/// Returns the nodes that a request for a dependency passes, beginning with the client.
fn request_path(world: &PathWorld, dependency: usize) -> Vec<NodeId> {
    [NodeId::client(1), GATEWAY].into_iter().chain(chain(world, dependency)).collect()
}

/// Returns whether a dependency answers its calls, but the gateway's replies to the users are lost.
fn loses_replies(world: &PathWorld, dependency: usize) -> bool {
    let path = request_path(world, dependency);
    world.is_cut(GATEWAY, path[0])
        && carries_calls(world, &path)
        && carries_answers(world, &path[1..])
}

/// Returns whether the gateway is in trouble, and a request for this dependency waits for one of its threads.
fn is_held_up(world: &PathWorld, dependency: usize) -> bool {
    let Some(gateway) = world.node(GATEWAY) else { return false };
    let queued = gateway.pools.iter().flat_map(|pool| pool.queue.iter());
    let mut jobs = queued.filter_map(|id| gateway.jobs.get(*id));
    world.ledger().error().is_some() && jobs.any(|job| dependency_index(job.class) == dependency)
}

/// Returns a dependency's card. It shows the share of served requests, and leaves their number to the served count.
fn service_card(world: &PathWorld, dependency: usize, (good, bad): (u64, u64)) -> Part {
    let is_waiting = waiting_requests(world)[dependency] > 0 || is_held_up(world, dependency);
    let (text, tone, sign) = match (good, bad) {
        _ if loses_replies(world, dependency) => ("Replies lost".into(), Tone::Bad, None),
        _ if !world.reaches(NodeId::client(1), GATEWAY) => {
            ("No new calls".into(), Tone::Quiet, None)
        }
        (1.., 0) if is_waiting => ("Some wait".into(), Tone::Doubt, None),
        (0, 0) if is_waiting => ("Users wait".into(), Tone::Doubt, None),
        (0, 0) => ("No answers".into(), Tone::Quiet, None),
        (_, 0) => ("All served".into(), Tone::Good, Some(Sign::Right)),
        (0, _) => ("None served".into(), Tone::Bad, Some(Sign::Wrong)),
        // No badge: the service answers, and the failed requests may never have reached it.
        _ => (format!("{} % served", good * 100 / (good + bad)), Tone::Bad, None),
    };
    let dots = |most| {
        let mut part = stage::outcome_dots(Key("outcomes", dependency as u64), (good, bad), most);
        if let PartKind::Places(places) = &mut part.what {
            (places.text, places.tone) = (String::clone(&text), tone);
        }
        part
    };
    let inside =
        vec![dots(8).only(VisibilityCondition::Wide), dots(4).only(VisibilityCondition::Upright)];
    let service = last_in_chain(world, dependency);
    stage::as_node_part(
        world,
        service,
        Unit::card(LAB.node_name(service)).sign(sign).children(inside),
    )
}

fn suggested_actions(world: &PathWorld) -> Vec<SuggestedAction> {
    if let Some(repair) = stage::repair_action(world, GATEWAY, "the gateway") {
        return vec![repair];
    }
    let service = last_in_chain(world, 0);
    let name = LAB.node_in_sentence(service);
    if let Some(repair) = stage::repair_action(world, service, &name) {
        return vec![repair, stage::set("Time out after 0.5 s", "call_timeout_ms", 500)];
    }
    let first = NodeId::new('s', 1);
    if world.is_cut(GATEWAY, first) {
        let heal = vec![Input::Heal(GATEWAY, first), Input::Heal(first, GATEWAY)];
        return vec![SuggestedAction::new("Heal the link to service A", heal)];
    }
    let repairs = stage::repair_actions(world, &LAB);
    if !repairs.is_empty() {
        return repairs;
    }
    let cut = vec![Input::Cut(GATEWAY, first), Input::Cut(first, GATEWAY)];
    vec![stage::hang(service, &name), SuggestedAction::new("Cut the link to service A", cut)]
}

/// Returns the wires from the users to the pools, and from the pools to the services.
fn wires(
    world: &PathWorld,
    last_second: Counts,
    outcome_counts: OutcomeCounts,
    pools: usize,
) -> Vec<Part> {
    let mut parts = Vec::new();
    let client = NodeId::client(1);
    let arriving = if world.reaches(client, GATEWAY) { last_second.offered } else { 0 };
    parts.push(
        Wire::track(client, GATEWAY, arriving)
            .link(client, GATEWAY)
            .into_part()
            .only(VisibilityCondition::Upright),
    );
    for (dependency, (good, _)) in outcome_counts.into_iter().enumerate() {
        let (pool, service) =
            (Key("pool", dependency.min(pools - 1) as u64), last_in_chain(world, dependency));
        let calls =
            if loses_replies(world, dependency) { arriving / DEPENDENCIES as u64 } else { good };
        let out = |from: Key| {
            Wire::track(from, service, calls)
                .link(GATEWAY, NodeId::new('s', dependency as u8 + 1))
                .into_part()
        };
        parts.extend([
            out(pool).only(VisibilityCondition::Wide),
            out(Key::node(GATEWAY)).only(VisibilityCondition::Upright),
        ]);
        if dependency < pools {
            parts.push(
                Wire::track(client, pool, arriving / pools as u64)
                    .link(client, GATEWAY)
                    .into_part()
                    .only(VisibilityCondition::Wide),
            );
        }
    }
    parts
}
