//! Tests of the general headlines, the served count and the suggested actions. Each lab's own headlines are checked by
//! its conformance tests.

use std::collections::BTreeSet;

use faultline::labs::ALL;
use faultline_kit::Setup;
use faultline_kit::headline::HeadlineFile;
use faultline_play::explain::headline::{
    CheckedHeadline, GENERAL_HEADLINES, false_claims, leader, suggested_actions,
};
use faultline_play::{Limits, Script, watch_script};
use faultline_sim::{Input, Span, Time, UserCount};

/// The headlines and the served count at the end of a run.
struct Ending {
    candidates: Vec<CheckedHeadline>,
    count: UserCount,
}

impl Ending {
    /// Plays a script whose lines are separated by semicolons.
    fn of(lines: &str) -> Ending {
        let script: Script = lines.replace("; ", "\n").parse().expect("the script is valid");
        let run = watch_script(&script, Limits::default(), &mut |_, _| {}).expect("it starts").run;
        let lab = script.setup.lab();
        let scene = run.scene();
        assert_eq!(false_claims(lab, &*run, &scene), [], "{lines}");
        let candidates = CheckedHeadline::candidates(lab, &*run, &scene);
        Ending { candidates, count: run.user_count() }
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
    ("served", "lab raft seed=1; 3s stop"),
    (
        "late",
        "lab request seed=588; 2006ms slow s1 200ms; 3787ms crash s1; 6832ms restart s1; 7250ms stop",
    ),
    ("waiting", PAUSED_GATEWAY),
    ("none_served", "lab request seed=1; 1s crash s1; 6s stop"),
    ("some_not_served", "lab breaker seed=1; 2s fault s1 failing 30%; 3s stop"),
    (
        "not_asked_again",
        "lab retry arrivals=by-hand; 1s fault d1 failing 100%; 2s command c1 request; 6s command d1 mend; 9s stop",
    ),
    ("no_requests", "lab breaker seed=1; 1s crash s1; 3s crash c1; 3100ms stop"),
    ("crashed", "lab raft seed=1; 1s crash n1; 2s stop"),
    ("paused", "lab raft seed=1; 1s pause n1; 2s stop"),
    ("slow", "lab raft seed=1; 1s slow n1 5ms; 2s stop"),
    ("slow_disk", "lab raft seed=1; 1s slow-disk n1 5ms; 2s stop"),
    ("link_cut", "lab raft seed=1; 1s cut n1 n2; 2s stop"),
    ("cut_off", "lab raft seed=1; 1s partition n1 | n2 n3; 2s stop"),
    ("cut_off_from_all", "lab raft seed=1; 1s partition n1 | n2 n3 n4 n5 c1 c2; 2s stop"),
    ("links_cut", "lab raft seed=1; 1s partition n1 n2 | n3 n4 n5; 2s stop"),
    ("fault_present", "lab raft seed=1; 1s link n4 n1 loss=10%; 5s stop"),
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
    ("violation", "lab request seed=1 variant=forgets-numbers; 1s cut s1 c1; 4s stop"),
];

#[test]
fn every_general_headline_appears_in_a_run() {
    let file = HeadlineFile::parse(GENERAL_HEADLINES, &[]).expect("the file is valid");
    let ids: Vec<&str> = file.entries.iter().map(|entry| entry.id).collect();
    assert_eq!(ids, GENERAL_CASES.iter().map(|(id, _)| *id).collect::<Vec<_>>());
    let endings = GENERAL_CASES.iter().map(|(id, lines)| (id, Ending::of(lines).ids()));
    let missing: Vec<_> = endings.filter(|(id, shown)| !shown.contains(*id)).collect();
    assert!(missing.is_empty(), "{missing:#?}");
}

#[test]
fn every_lab_has_only_checked_headlines() {
    for lab in ALL {
        assert!(
            !HeadlineFile::cached(lab.headlines, lab.readings).entries.is_empty(),
            "{}",
            lab.id
        );
    }
}

#[test]
fn users_who_wait_for_a_paused_gateway_count_as_waiting() {
    let ending = Ending::of(PAUSED_GATEWAY);
    let UserCount { served, waiting, .. } = ending.count;
    assert!(served == 0 && waiting > 10 && waiting == ending.count.total(), "{:?}", ending.count);
    assert!(ending.ids().is_superset(&["waiting", "paused"].into()), "{:?}", ending.ids());
}

#[test]
fn the_headline_is_deterministic_and_suggests_only_valid_actions() {
    for lab in ALL {
        let mut run = Setup::new(lab, 7).start().expect("the defaults are valid");
        for second in 1..=4 {
            faultline_play::analysis::search::run_until(
                run.as_mut(),
                Time::ZERO + Span::from_secs(second),
            );

            let scene = run.scene();
            let again = run.snapshot();
            assert_eq!(
                CheckedHeadline::of(lab, &*run, &scene),
                CheckedHeadline::of(lab, &*again, &again.scene()),
                "{}",
                lab.id
            );

            let acts = suggested_actions(lab, &scene);
            if !scene.has_picture() && run.find("leader").is_none() {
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
    faultline_play::analysis::search::run_until(run.as_mut(), Time(2_000_000));

    let old = leader(&run.scene()).expect("a leader exists");
    let others = run.scene().nodes.iter().map(|node| node.id).filter(|id| *id != old).collect();
    run.apply(&Input::Partition(vec![vec![old], others])).expect("links can be cut");
    faultline_play::analysis::search::run_until(run.as_mut(), Time(5_000_000));

    let scene = run.scene();
    let leading = scene.nodes.iter().filter(|node| node.view.role == "leader").count();
    assert_eq!(leading, 2);
    assert!(leader(&scene) != Some(old) && leader(&scene) == run.find("leader"), "{old}");
}

#[test]
fn a_design_serves_users_before_its_goal_has_judged_a_request() {
    let ending = Ending::of(
        "lab system; | users people; | service web; | people -> web; | goal 99% within 3s; 2500ms stop",
    );
    assert_eq!((ending.count.total(), ending.candidates[0].id), (0, "served"));
}
