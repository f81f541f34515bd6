//! The seeded bugs. Each replaces one decision of `member.rs`.

use faultline_kit::fire;
use faultline_sim::{Cx, NodeId};

use super::member::{Member, Role};
use super::message::{Epoch, Kind};
use super::node::Node;
use super::rules::reasons;

/// Answers the ELECTION of a higher node.
pub fn answer_higher_node(member: &mut Member, from: NodeId, epoch: Epoch, cx: &mut Cx<'_, Node>) {
    fire!(cx, OkToAnyone, from);
    member.answer_election(from, epoch, cx);
}

/// Returns whether the correct reaction to an ELECTION of `epoch` is an OK and nothing else.
pub fn needs_only_ok(member: &Member, epoch: Epoch) -> bool {
    match member.role {
        Role::Leader { .. } => epoch == member.epoch,
        Role::Follower { .. } | Role::Candidate { .. } => !member.is_new_election(epoch),
    }
}

/// Answers OK, and holds another election in the same epoch.
pub fn elect_again(member: &mut Member, from: NodeId, cx: &mut Cx<'_, Node>) {
    member.send(from, Kind::Ok, cx);
    fire!(cx, ElectionForEach);
    member.hold_election(cx);
}

/// Leaves a candidate waiting for the COORDINATOR without a timeout.
pub fn wait_for_ever(cx: &mut Cx<'_, Node>) {
    fire!(cx, WaitForEver);
}

/// Follows a node with a lower id.
pub fn follow_lower_node(member: &mut Member, from: NodeId, cx: &mut Cx<'_, Node>) {
    fire!(cx, AdoptLower, from);
    member.become_follower(from, cx);
}

/// Ignores a heartbeat that reveals a second leader.
pub fn ignore_rival(from: NodeId, cx: &mut Cx<'_, Node>) {
    fire!(cx, DeafToRivals, from);
}
