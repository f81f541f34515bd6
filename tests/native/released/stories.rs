//! Stories without captions, as a release wrote them.

use std::fs;

use faultline::labs::find;
use faultline_kit::{Lab, Setup};
use faultline_play_core::Session;
use faultline_play_core::explain::moments::{Moments, Source};
use faultline_play_core::explain::press::Presses;
use faultline_play_core::explain::story::{Story, StoryProgress};
use faultline_play_core::script::change_setup;
use faultline_testkit::story::check_walked_story;

use super::walked_lab;
use crate::play::moments::{chain_of, ill_formed};

/// Returns each released story, with today's version of its lab.
fn released_stories() -> [(&'static Lab, Story); 7] {
    ["progression", "bully", "raft", "breaker", "retry", "shed", "detectors"].map(|id| {
        let file =
            format!("{}/tests/released/5b1c6d75/stories/{id}.txt", env!("CARGO_MANIFEST_DIR"));
        let lab = find(id).unwrap();
        let story = Story::parse(fs::read_to_string(file).unwrap().leak(), lab).unwrap();
        assert!(!story.is_written() && story.parts.len() >= 4, "{id}");
        (lab, story)
    })
}

/// Returns whether the lab still has the fact that its released story measures. `breaker` has dropped `median-wait`.
fn has_released_figure(lab: &Lab) -> bool {
    lab.id != "breaker"
}

#[test]
fn a_released_story_plays_the_walk_of_each_press_with_whole_sentences_units_and_an_ending() {
    for (lab, story) in released_stories() {
        let id = lab.id;
        let presses = story.parts.len();

        let mut setup = Setup::new(lab, 1);
        change_setup(&mut setup, story.settings).unwrap();
        let mut session = Session::new(setup).unwrap();
        session.run_until_healthy();

        let mut progress = StoryProgress::begin(story, &session).unwrap();
        let mut moments = Moments::default();
        let mut sources = Vec::new();
        while progress.go_to_next(&mut session).unwrap() {
            let moment = progress.moment(&session, &mut moments).unwrap();
            sources.push(moment.source);

            if !progress.is_at_end_of_part() {
                assert_eq!(ill_formed(&[moment]).next(), None, "{id}");
            } else if has_released_figure(lab) {
                assert_ne!(progress.figure(progress.stop().part).unwrap().unit(), "", "{id}");
            }
        }

        assert_eq!(sources.iter().filter(|it| **it == Source::Outcome).count(), presses, "{id}");
        assert!(sources.contains(&Source::Decision), "{id}: {sources:?}");

        let [.., ending] = chain_of(&session, &Presses::of(&session));
        assert!(ending.reached.is_some(), "{id}: the chain has no ending");
    }
}

#[test]
fn a_released_story_passes_the_shared_test_of_its_points_and_figures() {
    for (lab, story) in released_stories().into_iter().filter(|it| has_released_figure(it.0)) {
        check_walked_story(lab, &story, 1, 4);
    }
}

#[test]
fn the_actions_of_a_walked_part_are_one_press_with_its_label() {
    let mut session = Story::opening(&walked_lab::LAB, 1).unwrap();
    let mut progress = StoryProgress::begin(Story::of(&session), &session).unwrap();
    progress.go_to_next(&mut session).unwrap();

    let presses = Presses::of(&session);
    let labels: Vec<_> = presses.all().iter().map(|it| it.label(session.lab())).collect();
    assert_eq!(labels, ["Kill two servers"]);
}

#[test]
fn only_the_point_of_a_part_with_a_good_tone_is_good_news() {
    let story = Story::of(&Story::opening(&walked_lab::LAB, 1).unwrap());
    assert_eq!(["all_up", "two_down"].map(|it| story.is_good_news(it)), [true, false]);
}
