//! A fault is not put beside words or marks that belong to another one.

use faultline::sim::faults::FaultStage::{Detected, Error, Failure};

use crate::neighbouring_faults::shown_fault;
use crate::overlapping_faults::session_at;
use crate::sampled_moments::{count, faults, headline, step};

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
        ("checkpoint seed=1289; 1682ms slow w1 200ms; 3046ms crash c1", 5_600, "crashed"),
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
        assert_eq!(headline(run, ms).added.len(), 1, "{run}");
    }
}

#[test]
fn the_chain_shows_the_fault_that_users_feel() {
    for (run, ms, fault) in [
        ("detectors seed=6664; 3951ms crash n4; 4577ms slow m1 200ms; 6126ms cut n3 n1", 8_447, 0),
        ("versions seed=6856; 3514ms crash v1; 4009ms cut c1 v1; 5041ms restart v1", 5_757, 0),
        ("system seed=7721; 1654ms crash web3; 3620ms crash people", 6_020, 0),
        (
            "commit seed=3901; 2219ms partition o1 s2 | s3; 3748ms slow o1 200ms; 4083ms fault o1 crash-after-votes; 7032ms heal all",
            7_748,
            0,
        ),
    ] {
        assert_eq!(shown_fault(run, ms), Some(fault), "{run}");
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
fn a_stage_that_nothing_confirms_is_not_reached() {
    for (run, ms, fault, stage) in [
        (
            "generals seed=9617; 3883ms fault n1 tell n2 retreat; 4618ms crash n3; 6785ms restart n3",
            8_305,
            0,
            Detected,
        ),
        (
            "saga seed=5493; 3577ms slow s4 200ms; 4232ms cut o1 s1; 6436ms heal all",
            6_792,
            0,
            Error,
        ),
        ("raft seed=1701; 3081ms cut n3 n2; 3864ms slow n2 200ms", 4_306, 0, Error),
        (
            "conflicts seed=5254; 3668ms slow n2 200ms; 6335ms command c2 add tea; 6799ms cut n2 c1",
            8_458,
            1,
            Error,
        ),
        (
            "versions seed=8345; 1789ms partition c1 | g1 v1 v2 v3; 3909ms fault v1 program set; 3909ms fault v2 program set; 3909ms command c1 sort 4 2 7 4",
            8_246,
            1,
            Failure,
        ),
    ] {
        assert_eq!(step(run, ms, fault, stage).reached, None, "{run}");
    }
}

#[test]
fn a_time_that_belongs_to_something_else_is_left_out() {
    for (run, ms, fault, stage) in [
        (
            "system seed=7033; 2180ms pause lb; 4895ms cut web3 lb; 6521ms resume lb",
            7_313,
            0,
            Detected,
        ),
        (
            "shards seed=1114; 3551ms crash n4; 5381ms crash n5; 6319ms fault r1 poison 400",
            8_248,
            2,
            Detected,
        ),
        (
            "raid seed=2192; 1621ms partition d1 | d2 d3 d4 a1 c1; 4581ms pause a1; 6465ms crash a1",
            7_820,
            2,
            Failure,
        ),
    ] {
        let session = session_at(run, ms);
        let fault = &faults(&session)[fault];
        assert!(fault.record.reached(stage).is_none_or(|it| !fault.is_timed(it)), "{run}");
    }
}

#[test]
fn flipped_bits_outlast_a_crash_until_they_are_overwritten() {
    let run = "ecc seed=1; 2s fault s1 flip 1 3; 2s fault s1 lose-write; 2s crash s1";
    let present = |run: &str, ms| -> Vec<bool> {
        session_at(run, ms).scene().faults.iter().map(|it| it.present).collect()
    };
    assert_eq!(present(run, 3_000), [true, false, true]);
    assert_eq!(present(&format!("{run}; 3s restart s1"), 20_000), [false; 3]);
}

#[test]
fn an_old_failure_is_not_counted_as_a_recent_request() {
    assert!(count("shed seed=8993; 2319ms cut c1 s1; 2572ms slow c1 200ms; 4265ms crash c1; 6994ms heal all; 6994ms restart c1", 7_728).silence.is_some());
}

#[test]
fn a_customer_who_never_asks_is_not_said_to_have_stopped_asking() {
    assert_ne!(
        headline(
            "checkpoint seed=4291; 3885ms cut w1 c1; 5220ms pause c1; 6560ms command w1 save",
            9_490
        )
        .id,
        "no_requests"
    );
}
