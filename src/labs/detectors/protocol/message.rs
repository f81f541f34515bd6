//! Messages, timers and commands.

use std::fmt;

use faultline_kit::detection::beat::Beat;
use faultline_kit::{Message, Syntax};
use faultline_sim::NodeId;

/// A message between the lab's nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Msg {
    /// Tells the monitor that the sender is up.
    Heartbeat(Beat),
    /// A probe, from the monitor or a helper.
    Ping { period: u64 },
    /// Confirms that node `of` is up. A helper forwards this message to the monitor.
    Ack { of: NodeId, period: u64 },
    /// Asks a helper to ping node `of` on the monitor's behalf.
    PingReq { of: NodeId, period: u64 },
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Heartbeat(beat) => write!(f, "{beat}"),
            Msg::Ping { period } => write!(f, "period {period}"),
            Msg::Ack { of, period } => write!(f, "{of} is up in period {period}"),
            Msg::PingReq { of, period } => write!(f, "{of}, in period {period}"),
        }
    }
}

/// The nodes' timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Node: the next heartbeat is due.
    Beat,
    /// Monitor: a detector's deadline for this node expires.
    Silent(NodeId),
    /// Monitor: the course's loop ticks.
    Tick,
    /// Monitor: one probe period ends, and the next begins.
    Period,
    /// Monitor: the direct pings have timed out, so helpers are asked.
    Indirect,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Beat => f.write_str("beat"),
            Timer::Silent(node) => write!(f, "silent-{node}"),
            Timer::Tick => f.write_str("tick"),
            Timer::Period => f.write_str("period"),
            Timer::Indirect => f.write_str("indirect"),
        }
    }
}

/// Commands that a user can send to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Make the node send a heartbeat now.
    Beat,
}
