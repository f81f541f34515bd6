//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod config;
pub mod fields;
pub mod message;
pub mod monitor;
pub mod node;
pub mod practice;
pub mod printed;
pub mod rules;
pub mod variants;
