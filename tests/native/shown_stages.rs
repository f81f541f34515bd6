//! Moments with several faults: which fault the chain shows, and its stages.

use faultline::sim::faults::FaultStage::{Detected, Error, Failure, Introduced, Recovered};

use crate::hedged_claims::timed_step;
use crate::neighbouring_faults::shown_fault;
use crate::overlapping_faults::session_at;
use crate::sampled_moments::faults;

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
fn a_defect_without_which_there_is_no_damage_has_a_failure() {
    assert!(timed_step("progression seed=922; 1211ms pause w1; 2233ms fault s1 memory-leak; 2233ms fault s1 race-condition; 2233ms fault s1 deadlock; 2233ms fault s1 buffer-overflow; 2233ms fault s1 overheating; 2233ms fault s1 bad-sector; 2233ms fault s1 bit-flip; 2233ms fault s1 packet-corruption; 2233ms fault s1 bad-config; 2233ms fault s1 bad-deployment; 2233ms fault s1 wrong-command; 2233ms fault s1 design-flaw; 3236ms resume w1", 4_463, 1, Failure).time.is_some());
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
fn a_crash_behind_a_cut_is_not_called_free_of_errors() {
    assert!(
        timed_step("versions seed=6318; 1296ms cut g1 v1; 3638ms crash v1", 6_646, 1, Error)
            .is_unclear
    );
}

#[test]
fn the_handover_to_a_returning_leader_is_not_part_of_the_recovery_time() {
    assert!(timed_step("bully seed=1841; 1388ms crash n5; 2611ms restart n5; 3008ms crash n5; 3746ms restart n5", 5_240, 1, Recovered).is_qualified);
}

#[test]
fn a_fault_whose_failure_is_unconfirmed_gives_way() {
    assert_ne!(
        shown_fault(
            "bully seed=5649; 2436ms crash n1; 5173ms crash n5; 5690ms slow n2 200ms; 7326ms restart n1; 7326ms restart n5",
            8_041
        ),
        Some(0)
    );
    assert_ne!(
        shown_fault(
            "bulkhead seed=6321; 2778ms cut s1 g1; 4997ms partition s3 | c1 g1 s1 s2; 5168ms pause c1; 6729ms heal all",
            7_315
        ),
        Some(1)
    );
}

#[test]
fn of_two_past_faults_the_cause_of_the_present_error_leads() {
    assert_eq!(
        shown_fault(
            "shards seed=8054; 1091ms crash n6; 3851ms fault r1 hot 400; 6575ms command r1 mend; 9595ms restart n6",
            10_951
        ),
        Some(1)
    );
}

#[test]
fn a_slowdown_whose_backlog_multiplies_the_harm_leads() {
    assert_eq!(
        shown_fault(
            "versions seed=6978; 1298ms fault v1 program set; 1298ms fault v2 program set; 1298ms command c1 sort 4 2 7 4; 4284ms slow g1 200ms; 6623ms fault v2 program text; 6623ms fault v3 program swaps; 6623ms set pause_ms 20; 6623ms set work_ms 2",
            9_457
        ),
        Some(1)
    );
}

#[test]
fn a_repair_that_leaves_users_waiting_is_no_recovery() {
    let run = "shards seed=102; 1s pause r1; 2140ms resume r1";
    assert_eq!(timed_step(run, 2_923, 0, Recovered).time, None);
}

#[test]
fn a_failure_that_another_fault_began_is_qualified() {
    assert!(
        timed_step("commit seed=5379; 1301ms fault s3 refuse; 1828ms cut s3 o1", 4_461, 1, Failure)
            .is_qualified
    );
    assert!(
        timed_step(
            "breaker seed=8282; 2482ms fault s1 slow 30s; 5568ms crash s1; 6452ms pause c1",
            10_001,
            1,
            Failure
        )
        .is_qualified
    );
}

#[test]
fn a_crash_that_ends_the_service_leads_before_an_overload() {
    assert_eq!(shown_fault("shed seed=4068; 1765ms set rate 200; 2637ms crash s1", 3_645), Some(1));
}

#[test]
fn the_timeout_of_a_poison_order_does_not_detect_a_later_pause() {
    assert_eq!(
        timed_step("queue seed=4968; 3099ms fault q1 poison; 5784ms pause w1", 7_924, 1, Detected)
            .time,
        None
    );
}

#[test]
fn a_fault_that_only_shifted_the_schedule_or_the_leadership_is_no_partner() {
    let steps = [
        timed_step(
            "saga seed=8145; 2447ms crash o1; 2899ms restart o1; 5652ms fault s3 refuse",
            10_218,
            1,
            Failure,
        ),
        timed_step("raft seed=2932; 2883ms slow n3 200ms; 5674ms crash n2", 8_148, 1, Failure),
    ];
    assert_eq!(steps.map(|it| it.is_qualified), [false; 2]);
}

#[test]
fn a_lull_in_a_cascade_is_no_recovery() {
    let run = "shards seed=8958; 2656ms fault r1 hot 400; 3725ms crash n4; 4854ms command r1 mend";
    assert_eq!(timed_step(run, 5_837, 1, Recovered).time, None);
}
