//! The stage: the gateway's threads with the bulkheads between them, and the three services with their outcomes.

use faultline_kit::path::flow::Counts;
use faultline_kit::path::shares::Shares;
use faultline_kit::path::{PathNode, stage};
use faultline_sim::stage::{
    Headline, Key, Part, PartKind, Priority, Sign, Stage, SuggestedAction, Tone, Unit,
    VisibilityCondition, Wire,
};
use faultline_sim::{Input, NodeId, World};

use super::config::{DEPENDENCIES, Isolation, next_in_chain};
use super::gate::{Bulkheads, DEPENDENCY_NAMES, GATEWAY};

type PathWorld = World<PathNode<Bulkheads>>;

/// Requests served and not served in the last second, per dependency.
type OutcomeCounts = [(u64, u64); DEPENDENCIES];

pub fn stage(world: &PathWorld, shares: &Shares, last_second: Counts) -> Stage {
    let outcome_counts: OutcomeCounts = std::array::from_fn(|dependency| {
        shares.last_second(world.now(), dependency..dependency + 1)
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
        stage::users_figure(world, last_second),
        Part::space().only(VisibilityCondition::Wide),
        gateway,
        services,
    ])];
    let client = NodeId::client(1);
    parts.push(
        Wire::track(client, GATEWAY, last_second.offered)
            .link(client, GATEWAY)
            .into_part()
            .only(VisibilityCondition::Upright),
    );
    for (dependency, (good, _)) in outcome_counts.into_iter().enumerate() {
        let (pool, service) =
            (Key("pool", dependency.min(pools - 1) as u64), last_in_chain(world, dependency));
        let out = |from: Key| {
            Wire::track(from, service, good)
                .link(GATEWAY, NodeId::new('s', dependency as u8 + 1))
                .into_part()
        };
        parts.extend([
            out(pool).only(VisibilityCondition::Wide),
            out(Key::node(GATEWAY)).only(VisibilityCondition::Upright),
        ]);
        if dependency < pools {
            parts.push(
                Wire::track(client, pool, last_second.offered / pools as u64)
                    .link(client, GATEWAY)
                    .into_part()
                    .only(VisibilityCondition::Wide),
            );
        }
    }
    Stage {
        parts,
        acts: suggested_actions(world),
        sayings: headline(world, &outcome_counts).into_iter().collect(),
    }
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
    let mut service = NodeId::new('s', dependency as u8 + 1);
    while let Some(next) = next_in_chain(service, world.config().layers) {
        service = next;
    }
    service
}

fn service_card(world: &PathWorld, dependency: usize, counts: (u64, u64)) -> Part {
    let key = Key("outcomes", dependency as u64);
    let inside = vec![
        stage::outcome_dots(key, counts, 8).only(VisibilityCondition::Wide),
        stage::outcome_dots(key, counts, 4).only(VisibilityCondition::Upright),
    ];
    let sign = if counts.1 > 0 { Sign::Wrong } else { Sign::Right };
    stage::as_node_part(
        world,
        last_in_chain(world, dependency),
        Unit::card(format!("Service {}", DEPENDENCY_NAMES[dependency])).sign(sign).children(inside),
    )
}

fn suggested_actions(world: &PathWorld) -> Vec<SuggestedAction> {
    let service = last_in_chain(world, 0);
    if let Some(repair) = stage::repair_action(world, service, "service A") {
        return vec![repair, stage::set("Time out after 0.5 s", "call_timeout_ms", 500)];
    }
    let first = NodeId::new('s', 1);
    if world.is_cut(GATEWAY, first) {
        let heal = vec![Input::Heal(GATEWAY, first), Input::Heal(first, GATEWAY)];
        return vec![SuggestedAction::new("Heal the link to service A", heal)];
    }
    let cut = vec![Input::Cut(GATEWAY, first), Input::Cut(first, GATEWAY)];
    vec![stage::hang(service, "service A"), SuggestedAction::new("Cut the link to service A", cut)]
}

fn headline(world: &PathWorld, outcome_counts: &OutcomeCounts) -> Option<Headline> {
    let (state, tone) = stage::state(world, last_in_chain(world, 0));
    let [(_, a_bad), b, c] = *outcome_counts;
    if tone == Tone::Plain || a_bad == 0 {
        return None;
    }
    let problem = format!("Service A {}", stage::describe_state(&state));
    let (lost, all_served) =
        (|(good, bad): (u64, u64)| good == 0 && bad > 0, |(good, bad)| good > 0 && bad == 0);
    let usage = stage::pool_usage(world, GATEWAY, 0);
    let (text, detail) = match world.config().walls {
        Isolation::Shared if lost(b) && lost(c) => (
            format!("{problem}, and nobody can use B and C, either"),
            format!(
                "{} of the gateway's {} threads are busy. B and C work, but no thread is free to call them.",
                usage.busy, usage.threads
            ),
        ),
        Isolation::Shared if b.1 > b.0 || c.1 > c.0 => (
            format!("{problem}, and most users of B and C are not served, either"),
            "All services share the gateway's threads.".into(),
        ),
        _ if all_served(b) && all_served(c) => {
            let detail = match world.config().walls {
                Isolation::Shared => "They share the gateway's threads, and some are still free.",
                Isolation::Pools => "Each service has its own threads in the gateway.",
                Isolation::Semaphores => {
                    "The number of calls in progress is limited for each service."
                }
            };
            (format!("{problem}, and B and C are not affected"), detail.into())
        }
        _ => return None,
    };
    Some(Headline::new(Priority::Point, text, detail))
}
