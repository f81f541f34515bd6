//! The fields and panels that each node shows.

use faultline_kit::records::Client;
use faultline_sim::{Field, Look, NodeView, Panel, Value, msg};

use super::node::Node;
use super::server::Server;

/// Returns a node's fields. It is called at every step, so it uses only numbers and static strings.
pub fn node_view(node: &Node) -> NodeView {
    match node {
        Node::Server(server) => server_view(server),
        Node::Client(client) => client_view(client),
    }
}

fn server_view(server: &Server) -> NodeView {
    NodeView {
        role: msg!("server"),
        look: Look::Store,
        badge: msg!("field" => "corrected"),
        fields: vec![
            Field::notable("corrected", server.corrected_bits),
            Field::notable("refused", server.uncorrectable_reads),
        ],
    }
}

fn client_view(client: &Client) -> NodeView {
    let (record, value) = match client.last_read_result() {
        None => (Value::None, Value::None),
        Some((record, value)) => {
            (Value::Number(record.into()), value.map_or(Value::Word("damaged"), Value::Number))
        }
    };

    NodeView {
        role: msg!("client"),
        look: Look::Client,
        badge: msg!("field" => "value"),
        fields: vec![Field::new("record", record), Field::new("value", value)],
    }
}

/// Returns a node's panels. Only the server has a panel, which lists the records in its memory.
pub fn panels(node: &Node) -> Vec<Panel> {
    let Node::Server(server) = node else { return Vec::new() };
    let rows = server.records.iter().zip(1_u64..).map(|(stored, record)| {
        vec![record.into(), stored.bits.to_string().into(), stored.write_number.into()]
    });
    vec![Panel::Table {
        title: "Memory",
        columns: vec!["record", "bits", "last write"],
        rows: rows.collect(),
    }]
}
