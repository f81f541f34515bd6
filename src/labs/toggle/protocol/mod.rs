//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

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
