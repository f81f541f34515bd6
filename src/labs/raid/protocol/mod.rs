//! The nodes and their messages. A node knows only its own state and what it receives.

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
