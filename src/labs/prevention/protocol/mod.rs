//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod change;
pub mod config;
pub mod gate;
pub mod message;
pub mod mutations;
pub mod node;
pub mod release;
pub mod router;
pub mod rules;
pub mod server;
pub mod users;
pub mod variants;
