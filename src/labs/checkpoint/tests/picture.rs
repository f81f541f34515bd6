//! Tests that the picture stays true when nodes are crashed, paused or cut off.

use faultline_sim::faults::FaultStage;
use faultline_testkit::drawn::Drawn;

use crate::spec::history::Activity::Working;
use crate::view::{Delivery, Facts};

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab checkpoint seed=1 {lines}"))
}

fn delivery(lines: &str) -> Delivery {
    after(lines).subject::<Facts>().delivery
}

#[test]
fn a_paused_worker_sends_no_results() {
    assert_eq!(delivery("; 2s stop"), Delivery::Flowing);
    assert_eq!(delivery("; 1s pause w1; 1100ms stop"), Delivery::Waiting);
    let resumed = after("; 1050ms pause w1; +10ms resume w1; +10ms stop");
    assert_eq!(resumed.subject::<Facts>().phase.activity, Working);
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
fn a_dead_process_is_detected_only_at_its_restart() {
    for other in ["", "1s crash c1; ", "1s slow c1 200ms; 1500ms pause c1; "] {
        let drawn = after(&format!("; {other}2s fault w1 die; 4s stop"));
        let detected = drawn.scene.faults.last().unwrap().reached(FaultStage::Detected);
        assert_eq!(detected.map(|it| it.time.0), Some(3_000_000), "{other}");
    }
}

#[test]
fn repeated_results_flow_if_they_are_new_to_the_customer() {
    let faults = "; 1100ms cut w1 c1; 4s fault w1 die; 5s heal all";
    assert_eq!(delivery(&format!("{faults}; 5500ms stop")), Delivery::Waiting);
    assert_eq!(delivery(&format!("{faults}; 8s stop")), Delivery::Flowing);
}

#[test]
fn a_power_cut_does_not_make_an_unsynced_file_safe() {
    let saved = |time| {
        after(&format!("; 1s command w1 save; {time}ms crash w1; 7s stop")).subject::<Facts>().saved
    };
    assert_eq!([5100, 5900].map(saved), [0, 5]);
}
