//! A node's fields in the inspector and in the log.

use faultline_sim::{Field, Look, NodeView, msg};

use super::language::DesignPartKind;
use super::{Node, Role};

/// Returns the view of a node.
pub fn view(node: &Node) -> NodeView {
    let caller = &node.base.caller;
    let count = |name, count: usize| Field::new(name, count as u64);
    let mut fields = match &node.role {
        Role::Users(users) => vec![Field::new(msg!("field" => "rate"), users.rate())],
        Role::Server(server) => vec![
            count(msg!("field" => "busy"), server.busy_threads()),
            count("waiting", server.waiting.len()),
            Field::notable(
                "health",
                if server.is_refusing { "refusing" } else { server.health.word() },
            ),
        ],
        Role::Balancer(_) => {
            vec![
                Field::notable(
                    msg!("field" => "healthy"),
                    caller.routes[0].rotation.healthy_count() as u64,
                ),
                Field::notable("in use", caller.routes[0].rotation.in_use().count() as u64),
            ]
        }
        Role::Cache(_) => vec![Field::new(msg!("field" => "hits"), node.base.meter.total.hits)],
        Role::Queue(queue) => {
            vec![
                count(msg!("field" => "backlog"), queue.backlog()),
                Field::new("dead", queue.store.dead_letter_count),
            ]
        }
    };

    if !matches!(node.kind(), DesignPartKind::Database | DesignPartKind::Queue) {
        fields.push(count("calls", caller.open_call_count()));
        fields.push(Field::notable(
            "open breakers",
            caller.routes.iter().filter(|route| caller.is_breaker_open(route)).count() as u64,
        ));
    }

    let look = match node.kind() {
        DesignPartKind::Users => Look::Client,
        DesignPartKind::Balancer => Look::Relay,
        DesignPartKind::Service => Look::Server,
        DesignPartKind::Cache | DesignPartKind::Queue | DesignPartKind::Database => Look::Store,
    };
    NodeView { role: node.kind().keyword(), look, badge: fields[0].name, fields }
}
