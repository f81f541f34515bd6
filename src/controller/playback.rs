//! Playing and seeking: all runs on one clock.

use std::ops::Range;

use faultline_play::analysis::compare::Move;
use faultline_play::explain::announce::Level;
use faultline_play::explain::names::words::format_clock;
use faultline_play::explain::walk::{self, Moment};
use faultline_play::{Halt, RunId};
use faultline_sim::language::{join_sentences, translate};
use faultline_sim::{Span, StepIndex, Time, msg, tr};

use crate::arrival::Arrival;
use crate::pace::Pace;
use crate::travel::{Purpose, Travel};
use crate::{Controller, Direction, Effect, Finding, PlaybackMsg, Redraw, StoryMsg};

/// Maximum elapsed time per frame in milliseconds, so that a tab does not jump ahead after being in the background.
const MAX_FRAME_DURATION_MS: f64 = 100.0;
/// Maximum number of steps per frame, across all runs. When the limit is reached, playback is slower than the selected
/// speed.
const MAX_STEPS_PER_FRAME: u64 = 400;
/// Factor by which both limits grow while a lesson's try plays to its verdict, so that slow frames do not delay it.
const VERDICT_FRAME_FACTOR: u64 = 10;

/// How long playback shows each move of a manual network, in milliseconds.
const MOVE_MS: f64 = 650.0;
/// The additional time for each character of a new caption, in milliseconds.
const CHARACTER_MS: f64 = 30.0;

/// Message shown when playback stops because no events are pending.
const NO_PENDING_EVENTS_MESSAGE: &str = msg!("Nothing will happen by itself.");
/// Message shown when "Next change" finds no change.
const NO_CHANGE_MESSAGE: &str = msg!(
    "Nothing changed for 10 s, and it may stay like this. Choose an action under the picture, or \
    select a node or a link."
);
const NO_CHANGE_YET_MESSAGE: &str =
    msg!("Nothing changed for 10 s. The scenario continues later: press Play, or step again.");
/// Message for a link whose actions no longer reproduce the recorded run.
pub(crate) const DIGEST_MISMATCH_MESSAGE: &str = msg!(
    "This link was made by another version of Faultline: the same actions now give \
    a different run."
);

/// The source that moves the playhead from one frame to the next.
#[derive(Default)]
pub enum Driver {
    /// Nothing.
    #[default]
    Paused,
    /// Real time, at the [pace](Controller::pace).
    Clock,
    /// The moves of a manual network, one at a time.
    Moves { next_at_ms: f64 },
    /// Nothing yet: a *Step* looks for its moment, one slice per frame.
    Search { direction: Direction, reached: Time, is_long: bool },
    /// A move to a moment.
    Travel(Travel),
    /// Nothing yet: a stop of the story is being read.
    Hold { duration_ms: f64, until_ms: f64 },
    /// The replay of a long linked run, one slice per frame.
    Arrival(Arrival),
}

/// The state of playback.
pub struct Playback {
    pub(crate) driver: Driver,
    /// Whether the user has paused or stepped, and has not played since.
    pub(crate) is_pause_chosen: bool,
    /// The time of the last frame, in milliseconds.
    last_frame_at: Option<f64>,
    /// The time at which playback by the clock pauses, if it only shows the effect of an action.
    pub(crate) stop_time: Option<Time>,
    /// The position of each run when playback started.
    pub start_positions: Vec<StepIndex>,
    /// The speed and the zoom.
    pub pace: Pace,
    /// The result of the latest search, and the run that replays it.
    pub(crate) finding: Option<(RunId, Finding)>,
    pub(crate) steps_by_message: bool,
    /// The destination of the latest step, and the times of the moments around it.
    pub(crate) ticks: Option<(Time, Vec<Time>)>,
    /// Whether the timeline shows only the time around the playhead.
    pub zooms_to_playhead: bool,
    /// The position and time to which "Reset" returns. A lab uses the position, and a comparison uses the time.
    pub initial_position: (StepIndex, Time),
    /// Whether the user has been warned that the link no longer reproduces its recorded run.
    pub(crate) has_warned_of_mismatch: bool,
}

impl Playback {
    pub(crate) fn new(pace: Pace, initial_position: (StepIndex, Time)) -> Playback {
        Playback {
            driver: Driver::Paused,
            is_pause_chosen: false,
            last_frame_at: None,
            stop_time: None,
            start_positions: Vec::new(),
            pace,
            finding: None,
            steps_by_message: false,
            ticks: None,
            zooms_to_playhead: false,
            initial_position,
            has_warned_of_mismatch: false,
        }
    }

    /// Returns whether anything moves the playhead.
    pub fn is_playing(&self) -> bool {
        !matches!(self.driver, Driver::Paused)
    }

    /// Returns whether the picture is in motion. It stands still while a stop of the story is being read.
    pub fn is_moving(&self) -> bool {
        !matches!(self.driver, Driver::Paused | Driver::Hold { .. })
    }

    /// Returns whether playback is on its way to a moment, a caption or a story's stop.
    pub fn is_travelling(&self) -> bool {
        matches!(self.driver, Driver::Search { .. } | Driver::Travel(_) | Driver::Hold { .. })
    }

    /// Returns whether a *Step* is still looking for its moment.
    pub fn is_searching(&self) -> bool {
        matches!(self.driver, Driver::Search { .. })
    }

    /// Returns whether the headline waits for the end of a move.
    pub fn is_between_moments(&self) -> bool {
        self.is_searching()
            || matches!(&self.driver, Driver::Travel(travel) if travel.purpose != Purpose::Passage)
    }

    /// Returns whether a move of *Step*, *Back* or *Next* is under way.
    pub(crate) fn is_in_step(&self) -> bool {
        use Purpose::{Step, Story};
        matches!(
            self.driver,
            Driver::Search { .. }
                | Driver::Travel(Travel { purpose: Step(_) | Story { plays_on: false }, .. })
        )
    }

    /// Returns whether the button that starts playback now pauses it.
    pub fn offers_pause(&self) -> bool {
        self.is_playing() && !self.is_in_step()
    }

    /// Returns the purpose of the current move, if it leads to a stop of the story.
    pub(crate) fn story_travel(&self) -> Option<Purpose> {
        match self.driver {
            Driver::Travel(Travel { purpose: purpose @ Purpose::Story { .. }, .. }) => {
                Some(purpose)
            }
            _ => None,
        }
    }

    /// Decides whether the story continues after the stop that it is playing to. Returns false if there is none.
    pub(crate) fn set_story_plays_on(&mut self, value: bool) -> bool {
        let Driver::Travel(Travel { purpose: Purpose::Story { plays_on }, .. }) = &mut self.driver
        else {
            return false;
        };
        *plays_on = value;
        true
    }

    pub(crate) fn pause(&mut self) {
        self.driver = Driver::Paused;
    }

    /// Returns the real time since the last frame, up to `most_ms`.
    fn advance_frame_clock(&mut self, now_ms: f64, most_ms: f64) -> Span {
        let elapsed = now_ms - self.last_frame_at.replace(now_ms).unwrap_or(now_ms);
        Span((elapsed.clamp(0.0, most_ms) * 1_000.0) as u64)
    }
}

impl Controller {
    /// Returns the state of playback.
    pub fn playback(&self) -> &Playback {
        &self.playback
    }

    /// Returns whether playback and the timeline count moves. Compared runs share only their clock.
    pub fn plays_by_move(&self) -> bool {
        self.runs.has_single_side() && self.session(0).is_network_manual()
    }

    pub(crate) fn handle_playback(&mut self, side: usize, message: PlaybackMsg) -> Option<Redraw> {
        let is_playing = self.playback.is_playing();

        match message {
            PlaybackMsg::Frame => return self.play_frame(),
            PlaybackMsg::SetPlaying(true) if self.playback.is_travelling() => {
                self.playback.driver = Driver::Clock;
            }
            PlaybackMsg::SetPlaying(plays) if plays == is_playing => return None,
            PlaybackMsg::SetPlaying(false) => self.pause_and_say_so(),
            PlaybackMsg::Toggle | PlaybackMsg::SetPlaying(true) => self.toggle_play(),
            PlaybackMsg::Interrupt => self.playback.pause(),
            PlaybackMsg::PageHidden if !is_playing || self.arrival_progress().is_some() => {
                return None;
            }
            PlaybackMsg::PageHidden => {
                self.playback.pause();
                self.notifier.notify(tr!("Paused because the page was hidden.").into());
            }
            PlaybackMsg::Step(direction) => {
                self.playback.is_pause_chosen = true;
                self.step(direction);
            }
            PlaybackMsg::TurnPage(direction) => self.turn_page(direction),
            PlaybackMsg::Navigate(to) => {
                self.playback.is_pause_chosen = true;
                self.apply_move(to);
            }
            PlaybackMsg::Reset if self.story_bar().is_some() => {
                self.handle_story(StoryMsg::Restart)
            }
            PlaybackMsg::Reset => self.edit_own_run(Controller::reset),
            PlaybackMsg::ToStep(position) => self.go_to_step(side, position),
            PlaybackMsg::PastStep(step, time) => self.go_past_step(step, time),
            PlaybackMsg::ToTime(time) if let Some((_, at)) = &mut self.markers.drag => *at = time,
            PlaybackMsg::ToTime(time) => self.go_to_time(time),
            PlaybackMsg::Seek(time) => self.seek(time),
            PlaybackMsg::Narrate(span) => self.narrate(span),
            PlaybackMsg::StepByMessage => self.playback.steps_by_message = true,
            PlaybackMsg::ZoomToPlayhead(zooms) => self.playback.zooms_to_playhead = zooms,
            PlaybackMsg::Zoom(by) => self.playback.pace.zoom_by(by),
            PlaybackMsg::SetSpeed(speed) => {
                self.playback.pace.fix_speed(speed);
                let span = self.playback.pace.tempo();
                self.notifier.announce(&tr!("1 second on screen is {span} of simulated time."));
            }
            PlaybackMsg::UseAutomaticSpeed(speed) => {
                self.playback.pace.set_speed(speed);
                self.playback.pace.make_automatic();
            }
        }
        Some(Redraw::Page)
    }

    pub(crate) fn toggle_play(&mut self) {
        if self.is_preparing() {
            return;
        }
        self.playback.is_pause_chosen = self.playback.offers_pause();
        if self.playback.is_pause_chosen {
            if !self.stop_playing_story() {
                self.playback.pause();
            }
            return self.notifier.announce(tr!("Paused."));
        }
        if let Some(excerpt) = self.options.excerpt {
            return self.play_excerpt(excerpt);
        }
        if self.play_story() {
            return;
        }

        self.start(Driver::Clock);
        self.notifier.announce(tr!("Playing."));
    }

    /// Prepares the announcements of what happens next. The card has the captions and the outcome.
    fn narrate(&mut self, span: Span) {
        self.notifier.untold = walk::events(self.session(0), self.runs.clock() + span);
    }

    fn pause_and_say_so(&mut self) {
        self.playback.pause();
        self.notifier.announce(tr!("Paused."));
    }

    /// Pauses playback that would continue beyond the host's stop time.
    pub(crate) fn pause_at_stop_time(&mut self) -> Option<Redraw> {
        let is_advancing = match &self.playback.driver {
            Driver::Paused | Driver::Arrival(_) => false,
            Driver::Clock | Driver::Moves { .. } | Driver::Hold { .. } => true,
            Driver::Search { direction, .. } => *direction == Direction::Forward,
            Driver::Travel(travel) => travel.purpose != Purpose::Step(Direction::Back),
        };
        if !is_advancing || self.runs.clock() < self.options.stop_time? {
            return None;
        }

        self.pause_and_say_so();
        Some(Redraw::Page)
    }

    pub(crate) fn start(&mut self, driver: Driver) {
        self.playback.driver = driver;
        self.playback.last_frame_at = None;
        self.playback.stop_time = None;
        self.playback.start_positions = self.positions();
        self.selection.hovered_step = None;
    }

    /// Performs the main button's action. A paused run then plays, unless the user has chosen the pause or prefers
    /// reduced motion.
    pub(crate) fn act_and_play(&mut self, act: impl FnOnce(&mut Controller)) {
        let is_idle = !self.playback.is_playing()
            && !self.playback.is_pause_chosen
            && self.displays[0].moment().is_none();
        let before = self.past_actions();
        act(self);

        let plays = is_idle
            && !self.environment.reduces_motion
            && !self.plays_by_move()
            && self.past_actions() != before;
        if plays && !self.playback.is_playing() {
            self.toggle_play();
        }
    }

    /// Advances the runs by one animation frame.
    fn play_frame(&mut self) -> Option<Redraw> {
        self.has_requested_frame = false;
        // A script or an action may switch the network to manual and back during playback.
        match (std::mem::take(&mut self.playback.driver), self.plays_by_move()) {
            (Driver::Paused, _) => None,
            (Driver::Arrival(arrival), _) => Some(self.arrival_frame(arrival)),
            (Driver::Search { direction, .. }, _) => {
                self.step(direction);
                if let Driver::Search { is_long, .. } = &mut self.playback.driver {
                    *is_long = true;
                }
                Some(Redraw::Page)
            }
            (Driver::Travel(travel), _) => {
                let now_ms = self.environment.now_ms;
                let elapsed = self.playback.advance_frame_clock(now_ms, f64::INFINITY);
                Some(self.travel_frame(travel, elapsed))
            }
            (hold @ Driver::Hold { until_ms, .. }, _) if self.environment.now_ms < until_ms => {
                self.playback.driver = hold;
                None
            }
            (Driver::Hold { .. }, _) => {
                self.play_to_next_stop(true);
                Some(Redraw::Page)
            }
            (Driver::Moves { next_at_ms }, true) if self.environment.now_ms < next_at_ms => {
                self.playback.driver = Driver::Moves { next_at_ms };
                None
            }
            (Driver::Moves { .. } | Driver::Clock, true) => Some(self.play_next_move()),
            (Driver::Moves { .. } | Driver::Clock, false) => Some(self.play_by_clock()),
        }
    }

    fn play_by_clock(&mut self) -> Redraw {
        let before = self.positions();
        self.direct_latest_action();
        let shows_action = self.playback.pace.has_action_rhythm();
        let factor =
            if shows_action && self.guidance().is_some() { VERDICT_FRAME_FACTOR } else { 1 };
        let steps_max = MAX_STEPS_PER_FRAME * factor;

        let most_ms = MAX_FRAME_DURATION_MS * factor as f64;
        let on_screen = self.playback.advance_frame_clock(self.environment.now_ms, most_ms);
        let pace = self.pace();
        let span = self.rhythm().and_then(|rhythm| rhythm.passes(self.runs.clock(), on_screen));
        let span = span.unwrap_or(Span(pace.us() * on_screen.us() / 1_000_000));
        let stop_time = self.playback.stop_time;
        let span = stop_time.map_or(span, |time| span.min(time.since(self.runs.clock())));
        self.playback.pace.show(pace);

        let mut halt = self.runs.play_for(span, steps_max);
        // Playback started at a `stop` line of the script, so continue past that line instead of stopping again.
        if halt == Halt::Stop && self.positions() == self.playback.start_positions {
            self.warn_of_digest_mismatch();
            halt = self.runs.play_for(span, steps_max);
        }
        let after = self.positions();
        self.announce_events(before.iter().zip(&after).map(|(from, to)| *from..*to).collect());

        if stop_time.is_some_and(|time| self.runs.clock() >= time) {
            self.displays[0].headline.allow_next();
            self.refresh(false);
            self.notifier.announce_last_headline(self.displays[0].headline.get());
            return Redraw::Page;
        }
        if matches!(halt, Halt::There | Halt::Unchanged | Halt::Busy) {
            self.playback.driver = Driver::Clock;
            return Redraw::Frame { has_stepped: before != after };
        }

        // The lesson tells the outcome, and the last headline that was read out may be outdated.
        if self.host.as_ref().is_some_and(|host| host.guidance().is_some() && !host.is_narrating())
        {
            self.notifier.clear_announcement();
        }
        // A notice would distract from the result of an action. It appears if the user presses Play again.
        let shows_result = shows_action && after != self.playback.start_positions;
        if halt != Halt::Quiet || !shows_result {
            self.report_halt(halt);
        }
        Redraw::Page
    }

    fn play_next_move(&mut self) -> Redraw {
        let before = self.caption().map(str::to_string);
        let halt = self.runs.session(0).step_move();

        if halt == Halt::There && self.session(0).next_at().is_some() {
            let new_caption = self.caption().filter(|it| Some(*it) != before.as_deref());
            let reading_ms = CHARACTER_MS * new_caption.map_or(0, str::len) as f64;
            let next_at_ms = self.environment.now_ms + MOVE_MS + reading_ms;
            self.playback.driver = Driver::Moves { next_at_ms };
        } else {
            self.report_halt(halt);
        }

        self.displays[0].headline.allow_next();
        self.announce_current_events();
        Redraw::Page
    }

    /// Steps forwards or backwards. Stepping by message considers only the selected node's messages.
    pub(crate) fn apply_move(&mut self, to: Move) {
        let node = self.selection.selection.node();
        self.seek_with(|controller| controller.runs.go(to, node));
        self.playback.ticks = None;

        if let Some(session) = self.runs.single_session().filter(|it| !it.is_network_manual()) {
            let moment = Moment::last_event(session);
            self.displays[0].show_moment(session, moment);
        }
    }

    pub(crate) fn go_to_time(&mut self, time: Time) {
        self.seek_with(|controller| controller.runs.go_to(time));
    }

    pub(crate) fn go_to_step(&mut self, side: usize, position: StepIndex) {
        // In a comparison, a dialog would hide the runs.
        if !self.runs.has_single_side() {
            self.effects.push(Effect::CloseDialog);
        }
        self.seek_with(|controller| controller.runs.go_to_step(side, position));
    }

    fn go_past_step(&mut self, step: StepIndex, time: Time) {
        self.seek_with(|controller| match controller.runs.single_session() {
            Some(session) => {
                session.seek_far(step + 1);
                Halt::There
            }
            None => controller.runs.seek_extending_run(time),
        });
    }

    fn seek(&mut self, time: Time) {
        self.seek_with(|controller| match controller.runs.seek_extending_run(time) {
            Halt::Quiet if controller.plays_by_move() => Halt::There,
            halt => halt,
        });
    }

    /// Pauses, moves the runs with `go`, and announces the new position.
    pub(crate) fn seek_with(&mut self, go: impl FnOnce(&mut Controller) -> Halt) {
        self.playback.pause();
        self.selection.hovered_step = None;

        let halt = go(self);
        self.report_halt(halt);
        self.announce_current_events();
    }

    fn reset(&mut self) {
        self.playback.pause();
        let kept = self.runs.begin_again(self.playback.initial_position);
        self.note_edit();

        let mut text = tr!("Reset. {time}.", time = format_clock(self.runs.clock()));
        self.notifier.toast = None;
        if let Some(run) = kept {
            text = join_sentences(&[&*text, tr!("The run with your actions is saved.")]);
            self.notifier.show_toast(text.clone(), Some(run));
        }
        self.notifier.announce(&text);
    }

    pub(crate) fn report_halt(&mut self, halt: Halt) {
        let is_script_waiting =
            || self.runs.sides().iter().any(|side| side.session().waits_for().is_some());
        let text = match halt {
            Halt::Stop => return self.warn_of_digest_mismatch(),
            Halt::There | Halt::Busy => return,
            Halt::Unchanged if is_script_waiting() => NO_CHANGE_YET_MESSAGE,
            Halt::Unchanged => NO_CHANGE_MESSAGE,
            // The stage already shows that all nodes are down, and offers a restart.
            Halt::Quiet if self.are_all_nodes_down() => return,
            Halt::Quiet if self.plays_by_move() => {
                msg!("It is your move: deliver a message or fire a timer.")
            }
            Halt::Quiet => NO_PENDING_EVENTS_MESSAGE,
            Halt::Full => msg!("This run has reached the maximum length. Start a new one."),
        };

        self.notifier.show_toast(translate(text).to_string(), None);
    }

    /// Warns, once, if the run has ended with a different digest than its link recorded.
    pub(crate) fn warn_of_digest_mismatch(&mut self) {
        if self.session(0).has_digest_mismatch() && !self.playback.has_warned_of_mismatch {
            self.playback.has_warned_of_mismatch = true;
            self.notifier.show_toast(translate(DIGEST_MISMATCH_MESSAGE).to_string(), None);
        }
    }

    /// Returns the position of each run.
    pub(crate) fn positions(&self) -> Vec<StepIndex> {
        self.runs.sides().iter().map(|side| side.session().position()).collect()
    }

    /// Announces the headline of a playback frame, or its events if the user wants all of them or compares runs.
    /// `passed` holds each run's range of steps.
    fn announce_events(&mut self, passed: Vec<Range<StepIndex>>) {
        let level = self.environment.announcement_level;
        if let (Level::KeyEvents, [display]) = (level, &self.displays[..]) {
            return self.notifier.announce_headline(display.headline.get());
        }

        let mut last = None;
        let mut count = 0;
        for (side, steps) in passed.into_iter().enumerate() {
            let marks = self.session(side).marks();
            if let Some((step, own_count)) = level.last_announced(marks, steps) {
                count += own_count;
                last = last.max(marks.get(step).map(|mark| (mark.time, side, step)));
            }
        }

        let text = last.and_then(|(_, side, step)| {
            let session = self.runs.session(side);
            let step = session.step_at(step)?;
            let sentence = session.sentence(&step);
            let name = &self.runs.sides()[side].name;
            Some(if name.is_empty() {
                sentence
            } else {
                tr!("{label}: {value}", label = name, value = sentence)
            })
        });
        self.notifier.announce_events(text, count);
    }
}
