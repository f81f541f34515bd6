//! What the page shows about a run.

pub mod headlines;
