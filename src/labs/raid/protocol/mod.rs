//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod array;
pub mod code;
pub mod config;
pub mod disk;
pub mod field;
pub mod fields;
pub mod message;
pub mod node;
pub mod rules;
pub mod task;
pub mod variants;
