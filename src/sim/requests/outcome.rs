//! Request outcomes, and their counts over a run.

use std::ops::Index;
use std::rc::Rc;

use serde::ser::{Serialize, SerializeMap, Serializer};

use crate::msg;
use crate::time::{Span, Time};

/// How a request ended for its client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// The right answer, in time.
    Correct,
    /// An incorrect answer that looks valid, or a confirmed result that was later destroyed.
    Wrong,
    /// A reduced answer that the service's specification allows, such as a fallback.
    Degraded,
    /// An error message instead of an answer.
    Refused,
    /// The right answer, after the deadline.
    Late,
    /// No answer by the deadline.
    Unanswered,
}

impl Outcome {
    /// Every outcome.
    pub const ALL: [Outcome; 6] = [
        Outcome::Correct,
        Outcome::Wrong,
        Outcome::Degraded,
        Outcome::Refused,
        Outcome::Late,
        Outcome::Unanswered,
    ];

    /// Returns the name that scripts and JSON use.
    pub fn word(self) -> &'static str {
        match self {
            Outcome::Correct => msg!("correct"),
            Outcome::Wrong => msg!("wrong"),
            Outcome::Degraded => msg!("degraded"),
            Outcome::Refused => msg!("refused"),
            Outcome::Late => msg!("late"),
            Outcome::Unanswered => msg!("unanswered"),
        }
    }

    /// Returns whether the outcome is a service failure.
    pub fn is_harmful(self) -> bool {
        !matches!(self, Outcome::Correct | Outcome::Degraded)
    }
}

/// The number of requests with each outcome.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OutcomeCounts([u64; Outcome::ALL.len()]);

impl OutcomeCounts {
    /// Returns the number of requests that harmed their client.
    pub fn harmed(&self) -> u64 {
        Outcome::ALL.into_iter().filter(|it| it.is_harmful()).map(|it| self[it]).sum()
    }

    /// Returns the number of correct and degraded answers.
    pub fn served(&self) -> u64 {
        self[Outcome::Correct] + self[Outcome::Degraded]
    }

    pub(super) fn add(&mut self, outcome: Outcome, count: u64) {
        self.0[outcome as usize] += count;
    }

    pub(super) fn remove(&mut self, outcome: Outcome, count: u64) {
        self.0[outcome as usize] -= count;
    }

    fn plus(mut self, other: &OutcomeCounts) -> OutcomeCounts {
        for outcome in Outcome::ALL {
            self.add(outcome, other[outcome]);
        }
        self
    }
}

impl Index<Outcome> for OutcomeCounts {
    type Output = u64;

    fn index(&self, outcome: Outcome) -> &u64 {
        &self.0[outcome as usize]
    }
}

impl Serialize for OutcomeCounts {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(Some(Outcome::ALL.len()))?;
        for outcome in Outcome::ALL {
            map.serialize_entry(outcome.word(), &self[outcome])?;
        }
        map.end()
    }
}

/// Maximum number of intervals in a [`RequestHistory`]. If a run needs more intervals, the width of each interval is
/// doubled.
pub const INTERVALS_MAX: usize = 256;

/// The outcomes of all requests of a run, in total and over time. Only the totals are serialized.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestHistory {
    totals: OutcomeCounts,
    /// Number of requests that were first counted as unanswered, and then as late or wrong.
    answered_after_deadline: u64,
    interval_width: Span,
    intervals: Rc<Vec<OutcomeCounts>>,
    pub(super) goal_window: Option<Span>,
}

impl Default for RequestHistory {
    fn default() -> RequestHistory {
        let (totals, intervals) = Default::default();
        RequestHistory {
            totals,
            answered_after_deadline: 0,
            interval_width: Span::from_ms(50),
            intervals,
            goal_window: None,
        }
    }
}

impl RequestHistory {
    /// Returns the period over which the lab measures its own goal, if it has one.
    pub fn goal_window(&self) -> Option<Span> {
        self.goal_window
    }

    /// Returns the counts of the whole run.
    pub fn totals(&self) -> OutcomeCounts {
        self.totals
    }

    /// Returns the width of an interval, and the counts of each interval from time zero to the last outcome.
    pub fn intervals(&self) -> (Span, &[OutcomeCounts]) {
        (self.interval_width, &self.intervals)
    }

    /// Returns the counts of the intervals that cover the period `span` before `now`.
    pub fn recent_intervals(&self, now: Time, span: Span) -> &[OutcomeCounts] {
        let first = now.0.saturating_sub(span.0) / self.interval_width.0;
        self.intervals.get(first as usize..).unwrap_or_default()
    }

    pub(super) fn add(&mut self, time: Time, outcome: Outcome, count: u64) {
        self.totals.add(outcome, count);
        self.interval_at_mut(time).add(outcome, count);
    }

    pub(super) fn add_to_totals(&mut self, outcome: Outcome, count: u64) {
        self.totals.add(outcome, count);
    }

    /// Returns the number of requests that were refused, or had no answer by their deadline. It never falls.
    pub fn not_served(&self) -> u64 {
        self.totals[Outcome::Refused]
            + self.totals[Outcome::Unanswered]
            + self.answered_after_deadline
    }

    /// Changes the outcome of requests that were counted as unanswered at `time`.
    pub(super) fn reclassify(&mut self, time: Time, outcome: Outcome, count: u64) {
        self.totals.remove(Outcome::Unanswered, count);
        if outcome != Outcome::Refused && outcome != Outcome::Unanswered {
            self.answered_after_deadline += count;
        }
        self.interval_at_mut(time).remove(Outcome::Unanswered, count);
        self.add(time, outcome, count);
    }

    fn interval_at_mut(&mut self, time: Time) -> &mut OutcomeCounts {
        let intervals = Rc::make_mut(&mut self.intervals);
        while time.0 / self.interval_width.0 >= INTERVALS_MAX as u64 {
            self.interval_width = self.interval_width + self.interval_width;
            let sum =
                |pair: &[OutcomeCounts]| pair.iter().fold(Default::default(), OutcomeCounts::plus);
            *intervals = intervals.chunks(2).map(sum).collect();
        }

        let index = (time.0 / self.interval_width.0) as usize;
        if intervals.len() <= index {
            intervals.resize(index + 1, OutcomeCounts::default());
        }
        &mut intervals[index]
    }
}

impl Serialize for RequestHistory {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.totals.serialize(serializer)
    }
}
