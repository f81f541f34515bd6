//! A learner's position in a story, with the run of each stop.

use faultline_kit::Setup;
use faultline_sim::Time;
use faultline_sim::stage::SuggestedAction;

use super::written::Rehearsal;
use super::{Caption, Figure, Part, Story};
use crate::explain::faults::lanes::Lane;
use crate::explain::walk::Moment;
use crate::script::change_setup;
use crate::{Recorded, Session};

/// A story, and how far it has been played.
pub struct StoryProgress {
    story: Story,
    /// The opening, and then the stops of each part that has begun.
    stops: Vec<Stop>,
    /// The index of the stop that is shown or approached.
    current: usize,
    /// The index of the last stop that the playhead has reached.
    reached: usize,
    rehearsal: Option<Rehearsal>,
}

/// An instant at which the story waits. The run is shown after all events of that instant.
#[derive(Clone, Debug)]
pub struct Stop {
    /// The number of the stop's part. Zero is the opening.
    pub part: usize,
    /// The simulated time.
    pub time: Time,
    /// The sentence, which every stop but the opening has.
    pub caption: Option<Caption>,
    /// The time from which the run plays to the stop.
    pub(super) start: Time,
    pub(super) setup: Setup,
    pub(super) inputs: Vec<Recorded>,
    /// The figure of the part that ends here.
    pub(super) figure: Option<Figure>,
}

impl Stop {
    fn is_run_of(&self, session: &Session) -> bool {
        session.is_run(&self.setup, &self.inputs)
    }
}

/// The function of the story's button.
#[derive(Clone, Debug, PartialEq)]
pub enum NextMove {
    /// Begins the next part.
    Press(SuggestedAction),
    /// Plays to the next stop of the current part.
    Continue,
    /// The last stop has been reached.
    End,
}

/// A position in a story, as a URL stores it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoryAddress {
    /// The number of a stop: `stop=5`.
    Stop(usize),
    /// The number of presses, and the time of the first, in links up to 0.5.0: `presses=2@1500000`.
    Presses(usize, Time),
}

impl StoryAddress {
    /// The names of the query parameters.
    pub const PARAMS: [&str; 2] = ["stop", "presses"];

    /// Parses a query parameter.
    pub fn read(name: &str, value: &str) -> Option<StoryAddress> {
        match (name, value.split_once('@')) {
            ("stop", None) => Some(StoryAddress::Stop(value.parse().ok()?)),
            ("presses", Some((count, time))) => {
                Some(StoryAddress::Presses(count.parse().ok()?, Time(time.parse().ok()?)))
            }
            _ => None,
        }
    }

    /// Returns the name and the value of the query parameter.
    pub fn param(self) -> (&'static str, String) {
        match self {
            StoryAddress::Stop(number) => ("stop", number.to_string()),
            StoryAddress::Presses(count, time) => ("presses", format!("{count}@{}", time.0)),
        }
    }
}

impl StoryProgress {
    /// Begins a story at the playhead. Returns `None` unless the session has the lab's or the story's settings.
    pub fn begin(story: Story, session: &Session) -> Option<StoryProgress> {
        let mut setup = Setup::new(session.lab(), session.setup().seed);
        if setup != *session.setup() {
            change_setup(&mut setup, story.settings).ok()?;
        }
        if setup != *session.setup() || story.parts.is_empty() {
            return None;
        }

        let time = session.clock();
        let inputs = Vec::new();
        let opening =
            Stop { part: 0, time, caption: None, start: time, setup, inputs, figure: None };
        Some(StoryProgress { story, stops: vec![opening], current: 0, reached: 0, rehearsal: None })
    }

    /// Returns the position for a URL.
    pub fn address(&self) -> StoryAddress {
        StoryAddress::Stop(self.current)
    }

    /// Plays the story again as far as an address says. `shown` is the run of the same URL.
    ///
    /// An address with presses names none of its stops, so the story begins at its opening. Call
    /// [`follow`](StoryProgress::follow) afterwards, unless the story waits at its stop.
    pub fn resume(address: StoryAddress, shown: &Session) -> Option<StoryProgress> {
        let seed = if let StoryAddress::Stop(1..) = address { 1 } else { shown.setup().seed };
        let mut session = Story::opening(shown.lab(), seed).ok()?;
        let story = Story::of(session.lab());
        if let StoryAddress::Presses(_, time) = address {
            session.seek_time(time);
        }

        let mut progress = StoryProgress::begin(story, &session)?;
        let number = if let StoryAddress::Stop(number) = address { number } else { 0 };
        while progress.stops.len() <= number && progress.parts_begun() < progress.story.parts.len()
        {
            progress.find_next_stops().ok()?;
        }

        progress.current = number.min(progress.stops.len() - 1);
        progress.reached = progress.current.saturating_sub(progress.is_shown(shown).into());
        Some(progress)
    }

    /// Returns the index of the stop that a session's playhead is at or approaches.
    fn stop_ahead_in(&self, session: &Session) -> Option<usize> {
        self.stops.iter().position(|it| it.is_run_of(session) && it.time >= session.clock())
    }

    /// Moves the clock to the current stop if no event lies between, for a link that names no time.
    pub fn restore_clock(&self, session: &mut Session) {
        let time = self.stop().time;
        if self.is_shown(session) && session.next_at().is_none_or(|next| next > time) {
            session.play_through(time.max(session.clock()));
        }
    }

    /// Returns the seed of the run with which the lab opened.
    pub fn opening_seed(&self) -> u64 {
        self.stops[0].setup.seed
    }

    /// Returns the story.
    pub fn story(&self) -> &Story {
        &self.story
    }

    /// Returns the number of the current stop, or zero before the first press.
    pub fn position(&self) -> usize {
        self.current
    }

    /// Returns the stop that is shown or approached.
    pub fn stop(&self) -> &Stop {
        &self.stops[self.current]
    }

    /// Returns the part of the current stop, or `None` before the first press.
    pub fn part(&self) -> Option<&Part> {
        self.story.parts.get(self.stop().part.checked_sub(1)?)
    }

    /// Returns the names of the lanes and parts that the current stop does not show.
    pub fn hidden(&self) -> Vec<&'static str> {
        self.story.hidden_at(self.current)
    }

    /// Returns the lanes that a later stop introduces.
    pub fn hidden_lanes(&self) -> Vec<Lane> {
        self.hidden().into_iter().filter_map(Lane::of_target).collect()
    }

    /// Returns whether the current stop is the last of its part.
    pub fn is_at_end_of_part(&self) -> bool {
        self.stops_of(self.stop().part).end == self.current + 1
    }

    /// Returns the numbers of the stops of the part with this number. There are none until it has begun.
    pub fn stops_of(&self, part: usize) -> std::ops::Range<usize> {
        self.stops.partition_point(|it| it.part < part)
            ..self.stops.partition_point(|it| it.part <= part)
    }

    /// Returns the figure of the part with this number, once its last stop has been reached.
    pub fn figure(&self, part: usize) -> Option<&Figure> {
        self.stops[..=self.reached].get(self.stops_of(part).last()?)?.figure.as_ref()
    }

    /// Returns whether the story has moved on from the last part whose figure it compares.
    pub fn is_past_figures(&self) -> bool {
        self.story
            .parts
            .iter()
            .skip(self.stop().part.saturating_sub(1))
            .all(|it| it.result.is_none())
    }

    /// Returns the sentence of the current stop, at which the session must be. The opening has none.
    pub fn moment(&self, session: &Session) -> Option<Moment> {
        Some(Moment::written(session, self.current, self.stop().caption.as_ref()?))
    }

    /// Updates the position after the session has moved or changed its run.
    pub fn follow(&mut self, session: &Session) {
        if !self.is_shown(session) {
            let last = || self.stops.iter().rposition(|it| it.is_run_of(session));
            self.current = self.stop_ahead_in(session).or_else(last).unwrap_or(self.current);
        }
        if self.is_shown(session) && session.clock() >= self.stop().time {
            self.reached = self.reached.max(self.current);
        }
    }

    /// Returns whether the session shows the run of the current stop, with no other action.
    pub fn is_shown(&self, session: &Session) -> bool {
        self.stop().is_run_of(session)
    }

    /// Returns the time of the current stop, if the story has begun and the session shows its run.
    pub fn stop_time(&self, session: &Session) -> Option<Time> {
        (self.current > 0 && self.is_shown(session)).then_some(self.stop().time)
    }

    /// Returns whether the session shows the current stop.
    pub fn is_at_stop(&self, session: &Session) -> bool {
        let now = session.clock();
        self.stop_time(session) == Some(now) && session.next_at().is_none_or(|next| next > now)
    }

    /// Returns what the story's button does now, or `None` if the session has left the story.
    pub fn next_move(&self, session: &Session) -> Option<NextMove> {
        let part = self.stop().part;
        let is_within_part =
            self.stop_time(session) > Some(session.clock()) || !self.is_at_end_of_part();

        self.is_shown(session).then(|| match self.story.parts.get(part) {
            _ if is_within_part => NextMove::Continue,
            Some(next) => NextMove::Press(next.button(session)),
            None => NextMove::End,
        })
    }

    /// Puts the session at the start of the way to the next stop, and returns that stop's time.
    pub fn advance(&mut self, session: &mut Session) -> Result<Time, String> {
        let is_on_the_way = self.stop_time(session) > Some(session.clock());
        if is_on_the_way || matches!(self.next_move(session), None | Some(NextMove::End)) {
            return Ok(self.stop().time);
        }

        if self.stops.len() == 1 {
            self.stops[0].time = session.clock();
        }
        if self.current + 1 == self.stops.len() {
            self.find_next_stops()?;
        }

        let next = &self.stops[self.current + 1];
        session.show_run(&next.setup, &next.inputs, next.start)?;
        self.current += 1;
        Ok(self.stop().time)
    }

    /// Jumps to the next stop. Returns false at the end of the story.
    pub fn go_to_next(&mut self, session: &mut Session) -> Result<bool, String> {
        if matches!(self.next_move(session), None | Some(NextMove::End)) {
            return Ok(false);
        }

        let time = self.advance(session)?;
        session.play_through(time);
        self.follow(session);
        Ok(true)
    }

    fn parts_begun(&self) -> usize {
        self.stops.last().map_or(0, |it| it.part)
    }

    /// Adds the stops of the next part.
    fn find_next_stops(&mut self) -> Result<(), String> {
        let number = self.parts_begun() + 1;
        let previous = &self.stops[self.stops.len() - 1];
        let part = &self.story.parts[number - 1];

        let stops = part.stops(number, &self.story, previous, &mut self.rehearsal)?;
        self.stops.extend(stops);
        Ok(())
    }

    /// Shows an earlier stop, or the opening for zero. The session keeps the run that it leaves.
    pub fn return_to(&mut self, stop: usize, session: &mut Session) -> Result<(), String> {
        self.current = stop.min(self.stops.len() - 1);
        let stop = self.stop();
        session.show_run(&stop.setup, &stop.inputs, stop.time)
    }

    /// Forgets all presses, and shows the opening.
    pub fn restart(&mut self, session: &mut Session) -> Result<(), String> {
        self.stops.truncate(1);
        self.reached = 0;
        self.rehearsal = None;
        self.return_to(0, session)
    }
}
