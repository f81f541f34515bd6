//! A fault's chain has no mark or time that belongs to another one.

use faultline::sim::faults::FaultStage;
use faultline::sim::faults::FaultStage::{Detected, Error, Failure, FalseAlarm, Masked, Recovered};
use faultline_play::chain::chain_in_order;

use crate::neighbouring_faults::shown_fault;
use crate::overlapping_faults::session_at;
use crate::sampled_moments::{faults, headline, step};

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

pub fn reached_stages(run: &str, ms: u64) -> Vec<FaultStage> {
    let session = session_at(run, ms);
    let fault = &faults(&session)[shown_fault(run, ms).unwrap()];
    let steps = chain_in_order(session.lab(), &session.scene(), Some(fault));
    steps.iter().filter(|it| it.time.is_some()).map(|it| it.step.stage).collect()
}

#[test]
fn the_chain_gives_no_verdict_that_the_run_has_not_tested() {
    for (run, ms, stage) in [
        (
            "supervisor seed=2637; 2134ms partition s1 | w1 w2 w3 o1 c1; 2881ms crash w2; 5520ms heal all",
            7_090,
            Detected,
        ),
        (
            "supervisor seed=3257; 3798ms partition s1 | w1 w2 w3 o1 c1; 5878ms crash w3; 8805ms restart w3",
            12_093,
            Detected,
        ),
        (
            "generals seed=9667; 2520ms slow n1 200ms; 3444ms partition n3 | n1 n2 n4; 4493ms heal all",
            4_724,
            FalseAlarm,
        ),
        (
            "heartbeat seed=564; 2754ms crash n1; 3696ms cut n1 m1; 3696ms cut n1 m2; 5894ms crash m1",
            10_090,
            Masked,
        ),
        (
            "detectors seed=7455; 1600ms crash m1; 4102ms link n1 m1 latency=1ms..10ms loss=20%; 4102ms link n2 m1 latency=1ms..10ms loss=20%; 4102ms link n3 m1 latency=1ms..10ms loss=20%; 4102ms link n4 m1 latency=1ms..10ms loss=20%; 6822ms restart m1",
            7_114,
            Masked,
        ),
        (
            "heartbeat seed=6001; 1876ms crash m1; 3718ms cut n1 m1; 3718ms cut n1 m2",
            7_971,
            Recovered,
        ),
    ] {
        assert!(!reached_stages(run, ms).contains(&stage), "{run}");
    }
}

#[test]
fn an_error_precedes_its_detection() {
    assert_eq!(
        reached_stages("shards seed=6626; 1634ms crash n4; 2164ms pause n8", 3_980)[1],
        Error
    );
}

#[test]
fn a_fault_that_has_harmed_no_further_request_has_no_failure() {
    for (run, ms, fault) in [
        (
            "shards seed=2663; 1531ms slow n8 200ms; 2402ms pause n3; 3899ms fault r1 poison 400; 5622ms resume n3",
            6_295,
            2,
        ),
        (
            "bulkhead seed=2541; 1582ms cut g1 s1; 1582ms cut s1 g1; 2036ms crash s2; 2187ms heal all",
            2_673,
            1,
        ),
    ] {
        assert_eq!(step(run, ms, fault, Failure).reached, None, "{run}");
    }
}

#[test]
fn a_fault_that_blocks_requests_alone_needs_no_partner() {
    let joint = step("shards seed=5996; 1401ms pause n8; 4405ms crash n5; 7302ms partition n4 | n1 n2 n3 n5 n6 n7 n8 r1", 9_699, 2, Failure).detail;
    for (run, ms, fault) in [
        (
            "bulkhead seed=6367; 3343ms crash s3; 3748ms restart s3; 6001ms partition g1 | c1 s1 s2 s3",
            8_861,
            1,
        ),
        (
            "versions seed=2065; 2062ms partition c1 | g1 v1 v2 v3; 2808ms fault v1 program set; 2808ms fault v2 program text; 2808ms fault v3 program swaps; 2808ms command c1 sort 4 2 7 4; 4578ms pause c1; 6938ms heal all",
            7_897,
            0,
        ),
    ] {
        assert_ne!(step(run, ms, fault, Failure).detail, joint, "{run}");
    }
}

#[test]
fn a_detection_is_unclear_if_the_node_was_suspected_already() {
    for (run, ms, fault) in [
        ("swim seed=2370; 2067ms partition n8 | n1 n2 n3 n4 n5 n6 n7; 2218ms crash n8", 4_572, 1),
        (
            "phi seed=6792; 1513ms partition n3 | n1 n2 m1; 3839ms heal n3 m1; 5317ms crash n3",
            6_857,
            1,
        ),
        (
            "phi seed=4852; 3010ms slow m1 200ms; 3156ms crash n2; 4240ms partition m1 | n1 n2 n3",
            7_249,
            2,
        ),
        (
            "phi seed=7411; 2776ms partition m1 | n1 n2 n3; 3676ms partition n3 | n1 n2 m1; 6206ms heal all",
            6_572,
            1,
        ),
        (
            "raid seed=4690; 2468ms crash d4; 5015ms fault d3 flip 1 3; 6638ms cut a1 d4; 8036ms restart d4",
            8_970,
            2,
        ),
    ] {
        let session = session_at(run, ms);
        let steps = chain_in_order(session.lab(), &session.scene(), Some(&faults(&session)[fault]));
        assert!(steps.iter().any(|it| it.step.stage == Detected && it.is_unclear), "{run}");
    }
}

#[test]
fn a_tolerated_fault_does_not_share_a_failure_that_it_made_no_worse() {
    for (run, ms, fault) in [
        (
            "raid seed=3211; 1318ms crash d1; 1318ms crash d2; 1755ms partition c1 | d1 d2 d3 d4 a1; 2683ms heal all",
            3_367,
            0,
        ),
        (
            "bully seed=2656; 3123ms crash n5; 4260ms pause n4; 5954ms cut n1 n3; 6168ms restart n5",
            6_393,
            2,
        ),
        (
            "progression seed=6024; 1938ms fault s1 memory-leak; 2270ms fault s1 memory-leak; 2270ms fault s1 race-condition; 2270ms fault s1 deadlock; 2270ms fault s1 buffer-overflow; 2270ms fault s1 overheating; 2270ms fault s1 bad-sector; 2270ms fault s1 bit-flip; 2270ms fault s1 packet-corruption; 2270ms fault s1 bad-config; 2270ms fault s1 bad-deployment; 2270ms fault s1 wrong-command; 2270ms fault s1 design-flaw; 3873ms set rate 40",
            7_073,
            0,
        ),
    ] {
        assert_eq!(step(run, ms, fault, Failure).reached, None, "{run}");
    }
}

#[test]
fn a_random_burst_is_not_blamed_on_a_healed_cut() {
    assert_eq!(shown_fault("shed seed=1194; 3803ms cut c1 s1; 4848ms heal all", 6_902), Some(0));
}

#[test]
fn a_caption_that_qualifies_its_step_outlasts_the_times() {
    for (run, ms, fault) in [
        ("health seed=9948; 3613ms cut s2 s4; 4400ms slow s2 200ms", 8_703, 1),
        (
            "toggle seed=6390; 2001ms fault g1 capacity 60%; 4744ms command g1 mend; 6945ms crash s1; 7196ms restart s1",
            8_623,
            0,
        ),
    ] {
        let session = session_at(run, ms);
        let steps = chain_in_order(session.lab(), &session.scene(), Some(&faults(&session)[fault]));
        for width in [850.0, 900.0, 950.0] {
            assert_ne!(faultline_draw::chain::fit_captions(&steps, width)[4], "", "{width}: {run}");
        }
    }
}

#[test]
fn a_fault_that_would_fail_later_alone_needs_no_partner() {
    let joint = step("shards seed=5996; 1401ms pause n8; 4405ms crash n5; 7302ms partition n4 | n1 n2 n3 n5 n6 n7 n8 r1", 9_699, 2, Failure).detail;
    for (run, ms) in [
        ("pbft seed=8280; 3088ms slow c1 200ms; 5743ms pause n1", 9_160),
        ("shards seed=4065; 2521ms crash n8; 4547ms fault r1 hot 400", 8_010),
        ("generals seed=5514; 1609ms crash n1; 3943ms restart n1; 4291ms pause n2", 5_840),
        (
            "workbench seed=3614; 3297ms crash n5; 4363ms cut n3 n2; 7074ms restart n5; 8578ms heal all",
            9_408,
        ),
    ] {
        assert!(
            !step(run, ms, shown_fault(run, ms).unwrap(), Failure).detail.contains(&joint),
            "{run}"
        );
    }
}

#[test]
fn a_mark_that_another_fault_has_produced_is_left_out() {
    for (run, ms, stage) in [
        ("breaker seed=2429; 3954ms fault s1 failing 80%; 6264ms slow g1 200ms", 9_246, Detected),
        (
            "bulkhead seed=447; 2148ms crash g1; 3430ms slow s2 200ms; 4596ms restart g1",
            7_469,
            Detected,
        ),
        ("workbench seed=239; 2589ms pause n1; 2858ms cut n5 n1", 6_432, Masked),
    ] {
        assert!(!reached_stages(run, ms).contains(&stage), "{run}");
    }
}

#[test]
fn a_detection_that_the_ledger_noticed_late_has_no_time() {
    assert_eq!(
        step(
            "retry seed=4730; 2283ms pause s1; 5044ms resume s1; 6669ms fault d1 failing 100%",
            10_223,
            1,
            Detected
        )
        .detail,
        ""
    );
}

#[test]
fn one_clients_answer_does_not_end_the_outage_of_another() {
    let scene = session_at(
        "pbft seed=6920; 2121ms slow c2 200ms; 3351ms pause c2; 6007ms crash n3; 8557ms resume c2",
        9_696,
    )
    .scene();
    let outages = faultline_draw::timeline::silent_outages(&scene);
    assert!(outages.iter().any(|it| (it.0.0..it.1.0).contains(&8_500_000)), "{outages:?}");
}

#[test]
fn a_fault_that_came_after_the_harm_does_not_inherit_it() {
    for (run, ms, stage) in [
        (
            "commit seed=8953; 2102ms partition o1 s2 | s3; 3420ms partition o1 | s2 s3; 4159ms crash o1",
            5_014,
            Failure,
        ),
        ("system seed=863; 3462ms crash people; 4394ms crash lb", 8_482, Failure),
        (
            "saga seed=4831; 3825ms cut o1 s1; 4341ms fault s2 refuse; 4341ms fault s3 refuse-undo; 5520ms heal all",
            6_174,
            Error,
        ),
    ] {
        assert_eq!(step(run, ms, 1, stage).reached, None, "{run}");
    }
}

#[test]
fn an_error_that_comes_later_alone_is_not_immediate() {
    for (run, ms) in [
        (
            "queue seed=8333; 2103ms partition w2 | s1 q1 w1 d1; 3663ms fault q1 poison; 4667ms crash w2; 6429ms heal all; 6429ms restart w2",
            7_609,
        ),
        (
            "retry seed=1472; 1561ms pause d1; 4183ms crash d1; 4406ms cut c1 d1; 5194ms restart d1",
            5_892,
        ),
    ] {
        assert_eq!(step(run, ms, 1, Error).detail, "", "{run}");
    }
}

#[test]
fn a_fault_is_not_enough_if_fewer_would_fail_without_another() {
    assert_eq!(
        step(
            "commit seed=9866; 1506ms slow o1 200ms; 3830ms crash s2; 4542ms cut o1 s3",
            8_353,
            1,
            Failure
        )
        .detail,
        ""
    );
}

#[test]
fn no_recovery_is_announced_while_users_wait_after_a_repair() {
    for (run, ms, fault) in [
        (
            "shards seed=2579; 1457ms crash n4; 3895ms partition n2 | n1 n3 n4 n5 n6 n7 n8 r1; 5026ms restart n4",
            6_127,
            0,
        ),
        ("pbft seed=9631; 3944ms pause n3; 4422ms crash n4; 6551ms restart n4", 7_333, 1),
    ] {
        let step = step(run, ms, fault, Recovered);
        assert_eq!((step.reached, &*step.detail), (None, ""), "{run}");
    }
}

#[test]
fn a_failure_has_no_caption_that_another_input_could_make_untrue() {
    for (run, ms, fault) in [
        (
            "retry seed=2367; 3413ms crash s1; 4940ms crash c1; 5931ms restart s1; 5931ms restart c1",
            7_572,
            0,
        ),
        (
            "progression seed=1881; 1155ms pause c1; 2252ms fault s1 memory-leak; 2252ms fault s1 race-condition; 2252ms fault s1 deadlock; 2252ms fault s1 buffer-overflow; 2252ms fault s1 overheating; 2252ms fault s1 bad-sector; 2252ms fault s1 bit-flip; 2252ms fault s1 packet-corruption; 2252ms fault s1 bad-config; 2252ms fault s1 bad-deployment; 2252ms fault s1 wrong-command; 2252ms fault s1 design-flaw; 3120ms set rate 40; 6041ms resume c1",
            6_283,
            1,
        ),
    ] {
        assert_eq!(step(run, ms, fault, Failure).detail, "", "{run}");
    }
}

#[test]
fn good_answers_end_the_outage_of_a_single_client() {
    let outages = faultline_draw::timeline::silent_outages(&session_at("ecc seed=8773; 2792ms fault s1 flip 1 1; 2792ms fault s1 flip 1 3; 2792ms fault s1 flip 1 5; 2792ms command c1 read 1; 3485ms crash s1; 5745ms restart s1", 8_640).scene());
    assert!(!outages.iter().any(|it| (it.0.0..it.1.0).contains(&7_500_000)), "{outages:?}");
}
