//! Tests that the stage stays true when nodes are crashed, paused or cut off.

use faultline_sim::NodeId;
use faultline_sim::stage::{Key, Part, PartKind, Runner, Stage};
use faultline_testkit::played_script::play_script;

fn stage_after(settings: &str, lines: &str) -> Stage {
    play_script(&format!("lab detectors seed=1 {settings}\n"), lines).scene.stage
}

/// Returns all parts of the wide picture.
fn parts(stage: &Stage) -> Vec<&Part> {
    let (mut found, mut open) = (Vec::new(), Vec::from_iter(stage.parts.iter().rev()));
    while let Some(part) = open.pop() {
        found.push(part);
        open.extend(part.children(false).into_iter().rev());
    }
    found
}

/// Settings under which no detector raises a false alarm.
const CALM: &str = "jitter_ms=5 latency_ms_max=3 setting=4";

fn runners(stage: &Stage) -> &[Runner] {
    let race = stage.parts.iter().find_map(|part| match &part.what {
        PartKind::Race(race) => Some(race),
        _ => None,
    });
    &race.expect("the stage compares the detectors").runners
}

#[test]
fn results_remain_while_the_monitor_is_stopped() {
    let before = stage_after(CALM, "1s crash n1; 6s stop");
    assert!(runners(&before).iter().all(|it| it.has_finished));
    for fault in ["crash m1", "pause m1"] {
        let after = stage_after(CALM, &format!("1s crash n1; 6s {fault}; 7s crash n2; 8s stop"));
        assert_eq!(runners(&after), runners(&before), "{fault}");
        let has_trace = |part: &&Part| matches!(&part.what, PartKind::Ticks(it) if !it.heard.is_empty() || !it.silence.is_empty());
        assert!(!parts(&after).iter().any(has_trace), "{fault}");
    }
}

#[test]
fn the_trace_belongs_to_the_node_that_is_not_detected_yet() {
    let stage = stage_after(CALM, "1s crash n1; 6s crash n3; +10ms stop");
    assert!(
        stage.parts[0]
            .children(false)
            .into_iter()
            .any(|part| part.key == Key::node(NodeId::new('n', 3)))
    );
}

#[test]
fn the_probe_detector_is_not_late_for_a_node_that_helpers_reach() {
    for lines in ["1s cut n1 m1; 8s stop", "1s crash n3; 1s cut n1 m1; 8s stop"] {
        let stage = stage_after(CALM, lines);
        let open = runners(&stage).iter().filter(|it| !it.has_finished);
        assert_eq!(open.map(|it| it.time.us()).collect::<Vec<_>>(), [0], "{lines}");
    }
}
