//! Reads a node's log from its panels, for a lab that supplies no table.

use faultline_play::explain::names::words::cropped;
use faultline_sim::Panel;
use faultline_sim::panel::LogEntry;
use faultline_sim::view::SceneNode;

/// Returns the index of a node's first listed entry, the entries, and the commit index.
pub(super) fn log_panel(node: &SceneNode) -> Option<(u64, &[LogEntry], u64)> {
    node.panels.iter().find_map(|panel| match panel {
        Panel::Log { first, entries, committed, .. } => Some((*first, &entries[..], *committed)),
        _ => None,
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
