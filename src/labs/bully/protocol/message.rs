//! Messages, timers, commands and faults.

use std::fmt;

use faultline_kit::Syntax;
use faultline_kit::jobs::{JobMsg, JobTimer};
use faultline_sim::{Message, MessageLabel, Topic, tr};

/// Number of a round of elections, starting at 1. Every message carries its epoch, so that a node can distinguish a new
/// election from late messages of an old one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Epoch(pub u64);

impl Epoch {
    pub fn next(self) -> Epoch {
        Epoch(self.0.saturating_add(1))
    }
}

impl fmt::Display for Epoch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "epoch {}", self.0)
    }
}

/// A message of the corrected node. Each carries its sender's epoch.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Msg {
    pub kind: Kind,
    pub epoch: Epoch,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Kind {
    /// Sent to all higher nodes to start an election.
    Election,
    /// Reply to an ELECTION: the sender is up and takes over.
    Ok,
    /// Sent to all lower nodes to announce the new leader.
    Coordinator,
    /// Sent periodically by the leader to all peers.
    Heartbeat,
    /// Sent by a follower to acknowledge its leader. Only used with `quorum`.
    Ack,
    /// A message about the leader's job. Its epoch is ignored.
    Job(JobMsg),
}

impl From<JobMsg> for Msg {
    fn from(job: JobMsg) -> Msg {
        Msg { kind: Kind::Job(job), epoch: Epoch::default() }
    }
}

impl From<JobTimer> for Timer {
    fn from(timer: JobTimer) -> Timer {
        Timer::Job(timer)
    }
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.kind {
            Kind::Job(job) => write!(f, "{job}"),
            Kind::Election | Kind::Ok | Kind::Coordinator | Kind::Heartbeat | Kind::Ack => {
                write!(f, "{}", self.epoch)
            }
        }
    }
}

impl Message for Msg {
    const KINDS: &'static [&'static str] = &[
        "ELECTION",
        "OK",
        "COORDINATOR",
        "HEARTBEAT",
        "ACK",
        "Write",
        "Acquire",
        "Release",
        "Take",
        "Finish",
        "Publish",
        "Read",
        "Accepted",
        "Granted",
        "Busy",
        "Task",
        "Version",
        "NotLeader",
        "Copy",
        "Store",
        "Stored",
        "Fenced",
    ];

    fn label(&self) -> Option<MessageLabel> {
        let label = match self.kind {
            Kind::Election => MessageLabel::request(Topic::Election, tr!("Anyone higher?")),
            Kind::Ok => MessageLabel::reply(Topic::Election, tr!("I am higher")),
            Kind::Coordinator => MessageLabel::request(Topic::Work, tr!("I lead now")),
            Kind::Heartbeat => MessageLabel::request(Topic::Routine, tr!("Heartbeat")),
            Kind::Ack => MessageLabel::reply(Topic::Routine, tr!("OK")),
            Kind::Job(_) => return None,
        };

        let named = (label.topic != Topic::Routine)
            .then(|| tr!("{label}: {value}", label = self.kind(), value = label.text));
        Some(MessageLabel { long_text: named, ..label })
    }

    fn kind(&self) -> &'static str {
        match self.kind {
            Kind::Election => "ELECTION",
            Kind::Ok => "OK",
            Kind::Coordinator => "COORDINATOR",
            Kind::Heartbeat => "HEARTBEAT",
            Kind::Ack => "ACK",
            Kind::Job(job) => job.kind(),
        }
    }
}

/// A node's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The leader's next heartbeat is due.
    Heartbeat,
    /// A follower has received no heartbeat for too long.
    Silence,
    /// A candidate's deadline for OK replies. Nodes that miss it are suspected.
    Ok,
    /// A candidate's deadline for the COORDINATOR that should follow an OK.
    Coordinator,
    /// A timer of a job client.
    Job(JobTimer),
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Heartbeat => "heartbeat",
            Timer::Silence => "silence",
            Timer::Ok => "ok",
            Timer::Coordinator => "coordinator",
            Timer::Job(timer) => return write!(f, "{timer}"),
        })
    }
}

/// A command that the user can give to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Make the node hold an election now.
    Election,
}

/// Lab-specific faults. `Claim` and `AskAll` break assumptions of the algorithm.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Fault {
    /// The node's operating system refuses to send its next message.
    SendError,
    /// An operator makes the node leader by hand, without an election.
    Claim,
    /// The node's list of members is wrong: from now on it treats all others as higher.
    AskAll,
}
