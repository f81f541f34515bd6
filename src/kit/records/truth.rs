//! What the records should say, and how the client fares. Known to the spec alone.

use faultline_sim::{Service, Span, Time};

/// What is known of every record from outside.
#[derive(Clone, Debug)]
pub struct Truth {
    records: Vec<Known>,
    /// How many wrong values were handed out as right ones.
    misled: u64,
    /// Since when the client has had no answer to a read.
    silent_since: Option<Time>,
}

#[derive(Clone, Debug)]
struct Known {
    /// What it may say: one value, or two while a write is under way.
    values: Vec<u64>,
    /// Whether the last reader of it got the right value.
    served: bool,
    /// The last value that was handed out for it, if that was wrong.
    lie: Option<u64>,
}

impl Truth {
    /// So many records, all 0.
    pub fn new(records: usize) -> Truth {
        let record = Known { values: vec![0], served: true, lie: None };
        Truth { records: vec![record; records], misled: 0, silent_since: None }
    }

    fn known(&mut self, record: u8) -> &mut Known {
        &mut self.records[usize::from(record) - 1]
    }

    /// A write has begun: until it is done the record may say either.
    pub fn writes(&mut self, record: u8, value: u64) {
        self.known(record).values.push(value);
    }

    /// A write is done.
    pub fn wrote(&mut self, record: u8, value: u64) {
        self.known(record).values = vec![value];
    }

    /// What a record says, unless a write is under way.
    pub fn value(&self, record: u8) -> Option<u64> {
        match self.records[usize::from(record) - 1].values[..] {
            [value] => Some(value),
            _ => None,
        }
    }

    /// A client is told what a record says, or that it is lost. False if that is wrong.
    pub fn answered(&mut self, record: u8, value: Option<u64>) -> bool {
        let known = self.known(record);
        let right = value.is_none_or(|value| known.values.contains(&value));
        known.served = right && value.is_some();
        known.lie = value.filter(|_| !right);
        self.misled += u64::from(!right);
        right
    }

    /// Returns the number of records.
    pub(super) fn len(&self) -> usize {
        self.records.len()
    }

    /// Returns whether this value was wrong when it was handed out.
    pub(super) fn is_lie(&self, record: u8, value: Option<u64>) -> bool {
        value.is_some() && self.records[usize::from(record) - 1].lie == value
    }

    /// How many wrong values were handed out as right ones.
    pub fn misled(&self) -> u64 {
        self.misled
    }

    /// The client has acted: it waits for the answer to a read, or it does not.
    pub fn client_waits(&mut self, waits: bool, now: Time) {
        self.silent_since = waits.then(|| self.silent_since.unwrap_or(now));
    }

    /// Returns how many records were not read correctly the last time. Verdicts use [`Truth::record`].
    pub fn service(&self, now: Time, patience: Span) -> Service {
        let total = self.records.len() as u32;
        let silent = self.silent_since.is_some_and(|since| now.since(since) > patience);
        let unserved = self.records.iter().filter(|record| !record.served).count() as u32;
        let failing = if silent { total } else { unserved };
        Service { users: "records", failing, total, failed: failing > 0 }
    }
}
