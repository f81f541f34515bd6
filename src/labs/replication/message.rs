//! What is sent, waited for and asked.

use std::fmt;
use std::str::FromStr;

use faultline_sim::{Message, NodeId};

use super::log::{Log, Version};

/// The number of a client's request, which no other has. The answer brings it back.
pub type Number = u64;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Msg {
    /// From a client to the primary: so many further writes.
    Write {
        request: Number,
        count: u64,
    },
    /// From the primary: they are confirmed, up to this version.
    Written {
        request: Number,
        version: Version,
    },
    /// From a client to a replica, where there is no primary: this is the newest version.
    Put(Version),
    /// From a replica: the newest version that it has.
    Has(Version),
    Read(Number),
    Value {
        request: Number,
        version: Version,
    },
    /// From the primary of that epoch to a replica: all that it has.
    Log {
        epoch: u64,
        log: Log,
    },
    /// From a replica to the primary: the newest epoch that it knows, and how many writes it has.
    Ack {
        epoch: u64,
        number: u64,
    },
    /// From the failover manager to all replicas: a new epoch begins, what do you have?
    Fence {
        epoch: u64,
    },
    State {
        epoch: u64,
        newest: Version,
    },
    /// From the failover manager to the primary, again and again: you lead in this epoch.
    Lead {
        epoch: u64,
    },
    Alive {
        epoch: u64,
    },
    /// From the primary to the failover manager: it has lost its disk and cannot lead this epoch.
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
            Msg::Log { epoch, log } => write!(f, "epoch {epoch}: up to {}", log.number()),
            Msg::Ack { epoch, number } => write!(f, "epoch {epoch}: has {number}"),
            Msg::Fence { epoch } => write!(f, "epoch {epoch} begins"),
            Msg::State { newest, .. } => write!(f, "has {newest} of epoch {}", newest.epoch),
            Msg::Lead { epoch } | Msg::Alive { epoch } | Msg::Resign { epoch } => {
                write!(f, "epoch {epoch}")
            }
        }
    }
}

impl Message for Msg {
    const KINDS: &'static [&'static str] = &[
        "WRITE", "WRITTEN", "PUT", "HAS", "READ", "VALUE", "LOG", "ACK", "FENCE", "STATE", "LEAD",
        "ALIVE", "RESIGN",
    ];

    fn kind(&self) -> &'static str {
        match self {
            Msg::Write { .. } => "WRITE",
            Msg::Written { .. } => "WRITTEN",
            Msg::Put(_) => "PUT",
            Msg::Has(_) => "HAS",
            Msg::Read(_) => "READ",
            Msg::Value { .. } => "VALUE",
            Msg::Log { .. } => "LOG",
            Msg::Ack { .. } => "ACK",
            Msg::Fence { .. } => "FENCE",
            Msg::State { .. } => "STATE",
            Msg::Lead { .. } => "LEAD",
            Msg::Alive { .. } => "ALIVE",
            Msg::Resign { .. } => "RESIGN",
        }
    }
}

/// What a node waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A client: its users want to write, or to read.
    Write,
    Read,
    /// A client: the last write, or the last read, has no answer yet.
    WriteAgain,
    ReadAgain,
    /// A client: the replicas that were not asked first get the write, too.
    Spread,
    /// The primary: the next writes have reached the replicas' end of the line.
    Ship,
    /// The primary: some replicas have not confirmed what they got.
    ShipAgain,
    /// The failover manager: ask the primary whether it is there.
    Beat,
    /// The failover manager: the primary has been silent for too long.
    Silence,
    /// The failover manager: enough time for the replicas to say what they have.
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

/// What a client may be asked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    Write,
    /// From these replicas, or from any if none is named.
    Read(Vec<NodeId>),
}

impl FromStr for Command {
    type Err = String;

    fn from_str(text: &str) -> Result<Command, String> {
        let mut words = text.split_whitespace();
        let (command, rest) = (words.next(), words.collect::<Vec<&str>>());
        let replicas = rest.iter().map(|word| word.parse::<NodeId>());
        match (command, replicas.collect::<Result<Vec<NodeId>, String>>()) {
            (Some("write"), _) if rest.is_empty() => Ok(Command::Write),
            (Some("read"), Ok(replicas)) => Ok(Command::Read(replicas)),
            (Some("read"), Err(wrong)) => Err(wrong),
            (_, _) => Err(format!(
                "no client can be asked `{text}`; it is `write`, `read` or `read n1 n2` (from these replicas)"
            )),
        }
    }
}

/// The failover manager.
pub const MANAGER: NodeId = NodeId::new('m', 1);
