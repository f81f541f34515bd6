//! The lab's headlines.

pub mod headlines;
