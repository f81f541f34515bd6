//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod config;
pub mod fields;
pub mod message;
pub mod monitor;
pub mod mutations;
pub mod node;
pub mod printed;
pub mod rules;
pub mod variants;
