//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod config;
pub mod membership;
pub mod message;
pub mod mutations;
pub mod node;
pub mod precedence;
pub mod rules;
pub mod variants;
