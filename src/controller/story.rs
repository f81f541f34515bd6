//! The lab's story: its presses, and the choice between its bar and the dock.

use faultline_play_core::explain::headline::suggested_actions;
use faultline_play_core::explain::moments::Moment;
use faultline_play_core::explain::story::{NextMove, Story, StoryProgress};
use faultline_play_core::{RunId, Session};
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Time, tr};

use crate::playback::Driver;
use crate::travel::Purpose;
use crate::{Controller, Direction, Effect, FocusTarget, Selection, StoryMsg, StoryRequest};

/// How long a moment stays on screen: a fixed time, and a time for each word.
const HOLD_MS: f64 = 1_000.0;
const WORD_MS: f64 = 250.0;

/// The learner's choices that outlast a visit.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Preferences {
    /// Whether the learner last chose *Explore*.
    pub explores: bool,
    /// Whether the learner has selected something, which the hint invites them to do.
    pub has_seen_hint: bool,
}

#[derive(Default)]
pub struct StoryState {
    progress: Option<StoryProgress>,
    /// Whether the story has its own bar. In frames and links to other runs, it is only the dock's first button.
    has_bar: bool,
    shows_hint: bool,
    preferences: Preferences,
    /// The moments of a part before its point, with its run and its number.
    part: Option<(RunId, usize, Vec<Moment>)>,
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
            part: None,
        }
    }

    pub fn forget_moments(&mut self) {
        self.part = None;
    }

    fn moments(&self) -> &[Moment] {
        self.part.as_ref().map_or(&[], |(.., moments)| moments)
    }
}

/// The playhead's position among the moments of the current part. The last of them is the part's point.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PartProgress {
    /// The number of moments that have been reached.
    pub reached: usize,
    /// The number of all moments.
    pub total: usize,
    /// How long the current moment stays, in milliseconds, if the story then continues by itself.
    pub hold_ms: Option<f64>,
}

/// The contents of the story's bar.
pub struct StoryBar<'a> {
    /// The presses so far, and their figures.
    pub progress: &'a StoryProgress,
    /// The effect of the main button.
    pub next: NextMove,
    /// The position in the current part, once the story has begun.
    pub part: Option<PartProgress>,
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
            part: self.part_progress(),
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
            Some(NextMove::Continue) => SuggestedAction::new(tr!("Next"), Vec::new()),
            _ => return (actions, false),
        };
        actions.retain(|action| action.inputs != next.inputs && action.label != next.label);
        actions.insert(0, next);
        (actions, true)
    }

    pub(crate) fn handle_story(&mut self, message: StoryMsg) {
        let Some(position) = self.story_progress().map(StoryProgress::position) else { return };

        match message {
            StoryMsg::Advance => self.advance_story(),
            StoryMsg::ReturnTo(press) => {
                self.jump_in_story(|it, session| it.return_to(press, session))
            }
            StoryMsg::Restart => self.jump_in_story(StoryProgress::restart),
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
        let (Some(progress), Some(session)) =
            (&mut self.story.progress, self.runs.single_session())
        else {
            return;
        };
        progress.follow(session);

        let part = progress.point(session).map(|_| (session.run_id(), progress.position()));
        self.story.part.take_if(|(run, number, _)| Some((*run, *number)) != part);
        if let (Some((run, number)), None) = (part, &self.story.part) {
            let moments = progress.moments(session, &mut self.displays[0].moments);
            self.story.part = Some((run, number, moments));
        }
    }

    fn part_progress(&self) -> Option<PartProgress> {
        let point = self.story_point()?;
        let times = self.story.moments().iter().map(|it| it.time).chain([point]);
        let hold_ms = match self.playback.driver {
            Driver::Hold { duration_ms, .. } => Some(duration_ms),
            _ => None,
        };

        Some(PartProgress {
            reached: times.filter(|it| *it <= self.runs.clock()).count(),
            total: self.story.moments().len() + 1,
            hold_ms,
        })
    }

    fn advance_story(&mut self) {
        if self.skip_travel(Purpose::Story) {
            return;
        }

        match self.next_story_move() {
            Some(NextMove::Continue) => self.play_part(false),
            Some(NextMove::Press(_)) => {
                let has_begun = self.change_story(|it, session| it.advance(session).map(drop));
                if has_begun {
                    self.play_part(true);
                }
            }
            _ => {}
        }
    }

    /// Goes to the next moment of the current part. Just after a press, that is the press itself.
    pub(crate) fn play_part(&mut self, is_just_pressed: bool) {
        self.follow_story();
        let now = self.runs.clock();
        let Some(point) = self.story_point() else { return };

        let is_next = |it: &&Moment| it.time > now || is_just_pressed && it.time == now;
        let moment = self.story.moments().iter().find(is_next).cloned();
        let mut stops = vec![now, moment.as_ref().map_or(point, |it| it.time)];
        stops.dedup();

        self.playback.ticks = None;
        self.travel(stops, Purpose::Story, vec![moment]);
    }

    /// Keeps the moment that the story has just reached for long enough to read it, and then continues.
    pub(crate) fn hold_moment(&mut self) {
        let is_before_point = self.story_point() > Some(self.runs.clock());
        let Some(moment) = self.displays[0].moment() else { return };
        if is_before_point && self.plays_story_by_itself() {
            let duration_ms = HOLD_MS + WORD_MS * moment.word_count() as f64;
            let until_ms = self.environment.now_ms + duration_ms;
            self.playback.driver = Driver::Hold { duration_ms, until_ms };
        }
    }

    /// Lets *Play* continue a part that was paused. Returns whether there was one.
    pub(crate) fn resume_story(&mut self) -> bool {
        let is_in_part = self.story_bar().is_some_and(|bar| bar.next == NextMove::Continue);
        let resumes = is_in_part && self.plays_story_by_itself();
        if resumes {
            self.play_part(false);
        }
        resumes
    }

    fn plays_story_by_itself(&self) -> bool {
        !self.environment.reduces_motion && !self.environment.is_presenting
    }

    /// Goes to the story's next or previous stop. Returns false if the run has none.
    pub(crate) fn turn_story(&mut self, direction: Direction) -> bool {
        let now = self.runs.clock();
        let earlier = self.story.moments().iter().rfind(|it| it.time < now);
        let earlier = if direction == Direction::Back && self.story_point() >= Some(now) {
            earlier
        } else {
            None
        };
        if let Some(moment) = earlier.cloned() {
            self.travel(vec![moment.time], Purpose::Step(direction), vec![Some(moment)]);
            return true;
        }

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

    /// Lets the story show another point, and announces it.
    fn jump_in_story(
        &mut self,
        go: impl FnOnce(&mut StoryProgress, &mut Session) -> Result<(), String>,
    ) {
        if self.change_story(go) {
            self.play_to(self.runs.clock());
        }
    }

    /// Lets the story change the session, and returns whether that succeeded.
    fn change_story(
        &mut self,
        go: impl FnOnce(&mut StoryProgress, &mut Session) -> Result<(), String>,
    ) -> bool {
        let Some(progress) = &mut self.story.progress else { return false };
        let session = self.runs.session(0);
        let run = session.run_id();
        let result = go(progress, session);

        if run != session.run_id() {
            self.note_new_run();
        }
        self.notifier.toast = None;
        self.story.forget_moments();
        self.note_edit();

        if let Err(why) = &result {
            self.notifier.show_error(why);
        }
        result.is_ok()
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
