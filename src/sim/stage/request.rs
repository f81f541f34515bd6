//! Requests, as pictures show them.

use crate::id::NodeId;
use crate::msg;
use crate::time::Time;

/// A request that is in progress at a node: it is queued there, or a thread is working on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StagedRequest {
    /// The node that holds the request.
    pub node: NodeId,
    /// The number that the node has assigned to the request.
    pub number: u64,
    /// The request's arrival time, on the node's clock.
    pub came: Time,
}

/// The state or outcome of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    /// The sender is waiting for the answer.
    Waits,
    /// The sender has given up, so any work on the request is wasted.
    Abandoned,
    /// Answered successfully.
    Served,
    /// Ended with an error.
    Failed,
    /// Rejected immediately.
    Rejected,
}

impl Look {
    /// Returns the state's description as shown to users, such as `rejected at once`.
    pub fn word(self) -> &'static str {
        match self {
            Look::Waits => msg!("waiting"),
            Look::Abandoned => msg!("abandoned by the caller"),
            Look::Served => msg!("served"),
            Look::Failed => msg!("failed"),
            Look::Rejected => msg!("rejected at once"),
        }
    }

    /// Every state, in the order in which descriptions list them.
    pub const ALL: [Look; 5] =
        [Look::Waits, Look::Abandoned, Look::Served, Look::Failed, Look::Rejected];
}
