//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod config;
pub mod membership;
pub mod message;
pub mod mutations;
pub mod node;
pub mod precedence;
pub mod rules;
pub mod variants;
