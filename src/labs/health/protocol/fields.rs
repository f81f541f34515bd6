//! Fields and panels for each node.

use faultline_sim::{Field, Look, NodeId, NodeView, Panel, Value, msg};

use super::balancer::Balancer;
use super::node::Node;
use super::server::{ProcessState, Server};

/// Returns a node's view. It runs after every step, so it avoids formatting text.
pub fn node_view(node: &Node) -> NodeView {
    match node {
        Node::Balancer(balancer) => {
            let of = |is: fn(&super::balancer::ServerStatus) -> bool| -> Vec<NodeId> {
                balancer.servers.iter().filter(|it| is(it)).map(|it| it.node).collect()
            };
            let inside = balancer.servers.iter().filter(|status| !status.out_of_rotation).count();
            NodeView {
                role: msg!("balancer"),
                look: Look::Relay,
                badge: msg!("field" => "in rotation"),
                fields: vec![
                    Field::notable("in rotation", inside as u64),
                    Field::notable("not live", of(|it| !it.liveness.is_passing)),
                    Field::notable("not ready", of(|it| !it.readiness.is_passing)),
                    Field::notable("ejected", of(|it| it.ejected_until.is_some())),
                ],
            }
        }
        Node::AsPrintedChecker(printed) => {
            let healthy = printed.services.iter().filter(|it| it.healthy != Some(false)).count();
            let bad = printed.services.iter().filter(|it| it.healthy == Some(false));
            NodeView {
                role: if printed.fatal_exception.is_some() {
                    msg!("balancer, checker ended")
                } else {
                    msg!("balancer")
                },
                look: Look::Relay,
                badge: msg!("field" => "in rotation"),
                fields: vec![
                    Field::notable("in rotation", healthy as u64),
                    Field::notable("unhealthy", bad.map(|it| it.node).collect::<Vec<_>>()),
                    Field::notable(
                        "ended by",
                        printed.fatal_exception.map_or(Value::None, Value::Word),
                    ),
                ],
            }
        }
        Node::Server(server) => server_view(server),
        Node::Client(client) => NodeView {
            role: msg!("client"),
            look: Look::Client,
            badge: msg!("field" => "last page"),
            fields: vec![Field::new(
                "last page",
                client.last_reply.map_or(Value::None, |(_, page)| Value::Word(page.as_str())),
            )],
        },
        Node::Operator(operator) => NodeView {
            role: msg!("operator"),
            look: Look::Client,
            badge: msg!("field" => "alerts"),
            fields: vec![Field::notable("alerts", operator.alert_count)],
        },
        Node::Database(database) => NodeView {
            role: if database.refuses_connections { msg!("refuses") } else { msg!("database") },
            look: Look::Store,
            badge: msg!("field" => "queries"),
            fields: vec![
                Field::new("queries", database.query_count),
                Field::notable("refuses", database.refuses_connections),
            ],
        },
        Node::OptionalService(_) => {
            NodeView { role: msg!("optional"), look: Look::Store, badge: "", fields: Vec::new() }
        }
    }
}

fn server_view(server: &Server) -> NodeView {
    let role = match server.state {
        ProcessState::Starting => msg!("starting"),
        ProcessState::Healthy => msg!("server"),
        ProcessState::Zombie => msg!("zombie"),
        ProcessState::Hung => msg!("hangs"),
    };

    NodeView {
        role,
        look: Look::Server,
        badge: msg!("field" => "cpu %"),
        fields: vec![Field::notable("process", role), Field::new("cpu %", server.cpu_percent())],
    }
}

/// Returns a node's detail panels.
pub fn panels(node: &Node) -> Vec<Panel> {
    match node {
        Node::Balancer(balancer) => vec![status_panel(balancer)],
        Node::AsPrintedChecker(_)
        | Node::Server(_)
        | Node::Client(_)
        | Node::Operator(_)
        | Node::Database(_)
        | Node::OptionalService(_) => Vec::new(),
    }
}

/// Returns a table that shows why each server is in or out of rotation: liveness, readiness or ejection.
fn status_panel(balancer: &Balancer) -> Panel {
    let row = |status: &super::balancer::ServerStatus| {
        vec![
            status.node.into(),
            status.liveness.is_passing.into(),
            status.readiness.is_passing.into(),
            status.ejected_until.is_some().into(),
            (!status.out_of_rotation).into(),
        ]
    };

    Panel::Table {
        title: "Server status",
        columns: vec!["server", "live", "ready", "ejected", "in rotation"],
        rows: balancer.servers.iter().map(row).collect(),
    }
}
