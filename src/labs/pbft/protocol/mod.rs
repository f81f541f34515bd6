//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod certificate;
pub mod client;
pub mod config;
pub mod lies;
pub mod log;
pub mod message;
pub mod node;
pub mod replica;
pub mod rules;
pub mod variants;
pub mod view_change;
