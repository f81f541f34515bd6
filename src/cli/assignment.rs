//! `faultline run ASSIGNMENT --program FILE`: runs the same checks on a student's program as the web page does.

use std::io::{self, Write};

use serde::Serialize;

use faultline_course::lesson::{self, AssignmentChecks, Card, CheckReport, Failure, GoalReport};
use faultline_kit::catalogue;
use faultline_play::share::link::Link;
use faultline_sim::program::ProgramError;

use super::{ExitStatus, RunArgs, display_name, format_located_error, read_text};

/// Default URL of `faultline serve`. Links to failing runs use this URL unless `--site` gives another.
const LOCAL_SITE_URL: &str = "http://127.0.0.1:8080/";

/// The result for one goal in the `--json` output.
#[derive(Serialize)]
struct JsonGoal<'a> {
    goal: &'a str,
    failed_runs: u64,
    /// The seed of the first run that missed the goal.
    seed: Option<u64>,
    event: Option<&'a str>,
    error: Option<String>,
    link: Option<String>,
}

/// The last line of the `--json` output.
#[derive(Serialize)]
struct JsonSummary {
    runs: u64,
    passed: u64,
}

/// Checks the program in `file` against the assignment in a lesson's text.
pub(super) fn check_assignment(
    lesson: &str,
    file: &str,
    args: &RunArgs,
    out: &mut impl Write,
) -> io::Result<ExitStatus> {
    let (title, card) = match load_assignment(lesson, file, args) {
        Ok(found) => found,
        Err(why) => {
            eprintln!("{why}");
            return Ok(ExitStatus::InvalidInput);
        }
    };

    let mut checks = AssignmentChecks::new(&card).expect("the card is an assignment");
    while checks.advance() {}
    let report = &checks.report;
    let site = args.site.as_deref().unwrap_or(LOCAL_SITE_URL);
    if args.json {
        print_json(report, site, out)?;
    } else {
        for warning in faultline_play::program::warnings(&card.script.setup) {
            eprintln!(
                "{}:{}: warning: {}",
                display_name(file),
                warning.line().unwrap_or(1),
                warning.message
            );
        }

        print_report(&title, report, file, site, out)?;
        if let skipped @ 1.. = checks.skipped_runs() {
            writeln!(out, "\nThe program keeps exceeding a limit. Runs skipped: {skipped}.")?;
        }
    }

    Ok(if report.has_passed() { ExitStatus::Success } else { ExitStatus::Failed })
}

/// Returns the lesson's title and its first assignment, with the program from `file` inserted.
fn load_assignment(text: &str, file: &str, args: &RunArgs) -> Result<(String, Card), String> {
    let changes_run = args.seeds.is_some() || args.variant.is_some() || !args.set.is_empty();
    if changes_run || args.export.is_some() || args.changes {
        return Err(
            "an assignment defines its own runs: use only --seed, --json and --site with it".into(),
        );
    }

    let mut lesson = lesson::read(text, &catalogue::labs())
        .map_err(|error| format_located_error(&args.script, &error))?;
    if let Some(seed) = args.seed {
        lesson = lesson.with_seed(seed);
    }

    let card = lesson.cards.iter().find(|card| AssignmentChecks::new(card).is_some());
    let card = card
        .ok_or_else(|| format!("{} has no programming assignment", display_name(&args.script)))?;
    let card = card
        .with_program(&read_text(file)?)
        .map_err(|why| format!("{}: {why}", display_name(file)))?;
    Ok((lesson.title, card))
}

fn print_report(
    title: &str,
    report: &CheckReport,
    file: &str,
    site: &str,
    out: &mut impl Write,
) -> io::Result<()> {
    writeln!(out, "{title}")?;
    for GoalReport { text, failed_runs: failures, first_failure: failure } in &report.goals {
        let Some(failure) = failure else {
            writeln!(out, "  pass  {text}")?;
            continue;
        };
        if !failure.is_judged() {
            writeln!(
                out,
                "  skip  {text}\n        Not judged: these runs fail for another reason."
            )?;
            continue;
        }

        let seed = failure.script.setup.seed;
        let event = deciding_event(failure).unwrap_or_default();
        writeln!(out, "  FAIL  {text}")?;
        writeln!(
            out,
            "        {failures} of {} runs, for example with seed {seed}, at {event}",
            report.total_runs
        )?;
    }

    writeln!(out, "{} of {} runs pass.", report.passed_runs, report.total_runs)?;
    let Some(failure) = report.main_failure() else { return Ok(()) };

    if let Some(error) = &failure.error {
        print_traceback(error, file, out)?;
    }

    let hint =
        if site == LOCAL_SITE_URL { " (start `faultline serve` first, or use --site)" } else { "" };
    writeln!(
        out,
        "\nWatch the run with seed {}{hint}:\n{}",
        failure.script.setup.seed,
        failure_url(failure, site)
    )
}

/// Prints an error as Python does, so that editors can jump to the lines in the traceback.
fn print_traceback(error: &ProgramError, file: &str, out: &mut impl Write) -> io::Result<()> {
    writeln!(out, "\nTraceback (most recent call last):")?;
    for frame in &error.frames {
        let function = frame.function.as_ref().map_or(String::new(), |name| format!(", in {name}"));
        writeln!(out, "  File \"{}\", line {}{function}", display_name(file), frame.line)?;
    }
    writeln!(out, "{}", error.message)
}

fn print_json(report: &CheckReport, site: &str, out: &mut impl Write) -> io::Result<()> {
    for goal in &report.goals {
        let failure = goal.first_failure.as_ref();
        let goal = JsonGoal {
            goal: &goal.text,
            failed_runs: goal.failed_runs,
            seed: failure.map(|it| it.script.setup.seed),
            event: failure.and_then(deciding_event),
            error: failure.and_then(|it| Some(it.error.as_ref()?.to_string())),
            link: failure.map(|it| failure_url(it, site)),
        };

        writeln!(out, "{}", serde_json::to_string(&goal)?)?;
    }

    let end = JsonSummary { runs: report.total_runs, passed: report.passed_runs };
    writeln!(out, "{{\"end\":{}}}", serde_json::to_string(&end)?)
}

fn deciding_event(failure: &Failure) -> Option<&str> {
    failure.missed.event.as_ref().map(|(_, event)| event.as_str())
}

/// Returns the URL that opens a failing run at the event at which the goal was missed.
fn failure_url(failure: &Failure, site: &str) -> String {
    let at = failure.missed.event.as_ref().map(|(step, _)| step + 1);
    format!("{}#{}", site.trim_end_matches('#'), Link::of_script(&failure.script, at).short_hash())
}
