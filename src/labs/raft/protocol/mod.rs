//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod client;
pub mod config;
pub mod election;
pub mod fields;
pub mod kv;
pub mod labels;
pub mod leader_job;
pub mod lease;
pub mod log;
pub mod membership;
pub mod membership_change;
pub mod message;
pub mod mutations;
pub mod node;
pub mod practice;
pub mod prevote;
pub mod printed;
pub mod reads;
pub mod replication;
pub mod rules;
pub mod service;
pub mod snapshot;
pub mod text;
pub mod transfer;
pub mod user_command;
pub mod variants;
