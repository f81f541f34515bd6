//! The lab's headlines, captions, logs and panels.

pub mod captions;
pub mod headlines;
pub mod logs;
pub mod panels;
pub mod verbs;
