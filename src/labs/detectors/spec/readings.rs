//! The lab's goals, selectors, metrics and facts.

use faultline_kit::detection::stage::has_backlog;
use faultline_sim::{NodeId, World, readings};

use super::{DetectorScore, DetectorsSpec, detector_suspects, suspecting_detector_count};
use crate::protocol::ensemble::{DetectorKind, instance_index};
use crate::protocol::node::{MONITOR, Node};

readings! {
    |spec: &DetectorsSpec, world: &World<Node>|

    /// Every monitor that is up classifies every node correctly.
    goal "all-judged-right" => spec.opinions.all_opinions_correct(world),
    /// The selected detector suspects no node.
    goal "nobody-suspected" => spec.opinions.suspected().is_none(),
    /// So far, the selected detector has suspected no node that could be heard.
    goal "no-false-alarm" => spec.opinions.tally().false_alarms == 0,
    /// At its present setting, the selected detector would have raised no false alarm so far.
    goal "setting-accurate" => spec.selected_score(world).false_alarms == 0,
    /// So far, no detector has suspected a node that could be heard, at any setting.
    goal "all-accurate" => spec.scores.iter().all(|score| score.false_alarms == 0),
    /// Every detector, at every setting, has suspected every node that was down long enough.
    goal "all-complete" => spec.scores.iter().all(|score| score.missed_outages == 0),

    /// The first node that the selected detector suspects.
    selector "suspected" => spec.opinions.suspected(),

    /// The selected detector's mean time to suspect an unreachable node, or 0 before its first detection.
    metric time "mean detection" [Mean { sum: "total-detection-time", count: "timed-detections" }] => {
        spec.selected_score(world).mean_detection_time().unwrap_or_default()
    },
    /// The selected detector's suspicions of unreachable nodes.
    metric count "detections" => spec.selected_score(world).detections,
    /// The selected detector's suspicions of reachable nodes.
    metric count "false alarms" => spec.selected_score(world).false_alarms,
    /// The long outages that ended before the selected detector noticed them.
    metric count "missed crashes" => spec.selected_score(world).missed_outages,

    /// The sum of the selected detector's times to suspect an unreachable node.
    fact time "total-detection-time" => spec.selected_score(world).total_detection_time,
    /// The detections that are part of that sum.
    fact count "timed-detections" => spec.selected_score(world).timed_detections,
    /// The detectors that are compared.
    fact count "detectors" => world.config().compared_detectors().count(),
    /// The compared detectors that suspect a node, summed over these nodes.
    fact count "suspicions"(nodes: &[NodeId]) if world.node(MONITOR).is_some() => {
        nodes.iter().map(|node| suspecting_detector_count(world, *node)).sum::<usize>()
    },
    /// The detector that sends probes suspects the node.
    fact flag "probe-suspects"(node: NodeId) => {
        detector_suspects(world, DetectorKind::Probe, world.config().setting_index(), node)
    },
    /// The monitor has fallen behind with its messages.
    fact flag "monitor-backlog" => has_backlog(world, MONITOR, world.config().interval),
    /// The nodes that are down, paused or cut off from the monitor.
    fact nodes "unheard" => spec.ground_truth.iter().filter(|it| it.unreachable_since.is_some()).map(|it| it.node),
    /// The false alarms of all compared detectors.
    fact count "total-false-alarms" => spec.compared_scores(world).map(|it| it.false_alarms).sum::<u64>(),
    /// The time since a compared detector last raised a false alarm.
    fact time "since-false-alarm" => {
        world.now().since(spec.compared_scores(world).filter_map(|it| it.last_false_alarm_at).max()?)
    },
    /// The false alarms of the compared detector with the shortest mean detection time.
    fact count "false-alarms-of-fastest" => {
        spec.compared_scores(world).min_by_key(|it| it.mean_detection_time())?.false_alarms
    },
    /// The false alarms of the compared detector with the longest mean detection time.
    fact count "false-alarms-of-slowest" => {
        spec.compared_scores(world).max_by_key(|it| it.mean_detection_time())?.false_alarms
    },
    /// One compared detector is both faster and more accurate than another.
    fact flag "one-dominates-another" => spec.compared_scores(world).any(|one| {
        let mut slower = spec.compared_scores(world).filter(|it| one.mean_detection_time() < it.mean_detection_time());
        slower.any(|it| one.false_alarms < it.false_alarms)
    }),
}

impl DetectorsSpec {
    fn selected_score(&self, world: &World<Node>) -> &DetectorScore {
        &self.scores[instance_index(world.config().kind, world.config().setting_index())]
    }

    /// Returns the scores of the compared detectors at the selected setting.
    fn compared_scores(&self, world: &World<Node>) -> impl Iterator<Item = &DetectorScore> {
        let setting = world.config().setting_index();
        world.config().compared_detectors().map(move |it| &self.scores[instance_index(it, setting)])
    }
}
