//! Turns the result of a search into a description and a script that reproduces it.

use faultline_kit::design::{DesignSearch, SearchReport};

use super::faults::{CandidateFault, FaultKind};
use super::trial::{STAYS_DOWN_AFTER_SECONDS, TrialResult, start_of_second};
use super::{BASELINE_SECONDS, FAULT_START_SECOND, Search, Verdict};

/// Formats a share as a percentage, rounded down so that a missed goal never looks met.
fn format_percent(share: f64) -> String {
    let permille = (share * 1_000.0 + 1e-6) as u64;
    if permille > 900 && !permille.is_multiple_of(10) {
        format!("{}.{}%", permille / 10, permille % 10)
    } else {
        format!("{}%", permille / 10)
    }
}

/// Returns the report of a search, which may still be in progress.
pub fn build_report(search: &Search) -> SearchReport {
    let (verdict, goal) = (search.verdict(), search.design.goals[0]);
    let mut report = SearchReport {
        verdict: verdict.id(),
        is_broken: verdict <= Verdict::Spreads,
        title: "No fault that was tried breaks it".into(),
        description: "It met its goal under every fault that was tried, except complete failures of parts that every request needs.".into(),
        advice: "",
        search_scope: describe_tried_faults(search),
        single_points_of_failure: search.design.single_points_of_failure(),
        script: None,
        runs: search.runs(),
        events: search.events_processed,
    };
    if let (Verdict::MissesWithoutFault, Some(share)) = (verdict, search.baseline_share) {
        report.title = "Misses its goal without a fault".into();
        report.description = format!(
            "It misses its goal without a fault: {} of the requests are served in time, and the goal is {goal}.",
            format_percent(share)
        );
        report.advice = "Look for a part whose threads are all busy, or for a call whose slowest answers exceed the goal.";
        report.script = Some(format!("{}\n{BASELINE_SECONDS}s stop\n", search.setup));
    } else if let Some((_, timed_fault)) = search.best_finding {
        let (candidate, measured) =
            (search.candidates[timed_fault.candidate_index], search.results[&(timed_fault, 0)]);
        let fault = candidate.describe(timed_fault.seconds);
        let (lost, recovery) = (
            format_percent(measured.lost_share),
            measured.recovery_seconds.unwrap_or(STAYS_DOWN_AFTER_SECONDS),
        );
        (report.title, report.description, report.advice) = match verdict {
            Verdict::StaysDown => (
                "Stays down".into(),
                format!(
                    "It stays down: {fault}, and the system is still down {STAYS_DOWN_AFTER_SECONDS} s later."
                ),
                recovery_advice(search, candidate),
            ),
            Verdict::SlowToRecover => (
                "Slow to recover".into(),
                format!(
                    "It is slow to recover: {fault}, and the system needs {recovery} s or more to recover."
                ),
                recovery_advice(search, candidate),
            ),
            Verdict::Spreads => (
                "Spreads".into(),
                format!(
                    "The fault spreads: {fault}, and {lost} of the requests are lost, although the fault directly affects only {}.",
                    format_percent(candidate.direct_loss)
                ),
                "Contain the fault: shorten the timeout of the call, limit its calls in flight, or leave more spare capacity.",
            ),
            _ => (
                "Recovers from everything tried".into(),
                format!(
                    "It recovered from everything tried. It misses the goal for a moment when {fault}."
                ),
                "To find its limit, raise the load or give a call retries, and search again.",
            ),
        };
        report.script = Some(replay_script(search, candidate, timed_fault.seconds, measured));
    } else if !search.is_complete {
        (report.verdict, report.title) = ("incomplete", "Nothing found so far".into());
        report.description = "The search stopped before it had a result.".into();
    }
    add_dropped_jobs(search, &mut report);
    report
}

/// Adds the trial that dropped the most jobs to the report. Goals do not count dropped jobs unless the queue has a goal
/// of its own, so the verdict stays as it is.
fn add_dropped_jobs(search: &Search, report: &mut SearchReport) {
    let trials = search.results.iter().filter(|((_, seed), it)| *seed == 0 && it.dropped_jobs > 0);
    let Some((&(timed_fault, _), &measured)) = trials.max_by_key(|(_, it)| it.dropped_jobs) else {
        return;
    };
    let candidate = search.candidates[timed_fault.candidate_index];
    let fault = candidate.describe(timed_fault.seconds);
    report.description += &match measured.dropped_jobs {
        1 => format!(" There is lasting damage when {fault}: 1 job is dropped."),
        count => format!(" There is lasting damage when {fault}: {count} jobs are dropped."),
    };
    if search.is_complete && search.verdict() == Verdict::Withstands {
        report.title = "Meets its goal, but drops jobs".into();
        report.advice = "Give the queue a goal of its own, or allow more deliveries of each job.";
        report.script = Some(replay_script(search, candidate, timed_fault.seconds, measured));
    }
}

fn recovery_advice(search: &Search, candidate: CandidateFault) -> &'static str {
    if search.design.parts[search.design.goals[0].part].kind
        == crate::language::DesignPartKind::Queue
    {
        "Only spare capacity drains a backlog. Add workers, or serve the newest jobs first."
    } else if candidate.kind == FaultKind::Flush {
        "The misses overload the part behind the cache. Limit the calls in flight from the cache, so that some answers arrive in time."
    } else {
        "Something keeps the load high after the fault. Shorten a queue, drop requests that wait too long, or give retries a budget."
    }
}

fn describe_tried_faults(search: &Search) -> String {
    let screened = search
        .results
        .keys()
        .map(|(timed_fault, _)| timed_fault.candidate_index)
        .max()
        .map_or(0, |last| last + 1);
    if screened == 0 {
        return "No fault was tried.".into();
    }
    type Test = fn(FaultKind) -> bool;
    let kinds: [(&str, Test); 6] = [
        ("servers 50 to 3,200 ms slower", |fault_kind| matches!(fault_kind, FaultKind::Slow(_))),
        ("25 to 100% of requests failing", |fault_kind| {
            matches!(fault_kind, FaultKind::Failing(_))
        }),
        ("crashes", |fault_kind| fault_kind == FaultKind::Crash),
        ("a replica that refuses requests", |fault_kind| fault_kind == FaultKind::Refusing),
        ("surges up to 400%", |fault_kind| matches!(fault_kind, FaultKind::Surge(_))),
        ("cache flushes", |fault_kind| fault_kind == FaultKind::Flush),
    ];
    let is_tried = |(_, is_it): &(&str, fn(FaultKind) -> bool)| {
        search.candidates[..screened].iter().any(|candidate| is_it(candidate.kind))
    };
    let kinds: Vec<&str> = kinds.into_iter().filter(is_tried).map(|(words, _)| words).collect();
    let limit = if search.is_complete {
        ""
    } else {
        " The search stopped early, so a milder or a worse fault may exist."
    };
    format!(
        "Tried {screened} faults of up to 8 s, one at a time, in {} runs: {}.{limit} This is not a proof: pairs of faults and other severities were not tried.",
        search.runs(),
        faultline_kit::words::format_list(&kinds),
    )
}

fn replay_script(
    search: &Search,
    candidate: CandidateFault,
    seconds: u64,
    measured: TrialResult,
) -> String {
    let mut lines = vec![(FAULT_START_SECOND, candidate.start_input().to_string())];
    lines.extend(
        candidate.end_input().map(|action| (FAULT_START_SECOND + seconds, action.to_string())),
    );
    let end = lines[lines.len() - 1].0;
    let judged = search.design.goals[0].time_limit.us().div_ceil(1_000_000);
    let stop = end
        + measured.recovery_seconds.map_or(STAYS_DOWN_AFTER_SECONDS, |seconds| seconds + 12)
        + judged;
    lines.extend(
        measured
            .missed_at
            .filter(|second| *second <= stop)
            .map(|second| (second, "expect not goal-met".into())),
    );
    lines.push((stop, "stop".into()));
    lines.sort_by_key(|(second, _)| *second);
    lines.into_iter().fold(format!("{}\n", search.setup), |script, (second, action)| {
        format!("{script}{} {action}\n", start_of_second(second).to_script())
    })
}
