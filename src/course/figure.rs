//! A small figure: a run that plays by itself, with only the parts and controls that its [block](crate::block) names.

mod chart;
mod excerpt;
mod scrubber;
mod slider;

use faultline_kit::Lab;
use faultline_play::script::{self, Action, Script, ScriptError, TIME_MAX};
use faultline_play::share::embed::Embed;
use faultline_play::share::embed::options::Open;
use faultline_play::share::link::{Link, Playhead};
use faultline_play::{Halt, STEPS_PER_MOVE_MAX, Session};
use faultline_sim::{Input, Panel, Scene, Span, Time};

use crate::block::{Block, error_in_line};
use crate::lesson::Spotlight;
use crate::prose::{self, split_names};

pub use chart::FigureChart;
pub use scrubber::Scrubber;
pub use slider::Slider;

/// Maximum number of sliders in a figure.
pub(crate) const SLIDERS_MAX: usize = 6;

/// Number of intervals between the scenes of a preview.
const PREVIEW_INTERVALS: u64 = 12;
/// The longest time that a script takes to play at the default speed, in real seconds. An endless run is previewed
/// and charted for the same time.
const PLAYING_TIME_S: u64 = 20;
/// Number of steps after which an endless run ends, which bounds the memory of its history.
pub const RUN_STEPS_MAX: u64 = 200_000;
/// Maximum number of steps in one call of [`Figure::advance`].
const ADVANCE_STEPS_MAX: u64 = 2_000;

/// The state of a figure.
pub struct Figure {
    /// The current run.
    pub session: Session,
    /// Simulated time per real second.
    pub speed: Span,
    /// Whether the figure restarts at its end.
    pub is_looping: bool,
    /// Whether the lamps of the three lanes are shown below the picture.
    pub has_lamps: bool,
    /// Whether the ends of the nodes' logs are shown below the picture.
    pub has_logs: bool,
    /// The sliders, in the author's order.
    pub sliders: Vec<Slider>,
    /// The chart, if the figure has one.
    pub chart: Option<FigureChart>,
    /// Scenes from across the scripted run. They let the page choose one size for the whole run.
    pub preview: Vec<Scene>,
    /// The times that the reader can go to.
    pub scrubber: Scrubber,
    /// The time at which the scripted run ends, if it is known.
    pub end: Option<Time>,
    script: Script,
    embed: Embed,
    shown: Vec<String>,
    /// The parameters that the reader has changed. They also apply to the next loop.
    settings: Vec<(String, u64)>,
    /// Whether the reader has done more than change parameters. The run then continues past its end.
    has_acted: bool,
    /// The time at which this run has met the script's `stop`, which the reader's parameters can move.
    stopped_at: Option<Time>,
}

impl Figure {
    /// Starts a block's run. Fails if the block names a part, metric, parameter or action that the run does not have.
    pub fn new(block: &Block, lab: &'static Lab) -> Result<Figure, ScriptError> {
        let script = block.script(lab)?;
        let embed = block.embed();
        let session = open(&script, &embed)?;
        let start = session.clock();
        let end = find_end(&script, &embed)?;
        let length = end.map(|end| end.since(start));
        let slowest = Span(length.map_or(0, |it| it.us() / PLAYING_TIME_S).max(1_000));
        let tempo = || session.tempo().unwrap_or(Span::from_secs(1)).max(slowest);
        let speed = embed.speed.unwrap_or_else(tempo);
        let window = length.unwrap_or(Span(speed.us() * PLAYING_TIME_S));

        let shown = split_names(block.option("show").unwrap_or("all"));
        let mut figure = Figure {
            session,
            speed,
            is_looping: block.option("loop") == Some("1"),
            sliders: read_sliders(block, &script).map_err(|why| block.error_in("sliders", why))?,
            chart: None,
            preview: Vec::new(),
            scrubber: Scrubber { start, end: start + window, marks: Vec::new() },
            end,
            script,
            embed,
            has_lamps: shown.iter().any(|name| name == "chain"),
            has_logs: shown.iter().any(|name| name == "logs"),
            shown: picture_parts(shown),
            settings: Vec::new(),
            has_acted: false,
            stopped_at: None,
        };

        let chart = block.option("chart").map(|name| {
            let chart = FigureChart::new(name, lab, &figure.session.scene(), window)?;
            chart.measure.term.check(figure.session.run()).map(|()| chart)
        });
        figure.chart = chart.transpose().map_err(|why| block.error_in("chart", why))?;
        figure.compute_preview(window).map_err(|why| block.error_in("show", why))?;
        figure.restart();
        for offer in &block.offers {
            figure.check_actions(&offer.action).map_err(|why| error_in_line(offer.line, why))?;
        }
        Ok(figure)
    }

    /// Returns whether the figure has a picture. With `show=none` it has only its chart and its controls.
    pub fn has_picture(&self) -> bool {
        self.shown != ["none"]
    }

    /// Returns whether the run has reached its end.
    pub fn has_ended(&self) -> bool {
        self.session.clock() >= self.last_time() || self.session.position() >= RUN_STEPS_MAX
    }

    fn last_time(&self) -> Time {
        let ends = self.embed.until.into_iter().chain(self.stopped_at);
        ends.min().filter(|_| !self.has_acted).unwrap_or(TIME_MAX)
    }

    /// Returns whether the reader has changed the run, so that the script's captions may no longer be true.
    pub fn is_changed(&self) -> bool {
        !self.session.is_untouched()
    }

    /// Returns the link that opens the present moment in the lab.
    pub fn link(&self) -> Link {
        Link { at: Some(Playhead::of(&self.session)), ..Link::of_run(&self.session, None) }
    }

    /// Returns all captions of the script.
    pub fn captions(&self) -> impl Iterator<Item = &str> {
        self.script.lines.iter().filter_map(|line| match &line.act {
            Action::Say(text) => Some(text.as_str()),
            Action::Input(_) | Action::Expect(_) | Action::Stop => None,
        })
    }

    /// Returns the current scene with only the shown parts, and adds its value to the chart.
    pub fn sample(&mut self) -> Scene {
        let mut scene = self.session.scene();
        if let Some(chart) = &mut self.chart {
            chart.record(self.session.run());
        }

        if self.names_parts() {
            excerpt::keep_only(&mut scene, &Spotlight::new(&self.shown, self.session.run()));
        } else if !self.shown.is_empty() && scene.has_picture() {
            scene.drawing = None;
        }
        scene
    }

    /// Plays for `span` of simulated time, or until the run ends.
    pub fn advance(&mut self, span: Span) {
        if self.has_ended() {
            return;
        }
        let span = span.min(self.last_time().since(self.session.clock()));
        if self.session.play_for(span, ADVANCE_STEPS_MAX).halt == Halt::Stop {
            self.stopped_at = Some(self.session.clock());
        }
        self.scrubber.end = self.scrubber.end.max(self.session.clock());
    }

    /// Replays the script up to `time`, or up to its end.
    pub fn seek(&mut self, time: Time) {
        self.restart();
        self.scrub(time.min(self.end.unwrap_or(TIME_MAX)));
    }

    /// Moves to `time` in either direction, and keeps the reader's actions.
    pub fn scrub(&mut self, time: Time) {
        let time = time.max(self.scrubber.start);
        if time < self.session.clock() {
            self.session.seek_time(time);
        }

        let stride = self.chart.as_ref().map(|it| Span(it.window.us() / chart::POINTS_MAX + 1));
        while self.session.clock() < time && !self.has_ended() {
            self.sample();
            let left = time.since(self.session.clock());
            self.advance(stride.map_or(left, |it| it.min(left)));
        }
    }

    /// Performs the reader's actions, which are separated by `;`.
    pub fn act(&mut self, actions: &str) -> Result<(), String> {
        for action in actions.split(';').map(str::trim) {
            let input = self.session.input_of(action).map_err(|why| why.to_string())?;
            self.embed.forbids(&input).map_or(Ok(()), Err)?;
            self.session.act(input.clone()).map_err(|why| why.to_string())?;
            if let Input::Set(name, value) = input {
                self.settings.retain(|(other, _)| *other != name);
                self.settings.push((name, value));
            } else {
                self.has_acted = true;
            }
        }

        if self.has_ended() {
            self.restart();
        }
        self.stopped_at = None;
        Ok(())
    }

    /// Starts the run again, with the reader's parameters but without the reader's other actions.
    pub fn restart(&mut self) {
        self.session = open(&self.script, &self.embed).expect("the same run has started before");
        self.has_acted = false;
        self.stopped_at = None;
        self.scrubber.end = self.end.unwrap_or(self.scrubber.end);
        for (name, value) in &self.settings {
            if self.session.param(name) != *value {
                // A value that the lab rejects at the start keeps its default, which the slider then shows.
                let _ = self.session.act(Input::Set(name.clone(), *value));
            }
        }

        if let Some(chart) = &mut self.chart {
            chart.points.clear();
            chart.record(self.session.run());
        }
    }

    /// Starts the run again as the author wrote it.
    pub fn reset(&mut self) {
        self.settings.clear();
        self.restart();
    }

    /// Checks actions as if they were lines of the script.
    pub(crate) fn check_actions(&self, actions: &str) -> Result<(), String> {
        let lab = self.session.lab();
        for action in actions.split(';').map(str::trim) {
            self.embed.forbids(&script::any_input(action, lab)?).map_or(Ok(()), Err)?;
            let text = format!("{}\n0s {action}", self.script.setup);
            let findings = script::review(&text, &[lab]).map_err(|error| error.message)?.findings;
            if let Some(finding) = findings.into_iter().find(|finding| finding.is_fatal) {
                return Err(finding.error.message);
            }
        }
        Ok(())
    }

    pub(crate) fn check_value(&self, name: &str) -> Result<(), String> {
        prose::check_value(self.session.lab(), &self.preview, name)
    }

    pub(crate) fn check_spotlight(&self, targets: &str) -> Result<(), String> {
        excerpt::check_targets(&split_names(targets), self.session.lab(), &self.preview)
    }

    fn names_parts(&self) -> bool {
        !self.shown.is_empty() && self.has_picture() && self.shown != ["nodes"]
    }

    /// Plays through `window` to fill the preview. Fails if a shown part never appears.
    fn compute_preview(&mut self, window: Span) -> Result<(), String> {
        let mut whole = Vec::new();
        for index in 0..=PREVIEW_INTERVALS {
            if index > 0 {
                let span = Span(window.us() / PREVIEW_INTERVALS);
                self.session.play_for(span, STEPS_PER_MOVE_MAX / PREVIEW_INTERVALS);
            }
            whole.push(self.session.scene());
            let scene = self.sample();
            self.preview.push(scene);
        }

        let rest = self.scrubber.end.since(self.session.clock());
        self.session.play_for(rest, STEPS_PER_MOVE_MAX / PREVIEW_INTERVALS);
        self.scrubber.mark(self.session.captions().into_iter().map(|((_, time), _)| time));

        let mut panels = whole.iter().flat_map(|scene| &scene.nodes).flat_map(|node| &node.panels);
        if self.has_logs && !panels.any(|panel| matches!(panel, Panel::Log { .. })) {
            return Err("the nodes of this lab have no logs: remove `logs`".to_string());
        }
        if !self.names_parts() {
            return Ok(());
        }

        excerpt::check_targets(&self.shown, self.session.lab(), &whole)?;
        if self.preview.iter().any(|scene| faultline_picture::subject_of(scene).is_some()) {
            Ok(())
        } else {
            Err("this lab cannot draw these parts by themselves: remove `show`".to_string())
        }
    }
}

/// Returns the script's run at the figure's start.
fn open(script: &Script, embed: &Embed) -> Result<Session, ScriptError> {
    let mut session = Session::play_script(script)?;
    let halt = match embed.open {
        Open::Beginning if script.lines.is_empty() && embed.until.is_none() => {
            session.run_until_healthy();
            Halt::There
        }
        Open::Beginning => session.seek_time(Time::ZERO).halt,
        Open::Moment(time) => session.seek_time(time).halt,
        Open::Position(step) => session.seek_step(step).halt,
    };

    let is_over = embed.until.is_some_and(|until| until <= session.clock());
    if is_over || matches!(halt, Halt::Stop | Halt::Busy | Halt::Full) {
        let message = format!(
            "a figure must start before its end, and within {STEPS_PER_MOVE_MAX} steps: choose an earlier `t` or `step`"
        );
        return Err(error_in_line(1, message));
    }
    Ok(session)
}

/// Returns the time of `until` or of the script's `stop`, whichever comes first.
fn find_end(script: &Script, embed: &Embed) -> Result<Option<Time>, ScriptError> {
    if script.lines.iter().all(|line| line.act != Action::Stop) {
        return Ok(embed.until);
    }
    let mut session = open(script, embed)?;
    let start = session.clock();
    let span = embed.until.unwrap_or(TIME_MAX).since(start);
    let stops = session.play_for(span, STEPS_PER_MOVE_MAX).halt == Halt::Stop;
    Ok(if stops && session.clock() > start { Some(session.clock()) } else { embed.until })
}

/// Returns the parts of the picture among the names in `show`. The result is empty for the whole picture.
fn picture_parts(mut names: Vec<String>) -> Vec<String> {
    names.retain(|name| name != "chain" && name != "logs");
    if names.is_empty() {
        names.push("none".to_string());
    } else if names.iter().any(|name| name == "all") {
        names.clear();
    }
    names
}

fn read_sliders(block: &Block, script: &Script) -> Result<Vec<Slider>, String> {
    let names = split_names(block.option("sliders").unwrap_or_default());
    if names.len() > SLIDERS_MAX {
        return Err(format!("a figure may have at most {SLIDERS_MAX} sliders"));
    }
    names.iter().map(|name| Slider::read(name, &script.setup)).collect()
}
