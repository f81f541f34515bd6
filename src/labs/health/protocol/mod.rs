//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod balancer;
pub mod config;
pub mod fields;
pub mod message;
pub mod node;
pub mod printed;
pub mod restarts;
pub mod rules;
pub mod server;
pub mod variants;
