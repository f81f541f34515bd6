//! Messages, timers, commands and faults.

use std::fmt;

use faultline_kit::{Serial, Syntax};
use faultline_sim::{Message, NodeId};

/// A member's status, as another member sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MemberStatus {
    Alive,
    /// The member did not answer a probe, and may still refute the suspicion.
    Suspect,
    /// The member did not refute the suspicion in time.
    Failed,
}

impl MemberStatus {
    pub fn label(self) -> &'static str {
        match self {
            MemberStatus::Alive => "alive",
            MemberStatus::Suspect => "suspect",
            MemberStatus::Failed => "failed",
        }
    }
}

/// A membership update, piggybacked on other messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Update {
    pub node: NodeId,
    pub status: MemberStatus,
    /// The incarnation of `node` to which the status applies.
    pub incarnation: u64,
    /// The member that originated the update.
    pub origin: NodeId,
}

/// A message with its piggybacked updates.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Msg {
    pub kind: MessageKind,
    /// The sender's own incarnation.
    pub incarnation: u64,
    pub updates: Vec<Update>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MessageKind {
    /// A probe, to be acknowledged with the same sequence number.
    Ping(Serial),
    Ack(Serial),
    /// Asks the receiver to probe the given node. The number is the sequence number of the sender's own probe.
    PingReq(Serial, NodeId),
    /// Tells the receiver that the sender is up. Only the all-to-all detector sends heartbeats.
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
            MessageKind::Ping(number) | MessageKind::Ack(number) => write!(f, "no. {number}")?,
            MessageKind::PingReq(number, node) => write!(f, "no. {number}, {node}")?,
            MessageKind::Heartbeat => write!(f, "incarnation {}", self.incarnation)?,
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
            MessageKind::Ping(_) => "PING",
            MessageKind::Ack(_) => "ACK",
            MessageKind::PingReq(..) => "PING-REQ",
            MessageKind::Heartbeat => "HEARTBEAT",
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
    /// The deadline for this suspect to refute the suspicion has passed. With the all-to-all detector, the member's
    /// heartbeat timeout has expired.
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
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Start a new period now, with a new probe.
    Probe,
}

/// Faults specific to this lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Fault {
    /// The node falsely claims that another one has failed: `slander n3`.
    #[syntax("slander NODE")]
    Slander(NodeId),
}
