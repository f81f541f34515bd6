//! Draws the lab's stage: the users, the service with its queue and threads, and the time that a new request waits.

use faultline_kit::detection::stage::brief;
use faultline_kit::path::flow::{Counts, Flow};
use faultline_kit::path::{Arrivals, PathNode, carries_answers, carries_calls, stage};
use faultline_sim::stage::{
    Key, Lane, Look, Part, PartKind, Stage, Stream, SuggestedAction, Tank, Tone, Unit,
    VisibilityCondition,
};
use faultline_sim::{Condition, NodeId, RequestLog, Span, World};

use super::LAB;
use super::config::SheddingPolicy;
use super::shedder::{SERVICE, Shedder};

type ShedWorld = World<PathNode<Shedder>>;

/// Maximum length of a queue that is drawn as one row of large dots.
const MAX_SINGLE_ROW_QUEUE_LEN: usize = 10;

pub fn build_stage(world: &ShedWorld, flow: &Flow, requests: &RequestLog) -> Stage {
    let (last, config) = (flow.last_second(world.now()), world.config());
    let logged = stage::with_logged_outcomes(last, requests);
    let path = [&[NodeId::client(1)], world.roster().all(SERVICE.letter())].concat();
    let way = stage::current_users_lane(world, flow, logged, &path);
    let crowd = stage::users_or_waiting(world, last, requests);
    // The wide layout shows served calls in a separate lane that leaves the service.
    let good = if config.layers == 1 { 0 } else { logged.good };
    let mut arriving = stage::current_users_lane(world, flow, Counts { good, ..logged }, &path);
    if let PartKind::Lane(lane) = &mut arriving.what {
        lane.streams.retain(|stream| config.layers > 1 || stream.look != Look::Served);
    }
    let mut row = vec![
        crowd,
        arriving.only(VisibilityCondition::Wide),
        way.only(VisibilityCondition::Upright),
    ];
    row.extend(service_cards(world, &path, last));
    let (a_second, text) = match carries_answers(world, &path) {
        true => (logged.good, format!("{} served in time", logged.good)),
        false => (0, "No answers".into()),
    };
    let served = Stream { look: Look::Served, a_second, back: false, text };
    let lane = Lane { between: None, streams: vec![served], cut: false };
    row.extend((config.layers == 1).then(|| {
        Part::new(Key("served", 0), PartKind::Lane(lane)).only(VisibilityCondition::Wide)
    }));
    let below = vec![rates_plot(world, flow).only(VisibilityCondition::Wide), wait_gauge(world)];
    Stage {
        parts: vec![Part::along(row), Part::along(below)],
        acts: suggested_actions(world, last),
        ..Stage::default()
    }
}

/// Returns a gauge that compares the time needed to drain the queue with the users' timeout.
fn wait_gauge(world: &ShedWorld) -> Part {
    let (config, user_timeout) = (world.config(), world.config().user_timeout);
    let services = world.roster().all(SERVICE.letter());
    let waiting = services.iter().map(|id| stage::pool_usage(world, *id, 0).waiting).sum::<u64>();
    let nodes = services.iter().filter_map(|id| world.node(*id));
    let per_call = nodes.fold(config.work_time, |sum, node| sum + node.health.slow);
    let threads = stage::pool_usage(world, NodeId::new(SERVICE.letter(), config.layers), 0).threads;
    let wait = Span(waiting.saturating_mul(per_call.us()) / threads.max(1));
    let is_running = services.iter().all(|id| world.condition(*id) == Some(Condition::Up));
    let (value, text, tone) = match (is_running, waiting) {
        (false, _) => (0, "No work gets done".into(), Tone::Quiet),
        (true, 0) => (0, "The queue is empty".into(), Tone::Good),
        (true, _) => {
            let tone = if wait > user_timeout { Tone::Bad } else { Tone::Good };
            (wait.us(), format!("The queue holds {} of work", brief(wait)), tone)
        }
    };
    let tank = Tank {
        value,
        max: user_timeout.us() * 5 / 4,
        limit: Some((user_timeout.us(), format!("Users give up after {user_timeout}"))),
        text,
        tone,
        upright: false,
    };
    Part::new(Key("wait", 0), PartKind::Tank(tank))
}

fn suggested_actions(world: &ShedWorld, last: Counts) -> Vec<SuggestedAction> {
    let config = world.config();
    let mut acts = stage::repair_actions(world, &LAB);
    let twice = 2 * config.capacity();
    let overloaded = last.offered > config.capacity();
    match config.policy {
        SheddingPolicy::None => acts.push(stage::set("Bound the queue", "policy", 1)),
        _ if overloaded => acts.push(stage::set("Accept every request", "policy", 0)),
        _ => {}
    }
    if !overloaded && config.rate != twice {
        let label = format!("Send {} calls/s", stage::format_with_separators(twice));
        acts.insert(0, stage::set(label, "rate", twice.clamp(1, 5_000)));
    }
    acts
}

/// Returns the load in calls per second: the configured rate if the users keep to it, and otherwise the measured rate.
pub fn load(world: &ShedWorld, last: Counts) -> u64 {
    let config = world.config();
    let has_rate =
        matches!(config.arrivals, Arrivals::Constant | Arrivals::Poisson | Arrivals::Burst);
    match has_rate && world.condition(NodeId::client(1)) == Some(Condition::Up) {
        true => config.rate,
        // The counts cover up to 1.1 s.
        false => last.offered * 10 / 11,
    }
}

/// Returns the cards of the services on `path`, with the lanes between them.
fn service_cards(world: &ShedWorld, path: &[NodeId], last: Counts) -> Vec<Part> {
    let (config, mut row) = (world.config(), Vec::new());
    let capacity = stage::format_with_separators(config.capacity());
    let (note, tone) = match carries_calls(world, path) && load(world, last) > config.capacity() {
        _ if !path[1..].iter().all(|id| world.is_prompt(*id)) => {
            (format!("Normally serves about {capacity} calls/s"), Tone::Quiet)
        }
        true => (format!("Overloaded: can serve about {capacity} calls/s"), Tone::Doubt),
        false => (format!("Can serve about {capacity} calls/s"), Tone::Quiet),
    };
    for (index, &service) in path.iter().enumerate().skip(1) {
        let mut queue = stage::waiting(world, service, 0, stage::no_letter);
        let threads = stage::threads(world, service, 0, stage::no_letter);
        let PartKind::Places(places) = &mut queue.what else { continue };
        if config.layers == 1
            && places.places.is_some_and(|all| all <= MAX_SINGLE_ROW_QUEUE_LEN as u64)
        {
            places.across = MAX_SINGLE_ROW_QUEUE_LEN;
        }
        // On a phone, every service after the first shows only the length of its queue.
        let compact = Unit::card(LAB.node_name(service))
            .note(&places.text, places.tone)
            .children(vec![threads.clone()]);
        let room = vec![queue, threads];
        let inside =
            if config.layers == 1 { Part::side_by_side(room) } else { Part::stacked(room) };
        let unit = Unit::card(LAB.node_name(service)).note(&note, tone).children(vec![inside]);
        let full = stage::as_node_part(world, service, unit);
        if service == SERVICE {
            row.push(full);
            continue;
        }
        row.extend([
            stage::onward_lane(world, &path[..=index], last.reached, ""),
            full.only(VisibilityCondition::Wide),
            stage::as_node_part(world, service, compact).only(VisibilityCondition::Upright),
        ]);
    }
    row
}

fn rates_plot(world: &ShedWorld, flow: &Flow) -> Part {
    let mut rates = stage::history_plot(
        flow,
        world.now(),
        Span::from_ms(300),
        ["Calls served in time", "Calls sent"],
        |it| [it.good, it.offered],
    );
    // A bar counts hundredths of a call per interval. The mark at 0 is the vertical axis.
    let peak = rates.bars.iter().map(|[served, rest]| served + rest).max().unwrap_or(0);
    let peak = stage::format_with_separators(peak * 10_000 / flow.over_time().0.us());
    rates.mark = Some((0, format!("Top bar: {peak}/s")));
    Part::new(Key("rates", 0), PartKind::Plot(rates))
}
