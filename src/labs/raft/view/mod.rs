//! What the page shows about a run.

pub mod captions;
pub mod headlines;
pub mod panels;
