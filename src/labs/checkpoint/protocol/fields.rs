//! The fields and panels that each node shows.

use faultline_sim::{Field, Look, NodeView, Panel, Value, msg};

use super::bank::Branch;
use super::node::Node;
use super::worker::Worker;
use super::writer::{BLOCKS_PER_CHECKPOINT, parse_complete_checkpoint};

/// Returns a node's fields. It is called at every step, so it uses only numbers and static strings.
pub fn node_view(node: &Node) -> NodeView {
    match node {
        Node::Worker(worker) => worker_view(worker),
        Node::Branch(branch) => branch_view(branch),
        Node::Customer(customer) => NodeView {
            role: msg!("customer"),
            look: Look::Client,
            badge: msg!("field" => "results"),
            fields: vec![
                Field::new("results", customer.results_used),
                Field::new("repeated", customer.duplicates),
            ],
        },
    }
}

fn worker_view(worker: &Worker) -> NodeView {
    let (role, done) = match worker.process {
        None => (msg!("stopped"), Value::None),
        Some(process) if process.pending_checkpoint.is_some() => {
            (msg!("saving"), process.pieces_done.into())
        }
        Some(process) => (msg!("working"), process.pieces_done.into()),
    };

    NodeView {
        role,
        look: Look::Server,
        badge: msg!("field" => "done"),
        fields: vec![Field::notable("process", role), Field::new("done", done)],
    }
}

fn branch_view(branch: &Branch) -> NodeView {
    let money = branch.volatile.as_ref().map_or(Value::None, |live| live.balance.into());
    let cut = branch.durable.snapshots.last().map_or(0, |share| share.id);
    NodeView {
        role: if branch.volatile.is_some() { msg!("branch") } else { msg!("without memory") },
        look: Look::Store,
        badge: msg!("field" => "money"),
        fields: vec![
            Field::new("money", money),
            Field::notable("cut saved", cut),
            Field::notable("epoch", branch.durable.epoch),
        ],
    }
}

/// Returns a node's panels. Only the worker has a panel, which lists the files on its disk.
pub fn panels(node: &Node) -> Vec<Panel> {
    let Node::Worker(worker) = node else { return Vec::new() };
    let files = worker.machine.disk.files();
    let rows = files.iter().map(|(name, blocks)| {
        let present = blocks.iter().flatten().count();
        let state = match parse_complete_checkpoint(blocks) {
            Some(found) => format!("{} pieces of work", found.pieces_done),
            None if present == BLOCKS_PER_CHECKPOINT => format!("{present} blocks of mixed states"),
            None => format!("{present} blocks, incomplete"),
        };
        vec![name.to_string().into(), state.into()]
    });

    vec![Panel::Table { title: "Files", columns: vec!["file", "contents"], rows: rows.collect() }]
}
