//! The table next to the ring, which shows the end of each node's log aligned by index.

use faultline_play::words::cropped;
use faultline_sim::panel::LogEntry;
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, Look, NodeId, Panel, Scene};

/// Number of log indices that the table shows.
pub const LOG_COLUMNS: u64 = 4;

/// The end of one node's log.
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

/// Returns a row for each cluster member. The last column shows the highest index in any member's log.
pub fn log_rows(scene: &Scene) -> Vec<LogRow> {
    let members = || {
        scene.nodes.iter().filter(|node| {
            matches!(node.view.look, Look::Leader | Look::Candidate | Look::Follower)
        })
    };
    let end = members().filter_map(|node| log_entries(node).last()).map(|(index, ..)| index).max();
    let start = end.unwrap_or_default().saturating_sub(LOG_COLUMNS) + 1;
    let row = |node: &SceneNode| {
        let is_down = node.condition == Condition::Down;
        let cells = log_entries(node).filter_map(|(index, entry, is_committed)| {
            let column = index.checked_sub(start)?;
            let is_committed = is_committed
                || is_down && members().flat_map(log_entries).any(|it| it == (index, entry, true));
            Some(LogCell { column, text: abbreviate_entry(&entry.text), is_committed })
        });
        LogRow { node: node.id, is_down, cells: cells.collect() }
    };
    members().map(row).collect()
}

/// Returns each entry with its index, and whether it is committed.
fn log_entries(node: &SceneNode) -> impl Iterator<Item = (u64, &LogEntry, bool)> {
    let log = node.panels.iter().find_map(|panel| match panel {
        Panel::Log { first, entries, committed, .. } => Some((*first, entries, *committed)),
        _ => None,
    });
    log.into_iter().flat_map(|(first, entries, committed)| {
        (first..).zip(entries).map(move |(index, entry)| (index, entry, index <= committed))
    })
}

/// Abbreviates an entry to what distinguishes it from its neighbours.
fn abbreviate_entry(text: &str) -> String {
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
