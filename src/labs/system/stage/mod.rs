//! The stage: a diagram of the running design.

mod actions;
mod layout;
mod traffic;

use faultline_sim::stage::{
    Edge, Graph, GraphSlot, NodeCard, NodeGroup, Part as StagePart, PartKind, Sign, Stage, Tone,
};
use faultline_sim::{Condition, NodeId, Ppm, World};

use crate::engine::{Node, Role};
use crate::language::{Call, Clauses, DesignPartKind, Part, Policy};
use layout::Slot;
use traffic::Traffic;

/// Returns the diagram and the suggested actions.
pub fn stage(world: &World<Node>) -> Stage {
    let (design, traffic) = (&world.config().design, &Traffic::of(world));
    let slot = |place| match place {
        Slot::Part(index) => GraphSlot::Group(node_group(world, traffic, &design.parts[index])),
        Slot::Lane(call) => GraphSlot::Lane(call),
    };
    let graph = Graph {
        columns: layout::layout_columns(design)
            .into_iter()
            .map(|column| column.into_iter().map(slot).collect())
            .collect(),
        edges: design.calls.iter().map(|call| call_edge(world, traffic, call)).collect(),
    };
    Stage {
        parts: vec![StagePart::unkeyed(PartKind::Graph(graph))],
        acts: actions::suggested_actions(world),
        ..Stage::default()
    }
}

fn node_group(world: &World<Node>, traffic: &Traffic, part: &Part) -> NodeGroup {
    let cards = part.nodes().map(|id| node_card(world, traffic, id)).collect();
    NodeGroup {
        id: part.id,
        kind: part.kind.keyword(),
        is_crowd: part.kind == DesignPartKind::Users,
        has_gauge: !matches!(part.kind, DesignPartKind::Users | DesignPartKind::Balancer),
        cards,
    }
}

fn node_card(world: &World<Node>, traffic: &Traffic, id: NodeId) -> NodeCard {
    let mut card = NodeCard {
        node: id,
        notes: vec!["crashed".into()],
        details: Vec::new(),
        gauge: None,
        tone: Tone::Bad,
        sign: None,
        requests_per_second: 0,
    };
    let Some(node) = world.node(id) else { return card };
    if world.condition(id) == Some(Condition::Paused) {
        return NodeCard { notes: vec!["paused".into()], ..card };
    }
    let [counts, current] = node.base.meter.recent(world.clock(id).unwrap_or_default());
    let is_receiving = traffic.receivers.contains(&id);
    let calls = if is_receiving { counts.calls.max(current.calls) } else { 0 };
    // Omit the rate of the last complete second if the traffic has stopped or more than doubled since.
    let rate = match (counts.calls..=2 * counts.calls).contains(&calls) {
        true => vec![format!("gets {} req/s", counts.calls), format!("{}/s", counts.calls)],
        false => Vec::new(),
    };
    let ratio = |part: usize, whole: usize, unit: &str| {
        vec![format!("{part} of {whole} {unit}"), format!("{part} of {whole}")]
    };
    (card.requests_per_second, card.tone) = (calls, Tone::Special);
    match &node.role {
        Role::Users(users) => {
            card.notes = vec![format!("{} req/s", users.rate())];
            card.details.extend(
                (users.admitted_share != Ppm::ALWAYS)
                    .then(|| format!("{} admitted", users.admitted_share)),
            );
        }
        Role::Server(server) => {
            let (busy, threads, waiting) =
                (server.busy_threads(), server.usable_threads(), server.waiting.len());
            (card.notes, card.details, card.gauge) =
                (ratio(busy, threads, "threads"), rate, Some((busy as u64, threads as u64)));
            if waiting > 0 {
                card.notes = vec![
                    format!("{busy} busy, {waiting} waiting"),
                    format!("{waiting} waiting"),
                    format!("{waiting} wait"),
                ];
            }
            if server.has_abandoned_request(world.clock(id).unwrap_or_default()) {
                (card.tone, card.sign) = (Tone::Bad, Some(Sign::Alert));
            } else if waiting > threads || busy >= threads && threads > 8 {
                card.tone = Tone::Doubt;
            }
        }
        Role::Balancer(_) => {
            let route = &node.base.caller.routes[0];
            // The balancer may not have noticed a fault yet, so the note says what it does, and not what is healthy.
            let all = route.targets.len();
            let used = if route.is_in_panic_mode() { all } else { route.healthy_count() };
            (card.notes, card.details) = (vec![format!("uses {used} of {all}")], rate);
            if route.healthy_count() < route.targets.len() {
                card.tone = Tone::Doubt;
            }
        }
        Role::Cache(cache) => {
            let (fresh, keys) = cache.occupancy(world.clock(id).unwrap_or_default());
            let hits = ((counts.hits + current.hits) * 100)
                .checked_div(counts.calls + current.calls)
                .filter(|_| is_receiving);
            card.notes = vec![
                hits.map_or("no requests".into(), |percent| format!("{percent}% hits")),
                hits.map_or("idle".into(), |percent| format!("{percent}%")),
            ];
            (card.details, card.gauge) =
                (ratio(fresh, keys, "keys"), Some((fresh as u64, keys as u64)));
            if hits.is_some_and(|percent| percent < 50) {
                card.tone = Tone::Doubt;
            }
        }
        Role::Queue(queue) => {
            card.notes =
                vec![format!("backlog of {}", queue.backlog()), queue.backlog().to_string()];
            card.details = if queue.store.dead_letter_count > 0 {
                vec![format!("{} dead", queue.store.dead_letter_count)]
            } else {
                rate
            };
            card.gauge = Some((queue.backlog() as u64, queue.max_jobs as u64));
            if queue.backlog() as u64 > counts.calls.max(10) {
                card.tone = Tone::Doubt;
            }
        }
    }
    let mut targets = world
        .living()
        .flat_map(|(_, node)| &node.base.caller.routes)
        .flat_map(|route| &route.targets);
    if faultline_sim::Protocol::has_active_fault(node) {
        card.sign = Some(Sign::Fault);
    } else if targets.any(|target| target.node == id && !target.is_healthy) {
        card.sign = Some(Sign::Seen);
    }
    card
}

fn call_edge(world: &World<Node>, traffic: &Traffic, call: &Call) -> Edge {
    let design = &world.config().design;
    let (from, to) = (&design.parts[call.from], &design.parts[call.to]);
    let (mut clauses, mut calls, mut errors, mut is_open) = (&call.clauses, 0, 0, false);
    let mut attempts = 0;
    for (id, node) in from.nodes().filter_map(|id| Some((id, world.node(id)?))) {
        let caller = &node.base.caller;
        let Some(route) = caller.routes.iter().find(|route| route.callee == to.id) else {
            continue;
        };
        clauses = &route.clauses;
        is_open |= caller.is_breaker_open(route);
        if traffic.senders.contains(&id) {
            let [last, current] = route.meter.recent(world.clock(id).unwrap_or_default());
            // Use the current second if the traffic has only just started, or if a breaker has just stopped it.
            let is_outdated = last.calls == 0 || caller.is_breaker_open(route);
            let counts = if is_outdated { current } else { last };
            calls += counts.calls;
            errors += last.errors + current.errors;
            attempts += last.calls + current.calls;
        }
    }
    let mut labels = if from.kind == DesignPartKind::Queue {
        vec!["jobs".into()]
    } else {
        clause_labels(clauses)
    };
    if is_open {
        labels.insert(0, "breaker open".into());
    }
    let tone = match errors * 100 / attempts.max(1) {
        25.. => Tone::Bad,
        _ if is_open => Tone::Seen,
        _ => Tone::Special,
    };
    Edge { from: from.id, to: to.id, labels, calls_per_second: calls, tone }
}

/// Returns a short label for each clause of a call. The policies come first, from outermost to innermost.
pub fn clause_labels(clauses: &Clauses) -> Vec<String> {
    let policies = clauses.policies.iter().map(|policy| match policy {
        Policy::Timeout(time) => format!("timeout {time}"),
        Policy::Retry(values) if values.count("attempts") == 2 => "1 retry".into(),
        Policy::Retry(values) => format!("{} retries", values.count("attempts") - 1),
        Policy::Breaker(_) => "breaker".into(),
        Policy::Bulkhead(permits) => format!("bulkhead {permits}"),
    });
    let flags = [
        clauses.is_optional.then(|| "optional".into()),
        clauses.calls_each_replica.then(|| "each replica".into()),
        (clauses.share != Ppm::ALWAYS).then(|| format!("share {}", clauses.share)),
    ];
    policies.chain(flags.into_iter().flatten()).collect()
}
