//! The nodes and their messages. A node knows only its own state and what it receives.

pub mod config;
pub mod faults;
pub mod message;
pub mod node;
pub mod people;
pub mod rules;
pub mod service;
pub mod variants;
pub mod website;
