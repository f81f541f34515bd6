//! Charts and traces of a run, built from the [span events](faultline_sim::tracing) that its lab reports.
//!
//! A [`Recorder`] replays a run, and keeps the metrics of each second and a sample of the traces. A [`Waterfall`] lays
//! out one trace for display. A [`TraceLog`] keeps all traces, and [`write_otlp`] exports them.

mod log;
mod metrics;
mod otlp;
mod recorder;
mod sample;
#[cfg(test)]
mod tests;
mod waterfall;

pub use log::{Trace, TraceLog, TraceSpan};
pub use metrics::SecondMetrics;
pub use otlp::{write_otlp, write_otlp_lines};
pub use recorder::{Part, Recorder};
pub use waterfall::{RequestResult, Waterfall, WaterfallRow, format_duration};
