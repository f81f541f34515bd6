//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod battle;
pub mod config;
pub mod lies;
pub mod message;
pub mod node;
pub mod rules;
pub mod variants;
