//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod config;
pub mod fields;
pub mod guard;
pub mod message;
pub mod mutations;
pub mod practice;
pub mod printed;
pub mod printed_guard;
pub mod retries;
pub mod rules;
pub mod variants;
