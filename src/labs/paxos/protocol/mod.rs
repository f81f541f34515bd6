//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod acceptor;
pub mod config;
pub mod message;
pub mod node;
pub mod proposer;
pub mod rules;
pub mod variants;
