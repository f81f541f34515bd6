//! "Try every order": an exhaustive search of a small setup, on the protocol's own handlers.
//!
//! The search has no clock. Any pending timer may fire next, and a message that was sent may arrive at any later point:
//! once, several times or never. A crash is followed by a restart. A node that stays down needs no move of its own,
//! because it is the same as a node that takes no more steps.
//!
//! A lab describes its bounds and its invariant in a [`Model`]. [`System`] calls the handlers, and [`Search`] visits the
//! states with the fewest deliveries first, and merges equal ones. A state consists of each node's memory, disk and
//! timers, and the messages sent to it. Three reductions skip states without losing a failure or making one longer,
//! which tests check on small bounds:
//!
//! - A step that sends nothing and does not affect the property is postponed until that node's next step, because no
//!   other node can observe it.
//! - A state is skipped if it can be reached as cheaply with fewer crashes, which leaves at least the same
//!   continuations.
//! - Messages that the lab declares obsolete, such as replies for an earlier round, are forgotten.
//!
//! [Stateright](https://www.stateright.rs) does not fit, because the exhaustive checkers of version 0.31 always start
//! threads, and the page needs a search that it can advance in slices and cancel. It also depends on an HTTP server,
//! identifies states by 64-bit fingerprints, and minimizes all steps instead of deliveries.

mod machines;
mod search;
mod turns;

use std::hash::{BuildHasherDefault, Hash};

use crate::{Digest, NodeId, Protocol};

pub use machines::System;
pub use search::{MEMORY_MAX_MB, Search, Verdict};

/// Maximum number of crashes in one run.
pub const CRASHES_MAX: u8 = 3;

// These tables keep the order of insertion, so an index is an id that is the same on every platform.
type Set<T> = indexmap::IndexSet<T, BuildHasherDefault<Digest>>;
type Map<K, V> = indexmap::IndexMap<K, V, BuildHasherDefault<Digest>>;

/// What the invariant needs to know of one node and its past, in an encoding that the [`Model`] chooses. It starts as
/// zero.
pub type History = u64;

/// A protocol whose orders can be searched.
///
/// The handlers must not depend on the clock or on random picks, and must not [crash](crate::Cx::crash) their own node
/// unless a fault was injected.
pub trait Model: Protocol<Msg: Eq, Durable: Eq + Hash> + Eq + Hash {
    /// What the search checks, and the bounds that it offers.
    const SCOPE: Scope;

    /// Returns whether the node has stayed within this many rounds. The search takes no step that leaves the bound.
    fn is_within(&self, rounds: u8) -> bool;

    /// Returns whether the search fires this timer.
    fn may_fire(_timer: Self::Timer) -> bool {
        true
    }

    /// Returns whether the search can forget a message to this node. That must not make any [`History`] unreachable or
    /// more expensive, whatever happens to the node later. Test it with [`Search::without_reductions`].
    fn is_obsolete(&self, _msg: &Self::Msg, _config: &Self::Config, _rounds: u8) -> bool {
        false
    }

    /// Returns the node's history after a step in which it sent these messages.
    fn record(&self, history: History, sent: &[(NodeId, Self::Msg)]) -> History;

    /// Returns whether the nodes' histories, in the order of the roster, violate the invariant.
    fn is_broken(histories: &[History], config: &Self::Config) -> bool;
}

/// The limits of the runs that a search covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize)]
pub struct Bounds {
    /// The highest round. Each lab has its own [name](Scope::rounds_label) for rounds.
    pub rounds: u8,
    /// The number of crashes with a restart, over all nodes.
    pub crashes: u8,
}

impl Bounds {
    /// Creates bounds, which [`Search::new`] validates.
    pub const fn new(rounds: u8, crashes: u8) -> Bounds {
        Bounds { rounds, crashes }
    }
}

/// What a lab's search checks, and the bounds that it offers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Scope {
    /// The lab's goal that holds until the invariant is violated. A replay uses it to confirm a failing run.
    pub goal: &'static str,
    /// The label of the bound on rounds, such as `Transfers`.
    pub rounds_label: &'static str,
    /// The largest bound on rounds.
    pub rounds_max: u8,
    /// The bounds of a search that takes seconds.
    pub default: Bounds,
    /// Sentences on what the model leaves out.
    pub omissions: &'static str,
}

impl Scope {
    /// Creates a scope from its fields, in their order.
    pub const fn new(
        goal: &'static str,
        (rounds_label, rounds_max): (&'static str, u8),
        default: Bounds,
        omissions: &'static str,
    ) -> Scope {
        Scope { goal, rounds_label, rounds_max, default, omissions }
    }
}

/// One step of a failing run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Move {
    /// A message arrives.
    Deliver {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
        /// The message's [kind](crate::Message::kind).
        kind: &'static str,
        /// The message's text, which tells it apart from other messages of its kind.
        content: String,
    },
    /// The node's timer with this name fires.
    Fire(NodeId, String),
    /// The node crashes and restarts.
    Reboot(NodeId),
}
