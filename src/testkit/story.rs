//! Plays a lab's story as the page does, and checks its points, its figures and its moments.

use std::path::Path;

use faultline_kit::headline::Facts;
use faultline_play_core::explain::headline::CheckedHeadline;
use faultline_play_core::explain::moments::Moments;
use faultline_play_core::explain::story::{NextMove, Story, StoryProgress};
use faultline_play_core::{CHANGE_MAX, Session};
use faultline_sim::{Fact, Span, Time};

use crate::cases::{SECTION_MARK, recording};
use crate::drawn::Drawn;
use crate::{Suite, effort};

/// The real seconds that a user waits before the first press.
const WAITS: [u64; 5] = [0, 4, 12, 2, 30];

/// Presses through the story with several seeds, beginning at several times.
pub fn each_press_of_the_story_makes_its_point(Suite { lab, .. }: &Suite) {
    for (seed, wait) in (1..=effort(5, 10)).zip(WAITS.iter().cycle()) {
        let mut session =
            Story::opening(lab, seed).unwrap_or_else(|why| panic!("story.txt: {why}"));
        let story = Story::of(&session);
        let Some(mut progress) = StoryProgress::begin(story.clone(), &session) else { return };

        let tempo = session.tempo().unwrap_or(Span::from_secs(1));
        session.play_for(Span(tempo.us() * wait), u64::MAX);
        for (number, step) in (1..).zip(&story.steps) {
            let point = progress
                .advance(&mut session)
                .unwrap_or_else(|why| panic!("{}: {why}", step.label));
            if seed == 1 {
                check_moments(&mut session, point);
            }

            session.play_through(point);
            progress.follow(&session);
            let run = session.run();
            let scene = session.scene();
            let script = session.script_to_here();
            let id = CheckedHeadline::of(lab, run, &scene).id;

            assert!(step.point.contains(&id), "“{}” ends with `{id}`:\n{script}", step.label);
            let figures = [("figure", number), ("previous", number - 1)].into_iter();
            let figures: Vec<_> = figures
                .filter_map(|(name, it)| Some((name, progress.figure(it)?.value.clone())))
                .collect();

            if let Some(condition) = step.expectation {
                let result = Facts::new(Some(run), &scene).evaluate(condition, figures.clone());
                assert_eq!(
                    result,
                    Ok(Fact::Flag(true)),
                    "`{condition}` with {figures:?}:\n{script}"
                );
            }
        }

        assert_eq!(progress.next_move(&session), Some(NextMove::End));
        let has_ending = story.measure.title.is_empty() || !session.service().failed;
        assert!(has_ending, "the story ends in a failure:\n{}", session.script_to_here());
    }
}

/// Compares the texts of the picture at each point of the story with `tests/story_pictures.txt`, if the lab has that file.
#[doc(hidden)]
pub fn story_pictures_are_as_recorded(Suite { lab, .. }: &Suite) {
    let file = Path::new("tests/story_pictures.txt");
    if !file.exists() {
        return;
    }

    let mut session = Story::opening(lab, 1).unwrap_or_else(|why| panic!("story.txt: {why}"));
    let story = Story::of(&session);
    let mut progress = StoryProgress::begin(story.clone(), &session).expect("the lab has a story");
    let mut actual = String::new();
    for step in &story.steps {
        let point =
            progress.advance(&mut session).unwrap_or_else(|why| panic!("{}: {why}", step.label));
        session.play_through(point);
        progress.follow(&session);

        actual += &format!("{SECTION_MARK}{}\n", step.label);
        actual.extend(recording::wrap(Drawn::of(&session).texts()).into_iter().map(|it| it + "\n"));
    }

    let result = recording::read(file).and_then(|it| recording::compare(file, &it, &actual));
    result.unwrap_or_else(|why| panic!("{}\n{why}", file.display()));
}

/// Steps to `end`, and checks that a new search finds the same moments on the way back.
fn check_moments(session: &mut Session, end: Time) {
    let mut forward = Moments::default();
    let mut backward = Moments::default();
    let mut visited = Vec::new();
    while session.clock() < end {
        // A step of the greatest length has found no moment.
        let start = session.clock();
        let moment = forward.next(session);
        session.play_through(moment.time.min(end));
        visited.extend(Some(moment).filter(|it| it.time < end && it.time < start + CHANGE_MAX));
    }

    for moment in visited.iter().rev() {
        assert_eq!(
            backward.previous(session).as_ref(),
            Some(moment),
            "{}",
            session.script_to_here()
        );
        session.play_through(moment.time);
    }
}
