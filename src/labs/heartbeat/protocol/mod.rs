//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod config;
pub mod fields;
pub mod message;
pub mod monitor;
pub mod node;
pub mod practice;
pub mod printed;
pub mod rules;
pub mod variants;
