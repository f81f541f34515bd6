//! The parts of the page that belong to the lab's story.

use yew::prelude::{Html, html};

use faultline_course::lesson::Spotlight;
use faultline_picture::text_metrics;
use faultline_play::story::{NextMove, Story};
use faultline_sim::language::markup::AuthorText;
use faultline_sim::language::{join_sentences, translate};
use faultline_sim::tr;

use crate::dock::StoryBar;
use crate::state::Layout;
use crate::widgets::render_prose;

use super::Player;

/// Returns the story's longest sentence, for which the headline keeps room.
pub fn longest_caption(story: &Story) -> Option<&str> {
    let captions = story.parts.iter().flat_map(|part| &part.captions).map(|it| translate(&it.text));
    captions.max_by_key(|text| text_metrics::width(text, 100.0, true) as u64)
}

/// Renders the story's first sentence in the headline's place, if it has one.
pub fn render_opening(story: &Story) -> Option<Html> {
    (!story.problem.is_empty()).then(|| {
        html! {
            <div class="headline" data-longest={longest_caption(story).map(String::from)}>
                <p class="say">{ render_prose(translate(story.problem)) }</p>
            </div>
        }
    })
}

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

    /// Renders the story's button for a phone, where it takes the place of the speed.
    pub fn render_story_button(&self) -> Option<Html> {
        let bar = self.story_bar()?;
        if self.window_state.layout != Layout::Phone {
            return None;
        }
        Some(html! { <div class="pace">{ bar.render_button() }</div> })
    }
}
