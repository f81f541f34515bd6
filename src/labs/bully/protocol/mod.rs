//! The nodes and their messages. A node knows only its own state and what it receives.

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
