//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod config;
pub mod fields;
pub mod mechanism;
pub mod message;
pub mod mutations;
pub mod practice;
pub mod printed;
pub mod retrier;
pub mod rules;
pub mod store;
pub mod variants;
