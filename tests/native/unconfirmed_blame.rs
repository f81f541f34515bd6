//! What no replay confirms is left open, in the chain and in the headline.

use faultline::sim::faults::FaultStage::{Detected, Failure};

use crate::hedged_claims::timed_step;
use crate::sampled_moments::{count, headline};

fn has_caveat(run: &str, ms: u64) -> bool {
    headline(run, ms).added.contains(&"possible_fault")
}

#[test]
fn a_fault_that_has_harmed_no_further_request_shows_no_failure_of_its_own() {
    assert!(timed_step("versions seed=1902; 1596ms cut v3 g1; 2701ms fault v1 program set; 2701ms fault v2 program set; 2701ms command c1 sort 4 2 7 4; 5004ms slow v1 200ms", 9_230, 0, Failure).is_unclear);
    let redundant =
        timed_step("retry seed=6708; 1826ms slow d1 200ms; 3495ms cut c1 s1", 6_993, 1, Failure)
            .brief;
    assert_eq!(timed_step("commit seed=2899; 2541ms slow o1 200ms; 3031ms cut o1 s2; 3188ms crash o1; 4160ms restart o1", 5_518, 1, Failure).brief, redundant);
}

#[test]
fn a_detection_that_is_far_earlier_or_later_alone_is_unclear() {
    for (run, ms) in [
        ("workbench seed=8212; 3765ms pause n2; 5816ms resume n2; 5975ms crash n5", 7_154),
        (
            "shards seed=2117; 3242ms crash n7; 3804ms fault r1 poison 400; 5376ms restart n1; 5376ms restart n3; 5376ms restart n4; 5376ms restart n6; 5376ms restart n7; 5376ms restart n8",
            6_386,
        ),
    ] {
        assert!(timed_step(run, ms, 1, Detected).is_unclear, "{run}");
    }
}

#[test]
fn a_headline_admits_that_an_unnamed_fault_may_matter() {
    for (run, ms) in [
        ("system seed=472; 3294ms fault db slow 200ms; 3738ms crash people", 6_191),
        (
            "bully seed=5649; 2436ms crash n1; 5173ms crash n5; 5690ms slow n2 200ms; 7326ms restart n1; 7326ms restart n5",
            8_041,
        ),
        ("toggle seed=1533; 1926ms slow c1 200ms; 2665ms crash s1", 5_995),
    ] {
        assert!(has_caveat(run, ms), "{run}");
    }
}

#[test]
fn a_complete_explanation_has_no_caveat() {
    for (run, ms) in [
        ("phi seed=7305; 2991ms slow m1 200ms; 4467ms pause n2", 7_727),
        ("retry seed=239; 3329ms pause d1; 3549ms pause s1; 4087ms resume d1", 5_257),
        (
            "system seed=9008; 2996ms partition people | lb web1 web2 web3 items db; 3154ms fault items flush",
            6_331,
        ),
        ("phi seed=1754; 3870ms link n2 m1 latency=0s..60ms; 5623ms crash n3", 7_825),
        ("request seed=7759; 2672ms crash s1; 5516ms restart s1; 5693ms partition s1 | c1", 7_911),
    ] {
        assert!(!has_caveat(run, ms), "{run}");
    }
}

#[test]
fn a_fault_that_the_words_are_not_about_is_called_separate() {
    for (run, ms) in [
        ("replication seed=360; 1936ms pause c1; 4545ms crash n1; 6985ms pause n5", 10_969),
        ("commit seed=300; 1915ms fault s3 refuse; 4457ms pause s2", 7_742),
    ] {
        assert!(headline(run, ms).added.contains(&"separate_fault"), "{run}");
    }
}

#[test]
fn late_answers_to_all_clients_are_marked() {
    assert!(
        count("raft seed=6726; 3008ms crash n2; 5603ms slow n5 200ms; 6922ms slow n4 200ms", 9_006)
            .predates_fault
    );
}

#[test]
fn a_detection_goes_to_the_fault_that_has_it_alone() {
    assert!(
        timed_step("detectors seed=4082; 3636ms cut m1 n4; 5973ms crash n4", 7_567, 1, Detected)
            .time
            .is_some()
    );
}

#[test]
fn a_press_is_detected_with_the_first_of_its_actions() {
    assert_eq!(timed_step("bulkhead seed=6771; 2933ms crash s2; 4837ms restart s2; 6764ms cut g1 s1; 6764ms cut s1 g1", 9_547, 1, Detected).brief, "");
}

#[test]
fn a_crash_that_holds_up_nobody_does_not_explain_a_wait() {
    assert_eq!(headline("queue seed=8167; 3914ms crash w1; 4026ms partition s1 | q1 w1 w2 d1; 5630ms fault q1 poison; 6180ms heal all", 6_719).added[0], "ended_fault");
}

#[test]
fn a_past_fault_follows_the_words_only_if_it_caused_them() {
    assert!(!headline("raid seed=572; 1601ms partition d3 | d1 d2 d4 a1 c1; 3424ms partition a1 | d1 d2 d3 d4 c1; 6072ms crash d1; 6072ms crash d2; 7499ms heal all", 8_120).added.contains(&"ended_fault"));
    assert_eq!(
        headline(
            "toggle seed=5926; 2166ms crash s1; 5260ms fault g1 capacity 60%; 5894ms restart s1",
            6_172
        )
        .added,
        ["ended_fault"]
    );
}

#[test]
fn one_late_answer_does_not_serve_all_records() {
    assert_eq!(count("ecc seed=4179; 3548ms slow s1 200ms; 4008ms fault s1 flip 1 5; 4008ms command c1 read 1", 6_441).served, 0);
}

#[test]
fn every_open_request_counts_as_waiting_while_nobody_is_served() {
    assert_eq!(count("pbft seed=4746; 2294ms crash c1; 5362ms fault n4 wrong-digest; 6053ms crash n2; 7892ms restart c1", 8_408).waiting, 2);
}
