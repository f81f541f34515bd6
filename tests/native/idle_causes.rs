//! Moments with several faults: which fault the headline and the chain name, its stages, and the served count.

use faultline::sim::faults::FaultStage::{Detected, Error, Failure, Introduced, Recovered};

use crate::hedged_claims::timed_step;
use crate::neighbouring_faults::shown_fault;
use crate::overlapping_faults::session_at;
use crate::sampled_moments::{count, faults, headline};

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
fn a_wait_is_announced_only_if_it_is_unusual_and_counted() {
    assert_ne!(
        headline("saga seed=5050; 3505ms cut s2 s4; 6219ms crash s3; 8792ms restart s3", 10_789).id,
        "waiting"
    );
    let (run, ms) = (
        "paxos seed=8676; 1353ms crash p1; 2768ms cut p2 p1; 3933ms crash a2; 3933ms wipe a2; 3933ms restart a2; 5565ms restart p1",
        6_074,
    );
    assert_eq!((headline(run, ms).id, count(run, ms).waiting), ("waiting", 1));
}

#[test]
fn an_ended_fault_gives_way_to_the_present_obstacle() {
    assert_eq!(
        shown_fault(
            "swim seed=3560; 2778ms crash n4; 3112ms slow n2 200ms; 4955ms restart n4",
            8_593
        ),
        Some(1)
    );
    assert_eq!(
        shown_fault(
            "commit seed=5297; 3261ms partition s3 | o1 s2; 3743ms partition s2 | o1 s3; 3867ms crash s2",
            7_367
        ),
        Some(2)
    );
    assert_eq!(
        shown_fault("saga seed=6717; 3483ms crash o1; 6031ms pause s4; 7946ms restart o1", 9_217),
        Some(1)
    );
}

#[test]
fn a_fault_that_has_added_no_harm_gives_way_to_the_original_cause() {
    assert_eq!(
        shown_fault(
            "supervisor seed=9460; 1577ms fault w2 bad-config; 1577ms fault w2 exit; 3852ms crash w2",
            5_803
        ),
        Some(0)
    );
    assert_ne!(
        shown_fault(
            "pbft seed=5300; 3751ms fault n1 equivocate; 5720ms fault n2 equivocate; 7508ms crash n1",
            10_285
        ),
        Some(2)
    );
    assert_eq!(
        shown_fault(
            "commit seed=3288; 1337ms partition s3 | o1 s2; 2016ms cut o1 s2; 3039ms pause o1; 5154ms heal all; 5154ms resume o1",
            5_644
        ),
        Some(0)
    );
}

#[test]
fn a_fault_without_any_effect_gives_way() {
    for (run, ms) in [
        (
            "checkpoint seed=250; 2222ms command w1 save; 4807ms pause w1; 6260ms cut w1 c1; 7782ms resume w1",
            8_155,
        ),
        (
            "commit seed=2899; 2541ms slow o1 200ms; 3031ms cut o1 s2; 3188ms crash o1; 4160ms restart o1",
            5_518,
        ),
        (
            "generals seed=5251; 2813ms fault n1 tell n2 retreat; 4629ms slow n4 200ms; 5194ms fault n1 tell n2 retreat; 5194ms fault n3 tell n2 retreat",
            8_838,
        ),
    ] {
        assert_ne!(shown_fault(run, ms), Some(1), "{run}");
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
        (
            "bully seed=5649; 2436ms crash n1; 5173ms crash n5; 5690ms slow n2 200ms; 7326ms restart n1; 7326ms restart n5",
            8_041,
        ),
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
fn a_crash_is_detected_once_its_node_is_suspected() {
    for (run, ms, fault) in [
        (
            "detectors seed=4943; 3930ms cut n2 n1; 5545ms link n1 m1 latency=1ms..10ms loss=20%; 5545ms link n2 m1 latency=1ms..10ms loss=20%; 5545ms link n3 m1 latency=1ms..10ms loss=20%; 5545ms link n4 m1 latency=1ms..10ms loss=20%; 7197ms crash n3",
            8_263,
            2,
        ),
        (
            "detectors seed=2498; 2854ms link n1 m1 latency=1ms..10ms loss=20%; 2854ms link n2 m1 latency=1ms..10ms loss=20%; 2854ms link n3 m1 latency=1ms..10ms loss=20%; 2854ms link n4 m1 latency=1ms..10ms loss=20%; 4314ms crash n3; 4804ms crash n1",
            5_916,
            1,
        ),
    ] {
        assert!(timed_step(run, ms, fault, Detected).time.is_some(), "{run}");
    }
}

#[test]
fn a_fault_that_keeps_users_waiting_has_not_recovered() {
    assert_eq!(
        timed_step(
            "queue seed=2554; 1603ms pause w1; 3835ms partition w1 | s1 q1 w2 d1; 4722ms resume w1",
            5_002,
            0,
            Recovered
        )
        .time,
        None
    );
}

#[test]
fn a_failure_that_needs_a_dormant_fault_is_qualified() {
    assert!(timed_step("progression seed=3852; 3579ms slow s1 200ms; 6606ms fault s1 memory-leak; 6606ms fault s1 race-condition; 6606ms fault s1 deadlock; 6606ms fault s1 buffer-overflow; 6606ms fault s1 overheating; 6606ms fault s1 bad-sector; 6606ms fault s1 bit-flip; 6606ms fault s1 packet-corruption; 6606ms fault s1 bad-config; 6606ms fault s1 bad-deployment; 6606ms fault s1 wrong-command; 6606ms fault s1 design-flaw", 8_863, 0, Failure).is_qualified);
}

#[test]
fn the_chain_marks_a_partition_that_is_partly_healed() {
    let (run, ms) = (
        "bulkhead seed=2805; 2925ms partition s1 | c1 g1 s2 s3; 5114ms heal g1 s1; 5114ms heal s1 g1; 7453ms pause c1",
        8_711,
    );
    assert_ne!(
        timed_step(run, ms, 0, Introduced).brief,
        timed_step(run.split("; 5114").next().unwrap(), 5_000, 0, Introduced).brief
    );
}

#[test]
fn a_silence_admits_late_answers() {
    let count = count(
        "pbft seed=770; 1028ms fault n1 equivocate; 1989ms crash n1; 4076ms crash n2; 6585ms restart n2",
        8_062,
    );
    assert!(count.silence.is_some() && count.period.is_some());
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
fn a_reaction_to_a_restart_or_to_the_detectors_slowness_is_no_detection() {
    for (run, ms) in [
        (
            "breaker seed=8983; 2620ms fault s1 failing 80%; 4866ms crash s1; 4866ms restart s1",
            7_908,
        ),
        (
            "replication seed=3874; 3312ms slow n3 200ms; 4518ms set read_quorum 3; 6354ms slow c2 200ms",
            9_907,
        ),
    ] {
        assert_eq!(
            timed_step(run, ms, shown_fault(run, ms).unwrap(), Detected).time,
            None,
            "{run}"
        );
    }
}

#[test]
fn a_stopped_member_is_detected_despite_earlier_suspicions() {
    for (run, ms) in [
        ("swim seed=8203; 3645ms pause n3; 4208ms resume n3; 4683ms crash n3", 7_866),
        ("swim seed=6815; 2473ms fault n1 slander n2; 3159ms pause n5", 5_380),
    ] {
        assert!(timed_step(run, ms, 1, Detected).time.is_some(), "{run}");
    }
}

#[test]
fn a_cut_at_a_crashed_node_has_no_error() {
    assert_eq!(timed_step("raft seed=9285; 1158ms crash n1; 3107ms partition n2 | n1 n3 n4 n5 c1 c2; 4641ms cut n3 n1; 4925ms heal all", 6_496, 2, Error).time, None);
}

#[test]
fn a_crash_after_the_last_request_has_no_failure() {
    assert_eq!(timed_step("ecc seed=8793; 2730ms partition s1 | c1; 3984ms pause c1; 5861ms crash s1; 8336ms heal all", 9_352, 2, Failure).time, None);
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
fn a_defect_without_which_there_is_no_damage_has_a_failure() {
    assert!(timed_step("progression seed=922; 1211ms pause w1; 2233ms fault s1 memory-leak; 2233ms fault s1 race-condition; 2233ms fault s1 deadlock; 2233ms fault s1 buffer-overflow; 2233ms fault s1 overheating; 2233ms fault s1 bad-sector; 2233ms fault s1 bit-flip; 2233ms fault s1 packet-corruption; 2233ms fault s1 bad-config; 2233ms fault s1 bad-deployment; 2233ms fault s1 wrong-command; 2233ms fault s1 design-flaw; 3236ms resume w1", 4_463, 1, Failure).time.is_some());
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
fn a_slow_client_without_recent_answers_is_unconfirmed() {
    assert!(
        count("prevention seed=8060; 2018ms slow g1 200ms; 2498ms slow c1 200ms", 3_331)
            .predates_fault
    );
}

#[test]
fn a_client_detects_a_distant_defect_with_its_first_retry() {
    assert_eq!(
        timed_step(
            "retry seed=1372; 3796ms fault d1 failing 100%; 4921ms crash d1; 4921ms restart d1",
            8_929,
            0,
            Detected
        )
        .time
        .map(|it| it.0),
        Some(3_800_446)
    );
}

#[test]
fn the_end_of_the_first_election_is_no_failure_of_a_follower_that_stops_meanwhile() {
    assert_eq!(timed_step("workbench seed=5839; 1001ms pause n3; 3057ms cut n4 n5; 5540ms resume n3; 7581ms heal all", 7_860, 0, Failure).time.map(|it| it.0), Some(5_540_000));
}

#[test]
fn a_recovery_stays_after_a_brief_error_that_harmed_nobody() {
    assert!(
        timed_step(
            "heartbeat seed=5255; 1469ms crash n1; 4043ms crash m2; 6077ms restart m2",
            6_598,
            0,
            Recovered
        )
        .time
        .is_some()
    );
}

#[test]
fn the_only_fault_that_splits_the_nodes_alone_is_named() {
    assert!(headline("workbench seed=3201; 2593ms slow n4 200ms; 3174ms partition n1 | n2 n3 n4 n5; 4885ms crash n5", 7_408).added.contains(&"cut_off_from_all"));
}

#[test]
fn a_slowdown_that_causes_timeouts_is_not_shown_as_unnoticed() {
    assert!(timed_step("detectors seed=6505; 3629ms link n1 m1 latency=1ms..10ms loss=20%; 3629ms link n2 m1 latency=1ms..10ms loss=20%; 3629ms link n3 m1 latency=1ms..10ms loss=20%; 3629ms link n4 m1 latency=1ms..10ms loss=20%; 4895ms slow n2 200ms; 7792ms crash n3; 8042ms restart n3", 9_647, 1, Detected).time.is_some());
    assert!(timed_step("request seed=8981; 1189ms slow c1 200ms; 3256ms pause c1; 5248ms crash c1; 7373ms restart c1", 8_297, 0, Detected).is_unclear);
}

#[test]
fn of_redundant_faults_one_that_fails_alone_keeps_the_blame() {
    assert_eq!(
        shown_fault(
            "commit seed=2899; 2541ms slow o1 200ms; 3031ms cut o1 s2; 3188ms crash o1; 4160ms restart o1",
            5_518
        ),
        Some(2)
    );
}

#[test]
fn one_stuck_write_does_not_fail_the_records_that_are_read_meanwhile() {
    assert!(
        count(
            "raid seed=2391; 3988ms slow d1 200ms; 6221ms crash d2; 6372ms fault d4 flip 1 3",
            8_211
        )
        .served
            >= 3
    );
}

#[test]
fn a_healed_cut_that_lost_nothing_gives_way_to_one_that_did() {
    assert_eq!(
        shown_fault(
            "generals seed=8882; 3484ms partition n1 | n2 n3 n4; 3711ms cut n3 n2; 3994ms heal all",
            4_245
        ),
        Some(0)
    );
}

#[test]
fn a_cut_has_a_brief_name_that_leaves_room_for_a_qualifier() {
    let fault = timed_step(
        "generals seed=7571; 2602ms crash n2; 3100ms restart n2; 3339ms cut n2 n3; 6041ms heal all",
        7_605,
        1,
        Introduced,
    );
    assert!(fault.brief.len() + 10 < fault.step.detail.len());
}

#[test]
fn a_failure_that_began_with_another_fault_follows_the_detection_as_it_does_alone() {
    let order = crate::separate_stages::reached_stages(
        "redundancy seed=7621; 2174ms crash s2; 2766ms partition s1 | s2 s3 b1 c1; 5044ms cut s3 s2",
        6_837,
    );
    assert_eq!(order[2..4], [Detected, Failure]);
}

#[test]
fn a_crash_that_fails_or_holds_up_users_leads() {
    assert_eq!(
        shown_fault(
            "phi seed=4248; 1269ms crash n1; 1269ms crash n2; 4122ms restart n1; 6165ms slow m1 200ms",
            8_019
        ),
        Some(0)
    );
    assert_eq!(
        shown_fault(
            "versions seed=2245; 1009ms fault v1 program set; 1009ms fault v2 program set; 1009ms command c1 sort 4 2 7 4; 1160ms crash g1",
            2_671
        ),
        Some(1)
    );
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
fn a_store_that_has_fallen_behind_serves_no_shard() {
    assert_eq!(
        count(
            "heartbeat seed=8584; 1245ms cut n1 m1; 1245ms cut n1 m2; 2746ms slow s1 200ms",
            6_408
        )
        .served,
        0
    );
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
fn records_that_were_not_read_since_an_outage_are_unconfirmed() {
    assert_eq!(count("ecc seed=1268; 1919ms partition c1 | s1; 2023ms fault s1 flip 1 1; 2023ms fault s1 flip 1 3; 2023ms fault s1 flip 1 5; 2023ms command c1 read 1; 3621ms heal all", 3_999).period, count("raid seed=7474; 3184ms partition d3 | d1 d2 d4 a1 c1; 4717ms cut a1 c1; 6850ms heal all", 7_079).period);
}

#[test]
fn a_setting_and_the_weakness_that_it_creates_are_one_fault() {
    assert_eq!(faults(&session_at("replication seed=50; 1322ms set read_quorum 3; 3832ms set read_quorum 2; 6275ms crash c1", 9_457)).len(), 2);
}

#[test]
fn a_fault_that_is_needed_and_enough_leads_before_a_repaired_one() {
    assert_eq!(
        shown_fault(
            "system seed=1226; 2438ms partition items | people lb web1 web2 web3 db; 5496ms slow lb 200ms; 6132ms crash web2; 6399ms heal all",
            7_468
        ),
        Some(1)
    );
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
fn a_press_without_its_button_names_each_node_that_it_has_hit() {
    let label = &faults(&session_at("versions seed=1032; 2803ms pause v3; 3231ms fault v1 program set; 3231ms fault v2 program text; 3231ms command c1 sort 4 2 7 4", 5_129))[1].label;
    assert!(label.contains('1') && label.contains('2'), "{label}");
}

#[test]
fn a_node_that_cannot_keep_up_leads_before_a_defect_that_rarely_fails() {
    assert_eq!(
        shown_fault(
            "versions seed=9959; 3004ms fault v1 program set; 3004ms fault v2 program set; 3004ms command c1 sort 4 2 7 4; 6003ms fault v2 program text; 6003ms fault v3 program swaps; 6003ms set pause_ms 20; 6003ms set work_ms 2; 7789ms slow g1 200ms",
            10_872
        ),
        Some(2)
    );
}

#[test]
fn a_readiness_check_detects_the_loss_of_the_optional_service() {
    assert_eq!(
        timed_step("health seed=6784; 2973ms crash x1; 6007ms slow x1 200ms", 9_552, 0, Detected)
            .time
            .map(|it| it.0),
        Some(3_080_362)
    );
}

#[test]
fn a_recovery_that_wrong_verdicts_may_outlast_is_qualified() {
    assert!(
        timed_step(
            "swim seed=9680; 1997ms cut n8 n3; 4537ms fault n1 slander n2",
            8_398,
            1,
            Recovered
        )
        .is_qualified
    );
}

#[test]
fn a_restart_that_harms_nobody_does_not_undo_the_recovery() {
    assert!(timed_step("heartbeat seed=5290; 1461ms cut n3 m2; 1803ms heal n3 m2; 4270ms crash n3; 6890ms restart n3", 7_305, 1, Recovered).time.is_some());
}

#[test]
fn a_wait_names_the_defect_that_has_cost_an_answer_instead_of_a_past_pause() {
    assert_eq!(headline("queue seed=7684; 2089ms fault q1 poison; 2491ms pause q1; 2896ms partition s1 | q1 w1 w2 d1; 4041ms resume q1", 4_704).added, ["cut_off_from_all", "fault_present"]);
}

#[test]
fn a_past_failure_and_a_new_cut_are_counted_apart() {
    let text = count("conflicts seed=2211; 2393ms command c1 remove eggs; 3558ms partition n1 | n2 c1 c2; 6527ms partition c2 | n1 n2 c1", 7_866).text;
    assert_eq!(text.matches(char::is_numeric).collect::<String>(), "11");
}

#[test]
fn a_press_whose_setting_outlasts_its_repair_has_only_partly_ended() {
    let (run, ms) = (
        "health seed=4768; 3436ms set floor_percent 0; 3436ms fault d1 refuse; 3564ms command d1 mend; 4551ms partition d1 | x1 s1 s2 s3 s4 s5 b1 o1 c1",
        5_265,
    );
    let label = |run, ms| faults(&session_at(run, ms)).remove(0).label;
    assert_ne!(label(run, ms), label(run.split("; 3564").next().unwrap(), 3_500));
}

#[test]
fn timeouts_and_rejections_that_no_node_reports_leave_the_detection_open() {
    for (run, ms) in [
        (
            "bulkhead seed=4113; 1707ms partition s2 | c1 g1 s1 s3; 1829ms crash s2; 2418ms heal all; 2671ms restart s2",
            3_339,
        ),
        (
            "paxos seed=3966; 3154ms slow p1 200ms; 5763ms crash a2; 5763ms wipe a2; 5763ms restart a2",
            8_862,
        ),
    ] {
        assert!(timed_step(run, ms, 0, Detected).is_unclear, "{run}");
    }
}

#[test]
fn a_fault_does_not_prolong_a_failure_that_began_after_it() {
    let caption = |(run, ms)| timed_step(run, ms, shown_fault(run, ms).unwrap(), Failure).brief;
    assert_ne!(
        caption((
            "commit seed=5460; 1373ms partition s2 | o1 s3; 1742ms slow o1 200ms; 3117ms partition o1 | s2 s3",
            5_382
        )),
        caption((
            "commit seed=5666; 2937ms crash s2; 5138ms crash s3; 6274ms partition s3 | o1 s2; 9289ms restart s2; 9289ms restart s3",
            10_766
        ))
    );
}

#[test]
fn the_isolation_of_a_crashed_node_is_no_cause() {
    assert!(!headline("shards seed=2297; 2039ms crash n4; 2349ms pause n7; 5406ms partition n4 | n1 n2 n3 n5 n6 n7 n8 r1; 6340ms resume n7", 7_645).added.contains(&"cut_off_from_all"));
}
