//! Turns a text, an outage or a round of practice into a [`Lesson`](super::Lesson).

pub(super) mod criterion;
pub(super) mod from_outage;
pub(super) mod from_round;
pub(super) mod node_names;
pub(super) mod outline;
pub(super) mod read;
pub(super) mod suggestions;
