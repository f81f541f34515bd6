//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod config;
pub mod fields;
pub mod host;
pub mod message;
pub mod node;
pub mod printed;
pub mod restart_log;
pub mod rules;
pub mod supervision;
pub mod variants;
