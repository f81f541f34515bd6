//! Messages, timers, commands and faults.

use std::fmt;

use faultline_kit::Syntax;
use faultline_kit::records::{ClientTimer, RecordAnswer, RecordRequest};
use faultline_sim::Message;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Msg {
    Ask(RecordRequest),
    Answer(RecordAnswer),
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Ask(request) => request.fmt(f),
            Msg::Answer(answer) => answer.fmt(f),
        }
    }
}

impl Message for Msg {
    const KINDS: &'static [&'static str] = &["READ", "WRITE", "VALUE", "LOST", "WRITTEN"];

    fn kind(&self) -> &'static str {
        match self {
            Msg::Ask(request) => request.kind(),
            Msg::Answer(answer) => answer.kind(),
        }
    }
}

impl From<RecordRequest> for Msg {
    fn from(request: RecordRequest) -> Msg {
        Msg::Ask(request)
    }
}

/// The timers of the client and the server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    Client(ClientTimer),
    /// The server scrubs the next record.
    Scrub,
    /// A random bit flips in the server's memory.
    RandomFlip,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Client(wait) => wait.fmt(f),
            Timer::Scrub => f.write_str("scrub"),
            Timer::RandomFlip => f.write_str("ray"),
        }
    }
}

impl From<ClientTimer> for Timer {
    fn from(wait: ClientTimer) -> Timer {
        Timer::Client(wait)
    }
}

/// Commands for the client and the server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Read this record now.
    #[syntax("read RECORD")]
    Read(u8),
    /// Write this record now.
    #[syntax("write RECORD VALUE")]
    Write(u8, u64),
    /// Check all records now and correct single wrong bits.
    Scrub,
}

/// Faults of the server's memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Fault {
    /// A bit of this record is flipped.
    #[syntax("flip RECORD BIT")]
    Flip(u8, usize),
    /// The next write is confirmed but never executed.
    LoseWrite,
    /// The next write goes to the record after the intended one.
    MisplaceWrite,
    /// An attacker writes a value into this record, with matching checks if they need no key.
    #[syntax("tamper RECORD VALUE")]
    Tamper(u8, u64),
}
