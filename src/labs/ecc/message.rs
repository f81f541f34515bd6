//! What is sent, waited for, asked, and suffered.

use std::fmt;
use std::str::FromStr;

use faultline_kit::records::{Answer, Request, Wait, parse_request};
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

/// What a node waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    Client(Wait),
    /// The server: look at the next record.
    Scrub,
    /// The server: a bit is flipped by chance.
    Ray,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Client(wait) => wait.fmt(f),
            Timer::Scrub => f.write_str("scrub"),
            Timer::Ray => f.write_str("ray"),
        }
    }
}

impl From<Wait> for Timer {
    fn from(wait: Wait) -> Timer {
        Timer::Client(wait)
    }
}

/// What may be asked of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// The client.
    Ask(Request),
    /// The server: look at all records now.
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
                "there is no command `{text}`; the client knows `read 1` and `write 1 6`, the \
                 server `scrub`"
            )
        })
    }
}

/// Faults of the server's memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// This bit of this record is flipped.
    Flip(u8, usize),
    /// The next write is confirmed and not done.
    LoseWrite,
    /// The next write lands on the record after the one that was meant.
    MisplaceWrite,
    /// Somebody writes this value into a record, with a checksum as good as he can make it.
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
