//! A compact index of a run, with a small summary of each step for diagrams, the scrubber and "Why?".

use std::ops::Range;

use faultline_sim::{Cause, NodeId, SharedVec, Step, StepIndex, Time};

/// The summary stored for every step, so that a diagram of the whole run needs no replay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StepMark {
    /// The simulated time of the step.
    pub time: Time,
    /// The node that acted or was acted upon.
    pub node: Option<NodeId>,
    /// The kind of event that caused the step.
    pub kind: MarkKind,
    /// Whether the step is a turning point ([`Step::is_turning_point`]).
    pub turning: bool,
    /// The earlier step that caused this step, as in [`Step::parent`].
    pub parent: Option<StepIndex>,
    /// As in [`Step::blames`].
    pub blames: Option<StepIndex>,
}

/// The kind of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// A node started, at time zero.
    Start,
    /// A message arrived.
    Deliver,
    /// A timer fired.
    Timer,
    /// The learner or the script applied an input.
    Input,
    /// A message was lost.
    Undelivered,
    /// A message or timer was queued for a paused node.
    Held,
}

impl StepMark {
    /// Summarizes a step.
    pub fn of(step: &Step) -> StepMark {
        let kind = match step.cause {
            Cause::Start => MarkKind::Start,
            Cause::Deliver(_) => MarkKind::Deliver,
            Cause::Timer(_) => MarkKind::Timer,
            Cause::Input { .. } => MarkKind::Input,
            Cause::Undelivered { .. } => MarkKind::Undelivered,
            Cause::Held(_) => MarkKind::Held,
        };

        let turning = step.is_turning_point();
        let Step { time, node, parent, blames, .. } = *step;
        StepMark { time, node, kind, turning, parent, blames }
    }
}

/// The marks of a run, one per step. Clones share their storage.
#[derive(Clone, Debug, Default)]
pub struct Marks(SharedVec<StepMark>);

impl Marks {
    /// Returns the number of steps in the run.
    pub fn len(&self) -> StepIndex {
        self.0.len() as StepIndex
    }

    /// Returns whether the run has no steps yet.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the mark of a step, or `None` if the run has not reached that step.
    pub fn get(&self, step: StepIndex) -> Option<&StepMark> {
        self.0.get(usize::try_from(step).ok()?)
    }

    /// Returns the index and mark of each step in the range, clamped to the length of the run.
    pub fn range(&self, steps: Range<StepIndex>) -> impl Iterator<Item = (StepIndex, &StepMark)> {
        let end = steps.end.min(self.len());
        let start = steps.start.min(end);
        (start..end).zip(self.0.range(start as usize..end as usize))
    }

    /// Returns the index of the first step later than `time`, or the length of the run if there is none. At this
    /// position, every event up to `time` has been processed.
    pub fn after(&self, time: Time) -> StepIndex {
        self.0.partition_point(|mark| mark.time <= time) as StepIndex
    }

    /// Returns the range of steps with times from `from` to `until`, inclusive.
    pub fn between(&self, from: Time, until: Time) -> Range<StepIndex> {
        let start = match from.0.checked_sub(1) {
            Some(before) => self.after(Time(before)),
            None => 0,
        };
        start..self.after(until)
    }

    /// Returns the first turning point at or after position `from`.
    pub(crate) fn turning_from(&self, from: StepIndex) -> Option<StepIndex> {
        self.range(from..self.len()).find(|(_, mark)| mark.turning).map(|(step, _)| step)
    }

    pub(crate) fn push(&mut self, mark: StepMark) {
        self.0.push(mark);
    }

    /// Returns the marks before a position.
    pub(crate) fn truncated_to(&self, step: StepIndex) -> Marks {
        let mut before = self.clone();
        before.0.truncate(step.min(self.len()) as usize);
        before
    }

    /// Returns the time of the step before `position`, or zero at the start.
    pub(crate) fn time_at(&self, position: StepIndex) -> Time {
        let before = position.checked_sub(1).and_then(|step| self.get(step));
        before.map_or(Time::ZERO, |mark| mark.time)
    }
}
