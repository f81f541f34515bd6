//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod bank;
pub mod config;
pub mod coordinator;
pub mod message;
pub mod node;
pub mod rules;
pub mod variants;
