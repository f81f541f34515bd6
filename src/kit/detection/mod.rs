//! Failure detectors, shared by several labs.
//!
//! A failure detector decides whether a node is up, based only on which messages have arrived and when. The detectors
//! here are plain structs without a clock of their own: the labs embed them in their nodes and pass in the time.
//!
//! | module | contents |
//! |---|---|
//! | [`phi`] | the phi accrual detector, with three distributions |
//! | [`suspicion`] | SWIM's suspicion, which other nodes can confirm (memberlist, Lifeguard) |
//! | [`watch`] | a common interface for the detectors that listen for heartbeats |
//! | [`beat`] | heartbeats with incarnations and sequence numbers |
//! | [`network`] | the link parameters that these labs share |
//! | [`pairs`] | each monitor's opinion of each node compared with the truth, and the invariants about it |
//! | [`stage`] | the stage parts and headlines that these labs share |
//!
//! # Completeness and accuracy
//!
//! Chandra and Toueg (1996) define two properties of a detector. *Completeness*: every node that crashes is eventually
//! and permanently suspected. *Accuracy*: no node is suspected unless it has crashed. If delays are unbounded, no
//! detector can have both. All detectors here keep completeness and give up some accuracy: they wrongly suspect a node
//! that is slow, paused or cut off.
//!
//! A detector that keeps listening, and withdraws a suspicion when it hears from the node again, is *eventually
//! perfect* (◇P) if the network eventually becomes timely. Only then do the wrong suspicions stop. Consensus needs a
//! weaker guarantee (◇S): wrong suspicions must stop for just *one* live node, which can then be the leader. The lab
//! that compares detectors describes the four classes of detector.

pub mod beat;
pub mod network;
pub mod pairs;
pub mod phi;
pub mod stage;
pub mod suspicion;
pub mod watch;

use faultline_sim::Span;

/// Returns how long a monitor must allow for the next heartbeat after the interval has changed from `before` to `now`.
/// If the old interval was longer, the result is the old interval, because the sender's timer may still use it.
/// Otherwise the result is zero.
pub fn next_beat_within(before: Span, now: Span) -> Span {
    if before > now { before } else { Span::ZERO }
}

/// Returns the remainder of `wait` after `passed` has elapsed, but at least 1 µs.
pub fn remaining_wait(wait: Span, passed: Span) -> Span {
    Span(wait.0.saturating_sub(passed.0).max(1))
}
