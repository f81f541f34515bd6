//! The fields and panels that each node shows.

use faultline_kit::records::Client;
use faultline_sim::{Field, Look, NodeView, Panel, Value, msg};

use super::array::Array;
use super::disk::Disk;
use super::message::format_chunk;
use super::node::Node;

/// Returns a node's fields. This function is called at every step, so it uses only numbers and static strings.
pub fn node_view(node: &Node) -> NodeView {
    match node {
        Node::Array(array) => array_view(array),
        Node::Disk(disk) => disk_view(disk),
        Node::Client(client) => client_view(client),
    }
}

fn array_view(array: &Array) -> NodeView {
    let out = array.durable.disks.iter().filter(|disk| !disk.is_up).count() as u64;
    let lost = array.durable.lost_records.iter().filter(|lost| **lost).count() as u64;
    NodeView {
        role: msg!("array"),
        look: Look::Relay,
        badge: msg!("field" => "disks out"),
        fields: vec![
            Field::notable("disks out", out),
            Field::notable("records lost", lost),
            Field::new("computed", array.reconstruction_count),
        ],
    }
}

fn disk_view(disk: &Disk) -> NodeView {
    let bad = disk.slots.iter().filter(|slot| slot.sector.is_none()).count() as u64;
    NodeView {
        role: msg!("disk"),
        look: Look::Store,
        badge: msg!("field" => "queue"),
        fields: vec![
            Field::new("queue", disk.queue.len() as u64),
            Field::notable("bad sectors", bad),
        ],
    }
}

fn client_view(client: &Client) -> NodeView {
    let (record, value) = match client.last_read_result() {
        None => (Value::None, Value::None),
        Some((record, value)) => {
            (Value::Number(record.into()), value.map_or(Value::Word("lost"), Value::Number))
        }
    };

    NodeView {
        role: msg!("client"),
        look: Look::Client,
        badge: msg!("field" => "value"),
        fields: vec![Field::new("record", record), Field::new("value", value)],
    }
}

/// Returns a node's panels. Only a disk has a panel, which shows the disk's sectors.
pub fn panels(node: &Node) -> Vec<Panel> {
    match node {
        Node::Disk(disk) => vec![sectors_panel(disk)],
        Node::Array(_) | Node::Client(_) => Vec::new(),
    }
}

fn sectors_panel(disk: &Disk) -> Panel {
    let rows = disk.slots.iter().zip(1_u64..).map(|(slot, stripe)| {
        let chunk = slot.sector.map(|sector| format_chunk(sector.chunk));
        vec![stripe.into(), chunk.map_or(Value::Word("unreadable"), Value::Text)]
    });
    Panel::Table { title: "Sectors", columns: vec!["stripe", "chunk"], rows: rows.collect() }
}
