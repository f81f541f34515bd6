//! Tests that the picture stays true when nodes are crashed, paused or cut off.

use faultline_picture::MarkShape;
use faultline_testkit::drawn::Drawn;

use crate::protocol::ensemble::DetectorKind;
use crate::view::{Facts, Verdict};

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab detectors seed=1 jitter_ms=5 latency_ms_max=3 setting=4; {lines}"))
}

#[test]
fn results_remain_while_the_monitor_is_stopped() {
    let has_trace = |drawn: &Drawn| {
        drawn
            .marks()
            .iter()
            .any(|it| it.key.0.0 == "beats" && matches!(it.ink, MarkShape::Outline(_)))
    };

    let before = after("1s crash n1; 3s stop");
    assert!(has_trace(&before));
    for fault in ["crash m1", "pause m1"] {
        let stopped = after(&format!("1s crash n1; 3s {fault}; 4s crash n2; 5s stop"));
        assert_eq!(stopped.subject::<Facts>().results, before.subject::<Facts>().results);
        assert!(!has_trace(&stopped), "{fault}");
    }
}

#[test]
fn the_probe_detector_is_not_late_for_a_node_that_helpers_reach() {
    for lines in ["1s cut n1 m1; 4s stop", "1s crash n3; 1s cut n1 m1; 4s stop"] {
        let drawn = after(lines);
        let facts: &Facts = drawn.subject();
        let node = &facts.nodes[0];
        assert_eq!(facts.verdict(node, &node.trace.current, DetectorKind::Probe), Verdict::Reaches);
    }
}

#[test]
fn the_latest_crash_stays_beside_the_latest_long_silence() {
    for (end, is_finished) in [("8s", true), ("18s", false)] {
        let drawn = after(&format!(
            "2s crash n2; 4s restart n2; 6s link n2 m1 loss=100%; +300ms heal all; {end} stop"
        ));
        let facts: &Facts = drawn.subject();
        let (left, right) = facts.nodes[1].shown_silences(drawn.scene.time);
        assert!(left.is_some_and(|it| it.is_crash()));
        assert_eq!((facts.featured.number(), right.end.is_some()), (2, is_finished));
    }
}

#[test]
fn a_crash_during_a_pause_of_the_monitor_is_shown_once() {
    let drawn = after("2s pause m1; 3s crash n1; 4s resume m1; 4300ms stop");
    let (left, right) = drawn.subject::<Facts>().nodes[0].shown_silences(drawn.scene.time);
    assert!(right.is_crash() && left.is_none_or(|it| !it.is_crash()));
}

#[test]
fn detection_times_count_from_the_first_of_two_faults() {
    for lines in ["2s cut n1 m1; 3s crash n1", "2s pause n1; 3s crash m1; 4s restart m1"] {
        let drawn = after(&format!("{lines}; 5s stop"));
        let since = drawn.subject::<Facts>().nodes[0].trace.current.unreachable_since();
        assert_eq!(since.map(|it| it.0), Some(2_000_000), "{lines}");
    }
}

#[test]
fn suspecting_a_slow_node_is_explained_while_another_node_is_shown() {
    let is_explained =
        |lines| after(lines).subject::<Facts>().results.iter().any(|it| it.has_suspected_slow_node);
    assert!(is_explained("2s slow n1 200ms; 3s pause n4; 6s stop"));
    assert!(!is_explained("3s pause n4; 6s stop"));
}

#[test]
fn two_silences_in_a_row_show_each_lost_heartbeat_once() {
    let drawn = after("3s link n1 m1 loss=100%; +200ms heal all; +100ms cut n1 m1; +300ms stop");
    let lost = drawn.marks().iter().filter(
        |mark| matches!(&mark.ink, MarkShape::Outline(it) if it.dashed && it.points.len() == 4),
    );
    assert_eq!(lost.count() as u64, drawn.subject::<Facts>().nodes[0].trace.lost);
}

#[test]
fn a_slowdown_does_not_take_over_the_silence_of_another_fault() {
    for (fault, repair) in [("cut n1 m1", "heal all"), ("pause n1", "resume n1")] {
        let drawn = after(&format!("1s {fault}; 3s slow n1 200ms; 4s {repair}; +1ms stop"));
        let fault = drawn.subject::<Facts>().nodes[0].trace.current.fault;
        assert_eq!(fault.map(|it| it.1.0), Some(1_000_000), "{repair}");
    }
}

#[test]
fn the_mean_time_leaves_out_detections_that_another_fault_has_shifted() {
    let means = |lines| {
        let drawn = after(&format!("1s crash n1; {lines}; 9s stop"));
        drawn.subject::<Facts>().results.iter().map(|it| it.mean_detection_time).collect::<Vec<_>>()
    };
    let expected = means("3s crash m1");
    assert!(expected.iter().all(Option::is_some));

    for lines in [
        "3s crash m1; 5s restart m1",
        "3s pause m1; 4s crash n2; 6s resume m1",
        "3s slow n2 200ms; 3500ms crash n2",
    ] {
        assert_eq!(means(lines), expected, "{lines}");
    }
}

#[test]
fn a_lost_heartbeat_raises_a_false_alarm_only_about_a_healthy_node() {
    let has_false_alarms = |fault| {
        let drawn = after(&format!("1s {fault}; 2s link n1 m1 loss=50%; 9s stop"));
        drawn.subject::<Facts>().results.iter().any(|it| it.false_alarms > 0)
    };
    assert_eq!(["cut m1 n1", "slow n1 200ms"].map(has_false_alarms), [true, false]);
}

#[test]
fn a_later_silence_does_not_tell_who_noticed_a_fault_first() {
    let ranks =
        |lines| after(&format!("{lines}; 5s stop")).texts().any(|it| it.ends_with("first?"));
    let runs = [
        "1s crash n1",
        "1s slow n1 200ms",
        "1s slow n1 200ms; 4s crash n1",
        "1s pause n1; 3s crash n1",
    ];
    assert_eq!(runs.map(ranks), [true, false, false, false]);
}
