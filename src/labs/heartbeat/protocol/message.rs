//! Messages, timers, commands and faults.

use std::fmt;

use faultline_kit::detection::beat::Beat;
use faultline_kit::{Message, Syntax};
use faultline_sim::{NodeId, Span};

/// A fencing token. The node with the highest token owns the shard, and 0 means no token.
pub type FencingToken = u64;

/// A message between the lab's nodes. Each shard is named after its usual owner.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Msg {
    /// Tells a monitor that the sender is up.
    Heartbeat(Beat),
    /// An owner's write to its shard in the store.
    Write {
        shard: NodeId,
        token: FencingToken,
    },
    /// The store rejects a write because it has seen a newer token.
    Refused {
        shard: NodeId,
        newest: FencingToken,
    },
    /// The recovery coordinator, m1, tells the store to reject all older tokens from now on.
    Fence {
        shard: NodeId,
        token: FencingToken,
    },
    Fenced {
        shard: NodeId,
        token: FencingToken,
    },
    /// The recovery coordinator, m1, appoints the shard's new owner.
    TakeOver {
        shard: NodeId,
        token: FencingToken,
    },
    Took {
        shard: NodeId,
        token: FencingToken,
    },
    /// m1 asks another monitor whether it has received a heartbeat from `node` that is later than `newest`.
    DoYouHear {
        node: NodeId,
        newest: Option<Beat>,
    },
    Opinion {
        node: NodeId,
        hears: bool,
    },
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Heartbeat(beat) => write!(f, "{beat}"),
            Msg::Write { shard, token }
            | Msg::Fence { shard, token }
            | Msg::Fenced { shard, token }
            | Msg::TakeOver { shard, token }
            | Msg::Took { shard, token } => write!(f, "shard {shard}, token {token}"),
            Msg::Refused { shard, newest } => write!(f, "shard {shard}, newest token {newest}"),
            Msg::DoYouHear { node, newest: None } => write!(f, "{node}"),
            Msg::DoYouHear { node, newest: Some(beat) } => write!(f, "{node} after {beat}"),
            Msg::Opinion { node, hears } => {
                write!(f, "{node} {}", if *hears { "is heard" } else { "is silent" })
            }
        }
    }
}

/// The nodes' timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Node or spare: the next heartbeat and write are due.
    Beat,
    /// Monitor: this node has been silent for too long.
    Suspect(NodeId),
    /// m1: an answer about this node's shard is overdue.
    Answer(NodeId),
    /// The course's monitor: the `time.sleep` between two checks ends.
    Tick,
    /// The course's monitor: its blocking call to `initiate_recovery` returns.
    Recovered,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Beat => f.write_str("beat"),
            Timer::Suspect(node) => write!(f, "suspect-{node}"),
            Timer::Answer(node) => write!(f, "answer-{node}"),
            Timer::Tick => f.write_str("tick"),
            Timer::Recovered => f.write_str("recovered"),
        }
    }
}

/// Commands that a user can send to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// A node: send a heartbeat now.
    Beat,
    /// A monitor: add this node to its list.
    #[syntax("add NODE")]
    Add(NodeId),
}

/// Faults specific to this lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Fault {
    /// The monitor's wall clock is set back: `clock-back 3600s`.
    #[syntax("clock-back TIME")]
    ClockBack(Span),
    /// The monitor's loop and a heartbeat's thread use the same counter at the same time.
    Race,
}
