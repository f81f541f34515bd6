//! What is sent, waited for, and asked.

use std::fmt;
use std::str::FromStr;

use faultline_sim::Message;

use super::programs::Numbers;

/// Every message names the request that it is about, by a number that only grows.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Msg {
    /// From the users: sort these.
    Request(u64, Numbers),
    /// To the users: the answer, or that there is none.
    Answer(u64, Numbers),
    Sorry(u64),
    /// To a version. `middle`: only the middle number is wanted.
    Sort {
        request: u64,
        numbers: Numbers,
        middle: bool,
    },
    /// From a version: its answer, or an exception and how it has left the numbers.
    Result(u64, Numbers),
    Exception(u64, Numbers),
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Sorry(_) => f.write_str("no answer"),
            Msg::Exception(_, left) => write!(f, "exception, and left {left}"),
            Msg::Request(_, numbers)
            | Msg::Answer(_, numbers)
            | Msg::Sort { numbers, .. }
            | Msg::Result(_, numbers) => write!(f, "{numbers}"),
        }
    }
}

impl Message for Msg {
    const KINDS: &'static [&'static str] =
        &["REQUEST", "ANSWER", "SORRY", "SORT", "RESULT", "EXCEPTION"];

    fn kind(&self) -> &'static str {
        match self {
            Msg::Request(..) => "REQUEST",
            Msg::Answer(..) => "ANSWER",
            Msg::Sorry(_) => "SORRY",
            Msg::Sort { .. } => "SORT",
            Msg::Result(..) => "RESULT",
            Msg::Exception(..) => "EXCEPTION",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The users have their next request.
    Ask,
    /// The users have waited long enough.
    GiveUp,
    /// A version has had time enough.
    Wait,
    /// A version is done.
    Work,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Ask => "ask",
            Timer::GiveUp => "give-up",
            Timer::Wait => "wait",
            Timer::Work => "work",
        })
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// The users want these sorted now.
    Sort(Numbers),
    /// Take every mistake out of a version.
    Mend,
}

impl FromStr for Command {
    type Err = String;

    fn from_str(text: &str) -> Result<Command, String> {
        match text.split_once(' ') {
            Some(("sort", numbers)) => numbers.parse().map(Command::Sort),
            None if text == "mend" => Ok(Command::Mend),
            _ => Err(format!(
                "nobody can be asked `{text}`; the users can be asked `sort 4 2 7 4`, and a version `mend`"
            )),
        }
    }
}
