//! The replicated logs beside the ring: their table, their shapes, and their description for screen readers.

mod panels;
mod shapes;

use std::ops::RangeInclusive;

use faultline_course::lesson::Spotlight;
use faultline_picture::logs::{Entries, ServerLog};
use faultline_play::explain::names::words::SceneExt;
use faultline_sim::language::{join_sentences, translate};
use faultline_sim::panel::LogEntry;
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, Look, Scene, tr, trn};

pub use faultline_picture::logs::{COLUMNS_MAX, Cell, LogTable, Row};
pub use shapes::{Shape, column_label, entries_area, shapes, shapes_by_row};

/// The name by which a spotlight points at the logs.
pub const PART_NAME: &str = Spotlight::LOGS;

/// The table of a scene, with what the ring knows about each of its servers.
#[derive(Clone, Debug, PartialEq)]
pub struct Logs {
    /// The columns and rows.
    pub table: LogTable,
    /// The state of each row's server.
    pub states: Vec<ServerState>,
}

/// The state of a server, as far as the table shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerState {
    /// It is running, and believes that it leads.
    Leader,
    /// It has crashed.
    Down,
    /// Anything else.
    Other,
}

impl Logs {
    /// Returns the logs of a scene. For a lab that supplies no table, they come from its nodes' panels.
    pub fn of(scene: &Scene) -> Logs {
        let table = LogTable::of(scene).cloned().unwrap_or_else(|| table_from_panels(scene));
        let state = |row: &Row| match scene.node(row.node).map(|it| (it.condition, it.view.look)) {
            Some((Condition::Down, _)) => ServerState::Down,
            Some((_, Look::Leader)) => ServerState::Leader,
            _ => ServerState::Other,
        };
        Logs { states: table.rows.iter().map(state).collect(), table }
    }
}

/// Describes a row for screen readers: "n4, leader, term 1. Entries 1 to 9: term 1. Committed to 6. 3 entries short."
pub fn describe_row(scene: &Scene, row: &Row) -> String {
    let mut sentences: Vec<String> =
        scene.node(row.node).map(describe_server).into_iter().collect();
    for (indices, term) in &row.terms {
        let (first, last) = indices.clone().into_inner();
        sentences.push(if first == last {
            tr!("Entry {first}: term {term}.")
        } else {
            tr!("Entries {first} to {last}: term {term}.")
        });
    }

    sentences.push(match row.committed {
        0 => tr!("Nothing is known to be committed.").into(),
        index => tr!("Committed to {index}."),
    });
    if row.shortfall > 0 {
        sentences.push(tr!("{clause}.", clause = shortfall_label(row.shortfall)));
    }
    if let Some(discarded) = &row.discarded {
        let (first, last) = discarded.indices.clone().into_inner();
        sentences.push(tr!("Discarded {first} to {last}, term {term}.", term = discarded.term));
    }
    join_sentences(&sentences)
}

fn describe_server(node: &SceneNode) -> String {
    let is_up = node.condition == Condition::Up;
    let role = translate(if is_up { node.view.role } else { node.condition.word() });
    match node.view.fields.iter().find(|it| it.name == "term") {
        Some(field) => tr!("{node}, {role}, term {term}.", node = node.id, term = field.value),
        None => tr!("{clause}.", clause = tr!("{items}, {item}", items = node.id, item = role)),
    }
}

fn shortfall_label(count: u64) -> String {
    trn!(count, "{count} entry short", "{count} entries short")
}

/// The latest entries of a log, as a node's panel lists them.
struct PanelEntries<'a> {
    first: u64,
    entries: &'a [LogEntry],
}

impl Entries for PanelEntries<'_> {
    fn indices(&self) -> RangeInclusive<u64> {
        self.first..=(self.first + self.entries.len() as u64).saturating_sub(1)
    }

    fn term(&self, index: u64) -> u64 {
        self.entries[(index - self.first) as usize].term
    }

    fn fingerprint(&self, index: u64) -> u64 {
        self.term(index)
    }

    fn text(&self, index: u64) -> String {
        panels::abbreviate_entry(&self.entries[(index - self.first) as usize].text)
    }
}

fn table_from_panels(scene: &Scene) -> LogTable {
    let panels = scene.nodes.iter().filter_map(|node| {
        let (first, entries, committed) = panels::log_panel(node)?;
        Some((node.id, PanelEntries { first: first.max(1), entries }, committed))
    });
    let panels: Vec<_> = panels.collect();

    let logs = panels.iter().map(|(node, entries, committed)| ServerLog {
        node: *node,
        entries,
        committed: *committed,
        is_member: true,
        discarded: None,
    });
    LogTable::new(&logs.collect::<Vec<_>>())
}
