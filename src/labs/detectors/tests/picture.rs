//! Tests that the picture stays true when nodes are crashed, paused or cut off.

use faultline_picture::MarkShape;
use faultline_testkit::drawn::Drawn;

use crate::protocol::ensemble::DetectorKind;
use crate::spec::trace::AlarmKind;
use crate::view::{Facts, Verdict};

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab detectors seed=1 jitter_ms=5 latency_ms_max=3 setting=4; {lines}"))
}

#[test]
fn stopping_the_monitor_serves_no_more_users() {
    for fault in ["crash m1", "pause m1"] {
        let lines = format!("1s crash n1; 1s partition n2 | m1; 3s {fault}");
        assert_eq!(after(&format!("{lines}; 4s stop")).scene.service.failing, 2, "{fault}");
        assert_eq!(
            after(&format!("{lines}; 4s heal all; 5s stop")).scene.service.failing,
            1,
            "{fault}"
        );
    }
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
fn the_trace_belongs_to_the_node_that_is_not_detected_yet() {
    assert_eq!(
        after("1s crash n1; 3s crash n3; +10ms stop").subject::<Facts>().featured.number(),
        3
    );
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
fn the_last_heartbeats_and_the_detections_remain_long_after_a_crash() {
    let drawn = after("2s crash n1; 30s stop");
    let facts: &Facts = drawn.subject();
    let silence = &facts.nodes[0].trace.current;
    assert!(silence.beats.len() > 10 && (1_890_000..2_010_000).contains(&silence.start.0));
    for result in &facts.results {
        let (_, alarm) = silence.alarm(result.kind, 3).expect("the crash is detected");
        assert_eq!(Some(alarm), result.mean_detection_time.map(AlarmKind::Detection));
    }
}

#[test]
fn a_finished_silence_keeps_its_lost_heartbeats_and_false_alarms() {
    let drawn = after("3s link n1 m1 loss=100%; +200ms heal all; 5s stop");
    let silence = drawn.subject::<Facts>().nodes[0].trace.earlier.as_ref().expect("it was long");
    let alarms =
        [DetectorKind::PhiNormal, DetectorKind::Timeout].map(|it| Some(silence.alarm(it, 3)?.1));
    assert_eq!((silence.lost, alarms), (2, [Some(AlarmKind::False), None]));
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
fn lost_heartbeats_stay_counted_when_the_monitor_restarts() {
    let drawn = after(
        "3s link n1 m1 loss=100%; +200ms heal all; 4050ms crash m1; +1ms restart m1; 5s stop",
    );
    assert!(drawn.subject::<Facts>().nodes[0].trace.lost > 0);
}

#[test]
fn suspecting_a_slow_node_is_explained_while_another_node_is_shown() {
    let is_explained =
        |lines| after(lines).subject::<Facts>().results.iter().any(|it| it.has_suspected_slow_node);
    assert!(is_explained("2s slow n1 200ms; 3s pause n4; 6s stop"));
    assert!(!is_explained("3s pause n4; 6s stop"));
}

#[test]
fn a_node_that_restarts_while_the_monitor_is_paused_serves_again() {
    assert!(!after("1s crash n1; 2s pause m1; 3s restart n1; 4s stop").scene.service.failed);
}

#[test]
fn a_pause_of_the_monitor_is_not_shown_as_a_late_heartbeat() {
    let drawn = after("2s pause m1; 3s resume m1; 4s stop");
    let trace = &drawn.subject::<Facts>().nodes[0].trace;
    assert!(
        trace.earlier.as_ref().is_none_or(|it| it.is_monitor_late)
            && !trace.current.is_monitor_late
    );
}

#[test]
fn a_lag_is_shown_by_a_silence_that_fooled_a_detector() {
    let drawn = Drawn::after(
        "lab detectors seed=722; 2706ms slow m1 200ms; 5083ms pause n2; 6762ms resume n2; 7008ms stop",
    );
    let silence =
        drawn.subject::<Facts>().nodes[0].trace.earlier.as_ref().expect("it was suspected");
    assert!(silence.is_monitor_late && silence.alarm(DetectorKind::PhiNormal, 3).is_some());
}

#[test]
fn a_fault_during_a_long_silence_has_no_detection_times() {
    let drawn = Drawn::after(
        "lab detectors seed=8867; 1296ms partition n4 | n1 n2 n3 m1; 2441ms slow n3 200ms; \
         3322ms partition n3 | n1 n2 n4 m1; 5s stop",
    );
    let facts: &Facts = drawn.subject();
    let node = &facts.nodes[2];
    for kind in DetectorKind::ALL {
        let verdict = facts.verdict(node, &node.trace.current, kind);
        assert!(matches!(verdict, Verdict::Alarm(_, AlarmKind::Stall)), "{kind:?}: {verdict:?}");
    }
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
fn a_monitor_that_has_fallen_behind_is_an_error() {
    for end in 5..12 {
        let drawn = after(&format!("1s pause m1; 2s slow m1 200ms; 3s resume m1; {end}s stop"));
        assert!(drawn.scene.error.is_some(), "{end} s");
    }
}

#[test]
fn an_alarm_that_a_lost_heartbeat_had_made_due_has_no_detection_time() {
    let drawn = after("3050ms link n1 m1 loss=100%; 3080ms crash n1; 5s stop");
    let facts: &Facts = drawn.subject();
    let node = &facts.nodes[0];
    for kind in DetectorKind::ALL {
        if let Verdict::Alarm(_, AlarmKind::Detection(took)) =
            facts.verdict(node, &node.trace.current, kind)
        {
            assert!(took.us() >= 100_000, "{kind:?}: {took}");
        }
    }
}

#[test]
fn a_punctual_heartbeat_that_fooled_a_detector_is_not_called_late() {
    let drawn =
        Drawn::after("lab detectors seed=6046; 1918ms pause m1; 6556ms resume m1; 6934ms stop");
    assert!(
        !drawn
            .marks()
            .iter()
            .any(|it| matches!(&it.ink, MarkShape::Text { text, .. } if text.contains("late")))
    );
}

#[test]
fn the_downtime_of_the_monitor_is_not_shown_as_a_detection_time() {
    let drawn = after("1s crash n1; 2s crash m1; 4s restart m1; 6s stop");
    let facts: &Facts = drawn.subject();
    let node = &facts.nodes[0];
    for kind in DetectorKind::ALL {
        let verdict = facts.verdict(node, &node.trace.current, kind);
        assert!(matches!(verdict, Verdict::Alarm(_, AlarmKind::Stall)), "{kind:?}: {verdict:?}");
    }
}

#[test]
fn only_a_monitor_that_has_restarted_is_said_to_have() {
    let says_so = |(fault, repair)| {
        let drawn = after(&format!("2s {fault} m1; 3s crash n1; 4s {repair} m1; 6s stop"));
        drawn.texts().any(|it| it.contains("restart"))
    };
    assert_eq!([("pause", "resume"), ("crash", "restart")].map(says_so), [false, true]);
}

#[test]
fn a_gap_between_heartbeats_is_not_blamed_for_unanswered_pings() {
    let drawn = Drawn::after(
        "lab detectors seed=4894; 1762ms partition m1 | n1 n2 n3 n4; 2365ms heal all; 4s stop",
    );
    let earlier = &drawn.subject::<Facts>().nodes[0].trace.earlier;
    assert!(earlier.as_ref().is_some_and(|it| it.fault.is_some()));
}

#[test]
fn alarms_before_the_named_fault_are_marked_as_earlier() {
    let drawn = after("1s slow n4 200ms; 4400ms slow m1 200ms; 7s pause n4; 9s stop");
    assert!(drawn.texts().filter(|it| *it == "Earlier").count() >= DetectorKind::ALL.len());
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
fn the_time_in_which_helpers_reached_a_node_is_not_a_detection_time() {
    let drawn = after("1s crash n3; 3s cut n2 m1; 4s crash n4; 7s stop");
    let facts: &Facts = drawn.subject();
    let node = &facts.nodes[1];
    let verdict = facts.verdict(node, &node.trace.current, DetectorKind::Probe);
    assert!(matches!(verdict, Verdict::Alarm(_, AlarmKind::Stall)), "{verdict:?}");
}

#[test]
fn the_mean_time_leaves_out_detections_that_another_fault_has_shifted() {
    let means = |lines| {
        let drawn = after(&format!("1s crash n1; {lines}; 9s stop"));
        Vec::from_iter(drawn.subject::<Facts>().results.iter().map(|it| it.mean_detection_time))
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
fn a_detector_that_missed_a_crash_is_not_called_never_wrong() {
    let drawn =
        after("3s link n1 m1 loss=100%; +200ms heal all; 4s crash n1; +200ms restart n1; 5s stop");
    assert!(drawn.texts().any(|it| it == "Missed"));
    assert!(!drawn.texts().any(|it| it.contains("wrong")));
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
fn one_lost_heartbeat_does_not_make_suspecting_a_slow_node_a_false_alarm() {
    let drawn = Drawn::after(
        "lab detectors seed=1771; 3808ms pause m1; \
         6046ms link n1 m1 latency=1ms..10ms loss=20%; \
         6046ms link n2 m1 latency=1ms..10ms loss=20%; \
         6046ms link n3 m1 latency=1ms..10ms loss=20%; \
         6046ms link n4 m1 latency=1ms..10ms loss=20%; \
         8199ms slow n1 200ms; 9664ms resume m1; 10977ms stop",
    );
    assert!(!drawn.texts().any(|it| it == "False alarm"));
}

#[test]
fn an_alarm_just_before_a_pause_does_not_hide_the_lag() {
    let drawn = Drawn::after(
        "lab detectors seed=5412; 1917ms cut n2 n4; 3779ms pause m1; 4398ms resume m1; 6081ms stop",
    );
    assert!(drawn.texts().any(|it| it.contains("The monitor lagged")));
}

#[test]
fn the_first_detected_of_two_silent_nodes_is_shown() {
    let drawn =
        Drawn::after("lab detectors seed=3319; 1239ms crash n4; 3271ms crash n3; 4847ms stop");
    assert!(drawn.texts().any(|it| it.contains("Node 4 has crashed")));
}

#[test]
fn an_isolation_is_not_described_as_one_cut_link() {
    let drawn = Drawn::after(
        "lab detectors seed=4359; 3692ms cut n2 m1; 3807ms crash n4; 5973ms partition n2 | n1 n3 n4 m1; 8796ms restart n4; 9063ms stop",
    );
    assert!(drawn.texts().any(|it| it == "Node 2 is unreachable"));
}

#[test]
fn trust_in_a_running_node_is_not_named_as_the_error() {
    let names_trust =
        |fault| after(&format!("2s {fault}; +1ms stop")).scene.error.unwrap().contains("trust");
    assert_eq!(["crash n1", "cut n1 m1"].map(names_trust), [true, false]);
}

#[test]
fn a_slow_node_does_not_hide_that_outages_are_excluded() {
    let drawn = after("1s cut n2 m1; 2s slow n3 200ms; 4s heal all; 6s stop");
    assert!(drawn.texts().any(|it| it.contains("lag and outages")));
}

#[test]
fn a_healed_isolation_does_not_seem_to_be_one_cut_link() {
    let drawn = Drawn::after(
        "lab detectors seed=2346; 3665ms slow n4 200ms; 3828ms cut n3 n2; 4507ms partition n4 | n1 n2 n3 m1; 4931ms heal all; 5275ms stop",
    );
    assert!(drawn.texts().any(|it| it == "Node 4 was unreachable"));
}

#[test]
fn a_pause_of_the_monitor_does_not_seem_to_be_an_earlier_fault() {
    let drawn = Drawn::after(
        "lab detectors seed=8412; 1034ms link n1 m1 latency=1ms..10ms loss=20%; \
         1034ms link n2 m1 latency=1ms..10ms loss=20%; \
         1034ms link n3 m1 latency=1ms..10ms loss=20%; \
         1034ms link n4 m1 latency=1ms..10ms loss=20%; \
         3805ms pause m1; 5614ms crash n1; 6009ms resume m1; 6712ms stop",
    );
    assert!(drawn.texts().all(|it| !it.contains("Timed from")));
}

#[test]
fn a_sound_setup_is_not_blamed_for_a_slow_monitor() {
    let drawn = Drawn::after(
        "lab detectors seed=5575; 3092ms slow m1 200ms; 4132ms link n1 m1 latency=1ms..10ms loss=20%; \
         4132ms link n2 m1 latency=1ms..10ms loss=20%; \
         4132ms link n3 m1 latency=1ms..10ms loss=20%; \
         4132ms link n4 m1 latency=1ms..10ms loss=20%; \
         6603ms partition m1 | n1 n2 n3 n4; 9230ms stop",
    );
    assert!(drawn.scene.faults.iter().all(|it| it.introduced().step > 0));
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

#[test]
fn a_cut_does_not_seem_to_be_a_lossy_network() {
    let has_loss = |lines| after(&format!("{lines}; 4s stop")).texts().any(|it| it.contains('%'));
    let runs = ["1s link n1 m1 loss=50%", "1s cut n1 m1; 2s heal all; 2s crash m1; 3s restart m1"];
    assert_eq!(runs.map(has_loss), [true, false]);
}

#[test]
fn a_slow_node_does_not_seem_to_keep_the_interval() {
    for node in ["n1", "n2"] {
        let drawn = after(&format!("1s slow n1 200ms; 4s crash {node}; 5s stop"));
        assert!(drawn.texts().all(|it| !it.contains("every")), "{node}");
    }
}

#[test]
fn an_alarm_for_an_outage_that_has_just_ended_is_not_false() {
    let drawn = Drawn::after(
        "lab detectors seed=51; 3880ms partition n1 | n2 n3 n4 m1; \
         4334ms partition n3 | n1 n2 n4 m1; 4937ms stop",
    );
    assert!(drawn.subject::<Facts>().results.iter().all(|it| it.false_alarms == 0));
}

#[test]
fn a_slow_node_is_not_blamed_for_the_lag_of_the_monitor() {
    let blames =
        |lines| after(&format!("{lines}; 7590ms stop")).texts().any(|it| it.ends_with("3 is slow"));
    assert_eq!(
        ["4s slow n3 200ms", "2s slow m1 200ms; 4s slow n3 200ms"].map(blames),
        [true, false]
    );
}
