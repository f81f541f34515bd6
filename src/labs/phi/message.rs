//! Messages, timers, commands and faults.

use std::fmt;
use std::str::FromStr;

use faultline_kit::detection::beat::Beat;
use faultline_sim::{Message, NodeId, Span};

/// Tells the monitor that the sender is up.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Heartbeat(pub Beat);

impl fmt::Display for Heartbeat {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

impl Message for Heartbeat {
    const KINDS: &'static [&'static str] = &["HEARTBEAT"];

    fn kind(&self) -> &'static str {
        "HEARTBEAT"
    }
}

/// The nodes' timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Node: the next heartbeat is due.
    Beat,
    /// Monitor: this node's phi reaches the threshold.
    Suspect(NodeId),
    /// Monitor: this node's fixed timeout expires.
    Fixed(NodeId),
    /// The course's monitor: its loop calls `is_available` for every node.
    Poll,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Beat => f.write_str("beat"),
            Timer::Suspect(node) => write!(f, "suspect-{node}"),
            Timer::Fixed(node) => write!(f, "fixed-{node}"),
            Timer::Poll => f.write_str("poll"),
        }
    }
}

/// Commands that a user can send to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// Makes the node send a heartbeat now.
    Beat,
}

impl FromStr for Command {
    type Err = String;

    fn from_str(text: &str) -> Result<Command, String> {
        match text {
            "beat" => Ok(Command::Beat),
            _ => Err(format!("there is no command `{text}`; the only command is `beat`")),
        }
    }
}

/// Faults specific to this lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The node stalls for this long, as in a garbage collection, and then resumes by itself.
    Stall(Span),
}

impl FromStr for Fault {
    type Err = String;

    fn from_str(text: &str) -> Result<Fault, String> {
        let span = text.strip_prefix("stall ");
        let wrong = || format!("this lab has no fault `{text}`; it has `stall 2s`");
        span.ok_or_else(wrong)?.parse().map(Fault::Stall)
    }
}
