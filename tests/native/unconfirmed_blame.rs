//! The chain and the headline state a cause or a stage only if a replay confirms it.

use faultline::sim::faults::FaultStage::{Detected, Error, Failure, Recovered};

use crate::hedged_claims::timed_step;
use crate::neighbouring_faults::shown_fault;
use crate::sampled_moments::{count, headline};

fn has_caveat(run: &str, ms: u64) -> bool {
    headline(run, ms).added.iter().any(|it| it.starts_with("possible_"))
}

#[test]
fn a_fault_that_has_harmed_no_further_request_shows_no_failure_of_its_own() {
    assert!(timed_step("versions seed=1902; 1596ms cut v3 g1; 2701ms fault v1 program set; 2701ms fault v2 program set; 2701ms command c1 sort 4 2 7 4; 5004ms slow v1 200ms", 9_230, 0, Failure).is_unclear);
    assert_eq!(timed_step("commit seed=2899; 2541ms slow o1 200ms; 3031ms cut o1 s2; 3188ms crash o1; 4160ms restart o1", 5_518, 1, Failure).time, None);
}

#[test]
fn a_detection_that_is_far_earlier_or_later_alone_has_no_time() {
    for (run, ms) in [
        ("workbench seed=8212; 3765ms pause n2; 5816ms resume n2; 5975ms crash n5", 7_154),
        (
            "shards seed=2117; 3242ms crash n7; 3804ms fault r1 poison 400; 5376ms restart n1; 5376ms restart n3; 5376ms restart n4; 5376ms restart n6; 5376ms restart n7; 5376ms restart n8",
            6_386,
        ),
    ] {
        let step = timed_step(run, ms, 1, Detected);
        // The crash is suspected by now, so only its time is in doubt.
        assert!(step.brief.is_empty() && step.is_unclear == run.starts_with("shards"), "{run}");
    }
}

#[test]
fn a_headline_admits_that_an_unnamed_fault_may_matter() {
    for (run, ms) in [
        ("system seed=472; 3294ms fault db slow 200ms; 3738ms crash people", 6_191),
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
    assert_eq!(headline("queue seed=4680; 1648ms partition d1 | s1 q1 w1 w2; 2969ms pause w2; 3194ms partition w2 | s1 q1 w1 d1", 6_801).added, ["ended_fault"]);
}

#[test]
fn one_late_answer_does_not_serve_all_records() {
    assert_eq!(count("ecc seed=4179; 3548ms slow s1 200ms; 4008ms fault s1 flip 1 5; 4008ms command c1 read 1", 6_441).served, 0);
}

#[test]
fn every_open_request_counts_as_waiting_while_nobody_is_served() {
    assert_eq!(count("pbft seed=4746; 2294ms crash c1; 5362ms fault n4 wrong-digest; 6053ms crash n2; 7892ms restart c1", 8_408).waiting, 2);
}

#[test]
fn a_fault_that_has_added_to_the_failure_is_at_least_admitted() {
    for (run, ms) in [
        (
            "ecc seed=1640; 1609ms fault s1 flip 1 3; 1609ms fault s1 flip 1 5; 1609ms command c1 read 1; 4440ms crash c1; 6948ms restart c1",
            7_297,
        ),
        (
            "versions seed=6978; 1298ms fault v1 program set; 1298ms fault v2 program set; 1298ms command c1 sort 4 2 7 4; 4284ms slow g1 200ms; 6623ms fault v2 program text; 6623ms fault v3 program swaps; 6623ms set pause_ms 20; 6623ms set work_ms 2",
            9_457,
        ),
        (
            "shards seed=8054; 1091ms crash n6; 3851ms fault r1 hot 400; 6575ms command r1 mend; 9595ms restart n6",
            10_951,
        ),
        (
            "clocks seed=6084; 2089ms link n1 n3 latency=2s; 4024ms slow n2 200ms; 5124ms crash n2; 7436ms restart n2",
            8_388,
        ),
    ] {
        assert!(has_caveat(run, ms), "{run}");
    }
}

#[test]
fn a_slowdown_or_cut_needs_evidence_for_its_error() {
    for (run, ms, fault) in [
        ("commit seed=4005; 3628ms fault s3 refuse; 5355ms slow s2 200ms", 7_200, 1),
        (
            "checkpoint seed=250; 2222ms command w1 save; 4807ms pause w1; 6260ms cut w1 c1; 7782ms resume w1",
            8_155,
            1,
        ),
    ] {
        assert_eq!(timed_step(run, ms, fault, Error).time, None, "{run}");
    }
}

#[test]
fn a_slowdown_that_only_shifts_error_replies_is_not_shown() {
    for (run, ms) in [
        (
            "prevention seed=2222; 2190ms fault r1 bug; 2190ms command r1 release; 4246ms slow c1 200ms; 5428ms crash r1",
            6_702,
        ),
        ("commit seed=4005; 3628ms fault s3 refuse; 5355ms slow s2 200ms", 7_200),
    ] {
        assert_eq!(shown_fault(run, ms), Some(0), "{run}");
        assert!(!headline(run, ms).added.contains(&"slow"), "{run}");
    }
}

#[test]
fn an_ended_fault_does_not_quote_the_error_of_a_present_one() {
    for (run, ms) in [
        ("saga seed=6717; 3483ms crash o1; 6031ms pause s4; 7946ms restart o1", 9_217),
        (
            "replication seed=4805; 3876ms crash n2; 4995ms partition n5 | n1 n2 n3 n4 c1 c2; 8088ms restart n2",
            8_320,
        ),
    ] {
        let error = timed_step(run, ms, 0, Error);
        assert_eq!(error.step.detail, error.brief, "{run}");
    }
}

#[test]
fn no_recovery_is_announced_beside_an_active_fault() {
    assert!(timed_step("bully seed=5040; 1245ms crash n1; 1390ms partition n2 | n1 n3 n4 n5; 2580ms crash n3; 3114ms heal all", 3_448, 1, Recovered).is_unclear);
}

#[test]
fn a_harmless_crash_is_set_apart_from_a_past_cause() {
    assert!(headline("clocks seed=6822; 3955ms crash n1; 4847ms partition n3 | n1 n2; 7815ms slow n3 200ms; 10073ms heal all", 11_742).added.contains(&"separate_fault"));
}

#[test]
fn a_silence_without_requests_is_not_reported_as_an_outage() {
    assert!(!headline("ecc seed=1640; 1609ms fault s1 flip 1 3; 1609ms fault s1 flip 1 5; 1609ms command c1 read 1; 4440ms crash c1; 6948ms restart c1", 7_297).added.contains(&"none_served_lately"));
}

#[test]
fn a_cut_that_has_lost_no_message_says_so() {
    assert!(!headline("checkpoint seed=250; 2222ms command w1 save; 4807ms pause w1; 6260ms cut w1 c1; 7782ms resume w1", 8_155).added.contains(&"link_cut"));
}

#[test]
fn a_fault_that_has_added_harm_is_not_called_redundant() {
    assert!(timed_step("versions seed=6978; 1298ms fault v1 program set; 1298ms fault v2 program set; 1298ms command c1 sort 4 2 7 4; 4284ms slow g1 200ms; 6623ms fault v2 program text; 6623ms fault v3 program swaps; 6623ms set pause_ms 20; 6623ms set work_ms 2", 9_457, 1, Failure).is_unclear);
}

#[test]
fn a_slow_phone_does_not_explain_the_order_on_another() {
    assert!(!headline("clocks seed=6084; 2089ms link n1 n3 latency=2s; 4024ms slow n2 200ms; 5124ms crash n2; 7436ms restart n2", 8_388).added.contains(&"slow"));
}

#[test]
fn a_fault_that_is_tolerated_alone_is_not_named_alone() {
    assert!(headline("raid seed=6082; 2487ms crash d1; 2487ms crash d2; 3788ms partition d3 | d1 d2 d4 a1 c1; 4369ms slow d3 200ms", 5_713).added.contains(&"contributing_fault"));
}

#[test]
fn the_failure_of_a_tolerated_fault_mentions_its_partner() {
    let joint = timed_step("raid seed=6082; 2487ms crash d1; 2487ms crash d2; 3788ms partition d3 | d1 d2 d4 a1 c1; 4369ms slow d3 200ms", 5_713, 0, Failure).brief;
    assert_eq!(timed_step("toggle seed=4801; 3304ms partition d1 | c1 g1 s1 s2 s3 s4; 4080ms fault g1 capacity 60%; 5541ms heal all", 7_368, 1, Failure).brief, joint);
    let redundant =
        timed_step("retry seed=6708; 1826ms slow d1 200ms; 3495ms cut c1 s1", 6_993, 1, Failure)
            .brief;
    assert_ne!(
        timed_step(
            "pbft seed=6672; 2306ms crash n1; 4062ms crash n4; 7521ms restart n1",
            9_160,
            1,
            Failure
        )
        .brief,
        redundant
    );
}

#[test]
fn a_client_may_have_noticed_its_cut_link() {
    assert!(
        timed_step("raft seed=6232; 1425ms cut n4 c1; 1912ms cut c1 n3", 5_696, 1, Detected)
            .is_unclear
    );
}

#[test]
fn a_slowdown_has_not_recovered_while_users_wait() {
    assert_eq!(timed_step("commit seed=8094; 1689ms slow s3 200ms; 4722ms fault s3 refuse; 7372ms command s3 mend", 9_032, 0, Recovered).time, None);
}

#[test]
fn the_rest_of_a_healed_partition_does_not_explain_a_silence() {
    assert!(headline("bulkhead seed=2805; 2925ms partition s1 | c1 g1 s2 s3; 5114ms heal g1 s1; 5114ms heal s1 g1; 7453ms pause c1", 8_711).added.is_empty());
}

#[test]
fn a_swamped_client_comes_before_a_tolerated_error() {
    assert_ne!(
        headline("raid seed=7512; 1315ms slow c1 200ms; 3650ms crash d1; 3650ms crash d2", 6_995)
            .id,
        "error"
    );
}

#[test]
fn symptoms_that_have_just_ended_do_not_choose_the_chain() {
    assert_eq!(
        shown_fault(
            "bully seed=3921; 2169ms partition n4 | n1 n2 n3 n5; 4483ms slow n5 200ms",
            7_317
        ),
        Some(0)
    );
}

#[test]
fn a_present_cut_is_admitted_beside_a_past_cause() {
    assert!(has_caveat(
        "commit seed=3127; 2033ms partition o1 s2 | s3; 4555ms partition o1 | s2 s3; 5739ms fault s3 refuse",
        7_529
    ));
}

#[test]
fn a_victim_who_leaves_the_count_is_no_recovery() {
    assert_eq!(timed_step("generals seed=1149; 2783ms pause n2; 4661ms fault n3 tell n2 retreat; 4967ms slow n2 200ms", 6_679, 0, Recovered).time, None);
}

#[test]
fn a_crash_does_not_inherit_a_failure_that_is_over() {
    assert_eq!(
        timed_step(
            "health seed=9119; 3973ms pause s5; 5056ms slow o1 200ms; 5428ms crash s5",
            8_892,
            2,
            Failure
        )
        .time,
        None
    );
}

#[test]
fn a_past_fault_does_not_share_a_new_failure() {
    assert_eq!(timed_step("breaker seed=1910; 2547ms fault s1 slow 30s; 4514ms crash s1; 4514ms restart s1; 6110ms slow g1 200ms", 7_135, 2, Failure).brief, "");
}

#[test]
fn the_service_of_a_disabled_feature_fails_no_request() {
    for (run, ms) in [
        ("toggle seed=2404; 2670ms crash s2; 4372ms crash s3; 5933ms pause d1", 9_803),
        ("toggle seed=4821; 1445ms crash s2; 3380ms crash d1; 4256ms restart d1", 4_542),
    ] {
        assert!(!headline(run, ms).added.contains(&"crashed"), "{run}");
    }
}

#[test]
fn a_later_fault_does_not_take_the_blame_for_poison() {
    assert_eq!(
        headline(
            "queue seed=7240; 1040ms fault q1 poison; 2785ms fault q1 poison; 3209ms crash d1",
            4_051
        )
        .id,
        "poison"
    );
}
