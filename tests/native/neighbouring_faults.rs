//! Moments at which a fault is easily given the effects of the one before or after it.

use faultline::sim::faults::FaultStage::{Detected, Error, Failure, Recovered};
use faultline_play::chain::most_relevant_fault;

use crate::hedged_claims::timed_step;
use crate::overlapping_faults::session_at;
use crate::sampled_moments::{faults, headline, step};

pub fn shown_fault(run: &str, ms: u64) -> Option<usize> {
    most_relevant_fault(&faults(&session_at(run, ms)))
}

#[test]
fn a_crash_has_no_share_in_a_past_failure_that_it_did_not_change() {
    let run = "pbft seed=3132; 2059ms partition c2 | n1 n2 n3 n4 c1; 3626ms heal all; 5207ms crash n2; 6934ms pause n4";
    assert_eq!(step(run, 9_137, 1, Failure).reached, None);
    assert_eq!(shown_fault(run, 9_137), Some(2));
}

#[test]
fn a_detection_soon_after_a_recovery_is_not_denied() {
    let run = "retry seed=9299; 2211ms crash s1; 3797ms restart s1; 5830ms fault d1 failing 100%";
    assert!(timed_step(run, 7_083, 1, Detected).is_unclear);
}

#[test]
fn a_fault_has_its_error_even_if_it_arrives_during_a_passing_one() {
    let run = "toggle seed=9073; 1784ms fault g1 capacity 60%";
    assert!(step(run, 4_000, 0, Error).reached.is_some());
}

#[test]
fn an_ended_fault_is_named_while_it_alone_would_make_users_fail() {
    let run = "bulkhead seed=4595; 2457ms fault s1 slow 30s; 5259ms partition s2 | c1 g1 s1 s3; 7691ms heal all";
    assert!(headline(run, 9_909).added.contains(&"ended_fault"));
}

#[test]
fn a_harmless_slowdown_gives_way_to_the_fault_that_failed_meanwhile() {
    let run =
        "generals seed=2355; 1426ms partition n3 | n1 n2 n4; 3525ms heal all; 4446ms slow n2 200ms";
    assert_eq!(shown_fault(run, 8_241), Some(0));
}

#[test]
fn a_recovered_failure_does_not_explain_later_damage() {
    let run = "checkpoint seed=2174; 1675ms partition c1 | w1; 2612ms heal all; 3913ms fault w1 die; 4453ms pause w1; 6940ms resume w1";
    assert_eq!(shown_fault(run, 8_022), Some(1));
}

#[test]
fn a_fault_that_crashes_its_node_later_is_blamed_for_the_crash() {
    let run = "commit seed=5324; 2099ms fault o1 crash-after-votes; 3208ms partition o1 s2 | s3";
    assert!(step(run, 5_712, 0, Failure).reached.is_some());
    let run = run.replace("2099ms", "300ms crash o1; 400ms restart o1; 2099ms");
    assert!(step(&run, 5_712, 1, Failure).reached.is_some());
    let run = "commit seed=2447; 1907ms fault s3 refuse; 2445ms fault o1 crash-after-votes";
    assert!(!headline(run, 4_539).added.contains(&"caused_by"));
}

#[test]
fn a_hang_is_blamed_for_the_requests_that_fail_after_the_restart() {
    let run = "bulkhead seed=7643; 1733ms fault s1 slow 30s; 2213ms crash s1; 2213ms restart s1";
    assert!(step(run, 5_295, 0, Failure).reached.is_some());
    assert_eq!(shown_fault(run, 5_295), Some(0));
}

#[test]
fn a_failure_after_a_node_has_returned_is_not_timed_from_its_crash() {
    let run = "shards seed=6982; 3420ms crash n4; 4930ms restart n4";
    let failure = step(run, 8_000, 0, Failure);
    assert!(failure.reached.is_some() && !failure.detail.contains(char::is_numeric));
}

#[test]
fn a_timeout_that_was_about_to_expire_is_not_a_quick_detection() {
    let run = "workbench seed=2083; 2893ms crash n5; 4407ms crash n4; 4630ms restart n5";
    assert_eq!(step(run, 8_893, 1, Detected).detail, "");
}

#[test]
fn a_relapse_needs_a_served_request() {
    let cut = "request seed=3435; 3475ms partition c1 | s1";
    let run =
        format!("{cut}; 4278ms crash s1; 6135ms restart s1; 6522ms slow c1 200ms; 8081ms heal all");
    assert_eq!(step(&run, 10_248, 2, Recovered).detail, step(cut, 4_000, 0, Recovered).detail);
}

#[test]
fn a_headline_does_not_repeat_its_error() {
    let run = "health seed=9564; 1267ms crash c1; 3420ms slow x1 200ms; 4955ms pause s5";
    assert_eq!(headline(run, 7_856).sentence.text.matches("paused").count(), 1);
}
