//! Tests that the picture stays true when nodes are crashed, paused or cut off.

use faultline_sim::faults::FaultStage;
use faultline_testkit::drawn::Drawn;

use crate::spec::history::Activity::{Restarting, Saving, Working};
use crate::view::bank::BankFacts;
use crate::view::{Delivery, Facts};

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab checkpoint seed=1 {lines}"))
}

fn delivery(lines: &str) -> Delivery {
    after(lines).subject::<Facts>().delivery
}

#[test]
fn a_crash_loses_only_the_work_since_the_checkpoint() {
    let drawn = after("interval_s=10 save_ms=1000; 18001ms fault w1 die; 21100ms stop");
    let facts: &Facts = drawn.subject();
    assert_eq!((facts.saved, facts.done, facts.most, facts.crash), (49, 59, 85, Some((85, 49))));
    let phases = &facts.finished_phases;
    assert!(phases.iter().map(|it| it.activity).eq([Working, Saving, Working, Restarting]));
    assert_eq!((phases[0].is_lost, phases[2].is_lost), (false, true));
}

#[test]
fn logged_work_is_not_shown_as_lost() {
    let drawn = after("log=on; 2100ms crash w1; 3s stop");
    let facts: &Facts = drawn.subject();
    assert_eq!((facts.saved, facts.most, facts.crash), (10, 10, Some((10, 10))));
}

#[test]
fn a_paused_worker_sends_no_results() {
    assert_eq!(delivery("; 2s stop"), Delivery::Flowing);
    assert_eq!(delivery("; 1s pause w1; 1100ms stop"), Delivery::Waiting);
    let resumed = after("; 1050ms pause w1; +10ms resume w1; +10ms stop");
    assert_eq!(resumed.subject::<Facts>().phase.activity, Working);
}

#[test]
fn a_snapshot_survives_a_crash_of_the_branch_that_started_it() {
    let drawn = after("system=bank; 1s command b1 save; 3s crash b1; 4s stop");
    let (balances, transit) = drawn.subject::<BankFacts>().snapshot_sums().unwrap();
    assert_eq!(balances + transit, 300);
}

#[test]
fn work_is_not_shown_as_saved_before_its_checkpoint_is_finished() {
    assert_eq!(after("; 1s command w1 save; 5900ms stop").subject::<Facts>().saved, 0);
    assert!(after("; 1s command w1 save; 7s stop").subject::<Facts>().saved > 0);
}

#[test]
fn missed_results_are_not_shown_as_an_ongoing_outage() {
    assert_eq!(delivery("; 1100ms cut w1 c1; 2100ms heal all; 2300ms stop"), Delivery::Missed);
    assert_eq!(delivery("; 1100ms cut w1 c1; 9s stop"), Delivery::Overdue);
    let drawn = after("; 1100ms cut w1 c1; 2100ms heal all; 3s crash w1; 12s stop");
    let facts: &Facts = drawn.subject();
    assert_eq!((facts.delivery, facts.missed), (Delivery::Overdue, 5));
}

#[test]
fn money_that_waits_for_a_branch_is_accounted_for() {
    let drawn = after("system=bank interval_s=5 save_ms=1000; 7s cut b1 b2; 8s pause b3; 12s stop");
    assert_eq!(drawn.subject::<BankFacts>().outside_branches, Some(157));
}

#[test]
fn a_branch_that_missed_the_rollback_is_marked() {
    let drawn =
        after("system=bank interval_s=5; 7s crash b2; 8s cut b1 b3; 9s restart b2; 12s stop");
    let facts: &BankFacts = drawn.subject();
    assert!(facts.branches.iter().map(|it| it.is_behind).eq([false, false, true]));
    assert_eq!(facts.outside_branches, None);
}

#[test]
fn a_paused_branch_is_not_served() {
    assert_eq!(after("system=bank; 2s pause b3; 3s stop").scene.service.failing, 1);
}

#[test]
fn a_restarted_customer_waits_until_a_result_arrives() {
    let drawn = after("; 2s crash c1; 3050ms restart c1; +1ms stop");
    assert_eq!(drawn.subject::<Facts>().delivery, Delivery::Waiting);
}

#[test]
fn losing_new_results_at_a_cut_is_an_error() {
    let has_error = |lines| after(&format!("; 2s {lines}; 4s stop")).scene.error.is_some();
    assert_eq!(["cut w1 c1", "cut c1 w1"].map(has_error), [true, false]);
}

#[test]
fn the_error_of_a_cut_begins_with_the_first_lost_result() {
    let drawn = after(
        "; 2988ms partition w1 | c1; 6s crash c1; 7700ms heal all; +0ms restart c1; 8500ms stop",
    );
    let error = drawn.scene.faults[0].reached(FaultStage::Error).unwrap();
    assert!(error.time.0 < 3_100_000, "{}", error.time);
}

#[test]
fn a_dead_process_is_detected_only_at_its_restart() {
    for other in ["", "1s crash c1; ", "1s slow c1 200ms; 1500ms pause c1; "] {
        let drawn = after(&format!("; {other}2s fault w1 die; 4s stop"));
        let detected = drawn.scene.faults.last().unwrap().reached(FaultStage::Detected);
        assert_eq!(detected.map(|it| it.time.0), Some(3_000_000), "{other}");
    }
}

#[test]
fn results_lost_at_a_crashed_customer_are_the_error_of_that_crash() {
    let drawn = after("; 2070ms crash c1; 4622ms cut w1 c1; 8s stop");
    let error = drawn.scene.faults[0].reached(FaultStage::Error);
    assert!(error.is_some_and(|it| it.time.0 < 2_300_000));
}

#[test]
fn repeated_results_flow_if_they_are_new_to_the_customer() {
    let faults = "; 1100ms cut w1 c1; 4s fault w1 die; 5s heal all";
    assert_eq!(delivery(&format!("{faults}; 5500ms stop")), Delivery::Waiting);
    assert_eq!(delivery(&format!("{faults}; 8s stop")), Delivery::Flowing);
}

#[test]
fn a_second_crash_is_not_shown_as_the_only_one() {
    let drawn = after("; 2841ms fault w1 die; 4378ms crash w1; 7s stop");
    assert!(drawn.texts().any(|it| it == "Crashed again at piece 2"));
}

#[test]
fn a_power_cut_does_not_make_an_unsynced_file_safe() {
    let saved = |time| {
        after(&format!("; 1s command w1 save; {time}ms crash w1; 7s stop")).subject::<Facts>().saved
    };
    assert_eq!([5100, 5900].map(saved), [0, 5]);
}

#[test]
fn the_downtime_counts_from_the_first_of_two_failures() {
    let drawn = after("; 2s fault w1 die; 2300ms crash w1; 7s stop");
    assert!(drawn.texts().any(|it| it.starts_with("Down for 5")));
}

#[test]
fn the_customer_does_not_await_a_result_that_will_not_be_resent() {
    let is_named = |fault| {
        after(&format!("; 2100ms {fault}; 4s stop")).texts().any(|it| it.ends_with("result 11"))
    };
    assert_eq!(["cut w1 c1", "crash w1"].map(is_named), [false, true]);
}

#[test]
fn a_paused_customer_does_not_hide_lost_results() {
    assert!(after("; 3s pause c1; 7s stop").scene.error.is_none());
    assert!(after("; 2s cut w1 c1; 3s pause c1; 6s heal all; 7s stop").scene.error.is_some());
}

#[test]
fn pieces_in_an_unfinished_file_are_not_only_in_memory() {
    let has_note = |end| {
        after(&format!("; 5s command w1 save; {end} stop")).texts().any(|it| it.contains("memory"))
    };
    assert_eq!(["5100ms", "9900ms", "7750ms crash w1; 9s"].map(has_note), [true, false, false]);
}
