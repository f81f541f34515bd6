//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod config;
pub mod guard;
pub mod message;
pub mod node;
pub mod programs;
pub mod rules;
pub mod users;
pub mod variants;
pub mod version;
