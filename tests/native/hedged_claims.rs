//! Counts and captions claim no more than the run has shown.

use faultline::sim::faults::FaultStage::{self, Detected, Error, Failure, FalseAlarm, Recovered};
use faultline_play::chain::{TimedStep, chain_in_order};

use crate::overlapping_faults::session_at;
use crate::sampled_moments::{count, faults, headline, step};
use crate::separate_stages::reached_stages;

pub fn timed_step(run: &str, ms: u64, fault: usize, stage: FaultStage) -> TimedStep {
    let session = session_at(run, ms);
    let steps = chain_in_order(session.lab(), &session.scene(), Some(&faults(&session)[fault]));
    steps.into_iter().find(|it| it.step.stage == stage).unwrap()
}

fn numbers(text: &str) -> Vec<u32> {
    text.split([' ', ',']).filter_map(|it| it.parse().ok()).collect()
}

#[test]
fn a_request_from_before_the_latest_fault_confirms_nothing() {
    for (run, ms) in [
        ("pbft seed=855; 1876ms cut n2 c2; 2898ms crash n4; 5732ms cut n1 c2", 8_015),
        ("raft seed=2846; 3061ms slow n5 200ms; 5950ms crash n1; 8917ms crash n3", 9_719),
        ("versions seed=4583; 1039ms slow v3 200ms; 3725ms crash v1; 4012ms restart v1", 4_269),
    ] {
        assert!(count(run, ms).predates_fault, "{run}");
    }
}

#[test]
fn users_who_have_not_asked_are_not_counted_as_failing() {
    assert_eq!(
        numbers(&count("progression seed=4280; 1210ms slow c1 200ms; 1774ms pause w1", 2_569).text),
        [3]
    );
    for (run, ms) in [
        ("progression seed=6675; 1206ms slow w1 200ms; 2388ms pause c1; 5161ms resume c1", 6_845),
        ("raid seed=7612; 3362ms slow c1 200ms; 6078ms cut d1 d4", 10_131),
    ] {
        assert!(count(run, ms).silence.is_some(), "{run}");
    }
}

#[test]
fn a_client_that_would_be_served_is_not_forecast_to_fail() {
    assert_eq!(count("conflicts seed=4472; 1556ms partition c2 | n1 n2 c1; 2606ms crash c2; 4932ms partition c1 | n1 n2 c2; 7206ms restart c2; 7206ms heal all", 8_331).period, None);
}

#[test]
fn a_detection_that_occurs_alone_is_not_denied() {
    let detection = timed_step(
        "retry seed=3389; 2077ms slow c1 200ms; 4800ms fault d1 failing 100%; 6683ms crash d1; 6683ms restart d1",
        10_317,
        1,
        Detected,
    );
    assert!(detection.is_unclear || detection.time.is_some());
}

#[test]
fn a_detection_that_the_ledger_noticed_late_keeps_its_place() {
    assert_eq!(
        reached_stages(
            "retry seed=1028; 1244ms partition c1 | s1 d1; 4334ms heal all; 6777ms fault d1 failing 100%",
            10_235
        )[1..],
        [Error, Detected, Failure]
    );
}

#[test]
fn a_lull_beside_a_present_fault_announces_no_recovery() {
    assert_eq!(
        step(
            "swim seed=2372; 2411ms crash n3; 2654ms slow n3 200ms; 3795ms restart n3",
            4_670,
            1,
            Recovered
        )
        .detail,
        ""
    );
}

#[test]
fn a_step_that_a_time_alone_would_misrepresent_is_qualified() {
    for (run, ms, fault, stage) in [
        (
            "system seed=2476; 2138ms partition web2 | people lb web1 web3 items db; 3543ms pause web2",
            6_184,
            0,
            Detected,
        ),
        (
            "system seed=2476; 2138ms partition web2 | people lb web1 web3 items db; 3543ms pause web2",
            6_184,
            0,
            Failure,
        ),
        (
            "toggle seed=9569; 3022ms pause d1; 4017ms fault g1 capacity 60%; 6580ms resume d1",
            8_392,
            1,
            Failure,
        ),
    ] {
        assert!(timed_step(run, ms, fault, stage).is_qualified, "{run}: {stage:?}");
    }
}

#[test]
fn a_failure_that_needed_a_later_fault_has_no_time() {
    assert!(!step("progression seed=3852; 3579ms slow s1 200ms; 6606ms fault s1 memory-leak; 6606ms fault s1 race-condition; 6606ms fault s1 deadlock; 6606ms fault s1 buffer-overflow; 6606ms fault s1 overheating; 6606ms fault s1 bad-sector; 6606ms fault s1 bit-flip; 6606ms fault s1 packet-corruption; 6606ms fault s1 bad-config; 6606ms fault s1 bad-deployment; 6606ms fault s1 wrong-command; 6606ms fault s1 design-flaw", 8_863, 0, Failure).detail.contains(char::is_numeric));
}

#[test]
fn a_new_fault_is_not_put_beside_an_older_silence() {
    assert!(!headline("ecc seed=9086; 2181ms cut c1 s1; 3086ms partition c1 | s1; 3400ms fault s1 flip 1 1; 3400ms fault s1 flip 1 3; 3400ms fault s1 flip 1 5; 3400ms command c1 read 1; 3510ms heal all", 4_013).added.contains(&"none_served_lately"));
}

#[test]
fn the_list_has_each_fault_that_the_chain_counts() {
    for (run, ms) in [
        (
            "paxos seed=9878; 3712ms slow a1 200ms; 3968ms crash a2; 3968ms wipe a2; 3968ms restart a2; 4172ms crash a2",
            7_087,
        ),
        (
            "breaker seed=886; 2814ms fault s1 failing 80%; 3165ms pause c1; 4445ms crash s1; 4445ms restart s1",
            7_025,
        ),
        (
            "replication seed=3792; 2049ms crash n3; 4110ms set read_quorum 3; 5141ms partition n3 | n1 n2 n4 n5 c1 c2; 6096ms heal all",
            6_742,
        ),
        (
            "heartbeat seed=8046; 1988ms crash n2; 3870ms cut n1 m1; 3870ms cut n1 m2; 4420ms partition m2 | n1 n2 n3 m1 s1 r1",
            7_689,
        ),
    ] {
        let list = headline(run, ms).other_faults;
        for fault in faults(&session_at(run, ms)) {
            assert!(list.contains(&format!("“{}”", fault.label)), "{list}");
        }
    }
}

#[test]
fn a_failure_that_another_fault_shares_says_so() {
    let captions = [("system seed=8469; 3406ms fault db slow 200ms; 3979ms partition web1 | people lb web2 web3 items db; 4323ms pause people", 7_351, 0), ("versions seed=7687; 2583ms cut v3 g1; 5326ms fault v1 program set; 5326ms fault v2 program text; 5326ms fault v3 program swaps; 5326ms command c1 sort 4 2 7 4; 6614ms partition v2 | c1 g1 v1 v3", 9_382, 1), ("retry seed=6708; 1826ms slow d1 200ms; 3495ms cut c1 s1", 6_993, 1)].map(|(run, ms, fault)| step(run, ms, fault, Failure).detail);
    let [shared, also_shared, redundant] = &captions;
    assert!(captions.iter().all(|it| !it.is_empty()), "{captions:?}");
    assert!(shared == also_shared && shared != redundant, "{captions:?}");
}

#[test]
fn an_untimed_failure_does_not_overtake_its_detection() {
    assert_eq!(
        reached_stages(
            "request seed=5753; 3043ms crash c1; 4559ms cut s1 c1; 7005ms restart c1",
            8_561
        )[1..],
        [Error, Detected, Failure]
    );
}

#[test]
fn a_recovery_that_occurs_alone_is_not_denied_while_all_are_served() {
    assert!(
        timed_step(
            "heartbeat seed=3552; 1453ms slow m2 200ms; 2647ms cut n1 m1; 2647ms cut n1 m2",
            5_090,
            1,
            Recovered
        )
        .is_unclear
    );
}

#[test]
fn a_false_alarm_that_may_not_be_the_first_is_left_out() {
    assert!(!reached_stages("phi seed=7576; 3567ms partition n2 | n1 n3 m1; 6483ms heal n2 m1; 7283ms slow m1 200ms", 9_550).contains(&FalseAlarm));
}

#[test]
fn a_masked_fault_has_no_unclear_error() {
    assert!(
        !timed_step("bully seed=3981; 1817ms cut n1 n2; 4367ms pause n4", 8_151, 1, Error)
            .is_unclear
    );
}

#[test]
fn a_count_that_rests_on_one_late_answer_says_so() {
    let run = "pbft seed=1; 2167ms fault n1 equivocate; 4783ms fault n2 equivocate; 6640ms crash n1; 8866ms restart n1";
    let late =
        count("request seed=4596; 1268ms pause s1; 1667ms crash s1; 4426ms restart s1", 4_688)
            .period;
    assert!(late.is_some());
    assert_eq!(count(run, 11_262).period, late);
}

#[test]
fn a_stage_that_a_later_stop_has_hidden_is_left_open() {
    assert!(
        timed_step(
            "redundancy seed=6540; 2346ms pause s1; 3248ms crash c1; 4962ms restart c1",
            7_528,
            0,
            Failure
        )
        .is_unclear
    );
    assert_eq!(step("workbench seed=2707; 2043ms partition n2 | n1 n3 n4 n5; 4969ms crash n5; 6246ms pause n2", 8_915, 0, Recovered).reached, None);
}

#[test]
fn a_node_that_is_still_down_with_its_error_has_no_unclear_recovery() {
    assert!(
        !timed_step("checkpoint seed=6465; 3711ms crash w1; 4019ms crash c1", 7_116, 0, Recovered)
            .is_unclear
    );
}

#[test]
fn a_weakness_that_has_ended_is_listed_like_an_ended_fault() {
    let heading = |(run, ms)| {
        let list = headline(run, ms).other_faults;
        list.rsplit(". ").next().unwrap().split(':').next().unwrap().to_string()
    };
    assert_eq!(
        heading(("replication seed=5796; 3750ms crash n5; 4146ms set read_quorum 3", 5_220)),
        heading((
            "system seed=4020; 2331ms crash web3; 5112ms cut web1 web2; 7215ms restart web3",
            11_077
        ))
    );
}

#[test]
fn a_step_that_depends_on_a_designs_goal_is_qualified() {
    assert!(
        timed_step(
            "system seed=4020; 2331ms crash web3; 5112ms cut web1 web2; 7215ms restart web3",
            11_077,
            0,
            Recovered
        )
        .is_qualified
    );
    assert!(
        timed_step(
            "system seed=472; 3294ms fault db slow 200ms; 3738ms crash people",
            6_191,
            1,
            Failure
        )
        .is_qualified
    );
}

#[test]
fn a_recovery_that_a_present_crash_does_not_have_alone_is_left_open() {
    assert_eq!(
        step("generals seed=5249; 3152ms crash n2; 6634ms crash n1", 10_450, 0, Recovered).reached,
        None
    );
}
