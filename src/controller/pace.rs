//! The speed of playback, and the span of time that the diagram shows.

use faultline_play::{Rhythm, RunId};
use faultline_sim::{Span, Time};

use crate::Controller;

/// The playback speeds, as simulated time per wall-clock second.
pub const SPEEDS: [Span; 13] = [
    Span::from_ms(1),
    Span::from_ms(2),
    Span::from_ms(5),
    Span::from_ms(10),
    Span::from_ms(20),
    Span::from_ms(50),
    Span::from_ms(100),
    Span::from_ms(200),
    Span::from_ms(500),
    Span::from_secs(1),
    Span::from_secs(5),
    Span::from_secs(20),
    Span::from_secs(60),
];

/// The diagram's zoom levels, as the time span shown.
pub const ZOOM_LEVELS: [Span; 10] = [
    Span::from_ms(50),
    Span::from_ms(100),
    Span::from_ms(200),
    Span::from_ms(400),
    Span::from_ms(800),
    Span::from_ms(1_600),
    Span::from_ms(4_000),
    Span::from_secs(10),
    Span::from_secs(30),
    Span::from_secs(120),
];

/// The diagram spans the simulated time that this many wall-clock seconds of playback cover, unless the user zooms.
const DIAGRAM_PLAYBACK_SECONDS: u64 = 5;

/// Position of the playhead during playback, as a fraction of the diagram's width.
const PLAYHEAD_FRACTION: f64 = 0.74;

/// The chosen speed and zoom, and the variable speeds that may replace that speed.
pub struct Pace {
    /// The selected speed, as an index into [`SPEEDS`].
    pub speed: usize,
    /// The speed of the current frame, as an index into [`SPEEDS`].
    pub effective_speed: usize,
    /// Whether the user has chosen a constant speed, which overrides all variable ones.
    pub(crate) is_fixed: bool,
    /// The scenario's own variable speed, if it has one.
    pub scenario_rhythm: Option<Rhythm>,
    after_action: Option<ActionRhythm>,
    /// The diagram's zoom level, as an index into [`ZOOM_LEVELS`].
    pub zoom: usize,
    /// The start of the diagram's time window.
    pub window_start: Time,
}

/// The pacing for what follows from the latest action.
struct ActionRhythm {
    /// The [actions](Controller::past_actions) for which it was computed.
    actions: (RunId, usize),
    rhythm: Option<Rhythm>,
}

impl Pace {
    /// Returns the automatic pace nearest to `tempo`, the simulated time per real second.
    pub(crate) fn new(tempo: Span) -> Pace {
        let speed = nearest_speed(tempo);
        Pace {
            speed,
            effective_speed: speed,
            is_fixed: false,
            scenario_rhythm: None,
            after_action: None,
            zoom: zoom_for_speed(speed),
            window_start: Time::ZERO,
        }
    }

    /// Returns the selected speed, as simulated time per real second.
    pub fn tempo(&self) -> Span {
        SPEEDS[self.speed]
    }

    /// Returns the time span that the diagram shows.
    pub fn diagram_span(&self) -> Span {
        ZOOM_LEVELS[self.zoom]
    }

    /// Selects a speed, and zooms the diagram to match.
    pub(crate) fn set_speed(&mut self, speed: usize) {
        self.speed = speed.min(SPEEDS.len() - 1);
        self.set_zoom(zoom_for_speed(self.speed));
    }

    pub(crate) fn fix_speed(&mut self, speed: usize) {
        self.set_speed(speed);
        self.is_fixed = true;
    }

    pub(crate) fn make_automatic(&mut self) {
        self.is_fixed = false;
        self.forget_action();
    }

    /// Discards the pacing of the latest action, so that it is computed again.
    pub(crate) fn forget_action(&mut self) {
        self.after_action = None;
    }

    pub(crate) fn has_action_rhythm(&self) -> bool {
        self.after_action.as_ref().is_some_and(|it| it.rhythm.is_some())
    }

    /// Tells the stage how much simulated time passes per real second in this frame.
    pub(crate) fn show(&mut self, pace: Span) {
        self.effective_speed = nearest_speed(pace);
    }

    pub(crate) fn zoom_by(&mut self, by: i32) {
        self.set_zoom(self.zoom.saturating_add_signed(by as isize));
    }

    /// Sets the zoom level, and resets the window so that it shows as much of the past as possible.
    fn set_zoom(&mut self, zoom: usize) {
        self.zoom = zoom.min(ZOOM_LEVELS.len() - 1);
        self.window_start = Time::ZERO;
    }
}

/// Returns the start of a window of length `span` that contains `now`. `window` is the current start, which is kept if
/// possible.
pub fn window_start(now: Time, window: Time, span: Span) -> Time {
    let part = |share: f64| Span((span.us() as f64 * share) as u64);
    let least = now - part(PLAYHEAD_FRACTION);
    if window < least {
        return least;
    }
    if now < window + part(0.08) && window > Time::ZERO {
        return now - part(0.3);
    }
    window
}

impl Controller {
    /// Returns whether the player chooses the pace, or `None` in a comparison, which has only fixed speeds.
    pub fn has_automatic_speed(&self) -> Option<bool> {
        self.runs.has_single_side().then_some(!self.playback.pace.is_fixed)
    }

    /// Returns the simulated time per real second at the playhead.
    pub fn pace(&self) -> Span {
        let variable = self.rhythm().and_then(|rhythm| rhythm.speed_at(self.runs.clock()));
        variable.unwrap_or(self.playback.pace.tempo())
    }

    /// Returns the variable speed that applies: that of a search's result or of a scenario until the user first acts,
    /// and then that of the latest action.
    pub(crate) fn rhythm(&self) -> Option<&Rhythm> {
        if self.has_automatic_speed() != Some(true) {
            return None;
        }

        let pace = &self.playback.pace;
        if let Some(rhythm) = self.shown_finding().and_then(|it| it.walkthrough.rhythm.as_ref()) {
            Some(rhythm)
        } else if pace.scenario_rhythm.is_some() && self.session(0).is_untouched() {
            pace.scenario_rhythm.as_ref()
        } else {
            pace.after_action
                .as_ref()
                .filter(|it| it.actions == self.past_actions())?
                .rhythm
                .as_ref()
        }
    }

    /// Identifies the actions before the playhead: their run, and their number.
    pub fn past_actions(&self) -> (RunId, usize) {
        let session = self.session(0);
        (session.run_id(), session.inputs().take_while(|it| it.step < session.position()).count())
    }

    /// Computes the pacing for the latest action, unless that has been done.
    pub(crate) fn direct_latest_action(&mut self) {
        let actions = self.past_actions();
        let is_known =
            self.playback.pace.after_action.as_ref().is_some_and(|it| it.actions == actions);
        if is_known || self.has_automatic_speed() != Some(true) {
            return;
        }

        let session = self.session(0);
        let tempo = self.playback.pace.tempo();
        let rhythm = match &self.host {
            Some(host) => host.direct(session, tempo),
            None => session.direct(tempo),
        };
        self.set_action_rhythm(rhythm);
    }

    /// Sets the pacing for the latest action.
    pub(crate) fn set_action_rhythm(&mut self, rhythm: Option<Rhythm>) {
        let actions = self.past_actions();
        self.playback.pace.after_action = Some(ActionRhythm { actions, rhythm });
    }
}

/// Returns the index into [`SPEEDS`] that is closest to a tempo.
pub(crate) fn nearest_speed(tempo: Span) -> usize {
    nearest_index(&SPEEDS, tempo)
}

/// Returns the index into [`ZOOM_LEVELS`] that suits a speed.
fn zoom_for_speed(speed: usize) -> usize {
    nearest_index(&ZOOM_LEVELS, Span(SPEEDS[speed].us() * DIAGRAM_PLAYBACK_SECONDS))
}

fn nearest_index(choices: &[Span], wanted: Span) -> usize {
    let distance = |span: &Span| span.us().abs_diff(wanted.us());
    choices.iter().enumerate().min_by_key(|(_, span)| distance(span)).map_or(0, |(index, _)| index)
}
