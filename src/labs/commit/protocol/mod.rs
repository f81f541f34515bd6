//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod bank;
pub mod config;
pub mod coordinator;
pub mod message;
pub mod node;
pub mod rules;
pub mod variants;
