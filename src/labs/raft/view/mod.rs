//! The lab's headlines, captions and panels.

pub mod captions;
pub mod headlines;
pub mod panels;
