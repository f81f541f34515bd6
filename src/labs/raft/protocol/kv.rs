//! The state machine: a small key–value store with client sessions (Raft §8).
//!
//! A client numbers its requests and sends one at a time. For each client, the store records the latest applied request
//! and its result. A retried request therefore takes effect once, however often it appears in the log.

use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;

use faultline_kit::jobs::Record;
use faultline_sim::NodeId;

/// A key in the store: one to eight lowercase letters or digits.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key([u8; 8]);

/// An operation on the store: `put x 1` or `get x`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    Put { key: Key, value: u64 },
    Get { key: Key },
}

/// Identifies a client's request. Retries have the same id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RequestId {
    pub client: NodeId,
    pub number: RequestNumber,
}

/// A client's request number. A later request has a greater number, even if it belongs to a new session.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RequestNumber {
    /// The session id. A client that has lost its state starts a new session, so that no number is reused.
    pub session: u64,
    /// Position within the session, starting at 1. Only this part is displayed.
    pub count: u32,
}

/// The result of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// A write completed.
    Done,
    /// A read returned this value, or `None` if the key is unset.
    Value(Option<u64>),
}

/// One server's state machine, after all applied entries.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Store {
    /// The keys and their values, sorted by key. A `Vec` suffices, because there are few keys.
    values: Vec<(Key, u64)>,
    /// One session per client, sorted by client id.
    sessions: Vec<Session>,
    /// The latest decision of the leader's job for each subject (such as the lock), keyed by `Record::subject`.
    job_records: BTreeMap<(u8, u32), Record>,
    /// Number of client commands that have taken effect.
    executed_count: u64,
}

/// The store's record of one client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Session {
    /// The client's latest applied request.
    pub latest_request: RequestId,
    /// The result of the client's latest applied request, which is sent again if the client retries.
    pub answer: Answer,
}

/// One item of a store, as transferred in a snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SnapshotItem {
    Value {
        key: Key,
        value: u64,
    },
    Session(Session),
    /// A decision that the leader made in its optional job, such as granting a lock.
    Record(Record),
    /// Number of client commands that have taken effect.
    ExecutedCount(u64),
}

/// Whether a request has been applied, according to the client's session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestStatus {
    /// The request has not been applied.
    New,
    /// The request has been applied, with this result.
    Done(Answer),
    /// A later request of the same client has been applied, so the client no longer waits for this request.
    Outdated { newest: RequestNumber },
}

impl Store {
    /// Executes a command. If the command belongs to a client request, also updates that client's session.
    pub fn execute(&mut self, command: Command, request: Option<RequestId>) -> Answer {
        let answer = match command {
            Command::Put { key, value } => {
                self.put(key, value);
                Answer::Done
            }
            Command::Get { key } => Answer::Value(self.get(key)),
        };

        if let Some(request) = request {
            self.executed_count += 1;
            let session = Session { latest_request: request, answer };
            match self.search_sessions(request.client) {
                Ok(slot) => self.sessions[slot] = session,
                Err(slot) => self.sessions.insert(slot, session),
            }
        }
        answer
    }

    /// Stores a job decision, unless a newer decision for the same subject is already stored.
    pub fn insert_record(&mut self, record: Record) {
        let known = self.job_records.get(&record.subject());
        if !known.is_some_and(|known| record.is_outdated_by(*known)) {
            self.job_records.insert(record.subject(), record);
        }
    }

    /// Returns the latest job decision for each subject.
    pub fn job_records(&self) -> impl Iterator<Item = Record> {
        self.job_records.values().copied()
    }

    /// Returns the status of a request.
    pub fn request_status(&self, request: RequestId) -> RequestStatus {
        let Ok(slot) = self.search_sessions(request.client) else {
            return RequestStatus::New;
        };
        let Session { latest_request, answer } = self.sessions[slot];
        match request.number.cmp(&latest_request.number) {
            std::cmp::Ordering::Greater => RequestStatus::New,
            std::cmp::Ordering::Equal => RequestStatus::Done(answer),
            std::cmp::Ordering::Less => RequestStatus::Outdated { newest: latest_request.number },
        }
    }

    /// Returns the value of a key, if it was ever written.
    pub fn get(&self, key: Key) -> Option<u64> {
        Some(self.values[self.search_values(key).ok()?].1)
    }

    /// Returns all keys and values, sorted by key.
    pub fn values(&self) -> &[(Key, u64)] {
        &self.values
    }

    /// Returns all sessions, sorted by client.
    pub fn sessions(&self) -> &[Session] {
        &self.sessions
    }

    /// Returns the number of client commands that have taken effect.
    pub fn executed_count(&self) -> u64 {
        self.executed_count
    }

    /// Returns the store's entire contents as snapshot items.
    pub fn snapshot_items(&self) -> Vec<SnapshotItem> {
        let values = self.values.iter().map(|&(key, value)| SnapshotItem::Value { key, value });
        let sessions = self.sessions.iter().copied().map(SnapshotItem::Session);
        let records = self.job_records().map(SnapshotItem::Record);
        values
            .chain(sessions)
            .chain(records)
            .chain([SnapshotItem::ExecutedCount(self.executed_count)])
            .collect()
    }

    /// Rebuilds a store from snapshot items.
    pub fn from_snapshot_items(items: &[SnapshotItem]) -> Store {
        let mut store = Store::default();
        for item in items {
            match *item {
                SnapshotItem::Value { key, value } => store.put(key, value),
                SnapshotItem::Session(session) => store.sessions.push(session),
                SnapshotItem::Record(record) => store.insert_record(record),
                SnapshotItem::ExecutedCount(effects) => store.executed_count = effects,
            }
        }
        store
    }

    fn put(&mut self, key: Key, value: u64) {
        match self.search_values(key) {
            Ok(slot) => self.values[slot].1 = value,
            Err(slot) => self.values.insert(slot, (key, value)),
        }
    }

    fn search_values(&self, key: Key) -> Result<usize, usize> {
        // Compare keys as big-endian integers, which gives the same order as comparing their bytes, but is faster.
        let rank = |key: Key| u64::from_be_bytes(key.0);
        self.values.binary_search_by_key(&rank(key), |(key, _)| rank(*key))
    }

    #[inline(always)]
    fn search_sessions(&self, client: NodeId) -> Result<usize, usize> {
        // There are few clients, and testing ids for equality is faster than ordering them.
        let clients = || self.sessions.iter().map(|session| session.latest_request.client);
        clients()
            .position(|other| other == client)
            .ok_or_else(|| clients().filter(|other| *other < client).count())
    }
}

impl SnapshotItem {
    /// Returns whether the item is a client session.
    pub fn is_session(&self) -> bool {
        matches!(self, SnapshotItem::Session(_))
    }
}

/// Formats an item as `x=5` or `c1#7 done`.
impl fmt::Display for SnapshotItem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            SnapshotItem::Value { key, value } => write!(f, "{key}={value}"),
            SnapshotItem::Session(Session { latest_request: newest, answer }) => {
                write!(f, "{newest} {answer}")
            }
            SnapshotItem::Record(record) => write!(f, "{record}"),
            SnapshotItem::ExecutedCount(effects) => write!(f, "({effects} effects)"),
        }
    }
}

impl Key {
    /// Returns a key that consists of one letter. The clients' automatically generated requests use such keys.
    pub const fn from_letter(letter: char) -> Key {
        assert!(letter.is_ascii_lowercase());
        Key([letter as u8, 0, 0, 0, 0, 0, 0, 0])
    }

    /// Packs the key's bytes into one number.
    pub(crate) fn to_bits(self) -> u64 {
        u64::from_le_bytes(self.0)
    }
}

impl RequestId {
    /// Packs the id into one nonzero number, which is hashed into the log's fingerprint.
    pub(crate) fn to_bits(self) -> u64 {
        self.number.to_bits() ^ u64::from(self.client.number()) << 56
    }
}

impl RequestNumber {
    /// Packs the session and the count into one number.
    pub(crate) fn to_bits(self) -> u64 {
        self.session << 32 | u64::from(self.count)
    }
}

impl fmt::Debug for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl FromStr for Key {
    type Err = String;

    fn from_str(text: &str) -> Result<Key, String> {
        let plain = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit();
        if text.is_empty() || text.len() > 8 || !text.bytes().all(plain) {
            return Err(format!(
                "`{text}` is not a key; a key is one to eight lowercase letters or digits, like x"
            ));
        }
        let mut key = [0; 8];
        key[..text.len()].copy_from_slice(text.as_bytes());
        Ok(Key(key))
    }
}

impl FromStr for Command {
    type Err = String;

    fn from_str(text: &str) -> Result<Command, String> {
        let words: Vec<&str> = text.split_whitespace().collect();
        match words[..] {
            ["put", key, value] => {
                let wrong = || format!("`{value}` is not a value; a value is a number like 1");
                let plain = value.bytes().all(|byte| byte.is_ascii_digit());
                if !plain {
                    return Err(wrong());
                }
                let value = value.parse().map_err(|_| wrong())?;
                Ok(Command::Put { key: key.parse()?, value })
            }
            ["get", key] => Ok(Command::Get { key: key.parse()? }),
            _ => Err(format!("`{text}` is not a command; use `put x 1` or `get x`")),
        }
    }
}

/// Formats an id as `c1#7`.
impl fmt::Display for RequestId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}#{}", self.client, self.number)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn put(key: char, value: u64) -> Command {
        Command::Put { key: Key::from_letter(key), value }
    }

    fn request(client: u8, count: u32) -> RequestId {
        RequestId { client: NodeId::client(client), number: RequestNumber { session: 7, count } }
    }

    #[test]
    fn client_sessions_track_applied_requests() {
        let mut store = Store::default();
        assert_eq!(store.request_status(request(1, 1)), RequestStatus::New);
        store.execute(put('x', 5), Some(request(1, 1)));

        let answer =
            store.execute(Command::Get { key: Key::from_letter('x') }, Some(request(1, 2)));
        assert_eq!(answer, Answer::Value(Some(5)));
        assert_eq!(store.request_status(request(1, 2)), RequestStatus::Done(answer));

        let newest = request(1, 2).number;
        assert_eq!(store.request_status(request(1, 1)), RequestStatus::Outdated { newest });
        let new_session = RequestNumber { session: 8, count: 1 };
        assert_eq!(
            store.request_status(RequestId { number: new_session, ..request(1, 1) }),
            RequestStatus::New
        );
        assert_eq!(store.request_status(request(2, 1)), RequestStatus::New);
        assert_eq!(store.executed_count(), 2);
    }

    #[test]
    fn a_store_round_trips_through_snapshot_items() {
        let mut store = Store::default();
        store.execute(put('y', 5), Some(request(2, 1)));
        store.execute(put('x', 7), Some(request(1, 3)));
        assert_eq!(store.snapshot_items().len(), 5);
        assert_eq!(Store::from_snapshot_items(&store.snapshot_items()), store);
    }

    #[test]
    fn only_the_latest_job_decision_is_stored() {
        let w1 = NodeId::new('w', 1);
        let w2 = NodeId::new('w', 2);
        let row = |number| Record::Row { writer: w1, number };
        let grant =
            |holder, token| Record::Grant { holder, token, asked: faultline_sim::Time::ZERO };
        let mut store = Store::default();

        let late = [row(1), Record::Free { holder: w1, token: 2 }];
        for record in [row(1), grant(w1, 2), row(2), grant(w2, 5)].into_iter().chain(late) {
            store.insert_record(record);
        }
        assert_eq!(store.job_records().collect::<Vec<_>>(), [row(2), grant(w2, 5)]);
        assert_eq!(Store::from_snapshot_items(&store.snapshot_items()), store);
        assert_eq!(store.values(), [], "job records do not appear as keys");
    }

    #[test]
    fn a_key_that_was_never_written_has_no_value() {
        assert_eq!(Store::default().get(Key::from_letter('x')), None);
    }

    #[test]
    fn commands_round_trip_through_text() {
        for text in ["put x 1", "get x", "put balance7 18446744073709551615"] {
            let command: Command = text.parse().unwrap();
            assert_eq!(command.to_string(), text);
        }
    }

    #[test]
    fn invalid_commands_are_rejected_with_an_example() {
        for text in ["", "put", "put x", "put x y", "put x -1", "put x +1", "get", "get X"] {
            assert!(text.parse::<Command>().is_err(), "{text}");
        }
        assert!("delete x".parse::<Command>().unwrap_err().contains("put x 1"));
        assert!("get ninechars".parse::<Command>().is_err());
    }
}
