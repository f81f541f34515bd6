//! The nodes and their messages. A node knows only its own state and what it receives.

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
