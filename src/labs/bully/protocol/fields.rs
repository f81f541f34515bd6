//! The fields that each node displays. Views are built at every step, so they contain only small values.

use faultline_sim::{Field, Look, NodeId, NodeView, Value, msg};

use super::member::{Member, Role};
use super::printed::{PrintedNode, Thread};

/// Returns the view of a corrected node.
pub fn member_view(node: &Member) -> NodeView {
    let (role, look) = match &node.role {
        Role::Follower { .. } => (msg!("follower"), Look::Follower),
        Role::Candidate { answered, .. } if answered.is_empty() => {
            (msg!("candidate"), Look::Candidate)
        }
        Role::Candidate { .. } => (msg!("outranked candidate"), Look::Candidate),
        Role::Leader { may_lead: true, .. } => (msg!("leader"), Look::Leader),
        Role::Leader { may_lead: false, .. } => (msg!("leader without a quorum"), Look::Candidate),
    };

    let (asked, answered) = match &node.role {
        Role::Candidate { asked, answered } => {
            (Value::Nodes(asked.clone()), Value::Nodes(answered.clone()))
        }
        Role::Follower { .. } | Role::Leader { .. } => (Value::None, Value::None),
    };

    let acknowledged_by = match &node.role {
        Role::Leader { acks, .. } => {
            let mut nodes: Vec<NodeId> = acks.iter().map(|(node, _)| *node).collect();
            nodes.sort();
            Value::Nodes(nodes)
        }
        Role::Follower { .. } | Role::Candidate { .. } => Value::None,
    };

    let mut view = NodeView {
        role,
        look,
        badge: msg!("field" => "leader"),
        fields: vec![
            Field::notable("leader", node.known_leader()),
            Field::notable("epoch", node.epoch.0),
            Field::new("sent ELECTION to", asked),
            Field::new("heard OK from", answered),
            Field::new("acknowledged by", acknowledged_by),
        ],
    };
    view.fields.extend(node.job_state.field());
    view
}

/// Returns the view of a node that runs the course's code unchanged.
pub fn as_printed_node_view(node: &PrintedNode) -> NodeView {
    let (role, look) = match node.leader_id {
        _ if node.election_in_progress => (msg!("candidate"), Look::Candidate),
        Some(leader) if leader == node.me => (msg!("leader"), Look::Leader),
        Some(_) => (msg!("follower"), Look::Follower),
        None => (msg!("idle"), Look::Follower),
    };

    let mut blocked_on: Vec<NodeId> = node.threads.iter().filter_map(Thread::blocked_on).collect();
    blocked_on.sort();
    blocked_on.dedup();
    NodeView {
        role,
        look,
        badge: msg!("field" => "leader_id"),
        fields: vec![
            Field::notable("leader_id", node.leader_id),
            Field::notable("election_in_progress", node.election_in_progress),
            Field::new("threads", node.threads.len() as u64),
            Field::new("waits for a call of", blocked_on),
        ],
    }
}
