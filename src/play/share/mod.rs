//! Runs as links, frames and files.

pub mod embed;
pub mod export;
pub mod import;
pub mod link;
