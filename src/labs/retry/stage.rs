//! Draws the lab's stage: the users, and their calls and retries to the database. A single manual request is drawn as a
//! tree of calls.

use faultline_kit::path::flow::{Counts, Flow};
use faultline_kit::path::{Config as _, PathNode, stage};
use faultline_sim::stage::{
    Dot, Key, Look, Part, PartKind, PlaceKind, Places, Plot, Stage, Stream, SuggestedAction, Tone,
    Unit, VisibilityCondition,
};
use faultline_sim::{Condition, Input, NodeId, RequestLog, Span, World};

use super::LAB;
use super::call_tree::CallTree;
use super::config::DATABASE;
use super::retrier::Retrier;

type RetryWorld = World<PathNode<Retrier>>;

/// Maximum number of dots in a queue. Beyond that, each dot represents several calls.
const MAX_QUEUE_DOTS: u64 = 100;

/// Builds the stage. `retries` is the number of retries in the last second.
pub fn build_stage(
    world: &RetryWorld,
    flow: &Flow,
    retries: u64,
    tree: &CallTree,
    requests: &RequestLog,
) -> Stage {
    let last = flow.last_second(world.now());
    let parts = match tree.to_fan_out_diagram(world) {
        Some(fan) => vec![Part::new(Key("fan", 0), PartKind::Fan(fan))],
        None => vec![request_path_part(world, last, retries, requests), history_plot(world, flow)],
    };
    Stage { parts, acts: suggested_actions(world, last), ..Stage::default() }
}

fn request_path_part(
    world: &RetryWorld,
    last: Counts,
    retry_count: u64,
    requests: &RequestLog,
) -> Part {
    let (client, services) = (NodeId::client(1), world.roster().all('s'));
    let stream = |look, a_second, text| Stream { look, a_second, back: false, text };
    let first =
        stream(Look::Waits, last.offered, stage::counted(last.offered, "first try", "first tries"));
    let retries =
        stream(Look::Failed, retry_count, stage::counted(retry_count, "retry", "retries"));
    let mut row = vec![stage::users_or_waiting(world, last, requests)];
    row.extend(backoff_queue(world));
    let mut from = client;
    for &service in services {
        row.push(stage::lane_between(
            world,
            from,
            service,
            vec![stream(Look::Waits, last.offered, String::new())],
        ));
        let threads =
            stage::threads(world, service, 0, stage::no_letter).only(VisibilityCondition::Wide);
        let inside = (services.len() == 1).then_some(threads).into_iter().collect();
        let card = Unit::card(LAB.node_name(service)).children(inside);
        row.push(stage::as_node_part(world, service, card));
        from = service;
    }
    row.push(stage::lane_between(world, from, DATABASE, vec![first, retries]));
    let databases = world.roster().all('d').iter().map(|&database| {
        let room = vec![
            database_queue(world, database),
            stage::threads(world, database, 0, stage::no_letter).only(VisibilityCondition::Wide),
        ];
        let unit =
            Unit::drum(LAB.node_name(database)).note(capacity_label(world, database), Tone::Quiet);
        stage::as_node_part(
            world,
            database,
            unit.children(if database == DATABASE { room } else { Vec::new() }),
        )
    });
    row.push(Part::across(databases.collect()));
    Part::along(row)
}

/// Returns the part of the stage that shows the users who are waiting to retry. Returns `None` unless the client calls
/// the database directly.
fn backoff_queue(world: &RetryWorld) -> Option<Part> {
    let client = world.node(NodeId::client(1)).filter(|_| world.roster().all('s').is_empty())?;
    let count = client.jobs.values().filter(|job| job.calls > 0 && job.open == 0).count() as u64;
    let text = format!("{} to retry", stage::counted(count, "user waits", "users wait"));
    Some(anonymous_queue("backoff", count, text))
}

/// Returns a database's queue. A paused database takes no calls, so they pile up in front of it.
fn database_queue(world: &RetryWorld, database: NodeId) -> Part {
    if world.condition(database) != Some(Condition::Paused) {
        return stage::waiting(world, database, 0, stage::no_letter);
    }
    let held = world.flights().filter(|(flight, _)| flight.to == database).count() as u64;
    let count = held + stage::pool_usage(world, database, 0).waiting;
    let text = format!("{} up", stage::counted(count, "call piles", "calls pile"));
    anonymous_queue("held", count, text)
}

/// Returns a queue of `count` calls that cannot be selected.
fn anonymous_queue(name: &'static str, count: u64, text: String) -> Part {
    let each = count.div_ceil(MAX_QUEUE_DOTS).max(1);
    let dot = |index: u64| Dot {
        key: Key(name, index + 1),
        look: Look::Waits,
        letter: None,
        place: index as u32,
        touch: None,
    };
    let dots = Places::bare((0..count.div_ceil(each)).map(dot).collect(), text);
    let places = Places {
        kind: PlaceKind::Queue,
        each,
        places: Some((count / each).max(50) * each),
        tone: Tone::Doubt,
        ..dots
    };
    Part::new(Key(name, 0), PartKind::Places(places))
}

fn capacity_label(world: &RetryWorld, database: NodeId) -> String {
    let threads = u64::from(world.config().pool(database, 0).threads);
    let work = world.config().work(database).1.us().max(1);
    format!("Can serve {} calls/s", stage::format_with_separators(threads * 1_000_000 / work))
}

/// Returns a plot of database calls and users served over the whole run.
fn history_plot(world: &RetryWorld, flow: &Flow) -> Part {
    let (width, _) = flow.over_time();
    let ended = world.ledger().faults().filter_map(|fault| fault.ended).max();
    let ended = ended.filter(|_| world.ledger().faults().all(|fault| !fault.present));
    let mark = ended.map(|time| (time.0 * 100 / width.us(), "| The fault ends".to_string()));
    let window = if flow.total.offered > 200 { Span::from_ms(500) } else { Span::ZERO };
    let plot = stage::history_plot(
        flow,
        world.now(),
        window,
        ["Requests served", "Calls at the database"],
        |it| [it.good, it.reached],
    );
    Part::new(Key("history", 0), PartKind::Plot(Plot { mark, ..plot }))
}

fn suggested_actions(world: &RetryWorld, last: Counts) -> Vec<SuggestedAction> {
    let mut acts: Vec<SuggestedAction> =
        stage::repair_action(world, DATABASE, "the database").into_iter().collect();
    let is_healthy = acts.is_empty();
    let fails = last.bad > last.good;
    let sends_deadlines = world.config().propagate;
    if is_healthy && fails && !sends_deadlines {
        acts.push(stage::set("Send deadlines with calls", "propagate", 1));
    }
    if is_healthy && fails {
        acts.push(stage::set("Serve the newest call first", "order", 1));
    }
    if is_healthy && !fails {
        acts.push(SuggestedAction::new("Pause the database", vec![Input::Pause(DATABASE)]));
        acts.push(SuggestedAction::new(
            "Make every call fail",
            vec![Input::Fault(DATABASE, "failing 100%".into())],
        ));
    }
    acts
}
