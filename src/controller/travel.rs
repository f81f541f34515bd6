//! The moves of *Step*, *Back*, the story's button and a clicker. Each plays to a moment, stops, and says one sentence.

use faultline_play::Halt;
use faultline_play::analysis::compare::Move;
use faultline_play::explain::headline::CheckedHeadline;
use faultline_play::explain::walk::Moment;
use faultline_sim::{Span, Time, tr};

use crate::playback::Driver;
use crate::{Controller, Redraw};

/// The real time of a step, and the longest real time of any other move.
const STEP_DURATION: Span = Span::from_secs(1);
const MOVE_DURATION: Span = Span::from_ms(4_500);

/// The longest real time from one stop of a story to the next.
const STORY_DURATION_MAX: Span = Span::from_ms(2_500);

/// The simulated time beyond a step for which the timeline shows the moments.
const TICKS_AHEAD: Span = Span::from_ms(500);

/// The steps that a *Step* looks ahead in one frame.
const STEPS_PER_SLICE: u64 = 5_000;

/// The direction of a move through time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// To a later time.
    Forward,
    /// To an earlier time.
    Back,
}

impl Direction {
    /// Returns the value for this direction.
    pub fn pick<T>(self, forward: T, back: T) -> T {
        if self == Direction::Forward { forward } else { back }
    }
}

/// The reason for a move.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// *Step* or *Back*.
    Step(Direction),
    /// A stop of the story.
    Story {
        /// Whether the story continues by itself once the stop has been read.
        plays_on: bool,
    },
    /// A caption, or the end of an excerpt. Headlines are shown on the way.
    Passage,
}

/// A move that is being animated.
pub struct Travel {
    /// The start, the moments on the way, and the destination. Each leg takes the same real time.
    stops: Vec<Time>,
    leg_duration: Span,
    elapsed: Span,
    pub purpose: Purpose,
    /// The moment of each run at the destination. A run without one shows its claim.
    arrivals: Vec<Option<Moment>>,
}

impl Controller {
    /// Returns the current moment's time and the times of those around it, while the user is stepping.
    pub fn ticks(&self) -> Option<&(Time, Vec<Time>)> {
        let is_stepping = self.playback.is_in_step() || self.displays[0].moment().is_some();
        if is_stepping { self.playback.ticks.as_ref() } else { None }
    }

    /// Plays to the nearest moment of any run.
    pub(crate) fn step(&mut self, direction: Direction) {
        if self.plays_by_move() || self.playback.steps_by_message {
            return self.apply_move(direction.pick(Move::NextMessage, Move::LastMessage));
        }
        if self.skip_travel(Purpose::Step(direction)) {
            return;
        }

        // Up to the story's current stop, the moves go from stop to stop. Beyond it, they follow the walk.
        let now = self.runs.clock();
        let stop = self.followed_stop_time();
        if stop >= Some(now) && self.turn_story(direction) {
            return;
        }

        let end = if direction == Direction::Forward { self.end_of_talk() } else { None };
        if end == Some(now) {
            return self.notifier.announce(tr!("The run ends here."));
        }

        let is_at_moment = self.displays.iter().any(|it| it.moment().is_some());
        self.displays.iter_mut().for_each(|it| it.moments.begin_slice(STEPS_PER_SLICE));
        let runs = self.displays.iter_mut().zip(self.runs.sides());
        let mut arrivals: Vec<_> = runs
            .map(|(display, side)| match direction {
                Direction::Forward if is_at_moment => Some(display.moments.next(side.session())),
                Direction::Forward => Some(display.first_moment(side.session())),
                Direction::Back => display.moments.previous(side.session()),
            })
            .collect();

        let times = arrivals.iter().flatten().map(|it| it.time).chain(end);
        let time = times.min_by_key(|it| it.0.abs_diff(now.0)).unwrap_or(Time::ZERO);
        let ticks = self.moment_times(time + TICKS_AHEAD).map(|it| (time, it));
        if let Some(reached) =
            self.displays.iter_mut().filter_map(|it| it.moments.end_slice()).min()
        {
            return self.start(Driver::Search { direction, reached, is_long: false });
        }

        if direction == Direction::Back && stop >= Some(time) && self.turn_story(direction) {
            return;
        }

        for arrival in &mut arrivals {
            arrival.take_if(|it| it.time != time);
        }

        self.playback.ticks = ticks;
        let stops = if time == now && direction == Direction::Forward {
            vec![now]
        } else {
            vec![now, time]
        };
        self.travel(stops, Purpose::Step(direction), arrivals);
    }

    pub(crate) fn turn_page(&mut self, direction: Direction) {
        if direction == Direction::Forward && self.skip_travel(Purpose::Passage) {
            return;
        }

        if direction == Direction::Forward
            && self.environment.is_presenting
            && self.has_told_story()
        {
            return self.notifier.announce(tr!("The story ends here."));
        }

        if direction == Direction::Forward && self.detour_in_talk() == Some(true) {
            return self.handle_story(crate::StoryMsg::Explore(false));
        }

        let session = self.session(0);
        let now = self.runs.clock();
        let caption = match direction {
            Direction::Forward => session.next_caption_time(),
            Direction::Back => {
                session.captions().iter().map(|((_, time), _)| *time).rfind(|it| *it < now)
            }
        };

        let has_passed_captions = direction == Direction::Forward && !session.captions().is_empty();
        let end = || self.end_of_talk().filter(|end| has_passed_captions && now < *end);

        if let Some(time) = caption.or_else(end) {
            self.play_to(time);
        } else if self.end_of_talk().is_some() || !self.turn_story(direction) {
            self.step(direction);
        }
    }

    /// Returns the time at which a speaker's prepared run stops, unless the speaker has changed or passed it.
    fn end_of_talk(&self) -> Option<Time> {
        let session = self.session(0);
        if !self.environment.is_presenting
            || !self.runs.has_single_side()
            || !session.is_untouched()
        {
            return None;
        }
        session.stop_time().filter(|end| self.runs.clock() <= *end)
    }

    /// Plays to a later time by way of its moments, or jumps to an earlier one.
    pub(crate) fn play_to(&mut self, time: Time) {
        let now = self.runs.clock();
        let mut stops = Vec::new();
        if now < time && !self.environment.reduces_motion {
            let moments = self.moment_times(time).into_iter().flatten();
            stops.push(now);
            stops.extend(moments.filter(|it| now < *it && *it < time));
        }
        stops.push(time);

        self.playback.ticks = None;
        self.travel(stops, Purpose::Passage, Vec::new());
    }

    /// Plays the rest of an excerpt, or all of it again if it is over.
    pub(crate) fn play_excerpt(&mut self, stops @ [start, _, end]: [Time; 3]) {
        let now = if self.runs.clock() < end { self.runs.clock() } else { start };
        let later = stops.into_iter().filter(|it| *it > now);

        self.playback.ticks = None;
        self.travel([now].into_iter().chain(later).collect(), Purpose::Passage, Vec::new());
    }

    /// Ends the animation of this kind of move. Returns whether there was one.
    pub(crate) fn skip_travel(&mut self, purpose: Purpose) -> bool {
        match std::mem::take(&mut self.playback.driver) {
            Driver::Travel(travel) if travel.purpose == purpose => {
                self.arrive(travel);
                true
            }
            other => {
                self.playback.driver = other;
                false
            }
        }
    }

    /// Advances a move by one animation frame, which has taken `elapsed`.
    pub(crate) fn travel_frame(&mut self, mut travel: Travel, elapsed: Span) -> Redraw {
        travel.elapsed += elapsed;
        let legs = travel.elapsed.us() as f64 / travel.leg_duration.us() as f64;
        let Some(&[from, to, ..]) = travel.stops.get(legs as usize..) else {
            self.arrive(travel);
            return Redraw::Page;
        };

        let before = self.positions();
        self.playback.pace.show(Span(from.0.abs_diff(to.0) * 1_000_000 / travel.leg_duration.us()));
        self.move_clock(Time(
            (from.0 as f64 + (to.0 as f64 - from.0 as f64) * legs.fract()) as u64,
        ));
        self.playback.driver = Driver::Travel(travel);
        Redraw::Frame { has_stepped: before != self.positions() }
    }

    pub(crate) fn travel(
        &mut self,
        stops: Vec<Time>,
        purpose: Purpose,
        arrivals: Vec<Option<Moment>>,
    ) {
        let legs = stops.len() as u64 - 1;
        let leg_duration = match purpose {
            Purpose::Step(_) => STEP_DURATION,
            Purpose::Story { .. } => Span(self.story_duration(&stops).us() / legs.max(1)),
            Purpose::Passage => Span(MOVE_DURATION.us() / legs.max(2)),
        };
        let travel = Travel { stops, leg_duration, elapsed: Span::ZERO, purpose, arrivals };

        if legs == 0 || self.environment.reduces_motion {
            self.arrive(travel);
        } else {
            self.start(Driver::Travel(travel));
        }
    }

    /// Returns the real time of a move in a story, which is as near to the lab's tempo as its limits allow.
    fn story_duration(&self, stops: &[Time]) -> Span {
        let simulated = stops[stops.len() - 1].since(stops[0]);
        let at_tempo = Span(simulated.us() * 1_000_000 / self.playback.pace.tempo().us().max(1));
        at_tempo.clamp(STEP_DURATION, STORY_DURATION_MAX)
    }

    fn arrive(&mut self, mut travel: Travel) {
        self.playback.pause();
        self.selection.hovered_step = None;
        self.move_clock(travel.stops[travel.stops.len() - 1]);
        // The move may have passed the end of a link's recording.
        self.report_halt(Halt::Stop);

        if let Purpose::Story { .. } = travel.purpose {
            travel.arrivals = vec![self.story_moment()];
        }

        let mut arrivals = travel.arrivals.into_iter();
        let mut sentences = Vec::new();
        for (display, side) in self.displays.iter_mut().zip(self.runs.sides()) {
            let session = side.session();
            let moment = arrivals.next().flatten().or_else(|| Moment::caption(session));
            let claim = || CheckedHeadline::of(session.lab(), session.run(), &session.scene());
            sentences.push(Some(moment.clone().map_or_else(claim, |it| it.headline).sentence.text));
            display.show_moment(session, moment);
        }

        let text = self.merge_descriptions(sentences);
        match travel.purpose {
            Purpose::Story { plays_on } => self.tell_story_stop(text, plays_on),
            Purpose::Step(_) | Purpose::Passage => self.notifier.announce_in_full(text),
        }
    }

    fn move_clock(&mut self, time: Time) {
        match self.runs.single_session().map(|session| session.play_through(time)) {
            Some(Halt::Full) => self.report_halt(Halt::Full),
            Some(_) => {}
            None => drop(self.runs.seek(time, u64::MAX)),
        }
    }

    fn moment_times(&mut self, until: Time) -> Option<Vec<Time>> {
        let moments = self.displays[0].moments.up_to(self.runs.single_session()?, until);
        Some(moments.iter().map(|it| it.time).collect())
    }
}
