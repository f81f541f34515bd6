//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod config;
pub mod guard;
pub mod message;
pub mod node;
pub mod programs;
pub mod rules;
pub mod users;
pub mod variants;
pub mod version;
