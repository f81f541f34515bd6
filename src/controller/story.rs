//! The lab's story: its presses, and the choice between its bar and the dock.

use faultline_play_core::Session;
use faultline_play_core::explain::headline::suggested_actions;
use faultline_play_core::explain::story::{NextMove, Story, StoryProgress};
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Time, tr};

use crate::{Controller, Direction, Effect, FocusTarget, Selection, StoryMsg, StoryRequest};

/// The learner's choices that outlast a visit.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Preferences {
    /// Whether the learner last chose *Explore*.
    pub explores: bool,
    /// Whether the hint about selecting has been shown.
    pub has_seen_hint: bool,
}

#[derive(Default)]
pub struct StoryState {
    progress: Option<StoryProgress>,
    /// Whether the story has its own bar. In frames and links to other runs, it is only the dock's first button.
    has_bar: bool,
    shows_hint: bool,
    preferences: Preferences,
}

impl StoryState {
    /// `may_restart` is false in a frame that forbids new runs, where the story ends before the first one.
    pub fn new(
        request: &StoryRequest,
        session: &mut Session,
        may_restart: bool,
        preferences: Preferences,
    ) -> StoryState {
        let mut story = Story::of(session);
        let offered = story.steps.iter().take_while(|step| may_restart || step.settings.is_none());
        story.steps.truncate(offered.count());

        let progress = match request {
            StoryRequest::Resume(address) => StoryProgress::resume(address, session),
            StoryRequest::Begin | StoryRequest::None => StoryProgress::begin(story, session),
        };
        StoryState {
            has_bar: progress.is_some() && *request != StoryRequest::None,
            progress,
            shows_hint: *request == StoryRequest::Begin && !preferences.has_seen_hint,
            preferences,
        }
    }
}

/// The contents of the story's bar.
pub struct StoryBar<'a> {
    /// The presses so far, and their figures.
    pub progress: &'a StoryProgress,
    /// The effect of the main button.
    pub next: NextMove,
    /// Whether the run is on its way to a point.
    pub is_travelling: bool,
    /// Whether to show the hint about selecting.
    pub shows_hint: bool,
}

impl Controller {
    /// Returns the story's bar, unless the learner is exploring.
    pub fn story_bar(&self) -> Option<StoryBar<'_>> {
        let is_idle =
            self.selection.selection == Selection::Nothing && self.draft_partition.is_none();
        if !self.story.has_bar || self.story.preferences.explores || !is_idle {
            return None;
        }

        Some(StoryBar {
            progress: self.story_progress()?,
            next: self.next_story_move()?,
            is_travelling: self.playback.is_travelling() && !self.playback.is_in_step(),
            shows_hint: self.story.shows_hint,
        })
    }

    /// Returns the story's progress, if the story has a bar of its own, even one that is hidden.
    pub fn story_with_bar(&self) -> Option<&StoryProgress> {
        if self.story.has_bar && self.runs.has_single_side() {
            self.story.progress.as_ref()
        } else {
            None
        }
    }

    /// Returns the dock's actions, and whether the first one continues the story.
    pub fn offered_actions(&self, side: usize) -> (Vec<SuggestedAction>, bool) {
        let mut actions = suggested_actions(self.session(side).lab(), &self.displays[side].scene);
        if self.story.has_bar {
            return (actions, false);
        }

        let next = match self.next_story_move() {
            Some(NextMove::Press(button)) => button,
            Some(NextMove::Continue) => SuggestedAction::new(tr!("Continue"), Vec::new()),
            _ => return (actions, false),
        };
        actions.retain(|action| action.inputs != next.inputs && action.label != next.label);
        actions.insert(0, next);
        (actions, true)
    }

    pub(crate) fn handle_story(&mut self, message: StoryMsg) {
        let Some(position) = self.story_progress().map(StoryProgress::position) else { return };
        self.dismiss_hint();

        match message {
            StoryMsg::Advance => {
                if !self.skip_travel(None) {
                    self.move_in_story(|it, session| it.advance(session));
                }
            }
            StoryMsg::ReturnTo(press) => self.move_in_story(|it, session| {
                it.return_to(press, session).map(|()| session.clock())
            }),
            StoryMsg::Restart => {
                self.move_in_story(|it, session| it.restart(session).map(|()| session.clock()));
            }
            StoryMsg::Explore(explores) => {
                self.story.preferences.explores = explores;
                self.effects.push(Effect::Remember(self.story.preferences));
                self.effects.push(Effect::Focus(FocusTarget::FirstAction));
                if !explores {
                    self.select(0, Selection::Nothing);
                    self.handle_story(StoryMsg::ReturnTo(position));
                }
            }
        }
    }

    pub(crate) fn dismiss_hint(&mut self) {
        if std::mem::take(&mut self.story.shows_hint) {
            self.story.preferences.has_seen_hint = true;
            self.effects.push(Effect::Remember(self.story.preferences));
        }
    }

    /// Lets the story notice where the run is.
    pub(crate) fn follow_story(&mut self) {
        if let (Some(progress), Some(session)) =
            (&mut self.story.progress, self.runs.single_session())
        {
            progress.follow(session);
        }
    }

    /// Goes to the next or previous point. Returns false if the run has none.
    pub(crate) fn turn_story(&mut self, direction: Direction) -> bool {
        let position = self.story_progress().map_or(0, StoryProgress::position);
        let is_past_point = self.story_point() < Some(self.runs.clock());
        let message = match (direction, self.next_story_move()) {
            (Direction::Forward, Some(NextMove::Press(_) | NextMove::Continue)) => {
                StoryMsg::Advance
            }
            (Direction::Back, Some(_)) if position > 0 => {
                StoryMsg::ReturnTo(position - usize::from(!is_past_point))
            }
            _ => return false,
        };

        self.handle_story(message);
        true
    }

    /// Lets the story change the session, and plays to the time that it returns.
    fn move_in_story(
        &mut self,
        go: impl FnOnce(&mut StoryProgress, &mut Session) -> Result<Time, String>,
    ) {
        let Some(progress) = &mut self.story.progress else { return };
        let session = self.runs.session(0);
        let run = session.run_id();
        let result = go(progress, session);

        if run != session.run_id() {
            self.note_new_run();
        }
        self.notifier.toast = None;
        self.note_edit();

        match result {
            Ok(time) => self.play_to(time),
            Err(why) => self.notifier.show_error(&why),
        }
    }

    /// Returns the story's progress. A comparison and a lesson have no story.
    fn story_progress(&self) -> Option<&StoryProgress> {
        let progress = self.story.progress.as_ref()?;
        (self.runs.has_single_side() && self.guidance().is_none()).then_some(progress)
    }

    pub(crate) fn story_point(&self) -> Option<Time> {
        self.story_progress()?.point(self.session(0))
    }

    fn next_story_move(&self) -> Option<NextMove> {
        let session = self.session(0);
        self.story_progress()?.next_move(session).filter(|it| match it {
            NextMove::Press(button) => button.inputs.iter().all(|input| session.permits(input)),
            _ => true,
        })
    }
}
