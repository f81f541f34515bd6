//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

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
