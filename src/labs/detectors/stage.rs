//! The stage: seven detectors on the same heartbeats, with their false alarms on the left and their detection times on
//! the right.

use faultline_kit::detection::stage::{self, Beats};
use faultline_sim::stage::{
    Headline, Key, Part, PartKind, Priority, Race, Runner, Scale, Side, Stage, SuggestedAction,
};
use faultline_sim::{Condition, Input, LinkSettings, Ppm, Span, World};

use super::ensemble::DetectorKind;
use super::node::{MONITOR, Node};

/// One detector's results so far, at the selected setting.
#[derive(Clone, Copy, Debug)]
pub struct DetectorResult {
    pub kind: DetectorKind,
    pub false_alarms: u64,
    /// Mean detection time, or `None` before the first detection.
    pub mean_detection_time: Option<Span>,
    /// Duration of the longest current outage that the detector has not detected yet.
    pub undetected_for: Option<Span>,
}

pub fn stage(world: &World<Node>, mut results: Vec<DetectorResult>, beats: &Beats) -> Stage {
    // Sort the fastest first. Detectors without a detection come last, in a fixed order.
    results.sort_by_key(|record| {
        (record.mean_detection_time.is_none(), record.mean_detection_time, record.kind as usize)
    });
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
        sayings: headline(&results, has_lossy_link(world)).into_iter().collect(),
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

fn headline(results: &[DetectorResult], is_lossy: bool) -> Option<Headline> {
    let noticed: Vec<&DetectorResult> =
        results.iter().filter(|record| record.mean_detection_time.is_some()).collect();
    let late = results.iter().filter(|record| record.undetected_for.is_some()).count();
    if late > 0 {
        let text = match results.len() - late {
            0 => "A node is silent, and no detector suspects it yet".to_string(),
            found => format!("{found} of {} detectors suspect the silent node", results.len()),
        };
        return Some(Headline::new(Priority::Point, text, "All of them get the same heartbeats."));
    }
    let alarms: u64 = results.iter().map(|record| record.false_alarms).sum();
    let (Some(first), Some(last)) = (noticed.first(), noticed.last()) else {
        let text = format!(
            "The detectors have been wrong {alarms} time{}",
            if alarms == 1 { "" } else { "s" }
        );
        let detail = match is_lossy {
            true => "Some heartbeats are lost, and no node has crashed.",
            false => "No node has crashed so far.",
        };
        return (alarms > 0).then(|| Headline::new(Priority::Point, text, detail));
    };
    if first.false_alarms <= last.false_alarms {
        return None;
    }
    let sorted = noticed.is_sorted_by(|one, next| one.false_alarms >= next.false_alarms);
    let text = match sorted {
        true => "The faster the detector, the more often it was wrong",
        false => "The fastest detector was wrong more often than the slowest",
    };
    let detail = format!(
        "{}: {} {}. {}: {}.",
        display_name(first.kind),
        first.false_alarms,
        if first.false_alarms == 1 { "false alarm" } else { "false alarms" },
        display_name(last.kind),
        last.false_alarms
    );
    Some(Headline::new(Priority::Point, text, detail))
}
