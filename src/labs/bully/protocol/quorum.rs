//! The optional quorum: followers acknowledge their leader, and the leader acts only while a majority of all nodes
//! acknowledges it.
//!
//! This is not part of Bully. It is the smallest addition that prevents two leaders during a partition (BU-6).

use faultline_kit::fire;
use faultline_sim::{Cx, NodeId};

use super::member::{Member, Role};
use super::message::Kind;
use super::node::Node;
use super::rules::reasons;

impl Member {
    /// Sends an ACK to the leader, if `quorum` is on.
    pub(crate) fn acknowledge(&mut self, leader: NodeId, cx: &mut Cx<'_, Node>) {
        if cx.config().quorum {
            fire!(cx, Acknowledge, leader);
            self.send(leader, Kind::Ack, cx);
        }
    }

    /// Handles ACK: the sender follows this node.
    pub(crate) fn on_ack(&mut self, from: NodeId, cx: &mut Cx<'_, Node>) {
        let now = cx.now();
        let Role::Leader { acks, .. } = &mut self.role else {
            return fire!(cx, IgnoreAck);
        };
        acks.retain(|(node, _)| *node != from);
        acks.push((from, now));
        fire!(cx, CountAck, from);
        self.recount_acks(cx);
    }

    /// Counts the recent acknowledgements, including the leader's own, and updates whether this node may act as leader.
    pub(crate) fn recount_acks(&mut self, cx: &mut Cx<'_, Node>) {
        let Role::Leader { acks, may_lead, .. } = &mut self.role else { return };
        if !cx.config().quorum {
            return;
        }

        let now = cx.now();
        let validity = cx.config().timeout_min;
        acks.retain(|(_, time)| now.since(*time) < validity);

        let supporters = acks.len() + 1;
        let all = cx.peers().len() + 1;
        let has_quorum = supporters > all / 2;
        if has_quorum && !*may_lead {
            fire!(cx, GainQuorum, supporters, all);
        } else if !has_quorum && *may_lead {
            fire!(cx, LoseQuorum, supporters, all);
        }
        *may_lead = has_quorum;
    }
}
