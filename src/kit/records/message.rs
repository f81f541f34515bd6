//! The messages between the client and the server that stores its records.

use std::fmt;

/// A request's sequence number. Of two writes to a record, the one with the higher number is the later.
pub type Number = u64;

/// A request from the client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RecordRequest {
    /// Reads a record.
    Read {
        /// The record to read, numbered from 1.
        record: u8,
        /// The request's sequence number.
        number: Number,
    },
    /// Overwrites a record.
    Write {
        /// The record to write, numbered from 1.
        record: u8,
        /// The request's sequence number, which stays the same in retries.
        number: Number,
        /// The new value.
        value: u64,
    },
}

/// The server's answer to a [`RecordRequest`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RecordAnswer {
    /// The value of a record.
    Value {
        /// The record that was read.
        record: u8,
        /// The sequence number of the read.
        number: Number,
        /// The value that the server found, which may be corrupted.
        value: u64,
    },
    /// The record's value cannot be recovered.
    Lost {
        /// The record that was read.
        record: u8,
        /// The sequence number of the read.
        number: Number,
    },
    /// The confirmation of a write.
    Written {
        /// The record that was written.
        record: u8,
        /// The sequence number of the write.
        number: Number,
    },
}

impl RecordRequest {
    /// Returns the name of the message's type, as shown on the stage.
    pub fn kind(&self) -> &'static str {
        match self {
            RecordRequest::Read { .. } => "READ",
            RecordRequest::Write { .. } => "WRITE",
        }
    }
}

impl RecordAnswer {
    /// Returns the name of the message's type, as shown on the stage.
    pub fn kind(&self) -> &'static str {
        match self {
            RecordAnswer::Value { .. } => "VALUE",
            RecordAnswer::Lost { .. } => "LOST",
            RecordAnswer::Written { .. } => "WRITTEN",
        }
    }
}

impl fmt::Display for RecordRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            RecordRequest::Read { record, .. } => write!(f, "record {record}"),
            RecordRequest::Write { record, value, .. } => write!(f, "record {record} is {value}"),
        }
    }
}

impl fmt::Display for RecordAnswer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            RecordAnswer::Value { record, value, .. } => write!(f, "record {record} is {value}"),
            RecordAnswer::Lost { record, .. } => write!(f, "record {record} is lost"),
            RecordAnswer::Written { record, .. } => write!(f, "record {record}"),
        }
    }
}

/// Parses the command `read RECORD` or `write RECORD VALUE`. The client assigns the sequence number later.
pub fn parse_request(text: &str) -> Option<RecordRequest> {
    match text.split_whitespace().collect::<Vec<_>>()[..] {
        ["read", record] => Some(RecordRequest::Read { record: record.parse().ok()?, number: 0 }),
        ["write", record, value] => {
            let record = record.parse().ok()?;
            let value = value.parse().ok()?;
            Some(RecordRequest::Write { record, number: 0, value })
        }
        _ => None,
    }
}
