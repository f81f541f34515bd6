//! The nodes and their messages. A node knows only its own state and what it receives.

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
