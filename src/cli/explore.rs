//! `faultline explore`: tries every order of events in a small setup.

use std::io::{self, Write};

use clap::Args;
use indicatif::ProgressBar;
use serde_json::json;

use faultline_kit::Setup;
use faultline_play::analysis::orders::{self, Conclusion, OrderSearch, Report};
use faultline_sim::orders::Bounds;

use super::ExitStatus;
use super::search::load_changed_setup;

const HELP: &str = "\
  faultline explore paxos --variant last-report > failure.txt
  faultline explore paxos --set acceptors=4 --set promise_quorum=3 --set accept_quorum=2
  faultline explore commit --transfers 2 --crashes 1

Prints the failing run with the fewest deliveries as a script, or else the number of states and the bounds within \
which nothing fails.

With --json, the object is {setup, bounds: {rounds, crashes}, verdict, states, found, remarks}; verdict is `safe`, \
`broken` or `incomplete`; found is null, or {script, deliveries, steps, harm}.

Exit status: 0 no order fails within the bounds; 1 a failure was found; 2 invalid arguments; 3 the search reached \
its memory limit, and found no failure.";

#[derive(Args)]
#[command(after_help = HELP)]
pub(super) struct ExploreArgs {
    /// `paxos`, `commit`, or a script whose first line gives the setup; `-` reads standard input
    #[arg(value_name = "LAB|SCRIPT")]
    lab: String,
    /// Explore another variant of the lab
    #[arg(long, value_name = "NAME")]
    variant: Option<String>,
    /// Set a parameter; may be repeated
    #[arg(long, value_name = "NAME=VALUE")]
    set: Vec<String>,
    /// Maximum number of rounds or transfers in a run; the default depends on the lab
    #[arg(long, visible_alias = "transfers", value_name = "NUMBER")]
    rounds: Option<u8>,
    /// Maximum number of crashes with a restart in a run; the default depends on the lab
    #[arg(long, value_name = "NUMBER")]
    crashes: Option<u8>,
    /// Print the result as one JSON object
    #[arg(long)]
    json: bool,
}

pub(super) fn explore(args: &ExploreArgs, out: &mut impl Write) -> io::Result<ExitStatus> {
    let (setup, bounds, report) = match search(args) {
        Ok(result) => result,
        Err(error) => {
            eprintln!("{error}");
            return Ok(ExitStatus::InvalidInput);
        }
    };

    let (status, verdict, found) = match &report.conclusion {
        Conclusion::Broken(run) => (ExitStatus::Failed, "broken", Some(run)),
        Conclusion::Safe => (ExitStatus::Success, "safe", None),
        _ => (ExitStatus::Incomplete, "incomplete", None),
    };

    let sentences = [&[report.summary()], &report.remarks[..]].concat();
    if args.json {
        let found = found.map(|run| {
            json!({
                "script": run.script.to_string(),
                "deliveries": report.deliveries,
                "steps": run.steps,
                "harm": run.harm,
            })
        });

        let result = json!({
            "setup": setup.to_string(),
            "bounds": bounds,
            "verdict": verdict,
            "states": report.states,
            "found": found,
            "remarks": report.remarks,
        });

        writeln!(out, "{result}")?;
    } else if let Some(run) = found {
        write!(out, "# {}\n{}", sentences.join("\n# "), run.script)?;
    } else {
        writeln!(out, "{}", sentences.join("\n"))?;
    }
    Ok(status)
}

fn search(args: &ExploreArgs) -> Result<(Setup, Bounds, Report), String> {
    let (setup, ignores_actions) =
        load_changed_setup(&args.lab, args.variant.as_deref(), &args.set)?;
    let default = orders::scope(&setup)?.default;
    let bounds =
        Bounds::new(args.rounds.unwrap_or(default.rounds), args.crashes.unwrap_or(default.crashes));
    let mut search = OrderSearch::new(&setup, bounds)?;

    let spinner = ProgressBar::new_spinner();
    loop {
        if let Some(report) = search.advance() {
            spinner.finish_and_clear();
            let report = report?;
            if ignores_actions && matches!(report.conclusion, Conclusion::Safe) {
                return Err("there is no verdict for a script with actions; remove them to explore its setup".into());
            }
            return Ok((setup, bounds, report));
        }
        spinner.set_message(search.progress());
    }
}
