//! A learner's position in a story, with the run and the figure of each point.
//!
//! The first press acts at the playhead, and each later one continues from a point. The time of the first press
//! therefore determines the whole story.

use faultline_kit::Setup;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Input, Time};

use super::{Figure, Story, StoryStep};
use crate::explain::moments::{Moment, Moments, Source};
use crate::script::change_setup;
use crate::{Recorded, Session};

/// A story, and how far it has been played.
#[derive(Clone, Debug)]
pub struct StoryProgress {
    story: Story,
    /// The opening, and then the point of each press that has been made.
    points: Vec<Point>,
    /// The index of the point that is shown or approached.
    current: usize,
    /// The index of the last point that the playhead has reached.
    reached: usize,
}

#[derive(Clone, Debug)]
struct Point {
    setup: Setup,
    inputs: Vec<Recorded>,
    time: Time,
    figure: Option<Figure>,
}

/// The function of the story's button.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum NextMove {
    /// Makes the next press.
    Press(SuggestedAction),
    /// Plays on to the point of the latest press.
    Continue,
    /// The last point has been reached.
    End,
}

impl StoryProgress {
    /// Begins a story at the playhead. Returns `None` unless the session has the lab's or the story's settings.
    pub fn begin(story: Story, session: &Session) -> Option<StoryProgress> {
        let mut setup = Setup::new(session.lab(), session.setup().seed);
        if setup != *session.setup() {
            change_setup(&mut setup, story.settings).ok()?;
        }
        let applies = setup == *session.setup() && !story.steps.is_empty();
        let points = vec![Point { setup, inputs: Vec::new(), time: session.clock(), figure: None }];
        applies.then_some(StoryProgress { story, points, current: 0, reached: 0 })
    }

    /// Returns the progress as the address stores it: the number of presses, and the time of the first in microseconds.
    pub fn address(&self) -> String {
        format!("{}@{}", self.points.len() - 1, self.points[0].time.0)
    }

    /// Plays the story again as far as an [address](StoryProgress::address) says. `shown` is the address's run.
    pub fn resume(address: &str, shown: &mut Session) -> Option<StoryProgress> {
        let (presses, time) = address.split_once('@')?;
        let mut session = Story::opening(shown.lab(), shown.setup().seed).ok()?;
        session.seek_time(Time(time.parse().ok()?));

        let mut progress = StoryProgress::begin(Story::of(&session), &session)?;
        for _ in 0..progress.story.steps.len().min(presses.parse().ok()?) {
            let point = progress.advance(&mut session).ok()?;
            session.play_through(point);
            // An address has the position, but not the time since the last event.
            if progress.is_shown(shown) && shown.position() == session.position() {
                shown.play_through(point);
            }
        }

        progress.reached = progress.current.saturating_sub(progress.is_shown(shown).into());
        progress.follow(shown);
        Some(progress)
    }

    /// Returns the story.
    pub fn story(&self) -> &Story {
        &self.story
    }

    /// Returns the number of the current press, or zero before the first.
    pub fn position(&self) -> usize {
        self.current
    }

    /// Returns the number of points that have been reached.
    pub fn reached(&self) -> usize {
        self.reached
    }

    /// Returns the figure at the point of the press with this number, once that point has been reached.
    pub fn figure(&self, press: usize) -> Option<&Figure> {
        self.points[..=self.reached].get(press)?.figure.as_ref()
    }

    /// Updates the position after the session has moved or changed its run.
    pub fn follow(&mut self, session: &Session) {
        if let Some(index) = self.points.iter().position(|it| session.is_run(&it.setup, &it.inputs))
        {
            self.current = index;
            if session.clock() >= self.points[index].time {
                self.reached = self.reached.max(index);
            }
        }
    }

    /// Returns whether the session shows the run of the current press, with no other action.
    pub fn is_shown(&self, session: &Session) -> bool {
        session.is_run(&self.points[self.current].setup, &self.points[self.current].inputs)
    }

    /// Returns the time of the current press's point, if the session shows its run.
    pub fn point(&self, session: &Session) -> Option<Time> {
        (self.current > 0 && self.is_shown(session)).then_some(self.points[self.current].time)
    }

    /// Returns the moments from the current press to just before its point, which is their outcome.
    pub fn moments(&self, session: &Session, moments: &mut Moments) -> Vec<Moment> {
        let Some(point) = self.point(session) else { return Vec::new() };
        let pressed = self.points[self.current].inputs.last().map_or(point, |it| it.time);

        let known = self.known_moments(session, moments);
        let is_known = |moment: &Moment| {
            let has_topic = |topic| known.iter().any(|it| it.topics.contains(topic));
            let has_node = |node| known.iter().any(|it| it.headline.nodes().contains(node));
            moment.source == Source::Decision
                && moment.topics.iter().all(has_topic)
                && moment.headline.nodes().iter().all(has_node)
        };
        let is_told = |it: &&Moment| {
            (pressed..point).contains(&it.time)
                && !matches!(it.source, Source::Trace | Source::Outcome)
                && !is_known(it)
        };
        let mut told: Vec<Moment> =
            moments.up_to(session, point).iter().filter(is_told).cloned().collect();

        let claims = &self.story.steps[self.current - 1].point;
        told.pop_if(|it| it.source == Source::Claim && claims.contains(&it.headline.id));
        told
    }

    /// Returns the previous part's moments if the current press only changes settings, and otherwise none.
    fn known_moments(&self, session: &Session, moments: &mut Moments) -> Vec<Moment> {
        let inputs = &self.points[self.current].inputs;
        let mut presses = inputs.chunk_by(|one, next| one.time == next.time).rev();
        let (Some(press), Some(previous)) = (presses.next(), presses.next()) else {
            return Vec::new();
        };
        if !press.iter().all(|it| matches!(it.input, Input::Set(..))) {
            return Vec::new();
        }

        let earlier = moments.up_to(session, Time(press[0].time.0 - 1));
        earlier.iter().filter(|it| it.time >= previous[0].time).cloned().collect()
    }

    /// Returns what the story's button does now, or `None` if the session has left the story.
    pub fn next_move(&self, session: &Session) -> Option<NextMove> {
        self.is_shown(session).then(|| match self.story.steps.get(self.current) {
            _ if self.point(session) > Some(session.clock()) => NextMove::Continue,
            Some(step) => NextMove::Press(step.button(session)),
            None => NextMove::End,
        })
    }

    /// Makes the next press if one is due, and returns the time of the point to play to.
    pub fn advance(&mut self, session: &mut Session) -> Result<Time, String> {
        if let Some(NextMove::Press(_)) = self.next_move(session) {
            match self.points.get(self.current + 1) {
                Some(Point { setup, inputs, time, .. }) => {
                    session.show_run(setup, inputs, inputs.last().map_or(*time, |it| it.time))?
                }
                None => self.press(&self.story.steps[self.current].clone(), session)?,
            }
            self.current += 1;
        }

        Ok(self.points[self.current].time)
    }

    fn press(&mut self, step: &StoryStep, session: &mut Session) -> Result<(), String> {
        if self.current == 0 {
            self.points[0].time = session.clock();
        }

        let from = &self.points[step.from];
        session.show_run(&from.setup, &from.inputs, from.time)?;
        step.perform(session, &self.points[0].setup)?;

        let end = step.at_point(session);
        self.points.push(Point {
            setup: end.setup().clone(),
            inputs: end.inputs().cloned().collect(),
            time: end.clock(),
            figure: self.story.measure.read(end.run(), &end.scene()).ok(),
        });
        Ok(())
    }

    /// Shows the point of an earlier press, or the opening for zero. The session keeps the run that it leaves.
    pub fn return_to(&mut self, press: usize, session: &mut Session) -> Result<(), String> {
        self.current = press.min(self.points.len() - 1);
        let point = &self.points[self.current];
        session.show_run(&point.setup, &point.inputs, point.time)
    }

    /// Forgets all presses, and shows the opening.
    pub fn restart(&mut self, session: &mut Session) -> Result<(), String> {
        self.points.truncate(1);
        self.reached = 0;
        self.return_to(0, session)
    }
}
