//! The latest writes in each node's log. Only programs written against a release use this table.

use faultline_play_core::explain::words::cropped;
use faultline_sim::panel::LogEntry;
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, Look, NodeId, Panel, Scene};

/// Number of log indices that the table shows.
pub const LOG_COLUMNS: u64 = 4;

/// The latest writes in one node's log.
#[derive(Clone, Debug, PartialEq)]
pub struct LogRow {
    /// The node that holds the log.
    pub node: NodeId,
    /// Whether the node has crashed.
    pub is_down: bool,
    /// The node's entries that fall within the table's columns.
    pub cells: Vec<LogCell>,
}

/// One entry of a log.
#[derive(Clone, Debug, PartialEq)]
pub struct LogCell {
    /// The entry's column, starting at 0.
    pub column: u64,
    /// The entry's content in brief: `x=1`.
    pub text: String,
    /// Whether this node knows that the entry is committed. If this node has crashed, the field says whether any other
    /// node knows that the entry is committed.
    pub is_committed: bool,
}

/// Returns a row for each cluster member. The columns are the last indices at which any member has a write, so a read
/// or a new leader's empty entry appears only where it conflicts with a write.
pub fn log_rows(scene: &Scene) -> Vec<LogRow> {
    let members = || {
        scene.nodes.iter().filter(|node| {
            matches!(node.view.look, Look::Leader | Look::Candidate | Look::Follower)
        })
    };

    // Before this index, a member that has discarded its entries would seem to lack them.
    let start = members().filter_map(log_panel).map(|(first, ..)| first).max().unwrap_or_default();
    let mut indices: Vec<u64> = members()
        .flat_map(log_entries)
        .filter(|(index, entry, _)| *index >= start && is_write(entry))
        .map(|(index, ..)| index)
        .collect();

    indices.sort_unstable();
    indices.dedup();
    let columns = &indices[indices.len().saturating_sub(LOG_COLUMNS as usize)..];
    let row = |node: &SceneNode| {
        let is_down = node.condition == Condition::Down;
        let cells = log_entries(node).filter_map(|(index, entry, is_committed)| {
            let column = columns.iter().position(|it| *it == index)? as u64;
            let is_committed = is_committed
                || is_down && members().flat_map(log_entries).any(|it| it == (index, entry, true));
            Some(LogCell { column, text: abbreviate_entry(&entry.text), is_committed })
        });
        LogRow { node: node.id, is_down, cells: cells.collect() }
    };

    members().map(row).collect()
}

fn is_write(entry: &LogEntry) -> bool {
    !matches!(entry.text.split(' ').next(), Some("no-op" | "get"))
}

/// Returns the index of a node's first listed entry, the entries, and the commit index.
pub(super) fn log_panel(node: &SceneNode) -> Option<(u64, &[LogEntry], u64)> {
    node.panels.iter().find_map(|panel| match panel {
        Panel::Log { first, entries, committed, .. } => Some((*first, &entries[..], *committed)),
        _ => None,
    })
}

/// Returns each entry with its index, and whether it is committed.
fn log_entries(node: &SceneNode) -> impl Iterator<Item = (u64, &LogEntry, bool)> {
    log_panel(node).into_iter().flat_map(|(first, entries, committed)| {
        (first..).zip(entries).map(move |(index, entry)| (index, entry, index <= committed))
    })
}

/// Abbreviates an entry to what distinguishes it from its neighbours.
pub(super) fn abbreviate_entry(text: &str) -> String {
    match text.split(' ').collect::<Vec<_>>()[..] {
        ["put", key, value] => cropped(&format!("{key}={value}"), 6),
        // The remaining patterns match configuration changes and the entries that the leader's jobs write, such as
        // those of the lock service.
        ["write", number, "of", _] => cropped(&format!("#{number}"), 6),
        [holder, "holds", "the", "lock,", ..] => cropped(holder, 6),
        ["the", "lock", "is", "free", ..] => "free".into(),
        [.., "is", "assigned", "to", worker] => cropped(&format!("to {worker}"), 6),
        [_, "has", "done", ..] => "done".into(),
        ["version", number, ..] => cropped(&format!("v{number}"), 6),
        ["cluster:", ..] => "config".into(),
        _ => cropped(text, 6),
    }
}
