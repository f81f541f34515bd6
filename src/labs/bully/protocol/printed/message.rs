//! Messages and timers of the variant that runs the course's code unchanged (`as-printed`).

use std::fmt;

use faultline_kit::Message;
use faultline_sim::NodeId;

/// Identifies a remote call among those made by one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct CallId(pub u32);

/// Identifies all elections caused by one trigger: an `election` command or a COORDINATOR timeout.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Round(pub u64);

/// A message between nodes that run the course's code unchanged.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Msg {
    Election { call: CallId, round: Round },
    Ok,
    Coordinator { call: CallId, leader: NodeId },
    Return { call: CallId, ok: bool },
}

/// A thread's timer. The number is the thread's id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The thread's call times out.
    Deadline(u8),
    /// The thread's sleep ends.
    Sleep(u8),
}

impl fmt::Display for CallId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "call {}", self.0)
    }
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Election { call, .. } => write!(f, "{call}"),
            Msg::Ok => f.write_str("from send_ok_response"),
            Msg::Coordinator { call, leader } => write!(f, "{leader} leads, {call}"),
            Msg::Return { call, ok: true } => write!(f, "OK from {call}"),
            Msg::Return { call, ok: false } => write!(f, "from {call}"),
        }
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Deadline(id) => write!(f, "deadline-{id}"),
            Timer::Sleep(id) => write!(f, "sleep-{id}"),
        }
    }
}
