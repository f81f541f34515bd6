//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod config;
pub mod message;
pub mod node;
pub mod queue;
pub mod rules;
pub mod shop;
pub mod variants;
pub mod warehouse;
pub mod worker;
