//! The faults that a learner can inject into a member: `send-error`, `claim` and `ask-all`.

use faultline_kit::fire;
use faultline_sim::{Cx, NodeId};

use super::member::Member;
use super::message::{Fault, Kind, Msg};
use super::node::Node;
use super::rules::reasons;

/// The faults that still affect a member. `ask-all` lasts until a restart, and `send-error` until the next send.
#[derive(Clone, Debug, Default)]
pub struct ActiveFaults {
    /// Whether this node treats all peers as higher (the fault `ask-all`).
    treats_all_as_higher: bool,
    /// Whether the next send will fail (the fault `send-error`).
    next_send_fails: bool,
}

impl ActiveFaults {
    pub fn any(&self) -> bool {
        self.treats_all_as_higher || self.next_send_fails
    }

    /// Returns whether an election asks the lower nodes too, and reports that `ask-all` has then taken effect.
    pub fn activate_ask_all(&self, cx: &mut Cx<'_, Node>) -> bool {
        cx.activate_fault("ask-all");
        self.treats_all_as_higher
    }
}

impl Member {
    pub(crate) fn inject(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        match fault {
            Fault::SendError => self.faults.next_send_fails = true,
            Fault::Claim => self.claim_leadership(cx),
            Fault::AskAll => {
                self.faults.treats_all_as_higher = true;
                fire!(cx, AskEverybody);
            }
        }
    }

    /// Applies the fault `claim`: announces this node as leader to all peers, without an election.
    fn claim_leadership(&mut self, cx: &mut Cx<'_, Node>) {
        fire!(cx, ClaimLeadership);
        self.assume_leadership(cx);
        let peers = cx.peers().to_vec();
        for peer in peers {
            self.send(peer, Kind::Coordinator, cx);
        }
    }

    /// Sends a message, unless the fault `send-error` is pending. Every wait has a timer, so a failed send is handled
    /// like a lost message and needs no cleanup.
    pub(crate) fn send(&mut self, to: NodeId, kind: Kind, cx: &mut Cx<'_, Node>) {
        if std::mem::take(&mut self.faults.next_send_fails) {
            cx.activate_fault("send-error");
            return fire!(cx, SendFailed, to);
        }
        cx.send(to, Msg { kind, epoch: self.epoch });
    }
}
