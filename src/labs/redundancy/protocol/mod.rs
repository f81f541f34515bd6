//! The nodes and their messages. Nothing here knows how a run is checked or drawn.

pub mod balancer;
pub mod config;
pub mod message;
pub mod node;
pub mod pair_member;
pub mod rules;
pub mod storage;
pub mod users;
pub mod variants;
pub mod worker;
