//! `faultline compare`: runs several setups or labs and shows where they diverge.

use std::io::{self, Write};

use faultline_kit::catalogue;
use faultline_play::analysis::compare::pairs::{PAIRS, find_pair};
use faultline_play::analysis::compare::{ComparisonRequest, Figure, Runs, Sweep};
use faultline_play::script::lab_named;

use super::{CompareArgs, ExitStatus, read_text};

/// Number of steps simulated per call of `Runs::prepare`.
const STEPS_PER_SLICE: u64 = 100_000;

pub(super) fn compare(args: &CompareArgs, out: &mut impl Write) -> io::Result<ExitStatus> {
    let done = if args.table { compare_as_table(args, out) } else { compare_runs(args, out) };
    match done {
        Ok(written) => written.map(|()| ExitStatus::Success),
        Err(error) => {
            eprintln!("{error}");
            Ok(ExitStatus::InvalidInput)
        }
    }
}

/// Result of a subcommand. The outer error is invalid user input, and the inner error is a failure to write the output.
type CommandResult = Result<io::Result<()>, String>;

fn compare_runs(args: &CompareArgs, out: &mut impl Write) -> CommandResult {
    let what = lab_named(&args.what).map_or(args.what.as_str(), |lab| lab.id);
    let request = ComparisonRequest::read(what, &query_from_args(args)?, &catalogue::labs())?;
    if request.is_other {
        return Err(request.notices.join("\n"));
    }

    for notice in &request.notices {
        eprintln!("{notice}");
    }

    let mut comparison = Runs::open(&request)?;
    while !comparison.prepare(STEPS_PER_SLICE) {}
    Ok(print_comparison(&comparison, out))
}

fn query_from_args(args: &CompareArgs) -> Result<Vec<(String, String)>, String> {
    let mut query = Vec::new();
    let mut add = |name: &str, value: String| query.push((name.to_string(), value));
    if let Some(file) = &args.script {
        let text = read_text(file)?;
        if let Ok(script) = text.parse() {
            super::reject_errors(file, &faultline_play::script::condition_errors(&script))?;
        }
        add("script", text);
    }

    let named = [("scenario", &args.scenario), ("witness", &args.witness), ("story", &args.story)];
    for (name, value) in named {
        if let Some(value) = value {
            add(name, value.clone());
        }
    }

    if let Some(seed) = args.seed {
        add("seed", seed.to_string());
    }
    if !args.with.is_empty() {
        add("a", String::new());
    }

    for (words, side) in args.with.iter().zip(["b", "c", "d"]) {
        add(side, words.clone());
    }
    Ok(query)
}

fn print_comparison(comparison: &Runs, out: &mut impl Write) -> io::Result<()> {
    let sides = comparison.sides();
    for side in sides {
        writeln!(out, "{}: {}", side.name, side.session().setup())?;
    }
    writeln!(out)?;

    for side in &sides[1..] {
        if let Some(difference) = side.differs() {
            writeln!(out, "{}", difference.sentence(&sides[0].name, &side.name))?;
        }
    }

    if let Some(parting) = comparison.first_divergence() {
        let outcomes_text = sides.iter().zip(&parting.outcomes);
        let led = comparison.has_leaders();
        let outcomes_text: Vec<String> = outcomes_text
            .map(|(side, outcome)| format!("{}: {}", side.name, outcome.words(led)))
            .collect();

        writeln!(
            out,
            "The outcomes differ from {} on. {}.",
            parting.time,
            outcomes_text.join("; ")
        )?;
    }

    let names: Vec<&str> = sides.iter().map(|side| side.name.as_str()).collect();
    writeln!(out, "\nUp to {}:", comparison.clock())?;
    for figure in comparison.figures().iter().chain(&comparison.verdicts()) {
        print_metric(figure, &names, out)?;
    }
    Ok(())
}

fn print_metric(figure: &Figure, names: &[&str], out: &mut impl Write) -> io::Result<()> {
    let sign = if figure.differs { '≠' } else { ' ' };
    let cells = names.iter().zip(&figure.cells).map(|(name, cell)| match &cell.difference {
        Some(difference) => format!("{name}: {} ({difference})", cell.text),
        None => format!("{name}: {}", cell.text),
    });
    writeln!(out, "  {sign} {:<32} {}", figure.name, cells.collect::<Vec<_>>().join("   "))
}

fn compare_as_table(args: &CompareArgs, out: &mut impl Write) -> CommandResult {
    let pair = find_pair(&args.what).filter(|pair| !pair.table.is_empty()).ok_or_else(|| {
        let pairs: Vec<&str> =
            PAIRS.iter().filter(|pair| !pair.table.is_empty()).map(|pair| pair.id).collect();
        format!("`{}` has no table; tables exist for: {}", args.what, pairs.join(", "))
    })?;
    let mut sweep = Sweep::new(pair, &catalogue::labs())?;
    while sweep.run_next()? {}
    Ok(print_table(&sweep, pair.labs, pair.source, out))
}

fn print_table(
    sweep: &Sweep,
    labs: [&str; 2],
    source: &str,
    out: &mut impl Write,
) -> io::Result<()> {
    writeln!(out, "The quotations are from {source}; the rest is measured.")?;
    for row in sweep.table() {
        writeln!(out, "\n{}", row.name)?;
        for (lab, words) in labs.iter().zip(row.words) {
            writeln!(out, "  {lab:<6} “{words}”")?;
        }
        if row.measured.is_empty() {
            writeln!(out, "  Not measured: it is a matter of judgement.")?;
        }

        for measured in &row.measured {
            writeln!(out, "  {}", measured.what)?;
            for ((lab, figure), runs) in labs.iter().zip(&measured.figures).zip(&measured.runs) {
                writeln!(out, "    {lab:<6} {figure}   [{} runs]", runs.len())?;
            }
        }

        if !row.contradiction.is_empty() {
            writeln!(out, "  {}", row.contradiction)?;
        }
    }

    writeln!(out, "\n{} runs in total.", sweep.progress().1)
}
