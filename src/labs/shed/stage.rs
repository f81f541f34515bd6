//! Draws the lab's stage: the users, the service with its queue and threads, and the time that a new request waits.

use faultline_kit::detection::stage::brief;
use faultline_kit::path::flow::{Counts, Flow};
use faultline_kit::path::{Arrivals, PathNode, stage};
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
    let [_, way] = stage::users(world, logged, SERVICE);
    let crowd = stage::users_or_waiting(world, last, requests);
    // The wide layout shows served calls in a separate lane that leaves the service.
    let mut arriving = way.clone();
    if let PartKind::Lane(lane) = &mut arriving.what {
        lane.streams.retain(|stream| config.layers > 1 || stream.look != Look::Served);
    }
    let mut row = vec![
        crowd,
        arriving.only(VisibilityCondition::Wide),
        way.only(VisibilityCondition::Upright),
    ];
    let capacity = stage::format_with_separators(config.capacity());
    let (note, tone) = match load(world, last) > config.capacity() {
        true if last.refused > 0 => {
            (format!("Overloaded: rejects calls beyond its {capacity}/s"), Tone::Doubt)
        }
        true => (format!("Overloaded: can serve only {capacity} calls/s"), Tone::Doubt),
        false => (format!("Can serve {capacity} calls/s"), Tone::Quiet),
    };
    let mut caller = None;
    for &service in world.roster().all(SERVICE.letter()) {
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
        let Some(caller) = caller.replace(service) else {
            row.push(full);
            continue;
        };
        let calls =
            Stream { look: Look::Waits, a_second: last.reached, back: false, text: String::new() };
        row.extend([
            stage::lane_between(world, caller, service, vec![calls]),
            full.only(VisibilityCondition::Wide),
            stage::as_node_part(world, service, compact).only(VisibilityCondition::Upright),
        ]);
    }
    let served = Stream {
        look: Look::Served,
        a_second: logged.good,
        back: false,
        text: format!("{} served in time", logged.good),
    };
    let lane = Lane { between: None, streams: vec![served], cut: false };
    row.extend((config.layers == 1).then(|| {
        Part::new(Key("served", 0), PartKind::Lane(lane)).only(VisibilityCondition::Wide)
    }));
    let rates = stage::history_plot(
        flow,
        world.now(),
        Span::from_secs(1),
        ["Calls served in time", "Calls that arrive"],
        |it| [it.good, it.offered],
    );
    let below = vec![
        Part::new(Key("rates", 0), PartKind::Plot(rates)).only(VisibilityCondition::Wide),
        wait_gauge(world),
    ];
    Stage {
        parts: vec![Part::along(row), Part::along(below)],
        acts: suggested_actions(world, last),
        ..Stage::default()
    }
}

/// Returns a gauge that compares the time needed to drain the queue with the users' timeout.
fn wait_gauge(world: &ShedWorld) -> Part {
    let (config, user_timeout) = (world.config(), world.config().user_timeout);
    let waiting = world
        .roster()
        .all(SERVICE.letter())
        .iter()
        .map(|id| stage::pool_usage(world, *id, 0).waiting)
        .sum::<u64>();
    let wait = Span(waiting * 1_000_000 / config.capacity().max(1));
    let tank = Tank {
        value: wait.us(),
        max: user_timeout.us() * 5 / 4,
        limit: Some((user_timeout.us(), format!("Users give up after {user_timeout}"))),
        text: format!("The queue holds {} of work", brief(wait)),
        tone: if wait > user_timeout { Tone::Bad } else { Tone::Good },
        upright: false,
    };
    Part::new(Key("wait", 0), PartKind::Tank(tank))
}

fn suggested_actions(world: &ShedWorld, last: Counts) -> Vec<SuggestedAction> {
    let config = world.config();
    let worker = NodeId::new(SERVICE.letter(), config.layers);
    let mut acts: Vec<SuggestedAction> =
        stage::repair_action(world, worker, &LAB.node_in_sentence(worker)).into_iter().collect();
    let twice = 2 * config.capacity();
    let overloaded = last.offered > config.capacity();
    match config.policy {
        SheddingPolicy::None => acts.push(stage::set("Bound the queue", "policy", 1)),
        _ if overloaded => acts.push(stage::set("Accept every request", "policy", 0)),
        _ => {}
    }
    if !overloaded {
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
