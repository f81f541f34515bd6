//! The fields and panels that each node shows.

use faultline_sim::panel::{Mark, Scale};
use faultline_sim::{Field, Look, NodeView, Panel, Value, msg};

use super::host::{Host, ProcessState};
use super::node::Node;
use super::supervision::{Supervisor, SupervisorActivity};

/// Returns a node's fields. This function is called at every step and must be cheap, so the fields hold only numbers,
/// static strings and node ids.
pub fn node_view(node: &Node) -> NodeView {
    match node {
        Node::Supervisor(supervisor) => {
            let down = supervisor.children.iter().filter(|child| !child.is_up);
            let activity = activity_label(supervisor.activity);
            NodeView {
                role: msg!("supervisor"),
                look: Look::Relay,
                badge: msg!("field" => "does"),
                fields: vec![
                    Field::notable("does", activity),
                    Field::notable("down", down.map(|child| child.node).collect::<Vec<_>>()),
                    Field::new("attempts noted", supervisor.restart_log.attempts().len() as u64),
                    Field::notable("given up", supervisor.escalation_count),
                ],
            }
        }
        Node::Printed(printed) => {
            let down = printed.managers.iter().filter(|manager| !manager.is_up);
            let times = printed.managers.iter().map(|manager| manager.restart_times.len() as u64);
            NodeView {
                role: msg!("recovery manager"),
                look: Look::Relay,
                badge: msg!("field" => "restart_times"),
                fields: vec![
                    Field::notable("down", down.map(|manager| manager.node).collect::<Vec<_>>()),
                    Field::new("restart_times", times.sum::<u64>()),
                    Field::new("restart_count", 0),
                ],
            }
        }
        Node::Host(host) => host_view(host),
        Node::Operator(operator) => NodeView {
            role: msg!("operator"),
            look: Look::Client,
            badge: msg!("field" => "calls"),
            fields: vec![Field::notable("calls", operator.last_escalation)],
        },
        Node::Client(client) => NodeView {
            role: msg!("client"),
            look: Look::Client,
            badge: msg!("field" => "rounds"),
            fields: vec![Field::new("rounds", client.last_round.count())],
        },
    }
}

fn activity_label(activity: SupervisorActivity) -> &'static str {
    match activity {
        SupervisorActivity::Monitoring => "watches",
        SupervisorActivity::BackingOff { .. } => "waits",
        SupervisorActivity::Starting { .. } => "starts",
        SupervisorActivity::GivenUp { .. } => "gave up",
    }
}

fn host_view(host: &Host) -> NodeView {
    let role = match host.process.map(|process| process.state) {
        None => msg!("stopped"),
        Some(ProcessState::Starting) => msg!("starting"),
        Some(ProcessState::Ready) => msg!("ready"),
        Some(ProcessState::Hung) => msg!("hangs"),
    };

    let process_value = |get: fn(&super::host::Process) -> u64| {
        host.process.as_ref().map_or(Value::None, |process| Value::Number(get(process)))
    };
    NodeView {
        role,
        look: Look::Server,
        badge: msg!("field" => "incarnation"),
        fields: vec![
            Field::notable("process", role),
            Field::notable("incarnation", process_value(|process| process.incarnation)),
            Field::new("memory %", process_value(|process| process.memory_percent)),
            Field::notable("leaks", host.leaks_memory),
            Field::notable("bad configuration", host.has_bad_config),
        ],
    }
}

/// Returns a node's panels: the supervisor's children, or a process's memory.
pub fn panels(node: &Node) -> Vec<Panel> {
    match node {
        Node::Supervisor(supervisor) => vec![children_table(supervisor)],
        Node::Host(host) => {
            host.process.iter().map(|process| memory_gauge(process.memory_percent)).collect()
        }
        Node::Printed(_) | Node::Operator(_) | Node::Client(_) => Vec::new(),
    }
}

fn children_table(supervisor: &Supervisor) -> Panel {
    let rows = supervisor.children.iter().map(|child| {
        let state = if child.is_up { "up" } else { "down" };
        vec![child.node.into(), child.incarnation.into(), state.into()]
    });
    Panel::Table {
        title: "Children",
        columns: vec!["process", "incarnation", "status"],
        rows: rows.collect(),
    }
}

fn memory_gauge(percent: u64) -> Panel {
    let marks = vec![Mark { name: "killed", at: 100 }];
    Panel::Gauge { title: "Memory", scale: Scale::whole("%"), value: percent, max: 100, marks }
}
