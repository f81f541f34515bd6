//! Where faults overlap, the page states only what a replay confirms.

use faultline::sim::faults::FaultStage::{Detected, Error, Failure, Introduced, Recovered};
use faultline_play::chain::chain_in_order;

use crate::neighbouring_faults::shown_fault;
use crate::overlapping_faults::session_at;
use crate::sampled_moments::{count, faults, headline, step};

#[test]
fn a_time_is_shown_only_if_the_fault_alone_has_it_too() {
    let has_time = |run, ms| step(run, ms, 1, Detected).detail.contains(char::is_numeric);
    assert!(!has_time(
        "retry seed=3878; 3017ms pause d1; 3313ms partition c1 | s1 d1; 6127ms resume d1",
        10_643
    ));
    assert!(has_time("raft seed=1; 1s crash leader; 4s crash leader", 6_000));
}

#[test]
fn a_detection_that_only_a_replay_has_is_not_shown() {
    assert_eq!(step("supervisor seed=1711; 1718ms partition s1 | w1 w2 w3 o1 c1; 4386ms slow w2 200ms; 7423ms crash w1", 10_363, 1, Detected).reached, None);
}

#[test]
fn an_error_that_was_noticed_late_precedes_its_detection() {
    let session = session_at(
        "redundancy seed=1; 1017ms cut c1 s1; 1240ms crash s2; 3682ms restart s2",
        4_261,
    );
    let steps = chain_in_order(session.lab(), &session.scene(), faults(&session).last());
    assert_eq!(steps.map(|it| it.step.stage)[1..4], [Error, Detected, Failure]);
}

#[test]
fn a_setting_that_fails_alone_is_a_fault_even_if_it_was_changed_during_a_failure() {
    let (run, ms) =
        ("shed seed=5258; 2761ms crash s1; 5463ms restart s1; 6294ms set rate 200", 8_724);
    let shown = &faults(&session_at(run, ms))[shown_fault(run, ms).unwrap()];
    assert_eq!(shown.record.what, "set rate 200");
    assert!(shown.is_blamed_now());
    let harmless = faults(&session_at(&run.replace("rate 200", "rate 20"), ms));
    assert!(harmless.iter().all(|it| it.record.what != "set rate 20"));
}

#[test]
fn a_regrouped_partition_is_not_blamed_for_its_successor() {
    assert_eq!(
        shown_fault(
            "redundancy seed=6767; 1746ms partition b1 | s1 s2 s3 c1; 2867ms partition s2 | s1 s3 b1 c1; 5034ms heal all",
            5_273
        ),
        Some(1)
    );
}

#[test]
fn a_request_that_takes_its_usual_time_is_not_waiting() {
    for (run, ms) in [
        (
            "queue seed=1549; 2440ms crash s1; 4692ms cut w1 s1; 5733ms crash w2; 7022ms restart s1; 7022ms restart w2",
            8_410,
        ),
        ("pbft seed=6834; 3429ms cut n2 n3; 3916ms crash n3; 5764ms restart n3", 6_372),
    ] {
        assert_eq!(count(run, ms).waiting, 0, "{run}");
    }
}

#[test]
fn a_corrected_weakness_of_the_setup_is_marked_as_ended() {
    let fault = step(
        "replication seed=9886; 2651ms slow n1 200ms; 4141ms set read_quorum 3; 5229ms pause n5; 5425ms resume n5",
        6_957,
        1,
        Introduced,
    );
    assert_ne!(fault.detail, fault.note);
}

#[test]
fn every_present_fault_is_listed_below_the_headline() {
    let (run, ms) = (
        "supervisor seed=1711; 1718ms partition s1 | w1 w2 w3 o1 c1; 4386ms slow w2 200ms; 7423ms crash w1",
        10_363,
    );
    let list = headline(run, ms).other_faults;
    assert!(faults(&session_at(run, ms)).iter().all(|it| list.contains(&it.label)), "{list}");
}

#[test]
fn a_cut_at_a_node_that_was_down_already_reaches_no_stage() {
    for (run, ms) in [
        ("heartbeat seed=9980; 1614ms crash r1; 3738ms crash n2; 5678ms cut n2 s1", 6_880),
        ("workbench seed=4770; 2079ms crash n5; 3092ms crash n2; 3218ms cut n4 n5", 6_713),
    ] {
        assert_eq!(step(run, ms, 2, Failure).reached, None, "{run}");
        assert_ne!(shown_fault(run, ms), Some(2), "{run}");
    }
}

#[test]
fn a_fault_that_ended_harmlessly_does_not_get_a_later_error() {
    assert_eq!(
        step(
            "saga seed=1291; 2778ms crash o1; 3064ms restart o1; 5482ms pause s3",
            7_687,
            0,
            Error
        )
        .reached,
        None
    );
}

#[test]
fn a_slowdown_that_keeps_causing_failures_has_not_recovered() {
    assert_eq!(
        step(
            "request seed=3449; 2783ms crash s1; 3402ms restart s1; 3911ms slow c1 200ms",
            7_621,
            1,
            Recovered
        )
        .reached,
        None
    );
}

#[test]
fn the_headline_leaves_out_faults_that_explain_nothing() {
    for (run, ms, id) in [
        (
            "shards seed=49; 3800ms partition n4 | n1 n2 n3 n5 n6 n7 n8 r1; 6188ms crash n7; 9249ms slow n8 200ms",
            11_748,
            "crashed",
        ),
        (
            "commit seed=7824; 2151ms fault o1 crash-after-votes; 3552ms pause s3; 4448ms crash s2",
            7_341,
            "ended_fault",
        ),
        ("raid seed=3726; 3613ms cut d4 d3; 4007ms crash d1; 4007ms crash d2", 6_640, "crashed"),
    ] {
        assert!(!headline(run, ms).added.contains(&id), "{run}");
    }
}

#[test]
fn the_headline_names_a_cut_in_front_of_a_paused_node() {
    assert!(
        headline("retry seed=6359; 2535ms pause d1; 4963ms cut s1 d1", 7_862)
            .added
            .contains(&"link_cut")
    );
}

#[test]
fn a_stage_is_unclear_only_beside_another_fault() {
    let unclear = |run, ms, fault: usize| {
        let session = session_at(run, ms);
        let steps = chain_in_order(session.lab(), &session.scene(), faults(&session).get(fault));
        steps.into_iter().filter(|it| it.is_unclear).map(|it| it.step.stage).collect::<Vec<_>>()
    };
    assert_eq!(
        unclear(
            "supervisor seed=1711; 1718ms partition s1 | w1 w2 w3 o1 c1; 4386ms slow w2 200ms; 7423ms crash w1",
            10_363,
            1
        ),
        [Detected]
    );
    assert_eq!(unclear("supervisor seed=1; 1s slow w2 200ms", 1_100, 0), []);
}

#[test]
fn a_stage_inside_another_failure_has_no_time() {
    for (run, ms, fault, stage) in [
        ("shed seed=8890; 3825ms set rate 200; 4804ms slow c1 200ms", 6_808, 1, Failure),
        ("system seed=3195; 2863ms crash web3; 5531ms slow lb 200ms", 8_006, 1, Failure),
        (
            "request seed=3650; 2241ms crash s1; 2898ms slow s1 200ms; 4638ms restart s1",
            5_262,
            1,
            Error,
        ),
        ("raft seed=6317; 2451ms crash n1; 3065ms crash n2", 5_152, 0, Recovered),
    ] {
        assert!(!step(run, ms, fault, stage).detail.contains(char::is_numeric), "{run}");
    }
}

#[test]
fn a_late_answer_is_no_recovery_from_a_slowdown() {
    assert_eq!(
        step(
            "request seed=5205; 2905ms crash c1; 4752ms restart c1; 6134ms slow c1 200ms",
            7_182,
            1,
            Recovered
        )
        .reached,
        None
    );
}

#[test]
fn a_cut_behind_a_hung_service_is_not_blamed() {
    assert_eq!(
        shown_fault("breaker seed=5752; 2876ms fault s1 slow 30s; 4888ms cut s1 g1", 8_327),
        Some(0)
    );
}

#[test]
fn two_past_causes_are_both_named() {
    for (run, ms) in [
        (
            "retry seed=7609; 3593ms pause d1; 3963ms partition s1 | c1 d1; 7604ms resume d1; 7604ms heal all",
            8_253,
        ),
        (
            "pbft seed=3757; 2845ms cut c1 n3; 4622ms cut c1 n1; 6869ms partition n1 | n2 n3 n4 c1 c2; 8680ms heal all",
            9_376,
        ),
    ] {
        assert_eq!(headline(run, ms).added, ["ended_faults"], "{run}");
    }
}

#[test]
fn a_weakness_of_the_setup_is_listed_but_gives_way_to_a_cut() {
    let (run, ms) = ("shed seed=4991; 1891ms slow c1 200ms; 4483ms cut c1 s1", 5_256);
    assert!(headline(run, ms).other_faults.contains(&faults(&session_at(run, ms))[0].label));
    assert_eq!(shown_fault(run, ms), Some(2));
}

#[test]
fn a_client_without_any_answer_is_not_served() {
    assert_eq!(
        count("pbft seed=183; 1554ms slow c1 200ms; 2373ms cut n4 c2; 2541ms crash n2", 3_040)
            .served,
        1
    );
}

#[test]
fn a_press_has_the_error_of_its_last_input() {
    assert!(step("raid seed=6301; 3885ms crash c1; 6968ms crash d1; 6968ms crash d2; 9649ms restart c1; 9649ms restart d1; 9649ms restart d2", 10_157, 1, Error).note.contains('2'));
}

#[test]
fn a_slow_client_is_not_masked() {
    assert_eq!(
        step(
            "breaker seed=1696; 2046ms slow c1 200ms; 2913ms cut s1 c1; 4900ms heal all",
            7_121,
            0,
            Recovered
        )
        .reached,
        None
    );
}

#[test]
fn a_client_whose_request_was_lost_waits_during_an_error() {
    assert_eq!(
        count(
            "pbft seed=3072; 2516ms pause c1; 4329ms cut n4 c2; 4516ms crash n1; 7236ms heal all",
            8_253
        )
        .served,
        0
    );
}

#[test]
fn a_slow_client_that_waits_is_not_served_by_old_answers() {
    assert_eq!(count("raid seed=6314; 1983ms slow c1 200ms; 4812ms crash d4", 6_943).served, 0);
}

#[test]
fn an_error_just_after_a_repair_puts_the_recovery_in_doubt() {
    assert_eq!(step("shards seed=7337; 3265ms partition n2 | n1 n3 n4 n5 n6 n7 n8 r1; 6354ms crash n3; 7246ms restart n3; 9952ms heal all", 10_205, 0, Recovered).reached, None);
}
