//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod battle;
pub mod config;
pub mod lies;
pub mod message;
pub mod node;
pub mod rules;
pub mod variants;
