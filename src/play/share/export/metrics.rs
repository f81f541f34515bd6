//! Exports a run's metrics as CSV, with one row per sample and one column per metric.

use crate::Session;
use faultline_sim::Metric;

use super::csv_record;

/// Maximum number of samples, spaced evenly over the run's steps.
const ROWS_MAX: u64 = 1_000;

/// Returns the metrics as CSV (RFC 4180) with a header row. A row that equals the previous row is omitted, unless it is
/// the last row. The session's position is restored afterwards.
pub fn metrics(session: &mut Session) -> String {
    let here = (session.position(), session.clock());
    let end = session.end().0;
    let stride = end.div_ceil(ROWS_MAX).max(1);
    let mut table = header_row(&session.scene().metrics);

    let mut last = String::new();
    for position in (0..end).step_by(stride as usize).chain([end]) {
        session.seek_step(position);
        let scene = session.scene();
        let values: Vec<String> =
            scene.metrics.iter().map(|metric| metric.value.to_string()).collect();
        let values = values.join(",");
        if values != last || position == end {
            table.push_str(&format!("{position},{},{values}\r\n", scene.time.0));
            last = values;
        }
    }

    session.back_to(here);
    table
}

fn header_row(metrics: &[Metric]) -> String {
    let mut head = vec!["step".to_string(), "time_us".to_string()];
    for metric in metrics {
        let name = match metric.unit {
            "" => metric.name.to_string(),
            // Use ASCII, because some spreadsheets assume a legacy encoding.
            "µs" => format!("{} (us)", metric.name),
            unit => format!("{} ({unit})", metric.name),
        };
        head.push(name);
    }
    csv_record(head)
}
