//! A learner's best attempt at a task counts, also after a reload and after a correction of its goal.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use faultline::labs::ALL;
use faultline_course::lesson::submission::{self, LessonRef, Replay, Work, write};
use faultline_course::lesson::{LessonPlayer, Move, SavedState, read};
use faultline_course::store::{Assignment, Store, StoreKey};
use faultline_play::Session;
use faultline_sim::Span;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::{Config, RngSeed};

use super::intake::grade_files_with;

/// With its own seed, n4 leads. Crashing a fixed node therefore reaches the goals with some of the other seeds.
const TWO_GOALS: &str = "challenge Two goals\nlab raft seed=1 load=0\nwhen agreed: try Crash servers.\nallow crash\nseeds 6\n\
    limit 1s\ngoal down: A server is down.\ngoal no-leader: Nobody leads.\nsolution crash leader\n";

fn key_of(text: &str) -> Rc<submission::LessonKey> {
    Rc::new(submission::LessonKey::new(LessonRef::new(None, text), read(text, ALL).unwrap()))
}

fn points(key: &Rc<submission::LessonKey>, work: &Work) -> u64 {
    let mut replay = Replay::new(key.clone(), work.clone());
    while replay.advance().is_none() {}
    replay.points().got
}

/// Crashes nodes, and plays until the goals are reached, for at most three seconds.
fn attempt(player: &mut LessonPlayer, mut session: Session, nodes: &[&str]) {
    nodes.iter().for_each(|node| _ = session.act_from_text(&format!("crash {node}")));
    for _ in 0..30 {
        session.play_for(Span::from_ms(100), u64::MAX);
        player.follow(&session);
        while player.examine() {}
    }
}

/// Returns the points after these attempts, with a reload before each. An empty one is *Show me how*.
fn points_after(attempts: &[Vec<&str>]) -> u64 {
    let key = key_of(TWO_GOALS);
    let mut store = Store::open(Box::new(Rc::new(RefCell::new(SavedState::default()))));
    let open = |store: &mut Store| {
        store.read_task(store.desk(), StoreKey::answers("t", Assignment::Free), &key)
    };

    for nodes in attempts {
        let mut stored = open(&mut store);
        let (mut player, _) =
            LessonPlayer::resume(key.lesson.clone(), BTreeMap::new(), stored.work, stored.screen)
                .unwrap();
        let session = player.go(if nodes.is_empty() { Move::ShowHow } else { Move::Again });
        attempt(&mut player, session.unwrap().unwrap(), nodes);

        let screen = player.screen();
        store.write_task(&mut stored.entry, "", &key, &player.record().work, &screen);
    }
    points(&key, &open(&mut store).work)
}

#[test]
fn trying_again_or_viewing_the_solution_loses_no_point() {
    let leader = points_after(&[vec!["n4"]]);
    assert!((3..9).contains(&leader), "both goals, but not with every seed: {leader}");
    assert_eq!(points_after(&[vec!["n4"], vec!["n1"]]), leader);
    assert_eq!(points_after(&[vec!["n1"], vec![]]), 1);
    assert_eq!(points_after(&[vec![]]), 0);
}

proptest! {
    #![proptest_config(Config { cases: 12, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() })]

    #[test]
    fn several_attempts_earn_what_the_best_one_earns_alone(
        attempts in prop::collection::vec(prop::collection::vec(select(&["n1", "n2", "n3", "n4", "n4"][..]), 0..3), 2..4),
    ) {
        let best = attempts.iter().map(|it| points_after(std::slice::from_ref(it))).max();
        prop_assert_eq!(Some(points_after(&attempts)), best);
    }
}

#[test]
fn a_corrected_goal_is_judged_beyond_the_moment_at_which_the_learner_stopped() {
    let text = "challenge No leader\nlab raft seed=1 load=0\nwhen agreed: try Crash servers.\nallow crash\n\
        goal not agreed for 100ms: Nobody leads.\n";
    let corrected = text.replace("100ms", "5s");
    let key = key_of(text);

    for (nodes, expected) in [(&["n4", "n1", "n2"][..], 2), (&["n4"], 0)] {
        let (mut player, session) = LessonPlayer::begin(key.lesson.clone(), 0).unwrap();
        attempt(&mut player, session, nodes);
        let work = &player.record().work;
        let score = Replay::new(key.clone(), work.clone()).finish().unwrap();
        assert!(score.is_full());

        let submission = write("Ada", &key, work, &score);
        for lessons in [&[text, &corrected][..], &[&corrected]] {
            let rows = grade_files_with(lessons, &[("work.txt", submission.as_bytes())]);
            assert_eq!(rows[0].points.map(|it| it.got), Some(expected), "{rows:?}");
        }
    }
}
