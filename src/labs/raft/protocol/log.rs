//! The replicated log: entries in order, numbered from 1 (Raft §5.3).
//!
//! Logs are copied often: to disk on every change, into every snapshot of the world, and in part into every
//! AppendEntries. So a [`Log`] is a view of a prefix of a shared, append-only arena. Cloning increments a reference
//! count, and appending writes one entry. A log copies its prefix to a new arena only if it appends an entry that
//! differs from the arena's entry at that index, for example after a truncation. The sharing is not observable, because
//! entries in an arena never change.

use std::cell::RefCell;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use faultline_kit::jobs::Record;
use faultline_sim::rng::mix;
use faultline_sim::tr;
use faultline_sim::trace::Digest;

use super::kv::{Command, RequestId};
use super::membership::Membership;

/// A period of the protocol's logical time with at most one leader (Raft §5.1).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Term(pub u64);

/// A log index, starting at 1. Index 0 is the position before the first entry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Index(pub u64);

/// Identifies an entry. Two entries with the same index and term are identical, and so are all preceding entries (the
/// Log Matching Property, Raft §5.3). Index 0 with term 0 marks the start of the log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Position {
    pub index: Index,
    /// The term in which a leader received the entry.
    pub term: Term,
}

/// One entry of the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The term in which a leader received the entry.
    pub term: Term,
    pub payload: Payload,
}

/// The content of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Payload {
    /// The cluster configuration from this entry on (Raft §6).
    Members(Membership),
    /// A new leader's first entry, which has no effect on the store. Once it is committed, the leader knows that all
    /// earlier entries are committed too (Raft §8).
    NoOp,
    Command {
        command: Command,
        /// The client's request, or `None` if the user gave the command directly to the server.
        request: Option<RequestId>,
    },
    /// A decision that the leader made in its optional job, such as granting a lock.
    Record(Record),
}

/// A server's log, or a copy of it.
#[derive(Clone, Default)]
pub struct Log {
    arena: Rc<RefCell<Arena>>,
    last: Position,
    /// Index of the last entry replaced by a snapshot (Raft §7). Compacted entries may remain in the arena for other
    /// copies of the log, but this copy no longer exposes those entries.
    compacted_index: Index,
}

/// Append-only storage shared by copies of a log.
#[derive(Default)]
struct Arena {
    /// Position of the entry that precedes the first stored entry. Index and term are 0 unless the log started from a
    /// snapshot.
    origin: Position,
    /// The fingerprint of all entries up to `origin`.
    fingerprint: u64,
    entries: Vec<StoredEntry>,
}

/// A range of consecutive log entries, as sent to a follower.
#[derive(Clone)]
pub struct Entries {
    log: Log,
    /// Index of the entry before the range.
    prev_index: Index,
}

#[derive(Clone, Copy, Debug)]
struct StoredEntry {
    entry: Entry,
    /// The fingerprint of this entry and all preceding entries.
    fingerprint: u64,
}

impl Index {
    /// Returns the next index.
    pub fn next(self) -> Index {
        Index(self.0 + 1)
    }

    /// Returns the previous index, saturating at 0.
    pub fn prev(self) -> Index {
        Index(self.0.saturating_sub(1))
    }
}

impl Log {
    /// Returns the position of the last entry, or index 0 and term 0 if the log is empty.
    pub fn last(&self) -> Position {
        self.last
    }

    /// Returns the index of the last entry, or 0 if the log is empty.
    pub fn last_index(&self) -> Index {
        self.last.index
    }

    /// Returns the entry at `index`, unless it is compacted or beyond the end.
    pub fn get(&self, index: Index) -> Option<Entry> {
        self.stored_entry(index).map(|stored| stored.entry)
    }

    /// Returns the term of the entry at `index`, or term 0 at index 0. Returns `None` if `index` is beyond the end of
    /// the log or before the last compacted entry.
    pub fn term(&self, index: Index) -> Option<Term> {
        if index == self.last.index {
            return Some(self.last.term);
        }
        if index == Index(0) && self.compacted_index == Index(0) {
            return Some(Term(0));
        }
        self.term_and_fingerprint(index).map(|(term, _)| term)
    }

    /// Returns a hash of the entries up to `index`. Different prefixes collide with a probability of 2⁻⁶⁴. Returns
    /// `None` if `index` is beyond the end of the log or before the last compacted entry.
    pub fn fingerprint(&self, index: Index) -> Option<u64> {
        if index == Index(0) && self.compacted_index == Index(0) {
            return Some(0);
        }
        self.term_and_fingerprint(index).map(|(_, fingerprint)| fingerprint)
    }

    /// Returns the index of the last compacted entry, or 0 if there is none.
    pub fn compacted_index(&self) -> Index {
        self.compacted_index
    }

    /// Discards all entries up to `index`, retaining only the term and fingerprint of the last discarded entry (Raft
    /// §7).
    pub fn compact(&mut self, index: Index) {
        self.compacted_index = self.compacted_index.max(index.min(self.last.index));
    }

    /// Returns a copy of this log that also exposes the compacted entries that are still in the arena. Only the
    /// invariant checks use this method.
    pub fn uncompacted(&self) -> Log {
        let compacted_index = self.arena.borrow().origin.index;
        Log { compacted_index, ..self.clone() }
    }

    /// Returns an empty log that continues after a snapshot.
    pub fn after_snapshot(last: Position, fingerprint: u64) -> Log {
        let arena = Arena { origin: last, fingerprint, entries: Vec::new() };
        Log { arena: Rc::new(RefCell::new(arena)), last, compacted_index: last.index }
    }

    /// Returns whether this log and the log `uncompacted` are equal up to `index`. If this log has compacted the entry
    /// at `index`, compares up to its last compacted entry instead.
    pub fn agrees_up_to(&self, uncompacted: &Log, index: Index) -> bool {
        let at = index.max(self.compacted_index);
        self.fingerprint(at) == uncompacted.fingerprint(at)
    }

    /// Appends an entry. Earlier copies of the log are not affected.
    pub fn push(&mut self, entry: Entry) {
        let mut arena = self.arena.borrow_mut();
        let at = (self.last.index.0 - arena.origin.index.0) as usize;
        self.last = Position { index: self.last.index.next(), term: entry.term };

        // Another copy of the log may already have appended an entry at this index. That entry may or may not equal
        // `entry`.
        match arena.entries.get(at) {
            Some(stored) if stored.entry == entry => {}
            None => {
                let stored = arena.with_fingerprint(at, entry);
                arena.entries.push(stored);
            }
            Some(_) => {
                let mut own = Vec::with_capacity(at + 8);
                own.extend_from_slice(&arena.entries[..at]);
                own.push(arena.with_fingerprint(at, entry));
                let Arena { origin, fingerprint, .. } = *arena;
                drop(arena);
                let own = Arena { origin, fingerprint, entries: own };
                self.arena = Rc::new(RefCell::new(own));
            }
        }
    }

    /// Discards all entries after `index`.
    pub fn truncate(&mut self, index: Index) {
        if index < self.last.index
            && let Some(term) = self.term(index)
        {
            self.last = Position { index, term };
        }
    }

    /// Returns at most `count` entries, starting at `first`.
    pub fn entries(&self, first: Index, count: u64) -> Entries {
        let mut log = self.clone();
        log.truncate(Index((first.prev().0).saturating_add(count)));
        Entries { log, prev_index: first.prev().min(self.last.index) }
    }

    /// Returns the first index whose entry has the same term as the entry at `index`. The search goes back no further
    /// than the last compacted entry.
    pub fn first_index_of_term(&self, index: Index) -> Index {
        let term = self.term(index);
        let mut first = index;
        while first > Index(1) && self.term(first.prev()) == term {
            first = first.prev();
        }
        first
    }

    /// Returns the index of the last entry with this term, searching backward from `index`.
    pub fn last_index_of_term(&self, term: Term, index: Index) -> Option<Index> {
        let mut at = index.min(self.last.index);
        while at > Index(0) && self.term(at)? > term {
            at = at.prev();
        }
        (at > Index(0) && self.term(at) == Some(term)).then_some(at)
    }

    /// Returns whether `old` is a prefix of this log. This is only a pointer comparison if both logs share an arena.
    pub fn starts_with(&self, old: &Log) -> bool {
        let reaches = self.last.index >= old.last.index;
        reaches
            && (Rc::ptr_eq(&self.arena, &old.arena)
                || self.fingerprint(old.last.index) == old.fingerprint(old.last.index))
    }

    /// Returns whether this log is unchanged since `old` was copied from it.
    #[inline(always)]
    pub fn is_unchanged_since(&self, old: &Log) -> bool {
        self.last == old.last
            && self.compacted_index == old.compacted_index
            && Rc::ptr_eq(&self.arena, &old.arena)
    }

    #[inline(always)]
    fn stored_entry(&self, index: Index) -> Option<StoredEntry> {
        if index > self.last.index || index <= self.compacted_index {
            return None;
        }
        let arena = self.arena.borrow();
        let slot = index.0.checked_sub(arena.origin.index.0 + 1)?;
        Some(arena.entries[slot as usize])
    }

    /// Returns the term and fingerprint at `index`. `index` may refer to a stored entry or to the last compacted entry.
    #[inline(always)]
    fn term_and_fingerprint(&self, index: Index) -> Option<(Term, u64)> {
        if index > self.last.index || index < self.compacted_index {
            return None;
        }

        let arena = self.arena.borrow();
        if index == arena.origin.index {
            return Some((arena.origin.term, arena.fingerprint));
        }

        let slot = index.0.checked_sub(arena.origin.index.0 + 1)?;
        let StoredEntry { entry, fingerprint } = arena.entries[slot as usize];
        Some((entry.term, fingerprint))
    }
}

impl Arena {
    /// Returns `entry` with the fingerprint that it has at arena offset `at`.
    fn with_fingerprint(&self, at: usize, entry: Entry) -> StoredEntry {
        let before =
            at.checked_sub(1).map_or(self.fingerprint, |last| self.entries[last].fingerprint);
        StoredEntry { entry, fingerprint: entry.fingerprint_after(before) }
    }
}

impl Entries {
    /// Returns whether there are no entries, as in a heartbeat.
    pub fn is_empty(&self) -> bool {
        self.log.last.index == self.prev_index
    }

    /// Returns the number of entries.
    pub fn len(&self) -> u64 {
        self.log.last.index.0 - self.prev_index.0
    }

    /// Returns the entries with their indexes, in order.
    pub fn iter(&self) -> impl Iterator<Item = (Index, Entry)> + '_ {
        (self.prev_index.0 + 1..=self.log.last.index.0).map(|at| {
            let entry = self.log.get(Index(at)).expect("a log has every entry up to its last");
            (Index(at), entry)
        })
    }
}

impl Entry {
    fn fingerprint_after(self, before: u64) -> u64 {
        let (kind, key, value, request) = match self.payload {
            Payload::NoOp => (0, 0, 0, 0),
            Payload::Members(Membership { voters, outgoing_voters: outgoing, learners }) => {
                (3, voters.bits(), outgoing.bits(), learners.bits())
            }
            Payload::Record(record) => {
                let mut digest = Digest::default();
                record.hash(&mut digest);
                (4, digest.value(), 0, 0)
            }
            Payload::Command { command, request } => {
                let request = request.map_or(0, RequestId::to_bits);
                match command {
                    Command::Put { key, value } => (1, key.to_bits(), value, request),
                    Command::Get { key } => (2, key.to_bits(), 0, request),
                }
            }
        };

        [self.term.0, kind, key, value, request]
            .into_iter()
            .fold(before, |state, word| mix(state ^ word))
    }
}

impl PartialEq for Log {
    fn eq(&self, other: &Log) -> bool {
        self.last == other.last && self.starts_with(other)
    }
}

impl PartialEq for Entries {
    fn eq(&self, other: &Entries) -> bool {
        self.prev_index == other.prev_index && self.log.last == other.log.last && {
            let mut both = self.iter().zip(other.iter());
            Rc::ptr_eq(&self.log.arena, &other.log.arena)
                || both.all(|(mine, theirs)| mine == theirs)
        }
    }
}

/// Hashes only the bounds and the fingerprint, which takes constant time.
impl Hash for Entries {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u64(self.prev_index.0);
        if !self.is_empty() {
            let last = self.log.last.index;
            state.write_u64(last.0);
            state.write_u64(self.log.fingerprint(last).unwrap_or_default());
        }
    }
}

impl fmt::Debug for Log {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let entries = self.entries(self.compacted_index.next(), self.last.index.0);
        f.debug_list().entries(entries.iter().map(|(_, entry)| entry)).finish()
    }
}

impl fmt::Debug for Entries {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

impl Position {
    /// Describes a log that ends at this position: `ends with entry 7 of term 3`, or `is empty`.
    pub fn describe_end(self) -> String {
        match self.index {
            // Translators: this continues "its log …".
            Index(0) => tr!("a log" => "is empty").into(),
            // Translators: this continues "its log …".
            _ => tr!("ends with entry {entry}", entry = self),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn entry(term: u64) -> Entry {
        Entry { term: Term(term), payload: Payload::NoOp }
    }

    fn log(terms: &[u64]) -> Log {
        let mut log = Log::default();
        for &term in terms.iter() {
            log.push(entry(term));
        }
        log
    }

    #[test]
    fn a_copy_is_unaffected_by_changes_to_the_original() {
        let mut original = log(&[1, 1, 2]);
        let copy = original.clone();
        original.truncate(Index(1));
        original.push(entry(3));
        assert_eq!(copy, log(&[1, 1, 2]));
        assert_eq!(original, log(&[1, 3]));
        assert!(!original.starts_with(&copy) && !copy.starts_with(&original));
    }

    #[test]
    fn log_clones_share_memory_after_appending_the_same_entry() {
        let mut original = log(&[1]);
        let mut copy = original.clone();
        original.push(entry(2));
        copy.push(entry(2));
        assert!(copy.is_unchanged_since(&original));
        copy.push(entry(2));
        assert!(copy.starts_with(&original) && !original.starts_with(&copy));
    }

    #[test]
    fn equal_fingerprints_mean_equal_prefixes() {
        let a = log(&[1, 1, 2]);
        let b = log(&[1, 2, 2]);
        assert_eq!(a.fingerprint(Index(1)), b.fingerprint(Index(1)));
        assert_ne!(a.fingerprint(Index(2)), b.fingerprint(Index(2)));
        assert_ne!(a.fingerprint(Index(3)), b.fingerprint(Index(3)));
        assert_eq!(a.fingerprint(Index(4)), None);
    }

    #[test]
    fn index_zero_has_term_zero_and_no_entry() {
        for log in [log(&[]), log(&[3])] {
            assert_eq!(log.term(Index(0)), Some(Term(0)));
            assert_eq!(log.get(Index(0)), None);
        }
    }

    #[test]
    fn term_lookup_returns_the_first_and_last_index() {
        let log = log(&[1, 1, 1, 4, 4, 5, 5, 6, 6, 6]);
        assert_eq!(log.first_index_of_term(Index(5)), Index(4));
        assert_eq!(log.first_index_of_term(Index(3)), Index(1));
        assert_eq!(log.last_index_of_term(Term(4), Index(10)), Some(Index(5)));
        assert_eq!(log.last_index_of_term(Term(2), Index(10)), None);
        assert_eq!(log.last_index_of_term(Term(6), Index(20)), Some(Index(10)));
    }

    #[test]
    fn compaction_discards_only_the_prefix() {
        let whole = log(&[1, 1, 2, 3]);
        let mut compacted = whole.clone();
        compacted.compact(Index(3));
        assert_eq!((compacted.get(Index(3)), compacted.term(Index(3))), (None, Some(Term(2))));
        assert_eq!((compacted.term(Index(2)), compacted.fingerprint(Index(0))), (None, None));
        assert_eq!(compacted.get(Index(4)), Some(entry(3)));
        assert!(compacted.agrees_up_to(&whole, Index(1)) && !compacted.is_unchanged_since(&whole));
        assert_eq!(whole.get(Index(3)), Some(entry(2)), "other copies keep their entries");
    }

    #[test]
    fn a_log_restored_from_a_snapshot_matches_the_uncompacted_log() {
        let whole = log(&[1, 1, 2, 3]);
        let last = Position { index: Index(2), term: Term(1) };
        let mut after = Log::after_snapshot(last, whole.fingerprint(Index(2)).unwrap());
        assert_eq!((after.last_index(), after.term(Index(2))), (Index(2), Some(Term(1))));

        after.push(entry(2));
        after.push(entry(3));
        assert!(after.agrees_up_to(&whole, Index(4)) && after == whole);

        after.truncate(Index(3));
        after.push(entry(4));
        assert!(!after.agrees_up_to(&whole, Index(4)) && after.agrees_up_to(&whole, Index(3)));
    }

    #[test]
    fn entries_returns_the_requested_range() {
        let log = log(&[1, 2, 3, 4]);
        let indexes = |first, count| -> Vec<u64> {
            log.entries(Index(first), count).iter().map(|(index, _)| index.0).collect()
        };
        assert_eq!(indexes(2, 2), [2, 3]);
        assert_eq!(indexes(4, 9), [4]);
        assert_eq!(indexes(5, 9), [0; 0]);
        assert_eq!(log.entries(Index(1), 0).len(), 0);
    }
}
