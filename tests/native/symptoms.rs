//! The page points at the faults that replays hold responsible for what is on screen.

use faultline::sim::Time;
use faultline::sim::faults::FaultStage::{Detected, Error, Failure, Introduced, Recovered};
use faultline_play::chain::{BlameReview, chain_in_order};
use faultline_play::press::Presses;

use crate::neighbouring_faults::shown_fault;
use crate::overlapping_faults::session_at;
use crate::sampled_moments::{count, faults, headline, step};

#[test]
fn the_chain_shows_the_fault_behind_the_worst_symptom() {
    let cases = [
        (
            "conflicts seed=774; 2433ms partition n1 c1 | n2 c2; 4593ms slow n2 200ms; 8889ms heal all",
            10_150,
            0,
        ),
        (
            "queue seed=240; 3536ms pause s1; 6009ms crash s1; 6390ms partition w1 | s1 q1 w2 d1",
            9_420,
            1,
        ),
        ("shards seed=6747; 3126ms crash n4; 4349ms slow n8 200ms", 6_765, 1),
        (
            "commit seed=5683; 2432ms cut s3 o1; 3557ms heal all; 4350ms fault o1 crash-after-votes",
            6_096,
            0,
        ),
        (
            "versions seed=7477; 3636ms pause v2; 5763ms set method 1; 5763ms command c1 sort 4 2 7 4; 7976ms partition g1 | c1 v1 v2 v3",
            9_870,
            1,
        ),
        ("conflicts seed=338; 2590ms slow c2 200ms; 4550ms cut n1 c1", 7_712, 1),
        ("raft seed=7630; 2296ms crash n4; 3095ms crash n1", 4_881, 0),
        ("bulkhead seed=6872; 3131ms slow s2 200ms; 4636ms slow c1 200ms", 6_154, 0),
        ("shards seed=959; 2486ms pause n5; 4036ms cut n8 n5; 5998ms pause n4", 6_402, 2),
    ];
    assert_eq!(cases.map(|(run, ms, _)| shown_fault(run, ms)), cases.map(|it| Some(it.2)));
}

#[test]
fn the_headline_leaves_out_a_fault_that_changes_no_symptom() {
    let cases = [
        (
            "pbft seed=5016; 2530ms cut n3 c1; 3247ms pause c2; 5537ms fault n1 equivocate",
            6_404,
            "link_cut",
        ),
        ("raft seed=6441; 2687ms pause n3; 4662ms pause n4; 5696ms crash c2", 6_965, "paused"),
        (
            "prevention seed=1258; 1147ms crash r1; 3548ms partition s1 | c1 g1 s2 r1; 6548ms slow s1 200ms",
            8_926,
            "crashed",
        ),
        ("pbft seed=5609; 2634ms crash n4; 3793ms slow c1 200ms", 6_550, "crashed"),
    ];
    assert_eq!(cases.map(|(run, ms, id)| headline(run, ms).added.contains(&id)), [false; 4]);
}

#[test]
fn a_cause_that_only_the_chain_names_is_listed() {
    let (run, ms) =
        ("health seed=1843; 2250ms cut c1 o1; 3384ms slow s1 200ms; 3941ms crash s1", 4_332);
    let (headline, cause) = (headline(run, ms), faults(&session_at(run, ms)).remove(1));
    assert!((headline.sentence.text + &headline.other_faults).contains(&cause.label));
}

#[test]
fn rewinding_gives_the_same_review_as_opening_the_moment() {
    let (run, end) = ("bulkhead seed=6872; 3131ms slow s2 200ms; 4636ms slow c1 200ms", 6_154);
    let (mut session, mut review) = (session_at(run, end), BlameReview::default());
    for ms in [20_000, end, 4_700, 12_000, 5_000] {
        session.seek_time(Time(ms * 1_000));
        let kept = review.faults(&session, &session.scene(), &Presses::of(&session));
        assert_eq!(kept, faults(&session), "at {ms} ms");
    }
}

#[test]
fn a_slowdown_is_not_overcome_while_its_node_is_far_behind() {
    for (run, ms) in [
        ("phi seed=4922; 3169ms slow m1 200ms; 4845ms cut m1 n1", 7_881),
        ("phi seed=9841; 3909ms pause m1; 5203ms slow m1 200ms; 6199ms resume m1", 8_130),
    ] {
        let shown = faults(&session_at(run, ms));
        let slow = shown.iter().position(|it| it.record.what.starts_with("slow m1")).unwrap();
        assert_eq!(step(run, ms, slow, Recovered).reached, None, "{run}");
    }
}

#[test]
fn a_pause_is_not_detected_by_another_node_s_vote() {
    assert_eq!(
        step("commit seed=3772; 2851ms fault s3 refuse; 3332ms pause s2", 6_368, 1, Detected)
            .reached,
        None
    );
}

#[test]
fn a_failure_is_not_denied_while_no_request_could_show_it() {
    assert_eq!(
        step(
            "queue seed=240; 3536ms pause s1; 6009ms crash s1; 6390ms partition w1 | s1 q1 w2 d1",
            9_420,
            1,
            Failure
        )
        .detail,
        ""
    );
}

#[test]
fn a_healed_cut_without_a_verdict_is_marked_as_ended() {
    let fault = step(
        "replication seed=1222; 3034ms cut n2 c1; 3381ms set read_quorum 3; 5052ms partition n2 | n1 n3 n4 n5 c1 c2; 6300ms heal all",
        7_140,
        1,
        Introduced,
    );
    assert_ne!(fault.detail, fault.note);
}

#[test]
fn an_error_that_follows_the_repair_is_not_quoted_as_the_cut_s_own() {
    let (run, ms) = (
        "raft seed=348; 3434ms pause c1; 3796ms resume c1; 6643ms partition n2 | n1 n3 n4 n5 c1 c2; 8804ms heal all",
        9_327,
    );
    let error = step(run, ms, shown_fault(run, ms).unwrap(), Error);
    assert!(!error.detail.contains(&error.note));
}

#[test]
fn all_open_requests_count_once_some_are_waiting() {
    assert_eq!(
        [
            count(
                "redundancy seed=8483; 1970ms pause s3; 2792ms resume s3; 3738ms pause s3",
                7_658
            )
            .waiting,
            count("queue seed=787; 3712ms pause w2; 6197ms slow w1 200ms", 8_511).waiting
        ],
        [168, 2]
    );
}

#[test]
fn a_slow_node_s_silence_is_not_credited_to_its_earlier_fault() {
    assert!(step("supervisor seed=6386; 1791ms fault w2 exit; 3335ms slow w2 200ms; 5817ms command s1 reset", 9_837, 1, Detected).reached.is_some());
}

#[test]
fn an_election_after_a_restart_does_not_undo_an_old_recovery() {
    assert!(
        step(
            "bully seed=8512; 2714ms crash n5; 3639ms crash n2; 5877ms restart n2",
            6_171,
            0,
            Recovered
        )
        .reached
        .is_some()
    );
}

#[test]
fn a_rare_request_leaves_the_count_after_one_second() {
    assert_eq!(
        count("queue seed=8917; 2714ms fault q1 poison; 5792ms crash w2; 7305ms restart w2", 9_535)
            .served,
        1
    );
}

#[test]
fn a_lost_message_does_not_wait_for_a_slow_receiver() {
    let scene = session_at("raft seed=3079; 1087ms partition n3 | n1 n2 n4 n5 c1 c2; 3103ms slow n4 200ms; 4908ms pause n3", 8_509).scene();
    assert!(scene.messages.iter().all(|it| it.message.from.to_string() != "n3"));
}

#[test]
fn a_higher_load_is_not_the_cause_of_a_crashed_service_s_failures() {
    let (run, ms) =
        ("shed seed=4273; 3399ms set rate 200; 5670ms set policy 0; 7215ms crash s1", 10_174);
    let shown = faults(&session_at(run, ms)).remove(shown_fault(run, ms).unwrap());
    assert_eq!(shown.record.what, "crash s1");
}

#[test]
fn a_fault_that_has_only_postponed_the_trouble_is_not_shown() {
    let cases = [
        (
            "saga seed=380; 1807ms crash o1; 3494ms restart o1; 5418ms fault s3 refuse; 5418ms fault s2 refuse-undo",
            7_841,
            1,
        ),
        (
            "breaker seed=4773; 2168ms fault s1 failing 80%; 3709ms pause c1; 5709ms crash s1; 5709ms restart s1; 6586ms resume c1",
            7_898,
            0,
        ),
    ];
    assert_eq!(cases.map(|(run, ms, _)| shown_fault(run, ms)), cases.map(|it| Some(it.2)));
}

#[test]
fn a_weakness_of_the_setup_gives_way_to_the_latest_outage() {
    assert_eq!(shown_fault("shed seed=593; 1894ms cut s1 c1; 3057ms heal all", 5_348), Some(1));
}

#[test]
fn a_node_that_has_crashed_by_itself_is_named() {
    let shown = headline(
        "shards seed=6495; 1593ms slow n4 200ms; 4266ms pause n3; 4889ms fault r1 hot 400",
        8_749,
    );
    assert!((shown.sentence.text + &shown.other_faults).contains("n8"));
}

#[test]
fn the_chain_s_fault_is_named_if_the_headline_names_another() {
    let is_named = [
        ("queue seed=6758; 3405ms crash w1; 6493ms crash d1; 8597ms restart d1", 9_026),
        (
            "checkpoint seed=9829; 3860ms crash w1; 4226ms restart w1; 4881ms partition w1 | c1",
            7_889,
        ),
        ("bulkhead seed=5241; 1625ms slow g1 200ms; 4445ms crash c1", 7_663),
    ]
    .map(|(run, ms)| {
        let shown = faults(&session_at(run, ms)).remove(shown_fault(run, ms).unwrap());
        let headline = headline(run, ms);
        (headline.sentence.text + &headline.other_faults).contains(&shown.label)
    });
    assert_eq!(is_named, [true; 3]);
}

#[test]
fn error_replies_precede_their_detection() {
    let session = session_at(
        "retry seed=5138; 3143ms fault d1 failing 100%; 5151ms crash s1; 7774ms restart s1",
        9_398,
    );
    let fault = faults(&session).into_iter().find(|it| it.record.what.contains("failing"));
    let steps = chain_in_order(session.lab(), &session.scene(), fault.as_ref());
    assert_eq!(steps[1].step.stage, Error);
}

#[test]
fn a_recovery_after_two_separate_outages_has_no_time() {
    assert!(
        !step(
            "bully seed=6834; 3355ms crash n5; 4244ms crash n4; 5110ms restart n5",
            8_845,
            1,
            Recovered
        )
        .detail
        .contains("876")
    );
}

#[test]
fn one_timeout_detects_each_node_that_it_waited_for() {
    assert!(step("versions seed=8733; 2151ms fault v1 program set; 2151ms fault v2 program set; 2151ms command c1 sort 4 2 7 4; 2890ms crash v2; 5447ms partition v1 | c1 g1 v2 v3", 9_091, 2, Detected).reached.is_some());
}

#[test]
fn an_error_that_begins_at_a_deadline_does_not_wait_for_the_next_event() {
    let crash = session_at("paxos seed=3536; 3390ms crash a2; 3390ms wipe a2; 3390ms restart a2; 6383ms pause a2; 8052ms crash p2; 9897ms resume a2", 10_799).scene().faults.into_iter().find(|it| it.what == "crash p2");
    assert_eq!(crash.unwrap().reached(Error).unwrap().time.0 / 1_000, 9_500);
}

#[test]
fn lasting_damage_is_the_failure_of_the_fault_that_caused_it() {
    let (run, ms) = (
        "conflicts seed=8355; 3103ms cut n1 n2; 3947ms cut n1 c1; 5112ms command c1 remove eggs; 7328ms heal all",
        8_755,
    );
    assert_eq!(shown_fault(run, ms), Some(0));
    assert!(step(run, ms, 0, Failure).reached.is_some());
}

#[test]
fn a_handover_after_a_return_leaves_the_first_recovery() {
    assert!(
        step(
            "bully seed=9302; 2962ms crash n5; 4221ms slow n5 200ms; 6166ms restart n5",
            6_756,
            0,
            Recovered
        )
        .reached
        .is_some()
    );
}

#[test]
fn a_partition_that_another_has_regrouped_is_marked_as_ended() {
    let fault = step(
        "paxos seed=6162; 2593ms crash a2; 2593ms wipe a2; 2593ms restart a2; 3886ms partition p2 | p1 a1 a2 a3; 6322ms partition a2 | p1 p2 a1 a3",
        9_637,
        1,
        Introduced,
    );
    assert_ne!(fault.detail, fault.note);
}

#[test]
fn a_weakness_of_the_setup_is_listed_because_the_chain_counts_it() {
    let (run, ms) = ("shed seed=6429; 1517ms partition c1 | s1; 3042ms pause c1", 5_762);
    assert!(headline(run, ms).other_faults.contains(&faults(&session_at(run, ms))[0].label));
}

#[test]
fn a_client_that_has_not_asked_since_its_cut_is_counted_with_a_reservation() {
    assert!(
        count(
            "conflicts seed=5589; 1709ms command c1 remove eggs; 3902ms crash n1; 6319ms cut n2 c2",
            9_760
        )
        .period
        .is_some()
    );
}

#[test]
fn a_measured_cause_is_listed_even_if_the_lab_claims_to_explain_its_node() {
    assert_ne!(headline("supervisor seed=1711; 1718ms partition s1 | w1 w2 w3 o1 c1; 4386ms slow w2 200ms; 7423ms crash w1", 10_363).other_faults, "");
}

#[test]
fn a_failure_without_a_time_keeps_the_place_that_it_has_alone() {
    let (run, ms) = (
        "bulkhead seed=3208; 1528ms crash s3; 2475ms restart s3; 3573ms cut g1 s1; 3573ms cut s1 g1; 6414ms heal all",
        6_957,
    );
    let session = session_at(run, ms);
    let fault = faults(&session).remove(shown_fault(run, ms).unwrap());
    let steps = chain_in_order(session.lab(), &session.scene(), Some(&fault));
    assert_eq!([steps[2].step.stage, steps[3].step.stage], [Detected, Failure]);
}

#[test]
fn a_lasting_error_is_not_denied_while_a_node_is_cut_off() {
    let (run, ms) = (
        "raft seed=6169; 1016ms partition n3 | n1 n2 n4 n5 c1 c2; 3053ms partition n5 | n1 n2 n3 n4 c1 c2",
        4_882,
    );
    assert_eq!(step(run, ms, shown_fault(run, ms).unwrap(), Error).detail, "");
}
