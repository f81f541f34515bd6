//! Collects a node's local knowledge for the decisions of `practice.txt`.

use faultline_sim::practice::{Facts, Viewpoint};
use faultline_sim::tr;

use super::member::Role;
use super::message::Kind;
use super::node::Node;

pub fn facts(view: &Viewpoint<Node>) -> Option<Facts> {
    let (Node::Member(member), (_, message)) = (view.node, view.message?) else { return None };
    let decision = match (message.kind, &member.role) {
        (Kind::Coordinator, _) => "coordinator",

        // A leader that has just announced itself does not repeat that.
        (Kind::Heartbeat, Role::Leader { announced_at, .. })
            if view.now.since(*announced_at) < view.config.heartbeat =>
        {
            return None;
        }
        (Kind::Heartbeat, _) => "rival",
        _ => return None,
    };

    let leader = member.known_leader().map_or(tr!("being elected").into(), |it| it.to_string());
    Some(
        view.facts(decision)
            .event(tr!("Its epoch"), message.epoch)
            .memory(tr!("Leader"), leader)
            .memory(tr!("Your epoch"), member.epoch),
    )
}
