//! The stage: what each process did in the last seconds, the restarts that count, and the operator.

use faultline_sim::stage::{
    Act, Card, Dot, Key, Look, Part as Shown, PlaceKind, Places, Post, Saying, Sign, Size, Stage,
    Stretch, Timeline, Tone, Touch, Weight, What,
};
use faultline_sim::{Condition, Input, NodeId, Span, Time, World};

use super::message::Life;
use super::node::{Part, SUPERVISOR};
use super::supervision::Doing;

/// So much time is shown.
const SHOWN: Span = Span::from_secs(6);

/// What the stage needs to know of a process: whenever it became ready, with its life; and whenever it was no
/// longer, with 0.
#[derive(Clone, Copy, Debug)]
pub struct Process<'a> {
    pub node: NodeId,
    pub turns: &'a [(Time, Life)],
}

/// What the supervisor has done.
#[derive(Clone, Copy, Debug)]
pub struct Deeds<'a> {
    /// When it tried to restart something.
    pub attempts: &'a [Time],
    /// How many of them count now.
    pub counted: u64,
    pub doing: Option<Doing>,
    /// How often the operator was called.
    pub calls: u64,
}

pub fn stage(world: &World<Part>, processes: &[Process<'_>], deeds: Deeds<'_>) -> Stage {
    let row = |process: &Process<'_>| {
        let number = Key::node(process.node).1;
        let name = Shown::text(
            Key("name", number),
            format!("Process {}", process.node),
            Size::Normal,
            Tone::Plain,
        );
        let line = What::Timeline(timeline(world, process, deeds));
        vec![name, Shown::new(Key::node(process.node), line).touch(Touch::Node(process.node))]
    };
    let rows = processes.iter().map(row).collect();
    let heads = vec!["", "Last 6 seconds"];
    let foot = vec![counted(world, deeds), operator(deeds)];
    Stage {
        parts: vec![
            Shown::new(Key("processes", 0), What::Table { heads, rows }),
            Shown::row(Key("foot", 0), foot),
        ],
        acts: acts(world, processes, deeds),
        sayings: saying(world, processes, deeds).into_iter().collect(),
    }
}

fn has_given_up(deeds: Deeds<'_>) -> bool {
    matches!(deeds.doing, Some(Doing::GivenUp { .. }))
}

fn timeline(world: &World<Part>, process: &Process<'_>, deeds: Deeds<'_>) -> Timeline {
    let until = world.now().max(Time::ZERO + SHOWN);
    let (from, now) = (until - SHOWN, world.now());
    let mut stretches = Vec::new();
    let mut posts = Vec::new();
    let (mut since, mut life) = (Time::ZERO, 0);
    for (at, next) in process.turns.iter().copied().chain([(now, 0)]) {
        let last = at == now;
        if at > from && at > since {
            let (text, tone) = match life {
                0 if last && has_given_up(deeds) => ("stopped", Tone::Gone),
                0 if process.turns.is_empty() || since == Time::ZERO => ("starts", Tone::Pending),
                0 => ("does not serve", Tone::Pending),
                _ => ("serves", Tone::Good),
            };
            stretches.push(Stretch { from: since.max(from), until: at, text: text.into(), tone });
            if life == 0 {
                // The last attempt before it was ready again has helped; the one that is under way may.
                let own = deeds
                    .attempts
                    .iter()
                    .copied()
                    .filter(|it| *it >= since && *it < at && *it >= from);
                let own: Vec<Time> = own.collect();
                let failed = match last && has_given_up(deeds) {
                    true => own.len(),
                    false => own.len().saturating_sub(1),
                };
                let sign = |place: usize| match place < failed {
                    true => Some(Sign::Wrong),
                    false if last => Some(Sign::Unknown),
                    false => Some(Sign::Right),
                };
                let post = |(place, at)| Post { at, sign: sign(place), text: "restart".into() };
                posts.extend(own.into_iter().enumerate().map(post));
            }
        }
        (since, life) = (at, next);
    }
    Timeline { from, until, stretches, posts }
}

/// The restarts that the limit counts, as places that fill.
fn counted(world: &World<Part>, deeds: Deeds<'_>) -> Shown {
    let (most, window) = (world.config().restarts_max, world.config().window);
    // It gave up because all were used.
    let taken = if has_given_up(deeds) { most } else { deeds.counted.min(most) };
    let dots = (0..taken).map(|place| Dot {
        key: Key("restart", place),
        look: Look::Failed,
        letter: None,
        place: place as u32,
        touch: None,
    });
    let full = taken == most;
    let text = match has_given_up(deeds) {
        true => format!("{most} of {most} restarts did not help"),
        false => format!("{taken} of {most} restarts used in the last {window}"),
    };
    let places = Places {
        kind: PlaceKind::Slots,
        dots: dots.collect(),
        places: Some(most),
        lost: 0,
        each: 1,
        limit: None,
        across: most as usize,
        text,
        tone: if full { Tone::Bad } else { Tone::Plain },
    };
    Shown::new(Key("restarts", 0), What::Places(places)).touch(Touch::Node(SUPERVISOR))
}

fn operator(deeds: Deeds<'_>) -> Shown {
    let (line, tone) = match deeds.calls {
        0 => ("not paged".to_string(), Tone::Plain),
        1 => ("paged once".to_string(), Tone::Bad),
        calls => (format!("paged {calls} times"), Tone::Bad),
    };
    let card = Card { sign: None, head: "Operator".into(), lines: vec![line], tone };
    Shown::new(Key("operator", 0), What::Card(card))
}

/// The process whose configuration is broken, if one is.
fn broken(world: &World<Part>, processes: &[Process<'_>]) -> Option<NodeId> {
    let bad = |node| matches!(world.node(node), Some(Part::Host(host)) if host.bad_config);
    processes.iter().map(|process| process.node).find(|node| bad(*node))
}

fn acts(world: &World<Part>, processes: &[Process<'_>], deeds: Deeds<'_>) -> Vec<Act> {
    let mut acts = Vec::new();
    let fault = |node, what: &str| Input::Fault(node, what.into());
    let node = processes.get(1).unwrap_or(&processes[0]).node;
    let down =
        processes.iter().map(|it| it.node).find(|it| world.condition(*it) == Some(Condition::Down));
    match (broken(world, processes), has_given_up(deeds)) {
        (Some(node), true) => {
            let mend = vec![
                Input::Command(node, "mend".into()),
                Input::Command(SUPERVISOR, "reset".into()),
            ];
            acts.push(Act::new(format!("Mend {node} and reset the supervisor"), mend));
        }
        (Some(node), false) => {
            acts.push(Act::new(format!("Mend {node}"), vec![Input::Command(node, "mend".into())]));
        }
        (None, true) => {
            acts.push(Act::new(
                "Reset the supervisor",
                vec![Input::Command(SUPERVISOR, "reset".into())],
            ));
        }
        (None, false) if down.is_none() => {
            let inputs = vec![fault(node, "bad-config"), fault(node, "exit")];
            acts.push(Act::new(format!("Break {node}'s configuration and kill it"), inputs));
            acts.push(Act::new(format!("Crash {node} once"), vec![fault(node, "exit")]));
        }
        (None, false) => {}
    }
    if let Some(down) = down {
        acts.push(Act::new(format!("Restart machine {down}"), vec![Input::Restart(down)]));
    }
    acts
}

fn saying(world: &World<Part>, processes: &[Process<'_>], deeds: Deeds<'_>) -> Option<Saying> {
    let broken = broken(world, processes);
    let cause = match broken {
        Some(node) => {
            format!("{node} has a bad configuration. A restart does not repair that.")
        }
        None => String::new(),
    };
    let down = processes.iter().find(|it| it.turns.last().is_some_and(|(_, life)| *life == 0));
    match deeds.doing? {
        Doing::GivenUp { .. } => {
            let text = match deeds.calls {
                0 => "Restarts did not help, so the supervisor has given up",
                _ => "Restarts did not help, so the supervisor has paged the operator",
            };
            let all = "It has stopped all processes, and restarts nothing until it is reset.";
            Some(Saying::new(Weight::Point, text, format!("{all} {cause}")))
        }
        Doing::Waiting { .. } | Doing::Starting { .. } if deeds.counted > 1 => {
            let text = format!(
                "{} has failed again, and the wait before each restart doubles",
                down?.node
            );
            Some(Saying::new(Weight::Wrong, text, cause))
        }
        Doing::Waiting { .. } | Doing::Starting { .. } => {
            let text = format!("{} has failed, and the supervisor restarts it", down?.node);
            Some(Saying::new(Weight::Wrong, text, cause))
        }
        Doing::Watching => None,
    }
}
