//! The parts of the page that belong to the lab's story.

use faultline_course::lesson::Spotlight;
use faultline_play::story::NextMove;
use faultline_sim::language::markup::AuthorText;
use faultline_sim::language::{join_sentences, translate};
use faultline_sim::tr;

use crate::dock::StoryBar;

use super::Player;

impl Player {
    /// Returns the story's bar, unless the learner is exploring, or needs its place for verbs.
    pub fn story_bar(&self) -> Option<StoryBar<'_>> {
        Some(StoryBar {
            state: self.controller.story_bar().filter(|_| !self.has_verbs_in_dock())?,
            session: self.session(0),
            is_playing: self.controller.playback().offers_pause(),
            dispatch: self.dispatch(0),
        })
    }

    /// Returns the story's opening and its first button in words, until the story has begun.
    pub fn story_opening(&self) -> Option<String> {
        let bar = self.controller.story_bar().filter(|it| it.progress.position() == 0)?;
        let NextMove::Press(button) = bar.next else { return None };
        let story = bar.progress.story();
        let [problem, mechanism] =
            [story.problem, story.mechanism].map(|it| AuthorText::new(translate(it)).to_plain());
        Some(join_sentences(&[problem, mechanism, tr!("Next: “{action}”.", action = button.label)]))
    }

    /// Returns whether the story's bar is shown, and the story has begun but not ended. The picture then gets all the room.
    pub fn is_within_story(&self) -> bool {
        self.controller.story_bar().is_some_and(|bar| {
            bar.progress.position() > 0
                && matches!(bar.next, NextMove::Press(_) | NextMove::Continue)
        })
    }

    /// Returns what a written stop points at. Nothing is highlighted on the way to it.
    pub fn story_spotlight(&self) -> Option<Spotlight> {
        let caption = self.controller.story_caption()?;
        let has_arrived = !self.controller.playback().is_moving();
        let targets = if has_arrived { caption.spotlight.as_slice() } else { &[] };
        Some(Spotlight::new(targets, self.session(0).run()))
    }
}
