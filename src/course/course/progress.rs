//! A learner's progress in lessons and challenges. [`Record`] also covers the rest of the course.

use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;

use faultline_kit::catalogue::{self, Listed};

use super::{Record, lessons_of, tasks};
use crate::library::listed;

/// A learner's progress in each lesson and challenge that they have started, keyed by task id.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress(pub BTreeMap<&'static str, Place>);

/// A learner's progress in one lesson or challenge.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Place {
    /// Whether the learner has ever completed the lesson or challenge.
    pub is_done: bool,
    /// Zero-based index of the step at which to resume. In a story, it is the number of the stop.
    pub step: usize,
}

/// The stored position of a finished task.
const DONE: &str = "done";

impl Place {
    /// Reads a task's stored position, whose first line is `done` or the index of a step.
    pub fn of_position(position: &str) -> Place {
        let line = position.lines().next().unwrap_or_default();
        Place { is_done: line == DONE, step: line.parse().unwrap_or_default() }
    }

    pub(crate) fn to_position(self) -> String {
        if self.is_done { DONE.into() } else { self.step.to_string() }
    }

    pub(super) fn add(&mut self, other: Place) {
        self.is_done |= other.is_done;
        self.step = self.step.max(other.step);
    }
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.is_done, self.step) {
            (true, 0) => f.write_str("done"),
            (true, step) => write!(f, "done, step {}", step + 1),
            (false, step) => write!(f, "step {}", step + 1),
        }
    }
}

/// Parses the `Display` format of [`Place`].
impl FromStr for Place {
    type Err = ();

    fn from_str(text: &str) -> Result<Place, ()> {
        let text = text.to_lowercase();
        let is_done = text.contains("done");
        let step = text.split_once("step").and_then(|(_, step)| {
            let step = step.trim().split(|c: char| !c.is_ascii_digit()).next()?;
            step.parse::<usize>().ok()?.checked_sub(1)
        });

        match (is_done, step) {
            (false, None) => Err(()),
            (_, step) => Ok(Place { is_done, step: step.unwrap_or_default() }),
        }
    }
}

impl fmt::Display for Progress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let places = self.0.iter().map(|(id, place)| (id.to_string(), *place)).collect();
        Record { places, ..Record::default() }.fmt(f)
    }
}

impl Progress {
    /// Returns whether the learner has completed this lesson or challenge.
    pub fn is_done(&self, id: &str) -> bool {
        self.0.get(id).is_some_and(|place| place.is_done)
    }

    /// Returns the task to do next. In order of preference, this is a lesson in progress, the first lesson that has not
    /// been started, or the first unfinished challenge.
    pub fn next(&self) -> Option<&'static Listed> {
        let open = |task: &&Listed| !self.is_done(task.id);
        let lessons =
            || catalogue::listing().iter().flat_map(|lab| lessons_of(lab.id)).filter(open);
        let begun = lessons().find(|lesson| self.0.contains_key(lesson.id));
        begun.or_else(|| lessons().next()).or_else(|| tasks().find(open))
    }

    /// Merges in progress made elsewhere, without losing any local progress.
    pub fn add(&mut self, other: &Progress) {
        for (id, place) in &other.0 {
            self.0.entry(id).or_default().add(*place);
        }
    }

    /// Parses exported progress, ignoring any surrounding text. The error is a one-sentence message.
    pub fn read(text: &str) -> Result<Progress, String> {
        let places = Record::read(text)?.places.into_iter();
        Ok(Progress(places.filter_map(|(id, place)| Some((listed(&id)?.id, place))).collect()))
    }
}
