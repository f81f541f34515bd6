//! `faultline break`: searches for a failing run and prints it as a script.

use std::io::{self, Write};
use std::path::Path;

use serde::Serialize;

use faultline_kit::catalogue;
use faultline_kit::{Lab, Setup};
use faultline_play::Script;
use faultline_play::analysis::search::{Counterexample, Plan, Progress, Search, Target};
use faultline_play::script::{self, lab_named, values};
use faultline_sim::{StepIndex, Time};

use super::{BreakArgs, ExitStatus, design_search, flaws, progress};

pub(super) fn search(args: &BreakArgs, out: &mut impl Write) -> io::Result<ExitStatus> {
    if args.flaws {
        return search_flaws(args, out);
    }

    let wants_adversary = args.what.is_some() || args.lasts.is_some() || args.lose_disks;
    let done = plan_from_args(args).and_then(|plan| match plan.setup.lab().designer {
        Some(designer) if !wants_adversary => {
            let mut search = (designer.search)(&plan.setup).map_err(|error| error.to_string())?;
            Ok(design_search::run_design_search(&plan.setup, search.as_mut(), args.json, out))
        }
        _ => {
            let promise =
                if !wants_adversary { Search::default_promise(&plan.setup) } else { None };
            let mut search = match promise {
                Some(promise) => Search::for_promise(plan.setup, promise, plan.runs)?,
                None => Search::new(plan)?,
            };

            progress::run_with_spinner(&mut search, |search| match search.progress() {
                Progress { runs, acts: Some(_), .. } => {
                    format!("{runs} runs: found a failure, looking for a milder one")
                }
                Progress { runs, events, .. } => format!("{runs} runs, {events} events"),
            });
            Ok(print_result(&search, promise.map(|promise| promise.challenge), args, out))
        }
    });

    done.unwrap_or_else(|error| {
        eprintln!("{error}");
        Ok(ExitStatus::InvalidInput)
    })
}

fn plan_from_args(args: &BreakArgs) -> Result<Plan, String> {
    let (mut setup, _) = load_changed_setup(&args.lab, args.variant.as_deref(), &args.set)?;
    setup.seed = args.seed.unwrap_or(setup.seed);
    let lab = setup.lab();
    let mut plan = Plan::new(setup);
    if let Some(what) = &args.what {
        plan.target = Target::read(what, lab)?;
    }

    if let Some(lasts) = &args.lasts {
        plan.lasts = values::span(lasts, "")?;
        if !plan.target.lasts() {
            return Err(format!(
                "--for requires `users` or a goal; `{}` counts as soon as it is violated",
                plan.target
            ));
        }
    }

    Ok(Plan { wipe: args.lose_disks, runs: args.seeds, ..plan })
}

/// Loads a setup, and applies `--variant` and `--set` to it. Also returns whether a script's actions are ignored.
pub(super) fn load_changed_setup(
    name: &str,
    variant: Option<&str>,
    settings: &[String],
) -> Result<(Setup, bool), String> {
    let Script { mut setup, lines, .. } = load_lab_or_script(name)?;
    let ignores_actions = lines.iter().any(|line| matches!(line.act, script::Action::Input(_)));
    if ignores_actions {
        eprintln!(
            "warning: the search uses only the setup, and ignores the script's actions; put settings into the first line"
        );
    }

    if let Some(variant) = variant {
        script::choose(&mut setup, "variant", variant)?;
    }
    for choice in settings {
        script::change_setup(&mut setup, choice)?;
    }
    Ok((setup, ignores_actions))
}

/// Returns a lab's default setup as a script, or the script in a file.
fn load_lab_or_script(name: &str) -> Result<Script, String> {
    let is_file = name == "-" || Path::new(name).is_file();
    match lab_named(name) {
        Ok(listing) if !is_file => {
            let lab = catalogue::find(listing.id).expect("every listed lab is loaded");
            Ok(Script { setup: Setup::new(lab, 1), lines: Vec::new(), digest: None })
        }
        Err(no_lab) if !is_file => Err(format!("{no_lab}; no file has that name either")),
        Ok(_) | Err(_) => super::load_script(name),
    }
}

#[derive(Serialize)]
struct JsonSearchResult<'a> {
    found: Option<CounterexampleEntry<'a>>,
    runs: u64,
    events: u64,
    /// The lab's guarantee that the search tried to break, or `null` if the search had a different target.
    promise: Option<&'a str>,
    remarks: Vec<String>,
}

#[derive(Serialize)]
struct CounterexampleEntry<'a> {
    script: String,
    why: &'a str,
    acts: usize,
    step: StepIndex,
    #[serde(rename = "time_us")]
    time: Time,
    #[serde(rename = "end_us")]
    end: Time,
    /// Whether the corrected variant survives the same actions, or `null` if that was not checked.
    corrected_survives: Option<bool>,
}

fn print_result(
    searcher: &Search,
    promise: Option<&str>,
    args: &BreakArgs,
    out: &mut impl Write,
) -> io::Result<ExitStatus> {
    let Progress { runs, events, .. } = searcher.progress();
    let found = searcher.found();
    if args.json {
        let entry = |found: &'_ Counterexample| CounterexampleEntry {
            script: found.to_string(),
            why: "",
            acts: found.acts.len(),
            step: found.step,
            time: found.time,
            end: found.end,
            corrected_survives: found.is_survived,
        };

        let found = found.map(|found| CounterexampleEntry { why: &found.why, ..entry(found) });
        serde_json::to_writer(
            &mut *out,
            &JsonSearchResult { found, runs, events, promise, remarks: searcher.remarks() },
        )?;
        writeln!(out)?;
    } else if let Some(found) = found {
        for line in
            promise.map(|promise| format!("{promise}.")).into_iter().chain(searcher.remarks())
        {
            writeln!(out, "# {line}")?;
        }
        write!(out, "{found}")?;
    } else {
        writeln!(out, "{}", searcher.nothing_found())?;
        searcher.remarks().iter().try_for_each(|remark| writeln!(out, "{remark}"))?;
    }

    Ok(if found.is_some() { ExitStatus::Failed } else { ExitStatus::Success })
}

fn search_flaws(args: &BreakArgs, out: &mut impl Write) -> io::Result<ExitStatus> {
    let labs: Vec<&'static Lab> =
        match (args.lab.as_str(), load_lab_or_script(&args.lab).map(|it| it.setup)) {
            ("all", _) => catalogue::labs(),
            (_, Ok(setup)) => vec![setup.lab()],
            (_, Err(error)) => {
                eprintln!("{error}");
                return Ok(ExitStatus::InvalidInput);
            }
        };
    flaws::search_known_flaws(&labs, args.variant.as_deref(), out)?;
    Ok(ExitStatus::Success)
}
