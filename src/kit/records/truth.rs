//! The correct value of each record, and how well the client is served. Only the spec can see this.

use faultline_sim::{Service, Span, Time};

/// The spec's ground truth about every record.
#[derive(Clone, Debug)]
pub struct Truth {
    records: Vec<KnownRecord>,
    /// Number of wrong values that were returned as correct.
    wrong_answers: u64,
    /// The time at which the client began to wait for the answer to a read, or `None` if it is not waiting.
    waiting_since: Option<Time>,
}

#[derive(Clone, Debug)]
struct KnownRecord {
    /// The acceptable values: one, or two while a write is in progress.
    acceptable_values: Vec<u64>,
    /// Whether the last read of the record returned the correct value.
    last_read_correct: bool,
    /// The value that the last read returned, if it was wrong.
    wrong_value: Option<u64>,
}

impl Truth {
    /// Creates this many records, each with the value 0.
    pub fn new(records: usize) -> Truth {
        let record =
            KnownRecord { acceptable_values: vec![0], last_read_correct: true, wrong_value: None };
        Truth { records: vec![record; records], wrong_answers: 0, waiting_since: None }
    }

    fn record_mut(&mut self, record: u8) -> &mut KnownRecord {
        &mut self.records[usize::from(record) - 1]
    }

    /// Records the start of a write. Until it completes, both the old and the new value are correct.
    pub fn writes(&mut self, record: u8, value: u64) {
        self.record_mut(record).acceptable_values.push(value);
    }

    /// Records the completion of a write.
    pub fn wrote(&mut self, record: u8, value: u64) {
        self.record_mut(record).acceptable_values = vec![value];
    }

    /// Returns a record's correct value, or `None` while a write is in progress.
    pub fn value(&self, record: u8) -> Option<u64> {
        match self.records[usize::from(record) - 1].acceptable_values[..] {
            [value] => Some(value),
            _ => None,
        }
    }

    /// Records the answer to a read, where `None` means that the record is lost. Returns false if the value is wrong.
    pub fn answered(&mut self, record: u8, value: Option<u64>) -> bool {
        let known = self.record_mut(record);
        let right = value.is_none_or(|value| known.acceptable_values.contains(&value));
        known.last_read_correct = right && value.is_some();
        known.wrong_value = value.filter(|_| !right);
        self.wrong_answers += u64::from(!right);
        right
    }

    /// Returns the number of records.
    pub(super) fn record_count(&self) -> usize {
        self.records.len()
    }

    /// Returns whether the last read of `record` returned `value` and that value was wrong at the time.
    pub(super) fn was_wrong(&self, record: u8, value: Option<u64>) -> bool {
        value.is_some() && self.records[usize::from(record) - 1].wrong_value == value
    }

    /// Returns the number of wrong values that were returned as correct.
    pub fn wrong_answers(&self) -> u64 {
        self.wrong_answers
    }

    /// Records, after a step of the client, whether it is waiting for the answer to a read.
    pub fn client_waits(&mut self, waits: bool, now: Time) {
        self.waiting_since = waits.then(|| self.waiting_since.unwrap_or(now));
    }

    /// Returns the number of failing records. A record is failing if its latest read was not answered correctly. All
    /// records are failing if the client has waited longer than `patience` for the answer to a read. The verdicts on a
    /// run are based on [`Truth::record`] instead.
    pub fn service(&self, now: Time, patience: Span) -> Service {
        let total = self.records.len() as u32;
        let silent = self.waiting_since.is_some_and(|since| now.since(since) > patience);
        let unserved =
            self.records.iter().filter(|record| !record.last_read_correct).count() as u32;
        let failing = if silent { total } else { unserved };
        Service { users: "records", failing, total, failed: failing > 0, unmet_need: None }
    }
}
