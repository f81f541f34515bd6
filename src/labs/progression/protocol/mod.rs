//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod config;
pub mod faults;
pub mod message;
pub mod node;
pub mod people;
pub mod rules;
pub mod service;
pub mod variants;
pub mod website;
