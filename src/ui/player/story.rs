//! The bar of the lab's story.

use yew::prelude::{Html, html};

use faultline_play_core::explain::story::NextMove;
use faultline_sim::tr;

use crate::dock::StoryBar;
use crate::state::Layout;

use super::Player;

impl Player {
    /// Returns the story's bar, unless the learner is exploring.
    pub fn story_bar(&self) -> Option<StoryBar<'_>> {
        let bar = self.controller.story_bar()?;
        Some(StoryBar {
            progress: bar.progress,
            next: bar.next,
            session: self.session(0),
            part: bar.part,
            dispatch: self.dispatch(0),
        })
    }

    /// Returns whether the story's bar is shown, and the story has begun but not ended. The picture then gets all the room.
    pub fn is_within_story(&self) -> bool {
        self.story_bar().is_some_and(|bar| {
            bar.progress.position() > 0
                && matches!(bar.next, NextMove::Press(_) | NextMove::Continue)
        })
    }

    /// Renders the invitation to select something, until the learner has done so once.
    pub fn render_invitation(&self) -> Html {
        html! {
            if self.controller.story_bar().is_some_and(|bar| bar.shows_hint) {
                <div class="invitation"><p>{ tr!("Select any node or link in the picture to break it.") }</p></div>
            }
        }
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
