//! A fault is not put beside words or counts that belong to another one.

use crate::sampled_moments::{count, headline};

#[test]
fn a_fault_that_has_no_part_in_the_words_is_called_separate() {
    for (run, ms) in [
        ("checkpoint seed=4136; 3635ms pause c1; 5727ms cut w1 c1", 8_365),
        (
            "raid seed=1950; 1842ms slow d4 200ms; 4286ms crash c1; 6998ms partition d2 | d1 d3 d4 a1 c1",
            8_268,
        ),
        (
            "replication seed=3433; 1331ms crash n2; 4189ms set read_quorum 3; 5532ms partition c2 | n1 n2 n3 n4 n5 c1",
            6_797,
        ),
        ("conflicts seed=9839; 2646ms partition n1 c1 | n2 c2; 5534ms cut n2 c2", 6_884),
    ] {
        assert_eq!(headline(run, ms).added.last(), Some(&"separate_fault"), "{run}");
    }
}

#[test]
fn the_cause_of_the_words_is_named_before_any_other_fault() {
    for (run, ms, cause) in [
        (
            "raft seed=9891; 2354ms crash c2; 4035ms partition n4 | n1 n2 n3 n5 c1 c2; 5714ms crash c1",
            6_958,
            "cut_off_from_all",
        ),
        ("checkpoint seed=4136; 3635ms pause c1; 5727ms cut w1 c1", 8_365, "link_cut"),
    ] {
        assert_eq!(headline(run, ms).added.first(), Some(&cause), "{run}");
    }
}

#[test]
fn words_about_another_fault_do_not_introduce_a_failure() {
    for (run, ms) in [
        ("paxos seed=3968; 1026ms crash p1; 3179ms cut a2 p2; 3958ms cut p2 a3", 6_450),
        ("detectors seed=6664; 3951ms crash n4; 4577ms slow m1 200ms; 6126ms cut n3 n1", 8_447),
    ] {
        assert!(headline(run, ms).sentence.emphasis.start > 30, "{run}");
    }
}

#[test]
fn a_defect_that_no_request_reaches_is_not_named() {
    for (run, ms) in [
        ("breaker seed=8486; 3472ms fault s1 failing 80%; 5488ms crash g1", 7_630),
        ("breaker seed=5423; 3516ms slow s1 200ms; 3968ms crash g1", 6_820),
        (
            "redundancy seed=530; 2347ms slow b1 200ms; 2541ms partition s1 | s2 s3 b1 c1; 4890ms crash s2",
            8_009,
        ),
    ] {
        assert_eq!(
            headline(run, ms).added.iter().filter(|it| !it.starts_with("possible_")).count(),
            1,
            "{run}"
        );
    }
}

#[test]
fn an_ended_fault_is_named_while_its_requests_wait() {
    for (run, ms) in [
        ("paxos seed=4829; 1317ms pause a2; 3891ms crash a1; 6846ms resume a2", 7_907),
        (
            "bulkhead seed=8003; 1300ms crash s1; 5658ms crash g1; 6274ms restart s1; 6274ms restart g1",
            7_003,
        ),
    ] {
        assert!(headline(run, ms).added.contains(&"ended_fault"), "{run}");
    }
}

#[test]
fn an_old_failure_is_not_counted_as_a_recent_request() {
    assert!(count("shed seed=8993; 2319ms cut c1 s1; 2572ms slow c1 200ms; 4265ms crash c1; 6994ms heal all; 6994ms restart c1", 7_728).silence.is_some());
}

#[test]
fn a_fault_with_a_negligible_share_is_not_named() {
    for (run, ms, id) in [
        (
            "bulkhead seed=1793; 3108ms fault s1 slow 30s; 5490ms crash c1; 6349ms set call_timeout_ms 500; 6629ms restart c1",
            7_839,
            "fault_present",
        ),
        (
            "bulkhead seed=6367; 3343ms crash s3; 3748ms restart s3; 6001ms partition g1 | c1 s1 s2 s3",
            8_861,
            "contributing_fault",
        ),
        (
            "bully seed=8050; 1572ms slow n1 200ms; 1977ms partition n1 | n2 n3 n4 n5; 3649ms crash n4; 5378ms heal all",
            5_829,
            "crashed",
        ),
    ] {
        assert!(!headline(run, ms).added.contains(&id), "{run}");
    }
}

#[test]
fn a_fault_that_only_shapes_the_labs_words_is_not_involved_in_the_failure() {
    for (run, ms) in [
        (
            "health seed=8353; 2400ms crash s3; 3348ms set floor_percent 0; 3348ms fault d1 refuse; 3573ms set floor_percent 50",
            4_534,
        ),
        (
            "swim seed=3547; 3569ms pause n5; 6050ms pause n2; 6526ms cut n3 n6; 9309ms resume n5",
            9_687,
        ),
        (
            "detectors seed=1934; 1608ms link n1 m1 latency=1ms..10ms loss=20%; 1608ms link n2 m1 latency=1ms..10ms loss=20%; 1608ms link n3 m1 latency=1ms..10ms loss=20%; 1608ms link n4 m1 latency=1ms..10ms loss=20%; 1803ms crash n3; 4658ms restart n3",
            6_485,
        ),
    ] {
        assert!(!headline(run, ms).added.contains(&"contributing_fault"), "{run}");
    }
}

#[test]
fn the_present_obstacle_of_a_user_precedes_a_past_fault() {
    assert_eq!(headline("conflicts seed=5055; 3556ms pause n1; 6091ms resume n1; 6300ms partition c1 | n1 n2 c2", 9_171).added[0], "cut_off_from_all");
}

#[test]
fn a_client_between_two_requests_is_not_silenced_by_the_fault_of_another() {
    assert_eq!(count("pbft seed=2391; 3251ms cut c2 n1; 5163ms slow c1 200ms", 9_527).served, 1);
}

#[test]
fn an_outage_names_a_further_fault_in_the_way() {
    for (run, ms, id) in [
        ("breaker seed=9100; 3973ms fault s1 failing 80%; 6942ms slow g1 200ms", 10_342, "slow"),
        (
            "saga seed=9126; 3953ms fault s3 refuse; 6395ms crash s1; 8283ms crash s4",
            9_641,
            "crashed",
        ),
        (
            "checkpoint seed=1306; 2264ms partition w1 | c1; 4295ms fault w1 die; 6701ms crash w1; 8464ms restart w1",
            9_167,
            "cut_off",
        ),
        (
            "checkpoint seed=556; 1114ms crash w1; 3550ms restart w1; 5750ms cut w1 c1; 6958ms heal all",
            8_091,
            "ended_fault",
        ),
        ("saga seed=7376; 2906ms crash s1; 5833ms restart s1; 8424ms pause s1", 10_891, "paused"),
    ] {
        assert!(headline(run, ms).added.contains(&id), "{run}");
    }
}

#[test]
fn a_defect_behind_the_obstacle_keeps_nobody_waiting() {
    assert_eq!(
        headline(
            "saga seed=4989; 3462ms fault s3 refuse; 3662ms partition s3 | o1 s1 s2 s4",
            5_703
        )
        .added,
        ["cut_off_from_all"]
    );
}

#[test]
fn a_tolerated_crash_is_not_named_behind_a_bottleneck() {
    for (run, ms) in [
        ("health seed=2960; 2050ms slow b1 200ms; 3955ms crash s5", 6_755),
        (
            "raid seed=9857; 2412ms fault d4 flip 1 3; 5321ms crash d1; 5321ms crash d2; 6602ms slow a1 200ms",
            10_243,
        ),
    ] {
        assert_eq!(headline(run, ms).added, ["slow"], "{run}");
    }
}

#[test]
fn a_slowdown_that_failed_users_is_named_after_its_node_has_stopped() {
    assert_eq!(
        headline(
            "progression seed=5654; 3813ms slow w1 200ms; 4201ms slow s2 200ms; 7174ms pause w1",
            7_648
        )
        .added
        .last(),
        Some(&"contributing_fault")
    );
}

#[test]
fn an_isolated_node_is_not_described_by_one_of_its_links() {
    assert!(headline("detectors seed=4359; 3692ms cut n2 m1; 3807ms crash n4; 5973ms partition n2 | n1 n3 n4 m1; 8796ms restart n4", 9_063).added.contains(&"cut_off_from_all"));
}

#[test]
fn a_link_with_a_message_in_flight_is_not_unused() {
    assert_eq!(
        headline("clocks seed=851; 3969ms fault n2 clock -2s; 5293ms cut n2 n3", 7_895).id,
        "link_cut"
    );
}

#[test]
fn the_gaps_of_a_slow_client_are_no_total_outage() {
    assert_eq!(
        headline(
            "bulkhead seed=1720; 3582ms crash s2; 5887ms slow c1 200ms; 8904ms crash s3",
            13_406
        )
        .id,
        "some_not_served"
    );
}

#[test]
fn a_record_that_has_become_unreadable_is_not_counted_as_served() {
    assert_eq!(
        count("raid seed=1040; 1363ms slow d4 200ms; 1706ms crash d1; 1706ms crash d2", 2_554)
            .served,
        2
    );
}
