//! A fault that has changed nothing gives way to one that has, in the headline and in the chain.

use faultline::sim::faults::FaultStage::{Detected, Failure, Introduced, Recovered};

use crate::hedged_claims::timed_step;
use crate::neighbouring_faults::shown_fault;
use crate::sampled_moments::{count, headline};

#[test]
fn a_stop_or_cut_that_has_changed_no_outcome_is_called_separate_or_left_out() {
    assert_eq!(
        headline("breaker seed=4045; 1355ms fault s1 slow 30s; 3679ms pause s1", 4_075).added,
        ["fault_present"]
    );
    for (run, ms) in [
        (
            "versions seed=7716; 3411ms cut v1 v3; 4043ms fault v1 program set; 4043ms fault v2 program set; 4043ms command c1 sort 4 2 7 4; 5718ms crash g1",
            7_833,
        ),
        ("queue seed=2874; 1730ms cut w2 d1; 4178ms crash s1; 5007ms crash d1", 5_505),
        (
            "pbft seed=4910; 2438ms fault n4 wrong-digest; 2542ms partition n1 | n2 n3 n4 c1 c2; 4159ms pause n1",
            4_599,
        ),
    ] {
        assert_eq!(headline(run, ms).added.last(), Some(&"separate_fault"), "{run}");
    }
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
fn a_usual_or_uncounted_wait_is_not_announced() {
    for (run, ms) in [
        ("saga seed=5050; 3505ms cut s2 s4; 6219ms crash s3; 8792ms restart s3", 10_789),
        (
            "paxos seed=8676; 1353ms crash p1; 2768ms cut p2 p1; 3933ms crash a2; 3933ms wipe a2; 3933ms restart a2; 5565ms restart p1",
            6_074,
        ),
    ] {
        assert_ne!(headline(run, ms).id, "waiting", "{run}");
    }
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
        ("bully seed=5906; 3864ms cut n5 n3; 4824ms slow n3 200ms", 8_838),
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
