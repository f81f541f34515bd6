//! The stage: for each node its earlier silences, the present one, and how suspicious that makes it.

use faultline_kit::detection::stage;
use faultline_sim::stage::{
    Act, Card, Key, Part as Shown, Plot, Saying, Size, Stage, Tank, Tone, Touch, Weight, What,
};
use faultline_sim::{Condition, Input, Latency, LinkSettings, NodeId, Span, World};

use super::node::{Monitor, Part, Watched};
use super::panels::digits;
use super::spec::MONITOR;

/// Of more nodes than this, those are shown that something is wrong with.
const ROWS: usize = 3;

/// So many columns of dots has a node.
const BARS: u64 = 60;

/// What the monitor knows of one node now.
struct Known<'a> {
    watched: &'a Watched,
    silence: Span,
    phi: f64,
}

pub fn stage(world: &World<Part>) -> Stage {
    let nodes = world.roster().all('n');
    let monitor = world.node(MONITOR);
    let Some(Part::Monitor(monitor)) = monitor else {
        let text = match monitor {
            Some(_) => "The monitor as printed: it computes phi from time stamps, not intervals",
            None => "The monitor is down: no node is monitored",
        };
        let card = Card { sign: None, head: text.into(), lines: Vec::new(), tone: Tone::Plain };
        let parts =
            vec![Shown::new(Key::node(MONITOR), What::Card(card)).touch(Touch::Node(MONITOR))];
        return Stage { parts, acts: acts(world, nodes), sayings: Vec::new() };
    };
    let known = known(world, monitor);
    let settings = world.config().phi_settings();
    let threshold = world.config().threshold;
    // All nodes have one scale: the longest of what was, is, and may be.
    let longest = known.iter().map(|it| {
        let before = it.watched.phi.intervals().max().unwrap_or(0);
        before.max(it.silence.us()).max(it.watched.phi.patience(threshold, &settings).us())
    });
    // In steps, so that the picture stands still while a silence grows.
    let step = world.config().interval.us().max(1);
    let end = (longest.max().unwrap_or(step).min(20 * step) / step + 1) * step;
    let telling = |it: &&Known<'_>| {
        it.watched.suspected || stage::truth(world, it.watched.node, MONITOR) != "works"
    };
    let others = known.iter().filter(|it| !telling(it));
    let shown = known.iter().filter(telling).chain(others).take(ROWS);
    let shown: Vec<NodeId> = shown.map(|it| it.watched.node).collect();
    let its = known.iter().filter(|it| shown.contains(&it.watched.node));
    let rows = its.map(|it| row(world, it, end, threshold)).collect();
    let heads = vec![
        "Actual state",
        "Earlier intervals between heartbeats (one dot each)",
        "Phi (suspicion)",
    ];
    let mut parts = vec![Shown::new(Key("nodes", 0), What::Table { heads, rows })];
    if let more @ 1.. = known.len() - shown.len() {
        let text = format!("{more} more of {} nodes: select Nodes to see each.", known.len());
        parts.push(Shown::text(Key("more", 0), text, Size::Small, Tone::Quiet));
    }
    Stage { parts, acts: acts(world, nodes), sayings: sayings(world, &known).into_iter().collect() }
}

fn known<'a>(world: &World<Part>, monitor: &'a Monitor) -> Vec<Known<'a>> {
    let (now, settings) = (world.clock(MONITOR).unwrap_or_default(), world.config().phi_settings());
    let of = |watched: &'a Watched| {
        let silence = watched.phi.last().map_or(Span::ZERO, |last| now.since(last));
        Known { watched, silence, phi: watched.phi.phi_after(silence, &settings) }
    };
    monitor.watched.iter().filter(|watched| watched.phi.last().is_some()).map(of).collect()
}

fn row(world: &World<Part>, it: &Known<'_>, end: u64, threshold: f64) -> Vec<Shown> {
    let node = it.watched.node;
    let number = Key::node(node).1;
    let mut bars = vec![[0, 0]; BARS as usize];
    for interval in it.watched.phi.intervals() {
        bars[(interval * BARS / end).min(BARS - 1) as usize][0] += 1;
    }
    let now = (
        it.silence.us().min(end) * BARS * 100 / end,
        format!("silent for {} now", stage::brief(it.silence)),
    );
    let plot = Plot {
        bars,
        tones: [Tone::Plain, Tone::Plain],
        names: ["", ""],
        mark: Some(now),
        ends: ("0 s".into(), Span(end).to_string()),
        dotted: true,
    };
    let hundredths = |phi: f64| (phi.clamp(0.0, 1e6) * 100.0) as u64;
    let word = if it.watched.suspected { "suspected" } else { "trusted" };
    let tank = Tank {
        value: hundredths(it.phi),
        max: hundredths(threshold) * 2,
        limit: Some((hundredths(threshold), format!("suspected at {threshold}"))),
        text: match it.phi {
            phi if phi >= 100.0 => format!("over 100: {word}"),
            phi => format!("{}: {word}", digits(phi)),
        },
        tone: if it.watched.suspected { Tone::Bad } else { Tone::Good },
        upright: false,
    };
    vec![
        stage::node(world, node, MONITOR),
        Shown::new(Key("silences", number), What::Plot(plot)),
        Shown::new(Key("phi", number), What::Tank(tank)),
    ]
}

fn acts(world: &World<Part>, nodes: &[NodeId]) -> Vec<Act> {
    let cures = stage::cures(world, nodes, &[MONITOR]);
    if !cures.is_empty() {
        return cures;
    }
    let (first, second) = (nodes[0], nodes.get(1).copied().unwrap_or(nodes[0]));
    let up = |node| world.condition(node) == Some(Condition::Up);
    let mut acts = Vec::new();
    if up(first) && up(second) && first != second {
        let both = vec![Input::Crash(first), Input::Crash(second)];
        acts.push(Act::new(format!("Crash {first} and {second} together"), both));
    }
    let interval = world.config().interval;
    let latency = Latency::Uniform { min: Span::ZERO, max: Span(interval.us() * 6 / 10) };
    let link = Input::Link(second, MONITOR, LinkSettings::reliable(latency));
    acts.push(Act::new(format!("Make the link of {second} irregular"), vec![link]));
    acts
}

fn sayings(world: &World<Part>, known: &[Known<'_>]) -> Option<Saying> {
    let suspects = known.iter().filter(|it| it.watched.suspected);
    let mut others = known.iter().filter(|it| !it.watched.suspected);
    let suspect = suspects.min_by_key(|it| it.silence)?;
    let name = suspect.watched.node;
    if let Some(other) = others.find(|it| it.silence > suspect.silence) {
        let text =
            format!("{} has been silent for longer, but {name} is suspected", other.watched.node);
        return Some(Saying::new(
            Weight::Point,
            text,
            "Phi measures how unusual a silence is for that node.",
        ));
    }
    let longest = suspect.watched.phi.intervals().max().unwrap_or(0);
    let text = match world.condition(name) {
        Some(Condition::Down) => format!("{name} has crashed, and the monitor suspects it"),
        Some(Condition::Up | Condition::Paused) | None => {
            format!("The monitor suspects {name}, which has not crashed")
        }
    };
    let more = match suspect.silence.us() > longest {
        true => "It has never been silent for this long before.",
        false => "",
    };
    Some(Saying::new(Weight::Point, text, more))
}
