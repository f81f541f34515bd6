//! Moments with several faults: which faults the headline names.

use faultline::sim::faults::FaultStage::Failure;

use crate::hedged_claims::timed_step;
use crate::sampled_moments::headline;

#[test]
fn a_stop_that_has_changed_no_outcome_is_called_separate_or_left_out() {
    assert_eq!(
        headline("breaker seed=4045; 1355ms fault s1 slow 30s; 3679ms pause s1", 4_075).added,
        ["fault_present"]
    );
    assert_eq!(
        headline("queue seed=2874; 1730ms cut w2 d1; 4178ms crash s1; 5007ms crash d1", 5_505)
            .added,
        ["link_cut", "separate_fault"]
    );
}

#[test]
fn a_wait_is_not_explained_by_a_defect_or_a_past_fault_that_has_delayed_nobody() {
    assert_eq!(
        headline("pbft seed=5748; 2735ms fault n1 equivocate; 4361ms slow c1 200ms", 6_505).added,
        ["slow"]
    );
    assert_eq!(headline("pbft seed=9666; 3086ms slow n1 200ms; 6113ms crash c1; 7763ms cut c2 n3; 8039ms restart c1; 8039ms heal all", 8_520).added, ["slow"]);
    assert!(!headline("queue seed=3668; 2786ms pause w1; 5281ms fault q1 poison; 5871ms crash w2; 6558ms resume w1", 7_744).added.contains(&"fault_present"));
    assert!(
        headline("raid seed=3126; 2631ms crash d1; 4068ms slow c1 200ms", 8_020).added.is_empty()
    );
}

#[test]
fn a_wait_names_each_stopped_node_that_is_in_the_way() {
    for (run, ms) in [
        ("saga seed=3833; 2681ms cut s4 o1; 4059ms slow s2 200ms; 6960ms crash o1", 8_064),
        ("saga seed=8120; 3363ms crash s3; 5050ms pause o1", 5_584),
        ("queue seed=8465; 1643ms pause w1; 1819ms pause q1; 4913ms resume q1", 6_307),
    ] {
        assert_eq!(headline(run, ms).added.len(), 2, "{run}");
    }
}

#[test]
fn a_caveat_names_the_fault_that_has_made_a_difference() {
    for (run, ms) in [
        (
            "versions seed=6978; 1298ms fault v1 program set; 1298ms fault v2 program set; 1298ms command c1 sort 4 2 7 4; 4284ms slow g1 200ms; 6623ms fault v2 program text; 6623ms fault v3 program swaps; 6623ms set pause_ms 20; 6623ms set work_ms 2",
            9_457,
        ),
        (
            "shards seed=8054; 1091ms crash n6; 3851ms fault r1 hot 400; 6575ms command r1 mend; 9595ms restart n6",
            10_951,
        ),
        ("system seed=472; 3294ms fault db slow 200ms; 3738ms crash people", 6_191),
    ] {
        assert_eq!(headline(run, ms).added.last(), Some(&"possible_cause"), "{run}");
    }
}

#[test]
fn an_unrelated_fault_needs_no_caveat() {
    for (run, ms) in [
        (
            "raft seed=189; 3313ms cut n4 n1; 6140ms crash n5; 7541ms partition c1 | n1 n2 n3 n4 n5 c2",
            11_824,
        ),
        ("raid seed=4306; 1155ms slow c1 200ms; 4872ms slow d3 200ms", 7_733),
        (
            "toggle seed=471; 3149ms crash s3; 4179ms partition c1 | g1 s1 s2 s3 s4 d1; 5947ms cut g1 s2; 8685ms heal all",
            9_549,
        ),
        (
            "breaker seed=1910; 2547ms fault s1 slow 30s; 4514ms crash s1; 4514ms restart s1; 6110ms slow g1 200ms",
            7_135,
        ),
    ] {
        assert!(headline(run, ms).added.iter().all(|it| !it.starts_with("possible_")), "{run}");
    }
}

#[test]
fn an_outage_names_each_fault_that_would_sustain_it() {
    for (run, ms) in [
        (
            "breaker seed=3525; 2332ms fault s1 slow 30s; 4962ms crash s1; 5362ms slow g1 200ms",
            8_817,
        ),
        ("retry seed=4615; 3746ms pause d1; 6495ms partition d1 | c1 s1", 7_914),
        (
            "paxos seed=3898; 1077ms partition p1 | p2 a1 a2 a3; 1841ms crash p1; 4913ms pause a3",
            8_376,
        ),
        ("checkpoint seed=4697; 3659ms pause c1; 6434ms crash w1; 8520ms cut w1 c1", 11_698),
    ] {
        let added = headline(run, ms).added;
        assert!(added.len() == 2 && !added.contains(&"separate_fault"), "{run}: {added:?}");
    }
    assert!(!headline("versions seed=7716; 3411ms cut v1 v3; 4043ms fault v1 program set; 4043ms fault v2 program set; 4043ms command c1 sort 4 2 7 4; 5718ms crash g1", 7_833).added.contains(&"caused_by"));
}

#[test]
fn a_fault_without_which_users_would_be_served_is_neither_redundant_nor_separate() {
    let (run, ms) = (
        "raft seed=3227; 3881ms pause c2; 4771ms partition c2 | n1 n2 n3 n4 n5 c1; 6711ms resume c2",
        7_271,
    );
    let redundant =
        timed_step("retry seed=6708; 1826ms slow d1 200ms; 3495ms cut c1 s1", 6_993, 1, Failure);
    assert_ne!(timed_step(run, ms, 1, Failure).brief, redundant.brief);
    assert!(!headline("checkpoint seed=5564; 1176ms fault w1 die; 2800ms slow w1 200ms; 3452ms crash w1; 5988ms restart w1", 6_847).added.contains(&"separate_fault"));
}

#[test]
fn a_claim_that_a_replay_only_hides_does_not_depend_on_the_omitted_fault() {
    assert!(!headline("clocks seed=8620; 1290ms crash n2; 2725ms link n1 n3 latency=2s; 5548ms pause n3; 7810ms restart n2", 9_495).added.contains(&"paused"));
}

#[test]
fn an_old_fault_that_has_only_shifted_a_recurring_failure_is_no_cause() {
    for (run, ms) in [
        (
            "redundancy seed=1235; 1744ms fault s1 half-speed; 2054ms crash b1; 3335ms restart b1",
            7_759,
        ),
        ("request seed=4725; 3662ms slow c1 200ms; 5639ms cut s1 c1; 7364ms heal all", 10_335),
    ] {
        assert!(
            !headline(run, ms)
                .added
                .iter()
                .any(|it| ["ended_fault", "contributing_fault"].contains(it)),
            "{run}"
        );
    }
}

#[test]
fn a_harmful_setting_is_found_behind_a_harmless_one() {
    assert!(headline("shed seed=5341; 3886ms set rate 200; 4347ms partition c1 | s1; 5325ms set policy 0; 8416ms heal all", 9_564).other_faults.contains("200"));
}

#[test]
fn a_slow_node_or_a_sufficient_bystander_is_admitted() {
    for (run, ms) in [
        ("bully seed=5906; 3864ms cut n5 n3; 4824ms slow n3 200ms", 8_838),
        (
            "shed seed=6155; 2851ms pause c1; 5603ms cut s1 c1; 7845ms resume c1; 7845ms heal all",
            8_516,
        ),
    ] {
        assert!(headline(run, ms).added.contains(&"possible_fault"), "{run}");
    }
    assert!(headline("replication seed=3578; 1608ms slow c2 200ms; 4402ms command c2 read n1 n2; 6500ms crash n2", 9_681).added.contains(&"possible_cause"));
}

#[test]
fn a_weakness_that_may_be_back_is_listed_as_it_was_before_it_ended() {
    let (run, ms) = (
        "replication seed=5322; 3558ms set read_quorum 3; 4118ms set read_quorum 2; 4961ms crash n1",
        6_787,
    );
    assert!(headline(run, ms).other_faults.contains("In the setup"));
}

#[test]
fn one_of_two_stopped_clients_is_not_singled_out() {
    assert!(!headline("replication seed=2982; 2705ms partition n1 | n2 n3 n4 n5 c1 c2; 3846ms crash c2; 4176ms crash c1", 6_738).added.contains(&"separate_fault"));
}

#[test]
fn the_only_fault_that_splits_the_nodes_alone_is_named() {
    assert!(headline("workbench seed=3201; 2593ms slow n4 200ms; 3174ms partition n1 | n2 n3 n4 n5; 4885ms crash n5", 7_408).added.contains(&"cut_off_from_all"));
}

#[test]
fn a_fault_that_the_headline_or_the_chain_is_about_is_named() {
    assert!(
        headline("bully seed=63; 1955ms crash n4; 4680ms cut n5 n3", 8_733)
            .added
            .contains(&"crashed")
    );
    assert!(headline("system seed=3803; 1156ms fault items flush; 4159ms partition lb | people web1 web2 web3 items db; 6615ms slow lb 200ms", 7_630).added.contains(&"contributing_fault"));
}

#[test]
fn concurrent_posts_are_not_presented_as_an_effect_of_faults() {
    assert_ne!(headline("clocks seed=8875; 2715ms command n1 ask; 3316ms link n1 n3 latency=2s; 3441ms cut n1 n3", 5_057).id, "screens_differ");
}

#[test]
fn failures_that_have_ceased_are_not_stated_in_the_present_tense() {
    for (run, ms) in [
        ("redundancy seed=8290; 1984ms crash s1; 3883ms pause s2; 4462ms set rate 100", 5_918),
        (
            "raid seed=7474; 3184ms partition d3 | d1 d2 d4 a1 c1; 4717ms cut a1 c1; 6850ms heal all",
            7_079,
        ),
    ] {
        assert_eq!(headline(run, ms).id, "failed_recently", "{run}");
    }
}

#[test]
fn a_fault_that_only_prolongs_a_failure_is_not_its_sole_cause() {
    let (run, ms) = (
        "commit seed=5666; 2937ms crash s2; 5138ms crash s3; 6274ms partition s3 | o1 s2; 9289ms restart s2; 9289ms restart s3",
        10_766,
    );
    assert!(timed_step(run, ms, 2, Failure).is_qualified);
    assert!(headline(run, ms).added.contains(&"possible_fault"));
}

#[test]
fn a_wait_that_a_past_fault_began_is_not_left_to_a_slowdown() {
    assert_eq!(
        headline(
            "conflicts seed=1776; 3576ms crash n2; 5837ms slow n2 200ms; 6262ms restart n2",
            6_611
        )
        .id,
        "held_up_earlier"
    );
    assert_eq!(
        headline("queue seed=248; 3182ms crash w2; 6225ms slow w1 200ms; 7240ms restart w2", 7_937)
            .added
            .len(),
        2
    );
}

#[test]
fn a_wait_names_the_defect_that_has_cost_an_answer_instead_of_a_past_pause() {
    assert_eq!(headline("queue seed=7684; 2089ms fault q1 poison; 2491ms pause q1; 2896ms partition s1 | q1 w1 w2 d1; 4041ms resume q1", 4_704).added, ["cut_off_from_all", "fault_present"]);
}

#[test]
fn the_isolation_of_a_crashed_node_is_no_cause() {
    assert!(!headline("shards seed=2297; 2039ms crash n4; 2349ms pause n7; 5406ms partition n4 | n1 n2 n3 n5 n6 n7 n8 r1; 6340ms resume n7", 7_645).added.contains(&"cut_off_from_all"));
}

#[test]
fn a_wait_admits_a_repaired_fault_that_has_cost_answers() {
    assert_eq!(headline("queue seed=3444; 2765ms pause w2; 5122ms partition w1 | s1 q1 w2 d1; 7479ms crash w1; 7909ms heal all; 7909ms restart w1", 8_739).added.len(), 2);
}

#[test]
fn a_liar_that_is_tolerated_alone_is_named_with_the_crash_that_it_needs() {
    let (run, ms) = (
        "pbft seed=891; 1078ms cut n1 n3; 3081ms crash n3; 5430ms fault n1 equivocate; 7678ms heal all",
        9_197,
    );
    assert_eq!(headline(run, ms).added, ["crashed"]);
    assert!(timed_step(run, ms, 2, Failure).is_qualified);
}

#[test]
fn a_lagging_node_is_named_instead_of_a_restart_that_changed_nothing() {
    assert!(headline("bully seed=5649; 2436ms crash n1; 5173ms crash n5; 5690ms slow n2 200ms; 7326ms restart n1; 7326ms restart n5", 8_041).added.contains(&"slow"));
}

#[test]
fn a_veto_is_named_even_if_it_is_lost() {
    assert_eq!(
        headline("commit seed=5379; 1301ms fault s3 refuse; 1828ms cut s3 o1", 4_461).id,
        "veto_unheard"
    );
}

#[test]
fn the_isolation_of_the_node_that_a_headline_is_about_is_named() {
    assert!(
        headline("workbench seed=9156; 3878ms crash n5; 4236ms partition n3 | n1 n2 n4 n5", 5_574)
            .added
            .contains(&"cut_off_from_all")
    );
}

#[test]
fn a_failure_beside_the_one_that_the_lab_describes_is_named_as_separate() {
    assert_eq!(
        headline("commit seed=8131; 2460ms fault s3 refuse; 3401ms pause s3", 5_962).added,
        ["separate_fault"]
    );
}

#[test]
fn crashes_that_were_overcome_are_not_named_beside_the_cause() {
    assert_eq!(headline("workbench seed=9055; 3709ms crash n5; 5114ms partition n3 | n1 n2 n4 n5; 5689ms crash n2", 7_618).added, ["some_not_served", "cut_off_from_all"]);
}

#[test]
fn lost_disks_are_not_named_if_a_slow_client_gets_nothing_in_time() {
    assert!(
        !headline("raid seed=5231; 1723ms crash d1; 4493ms crash d2; 6623ms slow c1 200ms", 9_889)
            .added
            .contains(&"crashed")
    );
}
