//! Stories without captions, as a release wrote them.

use faultline::labs::{Setup, find};
use faultline_play_core::Session;
use faultline_play_core::explain::moments::{Moments, Source};
use faultline_play_core::explain::story::{Story, StoryProgress};
use faultline_play_core::script::change_setup;

#[test]
fn a_released_story_plays_the_walk_of_each_press() {
    for id in ["progression", "bully", "raft", "breaker", "retry", "shed", "detectors"] {
        let file =
            format!("{}/tests/released/5b1c6d75/stories/{id}.txt", env!("CARGO_MANIFEST_DIR"));
        let lab = find(id).unwrap();
        let story = Story::parse(std::fs::read_to_string(file).unwrap().leak(), lab).unwrap();
        let presses = story.parts.len();

        let mut setup = Setup::new(lab, 1);
        change_setup(&mut setup, story.settings).unwrap();
        let mut session = Session::new(setup).unwrap();
        session.run_until_healthy();

        let mut progress = StoryProgress::begin(story, &session).unwrap();
        let mut sources = Vec::new();
        while progress.go_to_next(&mut session).unwrap() {
            sources.push(progress.moment(&session, &mut Moments::default()).unwrap().source);
        }

        assert_eq!(sources.iter().filter(|it| **it == Source::Outcome).count(), presses, "{id}");
        assert!(sources.contains(&Source::Decision), "{id}: {sources:?}");
    }
}
