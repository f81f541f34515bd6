//! The identity of a part of the picture, and the effect of a click on it.

use super::StagedRequest;
use crate::id::{MsgId, NodeId};
use crate::input::Input;

/// Identifies a part within a stage: a name for its kind, and a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key(pub &'static str, pub u64);

impl Key {
    /// The key of parts that need no identity. Any number of parts may share it.
    pub const NONE: Key = Key("", 0);

    /// Returns the key of the part that represents a node.
    pub fn node(node: NodeId) -> Key {
        Key("node", node.packed())
    }
}

/// The effect of a click on a part.
#[derive(Clone, Debug, PartialEq)]
pub enum ClickAction {
    /// Applies an input.
    Do(Input),
    /// Replays the run with this value of a setting that cannot change during a run.
    Replay(&'static str, u64),
    /// Selects a node.
    Node(NodeId),
    /// Selects the link between two nodes.
    Link(NodeId, NodeId),
    /// Selects a message.
    Message(MsgId),
    /// Selects a request that is in progress at a node.
    Request(StagedRequest),
    /// Selects the crack between the sides of a partition.
    Crack,
}
