//! Messages, timers, commands and faults.

use std::fmt;

use faultline_kit::{Message, Syntax};

use super::programs::{Numbers, Program};

/// The lab's messages. Each carries the sequence number of the request that it belongs to.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Msg {
    /// The users ask for these numbers to be sorted.
    Request(u64, Numbers),
    /// The sorted numbers, sent to the users. If there is no answer, the guard sends `Sorry` instead.
    Answer(u64, Numbers),
    Sorry(u64),
    /// The guard asks a version to sort. If `middle` is set, only the median is wanted.
    Sort {
        request: u64,
        numbers: Numbers,
        middle: bool,
    },
    /// A version's answer. A version that throws sends `Exception` instead, which carries the numbers as they were when
    /// the version threw.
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

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The users send their next request.
    Ask,
    /// The users' request times out.
    GiveUp,
    /// The guard's timeout for a version expires.
    Wait,
    /// A version finishes sorting.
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

/// The lab's commands.
#[derive(Clone, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Ask for two to eight numbers to be sorted now.
    #[syntax("sort NUMBERS")]
    Sort(Numbers),
    /// Restore the version's own program, without mistakes.
    Mend,
}

/// The lab's faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Fault {
    /// The version gets the program of v1, v2 or v3, including its mistakes.
    #[syntax("program set|text|swaps")]
    Program(Program),
}
