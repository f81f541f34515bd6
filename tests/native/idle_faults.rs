//! The chain and the headline prefer a fault that made a difference to one that made none.

use faultline::sim::faults::FaultStage::{Detected, Error, Failure, FalseAlarm};

use crate::neighbouring_faults::shown_fault;
use crate::overlapping_faults::session_at;
use crate::sampled_moments::{faults, headline, step};
use crate::separate_stages::reached_stages;

#[test]
fn a_partition_that_changed_no_outcome_has_no_failure() {
    for (run, ms, idle) in [
        (
            "redundancy seed=39; 3434ms pause c1; 5426ms partition c1 | s1 s2 s3 b1; 6673ms partition s2 | s1 s3 b1 c1",
            8_616,
            2,
        ),
        (
            "breaker seed=5951; 1006ms partition g1 | c1 s1; 1177ms pause c1; 2667ms partition c1 | g1 s1",
            6_716,
            2,
        ),
        (
            "pbft seed=9908; 3408ms crash n2; 4690ms partition n4 | n1 n2 n3 c1 c2; 7748ms partition c2 | n1 n2 n3 n4 c1",
            10_193,
            2,
        ),
        (
            "commit seed=8953; 2102ms partition o1 s2 | s3; 3420ms partition o1 | s2 s3; 4159ms crash o1",
            5_014,
            1,
        ),
    ] {
        assert_eq!(step(run, ms, idle, Failure).reached, None, "{run}");
        assert_ne!(shown_fault(run, ms), Some(idle), "{run}");
    }
}

#[test]
fn a_slowdown_does_not_take_the_detection_of_another_fault() {
    assert_eq!(
        step("shards seed=6268; 2252ms fault r1 hot 400; 2635ms slow n1 200ms", 4_850, 1, Detected)
            .reached,
        None
    );
}

#[test]
fn a_fault_that_changed_no_outcome_is_not_named() {
    for (run, ms, id) in [
        (
            "system seed=205; 2530ms crash web2; 2758ms slow web2 200ms; 4565ms restart web2",
            5_517,
            "slow",
        ),
        ("replication seed=1741; 3330ms pause n2; 3635ms crash c2", 4_554, "paused"),
    ] {
        assert!(!headline(run, ms).added.contains(&id), "{run}");
    }
}

#[test]
fn a_slowdown_that_began_an_outage_is_named_beside_the_pause_of_its_node() {
    assert_eq!(
        headline("retry seed=3183; 3345ms slow d1 200ms; 5127ms pause d1", 8_200).added,
        ["paused", "contributing_fault"]
    );
}

#[test]
fn a_fault_that_ended_long_ago_gives_way_to_the_present_obstacle() {
    assert_eq!(
        shown_fault(
            "saga seed=9086; 2391ms fault s3 refuse; 5003ms command s3 mend; 8093ms fault s2 refuse; 8093ms fault s3 refuse-undo",
            9_856
        ),
        Some(1)
    );
    assert_eq!(
        headline("raft seed=1736; 3532ms crash n3; 4169ms pause c2; 6574ms restart n3", 9_744)
            .added
            .first(),
        Some(&"paused")
    );
}

#[test]
fn two_past_causes_are_named_as_equals() {
    for (run, ms) in [
        (
            "pbft seed=3887; 2362ms partition n3 | n1 n2 n4 c1 c2; 2591ms crash n4; 2983ms partition c1 | n1 n2 n3 n4 c2; 4952ms restart n4",
            6_450,
        ),
        (
            "bulkhead seed=9851; 3154ms cut g1 s1; 3154ms cut s1 g1; 3824ms slow s1 200ms; 5795ms crash g1; 7396ms heal all; 7396ms restart g1",
            8_092,
        ),
    ] {
        assert!(headline(run, ms).added.contains(&"ended_faults"), "{run}");
    }
}

#[test]
fn the_fault_behind_most_of_the_harm_is_no_bystander() {
    assert!(step("system seed=8469; 3406ms fault db slow 200ms; 3979ms partition web1 | people lb web2 web3 items db; 4323ms pause people", 7_351, 1, Failure).reached.is_some());
}

#[test]
fn a_fault_that_no_request_has_reached_explains_nothing() {
    for (run, ms, named) in [
        ("queue seed=2379; 2361ms crash q1; 4359ms pause w2", 5_707, 1),
        ("queue seed=9476; 3799ms partition s1 | q1 w1 w2 d1; 4182ms crash w1", 6_172, 1),
        ("prevention seed=5775; 1562ms partition s1 | c1 g1 s2 r1; 2434ms cut r1 g1", 2_971, 1),
        ("shed seed=5046; 1161ms cut c1 s1; 3517ms partition s1 | c1; 5404ms heal all", 8_595, 0),
    ] {
        assert_eq!(headline(run, ms).added.len(), named, "{run}");
    }
}

#[test]
fn the_fault_that_now_blocks_the_only_user_is_named() {
    for (run, ms, id) in [
        (
            "versions seed=1660; 2594ms partition c1 | g1 v1 v2 v3; 5119ms partition g1 | c1 v1 v2 v3; 7311ms crash g1; 9098ms heal all",
            10_002,
            "crashed",
        ),
        (
            "versions seed=9056; 1252ms fault v1 program set; 1252ms fault v2 program set; 1252ms command c1 sort 4 2 7 4; 1962ms partition g1 | c1 v1 v2 v3; 3153ms cut c1 v2",
            4_664,
            "cut_off_from_all",
        ),
        (
            "checkpoint seed=4784; 2812ms crash c1; 5055ms crash w1; 5699ms restart w1",
            8_148,
            "separate_fault",
        ),
    ] {
        assert_eq!(headline(run, ms).added.last(), Some(&id), "{run}");
    }
}

#[test]
fn the_only_cause_is_not_called_another_fault() {
    assert_eq!(headline("generals seed=5691; 2022ms cut n1 n2; 4982ms slow n4 200ms; 5148ms command n3 try-every-lie; 7452ms heal all", 8_983).added, ["ended_fault"]);
}

#[test]
fn the_silence_of_a_stopped_node_is_no_false_alarm() {
    assert!(!reached_stages("raft seed=4884; 3617ms partition n1 | n2 n3 n4 n5 c1 c2; 6050ms pause n2; 7403ms heal all; 7403ms resume n2", 8_915).contains(&FalseAlarm));
}

#[test]
fn a_failure_that_a_fault_would_only_have_alone_is_not_reached() {
    for (run, ms, fault) in [
        ("commit seed=3615; 2734ms cut o1 s3; 5206ms partition s2 | o1 s3", 8_159, 1),
        (
            "shards seed=1430; 1345ms slow n8 200ms; 3619ms crash n1; 5827ms fault r1 poison 400",
            9_331,
            2,
        ),
    ] {
        assert_eq!(step(run, ms, fault, Failure).reached, None, "{run}");
    }
}

#[test]
fn a_random_burst_does_not_detect_a_cut() {
    for (run, ms) in [
        ("shed seed=6577; 1997ms cut c1 s1; 4301ms heal all; 5223ms cut s1 c1", 8_548),
        ("shed seed=6960; 2452ms partition s1 | c1; 2658ms heal all; 4865ms pause c1", 6_383),
    ] {
        assert!(!reached_stages(run, ms).contains(&Detected), "{run}");
    }
}

#[test]
fn a_past_error_stays_with_the_fault_that_has_it_alone() {
    assert_eq!(step("raft seed=9912; 3625ms partition n2 | n1 n3 n4 n5 c1 c2; 4822ms pause n5; 6836ms heal all", 8_303, 1, Error).reached, None);
}

#[test]
fn a_fault_that_only_shifts_a_failure_is_not_named() {
    for (run, ms) in [
        ("raid seed=9637; 2961ms slow c1 200ms; 4106ms crash d1; 7077ms slow d2 200ms", 8_489),
        (
            "swim seed=1521; 2243ms cut n8 n1; 2979ms slow n4 200ms; 3200ms fault n1 slander n2",
            5_360,
        ),
        (
            "shards seed=1430; 1345ms slow n8 200ms; 3619ms crash n1; 5827ms fault r1 poison 400",
            9_331,
        ),
    ] {
        let added = headline(run, ms).added;
        assert!(
            added.contains(&"slow")
                && added.iter().all(|it| it.starts_with("possible_") || !it.contains("fault")),
            "{run}"
        );
    }
}

#[test]
fn a_harmless_restart_gives_way_to_the_defect_that_it_cured() {
    assert_eq!(
        shown_fault(
            "retry seed=9169; 3116ms fault d1 failing 100%; 4680ms crash d1; 4680ms restart d1",
            7_240
        ),
        Some(0)
    );
}

#[test]
fn an_unused_cut_is_not_put_above_recent_failures() {
    assert_ne!(
        headline("shards seed=1681; 3294ms crash n4; 3789ms restart n4; 4741ms cut n1 n4", 6_294)
            .id,
        "link_cut"
    );
}

#[test]
fn a_second_fault_that_the_trouble_needs_is_named() {
    assert!(
        headline(
            "conflicts seed=5982; 2897ms command c2 add tea; 4714ms crash n1; 5469ms cut c2 n2",
            7_482
        )
        .added
        .contains(&"crashed")
    );
    assert!(headline("pbft seed=7052; 3289ms cut c1 n2; 4508ms crash n3; 6014ms fault n1 equivocate; 6945ms heal all", 8_520).added.contains(&"crashed"));
    let (run, ms) = (
        "generals seed=7940; 3709ms cut n2 n3; 5100ms partition n2 | n1 n3 n4; 7569ms heal all",
        9_206,
    );
    assert!(headline(run, ms).sentence.text.contains(&faults(&session_at(run, ms))[1].label));
}

#[test]
fn a_defect_that_never_acted_shares_no_failure() {
    let shared = step("versions seed=7687; 2583ms cut v3 g1; 5326ms fault v1 program set; 5326ms fault v2 program text; 5326ms fault v3 program swaps; 5326ms command c1 sort 4 2 7 4; 6614ms partition v2 | c1 g1 v1 v3", 9_382, 1, Failure).detail;
    assert_ne!(
        step(
            "generals seed=4236; 1527ms partition n3 | n1 n2 n4; 1704ms fault n3 tell n2 retreat",
            5_902,
            0,
            Failure
        )
        .detail,
        shared
    );
}

#[test]
fn a_second_liar_that_delays_users_is_named() {
    assert_eq!(
        headline("pbft seed=7276; 2471ms fault n1 equivocate; 5093ms fault n2 equivocate", 6_589)
            .added
            .len(),
        2
    );
}
