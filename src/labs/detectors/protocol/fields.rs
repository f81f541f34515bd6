//! Fields and panels for each node.

use faultline_sim::{Field, Look, NodeId, NodeView, Panel, msg};

use super::ensemble::{DetectorKind, SETTING_COUNT};
use super::monitor::Monitor;
use super::node::Node;

/// Returns a node's view. It runs after every step, so it avoids formatting text.
pub fn node_view(lab_node: &Node) -> NodeView {
    match lab_node {
        Node::Member(node) => NodeView {
            role: msg!("node"),
            look: Look::Server,
            badge: msg!("field" => "incarnation"),
            fields: vec![
                Field::notable("incarnation", node.last_heartbeat.incarnation),
                Field::new("beats sent", node.last_heartbeat.number),
            ],
        },
        Node::Monitor(monitor) => {
            let suspected = |least: u32| -> Vec<NodeId> {
                let by_some = |judges: u32| judges >= least;
                let watched = monitor.monitored.iter();
                watched
                    .filter(|it| by_some(it.ensemble.suspecting_instances().count()))
                    .map(|it| it.node)
                    .collect()
            };

            let judges: u32 =
                monitor.monitored.iter().map(|it| it.ensemble.suspecting_instances().count()).sum();
            NodeView {
                role: msg!("monitor"),
                look: Look::Relay,
                badge: msg!("field" => "suspicions"),
                fields: vec![
                    Field::new("suspicions", u64::from(judges)),
                    Field::notable("some judge suspects", suspected(1)),
                    Field::notable(
                        "most judges suspect",
                        suspected((DetectorKind::ALL.len() * SETTING_COUNT / 2) as u32),
                    ),
                ],
            }
        }
    }
}

/// Returns a node's detail panels.
pub fn panels(lab_node: &Node) -> Vec<Panel> {
    match lab_node {
        Node::Member(_) => Vec::new(),
        Node::Monitor(monitor) => vec![suspicions_panel(monitor)],
    }
}

/// Returns a table of how many settings of each detector suspect each node.
fn suspicions_panel(monitor: &Monitor) -> Panel {
    let mut columns = vec!["node"];
    columns.extend(DetectorKind::ALL.map(DetectorKind::script_name));
    let row = |watched: &super::monitor::MonitoredNode| {
        let count = |kind: DetectorKind| {
            let suspect = watched.ensemble.suspecting_instances();
            (0..SETTING_COUNT).filter(|setting| suspect.contains(kind, *setting)).count() as u64
        };
        let mut row = vec![watched.node.into()];
        row.extend(DetectorKind::ALL.map(|kind| count(kind).into()));
        row
    };

    let rows = monitor.monitored.iter().map(row).collect();
    Panel::Table { title: "How many of eight settings suspect the node", columns, rows }
}
