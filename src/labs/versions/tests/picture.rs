//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_picture::{MarkShape, Paint};
use faultline_testkit::drawn::Drawn;

use crate::spec::RequestResult;
use crate::view::Ballot;

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab versions seed=1 {lines} stop"))
}

#[test]
fn no_requests_flow_through_a_stopped_node() {
    for (fault, expected) in [("crash v1", [false, true, true]), ("pause c1", [false; 3])] {
        let drawn = after(&format!("pause_ms=20 work_ms=2; 1s {fault}; +1ms"));
        assert_eq!(
            drawn.subject::<Ballot>().versions.each_ref().map(|it| it.is_connected),
            expected
        );
    }
}

#[test]
fn a_call_that_the_checker_forgot_differs_from_no_call() {
    let verdict = |lines| after(lines).subject::<Ballot>().versions[2].verdict.clone();
    assert_ne!(
        verdict("; 2s command c1 sort 4 2; +50ms crash g1; 3s restart g1; 4s"),
        verdict("method=recovery-block; 3s")
    );
}

#[test]
fn an_answer_from_before_a_crash_is_shown_as_past() {
    assert_eq!(
        ["; 3s", "; 2s crash g1; 3s"].map(|it| after(it).subject::<Ballot>().is_outdated),
        [false, true]
    );
}

#[test]
fn no_stream_is_drawn_until_the_user_sends_many_requests() {
    let has_stream = |end| {
        let drawn = after(&format!("; 2s set pause_ms 20; 2s set work_ms 2; {end}"));
        drawn.marks().iter().any(|mark| mark.key.0.0 == "stream")
    };
    assert_eq!(["3s", "9s"].map(has_stream), [false, true]);
}

#[test]
fn an_answer_that_waits_at_a_slow_checker_differs_from_unfinished_work() {
    let verdict = |end| {
        let drawn = after(&format!("; 2s slow g1 100ms; 2s command c1 sort 4 2; {end}"));
        drawn.subject::<Ballot>().versions[2].verdict.clone()
    };
    assert_ne!(verdict("when sent SORT g1 v3:"), verdict("when sent RESULT v3 g1:"));
}

#[test]
fn a_fault_after_an_answer_does_not_make_it_missing() {
    let verdict = |fault| {
        let drawn = after(&format!("; 2s command c1 sort 4 2; 2100ms pause g1{fault}; 4s"));
        drawn.subject::<Ballot>().versions[0].verdict.clone()
    };
    assert_eq!(verdict("; 3s crash v1"), verdict(""));
}

#[test]
fn without_a_comparison_the_bar_shows_the_share_of_failed_requests() {
    let drawn = after("pause_ms=20 work_ms=2; 1s crash v1; 1s crash v2; 1500ms");
    let tally = drawn.subject::<Ballot>().tally.expect("the requests are fast");
    let width = |paint| {
        let mut boxes = drawn.marks().iter().filter_map(|mark| match &mark.ink {
            MarkShape::Box(it) if it.fill == paint => Some(it.width),
            _ => None,
        });
        boxes.rfind(|it| *it > 50.0).expect("the bar is drawn")
    };

    let drawn_rate = 1000.0 * width(Paint::Bad) / width(Paint::Sunken);
    assert_eq!(drawn_rate.round() as u64, tally.failures_per_thousand());
}

#[test]
fn a_button_that_adds_bugs_says_so() {
    let drawn = after("; 1s fault v1 program set; 2s");
    assert!(drawn.scene.stage.acts[1].label.contains("mistakes"));
}

#[test]
fn healing_a_link_does_not_deliver_a_lost_call() {
    let is_delivered = |link| {
        let drawn = after(&format!("; 2s cut {link}; 7s heal all; 8s"));
        drawn.subject::<Ballot>().versions[0].open_ways[0]
    };
    assert_eq!(["g1 v1", "v1 g1"].map(is_delivered), [false, true]);
}

#[test]
fn a_sample_too_small_to_compare_is_counted() {
    let drawn = after("pause_ms=20 work_ms=2; 4s");
    let requests = drawn.subject::<Ballot>().tally.expect("the requests are fast").requests;
    assert!(requests > 100 && drawn.texts().any(|it| it == format!("0 of {requests}")));
}

#[test]
fn the_marked_cell_of_the_board_holds_the_newest_result() {
    let drawn = after("pause_ms=20 work_ms=2; 6s cut g1 c1; 7s");
    let tally = drawn.subject::<Ballot>().tally.expect("the requests are fast");
    assert_eq!(
        tally.newest_index().and_then(|it| tally.recent_results[it]),
        Some(RequestResult::NoAnswer)
    );
}
