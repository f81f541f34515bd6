//! A fault that could have caused the trouble is not blamed if another one did.

use faultline::sim::faults::FaultStage::{Detected, Error, Failure, Introduced, Recovered};
use faultline_play::chain::chain_in_order;

use crate::neighbouring_faults::shown_fault;
use crate::overlapping_faults::session_at;
use crate::sampled_moments::{count, faults, headline, step};

#[test]
fn a_fault_without_which_users_fare_the_same_has_no_failure() {
    for (run, ms, fault) in [
        (
            "system seed=6772; 1871ms partition web3 | people lb web1 web2 items db; 3135ms slow people 200ms; 3581ms pause items; 5228ms heal all",
            5_869,
            2,
        ),
        ("breaker seed=8372; 1826ms slow s1 200ms; 2830ms cut s1 g1", 6_101, 1),
        ("request seed=4267; 2166ms crash s1; 3932ms pause c1; 4178ms crash c1", 5_829, 2),
        (
            "ecc seed=6615; 2559ms pause s1; 4836ms crash c1; 6650ms partition c1 | s1; 8724ms resume s1",
            9_936,
            2,
        ),
        ("redundancy seed=347; 3012ms slow b1 200ms; 4686ms pause c1", 7_380, 1),
        (
            "toggle seed=6450; 3889ms fault g1 capacity 60%; 5279ms slow g1 200ms; 7920ms crash d1",
            9_654,
            2,
        ),
    ] {
        assert_eq!(step(run, ms, fault, Failure).reached, None, "{run}");
        assert_ne!(shown_fault(run, ms), Some(fault), "{run}");
    }
}

#[test]
fn the_headline_names_the_actual_cause_first() {
    for (run, ms, cause) in [
        ("breaker seed=8372; 1826ms slow s1 200ms; 2830ms cut s1 g1", 6_101, "slow"),
        (
            "toggle seed=6450; 3889ms fault g1 capacity 60%; 5279ms slow g1 200ms; 7920ms crash d1",
            9_654,
            "slow",
        ),
        ("retry seed=3380; 2900ms slow d1 200ms; 3277ms crash c1", 5_074, "slow"),
        (
            "paxos seed=8235; 3784ms crash a1; 4351ms pause a2; 5395ms resume a2",
            5_847,
            "ended_fault",
        ),
    ] {
        assert_eq!(headline(run, ms).added.first(), Some(&cause), "{run}");
    }
}

#[test]
fn a_crash_that_no_message_has_met_keeps_nobody_waiting() {
    assert_ne!(
        shown_fault(
            "queue seed=8398; 2492ms pause w2; 3771ms partition w1 | s1 q1 w2 d1; 4378ms crash d1",
            5_875
        ),
        Some(2)
    );
}

#[test]
fn the_chain_shows_the_fault_that_the_failed_requests_met() {
    assert_eq!(
        shown_fault(
            "redundancy seed=3711; 1659ms crash b1; 4455ms slow c1 200ms; 5408ms restart b1",
            6_160
        ),
        Some(0)
    );
    assert_eq!(
        shown_fault(
            "redundancy seed=1437; 3567ms partition s1 | s2 s3 b1 c1; 6329ms crash b1; 8864ms slow s1 200ms; 10534ms restart b1",
            11_062
        ),
        Some(1)
    );
}

#[test]
fn a_reaction_to_an_earlier_fault_is_no_detection() {
    for (run, ms) in [
        (
            "supervisor seed=4839; 2594ms fault w2 bad-config; 2594ms fault w2 exit; 3463ms crash w2; 4891ms cut s1 w3",
            7_884,
        ),
        ("breaker seed=1486; 1310ms fault s1 slow 30s; 3103ms crash s1", 4_126),
    ] {
        assert_eq!(step(run, ms, 1, Detected).reached, None, "{run}");
    }
}

#[test]
fn a_slowdown_has_not_recovered_while_an_error_remains() {
    assert_eq!(step("swim seed=5964; 3305ms cut n1 n2; 3812ms slow n8 200ms; 6045ms partition n8 | n1 n2 n3 n4 n5 n6 n7; 7226ms heal all", 8_671, 1, Recovered).reached, None);
}

#[test]
fn the_last_second_ends_at_the_clock() {
    assert_eq!(count("retry seed=663; 1065ms partition d1 | c1 s1; 1272ms heal all; 4292ms cut s1 d1; 4712ms heal all", 6_273).served, 26);
}

#[test]
fn an_overdue_request_counts_once() {
    let count = count(
        "bulkhead seed=2072; 1374ms cut s3 g1; 1765ms pause c1; 3692ms partition c1 | g1 s1 s2 s3; 6469ms resume c1",
        6_813,
    );
    assert_eq!(count.total - count.waiting, 14);
}

#[test]
fn a_crashed_client_is_not_given_as_the_cause_of_an_election() {
    assert_eq!(headline("raft seed=4127; 2015ms crash c1; 2795ms partition c1 | n1 n2 n3 n4 n5 c2; 2998ms pause n2; 4991ms heal all", 5_821).id, "paused");
}

#[test]
fn a_cause_that_the_other_sentences_leave_out_is_appended() {
    for (run, ms) in [
        (
            "system seed=3197; 3850ms pause db; 5727ms partition lb | people web1 web2 web3 items db; 7137ms pause people; 8577ms heal all",
            9_755,
        ),
        (
            "toggle seed=3412; 1319ms fault g1 capacity 60%; 1908ms crash s2; 3348ms partition d1 | c1 g1 s1 s2 s3 s4; 4879ms restart s2",
            6_044,
        ),
        ("redundancy seed=262; 1303ms crash s3; 3607ms cut b1 c1; 4263ms cut s1 b1", 7_732),
    ] {
        assert_eq!(headline(run, ms).added.last(), Some(&"contributing_fault"), "{run}");
    }
}

#[test]
fn replacing_a_failed_disk_is_not_the_fault_on_show() {
    assert_ne!(
        shown_fault(
            "raid seed=6424; 3692ms crash d1; 4690ms crash d3; 6109ms wipe d1; 6109ms restart d1; 6109ms wipe d3; 6109ms restart d3",
            7_740
        ),
        Some(2)
    );
}

#[test]
fn users_who_leave_during_a_failure_have_not_caused_it() {
    assert_eq!(
        shown_fault(
            "redundancy seed=8624; 2772ms crash s3; 5271ms pause c1; 7535ms crash b1",
            10_030
        ),
        Some(0)
    );
    assert_eq!(
        shown_fault(
            "system seed=7579; 3276ms fault items flush; 4321ms crash people; 4664ms partition db | people lb web1 web2 web3 items",
            6_741
        ),
        Some(0)
    );
}

#[test]
fn a_paused_client_that_waits_is_missing_from_the_count_once() {
    assert_eq!(
        count(
            "pbft seed=4399; 3470ms slow n4 200ms; 6066ms fault n4 wrong-digest; 6276ms pause c1",
            7_318
        )
        .served,
        1
    );
}

#[test]
fn a_failure_is_not_over_while_requests_wait_for_a_slow_node() {
    assert_ne!(headline("toggle seed=8905; 1289ms slow d1 200ms; 2652ms slow s1 200ms; 3654ms crash s1; 4470ms restart s1", 5_473).id, "failed_earlier");
}

#[test]
fn a_lie_that_an_earlier_cut_loses_has_no_failure() {
    assert_eq!(
        step(
            "generals seed=5787; 1938ms cut n3 n2; 3390ms fault n3 tell n2 retreat",
            5_308,
            1,
            Failure
        )
        .reached,
        None
    );
}

#[test]
fn a_stage_that_another_fault_may_hide_is_unclear() {
    for (run, ms, fault, stage) in [
        (
            "checkpoint seed=5673; 2908ms partition c1 | w1; 4071ms slow w1 200ms; 6725ms crash c1; 8631ms heal all",
            9_516,
            0,
            Failure,
        ),
        (
            "clocks seed=7159; 3992ms crash n3; 6736ms slow n2 200ms; 7413ms command n1 ask",
            11_007,
            0,
            Failure,
        ),
        (
            "toggle seed=8670; 2535ms pause s3; 4286ms resume s3; 4502ms fault g1 capacity 60%",
            6_732,
            1,
            Detected,
        ),
        ("saga seed=3769; 1481ms crash s2; 3901ms partition o1 | s1 s2 s3 s4", 6_845, 1, Detected),
    ] {
        let session = session_at(run, ms);
        let steps = chain_in_order(session.lab(), &session.scene(), Some(&faults(&session)[fault]));
        assert!(steps.iter().any(|it| it.step.stage == stage && it.is_unclear), "{run}");
    }
}

#[test]
fn a_crash_is_not_masked_while_its_node_catches_up() {
    assert_eq!(step("clocks seed=333; 2337ms crash n1; 3361ms link n1 n3 latency=2s; 6429ms heal all; 9369ms restart n1", 9_775, 0, Recovered).reached, None);
}

#[test]
fn a_press_whose_setting_remains_has_not_ended() {
    let fault = step(
        "health seed=4967; 1603ms set floor_percent 0; 1603ms fault d1 refuse; 2704ms crash d1",
        6_511,
        0,
        Introduced,
    );
    assert_eq!(fault.detail, fault.note);
}

#[test]
fn a_cut_that_now_loses_every_request_is_named_after_the_first_cause() {
    assert!(
        headline("request seed=7878; 3712ms slow s1 200ms; 4570ms partition c1 | s1", 6_300)
            .added
            .ends_with(&["slow", "cut_off"])
    );
}

#[test]
fn a_bystander_is_not_appended_to_the_error_of_an_ended_fault() {
    for (run, ms) in [
        (
            "checkpoint seed=3646; 3891ms fault w1 die; 4684ms crash c1; 7656ms command w1 save",
            10_990,
        ),
        (
            "checkpoint seed=7114; 2913ms cut c1 w1; 3247ms command w1 save; 3702ms crash w1; 6469ms restart w1",
            7_133,
        ),
    ] {
        assert!(
            headline(run, ms)
                .added
                .iter()
                .all(|it| matches!(*it, "ended_fault" | "separate_fault")),
            "{run}"
        );
    }
}

#[test]
fn damage_that_was_found_late_is_not_called_brief() {
    assert_eq!(
        step("raid seed=45; 2454ms fault d4 flip 1 3; 3751ms fault d4 flip 1 3", 6_348, 1, Error)
            .detail,
        ""
    );
}

#[test]
fn the_timeline_shades_an_outage_that_a_late_answer_has_ended() {
    let scene = session_at(
        "request seed=588; 2006ms slow s1 200ms; 3787ms crash s1; 6832ms restart s1",
        7_512,
    )
    .scene();
    let outages = faultline_draw::timeline::silent_outages(&scene);
    assert_eq!(outages.last().map(|it| it.1.0 / 1_000), Some(7_242));
}

#[test]
fn a_cut_does_not_cause_an_existing_error_at_once() {
    assert_eq!(step("conflicts seed=5254; 3668ms slow n2 200ms; 6335ms command c2 add tea; 6799ms cut n2 c1", 8_458, 1, Error).detail, "");
}

#[test]
fn the_crash_of_a_paused_node_is_named_in_place_of_the_pause() {
    assert!(
        headline("conflicts seed=3701; 1652ms pause n2; 2699ms crash n2; 3263ms pause c2", 4_894)
            .added
            .contains(&"crashed")
    );
}
