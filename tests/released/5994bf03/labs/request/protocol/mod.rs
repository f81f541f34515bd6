//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod config;
pub mod node;
pub mod rules;
pub mod variants;
