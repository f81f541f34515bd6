//! The lab's story: the moves between its stops, and the choice between its bar and the dock.
//!
//! A press acts at once. The run then plays to the next stop in 1 to 2.5 s, and waits for *Next*. *Play* stays at each stop
//! for a second, plus a quarter of a second for each word. In a frame with `stop` or `ui=full`, the story is the dock's
//! first button.

use faultline_kit::Setup;
use faultline_play::Session;
use faultline_play::explain::walk::{Moment, Source};
use faultline_play::story::{Caption, NextMove, Story, StoryAddress, StoryProgress};
use faultline_sim::language::join_sentences;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Time, tr};

use crate::playback::Driver;
use crate::travel::Purpose;
use crate::{
    Controller, Direction, DockButton, Effect, FocusTarget, Host, LabRequest, RunDisplay,
    Selection, StoryMsg, StoryRequest,
};

/// How long *Play* stays at a stop: a fixed time, and a time for each word.
const HOLD_MS: f64 = 1_000.0;
const WORD_MS: f64 = 250.0;

/// The learner's choices that outlast a visit.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Preferences {
    /// Whether the learner has selected something, which the hint invites them to do.
    pub has_seen_hint: bool,
}

#[derive(Default)]
pub struct StoryState {
    progress: Option<StoryProgress>,
    /// Whether the story has its own bar. In frames and links to other runs, it is only the dock's first button.
    has_bar: bool,
    /// Whether the learner has chosen *Explore*. The story then waits at its stop.
    explores: bool,
    shows_hint: bool,
    preferences: Preferences,
}

impl StoryState {
    /// Finds the story's position for a URL. If that names only a stop, the session goes there.
    pub fn new(
        LabRequest { story: request, is_explored, position, .. }: &LabRequest,
        session: &mut Session,
        host: Option<&dyn Host>,
        preferences: Preferences,
    ) -> StoryState {
        let request = *request;
        // A frame with a fixed setup has no story, unless the URL asks for a stop.
        let is_offered = matches!(request, StoryRequest::BeginAt(_))
            || host.is_none_or(|host| host.options().offers_setup);

        let progress = match request {
            StoryRequest::BeginAt(stop @ 1..) => open_at(stop, session),
            StoryRequest::Resume(address) if host.is_none() => {
                let has_time = position.as_ref().is_some_and(|it| it.time.is_some());
                let mut progress = StoryProgress::resume(address, session);
                if let Some(progress) = progress.as_mut().filter(|_| !is_explored) {
                    progress.follow(session);
                }
                if let Some(progress) = progress.as_ref().filter(|_| !has_time) {
                    progress.restore_clock(session);
                }
                progress
            }
            StoryRequest::Begin | StoryRequest::BeginAt(0) if is_offered => {
                StoryProgress::begin(Story::of(session.lab()), session)
            }
            // The story would replace the run that the URL asks for.
            _ => None,
        };

        let shows_hint = request.is_bare() && !preferences.has_seen_hint;
        StoryState {
            has_bar: progress.is_some() && request != StoryRequest::None && host.is_none(),
            progress,
            explores: *is_explored,
            shows_hint,
            preferences,
        }
    }

    /// Returns the setup with which *Explore* begins, unless the session shows an unchanged run with that setup.
    fn playground(&self, session: &Session) -> Option<Setup> {
        let progress = self.progress.as_ref()?;
        let seed = progress.opening_seed();
        let setup = progress.story().playground(session.lab(), seed).ok()?;
        (setup != *session.setup() || session.inputs().len() > 0).then_some(setup)
    }

    fn is_explored(&self) -> bool {
        self.has_bar && self.explores
    }
}

fn open_at(stop: usize, session: &mut Session) -> Option<StoryProgress> {
    let mut progress = StoryProgress::resume(StoryAddress::Stop(stop), session)?;
    progress.return_to(stop, session).ok()?;
    progress.follow(session);
    Some(progress)
}

/// The contents of the story's bar.
pub struct StoryBar<'a> {
    /// The stops so far, and the figures.
    pub progress: &'a StoryProgress,
    /// The effect of the main button.
    pub next: NextMove,
    /// How long the current stop stays, in milliseconds, if the story then continues by itself.
    pub hold_ms: Option<f64>,
    /// Whether to show the hint about selecting and drawing.
    pub shows_hint: bool,
}

impl Controller {
    /// Returns the story's progress while the page is laid out for it: until the learner acts or chooses *Explore*.
    pub fn followed_story(&self) -> Option<&StoryProgress> {
        let is_followed = self.story.has_bar && !self.story.is_explored();
        self.story_progress().filter(|it| is_followed && it.is_shown(self.session(0)))
    }

    /// Returns the bar of a followed story, unless the partition editor is open.
    pub fn story_bar(&self) -> Option<StoryBar<'_>> {
        if self.draft_partition.is_some() {
            return None;
        }

        let hold_ms = match self.playback.driver {
            Driver::Hold { duration_ms, .. } => Some(duration_ms),
            _ => None,
        };
        Some(StoryBar {
            progress: self.followed_story()?,
            next: self.next_story_move()?,
            hold_ms,
            shows_hint: self.story.shows_hint,
        })
    }

    /// Returns whether *Explore* has put the story aside.
    pub fn is_exploring(&self) -> bool {
        self.story.is_explored() && self.runs.has_single_side()
    }

    /// Returns whether *Explore* shows the hint, which stays until the first selection or action.
    pub fn explores_with_hint(&self) -> bool {
        self.story.shows_hint && self.is_exploring() && self.session(0).is_untouched()
    }

    /// Returns whether the learner has left the story, by an action or for *Explore*, and can return to it.
    pub fn has_left_story(&self) -> bool {
        self.story_with_bar().is_some() && self.followed_story().is_none()
    }

    /// Returns whether a speaker's own action has interrupted the story, and if so, whether its walk has been told.
    pub fn detour_in_talk(&self) -> Option<bool> {
        let is_detour = self.environment.is_presenting
            && self.story_with_bar().is_some()
            && !self.story.is_explored()
            && self.followed_story().is_none();
        is_detour.then(|| self.displays[0].moment().is_some_and(|it| it.source == Source::Outcome))
    }

    /// Returns the story's progress, if the story has a bar of its own, even one that is hidden.
    pub fn story_with_bar(&self) -> Option<&StoryProgress> {
        if self.story.has_bar && self.runs.has_single_side() {
            self.story.progress.as_ref()
        } else {
            None
        }
    }

    /// Returns the stop that the story is at, or is playing to.
    pub fn story_caption(&self) -> Option<&Caption> {
        let is_told = self.playback.story_travel().is_some() || self.is_at_story_stop();
        self.story_progress()?.stop().caption.as_ref().filter(|_| is_told)
    }

    /// Returns the number of the stop that the story is playing to.
    pub(crate) fn approached_stop(&self) -> Option<usize> {
        self.playback.story_travel().and(self.story_caption())?;
        self.story_progress().map(StoryProgress::position)
    }

    /// Returns the dock's buttons, and whether the first one continues the story.
    pub fn offered_actions(&self, side: usize) -> (Vec<DockButton>, bool) {
        let mut actions = self.displays[side].buttons.clone();
        actions
            .retain(|it| !it.action.inputs.iter().any(|it| self.runs.would_erase_difference(it)));
        if self.story.has_bar {
            return (actions, false);
        }

        let next = match self.next_story_move() {
            Some(NextMove::Press(button)) => button,
            Some(NextMove::Continue) => SuggestedAction::new(tr!("Next"), Vec::new()),
            _ => return (actions, false),
        };
        actions.retain(|it| it.action.inputs != next.inputs && it.action.label != next.label);
        actions.insert(0, next.into());
        (actions, true)
    }

    pub(crate) fn handle_story(&mut self, message: StoryMsg) {
        let Some(position) = self.story_progress().map(StoryProgress::position) else { return };

        // A selection's verbs would cover what the story shows.
        if self.story.has_bar {
            self.selection.selection = Selection::Nothing;
        }

        match message {
            StoryMsg::Advance => self.advance_story(),
            StoryMsg::ReturnTo(stop) => {
                self.jump_in_story(|it, session| it.return_to(stop, session))
            }
            StoryMsg::Restart => self.jump_in_story(StoryProgress::restart),
            StoryMsg::OpenPlayground => {
                self.handle_story(StoryMsg::Explore(true));
                self.open_playground();
                if !self.environment.reduces_motion && !self.playback.is_playing() {
                    self.toggle_play();
                }
            }
            StoryMsg::Explore(explores) => {
                if explores && position == 0 && self.followed_story().is_some() {
                    self.open_playground();
                }
                self.story.explores = explores;
                self.story.preferences.has_seen_hint |= self.story.shows_hint;
                self.effects.push(Effect::Remember(self.story.preferences));

                if explores {
                    self.stop_playing_story();
                    self.displays[0].put_story_aside();
                    self.effects.push(Effect::Focus(FocusTarget::FirstAction));
                } else {
                    self.handle_story(StoryMsg::ReturnTo(position));
                    self.effects.push(Effect::Focus(FocusTarget::StoryButton));
                }
            }
        }
    }

    fn open_playground(&mut self) {
        let Some(setup) = self.story.playground(self.session(0)) else { return };
        let session = self.runs.session(0);
        session.begin_with(setup).expect("each lab's tests start its playground");

        let start = (session.position(), session.clock());
        self.displays = RunDisplay::of_each(&self.runs);
        self.playback.ticks = None;
        self.playback.pace.forget_action();
        self.effects.push(Effect::SessionReplaced);
        self.note_new_run();
        self.playback.initial_position = start;
    }

    pub(crate) fn dismiss_hint(&mut self) {
        if std::mem::take(&mut self.story.shows_hint) {
            self.story.preferences.has_seen_hint = true;
            self.effects.push(Effect::Remember(self.story.preferences));
        }
    }

    /// Lets the story notice where the run is. At a stop, it shows that stop's sentence.
    pub(crate) fn follow_story(&mut self) {
        if self.story.is_explored() {
            return;
        }
        let (Some(progress), Some(session)) =
            (&mut self.story.progress, self.runs.single_session())
        else {
            return;
        };
        progress.follow(session);

        let has_sentence = self.displays[0].moment().is_some_and(|it| it.time == self.runs.clock());
        if self.is_at_story_stop() && !has_sentence {
            let moment = self.story_moment();
            self.displays[0].show_moment(self.runs.sides()[0].session(), moment);
        }
    }

    /// Returns the sentence of the current stop, at which the run must be.
    pub(crate) fn story_moment(&self) -> Option<Moment> {
        let session = self.runs.sides()[0].session();
        self.story.progress.as_ref()?.moment(session)
    }

    fn advance_story(&mut self) {
        match self.playback.story_travel() {
            Some(purpose) => drop(self.skip_travel(purpose)),
            None => self.play_to_next_stop(matches!(self.playback.driver, Driver::Hold { .. })),
        }
    }

    /// Plays to the next stop, and gives each action on the way an equal share of the time.
    pub(crate) fn play_to_next_stop(&mut self, plays_on: bool) {
        let has_next = self.next_story_move().is_some_and(|it| it != NextMove::End);
        if !has_next || !self.change_story(|it, session| it.advance(session).map(drop)) {
            return;
        }

        let now = self.runs.clock();
        let Some(end) = self.story_stop_time() else { return };
        let actions = self.session(0).inputs().map(|it| it.time).filter(|it| now < *it);
        let mut times: Vec<Time> = [now].into_iter().chain(actions).chain([end]).collect();
        times.dedup();

        self.playback.ticks = None;
        self.travel(times, Purpose::Story { plays_on }, Vec::new());
    }

    /// Announces the stop that has been reached. With `plays_on`, the story continues once it has been read.
    pub(crate) fn tell_story_stop(&mut self, sentence: String, plays_on: bool) {
        self.follow_story();
        let next = self.next_story_move();
        let mut sentences = vec![sentence];
        sentences.extend(self.figure_sentence());

        match &next {
            Some(NextMove::Press(button)) => {
                sentences.push(tr!("Next: “{action}”.", action = button.label))
            }
            Some(NextMove::End) => {
                sentences.push(tr!("The story ends here.").into());
                self.effects.push(Effect::Focus(FocusTarget::StoryEnd));
            }
            _ => {}
        }
        self.notifier.announce_in_full(join_sentences(&sentences));

        if plays_on && next != Some(NextMove::End) {
            let words = self.displays[0].moment().map_or(0, Moment::word_count);
            let duration_ms = HOLD_MS + WORD_MS * words as f64;
            let until_ms = self.environment.now_ms + duration_ms;
            self.playback.driver = Driver::Hold { duration_ms, until_ms };
        }
    }

    /// Returns the figure of the part that ends at the current stop, in words.
    fn figure_sentence(&self) -> Option<String> {
        let progress = self.story_progress().filter(|it| it.is_at_end_of_part())?;
        let figure = progress.figure(progress.stop().part)?;
        let state = [figure.number(), figure.unit()].join(" ");
        Some(tr!("{part}: {state}.", part = progress.part()?.name(), state = state.trim_end()))
    }

    /// Lets *Play* go through the remaining stops. Returns false if the story has not begun, is left, or is over.
    pub(crate) fn play_story(&mut self) -> bool {
        let is_under_way = self.followed_story().is_some_and(|it| it.position() > 0)
            && self.next_story_move() != Some(NextMove::End);
        if is_under_way && !self.playback.set_story_plays_on(true) {
            self.play_to_next_stop(true);
        }
        is_under_way
    }

    /// Makes the story wait at the stop that it is at or is playing to. Returns false if it was doing neither.
    pub(crate) fn stop_playing_story(&mut self) -> bool {
        let is_holding = matches!(self.playback.driver, Driver::Hold { .. });
        if is_holding {
            self.playback.pause();
        }
        is_holding || self.playback.set_story_plays_on(false)
    }

    /// Goes to the story's next or previous stop. Returns false if the run has none.
    pub(crate) fn turn_story(&mut self, direction: Direction) -> bool {
        let position = self.story_progress().map_or(0, StoryProgress::position);
        let is_past_stop = self.story_stop_time() < Some(self.runs.clock());
        let message = match (direction, self.next_story_move()) {
            (Direction::Forward, Some(NextMove::Press(_) | NextMove::Continue)) => {
                StoryMsg::Advance
            }
            (Direction::Back, Some(_)) if position > 0 => {
                StoryMsg::ReturnTo(position - usize::from(!is_past_stop))
            }
            _ => return false,
        };

        self.handle_story(message);
        true
    }

    /// Returns the time of the current stop, unless the learner has left the story or has chosen *Explore*.
    pub(crate) fn followed_stop_time(&self) -> Option<Time> {
        self.story_stop_time().filter(|_| !self.story.is_explored())
    }

    pub(crate) fn is_at_story_stop(&self) -> bool {
        !self.story.is_explored()
            && self.story_progress().is_some_and(|it| it.is_at_stop(self.session(0)))
    }

    /// Returns whether the run is at the story's last stop.
    pub(crate) fn has_told_story(&self) -> bool {
        self.is_at_story_stop() && self.next_story_move() == Some(NextMove::End)
    }

    /// Lets the story show another stop, and announces it.
    fn jump_in_story(
        &mut self,
        go: impl FnOnce(&mut StoryProgress, &mut Session) -> Result<(), String>,
    ) {
        if self.change_story(go) {
            self.show_story_stop();
        }
    }

    /// Shows and announces the stop at which the run is.
    pub(crate) fn show_story_stop(&mut self) {
        self.playback.ticks = None;
        self.travel(vec![self.runs.clock()], Purpose::Story { plays_on: false }, Vec::new());
    }

    /// Lets the story change the session, which ends exploring. Returns whether that succeeded.
    fn change_story(
        &mut self,
        go: impl FnOnce(&mut StoryProgress, &mut Session) -> Result<(), String>,
    ) -> bool {
        let Some(progress) = &mut self.story.progress else { return false };
        let session = self.runs.session(0);
        let before = (session.run_id(), session.inputs().len());
        let result = go(progress, session);
        self.story.explores = false;

        let after = (session.run_id(), session.inputs().len());
        if before.0 != after.0 {
            self.note_new_run();
        } else if before != after {
            self.note_edit();
        }
        self.notifier.toast = None;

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

    fn story_stop_time(&self) -> Option<Time> {
        self.story_progress()?.stop_time(self.session(0))
    }

    fn next_story_move(&self) -> Option<NextMove> {
        let session = self.session(0);
        self.story_progress()?.next_move(session).filter(|it| match it {
            NextMove::Press(button) => button.inputs.iter().all(|input| session.permits(input)),
            _ => true,
        })
    }
}
