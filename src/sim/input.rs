//! External inputs: faults, repairs, commands and settings. They are the only way to influence a running world.

use std::fmt;

use serde::{Serialize, Serializer};

use super::id::{MsgId, NodeId};
use super::network::LinkSettings;
use super::time::Span;

/// Maximum clock skew in either direction, in parts per million.
pub(crate) const SKEW_MAX_PPM: i32 = 500_000;

/// Maximum delay that an input can add to one event: at a slow node, on a slow disk, or to a message.
pub(crate) const DELAY_MAX: Span = Span::from_secs(600);

/// An external action on a world. `Display` formats it in script syntax.
#[derive(Clone, Debug, PartialEq)]
pub enum Input {
    /// Stops a node immediately. Only its saved state survives.
    Crash(NodeId),
    /// Restarts a crashed node from its saved state.
    Restart(NodeId),
    /// Erases a crashed node's saved state, as if its disk were replaced by an empty one.
    Wipe(NodeId),
    /// Freezes a node, like a long garbage collection. Its timers and incoming messages wait.
    Pause(NodeId),
    /// Resumes a paused node, which then handles the events that were waiting.
    Resume(NodeId),
    /// Makes every event at a node take this long. Zero restores normal speed.
    Slow(NodeId, Span),
    /// Makes every write to a node's disk take this long. Zero restores normal speed.
    SlowDisk(NodeId, Span),
    /// Makes a node's clock run fast by this many parts per million, or slow if negative.
    Skew(NodeId, i32),
    /// Cuts one direction of a link. Messages that are already in flight are lost too.
    Cut(NodeId, NodeId),
    /// Heals one direction of a link.
    Heal(NodeId, NodeId),
    /// Heals every cut and restores the default settings of every link.
    HealAll,
    /// Cuts every link between different groups and heals those within a group. The links of nodes that are in no group
    /// are unchanged.
    Partition(Vec<Vec<NodeId>>),
    /// Changes the settings of one direction of a link.
    Link(NodeId, NodeId, LinkSettings),
    /// Drops a message that is in flight.
    Drop(MsgId),
    /// Sends a second copy of a message that is in flight.
    Duplicate(MsgId),
    /// Delays a message's arrival by this long.
    Delay(MsgId, Span),
    /// Makes a message arrive immediately.
    Hurry(MsgId),
    /// Corrupts a message, so that it fails the receiver's checksum.
    Corrupt(MsgId),
    /// Fires a node's pending timer immediately. The string is the timer's name.
    FireTimer(NodeId, String),
    /// Sends a lab-specific command to a node. The lab parses the string.
    Command(NodeId, String),
    /// Injects a lab-specific fault into a node. The lab parses the string.
    Fault(NodeId, String),
    /// Changes a parameter of the running lab.
    Set(String, u64),
}

/// An input that changes the speed of a server with threads.
#[derive(Clone, Debug, PartialEq)]
pub enum SpeedChange {
    /// A fault that halves the number of requests that the server can handle.
    Halve(Input),
    /// The repair of a server that is only slowed.
    Restore(Input),
    /// The repair of a server that is slowed, and has other faults too.
    Repair(Input),
}

impl Input {
    /// Returns whether the input is a fault, and therefore gets an entry in the fault ledger.
    pub fn is_fault(&self) -> bool {
        match self {
            Input::Crash(_)
            | Input::Wipe(_)
            | Input::Pause(_)
            | Input::Cut(..)
            | Input::Partition(_)
            | Input::Link(..)
            | Input::Drop(_)
            | Input::Duplicate(_)
            | Input::Delay(..)
            | Input::Corrupt(_)
            | Input::Fault(..) => true,
            Input::Slow(_, span) | Input::SlowDisk(_, span) => *span > Span::ZERO,
            Input::Skew(_, ppm) => *ppm != 0,
            Input::Restart(_)
            | Input::Resume(_)
            | Input::Heal(..)
            | Input::HealAll
            | Input::Hurry(_)
            | Input::FireTimer(..)
            | Input::Command(..)
            | Input::Set(..) => false,
        }
    }

    /// Returns the node that the input targets, if any.
    pub fn node(&self) -> Option<NodeId> {
        match self {
            Input::Crash(node)
            | Input::Restart(node)
            | Input::Wipe(node)
            | Input::Pause(node)
            | Input::Resume(node)
            | Input::Slow(node, _)
            | Input::SlowDisk(node, _)
            | Input::Skew(node, _)
            | Input::FireTimer(node, _)
            | Input::Command(node, _)
            | Input::Fault(node, _) => Some(*node),
            Input::Cut(..)
            | Input::Heal(..)
            | Input::HealAll
            | Input::Partition(_)
            | Input::Link(..)
            | Input::Drop(_)
            | Input::Duplicate(_)
            | Input::Delay(..)
            | Input::Hurry(_)
            | Input::Corrupt(_)
            | Input::Set(..) => None,
        }
    }
}

impl Input {
    /// Returns every node that the input names.
    pub fn nodes(&self) -> Vec<NodeId> {
        match self {
            Input::Cut(from, to) | Input::Heal(from, to) | Input::Link(from, to, _) => {
                vec![*from, *to]
            }
            Input::Partition(groups) => groups.concat(),
            _ => self.node().into_iter().collect::<Vec<_>>(),
        }
    }

    /// Returns whether the input crashes or pauses this node.
    pub fn stops(&self, node: NodeId) -> bool {
        matches!(self, Input::Crash(it) | Input::Pause(it) if it.covers(node))
    }

    /// Returns whether the input cuts the link from `from` to `to`.
    pub fn cuts(&self, from: NodeId, to: NodeId) -> bool {
        match self {
            Input::Cut(sender, receiver) => sender.covers(from) && receiver.covers(to),
            Input::Partition(groups) => {
                let side = |node| groups.iter().position(|it| it.iter().any(|it| it.covers(node)));
                side(from).zip(side(to)).is_some_and(|(one, other)| one != other)
            }
            _ => false,
        }
    }

    /// Returns whether the input injects the lab-specific fault with this keyword into this node.
    pub fn injects(&self, node: NodeId, keyword: &str) -> bool {
        matches!(self, Input::Fault(it, words) if it.covers(node) && words.split(' ').next() == Some(keyword))
    }

    /// Returns the message that the input targets, if any.
    pub fn message(&self) -> Option<MsgId> {
        match self {
            Input::Drop(msg)
            | Input::Duplicate(msg)
            | Input::Delay(msg, _)
            | Input::Hurry(msg)
            | Input::Corrupt(msg) => Some(*msg),
            Input::Crash(_)
            | Input::Restart(_)
            | Input::Wipe(_)
            | Input::Pause(_)
            | Input::Resume(_)
            | Input::Slow(..)
            | Input::SlowDisk(..)
            | Input::Skew(..)
            | Input::Cut(..)
            | Input::Heal(..)
            | Input::HealAll
            | Input::Partition(_)
            | Input::Link(..)
            | Input::FireTimer(..)
            | Input::Command(..)
            | Input::Fault(..)
            | Input::Set(..) => None,
        }
    }
}

impl fmt::Display for Input {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Input::Crash(node) => write!(f, "crash {node}"),
            Input::Restart(node) => write!(f, "restart {node}"),
            Input::Wipe(node) => write!(f, "wipe {node}"),
            Input::Pause(node) => write!(f, "pause {node}"),
            Input::Resume(node) => write!(f, "resume {node}"),
            Input::Slow(node, span) => write!(f, "slow {node} {}", span.to_script()),
            Input::SlowDisk(node, span) => write!(f, "slow-disk {node} {}", span.to_script()),
            Input::Skew(node, ppm) => write!(f, "skew {node} {ppm:+}ppm"),
            Input::Cut(from, to) => write!(f, "cut {from} {to}"),
            Input::Heal(from, to) => write!(f, "heal {from} {to}"),
            Input::HealAll => f.write_str("heal all"),
            Input::Partition(groups) => {
                f.write_str("partition")?;
                for (i, group) in groups.iter().enumerate() {
                    f.write_str(if i == 0 { "" } else { " |" })?;
                    for node in group {
                        write!(f, " {node}")?;
                    }
                }
                Ok(())
            }
            Input::Link(from, to, settings) => write!(f, "link {from} {to} {settings}"),
            Input::Drop(msg) => write!(f, "drop {msg}"),
            Input::Duplicate(msg) => write!(f, "duplicate {msg}"),
            Input::Delay(msg, span) => write!(f, "delay {msg} {}", span.to_script()),
            Input::Hurry(msg) => write!(f, "hurry {msg}"),
            Input::Corrupt(msg) => write!(f, "corrupt {msg}"),
            Input::FireTimer(node, timer) => write!(f, "fire {node} {timer}"),
            Input::Command(node, command) => write!(f, "command {node} {command}"),
            Input::Fault(node, fault) => write!(f, "fault {node} {fault}"),
            Input::Set(param, value) => write!(f, "set {param} {value}"),
        }
    }
}

impl Serialize for Input {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// The reason why an input was refused: one sentence that states the problem and, where helpful, what is allowed. A
/// refused input changes nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InputError(pub String);

impl fmt::Display for InputError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for InputError {}
