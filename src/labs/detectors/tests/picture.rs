//! Tests that the picture stays true when nodes are crashed, paused or cut off.

use faultline_picture::MarkShape;
use faultline_play::explain::walk::Moments;
use faultline_play::{STEPS_PER_MOVE_MAX, Session};
use faultline_sim::Time;
use faultline_testkit::drawn::Drawn;
use faultline_testkit::pictures::picture_problems_with_names;

use crate::protocol::ensemble::DetectorKind;
use crate::view::{Facts, Verdict};

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab detectors seed=1 jitter_ms=5 latency_ms_max=3 setting=4; {lines}"))
}

fn play(lines: &str) -> Session {
    let script = lines.replace("; ", "\n").parse().unwrap();
    let mut session = Session::play_script(&script).unwrap();
    session.follow_script(STEPS_PER_MOVE_MAX);
    session
}

/// Returns the time and the sentence of each moment since the script's last action.
fn walk(lines: &str) -> Vec<(Time, String)> {
    let session = play(lines);
    let mut moments = Moments::default();
    let walk = moments.up_to(&session, session.clock());
    walk.iter().map(|it| (it.time, it.headline.sentence.text.clone())).collect()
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
fn a_row_and_its_sentence_give_the_same_time() {
    let script = "lab detectors seed=1; 1s crash n3; 3s stop";
    let drawn = Drawn::after(script);
    let timed: Vec<_> = walk(script).into_iter().filter(|(_, text)| text.contains(" ms")).collect();
    assert_eq!(timed.len(), 2);

    for (_, text) in timed {
        assert!(
            drawn.texts().any(|it| it.ends_with(" ms") && text.contains(&format!("after {it}"))),
            "{text}"
        );
    }
}

#[test]
fn the_picture_shows_the_node_that_a_sentence_names() {
    let start = "lab detectors seed=1; 1s crash n3; 3s set setting 1; 3s link n1 m1 loss=30%";
    let moments = walk(&format!("{start}; 6s stop"));
    let featured = |time: u64| {
        Drawn::after(&format!("{start}; {time}us stop")).subject::<Facts>().featured.number()
    };

    for (words, node) in [("suspect node 2", 2), ("hears from node 2", 2), ("reaches node 1", 1)] {
        let (time, _) = moments.iter().find(|(_, text)| text.contains(words)).expect(words);
        // A running picture stays with the crashed node, instead of jumping to each false alarm.
        assert_eq!([time.0, time.0 + 1].map(featured), [node, 3], "{words}");
    }
}

#[test]
fn a_picture_with_few_rows_stays_readable_under_faults() {
    let setups = [
        "compare=none detector=probe nodes=9 loss_percent=20",
        "compare=timeout detector=loop setting=1",
        "compare=timeout detector=phi-exponential setting=8 nodes=1",
    ];
    let faults = [
        "1s crash n1; 2s restart n1; 3s pause n1",
        "1s cut n1 m1; 2s crash n1; 3s slow m1 200ms",
        "1s slow n1 200ms; 2s crash m1; 3s restart m1",
        "1s crash n1; 3s pause m1",
    ];

    for (setup, faults) in setups.into_iter().flat_map(|setup| faults.map(|it| (setup, it))) {
        for end in ["3100ms", "5s"] {
            let script = format!("lab detectors seed=1 {setup}; {faults}; {end} stop");
            let problems = picture_problems_with_names(&crate::LAB, &play(&script).scene(), true);
            assert!(problems.is_empty(), "{script}: {problems:#?}");
        }
    }
}

#[test]
fn the_compared_detectors_do_not_change_the_run() {
    let digests = ["all", "none", "timeout"].map(|choice| {
        play(&format!("lab detectors seed=1 compare={choice}; 1s crash n3; 3s stop")).run().digest()
    });
    assert!(digests.iter().all(|it| *it == digests[0]));
}

#[test]
fn suspicions_of_living_nodes_are_counted_apart_from_false_alarms() {
    let counts = |lines| {
        let drawn = after(lines);
        drawn
            .subject::<Facts>()
            .results
            .iter()
            .map(|it| (it.silent_alarms, it.false_alarms))
            .collect::<Vec<_>>()
    };
    assert_eq!(counts("1s pause n4; 3s stop"), [(1, 0); 7]);
    assert_eq!(counts("1s crash n4; 3s stop"), [(0, 0); 7]);
    assert!(counts("2s slow n1 200ms; 3s pause n4; 6s stop").iter().any(|it| it.0 > 1));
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
