//! Tests that the picture stays true when nodes are crashed, paused or cut off.

use faultline_picture::Look;
use faultline_testkit::drawn::Drawn;
use faultline_testkit::moments;

use crate::view::Facts;

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab health seed=1; {lines}"))
}

/// Returns whether requests, served pages and failed pages flow between the users and the balancer.
fn flows(lines: &str) -> [bool; 3] {
    after(lines).subject::<Facts>().flows().map(|rate| rate > 0)
}

#[test]
fn traffic_stops_as_soon_as_its_sender_does() {
    for (fault, expected) in [
        ("expect not failure", [true, true, false]),
        ("crash c1", [false; 3]),
        ("pause c1", [false; 3]),
        ("cut c1 b1", [false; 3]),
        ("crash b1", [true, false, false]),
        ("pause b1", [true, false, false]),
    ] {
        assert_eq!(flows(&format!("2s {fault}; +100ms stop")), expected, "{fault}");
    }
}

#[test]
fn a_stopped_balancer_has_no_check_results() {
    let results = |lines| after(lines).subject::<Facts>().servers[0].recent_checks[0];
    assert_eq!(["3s stop", "2s pause b1; 3s stop"].map(results), [[Some(true); 6], [None; 6]]);
}

#[test]
fn served_pages_flow_beside_failed_ones_and_failures_stop_after_a_repair() {
    let outage = "1s set readiness 0; 2s fault d1 refuse";
    assert_eq!(flows(&format!("{outage}; 4s stop")), [true; 3]);
    assert_eq!(flows(&format!("{outage}; 4s command d1 mend; +800ms stop")), [true, true, false]);
}

#[test]
fn a_server_that_was_restarted_in_vain_does_not_look_healthy() {
    let has_restarted =
        |lines| after(lines).subject::<Facts>().servers.iter().any(|it| it.has_restarted);
    assert!(has_restarted("1s set readiness 0; 1s set liveness 1; 2s fault d1 refuse; 5s stop"));
    assert!(!has_restarted("5s stop"));
}

#[test]
fn lost_requests_are_not_shown_as_rejected() {
    let look = |end| {
        after(&format!("1s set floor_percent 0; 1s fault d1 refuse; {end}"))
            .subject::<Facts>()
            .failure_look()
    };
    assert_eq!(
        ["4s stop", "2s set loss_percent 66; 4s stop"].map(look),
        [Look::Rejected, Look::Failed]
    );
}

#[test]
fn a_slow_database_does_not_look_healthy() {
    let is_slow = |lines| after(lines).subject::<Facts>().is_database_slow;
    assert_eq!(["1s stop", "1s slow d1 1s; 2s stop"].map(is_slow), [false, true]);
}

#[test]
fn a_part_of_the_first_second_is_not_shown_as_a_rate() {
    let is_rate = |lines| after(lines).subject::<Facts>().traffic.has_full_window;
    assert_eq!(["400ms stop", "1100ms stop"].map(is_rate), [false, true]);
}

#[test]
fn no_reply_flows_from_a_balancer_that_has_fallen_behind() {
    assert_eq!(flows("2s slow b1 200ms; +530ms stop"), [true, false, false]);
    assert_eq!(flows("2s slow b1 1ms; +530ms stop"), [true, true, false]);
}

#[test]
fn the_error_describes_the_later_of_a_server_fault_and_a_database_fault() {
    let error = |lines: &str| after(&format!("{lines}; +10ms stop")).scene.error;
    assert_eq!(error("1s crash s1; 2s fault d1 refuse"), error("2s fault d1 refuse"));
    assert_eq!(error("1s fault d1 refuse; 2s crash s1"), error("2s crash s1"));
}

#[test]
fn the_users_agree_with_the_served_count() {
    moments::assert_counts_agree(&crate::LAB, &["{failed} failed"]);
    // The number of servers in use has the same form as this one.
    moments::assert_always(&crate::LAB, |drawn, count| {
        let served = count.served;
        count.total() == 0 || drawn.texts().any(|it| it == format!("{served} of {}", count.total()))
    });
}

/// Counts the marks whose shape has this word in its debug form.
fn count_marks(lines: &str, word: &str) -> usize {
    after(lines).marks().iter().filter(|it| format!("{:?}", it.ink).contains(word)).count()
}

#[test]
fn a_crashed_balancer_has_no_levers() {
    assert_eq!(["2s stop", "1s crash b1; 2s stop"].map(|it| count_marks(it, "Arm")), [5, 0]);
}

#[test]
fn no_query_fails_while_the_balancer_makes_no_checks() {
    let crosses = |lines| count_marks(lines, "Wrong");
    assert_eq!(
        crosses("1s fault d1 refuse; 3s pause b1; 5s stop"),
        crosses("3s pause b1; 5s stop")
    );
}

#[test]
fn a_stopped_server_gets_pages_until_it_is_taken_out() {
    let dots = |lines| after(lines).marks().iter().filter(|it| it.key.0.0 == "stream").count();
    assert_eq!(dots("2s crash s1; 2001ms stop"), dots("2001ms stop"));
}
