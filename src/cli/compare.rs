//! `faultline compare`: runs several setups or labs and shows where they diverge.

use std::io::{self, Write};

use faultline_kit::catalogue;
use faultline_kit::pair::Pair;
use faultline_play::analysis::compare::{
    Alternative, ComparisonRequest, Figure, Luck, Question, Runs, SIDES_MAX, Score, Sweep,
};
use faultline_play::script::{Action, Line, Trigger, change_setup, lab_named};
use faultline_play::{STEPS_MAX, Script, Session};
use faultline_sim::Span;

use super::{CompareArgs, ExitStatus, read_text};

/// Number of steps simulated per call of `Runs::prepare`.
const STEPS_PER_SLICE: u64 = 100_000;

/// Time for which a script without a `stop` is played beyond its last action.
const SETTLE_TIME: Span = Span::from_secs(3);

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
    let text = args.script.as_deref().map(read_text).transpose()?;
    let script: Option<Script> = text.as_ref().and_then(|it| it.parse().ok());
    if let Some((file, script)) = args.script.as_ref().zip(script.as_ref()) {
        super::reject_errors(file, &faultline_play::script::condition_errors(script))?;
    }

    let replay = script.map(|it| replay_of(it, what, args)).transpose()?.flatten();
    let request = match &replay {
        Some((own, alternative)) => ComparisonRequest::of_alternative(own, alternative.clone()),
        None => scripted_request(what, text, args)?,
    };

    let mut comparison = Runs::open(&request)?;
    while !comparison.prepare(STEPS_PER_SLICE) {}
    comparison.find_first_differences(u64::MAX);
    if let Some(end) = request.at.or(comparison.stop_time()) {
        comparison.seek(end, u64::MAX);
    }

    let mut luck = replay.and_then(|(own, _)| Luck::new(&comparison, &own));
    if let Some(luck) = &mut luck {
        luck.measure(&mut comparison);
        luck.advance(u64::MAX);
    }

    let score = comparison.score();
    let names: Vec<&str> = request.parts.iter().map(|it| it.name.as_str()).collect();
    Ok(print_comparison(&comparison, &names, out)
        .and_then(|()| print_score(&score, luck.as_ref(), &names, out)))
}

/// Plays a script that is to be replayed by role, as *What if…* does, and returns it with the setups for that. A script
/// with conditions is instead followed by each setup of its lab.
fn replay_of(
    mut script: Script,
    what: &str,
    args: &CompareArgs,
) -> Result<Option<(Session, Alternative)>, String> {
    let lab = script.setup.lab();
    let pair = Pair::find(what, &catalogue::labs()).filter(|(_, both)| both.contains(&lab));
    let other_lab = pair.and_then(|(_, both)| both.into_iter().find(|it| *it != lab));
    let is_plain = |line: &Line| {
        !matches!(line.trigger, Trigger::When(_) | Trigger::Every(_))
            && !matches!(line.act, Action::Expect(_))
    };
    let has_changes = lab.id == what && !args.with.is_empty() && script.lines.iter().all(is_plain);
    if !has_changes && (other_lab.is_none() || !args.with.is_empty()) {
        return Ok(None);
    }

    script.setup.seed = args.seed.unwrap_or(script.setup.seed);
    let mut own = Session::play_script(&script).map_err(|why| why.to_string())?;
    own.follow_script(STEPS_MAX);
    if script.lines.iter().all(|it| it.act != Action::Stop) {
        own.play_through(own.clock() + SETTLE_TIME);
    }

    let changed = |words: &String| {
        let mut setup = own.setup_now();
        change_setup(&mut setup, words).map(|()| setup)
    };
    let setups: Vec<_> =
        args.with.iter().take(SIDES_MAX - 1).map(changed).collect::<Result<_, _>>()?;
    let alternative = match other_lab {
        Some(lab) => Alternative::of_lab(&own, lab)?,
        None => Alternative::of_changes(&own, &setups)?,
    };
    Ok(Some((own, alternative)))
}

/// Returns the request in which each side follows the script itself.
fn scripted_request(
    what: &str,
    text: Option<String>,
    args: &CompareArgs,
) -> Result<ComparisonRequest, String> {
    let mut request =
        ComparisonRequest::read(what, &query_from_args(text, args), &catalogue::labs())?;
    if request.is_other {
        return Err(request.notices.join("\n"));
    }
    for notice in &request.notices {
        eprintln!("{notice}");
    }

    if let [first, second] = &request.parts[..] {
        request.question =
            Question::about(&Session::new(first.script.setup.clone())?, &second.script.setup);
    }
    Ok(request)
}

fn query_from_args(script: Option<String>, args: &CompareArgs) -> Vec<(String, String)> {
    let mut query = Vec::new();
    let mut add = |name: &str, value: String| query.push((name.to_string(), value));
    if let Some(text) = script {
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
    query
}

fn print_comparison(comparison: &Runs, names: &[&str], out: &mut impl Write) -> io::Result<()> {
    let sides = comparison.sides();
    for (side, name) in sides.iter().zip(names) {
        writeln!(out, "{name}: {}", side.session().setup())?;
    }
    writeln!(out)?;

    for (side, name) in sides.iter().zip(names).skip(1) {
        if let Some(difference) = side.differs() {
            writeln!(out, "{}", difference.sentence(names[0], name))?;
        }
    }

    if let Some(parting) = comparison.first_divergence() {
        let outcomes_text = names.iter().zip(&parting.outcomes);
        let led = comparison.has_leaders();
        let outcomes_text: Vec<String> = outcomes_text
            .map(|(name, outcome)| format!("{name}: {}", outcome.words(led)))
            .collect();

        writeln!(
            out,
            "The outcomes differ from {} on. {}.",
            parting.time,
            outcomes_text.join("; ")
        )?;
    }

    writeln!(out, "\nUp to {}:", comparison.clock())?;
    for figure in comparison.figures().iter().chain(&comparison.verdicts()) {
        print_metric(figure, names, out)?;
    }
    Ok(())
}

/// Prints the large numbers of the page, the range of their dots, and the sentences above them.
fn print_score(
    score: &Score,
    luck: Option<&Luck>,
    names: &[&str],
    out: &mut impl Write,
) -> io::Result<()> {
    let dots = luck.and_then(Luck::dots);
    writeln!(out, "\nSince the first action:")?;

    for (index, row) in score.rows.iter().enumerate() {
        let cell = |(side, name): (usize, &&str)| {
            let mut text = format!("{name}: {}", row.texts[side]);
            if row.waiting[side] > 0 {
                text += &format!(", and {} waiting", row.waiting[side]);
            }
            if let Some([first, .., last]) =
                dots.and_then(|it| Some(&it.rows.get(index)?[side][..]))
            {
                text += &format!(" [{} to {}]", first.text, last.text);
            }
            text
        };
        let cells: Vec<String> = names.iter().enumerate().map(cell).collect();
        writeln!(out, "    {:<32} {}", row.title, cells.join("   "))?;
    }

    writeln!(out)?;
    let sentences = [&score.sentence, &score.skipped, &score.departure].into_iter();
    let mut sentences = sentences.chain(dots.map(|it| &it.sentence)).filter(|it| !it.is_empty());
    sentences.try_for_each(|it| writeln!(out, "{it}"))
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
    let labs = catalogue::labs();
    let with_table = || labs.iter().filter_map(|it| it.pair).filter(|it| !it.table.is_empty());
    let pair = with_table().find(|it| it.name.id == args.what).ok_or_else(|| {
        let pairs: Vec<&str> = with_table().map(|pair| pair.name.id).collect();
        format!("`{}` has no table; tables exist for: {}", args.what, pairs.join(", "))
    })?;

    let mut sweep = Sweep::new(pair.name.id, &labs)?;
    while sweep.run_next()? {}
    Ok(print_table(&sweep, pair.name.labs, pair.source, out))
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
