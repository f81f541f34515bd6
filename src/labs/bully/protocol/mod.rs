//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod config;
pub mod faults;
pub mod fields;
pub mod leader_job;
pub mod member;
pub mod message;
pub mod mutations;
pub mod node;
pub mod practice;
pub mod printed;
pub mod quorum;
pub mod rules;
pub mod variants;
