//! Moments with several faults: the served count.

use crate::sampled_moments::{count, headline};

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
fn a_silence_admits_late_answers() {
    let count = count(
        "pbft seed=770; 1028ms fault n1 equivocate; 1989ms crash n1; 4076ms crash n2; 6585ms restart n2",
        8_062,
    );
    assert!(count.silence.is_some() && count.period.is_some());
}

#[test]
fn a_slow_client_without_recent_answers_is_unconfirmed() {
    assert!(
        count("prevention seed=8060; 2018ms slow g1 200ms; 2498ms slow c1 200ms", 3_331)
            .predates_fault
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
fn records_that_were_not_read_since_an_outage_are_unconfirmed() {
    assert_eq!(count("ecc seed=1268; 1919ms partition c1 | s1; 2023ms fault s1 flip 1 1; 2023ms fault s1 flip 1 3; 2023ms fault s1 flip 1 5; 2023ms command c1 read 1; 3621ms heal all", 3_999).period, count("raid seed=7474; 3184ms partition d3 | d1 d2 d4 a1 c1; 4717ms cut a1 c1; 6850ms heal all", 7_079).period);
}

#[test]
fn a_past_failure_and_a_new_cut_are_counted_apart() {
    let text = count("conflicts seed=2211; 2393ms command c1 remove eggs; 3558ms partition n1 | n2 c1 c2; 6527ms partition c2 | n1 n2 c1", 7_866).text;
    assert_eq!(text.matches(char::is_numeric).collect::<String>(), "11");
}

#[test]
fn a_client_that_has_never_asked_is_counted_apart() {
    let count = count("conflicts seed=1; 1s slow n1 200ms; 1200ms cut c1 c2", 1_900);
    assert_eq!(count.text.matches(char::is_numeric).collect::<String>(), "11");
}

#[test]
fn the_first_request_after_an_error_counts_as_waiting() {
    assert_eq!(
        count("pbft seed=5902; 1096ms slow n4 200ms; 3885ms crash n1; 5897ms restart n1", 6_451)
            .waiting,
        1
    );
}

#[test]
fn records_count_as_served_only_once_they_are_read_again() {
    assert_eq!(count("raid seed=7474; 3184ms partition d3 | d1 d2 d4 a1 c1; 4717ms cut a1 c1; 6850ms heal all", 7_079).served, 3);
}
