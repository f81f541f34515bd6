//! `faultline break` for a system that the user has designed: runs the lab's own fault search and prints the result as
//! a script.

use std::io::{self, Write};

use faultline_kit::Setup;
use faultline_kit::design::{DesignSearch, SearchReport};
use faultline_play::search::DesignJob;
use serde_json::json;

use super::{ExitStatus, progress};

/// Runs a search to its end and prints the result. The command also succeeds if the design recovers from every fault
/// that the search tries.
pub(super) fn run_design_search(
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
        let points = if report.single_points_of_failure.is_empty() {
            "none".into()
        } else {
            report.single_points_of_failure.join(", ")
        };
        let points = format!("Single points of failure: {points}.");
        for line in [&report.description, report.advice, &points, &report.search_scope]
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
        "found": report.script.as_ref().map(|script| json!({ "script": script, "why": report.description })),
        "verdict": report.verdict,
        "sentence": report.description,
        "single_points_of_failure": report.single_points_of_failure,
        "tried": report.search_scope,
        "runs": report.runs,
        "events": report.events,
    })
}
