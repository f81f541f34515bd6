//! With several faults, a chain neither loses its own steps nor borrows those of another fault.

use faultline::sim::faults::FaultStage::{self, Detected, Error, Masked, Recovered};
use faultline_play::chain::{BlameReview, ChainStep, chain_in_order, most_relevant_fault};
use faultline_play::press::Presses;
use faultline_play::{STEPS_PER_MOVE_MAX, Session};

/// Returns a step of the chain that the page shows, if it was reached.
fn step(run: &str, stage: FaultStage) -> Option<ChainStep> {
    let script = format!("lab {} stop", run.replace("; ", "\n")).parse().unwrap();
    let mut session = Session::play_script(&script).unwrap();
    session.follow_script(STEPS_PER_MOVE_MAX);
    let scene = session.scene();
    let faults = BlameReview::default().faults(&session, &scene, &Presses::of(&session));
    let shown = most_relevant_fault(&faults).map(|it| &faults[it]);
    let steps = chain_in_order(session.lab(), &scene, shown).map(|it| it.step);
    steps.into_iter().find(|it| it.stage == stage && it.reached.is_some())
}

#[test]
fn a_detection_that_two_faults_share_is_shown_without_a_time() {
    for run in [
        "breaker seed=7850; 1138ms pause c1; 3441ms fault s1 slow 30s; 5090ms fault s1 slow 30s; 5383ms resume c1; 9882ms",
        "health seed=8009; 2407ms crash s1; 3428ms restart s1; 3432ms crash s1; 6227ms",
    ] {
        assert_eq!(step(run, Detected).expect(run).detail, "", "{run}");
    }
}

#[test]
fn a_fault_is_not_masked_while_nobody_can_notice_it_or_users_wait() {
    for run in [
        "supervisor seed=252; 2904ms pause c1; 5425ms partition s1 | w1 w2 w3 o1 c1; 9678ms",
        "detectors seed=2518; 2440ms pause m1; 3578ms partition n3 | n1 n2 n4 m1; 7021ms",
        "replication seed=9853; 1830ms partition n1 | n2 n3 n4 n5 c1 c2; 2720ms slow n5 200ms; 8478ms",
    ] {
        assert_eq!(step(run, Masked), None, "{run}");
    }
}

#[test]
fn a_slowdown_does_not_take_the_error_of_a_crash() {
    for run in [
        "paxos seed=8252; 1748ms crash p2; 3350ms slow p2 200ms; 3400ms",
        "clocks seed=447; 1421ms crash n2; 2834ms slow n2 200ms; 2954ms restart n2; 7289ms slow n2 0s; 8523ms",
    ] {
        assert!(step(run, FaultStage::Introduced).unwrap().note.contains("crashed"), "{run}");
        assert!(step(run, Error).is_some(), "{run}");
    }
}

#[test]
fn an_error_that_follows_two_faults_is_not_quoted() {
    let run = "paxos seed=6981; 1872ms slow p2 200ms; 2483ms slow p1 200ms; 7935ms";
    let error = step(run, Error).unwrap();
    assert!(!error.detail.contains(&error.note), "{error:?}");
}

#[test]
fn a_node_that_has_crashed_again_is_not_shown_as_recovered() {
    let run = "workbench seed=73; 1871ms crash n3; 3103ms restart n3; 3246ms crash n3; 8399ms";
    assert_eq!(step(run, Recovered), None);
}

#[test]
fn a_hang_behind_a_cut_is_not_detected_before_a_call_can_time_out() {
    let run =
        "breaker seed=6244; 2564ms partition g1 | c1 s1; 2715ms fault s1 slow 30s; 4998ms heal all";
    assert_eq!(crate::sampled_moments::step(run, 5_334, 1, Detected).reached, None);
}

#[test]
fn a_harmless_crash_is_not_blamed_for_the_relapse_of_an_older_one() {
    let run = "workbench seed=8096; 1055ms crash n5; 3149ms crash n3; 7092ms";
    assert!(step(run, FaultStage::Introduced).unwrap().note.contains("n5"));
}
