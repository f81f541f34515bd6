//! The lab's story: its presses, and the choice between its bar and the dock.

use yew::prelude::{Html, html};

use faultline_play_core::Session;
use faultline_play_core::explain::headline::suggested_actions;
use faultline_play_core::explain::story::{NextMove, Story, StoryProgress};
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Time, tr};

use crate::dock::StoryBar;
use crate::route::StoryRequest;
use crate::state::{Direction, Layout, Selection, StoryMsg};
use crate::{browser, keyboard_nav};

use super::Player;

/// Storage keys: whether the learner last chose *Explore*, and whether the hint about selecting has been shown.
const EXPLORES_KEY: &str = "explores";
const HINT_KEY: &str = "selection-hint";

#[derive(Default)]
pub struct StoryState {
    pub progress: Option<StoryProgress>,
    /// Whether the story has its own bar. In frames and links to other runs, it is only the dock's first button.
    pub has_bar: bool,
    is_exploring: bool,
    shows_hint: bool,
}

impl StoryState {
    /// `may_restart` is false in a frame that forbids new runs, where the story ends before the first one.
    pub fn new(request: &StoryRequest, session: &mut Session, may_restart: bool) -> StoryState {
        let mut story = Story::of(session);
        let offered = story.steps.iter().take_while(|step| may_restart || step.settings.is_none());
        story.steps.truncate(offered.count());
        let progress = match request {
            StoryRequest::Resume(address) => StoryProgress::resume(address, session),
            StoryRequest::Begin | StoryRequest::None => StoryProgress::begin(story, session),
        };
        let has_bar = progress.is_some() && *request != StoryRequest::None;
        StoryState {
            progress,
            has_bar,
            is_exploring: has_bar
                && browser::storage_get(EXPLORES_KEY).is_some_and(|it| it == "on"),
            shows_hint: *request == StoryRequest::Begin && browser::storage_get(HINT_KEY).is_none(),
        }
    }

    pub fn dismiss_hint(&mut self) {
        if std::mem::take(&mut self.shows_hint) {
            browser::storage_set(HINT_KEY, "seen");
        }
    }

    fn set_exploring(&mut self, is_exploring: bool) {
        self.is_exploring = is_exploring;
        browser::storage_set(EXPLORES_KEY, if is_exploring { "on" } else { "off" });
    }
}

impl Player {
    pub fn handle_story_msg(&mut self, msg: StoryMsg) {
        let Some(position) = self.story_progress().map(StoryProgress::position) else { return };
        self.story.dismiss_hint();
        match msg {
            StoryMsg::Advance if self.skip_travel(None) => {}
            StoryMsg::Advance => self.move_in_story(|it, session| it.advance(session)),
            StoryMsg::ReturnTo(press) => self.move_in_story(|it, session| {
                it.return_to(press, session).map(|()| session.clock())
            }),
            StoryMsg::Restart => {
                self.move_in_story(|it, session| it.restart(session).map(|()| session.clock()))
            }
            StoryMsg::Explore(is_exploring) => {
                self.story.set_exploring(is_exploring);
                self.pending_focus = Some(keyboard_nav::FIRST_ACTION_SELECTOR.into());
                if !is_exploring {
                    self.select(0, Selection::Nothing);
                    self.handle_story_msg(StoryMsg::ReturnTo(position));
                }
            }
        }
    }

    /// Goes to the next or previous point. Returns false if the run has none.
    pub fn turn_story(&mut self, direction: Direction) -> bool {
        let position = self.story_progress().map_or(0, StoryProgress::position);
        let is_past_point = self.story_point() < Some(self.runs.clock());
        self.handle_story_msg(match (direction, self.next_story_move()) {
            (Direction::Forward, Some(NextMove::Press(_) | NextMove::Continue)) => {
                StoryMsg::Advance
            }
            (Direction::Back, Some(_)) if position > 0 => {
                StoryMsg::ReturnTo(position - usize::from(!is_past_point))
            }
            _ => return false,
        });
        true
    }

    /// Lets the story change the session, and plays to the time that it returns.
    fn move_in_story(
        &mut self,
        go: impl FnOnce(&mut StoryProgress, &mut Session) -> Result<Time, String>,
    ) {
        let (Some(progress), session) = (&mut self.story.progress, self.runs.session(0)) else {
            return;
        };
        let (run, result) = (session.run_id(), go(progress, session));
        if run != session.run_id() {
            self.reset_for_new_run();
        }
        self.notifier.toast = None;
        self.reset_view_after_edit();
        match result {
            Ok(time) => self.play_to(time),
            Err(why) => self.notifier.show_error(&why),
        }
    }

    /// Returns the story's progress. A comparison and a lesson have no story.
    fn story_progress(&self) -> Option<&StoryProgress> {
        self.story
            .progress
            .as_ref()
            .filter(|_| self.runs.has_single_side() && self.guidance().is_none())
    }

    pub fn story_point(&self) -> Option<Time> {
        self.story_progress()?.point(self.session(0))
    }

    fn next_story_move(&self) -> Option<NextMove> {
        let session = self.session(0);
        self.story_progress()?.next_move(session).filter(|it| match it {
            NextMove::Press(button) => button.inputs.iter().all(|input| session.permits(input)),
            _ => true,
        })
    }

    /// Returns the dock's actions, and whether the first one continues the story.
    pub fn offered_actions(&self, side: usize) -> (Vec<SuggestedAction>, bool) {
        let mut actions = suggested_actions(self.session(side).lab(), &self.views[side].scene);
        let next = match self.next_story_move().filter(|_| !self.story.has_bar) {
            Some(NextMove::Press(button)) => button,
            Some(NextMove::Continue) => SuggestedAction::new(tr!("Continue"), Vec::new()),
            _ => return (actions, false),
        };
        actions.retain(|action| action.inputs != next.inputs && action.label != next.label);
        actions.insert(0, next);
        (actions, true)
    }

    /// Returns the story's bar, unless the learner is exploring.
    pub fn story_bar(&self) -> Option<StoryBar<'_>> {
        let is_idle = self.selection_state.selection == Selection::Nothing
            && self.editing.draft_partition.is_none();
        Some(StoryBar {
            progress: self
                .story_progress()
                .filter(|_| self.story.has_bar && !self.story.is_exploring && is_idle)?,
            next: self.next_story_move()?,
            session: self.session(0),
            scene: &self.views[0].scene,
            is_travelling: self.playback.travel.as_ref().is_some_and(|it| it.step.is_none()),
            shows_hint: self.story.shows_hint,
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

    /// Renders the story's button for a phone, where it takes the place of the speed.
    pub fn render_story_button(&self) -> Option<Html> {
        let bar = self.story_bar().filter(|_| self.window_state.layout == Layout::Phone)?;
        Some(html! { <div class="pace">{ bar.render_button() }</div> })
    }
}
