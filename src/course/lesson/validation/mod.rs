//! Validates a lesson for its author: its claims must be true, and its questions hard to guess.

pub(super) mod assigning;
pub(super) mod claims;
pub(super) mod fairness;
