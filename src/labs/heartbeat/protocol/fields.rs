//! The fields that each node displays.

use faultline_sim::{Field, Look, NodeId, NodeView, Value, msg};

use super::monitor::Diagnosis;
use super::node::{Node, SPARE, ShardOwnership};

/// Returns a node's view. It runs after every step, so it avoids formatting text.
pub fn node_view(node: &Node) -> NodeView {
    match node {
        Node::Owner(owner) => {
            let shards: Vec<NodeId> = owner.tokens.iter().map(|holding| holding.shard).collect();
            let role = if owner.me == SPARE { msg!("spare") } else { msg!("node") };
            NodeView {
                role,
                look: if shards.is_empty() { Look::Follower } else { Look::Server },
                badge: msg!("field" => "owns"),
                fields: vec![
                    Field::notable("owns", shards),
                    Field::notable("incarnation", owner.last_heartbeat.incarnation),
                    Field::new("beats sent", owner.last_heartbeat.number),
                ],
            }
        }
        Node::Store(store) => {
            let newest =
                store.newest_tokens.iter().map(|ShardOwnership { token, .. }| *token).max();
            NodeView {
                role: msg!("store"),
                look: Look::Store,
                badge: msg!("field" => "newest token"),
                fields: vec![
                    Field::notable("newest token", newest.map_or(Value::None, Value::Number)),
                    Field::new("last write by", store.last_write.map(|(_, by)| by)),
                ],
            }
        }
        Node::Monitor(monitor) => {
            let suspected = monitor.watched_nodes.iter().filter(|watched| watched.is_suspected);
            let suspected: Vec<NodeId> = suspected.map(|watched| watched.node).collect();
            monitor_view(msg!("monitor"), suspected, None)
        }
        Node::AsPrintedMonitor(printed) => {
            let suspected = printed.entries.iter().filter(|entry| entry.suspected);
            let suspected: Vec<NodeId> = suspected.map(|entry| entry.node).collect();
            let role = if printed.fatal_exception.is_some() {
                msg!("monitor, failed")
            } else {
                msg!("monitor")
            };
            monitor_view(role, suspected, printed.fatal_exception)
        }
    }
}

fn monitor_view(
    role: &'static str,
    suspects: Vec<NodeId>,
    ended: Option<&'static str>,
) -> NodeView {
    NodeView {
        role,
        look: Look::Relay,
        badge: msg!("field" => "suspects"),
        fields: vec![
            Field::notable("suspects", suspects),
            Field::notable("ended by", ended.map_or(Value::None, Value::Word)),
        ],
    }
}

impl Diagnosis {
    /// Returns the explanation as a clause, with the node as its subject.
    pub fn description(self) -> String {
        match self {
            Diagnosis::Unexplained => {
                "sends its first heartbeat, so its silence cannot be explained".into()
            }
            Diagnosis::HeardElsewhere(by) => {
                format!("was heard by {by}, so its heartbeats to this monitor were lost or late")
            }
            Diagnosis::Restarted => "has a new incarnation, so it had crashed".into(),
            Diagnosis::HeartbeatsMissing(missed) => {
                format!(
                    "sent {missed} heartbeats that have not arrived: the link was cut or lossy, or \
                     they are late"
                )
            }
            Diagnosis::NoHeartbeatsMissing => {
                "skipped no heartbeat, so it was paused or its heartbeats were slow".into()
            }
        }
    }
}
