//! The stage: the nodes, and a curve of phi against silence for the node that the monitor suspects most.

use faultline_kit::detection::stage;
use faultline_sim::stage::{
    Curve, Key, Part, PartKind, Route, Scale, Side, Sign, Stage, SuggestedAction, Tone, Unit,
    VisibilityCondition, Wire,
};
use faultline_sim::{Condition, Input, Latency, LinkSettings, NodeId, Span, World};

use super::monitor::{Monitor, MonitoredNode};
use super::node::Node;
use super::spec::{FalseAlarms, MONITOR};

/// The number of segments of the curve.
const CURVE_SEGMENTS: u64 = 80;

/// A node's current silence and phi at the monitor.
pub struct PhiReading<'a> {
    pub watched: &'a MonitoredNode,
    pub silence: Span,
    phi: f64,
}

/// Builds the stage. `stalled` lists the nodes that a stall keeps from sending heartbeats.
pub fn stage(world: &World<Node>, stalled: &[NodeId], alarms: FalseAlarms) -> Stage {
    let nodes = world.roster().all('n');
    let is_paused = world.condition(MONITOR) == Some(Condition::Paused);
    let (known, note) = match world.node(MONITOR) {
        _ if is_paused => (Vec::new(), "Is paused: no node is monitored"),
        Some(Node::Monitor(monitor)) => {
            (phi_readings(world, monitor), "Has heard no heartbeat yet")
        }
        Some(_) => (Vec::new(), "As printed, it computes phi from time stamps, not from intervals"),
        None => (Vec::new(), "Has crashed: no node is monitored"),
    };
    let figure = |&node: &NodeId| {
        let mut figure = stage::monitored_node_figure(world, node, MONITOR);
        if stalled.contains(&node) && world.condition(node) == Some(Condition::Up) {
            figure = figure.title(format!("{node} is stalled"), Tone::Bad);
        }
        if let Some(it) = known.iter().find(|it| it.watched.node == node) {
            let tone = if it.watched.is_suspected { Tone::Seen } else { Tone::Quiet };
            figure = figure
                .note(phi_text(it.phi), tone)
                .sign(it.watched.is_suspected.then_some(Sign::Seen));
        }
        let compact =
            figure.clone().scale(Scale::Small).title("", Tone::Plain).into_node_part(node);
        [
            figure.caption_side(Side::Left).into_node_part(node).only(VisibilityCondition::Wide),
            compact.only(VisibilityCondition::Upright),
        ]
    };
    // The headline names the suspected nodes, or else the crashed ones, so the curve prefers them in that order.
    let trouble = |it: &&PhiReading<'_>| {
        let MonitoredNode {
            node,
            is_suspected: suspected,
            fixed_timeout_suspects: twin_suspects,
            ..
        } = *it.watched;
        (
            suspected,
            world.condition(node) == Some(Condition::Down),
            stage::truth(world, node, MONITOR) != "works" || stalled.contains(&node),
            twin_suspects,
            it.watched.phi_detector.deviation_us() as u64 / 100_000,
        )
    };
    let monitor = Unit::card("Monitor");
    let monitor = match known.iter().rev().max_by_key(trouble) {
        Some(it) => monitor
            .note(
                monitor_note(it, &known),
                if it.watched.is_suspected { Tone::Seen } else { Tone::Quiet },
            )
            .children(vec![phi_curve(world, it)]),
        None => monitor.note(note, if is_paused { Tone::Bad } else { Tone::Quiet }),
    };
    let mut parts = vec![Part::along(vec![
        Part::across(nodes.iter().flat_map(figure).collect()),
        monitor.into_node_part(MONITOR),
    ])];
    // The counts leave out paused and cut-off nodes, so they would seem to deny a suspicion of one.
    if !known.is_empty() && nodes.iter().all(|node| !world.is_silent(*node, MONITOR)) {
        let FalseAlarms { phi, fixed_timeout } = alarms;
        parts
            .push(Part::heading(format!("False alarms: fixed timeout {fixed_timeout}, phi {phi}")));
    }
    // Without a curve, the card is too small for a horizontal line from each node.
    let route = if known.is_empty() { Route::Curve } else { Route::AxisAligned };
    parts.extend(nodes.iter().map(|node| Wire::between(*node, MONITOR).route(route).into_part()));
    Stage { parts, acts: suggested_actions(world, nodes), ..Stage::default() }
}

/// Returns the note on the monitor's card: the suspected nodes if there are any, and otherwise a caption for the curve.
/// `shown` is the reading that the curve shows.
fn monitor_note(shown: &PhiReading<'_>, all: &[PhiReading<'_>]) -> String {
    let node = shown.watched.node;
    match all.iter().filter(|it| it.watched.is_suspected).count() {
        0 => format!("Phi: how unusual {node}'s silence is"),
        1 => format!("Suspects {node} after an unusual silence"),
        count => format!("Suspects {count} nodes; the curve shows {node}"),
    }
}

fn phi_text(phi: f64) -> String {
    if phi >= 100.0 { "phi over 100".into() } else { format!("phi {phi:.1}") }
}

/// Returns a reading for each node that the monitor has heard from.
pub fn phi_readings<'a>(world: &World<Node>, monitor: &'a Monitor) -> Vec<PhiReading<'a>> {
    let (now, settings) =
        (world.clock(MONITOR).unwrap_or_default(), world.config().effective_phi_settings());
    let of = |watched: &'a MonitoredNode| {
        let silence = watched.phi_detector.last().map_or(Span::ZERO, |last| now.since(last));
        PhiReading { watched, silence, phi: watched.phi_detector.phi_after(silence, &settings) }
    };
    monitor.nodes.iter().filter(|watched| watched.phi_detector.last().is_some()).map(of).collect()
}

fn phi_curve(world: &World<Node>, it: &PhiReading<'_>) -> Part {
    let (config, phi) = (world.config(), &it.watched.phi_detector);
    let (settings, threshold) = (config.effective_phi_settings(), config.threshold);
    let hundredths = |phi: f64| (phi.clamp(0.0, 1e6) * 100.0) as u64;
    // The axis grows in steps, so that it does not move with every heartbeat.
    let step = (config.interval.us() / 2).max(1);
    let longest = phi
        .intervals()
        .max()
        .unwrap_or(0)
        .max(phi.timeout(threshold, &settings).us())
        .max(config.fixed.us());
    let until = Span((longest.min(40 * step) * 21 / 20 / step + 1) * step);
    let value =
        |segment| hundredths(phi.phi_after(Span(until.us() * segment / CURVE_SEGMENTS), &settings));
    let verdict = if it.watched.fixed_timeout_suspects { "suspects it" } else { "still waits" };
    let curve = Curve {
        until,
        values: (0..=CURVE_SEGMENTS).map(value).collect(),
        levels: vec![(hundredths(threshold), format!("phi {threshold}"), "Alarm threshold".into())],
        now: (it.silence, hundredths(it.phi)),
        now_text: (format!("{} of silence", stage::brief(it.silence)), phi_text(it.phi)),
        intervals: phi.intervals().map(Span).collect(),
        intervals_text: "Learned arrival times".into(),
        timeout: Some((config.fixed, format!("A fixed timeout {verdict}"))),
    };
    Part::new(Key("curve", 0), PartKind::Curve(curve))
}

fn suggested_actions(world: &World<Node>, nodes: &[NodeId]) -> Vec<SuggestedAction> {
    let mut repairs = match world.condition(MONITOR) {
        Some(Condition::Down) => {
            vec![SuggestedAction::new("Restart the monitor", vec![Input::Restart(MONITOR)])]
        }
        Some(Condition::Paused) => {
            vec![SuggestedAction::new("Resume the monitor", vec![Input::Resume(MONITOR)])]
        }
        Some(Condition::Up) | None => Vec::new(),
    };
    repairs.extend(stage::repair_actions(world, nodes, &[MONITOR]));
    if !repairs.is_empty() {
        return repairs;
    }
    let (first, second) = (nodes[0], nodes.get(1).copied().unwrap_or(nodes[0]));
    let up = |node| world.condition(node) == Some(Condition::Up);
    let mut acts = Vec::new();
    if up(first) && up(second) && first != second {
        let both = vec![Input::Crash(first), Input::Crash(second)];
        acts.push(SuggestedAction::new(format!("Kill {first} and {second} together"), both));
    }
    let interval = world.config().interval;
    let latency = Latency::Uniform { min: Span::ZERO, max: Span(interval.us() * 6 / 10) };
    let link = Input::Link(second, MONITOR, LinkSettings::reliable(latency));
    acts.push(SuggestedAction::new(format!("Make the link of {second} irregular"), vec![link]));
    acts
}
