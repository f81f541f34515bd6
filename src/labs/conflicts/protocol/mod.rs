//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod client;
pub mod config;
pub mod node;
pub mod replica;
pub mod rules;
pub mod shop;
pub mod state;
pub mod variants;
