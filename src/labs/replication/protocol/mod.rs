//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod client;
pub mod config;
pub mod log;
pub mod manager;
pub mod message;
pub mod node;
pub mod replica;
pub mod rules;
pub mod variants;
