//! What is sent, waited for, and asked.

use std::fmt;
use std::str::FromStr;

use faultline_sim::Message;

use super::faults::Fault;

/// One visit of the website, or the order that is part of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Visit {
    pub number: u64,
    /// Whether there is a very long name or a very old article in it.
    pub unusual: bool,
}

/// How many people there are.
pub const PERSONS: usize = 10;

impl Visit {
    /// Whose visit it is.
    pub fn person(self) -> usize {
        self.number as usize % PERSONS
    }

    /// Every second person orders something, the others only look.
    pub fn orders(self) -> bool {
        self.person() % 2 == 1
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Msg {
    /// From the people to the website, and what they get.
    Visit(Visit),
    Page(Visit),
    Sorry(Visit),
    /// From the website to the order service, and its answers.
    Order(Visit),
    Done(Visit),
    Error(Visit),
}

impl Msg {
    fn visit(&self) -> Visit {
        match self {
            Msg::Visit(visit)
            | Msg::Page(visit)
            | Msg::Sorry(visit)
            | Msg::Order(visit)
            | Msg::Done(visit)
            | Msg::Error(visit) => *visit,
        }
    }
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Visit { number, unusual } = self.visit();
        write!(f, "visit {number}{}", if unusual { ", unusual" } else { "" })
    }
}

impl Message for Msg {
    const KINDS: &'static [&'static str] = &["VISIT", "PAGE", "SORRY", "ORDER", "DONE", "ERROR"];

    fn kind(&self) -> &'static str {
        match self {
            Msg::Visit(_) => "VISIT",
            Msg::Page(_) => "PAGE",
            Msg::Sorry(_) => "SORRY",
            Msg::Order(_) => "ORDER",
            Msg::Done(_) => "DONE",
            Msg::Error(_) => "ERROR",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The next person visits the website.
    Visit,
    /// The website looks how long its threads have waited.
    Wait,
    /// The oldest order in hand is done.
    Work,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Visit => "visit",
            Timer::Wait => "wait",
            Timer::Work => "work",
        })
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// End the process and start it again.
    Restart,
    /// Take every fault out, and restart.
    Mend,
    /// Take this fault out. What it has damaged stays as it is.
    Fix(Fault),
}

impl FromStr for Command {
    type Err = String;

    fn from_str(text: &str) -> Result<Command, String> {
        match text.split_once(' ') {
            None if text == "restart" => Ok(Command::Restart),
            None if text == "mend" => Ok(Command::Mend),
            Some(("fix", fault)) => fault.parse().map(Command::Fix),
            _ => Err(format!(
                "there is no command `{text}`; there are `restart`, `mend` and, for example, `fix \
                 memory-leak`"
            )),
        }
    }
}
