//! With several faults, the ledger, the chain and the headline point at the one that matters.

use faultline::play::Session;
use faultline::sim::Time;
use faultline::sim::faults::FaultStage;
use faultline_play::chain::{BlameReview, chain_in_order, most_relevant_fault, shown_faults};
use faultline_play::headline::{CheckedHeadline, ServedCount};
use faultline_play::press::Presses;

pub fn session_at(run: &str, ms: u64) -> Session {
    let script = format!("lab {}", run.replace("; ", "\n")).parse().unwrap();
    let mut session = Session::play_script(&script).unwrap();
    session.seek_time(Time(ms * 1_000));
    session
}

#[test]
fn a_timeout_of_a_call_that_was_already_hanging_does_not_detect_a_later_cut() {
    let run = "breaker seed=8979; 1345ms fault s1 slow 30s; 2395ms partition g1 | c1 s1";
    let faults = session_at(run, 2_800).scene().faults;
    assert_eq!([0, 1].map(|it| faults[it].has(FaultStage::Detected)), [true, false]);
}

#[test]
fn a_slow_monitor_is_blamed_for_its_own_false_alarms() {
    let faults = session_at("phi seed=6493; 2855ms slow m1 200ms", 3_500).scene().faults;
    assert_eq!(faults.len(), 1);
    assert!(faults[0].has(FaultStage::FalseAlarm));
}

#[test]
fn the_chain_prefers_the_earlier_cause_to_a_later_fault() {
    let shown = [
        ("generals seed=4110; 1864ms fault n4 tell n2 retreat; 2866ms cut n1 n3; 4363ms crash n3", 5_391),
        ("saga seed=8579; 1647ms fault s3 refuse; 2631ms pause s3; 3917ms crash s4", 4_998),
        ("workbench seed=5449; 1728ms pause n2; 4186ms crash n5; 4767ms crash n4", 8_076),
    ]
    .map(shown_fault);
    assert_eq!(shown, [Some(1); 3]);
}

#[test]
fn the_headline_names_a_crash_that_began_the_failure_and_has_just_ended() {
    for (run, ms) in [
        (
            "pbft seed=8823; 2112ms fault n3 wrong-digest; 4098ms crash n4; 4433ms slow n1 200ms; 7831ms restart n4",
            10_043,
        ),
        (
            "toggle seed=5467; 1038ms fault g1 capacity 60%; 1995ms crash d1; 3693ms slow d1 200ms; 5031ms restart d1",
            5_669,
        ),
    ] {
        let session = session_at(run, ms);
        let headline = CheckedHeadline::of(session.lab(), session.run(), &session.scene());
        assert!(headline.added.contains(&"ended_fault"), "{headline:?}");
    }
}

#[test]
fn the_headline_names_what_blocks_users_now() {
    let added = [
        ("redundancy seed=6418; 2411ms pause s3; 4671ms pause b1; 5711ms resume s3", 6_578),
        ("toggle seed=2231; 1096ms partition s2 | c1 g1 s1 s3 s4 d1; 2963ms slow c1 200ms; 3356ms heal all; 5142ms crash c1; 6939ms slow c1 0s", 8_621),
    ]
    .map(|(run, ms)| {
        let session = session_at(run, ms);
        CheckedHeadline::of(session.lab(), session.run(), &session.scene()).added
    });
    assert_eq!(added, [["paused"], ["crashed"]]);
}

#[test]
fn the_chain_of_a_built_in_python_program_does_not_show_a_bystander() {
    let shown = [
        ("workbench seed=2757; 2883ms crash n1; 4594ms partition n4 | n1 n2 n3 n5; 4972ms crash n3", 5_719),
        ("workbench seed=4674; 2209ms partition n1 | n2 n3 n4 n5; 2877ms crash n2; 4533ms heal all; 4645ms partition n3 | n1 n2 n4 n5", 6_757),
        ("workbench seed=1521; 2823ms slow n3 200ms; 4671ms partition n2 | n1 n3 n4 n5; 5226ms pause n4", 6_042),
    ]
    .map(shown_fault);
    assert_eq!(shown, [Some(1), Some(2), Some(1)]);
}

#[test]
fn the_chain_shows_the_fault_without_which_users_would_be_served_now() {
    let cases = [
        (
            "heartbeat seed=679; 2642ms crash m1; 3217ms slow n3 200ms; 3831ms partition s1 | n1 n2 n3 m1 m2 r1",
            4_897,
        ),
        (
            "replication seed=8634; 1932ms partition n5 | n1 n2 n3 n4 c1 c2; 3267ms crash n2; 3759ms heal all; 5565ms partition c2 | n1 n2 n3 n4 n5 c1",
            8_938,
        ),
        ("shed seed=9530; 2708ms partition s1 | c1; 3251ms crash s1; 5108ms heal all", 5_945),
        (
            "workbench seed=8142; 1053ms crash n3; 1847ms pause n4; 2633ms crash n5; 4303ms restart n3",
            4_431,
        ),
    ];
    assert_eq!(cases.map(shown_fault), [Some(2); 4]);
}

#[test]
fn a_fault_without_a_visible_effect_does_not_take_over_the_chain() {
    let cases = [
        ("health seed=7468; 1196ms slow s4 200ms; 1549ms crash x1", 6_421),
        ("phi seed=3070; 1828ms slow n3 200ms; 4203ms cut n2 n1", 9_760),
        (
            "versions seed=1707; 1837ms crash g1; 2174ms fault v2 program set; 3141ms cut v2 v1",
            4_953,
        ),
        ("bully seed=3719; 1097ms crash n1; 2246ms crash n2; 2565ms restart n1", 5_794),
    ];
    assert_eq!(cases.map(shown_fault), [Some(0); 4]);
}

#[test]
fn a_repeated_fault_goes_on_and_a_replaced_partition_ends() {
    let cases = [
        ("breaker seed=2062; 1665ms fault s1 slow 30s; 2102ms fault s1 slow 30s", 6_304),
        (
            "replication seed=7559; 1125ms partition n4 | n1 n2 n3 n5 c1 c2; 2407ms partition n3 | n1 n2 n4 n5 c1 c2",
            7_111,
        ),
    ];
    let is_first_present = |(run, ms)| {
        let session = session_at(run, ms);
        shown_faults(session.lab(), &session.scene(), &Presses::of(&session))[0].record.present
    };
    assert_eq!(cases.map(is_first_present), [true, false]);
}

#[test]
fn the_headline_sets_other_faults_apart_from_the_cause() {
    let cases = [
        ("raft seed=1470; 1429ms partition c1 | n1 n2 n3 n4 n5 c2; 2421ms pause n2", 3_100),
        ("redundancy seed=1540; 2774ms partition b1 | s1 s2 s3 c1; 4692ms crash s2", 10_159),
    ];
    for (run, ms) in cases {
        let session = session_at(run, ms);
        let headline = CheckedHeadline::of(session.lab(), session.run(), &session.scene());
        assert_eq!(headline.added, ["cut_off_from_all"], "{run}");
        assert_ne!(headline.other_faults, "", "{run}");
    }
}

#[test]
fn the_headline_omits_the_slowdown_of_a_crashed_node() {
    let session = session_at("shed seed=1; 1s crash s1; 2s slow s1 200ms", 5_000);
    let headline = CheckedHeadline::of(session.lab(), session.run(), &session.scene());
    assert_eq!(headline.added, ["crashed"]);
}

#[test]
fn a_stopped_client_takes_the_chain_from_a_weakness_of_the_setup() {
    assert_eq!(shown_fault(("shed seed=9835; 2520ms crash c1; 4455ms cut c1 s1", 5_491)), Some(1));
}

#[test]
fn erased_disks_take_the_blame_for_a_seat_that_is_sold_twice() {
    let erase =
        "crash a1; +0ms wipe a1; +0ms restart a1; +0ms crash a2; +0ms wipe a2; +0ms restart a2";
    for (crash, ms) in [(1_450, 4_500), (1_600, 12_000)] {
        let run = format!("paxos seed=1; {crash}ms crash p1; {ms}ms {erase}");
        assert!(shown_fault((&run, ms + 1_000)) > Some(0), "{run}");
    }
}

#[test]
fn harmless_moves_in_a_manual_network_are_not_blamed() {
    let cases = [
        (
            "bully seed=1; 1s set network manual; +10ms fire n1 silence; +10ms duplicate * n1 n2; +10ms drop * n1 n2; +10ms deliver * n1 n2",
            "fire n1 silence",
        ),
        (
            "paxos network=manual variant=promise-not-saved; +10ms fire p1 ask; +10ms deliver PREPARE p1 a1; +10ms crash a1; +10ms restart a1",
            "crash a1",
        ),
    ];
    for (run, cause) in cases {
        let faults = session_at(run, 1_100).scene().faults;
        let blamed = faults.iter().filter(|it| it.has(FaultStage::Error));
        assert_eq!(blamed.map(|it| &it.what).collect::<Vec<_>>(), [cause]);
    }
}

fn shown_fault((run, ms): (&str, u64)) -> Option<usize> {
    let session = session_at(run, ms);
    let (scene, presses) = (session.scene(), Presses::of(&session));
    most_relevant_fault(&BlameReview::default().faults(&session, &scene, &presses))
}

#[test]
fn an_optional_service_is_named_as_a_cause_only_if_the_checks_need_it() {
    for (run, ms, claim, is_named) in [
        ("seed=1; 1s slow x1 500ms; 1400ms crash d1", 1_800, "slow", false),
        ("seed=1; 1s set loss_percent 10; 1001ms pause x1", 2_501, "paused", false),
        ("seed=1; 1s fault s1 hang; 1050ms pause x1", 2_550, "paused", false),
        ("seed=1 variant=as-printed; 1s crash x1", 9_000, "crashed", true),
    ] {
        let session = session_at(&format!("health {run}"), ms);
        let headline = CheckedHeadline::of(session.lab(), session.run(), &session.scene());
        assert!(session.scene().service.failed, "{run}");
        assert_eq!(headline.added.contains(&claim), is_named, "{run}");
    }
}

/// Returns whether each fault has reached a stage, after checking that replays kept from other moments change nothing.
fn reached(run: &str, ms: u64, stage: FaultStage) -> Vec<bool> {
    let faults = |review: &mut BlameReview, ms| {
        let session = session_at(run, ms);
        review.faults(&session, &session.scene(), &Presses::of(&session))
    };
    let mut review = BlameReview::default();
    let fresh = faults(&mut review, ms);
    faults(&mut review, ms + 600);
    assert_eq!(faults(&mut review, ms), fresh, "{run}");
    fresh.iter().map(|it| it.record.has(stage)).collect()
}

#[test]
fn a_masked_lie_is_not_blamed_for_the_aftermath_of_a_partition() {
    let run = "pbft seed=406; 2483ms partition n1 | n2 n3 n4 c1 c2; 3619ms heal all; 4254ms fault n4 wrong-digest";
    assert_eq!(reached(run, 5_579, FaultStage::Failure), [true, false]);
}

#[test]
fn a_slowdown_that_barely_changes_an_outage_is_not_blamed() {
    let run = "system seed=1167; 2389ms fault items flush; 3136ms slow web3 200ms; 3335ms slow items 200ms";
    assert_eq!(reached(run, 6_166, FaultStage::Failure)[..2], [true, false]);
}

#[test]
fn a_cause_that_only_a_replay_finds_clears_the_bystander() {
    let run = "health; 1s set loss_percent 10; +1ms pause x1";
    // The setting gets its record after the pause.
    assert_eq!(reached(run, 2_501, FaultStage::Failure), [false, true]);
}

#[test]
fn a_second_fault_that_degrades_the_service_has_an_error() {
    let run = "toggle seed=1; 1s crash s3; 3s crash s2";
    assert_eq!(reached(run, 6_000, FaultStage::Error), [true, true]);
    let run = "toggle seed=8501; 1185ms slow s3 200ms; 2323ms fault g1 capacity 60%; 2812ms slow s3 0s; 4223ms cut s2 s1";
    assert_eq!(reached(run, 7_355, FaultStage::Error), [true, true, false]);
}

#[test]
fn a_repaired_fault_keeps_an_error_only_if_it_caused_it() {
    let run =
        "conflicts seed=3700; 1644ms crash n1; 4089ms crash c1; 4683ms restart n1; 6044ms crash n1";
    assert_eq!(reached(run, 10_735, FaultStage::Error), [false, false, true]);
    // The cut alone causes this error, and the clock alone does not.
    let run = "clocks seed=4; 1s cut n1 n3; 3s fault n2 clock -2s; 5s heal n1 n3";
    assert_eq!(reached(run, 10_000, FaultStage::Error), [true, false]);
}

#[test]
fn a_crash_that_prevents_the_recovery_takes_the_chain_from_a_slowdown() {
    let run = "request seed=7936; 1499ms partition c1 | s1; 3881ms slow c1 200ms; 4433ms heal all; 6115ms crash s1";
    assert_eq!([7_126, 7_800, 9_500].map(|ms| shown_fault((run, ms))), [Some(2); 3]);
}

#[test]
fn a_slowdown_is_not_blamed_when_an_older_crash_does_harm_again() {
    let run = "commit seed=5897; 2968ms crash s3; 4780ms slow s2 200ms; 6809ms pause s2";
    assert_eq!(reached(run, 8_042, FaultStage::Failure), [true, false, true]);
    assert_eq!(shown_fault((run, 8_042)), Some(0));
}

#[test]
fn a_partition_that_replaces_another_has_its_own_error() {
    let run = "raid seed=107; 1544ms crash a1; 3864ms restart a1; 4004ms partition d1 | d2 d3 d4 a1 c1; 4117ms partition d4 | d1 d2 d3 a1 c1";
    assert!(reached(run, 5_714, FaultStage::Error)[2]);
}

#[test]
fn a_detected_fault_keeps_its_error_while_other_faults_change_it() {
    let run = "toggle seed=7571; 1081ms crash s4; 1657ms partition s1 | c1 g1 s2 s3 s4 d1; 2024ms fault g1 capacity 60%; 3003ms restart s4";
    assert!(reached(run, 4_334, FaultStage::Error)[1]);
}

#[test]
fn a_slowdown_that_never_changed_the_error_has_none() {
    let run = "queue seed=4942; 1970ms slow d1 200ms; 3909ms pause q1; 6934ms resume q1";
    assert_eq!(reached(run, 7_824, FaultStage::Error), [false, true]);
    assert_eq!(shown_fault((run, 7_824)), Some(1));
}

#[test]
fn late_answers_are_not_dated_before_the_fault() {
    let run =
        "pbft seed=7965; 1866ms partition n4 | n1 n2 n3 c1 c2; 2877ms crash n3; 3759ms heal all";
    let [early, late] = [1_900, 8_794].map(|ms| {
        let session = session_at(run, ms);
        ServedCount::new(session.run(), &session.scene()).period.unwrap()
    });
    assert_ne!(early, late);
}

#[test]
fn the_headline_names_each_fault_that_began_or_sustains_the_failure() {
    for (run, ms, claim) in [
        (
            "clocks seed=7112; 2796ms partition n2 | n1 n3; 3914ms fault n2 clock -2s; 4773ms heal all; 5960ms crash n2",
            10_838,
            "ended_fault",
        ),
        (
            "replication seed=3592; 2044ms crash n2; 3865ms partition n4 | n1 n2 n3 n5 c1 c2; 4600ms crash n1; 7542ms restart n1",
            7_563,
            "ended_fault",
        ),
        (
            "shed seed=6186; 2168ms slow s1 200ms; 3698ms crash s1; 4405ms cut c1 s1; 5216ms restart s1",
            7_930,
            "link_cut",
        ),
    ] {
        let session = session_at(run, ms);
        let scene = session.scene();
        let faults = BlameReview::default().faults(&session, &scene, &Presses::of(&session));
        let all = CheckedHeadline::candidates_with(session.lab(), session.run(), &scene, &faults);
        let headline = all.iter().max_by_key(|it| it.priority).unwrap();
        assert!(headline.added.contains(&claim), "{headline:?}");
    }
}

#[test]
fn the_chain_shows_the_fault_that_alone_explains_the_present_failure() {
    let cases = [
        (
            "health seed=7199; 2572ms crash s5; 3330ms fault d1 refuse; 3870ms fault d1 refuse",
            5_848,
        ),
        ("ecc seed=1093; 2514ms slow s1 200ms; 4545ms crash s1", 7_738),
        ("phi seed=3005; 2804ms pause n3; 5170ms crash n3", 7_535),
    ];
    assert_eq!(cases.map(shown_fault), [Some(1); 3]);
    let collapse = "system seed=8039; 1883ms pause web1; 3068ms fault items flush";
    let stall = "bulkhead seed=1099; 2310ms fault s1 slow 30s; 2638ms crash g1";
    assert_eq!([(collapse, 8_100), (stall, 4_319)].map(shown_fault), [Some(1); 2]);
}

#[test]
fn of_two_faults_that_fail_only_together_the_chain_shows_the_later() {
    let run = "pbft seed=8010; 1487ms fault n3 wrong-digest; 3764ms fault n4 wrong-digest";
    assert_eq!(shown_fault((run, 9_584)), Some(1));
}

#[test]
fn an_error_that_occurs_anyway_is_taken_from_a_fault_that_has_none_alone() {
    let run = "paxos seed=8090; 2525ms crash p1; 3654ms cut a2 a1; 5128ms crash a1";
    assert_eq!(reached(run, 7_028, FaultStage::Error), [true, false, false]);
}

#[test]
fn a_fault_that_continues_another_has_its_failure() {
    let run = "phi seed=7411; 2776ms partition m1 | n1 n2 n3; 3676ms partition n3 | n1 n2 m1; 6206ms heal all";
    assert_eq!(reached(run, 6_572, FaultStage::Failure), [true, true]);
}

#[test]
fn a_crash_is_neither_recovered_nor_masked_because_its_users_have_stopped() {
    for (run, ms) in [
        ("bulkhead seed=9735; 2712ms crash s2; 4147ms crash c1", 9_000),
        ("clocks seed=5341; 2395ms crash n1", 8_173),
    ] {
        let session = session_at(run, ms);
        let scene = session.scene();
        let faults = BlameReview::default().faults(&session, &scene, &Presses::of(&session));
        assert_eq!(chain_in_order(session.lab(), &scene, faults.first())[4].time, None, "{run}");
    }
}

#[test]
fn slides_have_the_reviewed_headline() {
    use faultline_draw::slides::{Moments, series};
    let run = "breaker seed=1; 1s fault s1 slow 30s; 2s slow g1 200ms; 5s stop";
    let script = format!("lab {}", run.replace("; ", "\n")).parse().unwrap();
    let slide = series(&script, Moments::Sentences).unwrap().0.pop().unwrap();
    let mut session = session_at(run, 0);
    session.seek_time(slide.scene().time);
    let reviewed = CheckedHeadline::reviewed(&session, slide.scene(), &mut BlameReview::default());
    assert_eq!(slide.headline().text, reviewed.sentence.text);
}
