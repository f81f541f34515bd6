//! A bank whose branches take a consistent snapshot together (K. M. Chandy and L. Lamport, "Distributed Snapshots",
//! 1985).
//!
//! Branches send each other money. If each branch saved its balance independently, money in transit could be missing
//! from all checkpoints or be counted in two of them. A **marker** is therefore sent through every channel: messages
//! sent before the marker belong to the snapshot (a consistent *cut*), and messages sent after the marker do not. The
//! balances and the money in transit together form a consistent state of the bank, although no branch ever pauses.
//!
//! A branch that crashes loses its balance. All branches then roll back to the latest complete snapshot, and a new
//! *epoch* begins. Messages from older epochs belong to the abandoned history and are ignored.

mod branch;
mod channel;

use std::fmt;

pub use branch::{Branch, BranchDurable, BranchEvent, INITIATOR, LocalSnapshot};

/// Initial balance of each branch.
pub const INITIAL_BALANCE: u64 = 100;

/// Sequence number of a snapshot. Snapshot 0 holds the initial balances.
pub type SnapshotId = u64;

/// A message on the reliable channel between two branches.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ChannelMsg {
    Money(u64),
    /// A Chandy–Lamport marker: messages sent before it on this channel belong to snapshot `snapshot_id`.
    /// `last_complete` is the latest snapshot that all branches have saved.
    Marker {
        snapshot_id: SnapshotId,
        last_complete: SnapshotId,
    },
    /// Notifies the initiator, b1, that the sender has saved its part of this snapshot.
    Saved(SnapshotId),
    /// Sent by the initiator, b1: the receiver must roll back to this snapshot and start a new epoch.
    RollBack(SnapshotId),
}

impl fmt::Display for ChannelMsg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ChannelMsg::Money(money) => write!(f, "{money}"),
            ChannelMsg::Marker { snapshot_id, .. } => write!(f, "snapshot {snapshot_id}"),
            ChannelMsg::Saved(snapshot_id) => write!(f, "snapshot {snapshot_id}"),
            ChannelMsg::RollBack(snapshot_id) => write!(f, "to snapshot {snapshot_id}"),
        }
    }
}
