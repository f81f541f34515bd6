//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod config;
pub mod fields;
pub mod host;
pub mod message;
pub mod node;
pub mod printed;
pub mod restart_log;
pub mod rules;
pub mod supervision;
pub mod variants;
