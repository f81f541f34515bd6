//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod client;
pub mod config;
pub mod node;
pub mod replica;
pub mod rules;
pub mod shop;
pub mod state;
pub mod variants;
