//! The stage: seven detectors on the same heartbeats, with their false alarms on the left and their detection times on
//! the right.

use faultline_kit::detection::stage::{self, Beats};
use faultline_sim::stage::{
    Figure, Key, Part, PartKind, Race, Runner, Scale, Shape, Side, Sign, Stage, SuggestedAction,
    Tone, VisibilityCondition,
};
use faultline_sim::{Condition, Input, LinkSettings, NodeId, Ppm, Span, Time, World};

use super::ensemble::DetectorKind;
use super::node::{MONITOR, Node};
use super::spec::{silent_nodes, suspecting_detector_count};

/// Maximum number of nodes that fit in the row below the results.
const OTHER_FIGURES_MAX: usize = 3;

/// One detector's results so far, at the selected setting.
#[derive(Clone, Copy, Debug)]
pub struct DetectorResult {
    pub kind: DetectorKind,
    pub false_alarms: u64,
    pub last_false_alarm_at: Option<Time>,
    /// Mean detection time, or `None` before the first detection.
    pub mean_detection_time: Option<Span>,
    /// Duration of the longest current outage that the detector has not detected yet.
    pub undetected_for: Option<Span>,
    /// Whether the detector trusts a node whose link to the monitor is cut, because other nodes still reach it.
    pub hears_indirectly: bool,
}

/// Builds the stage. `results` lists the detectors, fastest first.
pub fn stage(world: &World<Node>, results: &[DetectorResult], beats: &Beats) -> Stage {
    let (watched, interval) = (featured_node(world), world.config().interval);
    let (note, tone) = match world.condition(MONITOR) {
        Some(Condition::Up) => ("runs the detectors", Tone::Quiet),
        Some(Condition::Paused) => ("is paused", Tone::Bad),
        Some(Condition::Down) | None => ("has crashed", Tone::Bad),
    };
    let monitor = Figure::new(Shape::Tile)
        .scale(Scale::Small)
        .title("Monitor", Tone::Plain)
        .note(note, tone)
        .caption_side(Side::Right)
        .into_node_part(MONITOR)
        .only(VisibilityCondition::Wide);
    // A stopped monitor receives no heartbeats and measures no silence.
    let no_beats = Beats::default();
    let beats = if world.condition(MONITOR) == Some(Condition::Up) { beats } else { &no_beats };
    let mut ticks = beats.ticks(watched, world.now(), interval, interval);
    if let PartKind::Ticks(ticks) = &mut ticks {
        // Draw no timeout line, because each detector has a different timeout.
        (ticks.limit, ticks.span) = (None, Span(interval.us() * 24));
    }
    let is_suspected = |node: NodeId| {
        world.condition(MONITOR) == Some(Condition::Up)
            && suspecting_detector_count(world, node) > 0
    };
    let figure = |node: NodeId, side: Side| {
        stage::monitored_node_figure(world, node, MONITOR)
            .sign(is_suspected(node).then_some(Sign::Seen))
            .scale(Scale::Small)
            .caption_side(side)
            .into_node_part(node)
    };
    let node = figure(watched, Side::Left);
    let race = Race {
        heads: ("False alarms".into(), "Mean time to detect".into()),
        runners: results.iter().map(race_entry).collect(),
    };
    let mut parts = vec![
        Part::side_by_side(vec![node, Part::new(Key("beats", 0), ticks), monitor]),
        Part::new(Key("detectors", 0), PartKind::Race(race)),
    ];
    let is_slow = world.condition(watched) == Some(Condition::Up) && !world.is_prompt(watched);
    if is_suspected(watched) && (world.is_cut(watched, MONITOR) || is_slow) {
        let note = "Suspecting a stalled or cut-off node does not count as a false alarm.";
        parts.push(Part::note(note, Tone::Quiet).only(VisibilityCondition::Wide));
    }
    let others = world.roster().all('n').iter().filter(|node| **node != watched);
    let others: Vec<Part> = others.map(|node| figure(*node, Side::Right)).collect();
    if (1..=OTHER_FIGURES_MAX).contains(&others.len()) {
        parts.push(Part::side_by_side(others).only(VisibilityCondition::Wide));
    }
    Stage { parts, acts: suggested_actions(world), ..Stage::default() }
}

/// Returns the node whose heartbeats are shown. This is the silent node that the fewest detectors suspect, as in the
/// headline. If no node is silent, it is a slow node, or else the first one.
fn featured_node(world: &World<Node>) -> NodeId {
    let suspicions = |node: &NodeId| suspecting_detector_count(world, *node);
    let nodes = world.roster().all('n');
    let silent = silent_nodes(world).into_iter().min_by_key(suspicions);
    let slow = || nodes.iter().copied().find(|node| !world.is_prompt(*node));
    silent.or_else(slow).unwrap_or(nodes[0])
}

fn display_name(kind: DetectorKind) -> &'static str {
    match kind {
        DetectorKind::CountingLoop => "Counting loop",
        DetectorKind::Timeout => "Fixed timeout",
        DetectorKind::ExpectedArrival => "Expected arrival",
        DetectorKind::PhiLogistic => "Phi, logistic",
        DetectorKind::PhiNormal => "Phi, normal",
        DetectorKind::PhiExponential => "Phi, exponential",
        DetectorKind::Probe => "Ping and ask others",
    }
}

fn race_entry(record: &DetectorResult) -> Runner {
    // An earlier detection must not suggest that the detector suspects the node that it still reaches.
    let mean = record.mean_detection_time.filter(|_| !record.hears_indirectly);
    let time = record.undetected_for.or(mean);
    Runner {
        id: record.kind as u64,
        name: display_name(record.kind).into(),
        mistakes: record.false_alarms,
        time: time.unwrap_or_default(),
        time_text: match (record.undetected_for, mean) {
            (Some(_), _) => "not yet".into(),
            (None, None) if record.hears_indirectly => "reaches it".into(),
            (None, Some(time)) if time < Span::from_secs(10) => format!("{} ms", time.us() / 1_000),
            (None, noticed) => noticed.map(stage::brief).unwrap_or_default(),
        },
        has_finished: record.undetected_for.is_none() && mean.is_some(),
    }
}

/// Returns whether an action has made any link lose messages.
fn has_lossy_link(world: &World<Node>) -> bool {
    world.altered_links().any(|link| link.loss != Ppm::NEVER)
}

fn suggested_actions(world: &World<Node>) -> Vec<SuggestedAction> {
    let nodes = world.roster().all('n');
    let mut acts = stage::repair_actions(world, nodes, &[MONITOR]);
    let node = nodes.get(2).copied().unwrap_or(nodes[0]);
    if world.condition(node) == Some(Condition::Up) {
        acts.push(SuggestedAction::new(format!("Kill {node}"), vec![Input::Crash(node)]));
    }
    if has_lossy_link(world) {
        acts.push(SuggestedAction::new("Stop losing heartbeats", vec![Input::HealAll]));
    } else {
        let link = LinkSettings { loss: Ppm::percent(20), ..world.config().network.link() };
        let inputs = nodes.iter().map(|node| Input::Link(*node, MONITOR, link)).collect();
        acts.insert(0, SuggestedAction::new("Lose a fifth of the heartbeats", inputs));
    }
    acts.truncate(3);
    acts
}
