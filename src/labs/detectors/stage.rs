//! The stage: seven detectors on the same heartbeats, with their false alarms on the left and their detection times on
//! the right.

use faultline_kit::detection::stage::{self, Beats};
use faultline_sim::stage::{
    Key, Part, PartKind, Race, Runner, Scale, Side, Stage, SuggestedAction,
};
use faultline_sim::{Condition, Input, LinkSettings, Ppm, Span, Time, World};

use super::ensemble::DetectorKind;
use super::node::{MONITOR, Node};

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
}

/// Builds the stage. `results` lists the detectors, fastest first.
pub fn stage(world: &World<Node>, results: &[DetectorResult], beats: &Beats) -> Stage {
    let nodes = world.roster().all('n');
    let watched = nodes
        .iter()
        .copied()
        .find(|node| stage::truth(world, *node, MONITOR) != "works")
        .unwrap_or(nodes[0]);
    let interval = world.config().interval;
    let mut ticks = beats.ticks(watched, world.now(), interval, interval);
    if let PartKind::Ticks(ticks) = &mut ticks {
        // Draw no timeout line, because each detector has a different timeout.
        (ticks.limit, ticks.span) = (None, Span(interval.us() * 24));
    }
    let node = stage::monitored_node_figure(world, watched, MONITOR)
        .scale(Scale::Small)
        .caption_side(Side::Left)
        .into_node_part(watched);
    let race = Race {
        heads: ("False alarms".into(), "Time to detect a crash".into()),
        runners: results.iter().map(race_entry).collect(),
    };
    Stage {
        parts: vec![
            Part::side_by_side(vec![node, Part::new(Key("beats", 0), ticks)]),
            Part::new(Key("detectors", 0), PartKind::Race(race)),
        ],
        acts: suggested_actions(world),
        ..Stage::default()
    }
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
    let time = record.undetected_for.or(record.mean_detection_time);
    Runner {
        id: record.kind as u64,
        name: display_name(record.kind).into(),
        mistakes: record.false_alarms,
        time: time.unwrap_or_default(),
        time_text: match (record.undetected_for, record.mean_detection_time) {
            (Some(_), _) => "not yet".into(),
            (None, Some(time)) if time < Span::from_secs(10) => format!("{} ms", time.us() / 1_000),
            (None, noticed) => noticed.map(stage::brief).unwrap_or_default(),
        },
        has_finished: record.undetected_for.is_none() && record.mean_detection_time.is_some(),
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
        acts.push(SuggestedAction::new(format!("Crash {node}"), vec![Input::Crash(node)]));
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
