//! `faultline causes`: "What caused this?" for the end of a script.

use std::io::{self, Write};
use std::rc::Rc;

use clap::Args;
use serde::Serialize;

use faultline_kit::words::format_list;
use faultline_play::analysis::causes::{CauseAnswer, CauseQuestion, Experiment, Row, Verdict};
use faultline_play::jobs::RunningTask;
use faultline_play::{Limits, ProblemKind, STEPS_MAX, Session, run_script};

use super::{ExitStatus, display_name, format_located_error, load_script};

#[derive(Args)]
pub(super) struct CausesArgs {
    /// A script file, `-` for standard input, or a scenario as LAB/SCENARIO
    script: String,
    /// Print the answers as JSON, with a script for each replay
    #[arg(long)]
    json: bool,
}

#[derive(Default, Serialize)]
struct Report {
    #[serde(flatten)]
    verdict: Verdict,
    text: String,
    period_us: Option<(faultline_sim::Time, faultline_sim::Time)>,
    faults: Vec<ReportedFault>,
    rows: Vec<Row>,
}

#[derive(Serialize)]
struct ReportedFault {
    number: Option<usize>,
    text: String,
    varied: bool,
}

pub(super) fn causes(args: &CausesArgs, out: &mut impl Write) -> io::Result<ExitStatus> {
    let reports = play(&args.script).and_then(|it| {
        Ok((report(&it, CauseQuestion::Failure)?, report(&it, CauseQuestion::Damage)?))
    });
    match reports {
        Ok((failure, damage)) if args.json => {
            writeln!(out, "{}", serde_json::json!({ "failure": failure, "damage": damage }))?
        }
        Ok((failure, damage)) => {
            print("Failure", CauseQuestion::Failure, &failure, out)?;
            print("\nDamage", CauseQuestion::Damage, &damage, out)?;
        }
        Err(message) => {
            eprintln!("{message}");
            return Ok(ExitStatus::InvalidInput);
        }
    }
    Ok(ExitStatus::Success)
}

/// Returns a session at the point where `faultline run` ends, provided that every action was applied.
fn play(file: &str) -> Result<Session, String> {
    let script = load_script(file)?;
    let located = |error| format_located_error(file, &error);
    let end =
        run_script(&script, Limits { steps: STEPS_MAX, ..Limits::default() }).map_err(located)?;
    let skips = |kind| {
        matches!(kind, ProblemKind::Refused | ProblemKind::NeverReached | ProblemKind::Limit)
    };

    if let Some(problem) = end.problems.iter().find(|it| skips(it.kind)) {
        return Err(format!("{}: {}", display_name(file), super::run::format_problem(problem)));
    }

    let mut session = Session::play_script(&script).map_err(located)?;
    session.seek_time_fully(end.time)?;
    session.back_to((end.steps, end.time));
    Ok(session)
}

fn report(session: &Session, question: CauseQuestion) -> Result<Report, String> {
    let experiment = match Experiment::new(session, question) {
        Ok(experiment) => Rc::new(experiment),
        Err(text) => return Ok(Report { text, ..Report::default() }),
    };
    let CauseAnswer { verdict, rows, .. } =
        RunningTask::new(experiment.clone().run(|_| {})).finish()?;

    let faults = experiment.fixed.iter().chain(&experiment.varied).map(|it| ReportedFault {
        number: it.number,
        text: experiment.describe(it),
        varied: experiment.varied.contains(it),
    });

    Ok(Report {
        text: verdict.sentence(question),
        verdict,
        period_us: Some(experiment.period),
        faults: faults.collect(),
        rows,
    })
}

fn print(
    title: &str,
    question: CauseQuestion,
    report: &Report,
    out: &mut impl Write,
) -> io::Result<()> {
    writeln!(out, "{title}: {}", report.text)?;
    for ReportedFault { number, text, .. } in &report.faults {
        writeln!(out, "  {}: {text}", number.map_or("Setup".into(), |it| format!("Fault {it}")))?;
    }

    let Some((from, to)) = report.period_us else { return Ok(()) };
    let heading =
        if from == to { format!("At {to}") } else { format!("Failed from {from} to {to}") };
    writeln!(out, "\n  {:<18} {heading}", "Replay with")?;
    report.rows.iter().try_for_each(|row| {
        let faults = if row.faults.is_empty() { "none".into() } else { format_list(&row.faults) };
        writeln!(out, "  {faults:<18} {}", row.harm.describe(question))
    })
}
