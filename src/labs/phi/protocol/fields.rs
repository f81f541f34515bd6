//! The fields that each node displays.

use faultline_sim::panel::Scale;
use faultline_sim::{Field, Look, NodeId, NodeView, Value, msg};

use super::node::Node;

/// Returns a node's view. This function runs after every step, so it avoids formatting text.
pub fn node_view(node: &Node) -> NodeView {
    match node {
        Node::Sender(sender) => NodeView {
            role: msg!("node"),
            look: Look::Server,
            badge: msg!("field" => "incarnation"),
            fields: vec![
                Field::notable("incarnation", sender.last_heartbeat.incarnation),
                Field::new("beats sent", sender.last_heartbeat.number),
            ],
        },
        Node::Monitor(monitor) => {
            let suspects = |is: fn(&super::monitor::MonitoredNode) -> bool| -> Vec<NodeId> {
                monitor.nodes.iter().filter(|w| is(w)).map(|w| w.node).collect()
            };
            let ended = monitor.nodes.iter().find_map(|watched| watched.exception);
            NodeView {
                role: if ended.is_some() { msg!("monitor, failed") } else { msg!("monitor") },
                look: Look::Relay,
                badge: msg!("field" => "suspects"),
                fields: vec![
                    Field::notable("suspects", suspects(|watched| watched.is_suspected)),
                    Field::notable(
                        "fixed timeout suspects",
                        suspects(|w| w.fixed_timeout_suspects),
                    ),
                    Field::notable("ended by", ended.map_or(Value::None, Value::Word)),
                ],
            }
        }
        Node::AsPrintedMonitor(printed) => {
            let suspects = printed.entries.iter().filter(|entry| entry.suspected);
            let suspects: Vec<NodeId> = suspects.map(|entry| entry.node).collect();
            NodeView {
                role: if printed.exception.is_some() {
                    msg!("monitor, failed")
                } else {
                    msg!("monitor")
                },
                look: Look::Relay,
                badge: msg!("field" => "suspects"),
                fields: vec![
                    Field::notable("suspects", suspects),
                    Field::notable("ended by", printed.exception.map_or(Value::None, Value::Word)),
                ],
            }
        }
    }
}

pub const PHI_SCALE: Scale = Scale { unit: "", decimals: 2 };

/// Formats phi with two decimals.
pub fn format_phi(phi: f64) -> String {
    PHI_SCALE.digits(to_hundredths(phi))
}

pub fn to_hundredths(phi: f64) -> u64 {
    (phi.clamp(0.0, 1e9) * 100.0) as u64
}
