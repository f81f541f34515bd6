//! `faultline run --seeds`: runs one script with many seeds and prints the distribution of the results.

use std::collections::BTreeMap;
use std::io::{self, Write};

use serde::Serialize;

use faultline_kit::Setup;
use faultline_play::analysis::batch::{
    Batch, Buckets, Curves, Distribution, RunResult, Sweep, setup_difference,
};
use faultline_play::analysis::measure::{Measure, Window};
use faultline_play::{Limits, Script, script};

use super::{ExitStatus, RunArgs, format_located_error, progress};

/// Maximum number of lines in a histogram.
const HISTOGRAM_ROWS_MAX: usize = 24;

/// Length of a histogram's longest bar, in characters.
const BAR_LENGTH_MAX: usize = 40;

pub(super) fn run_with_seeds(
    script: Script,
    seeds: u64,
    args: &RunArgs,
    out: &mut impl Write,
) -> io::Result<ExitStatus> {
    match build_batch(script, seeds, args) {
        Ok(mut batch) => run_batch(&mut batch, args, out),
        Err(error) => {
            eprintln!("{error}");
            Ok(ExitStatus::InvalidInput)
        }
    }
}

fn build_batch(script: Script, seeds: u64, args: &RunArgs) -> Result<Batch, String> {
    let lab = script.setup.lab();
    let mut measures = Vec::new();
    for text in &args.measure {
        measures.push(Measure::read(text, lab)?);
    }

    if measures.is_empty() {
        measures = Measure::offered(&script)?;
    }

    // Put the `--against` measure last, where `run_batch` expects it.
    if let Some(text) = &args.against {
        let against = Measure::read(text, lab)?;
        measures.retain(|measure| *measure != against);
        if measures.is_empty() {
            return Err(format!(
                "`{against}` cannot be measured against itself; name another --measure"
            ));
        }
        measures.push(against);
    }

    let mut others = Vec::new();
    for text in &args.versus {
        let mut setup = script.setup.clone();
        script::change_setup(&mut setup, text)?;
        others.push(setup);
    }

    let limits = Limits { steps: args.max_steps, ..Limits::default() };
    let batch = match &args.across {
        None => Batch::new(script, others, measures, seeds, limits),
        Some(text) => {
            let sweep = Sweep::read(text, lab)?;
            Batch::swept(script, others, sweep, measures, seeds, limits)
        }
    };

    batch.map_err(|error| format_located_error(&args.script, &error))
}

fn run_batch(batch: &mut Batch, args: &RunArgs, out: &mut impl Write) -> io::Result<ExitStatus> {
    let bar = progress::new_progress_bar(batch.total_runs(), "runs");
    let mut printed = 0;
    progress::run_and_print_results(batch, &bar, |batch| {
        let new = &batch.played()[std::mem::replace(&mut printed, batch.played().len())..];
        bar.set_position(printed as u64);
        if args.json {
            bar.suspend(|| new.iter().try_for_each(|played| write_json_line(out, "run", played)))
        } else {
            Ok(())
        }
    })?;

    match (args.json, &args.measure[..]) {
        (true, _) => write_json_line(out, "end", &JsonSummary::from_batch(batch))?,
        (false, _) if batch.sweep().is_some() => {
            print_curves(batch, args.against.as_ref().map(|_| batch.measures().len() - 1), out)?;
        }
        (false, []) => print_summary(batch, out)?,
        (false, _) => {
            (0..batch.measures().len())
                .try_for_each(|measure| print_histogram(batch, measure, out))?;
        }
    }

    let failed = |played: &RunResult| !played.violations.is_empty() || !played.problems.is_empty();
    let failed = batch.played().iter().any(failed);
    if !args.json {
        print_failures(batch, out)?;
    }
    Ok(if failed { ExitStatus::Failed } else { ExitStatus::Success })
}

fn write_json_line(out: &mut impl Write, name: &str, value: &impl Serialize) -> io::Result<()> {
    serde_json::to_writer(&mut *out, &BTreeMap::from([(name, value)]))?;
    writeln!(out)
}

/// The last line of the JSON output.
#[derive(Serialize)]
struct JsonSummary {
    setups: Vec<String>,
    measures: Vec<MeasureEntry>,
    /// The distribution of the results, indexed by measure and then by setup.
    spreads: Vec<Vec<DistributionEntry>>,
}

#[derive(Serialize)]
struct MeasureEntry {
    name: String,
    unit: &'static str,
}

#[derive(Serialize)]
struct DistributionEntry {
    runs: usize,
    never: usize,
    least: Option<u64>,
    p50: Option<u64>,
    p90: Option<u64>,
    p99: Option<u64>,
    most: Option<u64>,
    buckets: Buckets,
    counts: Vec<usize>,
    beyond: usize,
}

impl JsonSummary {
    fn from_batch(batch: &Batch) -> JsonSummary {
        let mut end = JsonSummary { setups: Vec::new(), measures: Vec::new(), spreads: Vec::new() };
        end.setups.extend(batch.setups().iter().map(Setup::to_string));
        for (index, measure) in batch.measures().iter().enumerate() {
            let name = measure.to_string();
            let unit = measure.unit();
            end.measures.push(MeasureEntry { name, unit });
            end.spreads.push(
                distributions(batch, index)
                    .iter()
                    .map(DistributionEntry::from_distribution)
                    .collect(),
            );
        }
        end
    }
}

impl DistributionEntry {
    fn from_distribution(spread: &Distribution) -> DistributionEntry {
        let buckets = Buckets::fitting(spread, HISTOGRAM_ROWS_MAX);
        let (counts, beyond) = spread.counts(buckets);
        DistributionEntry {
            runs: spread.runs(),
            never: spread.runs_without_value(),
            least: spread.values().first().copied(),
            p50: spread.quantile(50),
            p90: spread.quantile(90),
            p99: spread.quantile(99),
            most: spread.values().last().copied(),
            buckets,
            counts,
            beyond,
        }
    }
}

fn distributions(batch: &Batch, measure: usize) -> Vec<Distribution> {
    (0..batch.setups().len()).map(|setup| batch.distribution(setup, measure)).collect()
}

/// Prints one line per measure and setup. If there are several setups, a numbered list of them comes first.
fn print_summary(batch: &Batch, out: &mut impl Write) -> io::Result<()> {
    let setups = batch.setups();
    let several = setups.len() > 1;
    for (index, setup) in setups.iter().enumerate().filter(|_| several) {
        let words = if index == 0 {
            format_without_seed(setup)
        } else {
            setup_difference(setup, &setups[0])
        };
        writeln!(out, "setup {}: {words}", index + 1)?;
    }

    let row = |out: &mut dyn Write, name: &str, setup: &str, cells: [String; 6]| {
        write!(out, "{name:<28}")?;
        if several {
            write!(out, " {setup:>6}")?;
        }
        let [runs, never, least, median, most_runs, most] = cells;
        writeln!(out, " {runs:>6} {never:>6} {least:>12} {median:>12} {most_runs:>12} {most:>12}")
    };

    let heads = ["runs", "never", "least", "median", "90 %", "most"].map(str::to_string);
    row(out, "measure", "setup", heads)?;
    for (index, measure) in batch.measures().iter().enumerate() {
        let spreads = distributions(batch, index);
        // Skip a duration that never occurred, or that was zero in every run.
        let is_informative = |spread: &Distribution| spread.values().iter().any(|value| *value > 0);
        if matches!(measure.window, Window::Between(..)) && !spreads.iter().any(is_informative) {
            continue;
        }

        for (number, spread) in spreads.iter().enumerate() {
            let words = |value: Option<u64>| match value {
                Some(value) => measure.words(value),
                None => "never".to_string(),
            };
            let cells = [
                spread.runs().to_string(),
                spread.runs_without_value().to_string(),
                words(spread.values().first().copied()),
                words(spread.quantile(50)),
                words(spread.quantile(90)),
                words(spread.values().last().copied()),
            ];

            row(out, &measure.to_string(), &(number + 1).to_string(), cells)?;
        }
    }
    Ok(())
}

/// Prints each measure as a table of medians, with a row per swept value and a column per setup. `against_index` is the
/// index of the `--against` measure, if any.
fn print_curves(
    batch: &Batch,
    against_index: Option<usize>,
    out: &mut impl Write,
) -> io::Result<()> {
    let Some(sweep) = batch.sweep() else { return Ok(()) };
    let values = sweep.values();
    let measures = batch.measures();
    let other = against_index.map(|against_index| &measures[against_index]);
    let against = other.map_or_else(String::new, |other| format!(" against {other}"));
    let wide = if other.is_some() { 28 } else { 14 };

    let printed = measures.iter().enumerate().filter(|(index, _)| Some(*index) != against_index);
    for (index, measure) in printed {
        let Some(curves) = Curves::new(batch, index, against_index) else { continue };
        // Skip a measure that has no median.
        if curves.lines.iter().all(|line| line.medians.iter().all(Option::is_none)) {
            continue;
        }

        writeln!(out, "{measure}{against}, medians over {}", sweep.param().name)?;
        for (number, setup) in batch.setups().iter().step_by(values.len()).enumerate() {
            let words = match number {
                0 => format_without_seed(setup),
                _ => setup_difference(setup, &batch.setups()[0]),
            };
            writeln!(out, "  {}: {words}", number + 1)?;
        }

        let count = curves.lines.len();
        if let Some((name, _)) = &curves.expected {
            writeln!(out, "  {}: {name}", count + 1)?;
        }
        write!(out, "{:>10}", sweep.param().name)?;

        let expected = curves.expected.iter().map(|(_, curve)| curve);
        let lines: Vec<_> = curves.lines.iter().chain(expected).collect();
        (1..=lines.len()).try_for_each(|number| write!(out, " {number:>wide$}"))?;
        writeln!(out)?;
        for (row, value) in values.iter().enumerate() {
            write!(out, "{:>10}", sweep.param().text(*value))?;
            for line in &lines {
                write!(out, " {:>wide$}", line.words(row, (measure, other)))?;
            }
            writeln!(out)?;
        }
        writeln!(out)?;
    }
    Ok(())
}

/// Prints a histogram of one measure for each setup, with cumulative percentages. Each histogram has its own scale.
fn print_histogram(batch: &Batch, measure: usize, out: &mut impl Write) -> io::Result<()> {
    let name = &batch.measures()[measure];
    let spreads = distributions(batch, measure);

    for (setup, spread) in batch.setups().iter().zip(&spreads) {
        writeln!(out, "{name}, {} runs of {}", spread.runs(), format_without_seed(setup))?;
        let words = |percent| match spread.quantile(percent) {
            Some(value) => name.words(value),
            None => "never".to_string(),
        };

        writeln!(
            out,
            "  min {}, median {}, 90 % {}, 99 % {}, max {}",
            words(0),
            words(50),
            words(90),
            words(99),
            words(100)
        )?;

        print_bars(name, spread, out)?;
        writeln!(out)?;
    }
    Ok(())
}

fn print_bars(name: &Measure, spread: &Distribution, out: &mut impl Write) -> io::Result<()> {
    let buckets = Buckets::fitting(spread, HISTOGRAM_ROWS_MAX);
    let (counts, beyond) = spread.counts(buckets);
    let longest = counts
        .iter()
        .copied()
        .max()
        .unwrap_or(0)
        .max(beyond)
        .max(spread.runs_without_value())
        .max(1);

    let bar = |count: usize| "█".repeat((count * BAR_LENGTH_MAX).div_ceil(longest));
    let row = |out: &mut _, from: String, count: usize, until: Option<u64>| {
        let percent = until.map_or(String::new(), |value| {
            let share = spread.share_until(value);
            format!("{:>4} %", share / 10)
        });
        let bar = bar(count);
        writeln!(out as &mut dyn Write, "  {from:>14} {count:>5} {percent:>6} {bar}")
    };

    for (index, count) in counts.iter().enumerate() {
        let end = buckets.start(index + 1) - 1;
        row(out, name.words(buckets.start(index)), *count, Some(end))?;
    }
    if beyond > 0 {
        row(out, format!("{} …", name.words(buckets.end())), beyond, Some(u64::MAX))?;
    }

    if spread.runs_without_value() > 0 {
        row(out, "never".to_string(), spread.runs_without_value(), None)?;
    }
    Ok(())
}

/// Formats a setup in script syntax without its seed, which differs between runs.
fn format_without_seed(setup: &Setup) -> String {
    let text = setup.to_string();
    let words: Vec<&str> = text.split(' ').filter(|word| !word.starts_with("seed=")).collect();
    words.join(" ")
}

fn print_failures(batch: &Batch, out: &mut impl Write) -> io::Result<()> {
    for played in batch.played() {
        let setup = if batch.setups().len() > 1 {
            format!(", setup {}", played.setup + 1)
        } else {
            String::new()
        };

        let label = format!("Seed {}{setup}", played.seed);
        for invariant in &played.violations {
            writeln!(out, "{label} violates {invariant}.")?;
        }
        for problem in &played.problems {
            writeln!(out, "{label}: {problem}.")?;
        }
    }
    Ok(())
}
