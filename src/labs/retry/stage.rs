//! Draws the lab's stage: the users, and their calls and retries to the database. A single manual request is drawn as a
//! tree of calls.

use faultline_kit::path::flow::{Counts, Flow};
use faultline_kit::path::{CLIENT, Config as _, Job, PathNode, stage};
use faultline_sim::stage::{
    Dot, Headline, Key, Look, Part, PartKind, PlaceKind, Places, Plot, Priority, Stage, Stream,
    SuggestedAction, Tone, Unit, VisibilityCondition,
};
use faultline_sim::{Condition, Input, NodeId, Span, World};

use super::call_tree::CallTree;
use super::config::DATABASE;
use super::retrier::{NO_TIME_LIMIT_CLASS, Retrier};

type RetryWorld = World<PathNode<Retrier>>;

/// Grace period after a deadline before a request counts as overdue.
const DEADLINE_GRACE: Span = Span::from_ms(100);

/// Builds the stage. `retries` is the number of retries in the last second.
pub fn build_stage(world: &RetryWorld, flow: &Flow, retries: u64, tree: &CallTree) -> Stage {
    let last = flow.last_second(world.now());
    let parts = match tree.to_fan_out_diagram(world) {
        Some(fan) => vec![Part::new(Key("fan", 0), PartKind::Fan(fan))],
        None => vec![request_path_part(world, last, retries), history_plot(world, flow)],
    };
    let sayings = overload_headline(world, last)
        .into_iter()
        .chain(overdue_headline(world))
        .chain(tree.headline())
        .collect();
    Stage { parts, acts: suggested_actions(world, last), sayings }
}

fn request_path_part(world: &RetryWorld, last: Counts, retry_count: u64) -> Part {
    let (client, services) = (NodeId::client(1), world.roster().all('s'));
    let stream = |look, a_second, text| Stream { look, a_second, back: false, text };
    let first =
        stream(Look::Waits, last.offered, stage::counted(last.offered, "first try", "first tries"));
    let retries =
        stream(Look::Failed, retry_count, stage::counted(retry_count, "retry", "retries"));
    let mut row = vec![stage::users_figure(world, last)];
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
        row.push(stage::server(
            world,
            service,
            "Service",
            (services.len() == 1).then_some(threads).into_iter().collect(),
        ));
        from = service;
    }
    row.push(stage::lane_between(world, from, DATABASE, vec![first, retries]));
    let databases = world.roster().all('d').iter().map(|&database| {
        let room = vec![
            stage::waiting(world, database, 0, stage::no_letter),
            stage::threads(world, database, 0, stage::no_letter).only(VisibilityCondition::Wide),
        ];
        let unit = Unit::drum(format!("Database {database}"))
            .note(capacity_label(world, database), Tone::Quiet);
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
    const MAX_QUEUE_DOTS: u64 = 100;
    let client = world.node(NodeId::client(1)).filter(|_| world.roster().all('s').is_empty())?;
    let count = client.jobs.values().filter(|job| job.calls > 0 && job.open == 0).count() as u64;
    let each = count.div_ceil(MAX_QUEUE_DOTS).max(1);
    let dot = |index| Dot {
        key: Key("backing off", index),
        look: Look::Waits,
        letter: None,
        place: index as u32,
        touch: None,
    };
    let text = format!("{} to retry", stage::counted(count, "user waits", "users wait"));
    let dots = Places::bare((0..count.div_ceil(each)).map(dot).collect(), text);
    let places = Places {
        kind: PlaceKind::Queue,
        each,
        places: Some((count / each).max(50) * each),
        tone: Tone::Doubt,
        ..dots
    };
    Some(Part::new(Key("backoff", 0), PartKind::Places(places)))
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
    let mark = ended.map(|time| (time.0 * 100 / width.us(), "| The fault ends".to_string()));
    let window = if flow.total.offered > 200 { Span::from_ms(500) } else { Span::ZERO };
    let plot = stage::history_plot(
        flow,
        world.now(),
        window,
        ["Users served", "Calls at the database"],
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

/// Returns a headline if the course's code (the as-printed variant) keeps users waiting past their deadline.
fn overdue_headline(world: &RetryWorld) -> Option<Headline> {
    let config = world.config();
    if !config.is_printed() || config.deadline == Span::ZERO {
        return None;
    }
    let late_at = |client: &NodeId| {
        let (client, now) = (world.node(*client)?, world.clock(*client)?);
        let is_late = |job: &&Job<_>| {
            job.class.0 != NO_TIME_LIMIT_CLASS
                && now.since(job.came) > config.deadline + DEADLINE_GRACE
        };
        Some(client.jobs.values().filter(is_late).count() as u64)
    };
    let late: u64 = world.roster().all(CLIENT).iter().filter_map(late_at).sum();
    let more = format!(
        "{} waited for more than {}. The printed code has one alarm for all requests, so each \
             request cancels the alarm of the one before.",
        stage::counted(late, "user has", "users have"),
        config.deadline
    );
    let text = "Users wait beyond their deadline, because no timeout fires";
    (late > 0).then(|| Headline::new(Priority::Point, text, more))
}

fn overload_headline(world: &RetryWorld, last: Counts) -> Option<Headline> {
    let room = stage::pool_usage(world, DATABASE, 0);
    let works = stage::state(world, DATABASE).1 == Tone::Plain;
    let had_fault = world.ledger().faults().any(|fault| fault.ended.is_some());
    if world.condition(DATABASE) != Some(Condition::Up) || !works || last.bad <= last.good {
        return None;
    }
    let more = match room.abandoned + room.busy_for_nobody {
        0 => format!(
            "{} reached it in the last second.",
            stage::counted(last.reached, "call", "calls")
        ),
        _ => "It is busy with calls whose callers have given up and retried.".to_string(),
    };
    let text = match (had_fault, last.good) {
        (true, 0) => "The database works again, but users still get nothing",
        (true, _) => "The database works again, but most users still get nothing",
        (false, _) => "The database works, but most users get nothing",
    };
    Some(Headline::new(Priority::Point, text, more))
}
