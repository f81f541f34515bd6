//! Messages, timers and commands.

use std::fmt;

use faultline_kit::{Message, Syntax};

use super::faults::Fault;

/// A visit to the website, which may include an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Visit {
    pub number: u64,
    /// Whether the visit involves a very long name or a very old article.
    pub is_unusual: bool,
}

/// Number of simulated people.
pub const PERSON_COUNT: usize = 10;

impl Visit {
    /// Returns the index of the person who makes this visit.
    pub fn person_index(self) -> usize {
        self.number as usize % PERSON_COUNT
    }

    /// Returns whether the visit includes an order. Every second person orders; the others only browse.
    pub fn has_order(self) -> bool {
        self.person_index() % 2 == 1
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Message)]
pub enum Msg {
    /// A request from a person to the website, which answers with `Page` or `Sorry`.
    Visit(Visit),
    Page(Visit),
    Sorry(Visit),
    /// A request from the website to the order service, which answers with `Done` or `Error`.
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
        let Visit { number, is_unusual: unusual } = self.visit();
        write!(f, "visit {number}{}", if unusual { ", unusual" } else { "" })
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The next person visits the website.
    Visit,
    /// The website checks how long its threads have waited.
    Wait,
    /// The oldest order in progress completes.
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

/// The lab's commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Restart the process, with empty memory.
    Restart,
    /// Fix every fault, and restart.
    Mend,
    /// Fix this fault. Its damage remains until a restart.
    #[syntax(
        "fix memory-leak|race-condition|deadlock|buffer-overflow|overheating|bad-sector|\
         bit-flip|packet-corruption|bad-config|bad-deployment|wrong-command|design-flaw"
    )]
    Fix(Fault),
}
