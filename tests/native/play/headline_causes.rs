//! Which faults the page's headline names when several overlap, and in which order.

use faultline_play::chain::BlameReview;
use faultline_play::headline::{CheckedHeadline, ServedCount};
use faultline_play::press::Presses;
use faultline_play::words::summary_with_count;
use faultline_play::{STEPS_PER_MOVE_MAX, Session};

fn play(run: &str) -> Session {
    let script = format!("lab {} stop", run.replace("; ", "\n")).parse().unwrap();
    let mut session = Session::play_script(&script).unwrap();
    session.follow_script(STEPS_PER_MOVE_MAX);
    session
}

/// Returns the ids of the appended sentences that name faults.
fn named(run: &str) -> Vec<&'static str> {
    let session = play(run);
    let scene = session.scene();
    let faults = BlameReview::default().faults(&session, &scene, &Presses::of(&session));
    let all = CheckedHeadline::candidates_with(session.lab(), session.run(), &scene, &faults);
    let mut added = all.into_iter().max_by_key(|it| it.priority).unwrap().added;
    added.retain(|it| !["none_served", "some_not_served", "failing"].contains(it));
    added
}

#[test]
fn the_fault_that_explains_most_comes_first() {
    let first = [
        "redundancy seed=8624; 2772ms crash s3; 5271ms pause c1; 7535ms crash b1; 10030ms",
        "breaker seed=370; 1421ms crash s1; 3558ms cut c1 g1; 8301ms",
        "health seed=7279; 2373ms pause b1; 4994ms crash s4; 5359ms resume b1; 5587ms",
    ]
    .map(|run| named(run)[0]);
    assert_eq!(first, ["paused", "link_cut", "ended_fault"]);
}

#[test]
fn a_possible_cause_is_not_set_apart() {
    for (run, claim) in [
        ("queue seed=9315; 1969ms crash w2; 4850ms cut w1 d1; 10458ms", "crashed"),
        ("saga seed=9080; 2827ms fault s3 refuse; 4860ms pause o1; 9987ms", "paused"),
        ("detectors seed=1; 2237ms pause n3; 2943ms crash n3; 5330ms crash m1; 5510ms", "crashed"),
    ] {
        let named = named(run);
        assert!(named.contains(&claim), "{run}: {named:?}");
    }
}

#[test]
fn causes_are_named_while_no_user_is_failing() {
    assert_eq!(
        named("pbft seed=5657; 1750ms fault n4 wrong-digest; 3927ms pause n2; 6807ms"),
        ["paused"]
    );
    assert_eq!(
        named(
            "swim seed=8054; 2255ms crash n1; 3686ms cut n8 n2; 4256ms crash n5; 6149ms restart n5; 6287ms restart n1; 6687ms"
        ),
        ["ended_fault"]
    );
}

#[test]
fn an_ended_fault_is_left_out_if_a_present_one_replaces_or_repeats_it() {
    for run in [
        "health seed=1; 2822ms fault d1 refuse; 3283ms cut s3 b1; 5306ms heal s3 b1; 7010ms",
        "raft seed=1 load=0; 1ms fire n1 election; 500ms partition n1 n2 c1 | n3 n4 n5 c2; +1s command c1 put x 2; +1s crash c1; +0ms heal all; +1s partition n1 n2 n5 | n3 n4; +1s",
    ] {
        assert!(!named(run).contains(&"ended_fault"), "{run}");
    }
}

#[test]
fn the_spoken_summary_has_the_count_that_the_page_shows() {
    let session = play(
        "raft seed=1 load=0; 1s crash n2; 1s crash n3; 1s crash n4; 1s command c1 put x 5; 3s",
    );
    let scene = session.scene();
    let count = ServedCount::new(session.run(), &scene);
    assert_eq!((count.served, scene.service.failing), (0, 1));
    assert!(summary_with_count(&scene, &count).contains(&count.text));
}

#[test]
fn a_cause_that_the_chain_does_not_show_is_named() {
    for run in [
        "generals seed=1867; 2907ms crash n1; 4307ms restart n1; 4957ms fault n4 tell n2 retreat; 5399ms",
        "health seed=8622; 2598ms pause d1; 3432ms crash s4; 4156ms resume d1; 4638ms slow d1 200ms; 4834ms",
    ] {
        assert!(named(run).contains(&"ended_fault"), "{run}");
    }
    let run = "shards seed=8420; 1461ms slow n1 200ms; 3582ms fault r1 poison 400; 6869ms";
    assert!(headline(run).sentence.text.contains("n1"));
}

fn headline(run: &str) -> CheckedHeadline {
    let session = play(run);
    CheckedHeadline::reviewed(&session, &session.scene(), &mut BlameReview::default())
}

#[test]
fn the_cause_precedes_an_error_that_users_have_survived() {
    let run = "raft seed=9790; 2076ms crash n3; 2635ms partition n2 | n1 n3 n4 n5 c1 c2; 4968ms slow n4 200ms; 6008ms";
    let text = headline(run).sentence.text;
    assert!(text.find("n4").unwrap() < text.find("n2").unwrap(), "{text}");
}

#[test]
fn a_count_of_zero_is_not_called_a_partial_failure() {
    let run = "conflicts seed=349; 1727ms pause n1; 2218ms pause n2; 4976ms";
    assert_eq!(headline(run).id, "failing");
}

#[test]
fn a_cut_between_clients_casts_no_doubt_on_the_count() {
    let session = play("pbft seed=8035; 1272ms fault n4 wrong-digest; 4447ms cut c2 c1; 4448ms");
    assert!(!ServedCount::new(session.run(), &session.scene()).predates_fault);
}

#[test]
fn an_unused_link_does_not_explain_missing_answers() {
    let run = "versions seed=653; 2592ms cut c1 v3; 3155ms crash c1; 7869ms restart c1; 8119ms";
    assert_ne!(headline(run).id, "link_cut");
}
