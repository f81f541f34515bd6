//! Messages, timers, commands and faults.

use std::fmt;

use faultline_kit::Syntax;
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
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Send a heartbeat now.
    Beat,
}

/// Faults specific to this lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Fault {
    /// The node is paused for this time, as by a garbage collection: `stall 2s`.
    #[syntax("stall TIME")]
    Stall(Span),
}
