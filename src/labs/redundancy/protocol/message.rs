//! Messages, timers, commands and faults.

use std::fmt;

use faultline_kit::{Message, Syntax};
use faultline_sim::NodeId;

/// The requests of a 100 ms interval, which travel together. Group numbers increase over time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RequestGroup {
    pub number: u64,
    /// Number of the group's requests that this message covers.
    pub count: u64,
}

/// A record that a primary writes to the storage, holding one group of requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RecordWrite {
    pub epoch: u64,
    /// Position of the record. A second write to the same position overwrites the first.
    pub position: u64,
    pub group: RequestGroup,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Message)]
pub enum Msg {
    /// A group of requests, sent by the users to the balancer and forwarded to a server.
    Requests(RequestGroup),
    Answers {
        server: NodeId,
        group: RequestGroup,
    },
    /// A health check from the balancer. The server replies with `Ready`, which states whether it accepts requests.
    Check,
    Ready(bool),
    /// Sent by the primary to the standby.
    Heartbeat {
        epoch: u64,
    },
    /// Asks the storage for the next epoch. `replaced` is set if the sender is a former primary that knows that another
    /// server has replaced it.
    Claim {
        number: u64,
        replaced: bool,
    },
    /// The storage grants the request with id `claim`, and issues `epoch`. `last` is the position of the last stored
    /// record.
    Epoch {
        claim: u64,
        epoch: u64,
        last: u64,
    },
    /// The storage denies a request for a new epoch, because the current primary is still writing.
    Busy,
    Write(RecordWrite),
    Stored(RecordWrite),
    /// The storage refuses a write because it has seen a newer epoch. `seen` is that newer epoch.
    Refused {
        seen: u64,
    },
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Requests(group) | Msg::Answers { group, .. } => {
                write!(f, "{} requests", group.count)
            }
            Msg::Check => f.write_str("are you there?"),
            Msg::Ready(true) => f.write_str("send me requests"),
            Msg::Ready(false) => f.write_str("I am a standby"),
            Msg::Heartbeat { epoch } => write!(f, "epoch {epoch}"),
            Msg::Claim { .. } => f.write_str("which epoch is next?"),
            Msg::Epoch { epoch, last, .. } => write!(f, "epoch {epoch}, after record {last}"),
            Msg::Busy => f.write_str("the primary still writes"),
            Msg::Write(RecordWrite { epoch, position, .. })
            | Msg::Stored(RecordWrite { epoch, position, .. }) => {
                write!(f, "record {position}, epoch {epoch}")
            }
            Msg::Refused { seen } => write!(f, "epoch {seen} is newer"),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The users send their next group of requests.
    Send,
    /// The balancer sends health checks.
    Check,
    /// A server finishes its oldest group of requests.
    Work,
    /// A process that ran out of memory finishes restarting.
    Start,
    /// The primary sends a heartbeat.
    Heartbeat,
    /// The standby's heartbeat timeout expires.
    Silence,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Send => "send",
            Timer::Check => "check",
            Timer::Work => "work",
            Timer::Start => "start",
            Timer::Heartbeat => "heartbeat",
            Timer::Silence => "silence",
        })
    }
}

/// The lab's commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Restore the server to full speed.
    Mend,
}

/// The lab's faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Fault {
    /// The server needs twice as long for each request, until it is repaired.
    HalfSpeed,
}
