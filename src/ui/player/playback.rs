//! Playing, stepping and seeking: all runs on one clock.

use std::ops::Range;

use gloo_render::AnimationFrame;

use faultline_play_core::analysis::compare::Move;
use faultline_play_core::explain::announce::Level;
use faultline_play_core::explain::headline::CheckedHeadline;
use faultline_play_core::explain::moments::Moment;
use faultline_play_core::explain::words::format_clock;
use faultline_play_core::{Halt, Rhythm, RunId};
use faultline_sim::language::{join_sentences, translate};
use faultline_sim::{Condition, Span, StepIndex, Time, msg, tr};

use crate::browser;
use crate::diagram::zoom_span;
use crate::keyboard_nav::selected_node;
use crate::state::{Finding, Msg, PlaybackMsg, SPEEDS, StoryMsg, ZOOM_LEVELS};

use super::travel::Travel;
use super::{Player, Redraw};

/// Maximum elapsed time per frame in milliseconds, so that a tab does not jump ahead after being in the background.
const MAX_FRAME_DURATION_MS: f64 = 100.0;
/// Maximum number of steps per frame, across all runs. When the limit is reached, playback is slower than the selected
/// speed.
const MAX_STEPS_PER_FRAME: u64 = 400;
/// Factor by which both limits grow while a lesson's try plays to its verdict, so that slow frames do not delay it.
const VERDICT_FRAME_FACTOR: u64 = 10;
/// The diagram spans the simulated time that this many wall-clock seconds of playback cover, unless the user zooms.
const DIAGRAM_PLAYBACK_SECONDS: u64 = 5;

/// Message shown when playback stops because no events are pending.
const NO_PENDING_EVENTS_MESSAGE: &str = msg!("Nothing will happen by itself.");
/// Message shown when "Next change" finds no change.
const NO_CHANGE_MESSAGE: &str = msg!(
    "Nothing changed for 10 s, and it may stay like this. Choose an action under the picture, or \
                         select a node or a link."
);
const NO_CHANGE_YET_MESSAGE: &str =
    msg!("Nothing changed for 10 s. The scenario continues later: press Play, or step again.");
const HIDDEN_PAGE_MESSAGE: &str = msg!("Paused because the page was hidden.");
/// Message for a link whose actions no longer reproduce the recorded run.
pub const DIGEST_MISMATCH_MESSAGE: &str = msg!(
    "This link was made by another version of Faultline: the same actions now give \
    a different run."
);

/// Playback state: speed, zoom and the visible time window.
pub struct Playback {
    /// The pending animation frame, during playback. Dropping it cancels the request.
    animation_frame: Option<AnimationFrame>,
    /// Timestamp of the last frame, in milliseconds.
    last_frame_at: Option<f64>,
    /// The timestamp from which playback may show the next move of a manual network.
    pub next_move_at: f64,
    /// The position of each run when playback started.
    pub start_positions: Vec<StepIndex>,
    /// The selected speed, as an index into [`SPEEDS`].
    pub speed: usize,
    /// The scenario's own variable playback speed, if it has one.
    pub scenario_rhythm: Option<Rhythm>,
    /// The result of the latest search, and the run that replays it.
    pub finding: Option<(RunId, Finding)>,
    /// The pacing for what follows from the latest action.
    directed_rhythm: Option<Rhythm>,
    /// The run and the number of its actions for which `directed_rhythm` was computed.
    directed_for: Option<(RunId, usize)>,
    /// Whether the user has chosen a constant speed, which overrides both variable speeds.
    pub has_fixed_speed: bool,
    /// The effective speed in the current frame, as an index into [`SPEEDS`].
    pub effective_speed: usize,
    /// The diagram's zoom level, as an index into [`ZOOM_LEVELS`].
    pub zoom: usize,
    pub steps_by_message: bool,
    /// The move that is being animated.
    pub travel: Option<Travel>,
    /// The destination of the latest step, and the times of the moments around it.
    pub ticks: Option<(Time, Vec<Time>)>,
    /// Whether the timeline shows only the time around the playhead.
    pub zooms_to_playhead: bool,
    /// Start of the diagram's time window.
    pub window_start: Time,
    /// The initial position and time, to which "Reset" returns. A lab uses the position, and a comparison uses the
    /// time.
    pub initial_position: (StepIndex, Time),
    /// Whether the user has been warned that the link no longer reproduces its recorded run.
    pub has_warned_of_mismatch: bool,
}

impl Playback {
    /// Creates a paused playback. `tempo` is the simulated time per wall-clock second.
    pub fn new(tempo: Span, begin: (StepIndex, Time)) -> Playback {
        let speed = nearest_index(&SPEEDS, tempo);
        Playback {
            animation_frame: None,
            last_frame_at: None,
            next_move_at: 0.0,
            start_positions: Vec::new(),
            speed,
            scenario_rhythm: None,
            finding: None,
            directed_rhythm: None,
            directed_for: None,
            has_fixed_speed: false,
            effective_speed: speed,
            zoom: zoom_for_speed(speed),
            steps_by_message: false,
            travel: None,
            ticks: None,
            zooms_to_playhead: false,
            window_start: Time::ZERO,
            initial_position: begin,
            has_warned_of_mismatch: false,
        }
    }

    pub fn is_playing(&self) -> bool {
        self.animation_frame.is_some()
    }

    pub fn pause(&mut self) {
        (self.animation_frame, self.travel) = (None, None);
    }

    pub fn is_in_step(&self) -> bool {
        self.travel.as_ref().is_some_and(|it| it.step.is_some())
    }

    /// Tells the stage how much simulated time passes per real second in this frame.
    pub fn show_pace(&mut self, pace: Span) {
        self.effective_speed = nearest_index(&SPEEDS, pace);
    }

    /// Discards the pacing of the latest action, so that it is computed again.
    pub fn forget_direction(&mut self) {
        (self.directed_rhythm, self.directed_for) = (None, None);
    }

    /// Returns the real time that has passed before the frame with timestamp `now`, up to `most` (milliseconds).
    fn advance_frame_clock(&mut self, now: f64, most: f64) -> Span {
        let elapsed = (now - self.last_frame_at.unwrap_or(now)).clamp(0.0, most);
        self.last_frame_at = Some(now);
        Span((elapsed * 1_000.0) as u64)
    }

    /// Sets the zoom level, and resets the window so that it shows as much of the past as possible.
    fn set_zoom(&mut self, zoom: usize) {
        (self.zoom, self.window_start) = (zoom.min(ZOOM_LEVELS.len() - 1), Time::ZERO);
    }

    pub fn zoom_by(&mut self, by: i32) {
        self.set_zoom(self.zoom.saturating_add_signed(by as isize));
    }

    /// Returns the time span that the diagram shows.
    pub fn diagram_span(&self) -> Span {
        zoom_span(self.zoom)
    }
}

impl Player {
    pub fn handle_playback_msg(&mut self, side: usize, msg: PlaybackMsg) -> Redraw {
        match msg {
            PlaybackMsg::Frame(now) => return self.play_frame(now),
            PlaybackMsg::SetPlaying(true) if self.playback.travel.is_some() => {
                self.playback.travel = None
            }
            PlaybackMsg::SetPlaying(on) if on == self.playback.is_playing() => {
                return Redraw::Nothing;
            }
            PlaybackMsg::Toggle | PlaybackMsg::SetPlaying(_) => self.toggle_play(),
            PlaybackMsg::Navigate(to) => self.apply_move(to),
            PlaybackMsg::Step(direction) => self.step(direction),
            PlaybackMsg::Reset if self.story_bar().is_some() => {
                self.handle_story_msg(StoryMsg::Restart)
            }
            PlaybackMsg::Reset => self.reset(),
            PlaybackMsg::ToStep(position) => self.go_to_step(side, position),
            PlaybackMsg::ToFiring { file, line } => self.go_to_firing(side, file, line),
            PlaybackMsg::ToTime(time) if self.editing.is_dragging() => self.editing.drag_to(time),
            PlaybackMsg::ToTime(time) => self.go_to_time(time),
            PlaybackMsg::Seek(time) => {
                self.seek_with(|player| match player.runs.seek_extending_run(time) {
                    Halt::Quiet if player.plays_by_move() => Halt::There,
                    halt => halt,
                })
            }
            PlaybackMsg::StepByMessage => self.playback.steps_by_message = true,
            PlaybackMsg::ZoomToPlayhead(zooms) => self.playback.zooms_to_playhead = zooms,
            PlaybackMsg::SetSpeed(speed) => self.set_speed(speed),
            PlaybackMsg::UseAutomaticSpeed(speed) => {
                (self.playback.speed, self.playback.has_fixed_speed) = (speed, false);
                self.playback.set_zoom(zoom_for_speed(speed));
                self.playback.forget_direction();
            }
        }
        Redraw::All
    }

    pub fn toggle_play(&mut self) {
        if self.is_preparing() {
            return;
        }
        if self.playback.is_playing() && !self.playback.is_in_step() {
            self.playback.pause();
            return self.notifier.announce(tr!("Paused."));
        }
        if let Some(excerpt) = self.excerpt() {
            return self.play_excerpt(excerpt);
        }
        self.start_frames();
        self.notifier.announce(tr!("Playing."));
    }

    pub fn start_frames(&mut self) {
        self.playback.travel = None;
        (self.playback.last_frame_at, self.playback.next_move_at) = (None, 0.0);
        self.playback.start_positions = self.positions();
        self.selection_state.hovered_step = None;
        self.request_frame();
    }

    /// Performs the main button's action. A paused run then plays or, with reduced motion, jumps to the result. It stays
    /// paused for a user who is stepping through it.
    pub fn act_and_show_result(&mut self, act: impl FnOnce(&mut Player)) {
        let is_idle = !self.playback.is_playing() && !self.views[0].is_at_moment();
        let before = self.past_actions();
        act(self);
        if !is_idle
            || self.plays_by_move()
            || !self.runs.has_single_side()
            || self.past_actions() == before
        {
            return;
        }
        let (session, tempo) = (self.runs.session(0), SPEEDS[self.playback.speed]);
        if browser::prefers_reduced_motion() && session.skip_to_result(tempo) {
            let headline = CheckedHeadline::of(session.lab(), session.run(), &session.scene());
            self.notifier.announce(&headline.sentence.text);
        } else if !self.playback.is_playing() {
            self.toggle_play();
        }
    }

    pub fn request_frame(&mut self) {
        let dispatch = self.dispatch(0);
        self.playback.animation_frame = Some(gloo_render::request_animation_frame(move |now| {
            dispatch.emit(Msg::Playback(PlaybackMsg::Frame(now)));
        }));
    }

    /// Advances the runs by one animation frame.
    fn play_frame(&mut self, now: f64) -> Redraw {
        if !self.playback.is_playing() {
            return Redraw::Nothing;
        }
        if let Some(travel) = self.playback.travel.take() {
            let elapsed = self.playback.advance_frame_clock(now, f64::INFINITY);
            return self.travel_frame(travel, elapsed, now);
        }
        if self.plays_by_move() {
            return self.play_move_frame(now);
        }
        let before = self.positions();
        self.direct_latest_action();
        let awaits_verdict = self.playback.directed_rhythm.is_some() && self.guidance().is_some();
        let factor = if awaits_verdict { VERDICT_FRAME_FACTOR } else { 1 };
        let (most, steps) = (MAX_FRAME_DURATION_MS * factor as f64, MAX_STEPS_PER_FRAME * factor);
        let (on_screen, pace) = (self.playback.advance_frame_clock(now, most), self.pace());
        let span = self.rhythm().and_then(|rhythm| rhythm.passes(self.runs.clock(), on_screen));
        let span = span.unwrap_or(Span(pace.us() * on_screen.us() / 1_000_000));
        self.playback.show_pace(pace);
        let mut halt = self.runs.play_for(span, steps);
        // Playback started at a `stop` line of the script, so continue past that line instead of stopping again.
        if halt == Halt::Stop && self.positions() == self.playback.start_positions {
            self.warn_of_digest_mismatch();
            halt = self.runs.play_for(span, steps);
        }
        let after = self.positions();
        self.announce_events(before.iter().zip(&after).map(|(from, to)| *from..*to).collect());
        match halt {
            Halt::There | Halt::Unchanged | Halt::Busy => {
                self.request_frame();
                self.redraw_for_frame(now, before != after)
            }
            Halt::Quiet | Halt::Stop | Halt::Full => {
                self.playback.pause();
                // The lesson tells the outcome, and the last headline that was read out may be outdated.
                if self.guidance().is_some() {
                    self.notifier.clear_announcement();
                }
                // A notice would distract from the result of an action. It appears if the user presses Play again.
                let shows_result = self.playback.directed_rhythm.is_some()
                    && after != self.playback.start_positions;
                if halt != Halt::Quiet || !shows_result {
                    self.report_halt(halt);
                }
                Redraw::All
            }
        }
    }

    /// Steps forwards or backwards. Stepping by message considers only the selected node's messages.
    pub fn apply_move(&mut self, to: Move) {
        let node = selected_node(self.selection_state.selection);
        self.seek_with(|player| player.runs.go(to, node));
        self.playback.ticks = None;
        if let Some(session) = self.runs.single_session().filter(|it| !it.is_network_manual()) {
            let moment = Moment::last_event(session);
            self.views[0].show_moment(session, moment);
        }
    }

    pub fn go_to_time(&mut self, time: Time) {
        self.seek_with(|player| player.runs.go_to(time));
    }

    pub fn go_to_step(&mut self, side: usize, position: StepIndex) {
        // In a comparison, close the dialog, which would hide the runs.
        if !self.runs.has_single_side() {
            self.close_dialog();
        }
        self.seek_with(|player| player.runs.go_to_step(side, position));
    }

    /// Pauses, moves the runs with `go`, and announces the new position.
    pub fn seek_with(&mut self, go: impl FnOnce(&mut Player) -> Halt) {
        self.playback.pause();
        self.selection_state.hovered_step = None;
        let halt = go(self);
        self.report_halt(halt);
        self.announce_current_events();
    }

    fn reset(&mut self) {
        self.playback.pause();
        let kept = self.runs.begin_again(self.playback.initial_position);
        self.reset_view_after_edit();
        let mut text = tr!("Reset. {time}.", time = format_clock(self.runs.clock()));
        self.notifier.toast = None;
        if let Some(run) = kept {
            text = join_sentences(&[&*text, tr!("The run with your actions is saved.")]);
            self.notifier.show_toast(text.clone(), Some(run));
        }
        self.notifier.announce(&text);
    }

    pub fn report_halt(&mut self, halt: Halt) {
        let text = match halt {
            Halt::Stop => return self.warn_of_digest_mismatch(),
            Halt::There | Halt::Busy => return,
            Halt::Unchanged
                if self.runs.sides().iter().any(|side| side.session().waits_for().is_some()) =>
            {
                NO_CHANGE_YET_MESSAGE
            }
            Halt::Unchanged => NO_CHANGE_MESSAGE,
            // The stage already shows that all nodes are down, and offers a restart.
            Halt::Quiet if self.all_nodes_down() => return,
            Halt::Quiet if self.plays_by_move() => {
                msg!("It is your move: deliver a message or fire a timer.")
            }
            Halt::Quiet => NO_PENDING_EVENTS_MESSAGE,
            Halt::Full => msg!("This run has reached the maximum length. Start a new one."),
        };
        self.notifier.show_toast(translate(text).to_string(), None);
    }

    /// Warns, once, if the run has ended with a different digest than its link recorded.
    fn warn_of_digest_mismatch(&mut self) {
        let other = self.runs.sides()[0].session().has_digest_mismatch();
        if other && !std::mem::replace(&mut self.playback.has_warned_of_mismatch, true) {
            self.notifier.show_toast(translate(DIGEST_MISMATCH_MESSAGE).to_string(), None);
        }
    }

    /// Returns whether the player chooses the pace, or `None` in a comparison, which has only fixed speeds.
    pub fn has_automatic_speed(&self) -> Option<bool> {
        self.runs.has_single_side().then_some(!self.playback.has_fixed_speed)
    }

    /// Returns the simulated time per real second at the playhead.
    pub fn pace(&self) -> Span {
        let directed = self.rhythm().and_then(|rhythm| rhythm.speed_at(self.runs.clock()));
        directed.unwrap_or(SPEEDS[self.playback.speed])
    }

    /// Returns the variable speed that applies: that of a scenario or of a search's result until the user first acts,
    /// and then that of the latest action.
    fn rhythm(&self) -> Option<&Rhythm> {
        let Playback { scenario_rhythm, directed_rhythm, directed_for, .. } = &self.playback;
        let scenario = scenario_rhythm.as_ref().filter(|_| self.session(0).is_untouched());
        let directed =
            directed_rhythm.as_ref().filter(|_| *directed_for == Some(self.past_actions()));
        let found = self.shown_finding().and_then(|it| it.walkthrough.rhythm.as_ref());
        found.or(scenario).or(directed).filter(|_| self.has_automatic_speed() == Some(true))
    }

    /// Identifies the actions before the playhead.
    pub fn past_actions(&self) -> (RunId, usize) {
        let session = self.session(0);
        (session.run_id(), session.inputs().take_while(|it| it.step < session.position()).count())
    }

    /// Computes the pacing for the latest action, unless that has been done.
    fn direct_latest_action(&mut self) {
        let actions = Some(self.past_actions());
        if self.has_automatic_speed() != Some(true) || self.playback.directed_for == actions {
            return;
        }
        let (session, tempo) = (self.session(0), SPEEDS[self.playback.speed]);
        self.playback.directed_rhythm = match &self.host {
            Some(host) => host.0.direct(session, tempo),
            None => session.direct(tempo),
        };
        self.playback.directed_for = actions;
    }

    /// Sets a constant speed, and zooms the diagram to match.
    pub fn set_speed(&mut self, speed: usize) {
        self.playback.speed = speed.min(SPEEDS.len() - 1);
        self.playback.has_fixed_speed = true;
        self.playback.set_zoom(zoom_for_speed(self.playback.speed));
        let span = SPEEDS[self.playback.speed];
        self.notifier.announce(&tr!("1 second on screen is {span} of simulated time."));
    }

    /// Pauses playback because the page is hidden.
    pub fn pause_for_hidden_page(&mut self) -> Redraw {
        if !self.playback.is_playing() {
            return Redraw::Nothing;
        }
        self.playback.pause();
        self.notifier.notify(translate(HIDDEN_PAGE_MESSAGE).to_string());
        Redraw::All
    }

    /// Returns the position of each run.
    pub fn positions(&self) -> Vec<StepIndex> {
        self.runs.sides().iter().map(|side| side.session().position()).collect()
    }

    /// Announces the headline of a playback frame, or its events if the user wants all of them or compares runs.
    /// `passed` holds each run's range of steps.
    fn announce_events(&mut self, passed: Vec<Range<StepIndex>>) {
        if let (Level::KeyEvents, [view]) = (self.notifier.level, &self.views[..]) {
            return self.notifier.announce_headline(&view.headline.sentence.text);
        }
        let (mut last, mut count) = (None, 0);
        for (side, steps) in passed.into_iter().enumerate() {
            let marks = self.runs.sides()[side].session().marks();
            if let Some((step, own)) = self.notifier.level.last_announced(marks, steps) {
                count += own;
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

    /// Returns whether every node is down, so that nothing can happen.
    pub fn all_nodes_down(&self) -> bool {
        let nodes = self.views.iter().flat_map(|view| &view.scene.nodes);
        nodes.into_iter().all(|node| node.condition == Condition::Down)
    }
}

/// Returns the index into `ZOOM_LEVELS` that suits a speed.
fn zoom_for_speed(speed: usize) -> usize {
    nearest_index(&ZOOM_LEVELS, Span(SPEEDS[speed].us() * DIAGRAM_PLAYBACK_SECONDS))
}

/// Returns the index of the choice closest to `wanted`.
fn nearest_index(choices: &[Span], wanted: Span) -> usize {
    let far = |span: &Span| span.us().abs_diff(wanted.us());
    let best = choices.iter().enumerate().min_by_key(|(_, span)| far(span));
    best.map_or(0, |(place, _)| place)
}
