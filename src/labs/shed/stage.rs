//! The stage: users, the service with its queue and its threads, and how ten users fared.

use faultline_kit::path::flow::Counts;
use faultline_kit::path::{Part, stage};
use faultline_sim::stage::{
    Act, Key, Look, Part as Shown, Saying, Size, Stage, Stream, Tone, Weight, What,
};
use faultline_sim::{NodeId, World};

use super::config::Policy;
use super::shedder::{SERVICE, Shedder};

type Path = World<Part<Shedder>>;

pub fn stage(world: &Path, last: Counts) -> Stage {
    let [people, mut way] = stage::users(world, last, SERVICE);
    if let What::Lane(lane) = &mut way.what {
        let text = format!("{} rejected at once", last.refused);
        lane.streams.push(Stream {
            look: Look::Rejected,
            a_second: last.refused,
            back: true,
            text,
        });
    }
    let mut row = vec![people, way];
    for &service in world.roster().all(SERVICE.letter()) {
        let number = service.number().into();
        let able =
            format!("capacity: {} calls/s on average", stage::grouped(world.config().capacity()));
        let inside = vec![
            Shown::text(Key("able", number), able, Size::Small, Tone::Quiet),
            Shown::row(
                Key("room", number),
                vec![
                    stage::waiting(world, service, 0, stage::plain),
                    stage::threads(world, service, 0, stage::plain),
                ],
            ),
        ];
        row.push(stage::server(world, service, "Service", inside));
    }
    row.push(stage::fates(last, world.now()));
    let sayings = sayings(world, last).into_iter().collect();
    Stage { parts: vec![Shown::row(Key("all", 0), row)], acts: acts(world, last), sayings }
}

fn acts(world: &Path, last: Counts) -> Vec<Act> {
    let config = world.config();
    let worker = NodeId::new(SERVICE.letter(), config.layers);
    let mut acts: Vec<Act> = stage::cure(world, worker, "the service").into_iter().collect();
    let twice = 2 * config.capacity();
    let overloaded = last.offered > config.capacity();
    match config.policy {
        Policy::None => acts.push(stage::set("Bound the queue", "policy", 1)),
        _ if overloaded => acts.push(stage::set("Accept every request", "policy", 0)),
        _ => {}
    }
    if !overloaded {
        let label = format!("Send {} calls/s", stage::grouped(twice));
        acts.insert(0, stage::set(label, "rate", twice.clamp(1, 5_000)));
    }
    acts
}

fn sayings(world: &Path, last: Counts) -> Option<Saying> {
    let capacity = world.config().capacity();
    let Counts { offered, good, bad, refused, .. } = last;
    if offered <= capacity || good + bad == 0 {
        return None;
    }
    let load = format!(
        "The load is {} calls/s, and the capacity is {}",
        stage::grouped(offered),
        stage::grouped(capacity)
    );
    let queue = world.node(SERVICE).map(|service| service.pools[0].queue.len() as u64);
    let waiting = queue.unwrap_or(0);
    let (text, more) = match () {
        () if refused == 0 && good == 0 => (
            "No call is rejected, and nobody is served in time".to_string(),
            format!("{load}. The queue holds {}.", stage::grouped(waiting)),
        ),
        () if refused == 0 && bad * 2 > good + bad => (
            "No call is rejected, and hardly anybody is served in time".to_string(),
            format!("{load}. The queue holds {}.", stage::grouped(waiting)),
        ),
        () if refused > 0 && bad == refused => (
            format!(
                "{} are rejected at once, and all others are served in time",
                share(refused, good + bad)
            ),
            format!("{load}. {} of {} were served in the last second.", good, good + bad),
        ),
        () if refused > 0 => (
            format!(
                "{} are rejected at once, and {} of the others are served in time",
                share(refused, good + bad),
                share(good, good + bad - refused).to_lowercase()
            ),
            format!("{load}. {} of {} were served in the last second.", good, good + bad),
        ),
        () => return None,
    };
    Some(Saying::new(Weight::Point, text, more))
}

/// A share in words that are true of it.
fn share(part: u64, all: u64) -> &'static str {
    match part * 100 / all.max(1) {
        0 if part == 0 => "None",
        0..=19 => "A few",
        20..=44 => "Some",
        45..=55 => "About half",
        56..=89 => "Most",
        _ if part == all => "All",
        _ => "Nearly all",
    }
}
