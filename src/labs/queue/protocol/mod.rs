//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod config;
pub mod message;
pub mod node;
pub mod queue;
pub mod rules;
pub mod shop;
pub mod variants;
pub mod warehouse;
pub mod worker;
