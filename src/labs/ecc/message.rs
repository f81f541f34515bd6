//! Messages, timers, commands and faults.

use std::fmt;
use std::str::FromStr;

use faultline_kit::records::{Answer, ClientTimer, Request, parse_request};
use faultline_sim::Message;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Msg {
    Ask(Request),
    Answer(Answer),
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

impl From<Request> for Msg {
    fn from(request: Request) -> Msg {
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
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// Makes the client read or write a record.
    Ask(Request),
    /// Makes the server scrub all records now.
    Scrub,
}

impl FromStr for Command {
    type Err = String;

    fn from_str(text: &str) -> Result<Command, String> {
        if text == "scrub" {
            return Ok(Command::Scrub);
        }
        parse_request(text).map(Command::Ask).ok_or_else(|| {
            format!(
                "there is no command `{text}`; the client accepts `read 1` and `write 1 6`, the \
                 server `scrub`"
            )
        })
    }
}

/// Faults of the server's memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// Flips one bit, given the record and the bit's position.
    Flip(u8, usize),
    /// The next write is confirmed but not performed.
    LoseWrite,
    /// The next write goes to the record that follows the intended record.
    MisplaceWrite,
    /// An attacker writes this value into a record, with the best checksum that can be made without the key.
    Tamper(u8, u64),
}

impl FromStr for Fault {
    type Err = String;

    fn from_str(text: &str) -> Result<Fault, String> {
        let fault = match text.split_whitespace().collect::<Vec<_>>()[..] {
            ["flip", record, bit] => {
                record.parse().ok().zip(bit.parse().ok()).map(|it| Fault::Flip(it.0, it.1))
            }
            ["tamper", record, value] => {
                record.parse().ok().zip(value.parse().ok()).map(|it| Fault::Tamper(it.0, it.1))
            }
            ["lose-write"] => Some(Fault::LoseWrite),
            ["misplace-write"] => Some(Fault::MisplaceWrite),
            _ => None,
        };
        fault.ok_or_else(|| {
            format!(
                "this lab has no fault `{text}`; it has `flip 1 5` (record, bit), `tamper 1 13` (record, \
                 value), `lose-write` and `misplace-write`"
            )
        })
    }
}
