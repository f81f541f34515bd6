//! A client that reads and writes numbered records, for the labs about storing data.
//!
//! Such a lab needs a user who is affected when data is wrong. [`Client`] reads random records, and overwrites all
//! records in turn. The client has at most one write in progress, and retries that write until the server confirms it,
//! so the correct value of each record is always known.

mod client;
mod message;
mod requests;
mod truth;

pub use client::{Client, ClientSettings, ClientTimer, Memory, RecordProtocol};
pub use message::{Number, RecordAnswer, RecordRequest, parse_request};
pub use truth::Truth;

/// The rule texts of the record client. A lab that uses the client [appends](crate::join) them to its own rules.
pub const RULES: &str = include_str!("rules.txt");

crate::rules!(RecordRule in "records");
