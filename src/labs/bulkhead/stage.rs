//! The stage: the gateway's threads with the walls between them, the three services, and how their users fared.

use faultline_kit::path::shares::Shares;
use faultline_kit::path::{Part, stage};
use faultline_sim::stage::{
    Act, Dot, Key, Look, Part as Shown, Places, Saying, Stage, Stream, Tone, Weight, What,
};
use faultline_sim::{Input, NodeId, World};

use super::config::{DEPENDENCIES, Walls, behind};
use super::gate::{GATEWAY, Gate, NAMES};

type Path = World<Part<Gate>>;

/// How the users of one service fared in the last second: served, and not.
type Fates = [(u64, u64); DEPENDENCIES];

pub fn stage(world: &Path, shares: &Shares) -> Stage {
    let fates: Fates =
        std::array::from_fn(|which| shares.last_second(world.now(), which..which + 1));
    let mut inside = Vec::new();
    for place in 0..world.node(GATEWAY).map_or(0, |gateway| gateway.pools.len()) {
        if place > 0 {
            inside.push(Shown::new(Key("wall", place as u64), What::Wall));
        }
        let room = vec![
            stage::waiting(world, GATEWAY, place, letter),
            stage::threads(world, GATEWAY, place, letter),
        ];
        inside.push(Shown::row(Key("room", place as u64), room));
    }
    let rows = (0..DEPENDENCIES).map(|which| dependency(world, which, fates[which])).collect();
    let heads = vec!["", "", "Users in the last second"];
    let row = vec![
        stage::server(world, GATEWAY, "Gateway", inside),
        Shown::new(Key("services", 0), What::Table { heads, rows }),
    ];
    let sayings = sayings(world, &fates).into_iter().collect();
    Stage { parts: vec![Shown::row(Key("all", 0), row)], acts: acts(world), sayings }
}

fn letter(class: u8) -> Option<char> {
    NAMES.get(usize::from(class))?.chars().next()
}

/// The service that does the work for a dependency: the last of its row.
fn worker(world: &Path, which: usize) -> NodeId {
    let mut service = NodeId::new('s', which as u8 + 1);
    while let Some(next) = behind(service, world.config().layers) {
        service = next;
    }
    service
}

/// The way to a service, the service, and its users.
fn dependency(world: &Path, which: usize, (good, bad): (u64, u64)) -> Vec<Shown> {
    let first = NodeId::new('s', which as u8 + 1);
    let text = String::new();
    let stream = Stream { look: Look::Waits, a_second: good, back: false, text };
    let title = format!("Service {}", NAMES[which]);
    let look = |rank| {
        if rank * (good + bad) < good * (good + bad).min(8) { Look::Served } else { Look::Failed }
    };
    let dots = (0..(good + bad).min(8)).map(|rank| Dot {
        key: Key("user", (which as u64) << 8 | rank),
        look: look(rank),
        letter: None,
        place: rank as u32,
        touch: None,
    });
    let figure = match good + bad {
        0 => "no answer yet".to_string(),
        all => format!("{good} of {all} served"),
    };
    let mut users = Places::bare(dots.collect(), figure);
    users.tone = if bad > good { Tone::Bad } else { Tone::Good };
    vec![
        stage::way(world, GATEWAY, first, vec![stream]),
        stage::server(world, worker(world, which), &title, Vec::new()),
        Shown::new(Key("users of", which as u64), What::Places(users)),
    ]
}

fn acts(world: &Path) -> Vec<Act> {
    let service = worker(world, 0);
    if let Some(cure) = stage::cure(world, service, "service A") {
        return vec![cure, stage::set("Give up calls after 0.5 s", "call_timeout_ms", 500)];
    }
    let first = NodeId::new('s', 1);
    if world.is_cut(GATEWAY, first) {
        let heal = vec![Input::Heal(GATEWAY, first), Input::Heal(first, GATEWAY)];
        return vec![Act::new("Mend the link to service A", heal)];
    }
    let cut = vec![Input::Cut(GATEWAY, first), Input::Cut(first, GATEWAY)];
    vec![stage::hang(service, "service A"), Act::new("Cut the link to service A", cut)]
}

fn sayings(world: &Path, fates: &Fates) -> Option<Saying> {
    let (state, tone) = stage::state(world, worker(world, 0));
    let [(_, a_bad), b, c] = *fates;
    if tone == Tone::Plain || a_bad == 0 {
        return None;
    }
    let ill = format!("Service A {}", stage::does(&state));
    let (lost, well) =
        (|(good, bad): (u64, u64)| good == 0 && bad > 0, |(good, bad)| good > 0 && bad == 0);
    let room = stage::room(world, GATEWAY, 0);
    let (text, more) = match world.config().walls {
        Walls::Shared if lost(b) && lost(c) => (
            format!("{ill}, and nobody can use B and C, either"),
            format!(
                "{} of the gateway's {} threads are busy. B and C work, but no thread is free to call them.",
                room.busy, room.threads
            ),
        ),
        Walls::Shared if b.1 > b.0 || c.1 > c.0 => (
            format!("{ill}, and most users of B and C are not served, either"),
            "All services share the gateway's threads.".into(),
        ),
        _ if well(b) && well(c) => {
            let more = match world.config().walls {
                Walls::Shared => "They share the gateway's threads, and some are still free.",
                Walls::Pools => "Each service has its own threads in the gateway.",
                Walls::Semaphores => "The number of calls in progress is limited for each service.",
            };
            (format!("{ill}, and B and C are not affected"), more.into())
        }
        _ => return None,
    };
    Some(Saying::new(Weight::Point, text, more))
}
