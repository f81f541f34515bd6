//! The seeded bugs. Each replaces one decision of `member.rs`.

use faultline_kit::fire;
use faultline_sim::{Cx, NodeId};

use super::member::{Member, Role};
use super::message::{Epoch, Kind, Msg};
use super::node::Node;
use super::rules::reasons;
use super::variants::Flaw;

impl Member {
    /// Handles a message and returns true if the active mutation treats it differently from the correct algorithm.
    pub(crate) fn run_mutation(&mut self, from: NodeId, msg: &Msg, cx: &mut Cx<'_, Node>) -> bool {
        match (cx.config().flaw, msg.kind) {
            (Some(Flaw::OkToAnyone), Kind::Election) if from > self.me => {
                fire!(cx, OkToAnyone, from);
                self.answer_election(from, msg.epoch, cx);
            }
            (Some(Flaw::ElectionForEach), Kind::Election)
                if from < self.me && self.needs_only_ok(msg.epoch) =>
            {
                fire!(cx, AnswerOk, from);
                self.send(from, Kind::Ok, cx);
                fire!(cx, ElectionForEach);
                self.hold_election(cx);
            }
            (Some(Flaw::AdoptsLower), Kind::Coordinator) if from < self.me => {
                self.adopt_epoch(msg.epoch, cx);
                fire!(cx, AdoptLower, from);
                self.become_follower(from, cx);
            }
            (Some(Flaw::DeafToRivals), Kind::Heartbeat) if self.is_rival(from) => {
                fire!(cx, DeafToRivals, from);
            }
            _ => return false,
        }
        true
    }

    /// Returns whether the correct reaction to an ELECTION of `epoch` is an OK and nothing else.
    fn needs_only_ok(&self, epoch: Epoch) -> bool {
        match self.role {
            Role::Leader { .. } => epoch == self.epoch,
            Role::Follower { .. } | Role::Candidate { .. } => !self.is_new_election(epoch),
        }
    }

    /// Returns whether a heartbeat of `sender` reveals a conflict that this node should resolve.
    fn is_rival(&self, sender: NodeId) -> bool {
        self.known_leader().is_some_and(|leader| leader == self.me || sender > leader)
    }
}

/// Returns whether a candidate waits for the COORDINATOR without a timeout.
pub fn skips_coordinator_timer(cx: &mut Cx<'_, Node>) -> bool {
    let skips = cx.config().has(Flaw::WaitsForEver);
    if skips {
        fire!(cx, WaitForEver);
    }
    skips
}
