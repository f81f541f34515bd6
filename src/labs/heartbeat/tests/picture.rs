//! Tests that the picture stays true when nodes are crashed, paused or cut off.

use faultline_picture::MarkShape;
use faultline_picture::fit_to_area;
use faultline_sim::NodeId;
use faultline_testkit::drawn::Drawn;
use faultline_testkit::pictures::picture_problems;

use crate::protocol::node::SPARE;
use crate::view::Facts;

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab heartbeat seed=1; {lines}"))
}

#[test]
fn a_shard_has_a_writer_only_while_its_owner_can_write() {
    for (lines, writer) in [
        ("2s stop", Some(NodeId::new('n', 1))),
        ("1s crash n1; 3s stop", Some(SPARE)),
        ("1s crash n1; 3s pause r1; +1ms stop", None),
        ("1s crash n1; 3s crash s1; +1ms stop", None),
        ("1s cut n1 s1; 2s crash n1; 3s restart n1; 4s stop", None),
    ] {
        assert_eq!(after(lines).subject::<Facts>().rows[0].writer, writer, "{lines}");
    }
}

#[test]
fn a_stopped_monitor_has_no_verdicts_and_measures_no_silence() {
    let is_monitoring = |lines| {
        after(lines)
            .subject::<Facts>()
            .rows
            .iter()
            .any(|it| it.is_suspected.is_some() || !it.heard.is_empty())
    };

    assert_eq!(
        ["2s stop", "1s crash m1; 2s stop", "1s pause m1; 2s stop"].map(is_monitoring),
        [true, false, false]
    );
}

#[test]
fn the_largest_setup_is_readable_after_a_takeover() {
    let scene = Drawn::after("lab heartbeat nodes=9 monitors=3; 1s crash n2; 2s stop").scene;
    assert_eq!(picture_problems(&scene, false), Vec::<String>::new());
}

#[test]
fn a_question_hides_the_timeout() {
    let mut scene = after("1s stop").scene;
    for is_shown in [true, false] {
        let marks = fit_to_area(&faultline_kit::Lab::EMPTY, &scene, None, (1_376.0, 536.0)).marks;
        assert_eq!(
            marks
                .iter()
                .any(|it| matches!(&it.ink, MarkShape::Text { text, .. } if text.contains("405"))),
            is_shown
        );
        scene.is_concealed = true;
    }
}

#[test]
fn a_node_that_crashed_long_ago_shows_no_lost_heartbeats() {
    let count = |crash| {
        let drawn = after(&format!("2s cut n2 m1; {crash} crash n2; 8s stop"));
        drawn.marks().iter().filter(|it| it.key.0.0 == "beats").count()
    };
    assert_eq!(count("3s"), count("2s"));
}

#[test]
fn a_trace_that_skips_time_has_an_axis_break() {
    let has_break = |end| {
        after(&format!("2s crash n2; {end} stop")).marks().iter().any(|it| it.key.0.0 == "break")
    };
    assert_eq!(["2600ms", "5s"].map(has_break), [false, true]);
}

#[test]
fn the_error_lasts_until_the_spare_has_taken_over() {
    let has_error = |end| {
        let cuts = "2943ms crash n2; 3820ms cut n1 m1; +0ms cut n1 m2";
        Drawn::after(&format!("lab heartbeat seed=4196; {cuts}; {end} stop")).scene.error.is_some()
    };
    assert_eq!(["4188ms", "4200ms", "4210ms"].map(has_error), [true, true, false]);
    assert_eq!(after("1s cut n1 m1; 3s stop").scene.error, None);
}

#[test]
fn the_store_counts_the_same_shards_as_the_page() {
    let forms = ["Shards active: {served} of {total}"];
    faultline_testkit::moments::assert_counts_agree(&crate::LAB, &forms);
}

#[test]
fn writes_that_wait_at_a_slow_store_are_not_called_missing() {
    for end in (4_000..4_600).step_by(50) {
        let drawn = after(&format!("1s slow s1 200ms; {end}ms stop"));
        let error = drawn.scene.error.as_ref().map(|it| it.to_string());
        let mut texts = drawn.texts().chain(error.as_deref());
        assert!(!texts.any(|it| it.to_lowercase().contains("no writes")), "{end} ms");
    }
}

#[test]
fn a_partly_healed_isolation_marks_only_the_isolated_node() {
    let drawn = after("1s partition n2 | n1 n3 m1 m2 s1 r1; 2s heal n2 m1; 3s stop");
    let nodes = drawn.scene.nodes.iter().map(|it| it.id);
    let marked = nodes.filter(|it| drawn.has_badge(*it, faultline_picture::Sign::Cut));
    assert_eq!(marked.into_iter().collect::<Vec<_>>(), [NodeId::new('n', 2)]);
}

#[test]
fn all_shards_lag_at_a_slow_store() {
    let lagging = |lines: &str| after(lines).texts().filter(|it| *it == "Writes lag").count();
    assert_eq!(lagging("1276ms pause n3; 1400ms slow s1 200ms; 3279ms stop"), 3);
    for end in (1_200..1_600).step_by(3) {
        assert_eq!(lagging(&format!("1s pause n3; {end}ms stop")), 0, "{end} ms");
    }
}

#[test]
fn a_late_suspicion_is_marked_when_it_happened() {
    let drawn = after("1s crash n2; 1100ms pause m1; 2s resume m1; 3s stop");
    assert!(drawn.subject::<Facts>().rows[1].suspected_after.is_some_and(|it| it.us() > 900_000));
}

#[test]
fn the_trace_has_only_heartbeats() {
    let drawn = after("1s stop");
    let heard = &drawn.subject::<Facts>().rows[0].heard;
    assert!(heard.len() > 8 && heard.windows(2).all(|it| it[0].0 - it[1].0 > 90_000), "{heard:?}");
}
