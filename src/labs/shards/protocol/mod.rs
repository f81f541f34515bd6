//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod config;
pub mod customers;
pub mod node;
pub mod placement;
pub mod router;
pub mod rules;
pub mod server;
pub mod variants;
