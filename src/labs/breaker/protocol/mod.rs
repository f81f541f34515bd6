//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod config;
pub mod fields;
pub mod guard;
pub mod message;
pub mod mutations;
pub mod practice;
pub mod printed;
pub mod printed_guard;
pub mod retries;
pub mod rules;
pub mod variants;
