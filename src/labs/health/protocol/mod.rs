//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod balancer;
pub mod config;
pub mod fields;
pub mod message;
pub mod node;
pub mod printed;
pub mod restarts;
pub mod rules;
pub mod server;
pub mod variants;
