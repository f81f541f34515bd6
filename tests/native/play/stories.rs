//! The progress of a story. Each lab's own tests check its points and figures.

use faultline::labs::{self, ALL, Setup};
use faultline::sim::rng::{Purpose, Rng};
use faultline::sim::{Span, Time};
use faultline_play_core::Session;
use faultline_play_core::explain::story::{NextMove, Story, StoryProgress};

fn begin(lab: &str) -> (StoryProgress, Session) {
    let session = Story::opening(labs::find(lab).unwrap(), 1).unwrap();
    (StoryProgress::begin(Story::of(&session), &session).unwrap(), session)
}

/// Plays to the next point, and returns the run's digest there.
fn press(progress: &mut StoryProgress, session: &mut Session) -> String {
    let point = progress.advance(session).unwrap();
    session.play_through(point);
    progress.follow(session);
    session.digest()
}

#[test]
fn every_press_of_every_lab_has_a_checked_figure() {
    for lab in ALL {
        let Story { steps, .. } = Story::of(&Session::new(Setup::new(lab, 1)).unwrap());
        assert!(
            steps.len() >= 3 && steps.iter().all(|it| it.result.and(it.expectation).is_some()),
            "{}",
            lab.id
        );
    }
}

#[test]
fn the_points_survive_any_exploring_and_a_reload() {
    let (mut progress, mut session) = begin("bully");
    let expected: Vec<_> = (0..5).map(|_| press(&mut progress, &mut session)).collect();

    for seed in 0..6 {
        let (mut progress, mut session) = begin("bully");
        let mut rng = Rng::new(seed, Purpose::Outside(0), 0);
        for (number, digest) in (1..).zip(&expected) {
            assert_eq!(&press(&mut progress, &mut session), digest, "{seed}");
            for _ in 0..8 {
                match rng.below(5) {
                    0 => drop(session.seek_time(Time(rng.below(6_000_000)))),
                    1 => drop(session.act_from_text(&format!("crash n{}", 1 + rng.below(5)))),
                    2 => drop(session.undo()),
                    3 => progress.return_to(rng.below(5) as usize, &mut session).unwrap(),
                    _ => {
                        progress = StoryProgress::resume(&progress.address(), &mut session).unwrap()
                    }
                }

                progress.follow(&session);
            }

            progress.return_to(number, &mut session).unwrap();
            assert_eq!(&session.digest(), digest, "{seed}");
        }
    }
}

#[test]
fn an_interrupted_press_continues_and_keeps_its_figure_until_the_point() {
    let (mut progress, mut session) = begin("bully");
    progress.advance(&mut session).unwrap();
    session.play_for(Span::from_secs(1), u64::MAX);
    progress.follow(&session);
    assert_eq!(
        (progress.next_move(&session), progress.figure(1)),
        (Some(NextMove::Continue), None)
    );
    press(&mut progress, &mut session);
    assert_eq!((session.inputs().len(), progress.figure(1).unwrap().value.number()), (1, Some(1)));
}

#[test]
fn a_story_is_not_offered_with_other_settings() {
    let session = Session::play_script(&"lab breaker rate=51".parse().unwrap()).unwrap();
    assert!(StoryProgress::begin(Story::of(&session), &session).is_none());
}

#[test]
fn a_press_during_an_election_waits_for_the_leader() {
    let story = Story::parse("press: Kill it\ndo: crash {leader}\npoint: new_leader").unwrap();
    let mut session = Session::new(Setup::new(labs::find("raft").unwrap(), 1)).unwrap();
    let mut progress = StoryProgress::begin(story, &session).unwrap();

    progress.advance(&mut session).unwrap();
    assert_eq!(session.inputs().next().unwrap().input.to_string(), "crash n4");
}

#[test]
fn a_replay_has_the_new_value_from_the_start() {
    let mut session =
        Session::play_script(&"lab retry\n1s set attempts 2".parse().unwrap()).unwrap();
    session.seek_time(Time(2_000_000));
    for action in ["crash d1", "set attempts 3"] {
        session.act_from_text(action).unwrap();
    }

    session.replay_with("attempts", 3).unwrap();
    assert_eq!(
        (session.setup().param("attempts"), session.inputs().len(), session.clock()),
        (3, 1, Time(2_000_000))
    );
}
