//! `faultline break` for a design: runs the lab's own search and prints its finding as a script.

use std::io::{self, Write};

use faultline_kit::Setup;
use faultline_kit::design::{DesignSearch, SearchReport};
use faultline_play::search::DesignJob;
use serde_json::json;

use super::{ExitStatus, progress};

/// Runs a search to its end and prints the result. A design that recovers from everything counts as a success.
pub(super) fn run(
    setup: &Setup,
    search: &mut dyn DesignSearch,
    as_json: bool,
    out: &mut impl Write,
) -> io::Result<ExitStatus> {
    progress::run_with_spinner(&mut DesignJob { setup, search }, |job| {
        format!("{} runs", job.search.runs())
    });
    let report = search.report();
    if as_json {
        writeln!(out, "{}", to_json(&report))?;
    } else {
        let points = if report.single_points.is_empty() {
            "none".into()
        } else {
            report.single_points.join(", ")
        };
        let points = format!("Single points of failure: {points}.");
        for line in [&report.sentence, report.advice, &points, &report.tried]
            .into_iter()
            .filter(|line| !line.is_empty())
        {
            writeln!(out, "# {line}")?;
        }
        write!(out, "{}", report.script.as_deref().unwrap_or_default())?;
    }
    Ok(if report.is_broken { ExitStatus::Failed } else { ExitStatus::Success })
}

fn to_json(report: &SearchReport) -> serde_json::Value {
    json!({
        "found": report.script.as_ref().map(|script| json!({ "script": script, "why": report.sentence })),
        "verdict": report.verdict,
        "sentence": report.sentence,
        "single_points_of_failure": report.single_points,
        "tried": report.tried,
        "runs": report.runs,
        "events": report.events,
    })
}
