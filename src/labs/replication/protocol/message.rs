//! Messages, timers and commands.

use std::fmt;
use std::str::FromStr;

use faultline_kit::{Message, Syntax};
use faultline_sim::NodeId;

use super::log::{Log, Version};

/// Unique id of a client's request. The answer to the request carries the same id.
pub type RequestId = u64;

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Msg {
    /// A client asks the primary to append `count` writes.
    Write {
        request: RequestId,
        count: u64,
    },
    /// The primary confirms the writes up to `version`.
    Written {
        request: RequestId,
        version: Version,
    },
    /// A client asks a replica to store this version. Used when there is no primary.
    Put(Version),
    /// A replica answers `Put` with its newest version.
    Has(Version),
    Read(RequestId),
    Value {
        request: RequestId,
        version: Version,
    },
    /// The primary of `epoch` sends its log to a replica.
    Log {
        epoch: u64,
        log: Log,
    },
    /// A replica's acknowledgement to the primary. It carries the newest epoch that the replica knows and the length of
    /// the replica's log.
    Ack {
        epoch: u64,
        number: u64,
    },
    /// The failover manager announces a new epoch to all replicas, which answer with `State`.
    Fence {
        epoch: u64,
    },
    State {
        epoch: u64,
        newest: Version,
    },
    /// The failover manager's heartbeat, which also appoints the primary of `epoch`. The primary answers with `Alive`.
    Lead {
        epoch: u64,
    },
    Alive {
        epoch: u64,
    },
    /// The primary reports to the failover manager that it has lost its disk and cannot lead this epoch.
    Resign {
        epoch: u64,
    },
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Write { count: 1, .. } => f.write_str("1 write"),
            Msg::Write { count, .. } => write!(f, "{count} writes"),
            Msg::Written { version, .. } => write!(f, "up to {version}"),
            Msg::Put(version) | Msg::Has(version) | Msg::Value { version, .. } => version.fmt(f),
            Msg::Read(_) => f.write_str("what is the newest?"),
            Msg::Log { epoch, log } => write!(f, "epoch {epoch}: up to {}", log.write_count()),
            Msg::Ack { epoch, number } => write!(f, "epoch {epoch}: has {number}"),
            Msg::Fence { epoch } => write!(f, "epoch {epoch} begins"),
            Msg::State { newest, .. } => write!(f, "has {newest} of epoch {}", newest.epoch),
            Msg::Lead { epoch } | Msg::Alive { epoch } | Msg::Resign { epoch } => {
                write!(f, "epoch {epoch}")
            }
        }
    }
}

/// The timers of all node types.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A client's next periodic write is due.
    Write,
    Read,
    /// A client retries an unconfirmed write.
    WriteAgain,
    ReadAgain,
    /// A client sends its latest write to the replicas outside the quorum.
    Spread,
    /// The replication lag has elapsed for the oldest writes that the primary is holding back, so the primary ships
    /// them.
    Ship,
    /// The primary resends its log to the replicas that have not acknowledged it.
    ShipAgain,
    /// The failover manager sends a heartbeat to the primary.
    Beat,
    /// The failover manager's timeout for the primary expires.
    Silence,
    /// The failover manager stops waiting for the replicas' states.
    Collect,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Write => "write",
            Timer::Read => "read",
            Timer::WriteAgain => "write-again",
            Timer::ReadAgain => "read-again",
            Timer::Spread => "spread",
            Timer::Ship => "ship",
            Timer::ShipAgain => "ship-again",
            Timer::Beat => "beat",
            Timer::Silence => "silence",
            Timer::Collect => "collect",
        })
    }
}

/// The lab's commands.
#[derive(Clone, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Write something now.
    Write,
    /// Read now, from randomly chosen replicas.
    Read,
    /// Read now from these replicas.
    #[syntax("read SERVERS")]
    ReadFrom(ReplicaList),
}

/// Replica ids, separated by spaces in a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaList(pub Vec<NodeId>);

impl FromStr for ReplicaList {
    type Err = String;

    fn from_str(text: &str) -> Result<ReplicaList, String> {
        text.split_whitespace().map(str::parse).collect::<Result<_, _>>().map(ReplicaList)
    }
}

impl fmt::Display for ReplicaList {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.iter().map(NodeId::to_string).collect::<Vec<_>>().join(" "))
    }
}

/// The failover manager.
pub const MANAGER: NodeId = NodeId::new('m', 1);
