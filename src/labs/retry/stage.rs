//! Draws the lab's stage: the users, and their calls and retries to the database. A single manual request is drawn as a
//! tree of calls.

use faultline_kit::path::flow::{Counts, Flow};
use faultline_kit::path::{Config as _, PathNode, carries_calls, stage};
use faultline_sim::stage::{
    Dot, Key, Look, Part, PartKind, PlaceKind, Places, Plot, Stage, Stream, SuggestedAction, Tone,
    Unit, VisibilityCondition,
};
use faultline_sim::{Condition, Input, NodeId, RequestLog, Span, World};

use super::LAB;
use super::call_tree::{CallTree, nodes_in_call_order};
use super::config::DATABASE;
use super::retrier::Retrier;

type RetryWorld = World<PathNode<Retrier>>;

/// Maximum number of dots in a queue. Beyond that, each dot represents several calls.
const MAX_QUEUE_DOTS: u64 = 100;

/// Builds the stage. `calls` holds the numbers of first tries and of retries in the last second: from the users, and
/// to the databases.
pub fn build_stage(
    world: &RetryWorld,
    flow: &Flow,
    calls: [[u64; 2]; 2],
    tree: &CallTree,
    requests: &RequestLog,
) -> Stage {
    let last = flow.last_second(world.now());
    let parts = match tree.to_fan_out_diagram(world) {
        Some(fan) => vec![Part::new(Key("fan", 0), PartKind::Fan(fan))],
        None => vec![request_path_part(world, last, calls, requests), history_plot(world, flow)],
    };
    Stage { parts, acts: suggested_actions(world, last), ..Stage::default() }
}

fn request_path_part(
    world: &RetryWorld,
    last: Counts,
    calls: [[u64; 2]; 2],
    requests: &RequestLog,
) -> Part {
    let (path, services) = (nodes_in_call_order(world), world.roster().all('s'));
    let mut row = vec![stage::users_or_waiting(world, last, requests)];
    row.extend(backoff_queue(world));
    for (index, &service) in services.iter().enumerate() {
        let are_lost = world.condition(path[index]) == Some(Condition::Up)
            && carries_calls(world, &path[..=index])
            && stage::loses_calls(world, path[index], service);
        let text = if are_lost { "Calls are lost" } else { "" };
        row.push(match index {
            0 => retry_lane(world, &path[..1], &[service], calls[0]),
            _ => stage::onward_lane(world, &path[..index + 2], last.offered, text),
        });
        let mut threads = stage::threads(world, service, 0, stage::no_letter);
        if let PartKind::Places(places) = &mut threads.what {
            // A crashed service has lost a thousand threads, which would fill the picture.
            places.lost = places.lost.min(MAX_QUEUE_DOTS);
        }
        let threads = threads.only(VisibilityCondition::Wide);
        let inside = (services.len() == 1).then_some(threads).into_iter().collect();
        let card = Unit::card(LAB.node_name(service)).children(inside);
        row.push(stage::as_node_part(world, service, card));
    }
    row.push(retry_lane(world, &path[..path.len() - 1], world.roster().all('d'), calls[1]));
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

/// Returns the lane to `callees`, with first tries and retries. `callers` lists the path so far, from the client.
fn retry_lane(
    world: &RetryWorld,
    callers: &[NodeId],
    callees: &[NodeId],
    [first, retries]: [u64; 2],
) -> Part {
    let from = callers[callers.len() - 1];
    let is_sending = world.condition(from) == Some(Condition::Up) && carries_calls(world, callers);
    let are_lost = callees.iter().all(|to| stage::loses_calls(world, from, *to));
    let stream = |look, count, one, many| {
        let (a_second, text) =
            if is_sending { (count, stage::counted(count, one, many)) } else { (0, String::new()) };
        Stream { look, a_second, back: false, text }
    };
    let mut first = stream(Look::Waits, first, "new/s", "new/s");
    if is_sending && are_lost {
        first.text = "Calls are lost".into();
    }
    let streams = vec![first, stream(Look::Failed, retries, "retry/s", "retries/s")];
    stage::lane_between(world, from, callees[0], streams)
}

/// Returns the part of the stage that shows the users who are waiting to retry. Returns `None` unless the client calls
/// the database directly.
fn backoff_queue(world: &RetryWorld) -> Option<Part> {
    let jobs = world.node(NodeId::client(1)).into_iter().flat_map(|client| client.jobs.values());
    let count = jobs.filter(|job| job.calls > 0 && job.open == 0).count() as u64;
    let text = format!("{} to retry", stage::counted(count, "user waits", "users wait"));
    world.roster().all('s').is_empty().then(|| anonymous_queue("backoff", count, text))
}

/// Returns a database's queue. A paused database takes no calls, so they pile up in front of it.
fn database_queue(world: &RetryWorld, database: NodeId) -> Part {
    if world.condition(database) != Some(Condition::Paused) {
        return stage::waiting(world, database, 0, stage::no_letter);
    }
    let held = world.flights().filter(|(flight, _)| flight.to == database).count() as u64;
    let count = held + stage::pool_usage(world, database, 0).waiting;
    let text = match count {
        0 => "No calls wait".into(),
        _ => format!("{} up", stage::counted(count, "call piles", "calls pile")),
    };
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
    let window = if flow.total.offered > 200 { Span::from_ms(300) } else { Span::ZERO };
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
    let mut acts = stage::repair_actions(world, &LAB);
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
