//! `faultline break` for a system that the user has designed: runs the lab's own fault search and prints the result as
//! a script.

use std::io::{self, Write};

use faultline_kit::Setup;
use faultline_kit::design::DesignSearch;
use faultline_play::analysis::search::DesignJob;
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
        writeln!(out, "{}", to_json(search))?;
    } else {
        let points = report.single_points_sentence();
        let (explanation, advice) = search
            .advice()
            .map(|it| (it.explanation, format!("Advice: {}.", it.label)))
            .unwrap_or_default();

        for line in [&report.description, &explanation, &advice, &points, &report.search_scope]
            .into_iter()
            .filter(|line| !line.is_empty())
        {
            writeln!(out, "# {line}")?;
        }
        write!(out, "{}", report.script.as_deref().unwrap_or_default())?;
    }

    Ok(match (report.is_broken, search.is_complete()) {
        (true, _) => ExitStatus::Failed,
        (false, true) => ExitStatus::Success,
        (false, false) => ExitStatus::Incomplete,
    })
}

fn to_json(search: &dyn DesignSearch) -> serde_json::Value {
    let report = search.report();
    json!({
        "found": report.script.as_ref().map(|script| json!({ "script": script, "why": report.description })),
        "verdict": report.verdict,
        "sentence": report.description,
        "single_points_of_failure": report.single_points_of_failure,
        "tried": report.search_scope,
        "advice": search.advice().map(|it| json!({ "explanation": it.explanation, "label": it.label, "design": it.design })),
        "complete": search.is_complete(),
        "runs": report.runs,
        "events": report.events,
    })
}
