//! Results that need several runs, or a replay: comparisons, batches of seeds, searches, causes and traces.

pub mod batch;
pub mod causes;
pub mod compare;
pub mod measure;
pub mod orders;
pub mod search;
pub mod tracing;
