//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod client;
pub mod computer;
pub mod config;
pub mod database;
pub mod message;
pub mod names;
pub mod node;
pub mod payments;
pub mod python;
pub mod reported_state;
pub mod rules;
pub mod user;
pub mod variants;
