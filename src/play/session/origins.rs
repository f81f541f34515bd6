//! Finds the event that caused a state or a message, as the starting point for "Why?".

use std::ops::Range;

use crate::{MarkKind, StepMark};
use faultline_sim::{MsgId, NodeId, Step, StepIndex, Time};

use super::Session;

/// The subject of a "Why?" query.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WhySubject {
    /// An event.
    Step(StepIndex),
    /// An in-flight message. Its origin is the step that sent it.
    Message(MsgId),
    /// A field of a node's view, or its `role` or `condition`. The origin is the step that last changed the value.
    State(NodeId, &'static str),
    /// A request that arrived at a node at this time. The origin is the step that delivered the request.
    Arrival(NodeId, Time),
}

/// Number of full step records loaded at once.
const STEPS_PER_BATCH: u64 = 500;
/// Maximum number of steps searched.
const SEARCH_STEPS_MAX: u64 = 50_000;

impl Session {
    /// Returns the step that caused the subject `about`. For a field that never changed, returns the step in which the
    /// node started. Returns `None` if the step is too far back or the message does not exist.
    pub fn origin_of(&mut self, about: WhySubject) -> Option<StepIndex> {
        match about {
            WhySubject::Step(step) => Some(step),
            WhySubject::Message(id) => self.send_step_of(id),
            WhySubject::State(node, field) => self.last_change_step(node, field),
            WhySubject::Arrival(node, time) => self.arrival_step(node, time),
        }
    }

    /// Returns the first delivery to `node` at exactly this time. Finds nothing if the time came from a skewed node
    /// clock.
    fn arrival_step(&self, node: NodeId, at: Time) -> Option<StepIndex> {
        let is_arrival =
            |mark: &StepMark| mark.node == Some(node) && mark.kind == MarkKind::Deliver;
        let marks = self.marks();
        marks.range(marks.between(at, at)).find(|(_, mark)| is_arrival(mark)).map(|(step, _)| step)
    }

    fn send_step_of(&mut self, id: MsgId) -> Option<StepIndex> {
        let scene = self.scene();
        let flight = scene.messages.iter().find(|flight| flight.message.id == id)?;
        let sent_at = flight.message.sent_at;
        let first = self.marks().between(sent_at, sent_at).start;
        let until = self.position().min(first + SEARCH_STEPS_MAX);
        let sends = |step: &Step| step.sent.iter().any(|sent| sent.message.id == id);
        (first..until).step_by(STEPS_PER_BATCH as usize).find_map(|start| {
            self.matching_steps(start..(start + STEPS_PER_BATCH).min(until), sends).next()
        })
    }

    fn last_change_step(&mut self, node: NodeId, field: &str) -> Option<StepIndex> {
        let here = self.position();
        let first = here.saturating_sub(SEARCH_STEPS_MAX);
        let changes_field = |step: &Step| {
            step.node == Some(node) && step.changes.iter().any(|change| change.field == field)
        };

        let mut end = here;
        while end > first {
            let start = end.saturating_sub(STEPS_PER_BATCH).max(first);
            if let Some(step) = self.matching_steps(start..end, changes_field).last() {
                return Some(step);
            }
            end = start;
        }

        let first_step = self
            .marks()
            .range(0..STEPS_PER_BATCH.min(here))
            .find(|(_, mark)| mark.node == Some(node));
        if first == 0 { first_step.map(|(step, _)| step) } else { None }
    }

    /// Returns the indexes of the steps in `range` that satisfy a predicate.
    fn matching_steps(
        &mut self,
        range: Range<StepIndex>,
        predicate: impl Fn(&Step) -> bool,
    ) -> impl Iterator<Item = StepIndex> {
        let steps = self.steps(range);
        steps.into_iter().filter(move |step| predicate(step)).map(|step| step.index)
    }
}
