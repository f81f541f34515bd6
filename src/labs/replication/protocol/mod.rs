//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod client;
pub mod config;
pub mod log;
pub mod manager;
pub mod message;
pub mod node;
pub mod replica;
pub mod rules;
pub mod variants;
