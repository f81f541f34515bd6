//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod bank;
pub mod brownout;
pub mod config;
pub mod feature;
pub mod fields;
pub mod mechanism;
pub mod message;
pub mod printed;
pub mod printed_handlers;
pub mod rules;
pub mod shop;
pub mod variants;
