//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod config;
pub mod customers;
pub mod node;
pub mod placement;
pub mod router;
pub mod rules;
pub mod server;
pub mod variants;
