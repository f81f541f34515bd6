//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod config;
pub mod gate;
pub mod mechanism;
pub mod rules;
pub mod variants;
