//! Tracks why the client has recently given up on requests.

use faultline_kit::path::Rule as PathRule;
use faultline_sim::Time;

use super::{RetryWorld, is_recent};
use crate::protocol::rules::Rule;

/// A reason not to retry a failed call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GiveUp {
    /// The request may have been executed, and has no idempotency key.
    Unsafe,
    Budget,
    Attempts,
    Deadline,
}

impl GiveUp {
    const ALL: [GiveUp; 4] = [GiveUp::Unsafe, GiveUp::Budget, GiveUp::Attempts, GiveUp::Deadline];

    fn of(rule: PathRule<Rule>) -> Option<GiveUp> {
        match rule {
            PathRule::Own(Rule::GiveUpUnknown) => Some(GiveUp::Unsafe),
            PathRule::Own(Rule::GiveUpBudget) => Some(GiveUp::Budget),
            PathRule::Own(Rule::GiveUpAttempts | Rule::PrintedRaise) => Some(GiveUp::Attempts),
            PathRule::Own(Rule::GiveUpDeadline | Rule::NoTimeLeft | Rule::PrintedWakes) => {
                Some(GiveUp::Deadline)
            }
            _ => None,
        }
    }
}

/// The time at which the client last gave up for each reason.
#[derive(Clone, Debug, Default)]
pub struct GiveUps([Option<Time>; GiveUp::ALL.len()]);

impl GiveUps {
    /// Records the last step, which must be one of the client.
    pub fn observe(&mut self, world: &RetryWorld) {
        for reason in world.fired().filter_map(GiveUp::of) {
            self.0[reason as usize] = Some(world.now());
        }
    }

    pub fn is_recent(&self, reason: GiveUp, world: &RetryWorld) -> bool {
        is_recent(self.0[reason as usize], world)
    }

    /// Returns a recent reason. A fixed order of preference keeps the result steady while several reasons alternate.
    pub fn recent(&self, world: &RetryWorld) -> Option<GiveUp> {
        GiveUp::ALL.into_iter().find(|it| self.is_recent(*it, world))
    }
}
