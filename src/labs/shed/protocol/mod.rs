//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod codel;
pub mod config;
pub mod limit;
pub mod mechanism;
pub mod mutations;
pub mod practice;
pub mod printed;
pub mod printed_handlers;
pub mod rules;
pub mod shedder;
pub mod throttle;
pub mod variants;
