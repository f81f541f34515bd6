//! The progress of a story. Each lab's own tests check its stops and figures.

use std::collections::BTreeMap;

use faultline::labs::{self, ALL};
use faultline_course::course::PATHS;
use faultline_kit::Lab;
use faultline_play::Session;
use faultline_play::story::{Story, StoryProgress};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Span, Time};

fn begin(lab: &'static Lab) -> (StoryProgress, Session) {
    let session = Story::opening(lab, 1).unwrap();
    (StoryProgress::begin(Story::of(session.lab()), &session).unwrap(), session)
}

/// Goes to the next stop, and returns the run's time and digest there.
fn next(progress: &mut StoryProgress, session: &mut Session) -> Option<(Time, String)> {
    progress.go_to_next(session).unwrap().then(|| (session.clock(), session.digest()))
}

#[test]
fn every_story_has_an_opening_and_checks_its_figures() {
    for lab in ALL {
        let story = Story::of(lab);
        let opening = story.problem.chars().count() + story.mechanism.chars().count();
        assert!(!story.problem.is_empty() && opening <= 150, "{}: {opening}", lab.id);
        assert!(story.parts.len() >= 3, "{}", lab.id);

        let figures = story.parts.iter().filter(|it| it.result.is_some()).count();
        assert!(story.parts.iter().all(|it| it.result.is_some() == it.expectation.is_some()));
        assert_eq!(figures >= 2, !story.figure.title.is_empty(), "{}", lab.id);
    }
}

#[test]
fn the_stories_of_the_first_hour_are_written() {
    for lab in PATHS[0].labs() {
        let (progress, _) = begin(labs::find(lab.id).unwrap());
        assert!(
            progress.story().parts.iter().flat_map(|part| &part.captions).count() >= 8,
            "{}",
            lab.id
        );
    }
}

#[test]
fn a_written_stop_shows_the_run_of_its_script_whenever_the_story_begins() {
    for lab in PATHS[0].labs() {
        let (mut progress, mut session) = begin(labs::find(lab.id).unwrap());
        session.play_for(Span::from_ms(3_333), u64::MAX);

        while let Some((time, digest)) = next(&mut progress, &mut session) {
            let script = progress.part().map(|part| part.script).unwrap();
            let mut scripted = Session::play_script(&progress.story().scripts[script]).unwrap();
            scripted.play_through(time);

            assert_eq!(scripted.digest(), digest, "{} {}", lab.id, progress.position());
            assert_eq!(scripted.captions().last().unwrap().0.1, time);
        }
    }
}

#[test]
fn the_stops_survive_any_exploring_and_a_reload() {
    for lab in [&labs::bully::LAB, &labs::raft::LAB] {
        let id = lab.id;
        let (mut progress, mut session) = begin(lab);
        let expected: Vec<_> = std::iter::from_fn(|| next(&mut progress, &mut session)).collect();
        assert!(expected.len() > 3, "{id}");

        for seed in 0..3 {
            let (mut progress, mut session) = begin(lab);
            let mut rng = Rng::new(seed, Purpose::Outside(0), 0);
            for (number, stop) in (1..).zip(&expected) {
                assert_eq!(next(&mut progress, &mut session).as_ref(), Some(stop), "{id} {seed}");
                if rng.below(2) == 0 {
                    progress = StoryProgress::resume(progress.address(), &session).unwrap();
                    progress.follow(&session);
                    assert_eq!(progress.position(), number, "{id} {seed}");
                }

                for _ in 0..6 {
                    let crash = format!("crash n{}", 1 + rng.below(3));
                    match rng.below(4) {
                        0 => drop(session.seek_time(Time(rng.below(6_000_000)))),
                        1 => drop(session.act_from_text(&crash)),
                        2 => drop(session.undo()),
                        _ => progress.return_to(rng.below(16) as usize, &mut session).unwrap(),
                    }
                    progress.follow(&session);
                }

                progress.return_to(number, &mut session).unwrap();
                assert_eq!(&(session.clock(), session.digest()), stop, "{id} {seed}");
            }
        }
    }
}

#[test]
fn only_competing_parts_have_a_figure_and_only_from_their_last_stop() {
    let (mut progress, mut session) = begin(&labs::breaker::LAB);
    let mut first_shown = BTreeMap::new();
    while next(&mut progress, &mut session).is_some() {
        for (part, figure) in (1..=6).filter_map(|it| Some((it, progress.figure(it)?))) {
            first_shown.entry(part).or_insert((progress.position(), figure.value.number()));
        }
    }
    assert_eq!(first_shown, [(2, (4, Some(10))), (4, (8, Some(0)))].into());
}

#[test]
fn figures_do_not_follow_the_story_into_another_experiment() {
    let (mut progress, mut session) = begin(&labs::retry::LAB);
    while next(&mut progress, &mut session).is_some() {
        assert_eq!(progress.is_past_figures(), progress.stop().part > 3);
    }
}

#[test]
fn a_story_is_not_offered_with_other_settings() {
    let session = Session::play_script(&"lab breaker rate=51".parse().unwrap()).unwrap();
    assert!(StoryProgress::begin(Story::of(session.lab()), &session).is_none());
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
