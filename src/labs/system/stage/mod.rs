//! The stage: a diagram of the running design.

mod actions;
mod layout;

use faultline_sim::stage::{
    Edge, Graph, GraphSlot, NodeCard, NodeGroup, Part as StagePart, PartKind, Sign, Stage, Tone,
};
use faultline_sim::{NodeId, Ppm, World};

use crate::engine::{Node, Role};
use crate::language::{Call, Clauses, DesignPartKind, Part, Policy};
use crate::metrics::last_second_counts;
use layout::Slot;

/// Returns the diagram and the suggested actions.
pub fn stage(world: &World<Node>) -> Stage {
    let design = &world.config().design;
    let slot = |place| match place {
        Slot::Part(index) => GraphSlot::Group(node_group(world, &design.parts[index])),
        Slot::Lane(call) => GraphSlot::Lane(call),
    };
    let graph = Graph {
        columns: layout::layout_columns(design)
            .into_iter()
            .map(|column| column.into_iter().map(slot).collect())
            .collect(),
        edges: design.calls.iter().map(|call| call_edge(world, call)).collect(),
    };
    Stage {
        parts: vec![StagePart::unkeyed(PartKind::Graph(graph))],
        acts: actions::suggested_actions(world),
        ..Stage::default()
    }
}

fn node_group(world: &World<Node>, part: &Part) -> NodeGroup {
    let cards = part.nodes().map(|id| node_card(world, id)).collect();
    NodeGroup {
        id: part.id,
        kind: part.kind.keyword(),
        is_crowd: part.kind == DesignPartKind::Users,
        has_gauge: !matches!(part.kind, DesignPartKind::Users | DesignPartKind::Balancer),
        cards,
    }
}

fn node_card(world: &World<Node>, id: NodeId) -> NodeCard {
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
    let counts = last_second_counts(world, id, node);
    let rate = vec![format!("gets {} req/s", counts.calls), format!("{}/s", counts.calls)];
    let ratio = |part: usize, whole: usize, unit: &str| {
        vec![format!("{part} of {whole} {unit}"), format!("{part} of {whole}")]
    };
    (card.requests_per_second, card.tone) = (counts.calls, Tone::Special);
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
            (card.notes, card.details) =
                (ratio(route.healthy_count(), route.targets.len(), "healthy"), rate);
            if route.healthy_count() < route.targets.len() {
                card.tone = Tone::Doubt;
            }
        }
        Role::Cache(cache) => {
            let (fresh, keys) = cache.occupancy(world.clock(id).unwrap_or_default());
            let hits = (counts.hits * 100).checked_div(counts.calls);
            card.notes = vec![
                hits.map_or("no requests".into(), |percent| format!("{percent}% hits")),
                "idle".into(),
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

fn call_edge(world: &World<Node>, call: &Call) -> Edge {
    let design = &world.config().design;
    let (from, to) = (&design.parts[call.from], &design.parts[call.to]);
    let (mut clauses, mut calls, mut errors, mut is_open) = (&call.clauses, 0, 0, false);
    for (id, node) in from.nodes().filter_map(|id| Some((id, world.node(id)?))) {
        let caller = &node.base.caller;
        let Some(route) = caller.routes.iter().find(|route| route.callee == to.id) else {
            continue;
        };
        let counts = route.meter.last_second(world.clock(id).unwrap_or_default());
        (clauses, calls, errors) = (&route.clauses, calls + counts.calls, errors + counts.errors);
        is_open |= caller.is_breaker_open(route);
    }
    let mut labels = if from.kind == DesignPartKind::Queue {
        vec!["jobs".into()]
    } else {
        clause_labels(clauses)
    };
    if is_open {
        labels.insert(0, "breaker open".into());
    }
    let tone = match errors * 100 / calls.max(1) {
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
