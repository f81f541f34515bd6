//! The servers' replicated logs as one table, by index and term, as in Figure 7 of the Raft paper.
//!
//! The table has at most nine columns. They show the first index at which the logs differ, two before it, one after it
//! and the newest three. If that index is recent or the logs agree, they show the newest eight.

use std::any::Any;
use std::ops::RangeInclusive;
use std::rc::Rc;

use faultline_sim::stage::{Drawing, DrawingContent};
use faultline_sim::{NodeId, Scene};

/// Maximum number of columns: eight entries or folds, and the fold before them.
pub const COLUMNS_MAX: usize = 9;

const NEWEST_SHOWN: u64 = 8;

/// Maximum number of terms that the description of a log lists.
const DESCRIBED_TERMS_MAX: usize = 3;

/// Read access to one log. Indices start at 1.
pub trait Entries {
    /// Returns the indices of the entries that can be read. Earlier ones are in a snapshot.
    fn indices(&self) -> RangeInclusive<u64>;

    /// Returns the term of a readable entry.
    fn term(&self, index: u64) -> u64;

    /// Returns a number that is equal in two logs if they agree up to this readable entry.
    fn fingerprint(&self, index: u64) -> u64;

    /// Returns the content of a readable entry in a few characters, such as `x=1`.
    fn text(&self, index: u64) -> String;
}

/// The facts about one server from which the table is made.
pub struct ServerLog<'a> {
    /// The server.
    pub node: NodeId,
    /// Its log.
    pub entries: &'a dyn Entries,
    /// The highest index that it knows to be committed.
    pub committed: u64,
    /// Whether it belongs to the cluster. The log of any other server is not expected to agree.
    pub is_member: bool,
    /// Its log before it discarded entries, and the first of those, if that has just happened.
    pub discarded: Option<(&'a dyn Entries, u64)>,
}

/// The logs of all servers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LogTable {
    /// The indices in each column. A column with several is a fold.
    pub columns: Vec<RangeInclusive<u64>>,
    /// The column with the first index at which the logs differ.
    pub first_difference: Option<usize>,
    /// One row for each server.
    pub rows: Vec<Row>,
}

/// The log of one server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The server.
    pub node: NodeId,
    /// One cell for each column, up to the end of the log.
    pub cells: Vec<Cell>,
    /// The indices and the term of the latest runs of entries, oldest first.
    pub terms: Vec<(RangeInclusive<u64>, u64)>,
    /// The index of the last entry.
    pub length: u64,
    /// The highest index that the server knows to be committed.
    pub committed: u64,
    /// How many entries fewer it has than the most up-to-date log.
    pub shortfall: u64,
    /// The entries that it has just discarded.
    pub discarded: Option<Discarded>,
}

/// Entries that a server has removed from the end of its log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Discarded {
    /// Their indices.
    pub indices: RangeInclusive<u64>,
    /// The term of the first.
    pub term: u64,
    /// The column of the first cell.
    pub column: usize,
    /// One cell for each column that had any of them.
    pub cells: Vec<Cell>,
}

/// One entry, or a fold of several.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The term, unless the cell spans several terms or is in a snapshot.
    pub term: Option<u64>,
    /// The entry's content, or `None` for a fold and for an entry in a snapshot.
    pub text: Option<String>,
    /// Whether the server knows that all of the cell is committed.
    pub is_committed: bool,
}

impl LogTable {
    /// Chooses the columns, and fills in the rows.
    pub fn new(logs: &[ServerLog]) -> LogTable {
        let members: Vec<&dyn Entries> =
            logs.iter().filter(|it| it.is_member).map(|it| it.entries).collect();
        let discards = || logs.iter().filter_map(|it| it.discarded);
        let all = logs.iter().map(|it| it.entries).chain(discards().map(|(log, _)| log));
        let last = all.map(last_index).max().unwrap_or(0);

        let firsts = discards().map(|(_, first)| first).chain(first_difference(&members));
        let difference = firsts.min();
        let columns = columns(last, difference);

        // Raft calls a log more up to date if its last term is later or, with the same term, if it is longer.
        let rank = |log: &&&dyn Entries| (last_term(**log), last_index(**log));
        let complete = members.iter().max_by_key(rank).map_or(0, |log| last_index(*log));

        LogTable {
            first_difference: columns.iter().position(|it| Some(*it.start()) == difference),
            rows: logs.iter().map(|log| Row::new(log, &columns, complete)).collect(),
            columns,
        }
    }

    /// Returns the table that a scene's lab has supplied.
    pub fn of(scene: &Scene) -> Option<&LogTable> {
        scene.drawn()
    }

    /// Wraps the table for [`Spec::drawing`](faultline_sim::Spec::drawing). The lab's nodes stay on their ring.
    pub fn into_drawing(self) -> Drawing {
        Drawing::new(Rc::new(self))
    }
}

impl DrawingContent for LogTable {
    fn equals(&self, other: &dyn Any) -> bool {
        other.downcast_ref() == Some(self)
    }

    fn shows_network(&self) -> bool {
        true
    }

    fn keeps_ring(&self) -> bool {
        true
    }
}

impl Row {
    fn new(log: &ServerLog, columns: &[RangeInclusive<u64>], complete: u64) -> Row {
        let discarded = log.discarded.map(|(old, first)| {
            let column = columns.partition_point(|it| *it.end() < first);
            Discarded {
                indices: first..=last_index(old),
                term: old.term(first),
                column,
                cells: cells(old, &columns[column..], 0),
            }
        });

        let shortfall = complete.saturating_sub(last_index(log.entries));
        Row {
            node: log.node,
            cells: cells(log.entries, columns, log.committed),
            terms: latest_terms(log.entries),
            length: last_index(log.entries),
            committed: log.committed,
            shortfall: if log.is_member { shortfall } else { 0 },
            discarded,
        }
    }
}

fn last_index(log: &dyn Entries) -> u64 {
    *log.indices().end()
}

/// A log that is all in a snapshot has only committed entries, so it counts as old.
fn last_term(log: &dyn Entries) -> u64 {
    if log.indices().is_empty() { 0 } else { log.term(last_index(log)) }
}

/// Returns the first index in a range that passes a test, or the one after the range. All later ones must pass too.
fn first_where(indices: RangeInclusive<u64>, passes: impl Fn(u64) -> bool) -> u64 {
    let mut low = *indices.start();
    let mut high = indices.end() + 1;
    while low < high {
        let middle = low.midpoint(high);
        if passes(middle) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    low
}

/// Returns the first index that one log lacks, or at which two have different entries.
fn first_difference(logs: &[&dyn Entries]) -> Option<u64> {
    let shortest = logs.iter().map(|log| last_index(*log)).min()?;
    let longest = logs.iter().map(|log| last_index(*log)).max()?;

    let conflicts = |index: u64| {
        let readable = logs.iter().filter(|log| log.indices().contains(&index));
        let mut fingerprints = readable.map(|log| log.fingerprint(index));
        fingerprints.next().is_some_and(|first| fingerprints.any(|other| other != first))
    };
    Some(first_where(1..=shortest, conflicts)).filter(|index| *index <= longest)
}

fn columns(last: u64, difference: Option<u64>) -> Vec<RangeInclusive<u64>> {
    let singles = |indices: RangeInclusive<u64>| indices.map(|index| index..=index);
    let newest = last.saturating_sub(NEWEST_SHOWN) + 1;
    let first = difference.map_or(newest, |it| it.saturating_sub(2).clamp(1, newest));

    let mut columns = Vec::new();
    if first > 1 {
        columns.push(1..=first - 1);
    }
    match difference {
        Some(difference) if first < newest => {
            columns.extend(singles(first..=difference + 1));
            columns.push(difference + 2..=last - 3);
            columns.extend(singles(last - 2..=last));
        }
        _ => columns.extend(singles(first..=last)),
    }
    columns
}

fn cells(log: &dyn Entries, columns: &[RangeInclusive<u64>], committed: u64) -> Vec<Cell> {
    let readable = log.indices();
    let cell = |column: &RangeInclusive<u64>| {
        let first = *column.start();
        let last = *column.end().min(readable.end());
        let is_readable = readable.contains(&first);
        let has_one_term = is_readable && log.term(first) == log.term(last);
        Cell {
            term: has_one_term.then(|| log.term(first)),
            text: (is_readable && first == *column.end()).then(|| log.text(first)),
            is_committed: last <= committed,
        }
    };

    columns.iter().take_while(|it| it.start() <= readable.end()).map(cell).collect()
}

fn latest_terms(log: &dyn Entries) -> Vec<(RangeInclusive<u64>, u64)> {
    let mut rest = log.indices();
    let mut terms = Vec::new();
    while !rest.is_empty() && terms.len() < DESCRIBED_TERMS_MAX {
        let last = *rest.end();
        let term = log.term(last);
        let first = first_where(rest.clone(), |index| log.term(index) >= term);
        terms.insert(0, (first..=last, term));
        rest = *rest.start()..=first - 1;
    }
    terms
}
