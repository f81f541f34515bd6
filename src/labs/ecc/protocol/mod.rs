//! The nodes and their messages. A node knows only its own state and what it receives.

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
