//! The stage: users and their retries on the way to the database, who waits there, and how users fared.

use faultline_kit::path::flow::{Counts, Flow};
use faultline_kit::path::{CLIENT, Config as _, Job, Part, stage};
use faultline_sim::stage::{
    Act, Key, Look, Part as Shown, Plot, Saying, Size, Stage, Stream, Tone, Weight, What,
};
use faultline_sim::{Condition, Input, NodeId, Span, Time, World};

use super::config::DATABASE;
use super::retrier::{PATIENT, Retrier};

type Path = World<Part<Retrier>>;

/// An alarm that rings in time may take so long to be heard.
const SLACK: Span = Span::from_ms(100);

/// `again` is how many calls of the last second were retries.
pub fn stage(world: &Path, flow: &Flow, again: u64) -> Stage {
    let (now, last) = (world.now(), flow.last_second(world.now()));
    let services = world.roster().all('s');
    let first = services.first().copied().unwrap_or(DATABASE);
    let [people, mut way] = stage::users(world, last, first);
    if let What::Lane(lane) = &mut way.what {
        let text = format!("+ {}", stage::counted(again, "retry", "retries"));
        lane.streams.push(Stream { look: Look::Failed, a_second: again, back: false, text });
    }
    let mut row = vec![people, way];
    for &service in services {
        let inside = vec![stage::threads(world, service, 0, stage::plain)];
        row.push(stage::server(world, service, "Service", inside));
    }
    for &database in world.roster().all('d') {
        let able = capacity(world, database);
        let inside = vec![
            Shown::text(Key("able", database.number().into()), able, Size::Small, Tone::Quiet),
            Shown::row(
                Key("room", database.number().into()),
                vec![
                    stage::waiting(world, database, 0, stage::plain),
                    stage::threads(world, database, 0, stage::plain),
                ],
            ),
        ];
        row.push(stage::server(world, database, "Database", inside));
    }
    let parts = vec![Shown::row(Key("all", 0), row), over_time(world, flow, now)];
    let sayings = sayings(world, last).into_iter().chain(overdue(world)).collect();
    Stage { parts, acts: acts(world, last), sayings }
}

fn capacity(world: &Path, database: NodeId) -> String {
    let threads = u64::from(world.config().pool(database, 0).threads);
    let work = world.config().work(database).1.us().max(1);
    format!("capacity: {} calls/s", stage::grouped(threads * 1_000_000 / work))
}

/// Users who were served and who were not, over the whole run.
fn over_time(world: &Path, flow: &Flow, now: Time) -> Shown {
    let (width, counts) = flow.over_time();
    let whole = (now.0 / width.us()).max(1) as usize;
    let bars = (0..whole).map(|place| counts.get(place).map_or([0, 0], |it| [it.good, it.bad]));
    let ended = world.ledger().faults().filter_map(|fault| fault.ended).max();
    let mark = ended.map(|time| (time.0 * 100 / width.us(), "the fault ended here".to_string()));
    let plot = Plot {
        bars: bars.collect(),
        tones: [Tone::Good, Tone::Bad],
        names: ["served", "not served"],
        mark,
        ends: ("0 s".into(), format!("{} s", now.0 / 1_000_000)),
        dotted: false,
    };
    Shown::new(Key("fates", 0), What::Plot(plot))
}

fn acts(world: &Path, last: Counts) -> Vec<Act> {
    let mut acts: Vec<Act> = stage::cure(world, DATABASE, "the database").into_iter().collect();
    let well = acts.is_empty();
    let fails = last.bad > last.good;
    let tells = world.config().propagate;
    if well && fails && !tells {
        acts.push(stage::set("Send deadlines with calls", "propagate", 1));
    }
    if well && fails {
        acts.push(stage::set("Serve the newest call first", "order", 1));
    }
    if well && !fails {
        acts.push(Act::new("Pause the database", vec![Input::Pause(DATABASE)]));
        acts.push(Act::new(
            "Make all its work fail",
            vec![Input::Fault(DATABASE, "failing 100%".into())],
        ));
    }
    acts
}

/// As printed, users may wait long after their deadline.
fn overdue(world: &Path) -> Option<Saying> {
    let config = world.config();
    if !config.is_printed() || config.deadline == Span::ZERO {
        return None;
    }
    let late_at = |client: &NodeId| {
        let (client, now) = (world.node(*client)?, world.clock(*client)?);
        let is_late =
            |job: &&Job<_>| job.class.0 != PATIENT && now.since(job.came) > config.deadline + SLACK;
        Some(client.jobs.values().filter(is_late).count() as u64)
    };
    let late: u64 = world.roster().all(CLIENT).iter().filter_map(late_at).sum();
    let more = format!(
        "{} waited for more than {}. The printed code has one alarm for all requests: whoever sets it takes it away \
         from the others.",
        stage::counted(late, "user has", "users have"),
        config.deadline
    );
    let text = "Users wait beyond their deadline, and nothing ends it";
    (late > 0).then(|| Saying::new(Weight::Point, text, more))
}

fn sayings(world: &Path, last: Counts) -> Option<Saying> {
    let room = stage::room(world, DATABASE, 0);
    let works = stage::state(world, DATABASE).1 == Tone::Plain;
    let ill_before = world.ledger().faults().any(|fault| fault.ended.is_some());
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
    let text = match (ill_before, last.good) {
        (true, 0) => "The database works again, but users still get nothing",
        (true, _) => "The database works again, but most users still get nothing",
        (false, _) => "The database works, but most users get nothing",
    };
    Some(Saying::new(Weight::Point, text, more))
}
