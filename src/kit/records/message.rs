//! What a client asks of the keeper of its records, and what it may hear.

use std::fmt;

/// The number of a request. Of two writes of a record the greater one is the later.
pub type Number = u64;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Request {
    Read { record: u8, number: Number },
    Write { record: u8, number: Number, value: u64 },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// What the record says.
    Value {
        record: u8,
        number: Number,
        value: u64,
    },
    /// Nobody knows any more what the record said.
    Lost {
        record: u8,
        number: Number,
    },
    Written {
        record: u8,
        number: Number,
    },
}

impl Request {
    /// The message's type, as the stage names it.
    pub fn kind(&self) -> &'static str {
        match self {
            Request::Read { .. } => "READ",
            Request::Write { .. } => "WRITE",
        }
    }
}

impl Answer {
    /// The message's type, as the stage names it.
    pub fn kind(&self) -> &'static str {
        match self {
            Answer::Value { .. } => "VALUE",
            Answer::Lost { .. } => "LOST",
            Answer::Written { .. } => "WRITTEN",
        }
    }
}

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Request::Read { record, .. } => write!(f, "record {record}"),
            Request::Write { record, value, .. } => write!(f, "record {record} is {value}"),
        }
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Value { record, value, .. } => write!(f, "record {record} is {value}"),
            Answer::Lost { record, .. } => write!(f, "record {record} is lost"),
            Answer::Written { record, .. } => write!(f, "record {record}"),
        }
    }
}

/// Reads `read RECORD` or `write RECORD VALUE`, to be asked of the client by hand; its number comes later.
pub fn parse_request(text: &str) -> Option<Request> {
    match text.split_whitespace().collect::<Vec<_>>()[..] {
        ["read", record] => Some(Request::Read { record: record.parse().ok()?, number: 0 }),
        ["write", record, value] => {
            let (record, value) = (record.parse().ok()?, value.parse().ok()?);
            Some(Request::Write { record, number: 0, value })
        }
        _ => None,
    }
}
