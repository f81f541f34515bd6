//! Moments at which a true fact is easily shown beside the wrong fault.

use faultline::sim::faults::FaultStage::{Detected, Error, Failure, Masked, Recovered};
use faultline_play::chain::chain_in_order;
use faultline_play::press::Presses;

use crate::neighbouring_faults::shown_fault;
use crate::overlapping_faults::session_at;
use crate::sampled_moments::{faults, headline, step};

#[test]
fn a_press_loses_its_button_if_a_stopped_node_missed_its_fault() {
    let run = "versions seed=1; 1s crash v1; 2s fault v2 program set";
    assert_eq!(Presses::of(&session_at(run, 3_000)).all()[1].button, None);
    let lie = "fault n1 tell n2 retreat";
    let run = format!("generals seed=1491; 2671ms {lie}; 3615ms pause n3; 5153ms {lie}");
    assert_eq!(Presses::of(&session_at(&run, 7_022)).all()[2].button, None);
}

#[test]
fn a_failure_belongs_to_the_only_fault_that_alone_begins_one_then() {
    let run = "shards seed=5760; 3157ms crash n4; 5054ms slow n5 200ms; 6908ms fault r1 poison 400";
    assert!(step(run, 8_364, 2, Failure).reached.is_some());
    assert_eq!(shown_fault(run, 8_364), Some(2));
}

#[test]
fn a_partly_healed_partition_is_described_as_it_is_now() {
    let run = "phi seed=5588; 1811ms partition n2 | n1 n3 m1; 2995ms heal n2 m1; 3430ms crash n3";
    let whole = run.replace("2995ms heal n2 m1; ", "");
    assert_ne!(headline(run, 4_260).other_faults, headline(&whole, 4_260).other_faults);
}

#[test]
fn no_recovery_is_awaited_from_an_ended_fault_while_nobody_asks() {
    let run = "breaker seed=2350; 1708ms crash s1; 3190ms restart s1; 3647ms crash c1";
    assert_eq!(step(&format!("{run}; 4198ms pause s1"), 4_602, 0, Recovered).detail, "");
}

#[test]
fn a_slow_monitor_does_not_show_that_a_fault_is_masked() {
    let session = session_at("phi seed=5215; 3469ms slow m1 200ms; 5708ms slow n2 200ms", 7_929);
    let steps = chain_in_order(session.lab(), &session.scene(), Some(&faults(&session)[1]));
    assert!(steps.iter().all(|it| it.step.stage != Masked));
}

#[test]
fn an_ordinary_queue_after_a_client_has_returned_is_no_error() {
    let run = "toggle seed=4020; 3133ms crash c1; 4679ms restart c1; 5156ms cut s4 s2";
    assert_eq!(step(run, 7_000, 0, Error).reached, None);
}

#[test]
fn the_error_of_a_crashed_leader_precedes_its_detection() {
    let run = "raft seed=5497; 2545ms crash n2; 2918ms crash n1";
    let [error, detection] = [Error, Detected].map(|it| step(run, 4_942, 0, it).reached.unwrap());
    assert!(error < detection);
}

#[test]
fn a_fault_that_is_harmless_alone_gives_way_to_the_failure_that_ended_with_it() {
    let run = "commit seed=9120; 3310ms partition o1 s2 | s3; 4627ms fault s3 guess-abort; 6937ms heal all";
    assert_eq!(shown_fault(run, 9_041), Some(0));
}

#[test]
fn a_present_crash_explains_more_than_the_pause_that_tipped_the_balance() {
    let run = "redundancy seed=4506; 1171ms crash s3; 2438ms pause s2; 2915ms resume s2";
    assert_eq!(shown_fault(run, 5_088), Some(0));
}

#[test]
fn the_timeout_of_an_earlier_request_is_not_a_quick_detection() {
    let run = "retry seed=7292; 2869ms crash d1; 3869ms partition c1 | s1 d1";
    assert_eq!(step(run, 4_881, 1, Detected).detail, "");
}

#[test]
fn a_tolerated_crash_is_set_apart_from_the_cause_of_a_wait() {
    let run = "paxos seed=337; 3418ms crash a1; 4063ms slow p2 200ms";
    let headline = headline(run, 7_206);
    assert!(headline.added == ["slow"] && headline.other_faults.contains("a1"));
}

#[test]
fn an_old_takeover_is_not_news_beside_a_later_fault() {
    let run = "queue seed=3983; 3172ms crash d1; 5033ms restart d1; 6241ms slow d1 200ms";
    assert_ne!(headline(run, 8_332).id, "taken_over");
}
