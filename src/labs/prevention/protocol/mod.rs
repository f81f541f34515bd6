//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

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
