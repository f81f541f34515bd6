//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod codel;
pub mod config;
pub mod limit;
pub mod mechanism;
pub mod practice;
pub mod printed;
pub mod printed_handlers;
pub mod rules;
pub mod shedder;
pub mod throttle;
pub mod variants;
