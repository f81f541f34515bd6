//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod bits;
pub mod checksums;
pub mod code;
pub mod config;
pub mod fields;
pub mod hamming;
pub mod message;
pub mod node;
pub mod rules;
pub mod server;
pub mod variants;
