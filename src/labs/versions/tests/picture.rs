//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_picture::{MarkShape, Paint};
use faultline_testkit::drawn::Drawn;

use crate::spec::RequestResult;
use crate::view::{Ballot, Received};

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab versions seed=1 {lines} stop"))
}

#[test]
fn the_picture_keeps_the_user_when_the_checker_crashes() {
    assert_eq!(after("; 3s crash g1; 12s").subject::<Ballot>().received, Received::NoAnswer);
}

#[test]
fn a_paused_user_keeps_an_earlier_answer() {
    let drawn = after("; 3s pause c1; +1ms");
    let ballot = drawn.subject::<Ballot>();
    assert!(matches!(ballot.received, Received::Right(_)) && ballot.is_outdated);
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
fn a_lost_request_does_not_show_the_previous_answer() {
    let drawn = after("; 2s cut c1 g1; 2s command c1 sort 4 2 7 4; 2500ms");
    assert_eq!(drawn.subject::<Ballot>().received, Received::Waiting);
}

#[test]
fn a_cut_interrupts_only_its_own_wire() {
    let drawn = after("; 1s cut v2 g1; 1s cut g1 c1; 7s");
    assert_eq!(
        drawn.subject::<Ballot>().versions.each_ref().map(|it| it.open_ways),
        [[true; 2], [true, false], [true; 2]]
    );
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
fn the_board_marks_its_newest_result() {
    let drawn = after("pause_ms=20 work_ms=2; 6s cut g1 c1; 7s");
    let tally = drawn.subject::<Ballot>().tally.expect("the requests are fast");
    assert_eq!(
        tally.newest_index().and_then(|it| tally.recent_results[it]),
        Some(RequestResult::NoAnswer)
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
fn a_lost_request_is_an_error_while_the_user_waits_for_it() {
    let loss = "; 2s cut c1 g1; 2s command c1 sort 4 2; 2500ms heal all";
    let has_error = |end| after(&format!("{loss}; {end}")).scene.error.is_some();
    assert_eq!(["3s", "20s"].map(has_error), [true, false]);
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
fn an_answer_that_waits_at_the_user_is_not_lost() {
    let drawn = after("; 2s command c1 sort 4 2; 2100ms pause c1; 3s crash g1; 4s");
    assert_eq!(drawn.scene.error, None);
}

#[test]
fn a_call_to_a_crashed_version_is_not_drawn_as_delivered() {
    let drawn = after("; 2s crash v1; 7s restart v1; 8s");
    assert!(!drawn.subject::<Ballot>().versions[0].open_ways[0]);
}

#[test]
fn a_small_sample_is_not_shown_as_a_rate() {
    let has_rate = |end| {
        after(&format!("pause_ms=20 work_ms=2; {end}")).texts().any(|it| it.ends_with("in 1000"))
    };
    assert_eq!(["1s", "9s"].map(has_rate), [false, true]);
}

#[test]
fn a_wrong_answer_is_shown_with_its_bug_after_a_crash_or_a_repair() {
    for change in ["crash v1", "command v1 mend", "fault v1 program text"] {
        let drawn =
            after(&format!("; 2s fault v1 program set; 2s command c1 sort 4 2 4; 3s {change}; 4s"));
        assert!(drawn.texts().any(|it| it.contains("with a bug")), "{change}");
    }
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
fn forgotten_answers_are_not_drawn_as_missing() {
    assert!(!after("; 2s crash g1; 3s").texts().any(|it| it.starts_with("No answer")));
    let gaps = |lines| {
        after(lines)
            .marks()
            .iter()
            .filter(|mark| matches!(&mark.ink, MarkShape::Box(it) if it.fill == Paint::None))
            .count()
    };
    assert_eq!(gaps("; 2s crash c1; 3s restart c1; +1ms"), gaps("; 3s"));
}

#[test]
fn an_open_request_has_not_failed_with_its_predecessor() {
    assert_eq!(after("; 3s crash g1; 14s").subject::<Ballot>().received, Received::Waiting);
}

#[test]
fn a_request_that_the_user_waits_for_is_not_past() {
    let drawn = after("; 2s cut g1 c1; 2s command c1 sort 4 2; 3s");
    assert!(!drawn.subject::<Ballot>().is_outdated);
}

#[test]
fn a_button_that_adds_bugs_says_so() {
    let drawn = after("; 1s fault v1 program set; 2s");
    assert!(drawn.scene.stage.acts[1].label.contains("mistakes"));
}

#[test]
fn asking_again_across_a_cut_keeps_the_deadline() {
    let drawn = Drawn::after(
        "lab versions seed=7013; 1197ms cut g1 c1; 2509ms fault v1 program set; 2509ms fault v2 program text; 2509ms fault v3 program swaps; 2509ms command c1 sort 4 2 7 4; 4691ms set method 1; 4691ms command c1 sort 4 2 7 4; 7720ms stop",
    );
    assert!(drawn.scene.service.failed);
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
fn votes_before_a_crash_of_the_checker_are_not_denied() {
    let crash_at =
        |time| after(&format!("; 1s crash v1; 2s command c1 sort 4 2; {time} crash g1; 4s"));
    let (voted, never_called) = (crash_at("2800ms"), crash_at("2s"));
    assert!(!voted.texts().any(|it| it.starts_with("No answer")));
    assert!(voted.marks().len() < never_called.marks().len(), "no empty tiles are drawn");
}

#[test]
fn a_sample_too_small_to_compare_is_counted() {
    let drawn = after("pause_ms=20 work_ms=2; 4s");
    let requests = drawn.subject::<Ballot>().tally.expect("the requests are fast").requests;
    assert!(requests > 100 && drawn.texts().any(|it| it == format!("0 of {requests}")));
}
