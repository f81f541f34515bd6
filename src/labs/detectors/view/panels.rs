//! Panels that compare the detectors: speed against false alarms, and their Chandra–Toueg classes.

use faultline_sim::panel::{Curve, Mark, Scale, format_time};
use faultline_sim::{NodeId, Panel, Span, Time, World};

use crate::protocol::config::Config;
use crate::protocol::ensemble::{DetectorKind, SETTING_COUNT, instance_index};
use crate::protocol::node::Node;
use crate::spec::{
    DetectorScore, DetectorsSpec, GroundTruth, LONG_OUTAGE_INTERVALS, detector_suspects,
};

impl DetectorsSpec {
    /// Plots detection time against false alarms, with one line per detector (the selected one first) and one point per
    /// setting.
    pub(crate) fn tradeoff_panel(&self, config: &Config) -> Panel {
        let line = |kind: DetectorKind| {
            let scores =
                (0..SETTING_COUNT).map(|setting| &self.scores[instance_index(kind, setting)]);
            let point = |score: &DetectorScore| {
                let alarms =
                    (score.false_alarms * 100_000).checked_div(self.heartbeats_sent).unwrap_or(0);
                Some((score.mean_detection_time()?.0 / 1_000, alarms))
            };
            let points: Vec<(u64, u64)> = scores.filter_map(point).collect();
            Curve { name: kind.script_name(), points }
        };

        let others = DetectorKind::ALL.into_iter().filter(|kind| *kind != config.kind);
        let lines = std::iter::once(config.kind).chain(others).map(line);
        let now =
            self.scores[instance_index(config.kind, config.setting_index())].mean_detection_time();
        let mark = now.map(|mean| Mark { name: "this setting", at: mean.0 / 1_000 });
        Panel::Curve {
            title: "Detection time and false alarms",
            across: ("mean detection time", Scale::whole("ms")),
            up: ("false alarms per 1000 heartbeats", Scale { unit: "", decimals: 2 }),
            curves: lines.filter(|line| !line.points.is_empty()).collect(),
            marks: mark.into_iter().collect(),
        }
    }

    /// Returns the nodes that have been down for at least `LONG_OUTAGE_INTERVALS` intervals.
    fn nodes_in_long_outage(&self, world: &World<Node>) -> Vec<NodeId> {
        let long = Span(world.config().interval.0.saturating_mul(LONG_OUTAGE_INTERVALS));
        let down =
            |truth: &&GroundTruth| truth.down_since.is_some_and(|it| world.now().since(it) >= long);
        self.ground_truth.iter().filter(down).map(|truth| truth.node).collect()
    }

    /// Returns the number of long outages, and how many of those outages the detector `kind` at `setting` detected
    /// before the outage ended.
    fn long_outage_counts(
        &self,
        world: &World<Node>,
        kind: DetectorKind,
        setting: usize,
    ) -> (u64, u64) {
        let now = self.nodes_in_long_outage(world);
        let noticed =
            now.iter().filter(|node| detector_suspects(world, kind, setting, **node)).count();
        let found = self
            .long_outages_ended
            .saturating_sub(self.scores[instance_index(kind, setting)].missed_outages);
        (self.long_outages_ended + now.len() as u64, found + noticed as u64)
    }

    /// Returns a table of each detector's Chandra–Toueg class at the selected setting.
    pub(crate) fn detector_classes_panel(&self, world: &World<Node>) -> Panel {
        let setting = world.config().setting_index();
        let row = |kind: DetectorKind| {
            let score = &self.scores[instance_index(kind, setting)];
            let (all, found) = self.long_outage_counts(world, kind, setting);
            let of = |(truth, alarm): (&GroundTruth, Option<Time>)| {
                let is_alive = truth.down_since.is_none();
                // If a live node is still suspected, the false alarm is ongoing, so use the current time as its time.
                let lasts = is_alive && detector_suspects(world, kind, setting, truth.node);
                (is_alive, alarm.map(|at| if lasts { world.now() } else { at }))
            };

            let alarms: Vec<_> =
                self.ground_truth.iter().zip(score.last_wrong_suspicion_times).map(of).collect();
            let accuracy = classify_accuracy(&alarms, world.now());
            let false_alarms = match alarms.iter().filter_map(|(_, alarm)| *alarm).max() {
                None => score.false_alarms.to_string(),
                Some(last) => format!("{}, last at {}", score.false_alarms, format_time(last)),
            };

            let crashes = match score.timed_detections {
                0 => format!("{found} of {all}"),
                _ => format!(
                    "{found} of {all}, slowest {} ms",
                    (score.longest_detection_time.us() + 500) / 1_000
                ),
            };

            let cost = if kind == DetectorKind::Probe {
                self.probe_messages
            } else {
                self.heartbeats_sent
            };

            vec![
                kind.script_name().into(),
                class_label((all > 0).then_some(found == all), accuracy).into(),
                false_alarms.into(),
                crashes.into(),
                cost.into(),
            ]
        };

        Panel::Table {
            title: "Completeness and accuracy",
            columns: vec![
                "detector",
                "so far",
                "false alarms",
                "long crashes detected",
                "messages",
            ],
            rows: DetectorKind::ALL.map(row).into(),
        }
    }
}

/// A detector's accuracy, from strongest to weakest. In the variants below, "some node" means a node that is up.
/// Consensus needs an unsuspected node to act as leader, and a crashed node cannot lead, however rarely it was
/// suspected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Accuracy {
    /// No node was ever wrongly suspected.
    Perfect,
    /// Some node was never wrongly suspected, and there was no wrong suspicion in the second half of the run.
    StrongAndEventuallyPerfect,
    /// Some node was never wrongly suspected.
    Strong,
    /// No node was wrongly suspected in the second half of the run.
    EventuallyPerfect,
    /// Some node was not wrongly suspected in the second half of the run.
    EventuallyStrong,
    /// Every node that is up was wrongly suspected in the second half of the run.
    None,
}

/// Classifies a detector's accuracy. `alarms` holds, for each node, whether it is up and when it was last wrongly
/// suspected.
fn classify_accuracy(alarms: &[(bool, Option<Time>)], now: Time) -> Accuracy {
    let lately = |alarm: Option<Time>| alarm.is_some_and(|at| now.since(at).0 <= now.0 / 2);
    let never = alarms.iter().all(|(_, alarm)| alarm.is_none());
    let up: Vec<Option<Time>> =
        alarms.iter().filter(|(up, _)| *up).map(|(_, alarm)| *alarm).collect();
    match (never, up.contains(&None), up.iter().any(|alarm| lately(*alarm))) {
        (true, ..) => Accuracy::Perfect,
        (false, true, false) => Accuracy::StrongAndEventuallyPerfect,
        (false, true, true) => Accuracy::Strong,
        (false, false, false) => Accuracy::EventuallyPerfect,
        (false, false, true) if !up.iter().all(|alarm| lately(*alarm)) => {
            Accuracy::EventuallyStrong
        }
        (false, false, true) => Accuracy::None,
    }
}

/// Returns the classes of Chandra and Toueg (1996) that the run has not contradicted so far. `complete` is whether
/// every long outage was detected, or `None` if there was no long outage.
fn class_label(complete: Option<bool>, accuracy: Accuracy) -> &'static str {
    match (complete, accuracy) {
        (None, Accuracy::Perfect) => "accurate; no long crash yet",
        (None, _) => "not accurate; no long crash yet",
        (Some(true), Accuracy::Perfect) => "perfect (P)",
        (Some(true), Accuracy::StrongAndEventuallyPerfect) => "strong (S), eventually perfect (◇P)",
        (Some(true), Accuracy::Strong) => "strong (S)",
        (Some(true), Accuracy::EventuallyPerfect) => "eventually perfect (◇P)",
        (Some(true), Accuracy::EventuallyStrong) => "eventually strong (◇S)",
        (Some(true), Accuracy::None) => "complete, not accurate",
        (Some(false), Accuracy::Perfect) => "accurate, not complete",
        (Some(false), _) => "neither",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Time = Time(100);

    #[test]
    fn detector_gets_the_strongest_class_consistent_with_observed_false_alarms() {
        let [early, late] = [Some(Time(10)), Some(Time(90))];
        for (alarms, expected) in [
            ([None, None], "perfect (P)"),
            ([None, early], "strong (S), eventually perfect (◇P)"),
            ([None, late], "strong (S)"),
            ([early, early], "eventually perfect (◇P)"),
            ([early, late], "eventually strong (◇S)"),
            ([late, late], "complete, not accurate"),
        ] {
            let all_up = alarms.map(|alarm| (true, alarm));
            assert_eq!(
                class_label(Some(true), classify_accuracy(&all_up, NOW)),
                expected,
                "{alarms:?}"
            );
        }
    }

    #[test]
    fn a_crashed_node_does_not_count_toward_strong_accuracy() {
        let [early, late] = [Some(Time(10)), Some(Time(90))];
        for (down, up, expected) in [
            (None, [late, late], Accuracy::None),
            (early, [late, late], Accuracy::None),
            (None, [late, early], Accuracy::EventuallyStrong),
            (late, [late, None], Accuracy::Strong),
            (None, [None, None], Accuracy::Perfect),
        ] {
            let alarms = [(false, down), (true, up[0]), (true, up[1])];
            assert_eq!(classify_accuracy(&alarms, NOW), expected, "{alarms:?}");
        }
    }

    #[test]
    fn completeness_is_unknown_until_a_long_outage() {
        assert_eq!(class_label(None, Accuracy::Perfect), "accurate; no long crash yet");
        assert_eq!(class_label(Some(false), Accuracy::Perfect), "accurate, not complete");
    }
}
