//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod acceptor;
pub mod config;
pub mod message;
pub mod node;
pub mod proposer;
pub mod rules;
pub mod variants;
