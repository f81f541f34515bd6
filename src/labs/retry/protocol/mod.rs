//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod config;
pub mod fields;
pub mod mechanism;
pub mod message;
pub mod practice;
pub mod printed;
pub mod retrier;
pub mod rules;
pub mod store;
pub mod variants;
