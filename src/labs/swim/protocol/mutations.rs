//! Seeded bugs in the changes of membership.

use faultline_kit::fire;
use faultline_sim::Cx;

use super::message::{MemberStatus, Update};
use super::node::Node;
use super::rules::reasons;

impl Node {
    /// Declares a member failed instead of suspecting it, which leaves it no time to refute the claim.
    pub fn declare_without_suspicion(&mut self, suspicion: Update, cx: &mut Cx<'_, Node>) {
        let node = suspicion.node;
        if self.member(node).is_some_and(|member| member.status != MemberStatus::Failed) {
            fire!(cx, DeclareAtOnce, target = node);
            fire!(cx, Declare::Unrefuted, node);
            self.declare_failed(Update { status: MemberStatus::Failed, ..suspicion }, cx);
        }
    }

    /// Revives a failed member although the update has no newer incarnation.
    pub fn revive_by_stale_update(&mut self, index: usize, update: Update, cx: &mut Cx<'_, Node>) {
        let has_failed = self.members[index].status == MemberStatus::Failed;
        if has_failed && update.status == MemberStatus::Alive && update.incarnation > 0 {
            fire!(cx, ReviveByOldNews, node = update.node);
            self.revive(index, update, cx);
        }
    }
}
