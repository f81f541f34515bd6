//! Tests of the general headlines, the served count and the suggested actions. Each lab's own headlines are checked by
//! its conformance tests.

use std::collections::BTreeSet;

use faultline::labs::{ALL, Setup};
use faultline::sim::{Input, Span, Time};
use faultline_kit::headline::HeadlineFile;
use faultline_play::headline::{
    CheckedHeadline, GENERAL_HEADLINES, ServedCount, false_claims, headline, leader,
    suggested_actions,
};
use faultline_play::{Limits, Script, watch_script};

/// The headlines and the served count at the end of a run.
struct Ending {
    candidates: Vec<CheckedHeadline>,
    count: ServedCount,
}

impl Ending {
    /// Plays a script whose lines are separated by semicolons.
    fn of(lines: &str) -> Ending {
        let script: Script = lines.replace("; ", "\n").parse().expect("the script is valid");
        let run = watch_script(&script, Limits::default(), &mut |_, _| {}).expect("it starts").run;
        let (lab, scene) = (script.setup.lab(), run.scene());
        assert_eq!(false_claims(lab, &*run, &scene), [], "{lines}");
        let candidates = CheckedHeadline::candidates(lab, &*run, &scene);
        Ending { candidates, count: ServedCount::new(&*run, &scene) }
    }

    fn ids(&self) -> BTreeSet<&'static str> {
        self.candidates.iter().flat_map(|it| it.added.iter().copied().chain([it.id])).collect()
    }
}

const PAUSED_GATEWAY: &str = "lab bulkhead seed=52; 2988ms pause g1; 5206ms stop";

/// For each general headline, a run that ends with it among the candidates.
const GENERAL_CASES: &[(&str, &str)] = &[
    ("starting", "lab raft seed=1; 0s stop"),
    ("no_answer_yet", "lab raft seed=1; 10ms stop"),
    ("idle", "lab breaker seed=1; 2s crash c1; 6s stop"),
    ("served", "lab raft seed=1; 3s stop"),
    ("served_again", "lab request seed=1; 1s crash s1; 6s restart s1; 9s stop"),
    (
        "unconfirmed",
        "lab checkpoint seed=34; 1678ms fault w1 die; 2734ms fault w1 die; 3353ms crash c1; 6846ms restart c1; 6881ms stop",
    ),
    ("mostly_served", "lab raft seed=1 clients=0; 2s partition n1 | n2 n3 n4 n5; 5s stop"),
    ("answer_pending", "lab request seed=1 timeout_ms=9000 latency_ms=900; 3300ms stop"),
    ("waiting", PAUSED_GATEWAY),
    ("none_served", "lab request seed=1; 1s crash s1; 6s stop"),
    ("some_not_served", "lab breaker seed=1; 2s fault s1 failing 30%; 3s stop"),
    (
        "none_served_lately",
        "lab pbft seed=9130; 3350ms partition n3 | n1 n2 n4 c1 c2; 4641ms crash n2; 7722ms stop",
    ),
    ("failing", "lab conflicts seed=1; 2758ms crash n2; 3331ms pause c1; 8590ms stop"),
    ("no_requests", "lab breaker seed=1; 1s crash s1; 3s crash c1; 3100ms stop"),
    (
        "failed_earlier",
        "lab breaker seed=1; 2s fault s1 failing 100%; 2300ms command s1 mend; 3s stop",
    ),
    (
        "failed_recently",
        "lab raid seed=7474; 3184ms partition d3 | d1 d2 d4 a1 c1; 4717ms cut a1 c1; 6850ms heal all; 7079ms stop",
    ),
    (
        "interrupted_repeatedly",
        "lab request seed=1; 1s crash s1; 6s restart s1; 9s crash s1; 15s stop",
    ),
    ("crashed", "lab raft seed=1; 1s crash n1; 2s stop"),
    ("paused", "lab raft seed=1; 1s pause n1; 2s stop"),
    ("slow", "lab raft seed=1; 1s slow n1 5ms; 2s stop"),
    ("slow_disk", "lab raft seed=1; 1s slow-disk n1 5ms; 2s stop"),
    ("link_cut", "lab raft seed=1; 1s cut n1 n2; 2s stop"),
    ("unused_link_cut", "lab retry seed=1; 1s cut c1 d1; 4s stop"),
    ("cut_off", "lab raft seed=1; 1s partition n1 | n2 n3; 2s stop"),
    ("cut_off_from_all", "lab raft seed=1; 1s partition n1 | n2 n3 n4 n5 c1 c2; 2s stop"),
    ("links_cut", "lab raft seed=1; 1s partition n1 n2 | n3 n4 n5; 2s stop"),
    ("fault_present", "lab raft seed=1; 1s link n4 n1 loss=10%; 5s stop"),
    (
        "second_fault",
        "lab bulkhead seed=1; 1s fault s1 failing 100%; 2s fault s2 failing 100%; 4s stop",
    ),
    ("caused_by", "lab breaker seed=1; 2s fault s1 failing 100%; 3s stop"),
    (
        "began_with",
        "lab breaker seed=1; 2s fault s1 failing 100%; 2300ms command s1 mend; 2400ms stop",
    ),
    (
        "ended_fault",
        "lab health seed=7279; 2373ms pause b1; 4994ms crash s4; 5359ms resume b1; 5587ms stop",
    ),
    (
        "held_up_earlier",
        "lab conflicts seed=1776; 3576ms crash n2; 5837ms slow n2 200ms; 6262ms restart n2; 6611ms stop",
    ),
    (
        "ended_faults",
        "lab pbft seed=3757; 2845ms cut c1 n3; 4622ms cut c1 n1; 6869ms partition n1 | n2 n3 n4 c1 c2; 8680ms heal all; 9376ms stop",
    ),
    (
        "contributing_fault",
        "lab redundancy seed=262; 1303ms crash s3; 3607ms cut b1 c1; 4263ms cut s1 b1; 7732ms stop",
    ),
    (
        "possible_cause",
        "lab system seed=472; 3294ms fault db slow 200ms; 3738ms crash people; 6191ms stop",
    ),
    (
        "possible_fault",
        "lab shards seed=5313; 1814ms crash n6; 4536ms cut n1 r1; 4983ms crash n2; 5736ms heal all; 6603ms stop",
    ),
    ("separate_fault", "lab replication seed=8549; 3899ms crash n3; 5706ms crash c1; 8906ms stop"),
    ("dormant", "lab supervisor seed=1; 1s fault w2 bad-config; 2s stop"),
    ("still_served", "lab breaker seed=1; 2s slow s1 1ms; 40s stop"),
    ("error", "lab request seed=1; 1s crash s1; when in-doubt: stop"),
    (
        "damage",
        "lab system seed=1\n\
         | users people rate=50\n\
         | queue jobs\n\
         | service worker replicas=2 threads=8 work=20ms\n\
         | people -> jobs\n\
         | jobs -> worker\n\
         | goal 99% within 500ms\n\
         5s fault worker failing 100%\n\
         13s command worker mend\n\
         40s expect damage\n\
         40s stop",
    ),
    (
        "damage_done",
        "lab request seed=1 variant=forgets-numbers; 1s cut s1 c1; 1200ms heal all; 9s stop",
    ),
    ("violation", "lab request seed=1 variant=forgets-numbers; 1s cut s1 c1; 4s stop"),
];

#[test]
fn every_general_headline_appears_in_a_run() {
    let file = HeadlineFile::parse(GENERAL_HEADLINES).expect("the file is valid");
    let ids: Vec<&str> = file.entries.iter().map(|entry| entry.id).collect();
    assert_eq!(ids, GENERAL_CASES.iter().map(|(id, _)| *id).collect::<Vec<_>>());
    let endings = GENERAL_CASES.iter().map(|(id, lines)| {
        let mut shown = Ending::of(lines).ids();
        // Some sentences need the evidence of replays.
        if !shown.contains(id) {
            let script: Script = lines.replace("; ", "\n").parse().unwrap();
            let mut session = faultline_play::Session::play_script(&script).unwrap();
            session.follow_script(faultline_play::STEPS_PER_MOVE_MAX);
            let headline =
                CheckedHeadline::reviewed(&session, &session.scene(), &mut Default::default());
            shown.extend(headline.added.into_iter().chain([headline.id]));
        }
        (id, shown)
    });
    let missing: Vec<_> = endings.filter(|(id, shown)| !shown.contains(*id)).collect();
    assert!(missing.is_empty(), "{missing:#?}");
}

#[test]
fn every_lab_has_only_checked_headlines() {
    for lab in ALL {
        let run = Setup::new(lab, 1).start().expect("the defaults are valid");
        assert!(!HeadlineFile::cached(run.headlines()).entries.is_empty(), "{}", lab.id);
    }
}

#[test]
fn a_crashed_client_is_neither_served_nor_said_to_be() {
    let ending = Ending::of("lab raft seed=1; 2s crash c1; 20s stop");
    assert_eq!((ending.count.served, ending.count.total), (1, 2));
    assert!(!ending.ids().contains("still_served") && !ending.ids().contains("served"));
}

#[test]
fn the_crash_that_costs_the_majority_is_named_with_the_earlier_ones() {
    let ending =
        Ending::of("lab raft seed=9; 1710ms crash n4; 3147ms crash n3; 3500ms crash n1; 9s stop");
    let general = ending.candidates.iter().find(|it| it.id == "none_served").unwrap();
    assert!(
        ["n1", "n3", "n4"].iter().all(|node| general.sentence.text.contains(node)),
        "{general:?}"
    );
}

#[test]
fn a_failure_is_not_put_down_to_one_fault_while_another_would_sustain_it() {
    for (lines, other) in [
        ("lab ecc seed=1; 1s cut c1 s1; 2s crash s1; 5s stop", "crashed"),
        ("lab bulkhead seed=53; 2s crash s3; 3s fault s1 failing 100%; 10s stop", "fault_present"),
    ] {
        let ending = Ending::of(lines);
        let general = ending.candidates.iter().find(|it| it.added.len() == 2).expect(lines);
        assert!(general.added.contains(&other), "{general:?}");
    }
    assert_eq!(Ending::of("lab request seed=1; 2s crash c1; 6s stop").count.served, 0);
}

#[test]
fn a_stopped_node_is_named_only_if_it_may_be_a_cause() {
    let names_a_stop = |lines| {
        let ids = Ending::of(lines).ids();
        ids.contains("crashed") || ids.contains("paused")
    };
    assert!(!names_a_stop("lab health seed=1; 1s crash o1; 2s fault d1 refuse; 5s stop"));
    assert!(names_a_stop(
        "lab ecc seed=1; 1s pause s1; 3900ms crash c1; 4300ms resume s1; 6s stop"
    ));
}

#[test]
fn the_last_requests_of_a_stopped_client_do_not_count_as_served() {
    assert_eq!(
        Ending::of("lab prevention seed=1; 1s pause r1; 1150ms pause c1; 7s stop").count.served,
        0
    );
}

#[test]
fn a_crashed_client_is_not_served_while_the_other_one_fails() {
    let lines = "lab raft seed=1; 2s crash c1; 3s crash n1; +0ms crash n2; +0ms crash n3; 9s stop";
    assert_eq!(Ending::of(lines).count.served, 0);
}

#[test]
fn requests_that_a_fault_holds_up_count_as_waiting_before_their_deadline() {
    let waiting = |action| {
        Ending::of(&format!("lab redundancy seed=1; 2s {action}; 2600ms stop")).count.waiting
    };
    assert!(waiting("crash s3") > 0 && waiting("pause s3") > 0);
    assert_eq!(waiting("slow s3 1ms"), 0);
}

#[test]
fn a_failure_is_put_down_to_the_ended_fault_that_its_requests_met() {
    let ids =
        Ending::of("lab shed seed=1181; 1002ms partition c1 | s1; 1500ms heal all; 2300ms stop")
            .ids();
    assert!(ids.contains("began_with") && !ids.contains("caused_by"), "{ids:?}");
}

#[test]
fn nobody_is_served_before_the_first_answer() {
    assert_eq!(Ending::of("lab raft seed=1; 10ms stop").count.served, 0);
}

#[test]
fn users_who_wait_for_a_paused_gateway_count_as_waiting() {
    let ending = Ending::of(PAUSED_GATEWAY);
    let ServedCount { served, waiting, total, .. } = ending.count;
    assert!(served == 0 && waiting > 10 && waiting == total, "{:?}", ending.count);
    assert!(ending.ids().is_superset(&["waiting", "paused"].into()), "{:?}", ending.ids());
}

#[test]
fn the_headline_is_deterministic_and_suggests_only_valid_actions() {
    for lab in ALL {
        let mut run = Setup::new(lab, 7).start().expect("the defaults are valid");
        for second in 1..=4 {
            faultline_play::search::run_until(run.as_mut(), Time::ZERO + Span::from_secs(second));
            let scene = run.scene();
            let again = run.snapshot().scene();
            assert_eq!(headline(lab, &scene), headline(lab, &again), "{}", lab.id);
            let acts = suggested_actions(lab, &scene);
            if scene.stage.parts.is_empty() && run.find("leader").is_none() {
                continue;
            }
            assert!((1..=3).contains(&acts.len()), "{}: {acts:?}", lab.id);
            for act in &acts {
                let mut other = run.snapshot();
                for input in &act.inputs {
                    other
                        .apply(input)
                        .unwrap_or_else(|error| panic!("{}: {}: {error}", lab.id, act.label));
                }
            }
            run.apply(&acts[0].inputs[0]).expect("it was just tried");
        }
    }
}

#[test]
fn headline_reports_the_newer_of_two_leaders() {
    let mut run =
        Setup::new(&faultline::labs::raft::LAB, 1).start().expect("the defaults are valid");
    faultline_play::search::run_until(run.as_mut(), Time(2_000_000));
    let old = leader(&run.scene()).expect("a leader exists");
    let others = run.scene().nodes.iter().map(|node| node.id).filter(|id| *id != old).collect();
    run.apply(&Input::Partition(vec![vec![old], others])).expect("links can be cut");
    faultline_play::search::run_until(run.as_mut(), Time(5_000_000));
    let scene = run.scene();
    let leading = scene.nodes.iter().filter(|node| node.view.role == "leader").count();
    assert_eq!(leading, 2);
    assert!(leader(&scene) != Some(old) && leader(&scene) == run.find("leader"), "{old}");
}

#[test]
fn nobody_counts_as_served_merely_because_they_have_not_noticed_an_outage() {
    let count =
        Ending::of("lab progression seed=22054; 3607ms partition w1 s1 s2 | c1; 6413ms stop").count;
    assert_eq!((count.served, count.total), (0, 10));
}

#[test]
fn a_fault_that_came_and_went_during_an_outage_is_not_named_as_its_origin() {
    let ids = Ending::of("lab prevention seed=3109; 1.006s pause s1; 1.041s fault r1 typo; 1.041s command r1 release; 1.065s pause g1; 5.130s resume g1; 5.258s stop").ids();
    assert!(ids.contains("paused") && !ids.contains("began_with"), "{ids:?}");
}

#[test]
fn no_count_vouches_for_a_service_that_a_fault_has_just_ended() {
    for (lab, crashes) in
        [("raft", "n3; +0ms crash n4; +0ms crash n5"), ("raid", "d1; +0ms crash d2; +0ms crash d3")]
    {
        for ms in (100..1_500).step_by(100) {
            let count =
                Ending::of(&format!("lab {lab} seed=1; 3s crash {crashes}; +{ms}ms stop")).count;
            assert!(
                count.served < count.total || count.predates_fault,
                "{lab}, {ms} ms: {count:?}"
            );
        }
    }
    let count = Ending::of("lab raft seed=1; 3s crash n4; 9s stop").count;
    assert_eq!((count.served, count.predates_fault), (2, false));
}

#[test]
fn a_failure_names_each_fault_that_contributes_to_it() {
    let overloaded = "lab system; | users people; | service web work=200ms; | people -> web";
    let cases = [
        ("lab system seed=1; 1s fault items flush; 14s fault web1 slow 200ms; 18s stop".into(), "items"),
        ("lab system seed=1; 1s fault web2 slow 700ms; 4s fault db refusing; 9s stop".into(), "web2"),
        (format!("{overloaded}; 7500ms fault web failing 50%; 10500ms stop"), "50%"),
        ("lab bully seed=1052; 2457ms crash n3; 2719ms slow n1 200ms; 4029ms pause n5; 4644ms stop".into(), "n1"),
        ("lab phi seed=6493; 2855ms slow m1 200ms; 3559ms crash n3; 8291ms stop".into(), "monitor"),
        ("lab checkpoint seed=5401; 1958ms partition w1 | c1; 3008ms fault w1 die; 8108ms stop".into(), "cut"),
    ];
    let omission = |(lines, name): (String, &str)| {
        let mut candidates = Ending::of(&lines).candidates.into_iter();
        let general =
            candidates.find(|it| matches!(it.id, "none_served" | "some_not_served" | "failing"));
        Some(general.expect(&lines).sentence.text).filter(|text| !text.contains(name))
    };
    assert_eq!(cases.into_iter().filter_map(omission).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn the_served_count_covers_neither_stale_nor_brand_new_requests() {
    let stale = Ending::of("lab shed seed=8918; 1296ms crash s1; 3340ms crash c1; 6631ms stop");
    let new =
        Ending::of("lab redundancy seed=3171; 3734ms crash c1; 8712ms restart c1; 8839ms stop");
    let lost = Ending::of("lab progression seed=902; 3657ms crash w1; 4678ms stop");
    assert_eq!((stale.count.total, new.count.waiting, lost.count.waiting > 0), (0, 0, true));
}
