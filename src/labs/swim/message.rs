//! Messages, timers, commands and faults.

use std::fmt;
use std::str::FromStr;

use faultline_sim::{Message, NodeId};

/// A member's status, as another member sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Status {
    Alive,
    /// The member did not answer a probe, and may still refute the suspicion.
    Suspect,
    /// The member did not refute the suspicion in time.
    Failed,
}

impl Status {
    pub fn label(self) -> &'static str {
        match self {
            Status::Alive => "alive",
            Status::Suspect => "suspect",
            Status::Failed => "failed",
        }
    }
}

/// A membership update, piggybacked on other messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Update {
    pub node: NodeId,
    pub status: Status,
    /// The incarnation of `node` to which the status applies.
    pub incarnation: u64,
    /// The member that originated the update.
    pub origin: NodeId,
}

/// A message with its piggybacked updates.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Msg {
    pub kind: Kind,
    /// The sender's own incarnation.
    pub incarnation: u64,
    pub updates: Vec<Update>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Kind {
    /// A probe, to be acknowledged with the same sequence number.
    Ping(u64),
    Ack(u64),
    /// Asks the receiver to probe this node. The sequence number is the sender's.
    PingReq(u64, NodeId),
    /// Tells the receiver that the sender is up. Only all-to-all uses it.
    Heartbeat,
}

impl fmt::Display for Update {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {} ({})", self.node, self.status.label(), self.incarnation)
    }
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.kind {
            Kind::Ping(number) | Kind::Ack(number) => write!(f, "no. {number}")?,
            Kind::PingReq(number, node) => write!(f, "no. {number}, {node}")?,
            Kind::Heartbeat => write!(f, "incarnation {}", self.incarnation)?,
        }
        for update in &self.updates {
            write!(f, "; {update}")?;
        }
        Ok(())
    }
}

impl Message for Msg {
    const KINDS: &'static [&'static str] = &["PING", "ACK", "PING-REQ", "HEARTBEAT"];

    fn kind(&self) -> &'static str {
        match self.kind {
            Kind::Ping(_) => "PING",
            Kind::Ack(_) => "ACK",
            Kind::PingReq(..) => "PING-REQ",
            Kind::Heartbeat => "HEARTBEAT",
        }
    }
}

/// A member's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The next protocol period starts.
    Period,
    /// The direct probe has timed out.
    Answer,
    /// This suspect's time to refute ends. In all-to-all, its heartbeat timeout expires.
    Suspect(NodeId),
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Period => f.write_str("period"),
            Timer::Answer => f.write_str("answer"),
            Timer::Suspect(node) => write!(f, "suspect-{node}"),
        }
    }
}

/// Commands that a user can send to a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// Starts a new period, with a new probe, now.
    Probe,
}

impl FromStr for Command {
    type Err = String;

    fn from_str(text: &str) -> Result<Command, String> {
        match text {
            "probe" => Ok(Command::Probe),
            _ => Err(format!("there is no command `{text}`; the only command is `probe`")),
        }
    }
}

/// Faults specific to this lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The member falsely claims that this node has failed.
    Slander(NodeId),
}

impl FromStr for Fault {
    type Err = String;

    fn from_str(text: &str) -> Result<Fault, String> {
        let wrong = || format!("this lab has no fault `{text}`; it has `slander n3`");
        text.strip_prefix("slander ").ok_or_else(wrong)?.parse().map(Fault::Slander)
    }
}
