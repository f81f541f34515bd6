//! The error that is shown when users wait or fail, and the lab reports none. It names the most precise known cause.

use crate::requests::{Obstacles, Outcome, RequestLog};
use crate::{Input, NodeId, Phrase, Ppm, Time, phrase};

use super::Ledger;
use super::evidence::FaultKind;

/// The most precise known reason why users wait or fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstruction {
    /// Requests have been sent to this crashed node.
    LostAt(NodeId),
    /// Requests have been sent to this paused node.
    PiledUpAt(NodeId),
    /// Requests have passed this slow node.
    DelayedAt(NodeId),
    /// Requests have met one of the lab's own faults at this node.
    DefectAt(NodeId),
    /// Requests have met a cut link. It has their user, if only one is affected.
    Blocked(Option<NodeId>),
    /// This node is down or paused.
    Stopped(NodeId),
    /// This node is slow.
    Slow(NodeId),
    /// The network loses messages.
    Loss,
    /// The network delays or damages messages.
    Disturbance,
    /// The fault has ended.
    Earlier,
    /// The users send no requests, and this clause says what they lack.
    Need(&'static str),
    /// Only the outcome of the harmed request is known.
    Symptom(Option<Outcome>),
}

impl Obstruction {
    /// Returns the description of the error.
    pub fn phrase(self) -> Phrase {
        match self {
            Obstruction::LostAt(node) => phrase!("requests are lost at {node}, which has crashed"),
            Obstruction::PiledUpAt(node) => phrase!("requests pile up at {node}, which is paused"),
            Obstruction::DelayedAt(node) => phrase!("requests are delayed at {node}"),
            Obstruction::DefectAt(node) => phrase!("requests meet a fault at {node}"),
            Obstruction::Blocked(Some(user)) => phrase!("a cut link blocks the requests of {user}"),
            Obstruction::Blocked(None) => phrase!("a cut link blocks requests"),
            Obstruction::Stopped(node) => phrase!("{node} is not running"),
            Obstruction::Slow(node) => phrase!("{node} falls behind"),
            Obstruction::Loss => phrase!("the network loses messages"),
            Obstruction::Disturbance => phrase!("the network delays or damages messages"),
            Obstruction::Earlier => phrase!("the effects of an earlier fault remain"),
            Obstruction::Need(clause) => Phrase::key(clause),
            Obstruction::Symptom(Some(Outcome::Wrong)) => {
                phrase!("the system produces wrong results")
            }
            Obstruction::Symptom(Some(Outcome::Refused)) => {
                phrase!("the system cannot handle all requests")
            }
            Obstruction::Symptom(_) => phrase!("the system cannot answer in time"),
        }
    }
}

impl Ledger {
    /// Describes the obstacle that best explains why a request waited at `time`, or was harmed. `user` is the only
    /// affected user, if there is just one.
    pub(super) fn obstruction_of_request(
        &self,
        obstacles: Obstacles,
        user: Option<NodeId>,
        time: Time,
    ) -> Option<Obstruction> {
        let is_present = |index: usize| self.faults[index].ended.is_none_or(|ended| ended > time);
        let indices = obstacles.into_iter().flatten().filter_map(|id| self.index_of(id));
        // The obstacles are ordered from the newest, and the last maximum wins.
        let index = indices.rev().max_by_key(|&index| {
            let is_blocking = !self.evidence[index].is_survivable();
            (
                is_blocking && is_present(index),
                self.faults[index].harms(),
                is_blocking,
                is_present(index),
            )
        })?;

        let input = self.input(self.faults[index].id).filter(|_| is_present(index));
        Some(match (input, self.evidence[index].kind) {
            (Some(Input::Crash(node)), FaultKind::Stop) => Obstruction::LostAt(*node),
            (Some(Input::Pause(node)), FaultKind::Stop) => Obstruction::PiledUpAt(*node),
            (Some(Input::Cut(..) | Input::Partition(_)), _) => Obstruction::Blocked(user),
            (
                Some(Input::Slow(node, _) | Input::SlowDisk(node, _) | Input::Fault(node, _)),
                FaultKind::Delay(_),
            ) => Obstruction::DelayedAt(*node),
            (Some(Input::Fault(node, _)), _) => Obstruction::DefectAt(*node),
            _ => return self.obstruction_of_fault(index, is_present(index)),
        })
    }

    /// Describes the reason for a failure, from the harmed request or else from the faults that are blamed.
    pub(super) fn obstruction_of_failure(
        &self,
        requests: &RequestLog,
        user: Option<NodeId>,
        now: Time,
    ) -> Obstruction {
        let of_blame = || {
            let blamed =
                self.non_dormant_indices.iter().copied().filter(|it| self.faults[*it].harms());
            let index = blamed.max_by_key(|it| (self.faults[*it].present, self.has_failed(*it)))?;
            self.obstruction_of_fault(index, self.faults[index].present)
        };
        let need = || self.service.as_ref()?.unmet_need.map(Obstruction::Need);

        self.obstruction_of_request(requests.harm_obstacles(), user, now)
            .or_else(of_blame)
            .or_else(need)
            .unwrap_or_else(|| Obstruction::Symptom(requests.last_harm_outcome()))
    }

    fn obstruction_of_fault(&self, index: usize, is_present: bool) -> Option<Obstruction> {
        match self.input(self.faults[index].id)? {
            _ if !is_present => Some(Obstruction::Earlier),
            Input::Crash(node) | Input::Pause(node) => Some(Obstruction::Stopped(*node)),
            Input::Slow(node, _) | Input::SlowDisk(node, _) => Some(Obstruction::Slow(*node)),
            Input::Cut(..) | Input::Partition(_) | Input::Drop(_) => Some(Obstruction::Loss),
            Input::Link(.., link) if link.loss != Ppm::NEVER => Some(Obstruction::Loss),
            Input::Link(..) | Input::Delay(..) | Input::Corrupt(_) => {
                Some(Obstruction::Disturbance)
            }
            _ => None,
        }
    }
}
