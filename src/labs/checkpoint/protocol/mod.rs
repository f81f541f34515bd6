//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod bank;
pub mod config;
pub mod customer;
pub mod disk;
pub mod fields;
pub mod message;
pub mod mutations;
pub mod node;
pub mod rules;
pub mod variants;
pub mod worker;
pub mod writer;
