//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod config;
pub mod node;
pub mod rules;
pub mod variants;
