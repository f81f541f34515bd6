//! The stage: a diagram of the running design.

mod actions;
mod draw;
pub mod forms;
pub mod headlines;
mod layout;
mod traffic;

use faultline_kit::path::stage::format_with_separators;
use faultline_sim::faults::FaultRecord;
use faultline_sim::stage::{
    Drawing, Edge, Graph, GraphSlot, NodeCard, NodeGroup, Sign, Tone, WaitingRequests,
};
use faultline_sim::{Condition, Input, NodeId, Ppm, Time, World, tr, trn};

use crate::protocol::language::{Call, Clauses, DesignPartKind, Part, Policy};
use crate::protocol::{Mechanism, Node, RequestCounts, Role, Server};
use crate::spec::SystemSpec;
use layout::Slot;
use traffic::Traffic;

pub use actions::suggested_actions;

/// Returns the diagram.
pub fn drawing(world: &World<Node>, spec: &SystemSpec) -> Drawing {
    let design = &world.config().design;
    let traffic = &Traffic::of(world);
    let slot = |place| match place {
        Slot::Part(index) => {
            let mut group = node_group(world, traffic, &design.parts[index]);
            if spec.trackers.iter().any(|it| it.goal.part == index && !it.is_met()) {
                group.cards[0].sign.get_or_insert(Sign::Wrong);
            }

            if !group.is_crowd && design.calls_to(index).next().is_none() {
                for card in group.cards.iter_mut().filter(|card| card.tone != Tone::Bad) {
                    card.notes = vec![tr!("nothing calls it").into(), tr!("unused").into()];
                    card.tone = Tone::Doubt;
                }
            }
            GraphSlot::Group(group)
        }
        Slot::Lane(call) => GraphSlot::Lane(call),
    };

    let graph = Graph {
        columns: layout::layout_columns(design)
            .into_iter()
            .map(|column| column.into_iter().map(slot).collect())
            .collect(),
        edges: design.calls.iter().map(|call| call_edge(world, traffic, call)).collect(),
    };
    faultline_picture::graph::drawing(graph, draw::draw)
}

fn node_group(world: &World<Node>, traffic: &Traffic, part: &Part) -> NodeGroup {
    let mut cards: Vec<_> = part.nodes().map(|id| node_card(world, traffic, part, id)).collect();
    mark_troubled_replicas(world, part, &mut cards);
    NodeGroup {
        id: part.id,
        kind: part.kind.keyword(),
        is_crowd: part.kind == DesignPartKind::Users,
        has_gauge: !matches!(part.kind, DesignPartKind::Users | DesignPartKind::Balancer),
        cards,
    }
}

/// Marks the replicas that a cut sets apart. Beside a marked replica, an unmarked one counts as working, so those
/// whose own calls mostly fail then lose their gauge. A warning colour would suggest that they lack threads.
fn mark_troubled_replicas(world: &World<Node>, part: &Part, cards: &mut [NodeCard]) {
    let design = &world.config().design;
    let is_cut = |id| {
        let ends = design.calls.iter().flat_map(|it| [(it.from, it.to), (it.to, it.from)]);
        ends.filter(|it| design.parts[it.0].id == part.id).any(|it| {
            design.parts[it.1].nodes().all(|to| world.is_cut(id, to) || world.is_cut(to, id))
        })
    };

    if !part.nodes().all(is_cut) {
        cards.iter_mut().filter(|it| is_cut(it.node)).for_each(|it| it.tone = Tone::Bad);
    }

    let has_mark = cards.iter().any(|it| it.sign.is_some() || it.tone == Tone::Bad);
    for card in cards.iter_mut().filter(|it| has_mark && it.tone == Tone::Special) {
        let now = world.clock(card.node).unwrap_or_default();
        let routes = world.node(card.node).into_iter().flat_map(|it| &it.base.caller.routes);
        let failing = routes.filter(|it| !it.meter.has_recovered(now));
        if failing.flat_map(|it| it.meter.recent(now)).any(|it| it.errors > it.served) {
            card.tone = Tone::Plain;
            card.gauge = None;
        }
    }
}

fn node_card(world: &World<Node>, traffic: &Traffic, part: &Part, id: NodeId) -> NodeCard {
    let mut card = NodeCard {
        node: id,
        notes: vec![tr!("crashed").into()],
        details: Vec::new(),
        gauge: None,
        queue: WaitingRequests::default(),
        tone: Tone::Bad,
        sign: None,
        requests_per_second: traffic.rate_sent_to(world, id),
    };

    let Some(node) = world.node(id) else {
        let has_started = world.nodes().any(|(started, ..)| started == id);
        return if has_started {
            card
        } else {
            NodeCard { notes: Vec::new(), tone: Tone::Quiet, ..card }
        };
    };
    if world.condition(id) == Some(Condition::Paused) {
        show_status(&mut card, world, node, part);
        return NodeCard { notes: vec![tr!("paused").into()], tone: Tone::Bad, ..card };
    }

    let now = world.clock(id).unwrap_or_default();
    let [counts, current] = node.base.meter.recent(now);
    let is_receiving = traffic.receivers.contains(&id);
    let calls = if is_receiving { counts.calls.max(current.calls) } else { 0 };

    // Omit the rate of the last complete second if the traffic has stopped or may have changed since.
    let mut changes = world.ledger().faults().map(|it| it.ended.unwrap_or(it.introduced().time));
    let expected = counts.calls * (now.0 % 1_000_000) / 1_000_000;
    let is_steady = current.calls.abs_diff(expected) <= expected / 2 + 6
        && changes.all(|at| at.0.div_ceil(1_000_000) < world.now().0 / 1_000_000);
    let rate = if is_steady && (counts.calls..=2 * counts.calls).contains(&calls) {
        vec![tr!("gets {rate} req/s", rate = counts.calls), format!("{}/s", counts.calls)]
    } else {
        Vec::new()
    };

    card.requests_per_second = calls;
    card.tone = Tone::Special;
    match &node.role {
        Role::Users(users) => {
            card.notes = vec![tr!("{rate} req/s", rate = users.rate())];
            card.details.extend(
                (users.admitted_share != Ppm::ALWAYS)
                    .then(|| tr!("{share} admitted", share = users.admitted_share)),
            );
        }
        Role::Server(server) => {
            card.details = rate;
            show_threads(&mut card, server, now);
            // The capacity of a server that makes calls also depends on its callees.
            if node.base.caller.routes.is_empty() {
                show_overload(&mut card, server, counts.calls, part);
            }
        }
        Role::Balancer(_) => {
            let route = &node.base.caller.routes[0];
            // The balancer may not have noticed a fault yet, so the note says what it does, and not what is healthy.
            let all = route.rotation.targets.len();
            let used = route.rotation.members().count();
            card.notes = vec![tr!("uses {used} of {all}")];
            card.details = rate;
            if route.rotation.ejected().next().is_some() {
                card.tone = Tone::Doubt;
            }
        }
        Role::Cache(cache) => {
            let hits = is_receiving.then(|| hits_since_flush(world, id, [counts, current]));
            show_cache(&mut card, cache.occupancy(now), hits.unwrap_or(Some((0, 0))));
            show_flush(&mut card, world, id);
        }
        Role::Queue(queue) => {
            card.notes = vec![
                tr!("backlog of {count}", count = queue.backlog()),
                trn!(queue.backlog(), "{count} jobs", "{count} jobs", count = queue.backlog()),
            ];
            card.details = if queue.store.dead_letter_count > 0 {
                // Translators: Jobs that a queue has given up on.
                vec![trn!(
                    queue.store.dead_letter_count,
                    "{count} dead",
                    "{count} dead",
                    count = queue.store.dead_letter_count
                )]
            } else {
                rate
            };

            card.gauge = Some((queue.backlog() as u64, queue.max_jobs as u64));
            if queue.backlog() as u64 > counts.calls.max(10) {
                card.tone = Tone::Doubt;
            }
        }
    }

    // A slowed node measures only what it gets round to, and slowed users do not reach their configured rate.
    if world.processing_delay(id).us() > 0 {
        card.notes = vec![tr!("slowed").into()];
        card.details = Vec::new();
        card.gauge = None;
        card.requests_per_second = traffic.rate_sent_to(world, id);
        card.tone = Tone::Bad;
    }

    show_status(&mut card, world, node, part);
    card
}

fn call_edge(world: &World<Node>, traffic: &Traffic, call: &Call) -> Edge {
    let design = &world.config().design;
    let from = &design.parts[call.from];
    let to = &design.parts[call.to];
    let mut clauses = &call.clauses;
    let mut calls = 0;
    let mut errors = 0;
    let mut is_open = false;
    let mut attempts = 0;
    let mut served = 0;

    let mut fired = Vec::new();
    for (id, node) in from.nodes().filter_map(|id| Some((id, world.node(id)?))) {
        let caller = &node.base.caller;
        let Some(route) = caller.routes.iter().find(|route| route.callee == to.id) else {
            continue;
        };

        clauses = &route.clauses;
        let now = world.clock(id).unwrap_or_default();
        let mechanisms = labelled_clauses(clauses).filter_map(|(mechanism, _)| mechanism);
        let is_running = world.condition(id) == Some(Condition::Up);
        fired.extend(mechanisms.filter(|mechanism| is_running && route.has_fired(*mechanism, now)));
        is_open |= caller.is_breaker_open(route);

        if traffic.senders.contains(&id) {
            let [last, current] = route.meter.recent(now);
            // Use the current second if the traffic has only just started, or if a breaker has just stopped it.
            let is_outdated = last.calls == 0 || caller.is_breaker_open(route);
            let counts = if is_outdated { current } else { last };
            calls += counts.calls;
            errors += if route.meter.has_recovered(now) { 0 } else { last.errors + current.errors };
            served += last.served + current.served;
            attempts += last.calls + current.calls;
        }
    }

    // Only clauses that are acting now, or that an operator has changed, get a label.
    let designed = clause_labels(&call.clauses);
    let mut labels: Vec<String> = labelled_clauses(clauses)
        .filter(|(mechanism, label)| {
            mechanism.is_some_and(|it| fired.contains(&it)) || !designed.contains(label)
        })
        .map(|(_, label)| label)
        .collect();

    if *clauses != call.clauses && labels.iter().all(|label| designed.contains(label)) {
        labels.push(tr!("changed").into());
    }
    let bulkhead = labelled_clauses(clauses).find(|it| it.0 == Some(Mechanism::Bulkhead));
    if let Some((_, name)) = bulkhead.filter(|_| fired.contains(&Mechanism::Bulkhead)) {
        for label in labels.iter_mut().filter(|it| **it == name) {
            *label = tr!("{bulkhead}: full", bulkhead = name);
        }
    } else if fired.contains(&Mechanism::Timeout) && to.nodes().any(|id| answers_late(world, id)) {
        labels.push(tr!("late answers").into());
    }
    if is_open {
        labels.insert(0, tr!("breaker open").into());
    }

    // The error rate lags by one timeout, so the colour also depends on how many calls succeed.
    let tone = match errors * 100 / attempts.max(1) {
        25.. if 2 * served <= attempts => Tone::Bad,
        25.. if 5 * served <= 4 * attempts => Tone::Doubt,
        1.. if served == 0 => Tone::Bad,
        _ if is_open => Tone::Seen,
        _ => Tone::Special,
    };
    Edge { from: from.id, to: to.id, labels, calls_per_second: calls, tone }
}

/// Returns whether a running server works on a request whose caller has given up.
fn answers_late(world: &World<Node>, id: NodeId) -> bool {
    let now = world.clock(id).unwrap_or_default();
    let role = world.node(id).map(|it| &it.role);
    world.condition(id) == Some(Condition::Up)
        && matches!(role, Some(Role::Server(server)) if server.wasted_threads(now) > 0)
}

/// Returns the labels of a call's current clauses, which a command may have changed. A queue's call has none.
pub fn call_labels(world: &World<Node>, from: NodeId, to: NodeId) -> Vec<String> {
    let callers =
        world.living().filter(|(id, it)| from.covers(*id) && !matches!(it.role, Role::Queue(_)));
    let mut routes = callers.flat_map(|(_, node)| &node.base.caller.routes);
    routes.find(|route| route.callee == to).map_or(Vec::new(), |it| clause_labels(&it.clauses))
}

/// Returns a short label for each clause of a call. The policies come first, from outermost to innermost.
pub fn clause_labels(clauses: &Clauses) -> Vec<String> {
    labelled_clauses(clauses).map(|(_, label)| label).collect()
}

/// Iterates over the labels of a call's clauses, each with the mechanism that fires when the clause acts.
fn labelled_clauses(clauses: &Clauses) -> impl Iterator<Item = (Option<Mechanism>, String)> {
    let policies = clauses.policies.iter().map(|policy| match policy {
        Policy::Timeout(time) => (Some(Mechanism::Timeout), tr!("timeout {time}")),
        Policy::Retry(values) => {
            let count = values.count("attempts") - 1;
            (Some(Mechanism::Retry), trn!(count, "max. 1 retry", "max. {count} retries"))
        }
        Policy::Breaker(_) => (None, tr!("breaker").into()),
        Policy::Bulkhead(permits) => (Some(Mechanism::Bulkhead), tr!("bulkhead {permits}")),
    });

    let flags = [
        clauses.hedge.map(|delay| (Some(Mechanism::Hedge), tr!("hedge {delay}"))),
        clauses.is_optional.then(|| (Some(Mechanism::Fallback), tr!("optional").into())),
        clauses.passes_deadline.then(|| (None, tr!("deadline").into())),
        clauses.calls_each_replica.then(|| (None, tr!("each replica").into())),
        // Translators: The fraction of requests that make this call.
        (clauses.share != Ppm::ALWAYS).then(|| (None, tr!("share {share}", share = clauses.share))),
    ];

    policies.chain(flags.into_iter().flatten())
}

/// Returns a cache's recent hits and calls, or `None` while its meter mixes them with those from before a flush.
fn hits_since_flush(
    world: &World<Node>,
    id: NodeId,
    [last, current]: [RequestCounts; 2],
) -> Option<(u64, u64)> {
    let age =
        |fault: &FaultRecord| world.now().0 / 1_000_000 - fault.introduced().time.0 / 1_000_000;
    match world.ledger().faults_from(|it| it.injects(id, "flush")).map(age).min() {
        Some(0) => None,
        Some(1) => (current.calls >= 10).then_some((current.hits, current.calls)),
        _ => Some((last.hits + current.hits, last.calls + current.calls)),
    }
}

fn show_cache(card: &mut NodeCard, (fresh, keys): (usize, usize), hits: Option<(u64, u64)>) {
    card.notes = match hits.map(|(hits, calls)| (hits * 100).checked_div(calls)) {
        Some(Some(percent)) => vec![tr!("{percent}% hits"), format!("{percent}%")],
        Some(None) => vec![tr!("no requests").into(), tr!("idle").into()],
        // Translators: A cache has just been emptied.
        None => vec![tr!("flushed").into()],
    };

    card.details =
        vec![trn!(keys, "{fresh} of {keys} keys", "{fresh} of {keys} keys"), ratio(fresh, keys)];
    card.gauge = Some((fresh as u64, keys as u64));
    if hits.is_some_and(|(_, calls)| (1..10).contains(&calls)) {
        // So few calls say nothing about the hit rate.
        card.notes = std::mem::take(&mut card.details);
    } else if hits.is_none_or(|(hits, calls)| 2 * hits < calls) {
        card.tone = Tone::Doubt;
    }
}

/// Says when a cache was flushed, while it is less than half full and has not crashed since.
fn show_flush(card: &mut NodeCard, world: &World<Node>, id: NodeId) {
    let latest = |test: &dyn Fn(&Input) -> bool| {
        world.ledger().faults_from(test).map(|it| it.introduced().time).max()
    };
    let Some(flush) = latest(&|it| it.injects(id, "flush")) else { return };

    let seconds = (world.now().since(flush).us() + 500_000) / 1_000_000;
    let is_cold = card.gauge.is_some_and(|(fresh, keys)| 2 * fresh < keys);
    if is_cold
        && seconds > 0
        && latest(&|it| matches!(it, Input::Crash(node) if node.covers(id))) < Some(flush)
    {
        card.details = vec![tr!("flushed {seconds} s ago"), tr!("flushed").into()];
    }
}

fn show_threads(card: &mut NodeCard, server: &Server, now: Time) {
    let busy = server.busy_threads();
    let threads = server.usable_threads();
    let waiting = server.waiting.len();
    card.notes = vec![
        trn!(threads, "{busy} of {threads} threads", "{busy} of {threads} threads"),
        ratio(busy, threads),
    ];
    card.gauge = Some((busy as u64, threads as u64));

    if waiting > 0 {
        let abandoned = server.abandoned_requests(now);
        card.queue = WaitingRequests { all: waiting, abandoned };
        card.notes = vec![
            tr!("{busy} busy, {waiting} waiting"),
            tr!("{waiting} waiting"),
            trn!(waiting, "{waiting} wait", "{waiting} wait"),
        ];
    }

    if server.has_abandoned_request(now) {
        card.tone = Tone::Bad;
        card.sign = Some(Sign::Alert);
    } else if waiting > threads || busy >= threads && threads > 8 {
        card.tone = Tone::Doubt;
    }
}

/// Compares the `calls` of the last second with the server's capacity, if they exceed it.
fn show_overload(card: &mut NodeCard, server: &Server, calls: u64, part: &Part) {
    let busy = server.busy_threads();
    let threads = server.usable_threads();
    let work_us = server.mean_work_time().us();
    let capacity = threads as u64 * 1_000_000 / work_us;
    if busy >= threads && !card.details.is_empty() && (1..calls).contains(&capacity) {
        let [gets, most] = [calls, capacity].map(format_with_separators);
        card.notes = vec![tr!("gets {gets}")];
        card.details = vec![tr!("can serve {most}"), tr!("max {most}")];
        if part.replicas() > 1 {
            // The card of a replica has no line for details.
            // Translators: {gets} is requests per second, and {limit} is "can serve 200" or "max 200".
            let both = card.details.drain(..).map(|limit| tr!("gets {gets}, {limit}"));
            card.notes = both.chain(card.notes.drain(..)).collect();
        }

        if card.tone != Tone::Bad {
            card.tone = Tone::Doubt;
        }
    }
}

/// Marks a node that is on standby, is faulty, or has failed its health checks.
fn show_status(card: &mut NodeCard, world: &World<Node>, node: &Node, part: &Part) {
    let routes = || world.living().flat_map(|(_, node)| &node.base.caller.routes);
    let mut targets = routes().flat_map(|route| &route.rotation.targets);
    let mut is_held_back = routes()
        .filter(|route| route.callee == part.id)
        .map(|route| {
            route.rotation.targets.iter().any(|target| target.is_spare && target.node == card.node)
        })
        .peekable();

    if node.unanswered_requests() == 0 && is_held_back.peek().is_some() && is_held_back.all(|it| it)
    {
        card.notes = vec![tr!("standby").into()];
        card.tone = Tone::Pending;
    }

    if faultline_sim::Protocol::has_active_fault(node) {
        card.sign = Some(Sign::Fault);
    } else if targets.any(|target| target.node == card.node && !target.is_healthy) {
        card.sign = Some(Sign::Seen);
        let has_room = card.gauge.is_some_and(|(busy, all)| busy < all);
        if has_room && !routes().flat_map(|it| it.rotation.members()).any(|it| it == card.node) {
            card.notes = vec![tr!("taken out").into()];
            card.gauge = None;
        }
    }
}

fn ratio(part: usize, whole: usize) -> String {
    tr!("{part} of {whole}")
}
