//! `faultline run`: plays a script and prints what happens.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};

use faultline_play::script::message_pattern::{MessagePattern, open_messages};
use serde::Serialize;

use faultline_course::lesson;
use faultline_kit::{Lab, Run, catalogue};
use faultline_play::analysis::tracing::{TraceLog, write_otlp, write_otlp_lines};
use faultline_play::explain::headline::CheckedHeadline;
use faultline_play::explain::narrate::{Narrator, PRINT_RULE};
use faultline_play::script::{self, Finding};
use faultline_play::share::export::{Exporter, FORMATS};
use faultline_play::{
    Limits, Problem, ProblemKind, Script, ScriptError, ScriptOutcome, watch_script,
};
use faultline_sim::{Firing, Scene, Step, StepIndex, Time, Violation};

use super::address::BuiltIn;
use super::history::History;
use super::{ExitStatus, RunArgs, display_name, format_located_error, read_text, reject_errors};

pub(super) fn run(args: &RunArgs, out: &mut impl Write) -> io::Result<ExitStatus> {
    let named = match &args.scenario {
        Some(id) => BuiltIn::of(&args.script, id).map(Some),
        None => BuiltIn::at(&args.script),
    };
    let assignment = if args.program.is_some() { lesson::text_of(&args.script) } else { None };
    let text = match (assignment, named) {
        (Some(text), _) | (None, Ok(Some(BuiltIn::Scenario(text)))) => Ok(text.to_string()),
        (None, Ok(Some(BuiltIn::Story(lab)))) => return super::story::print_stops(lab, args, out),
        (None, Ok(None)) => script_text(args),
        (None, Err(why)) => Err(why),
    };

    if let (Some(name), Some(file)) = (&args.submit, &args.program) {
        let text = text.map_err(|why| with_assignment_hint(why, args));
        return super::submit::submit(text, file, name, args, out);
    }
    if let (Ok(text), Some(file)) = (&text, &args.program)
        && lesson::is_lesson(text)
    {
        return super::assignment::check_assignment(text, file, args, out);
    }

    if let Ok(text) = &text
        && faultline_course::practice::is_request(text)
    {
        return super::practice::print_round(text, args, out);
    }

    let (script, warned) = match text
        .map_err(|why| with_assignment_hint(why, args))
        .and_then(|text| parse_and_warn(&text, args))
    {
        Ok(read) => read,
        Err(why) => {
            eprintln!("{why}");
            return Ok(ExitStatus::InvalidInput);
        }
    };

    match args.seeds {
        Some(seeds) => super::seeds::run_with_seeds(script, seeds, args, out),
        None if args.moments => super::walk::print_walk(&script, args, out),
        None => run_once(&script, &warned, args, out),
    }
}

/// Returns the text of a file, or else of a lab's default run.
fn script_text(args: &RunArgs) -> Result<String, String> {
    let lab = if args.program.is_none() { script::lab_named(&args.script).ok() } else { None };
    read_text(&args.script).or_else(|why| Ok(format!("lab {}", lab.ok_or(why)?.id)))
}

/// Plays a script, and prints or exports its run. `warned` has the lines for which a warning was already printed.
fn run_once(
    script: &Script,
    warned: &[usize],
    args: &RunArgs,
    out: &mut impl Write,
) -> io::Result<ExitStatus> {
    let mut traces =
        matches!(args.export.as_deref(), Some("otlp" | "otlp-lines")).then(TraceLog::default);
    if traces.is_some() && script.setup.lab().designer.is_none() {
        eprintln!(
            "The lab `{lab}` has no traces. --export otlp needs a design in the lab `system`; use csv or shiviz here.",
            lab = script.setup.lab().id
        );
        return Ok(ExitStatus::InvalidInput);
    }

    let exports_history = args.export.as_deref() == Some("history");
    if exports_history && script.setup.start().is_ok_and(|run| run.request_records().is_none()) {
        eprintln!(
            "This run keeps no history. --export history needs raft, replication, conflicts, or workbench with class=store."
        );
        return Ok(ExitStatus::InvalidInput);
    }

    let narrator = Narrator::new(script.setup.lab());
    let mut exporter = requested_exporter(script, args);
    let mut written = Ok(());
    if let Some(exporter) = &exporter {
        out.write_all(exporter.head().as_bytes())?;
    }

    let limits = Limits { steps: args.max_steps, ..Limits::default() };
    let outcome = watch_script(script, limits, &mut |step, run| {
        if let Some(traces) = &mut traces {
            script.setup.lab().designer.inspect(|designer| traces.observe(run, designer));
        } else if written.is_ok() && !exports_history {
            written = match &mut exporter {
                Some(exporter) => out.write_all(exporter.step(step).as_bytes()),
                None => print_step(step, run, &narrator, args, out),
            };
        }
    });

    written?;
    match outcome {
        Ok(outcome) => {
            if let Some(traces) = &traces {
                let run_id = u64::from_str_radix(&outcome.digest, 16).unwrap_or_default();
                let write = if args.export.as_deref() == Some("otlp") {
                    write_otlp
                } else {
                    write_otlp_lines
                };
                write(traces, run_id, outcome.time, out)?;
            }

            if exports_history && let Some(history) = History::of(&*outcome.run) {
                history.write_csv(out)?;
            }

            let late = outcome.late.iter().filter(|late| !warned.contains(&late.line));
            if args.export.is_none() {
                print_summary(&outcome, script, args, out)?;
                late.for_each(|late| eprintln!("{}", format_problem(late)));
            } else {
                outcome
                    .problems
                    .iter()
                    .chain(late)
                    .for_each(|problem| eprintln!("{}", format_problem(problem)));
            }

            Ok(exit_status(&outcome, script.setup.lab()))
        }
        Err(error) => {
            eprintln!("{}", format_located_error(&args.script, &error));
            Ok(ExitStatus::InvalidInput)
        }
    }
}

fn requested_exporter(script: &Script, args: &RunArgs) -> Option<Exporter> {
    let name = args.export.as_deref()?;
    let (_, format) = FORMATS.iter().find(|(known, _)| *known == name)?;
    Some(Exporter::new(*format, script.setup.lab()))
}

/// Appends a hint about the built-in assignments to the error for a missing file.
fn with_assignment_hint(why: String, args: &RunArgs) -> String {
    let is_assignment = |text: &str| text.lines().any(|line| line == "allow program");
    let challenges = catalogue::labs().into_iter().flat_map(|lab| lab.challenges);
    let ids: Vec<&str> = challenges.filter(|it| is_assignment(it.text)).map(|it| it.id).collect();
    match &args.program {
        Some(_) => format!("{why}\nThe built-in assignments are {}.", ids.join(", ")),
        None if ids.contains(&args.script.as_str()) => {
            format!("{} is an assignment: add --program FILE", args.script)
        }
        None => why,
    }
}

/// Parses the script and prints its warnings. Also returns the numbers of the lines that have a warning.
fn parse_and_warn(text: &str, args: &RunArgs) -> Result<(Script, Vec<usize>), String> {
    if args.script.ends_with(".py") && script::lab_of(text).is_err() {
        return Err(format!(
            "to run a Python file, write `faultline run ASSIGNMENT --program {}`",
            args.script
        ));
    }

    let in_file = |error: &ScriptError| format_located_error(&args.script, error);
    let script = apply_overrides(text.parse().map_err(|error| in_file(&error))?, args)?;
    let findings = script::find(&script, text).map_err(|error| in_file(&error))?;
    let invalid: BTreeSet<_> = script::condition_errors(&script).iter().map(|it| it.line).collect();
    let fatal = findings.iter().filter(|it| it.is_fatal || invalid.contains(&it.error.line));
    reject_errors(&args.script, &fatal.map(|it| it.error.clone()).collect::<Vec<_>>())?;

    for Finding { error: ScriptError { line, column, message }, .. } in &findings {
        eprintln!("{}:{line}:{column}: warning: {message}", display_name(&args.script));
    }

    // Warn about settings that cannot work. The run reports them as faults that exist from the start.
    for fault in script.setup.start().map_or(Vec::new(), |run| run.faults()) {
        eprintln!("{}: warning: {}", display_name(&args.script), fault.what);
    }
    Ok((script, findings.iter().map(|found| found.error.line).collect()))
}

/// Applies the variant, parameters, seed and program from the command line to a script.
fn apply_overrides(script: Script, args: &RunArgs) -> Result<Script, String> {
    let mut script = match &args.variant {
        Some(variant) => {
            let mut script = Script { digest: None, ..script };
            script::choose(&mut script.setup, "variant", variant)?;
            script
        }
        None => script,
    };

    for choice in &args.set {
        script::change_setup(&mut script.setup, choice)?;
    }
    if let Some(seed) = args.seed {
        script.setup.seed = seed;
    }

    if let Some(file) = &args.program {
        script
            .setup
            .set_program(&read_text(file)?)
            .map_err(|why| format!("{}: {why}", display_name(file)))?;
    }

    if args.seed.is_some() || !args.set.is_empty() || args.program.is_some() {
        script.digest = None;
    }
    Ok(script)
}

pub(super) fn exit_status(outcome: &ScriptOutcome, lab: &Lab) -> ExitStatus {
    let failed = |problem: &Problem| match problem.kind {
        ProblemKind::Expectation
        | ProblemKind::NeverReached
        | ProblemKind::Digest
        | ProblemKind::Limit => true,
        ProblemKind::Refused | ProblemKind::Late => false,
    };

    if !outcome.violations.is_empty() || outcome.problems.iter().any(failed) {
        ExitStatus::Failed
    } else if !outcome.problems.is_empty() {
        ExitStatus::InvalidInput
    } else if lab.invariants.iter().any(|it| is_unchecked(it.name, &*outcome.run)) {
        ExitStatus::Incomplete
    } else {
        ExitStatus::Success
    }
}

/// Returns whether the check of a goal or an invariant has no verdict.
fn is_unchecked(claim: &str, run: &dyn Run) -> bool {
    run.applies(claim) && run.is_undecided(claim)
}

fn print_step(
    step: &Step,
    run: &dyn Run,
    narrator: &Narrator,
    args: &RunArgs,
    out: &mut impl Write,
) -> io::Result<()> {
    if args.json {
        serde_json::to_writer(&mut *out, step)?;
        return writeln!(out);
    }
    if args.changes && !step.is_turning_point() {
        return Ok(());
    }

    writeln!(out, "{:>12}  @{:<5} {}", step.time.to_string(), step.index, narrator.sentence(step))?;
    // The step's sentence quotes a program's output only if the output is a single line. Print any other output below
    // the sentence.
    let printed = step.fired.iter().filter(|firing| firing.rule == PRINT_RULE).count();
    let is_quoted = |firing: &Firing| {
        firing.rule != PRINT_RULE || narrator.sentence(step).contains(&firing.because)
    };

    if (printed > 1 || !step.fired.iter().all(is_quoted))
        && let Some(state) = run.program()
    {
        let newest = state.output.iter().rev().filter(|line| !line.is_error).take(printed);
        for line in newest.collect::<Vec<_>>().into_iter().rev() {
            writeln!(out, "{:>22} | {}", line.node.to_string(), line.text)?;
        }
    }
    Ok(())
}

/// The last line of the `--json` output.
#[derive(Serialize)]
struct JsonSummary<'a> {
    #[serde(rename = "time_us")]
    time: Time,
    steps: StepIndex,
    digest: &'a str,
    scene: Scene,
    violations: &'a [Violation],
    problems: &'a [Problem],
    /// The script that reproduces the run.
    script: String,
    goals: BTreeMap<&'static str, bool>,
    headline: JsonHeadline,
    unchecked: Vec<&'static str>,
    history: Option<History>,
}

/// The headline at the end of the run.
#[derive(Serialize)]
struct JsonHeadline {
    id: &'static str,
    /// The id of the service sentence, if it follows the claim.
    added: Vec<&'static str>,
    text: String,
    more: String,
}

fn print_summary(
    outcome: &ScriptOutcome,
    script: &Script,
    args: &RunArgs,
    out: &mut impl Write,
) -> io::Result<()> {
    let ScriptOutcome { steps, time, digest, violations, problems, goals, .. } = outcome;
    let lab = script.setup.lab();
    let run = &*outcome.run;
    let claims = lab.goals().map(|it| it.name).chain(lab.invariants.iter().map(|it| it.name));
    let unchecked: Vec<_> = claims.filter(|name| is_unchecked(name, run)).collect();
    if args.json {
        let scene = outcome.scene();
        let CheckedHeadline { id, added, sentence, more, .. } =
            CheckedHeadline::of(lab, run, &scene);
        let end = JsonSummary {
            time: *time,
            steps: *steps,
            digest,
            scene,
            violations,
            problems,
            script: script.to_string(),
            goals: goals.iter().copied().collect(),
            headline: JsonHeadline { id, added, text: sentence.text, more },
            unchecked,
            history: History::of(run),
        };
        serde_json::to_writer(&mut *out, &BTreeMap::from([("end", end)]))?;
        return writeln!(out);
    }

    writeln!(out, "\nThe run ends at {time} after {steps} steps; digest {digest}.")?;
    for (goal, holds) in goals.iter().filter(|(goal, _)| !unchecked.contains(goal)) {
        writeln!(out, "  {} {goal}", if *holds { "holds:         " } else { "does not hold: " })?;
    }
    for claim in unchecked {
        writeln!(out, "  not checked:    {claim} (the history is too large)")?;
    }

    if let Some(is_linearizable) = History::of(run).and_then(|it| it.linearizable) {
        writeln!(
            out,
            "The clients' history is {}linearizable.",
            if is_linearizable { "" } else { "not " }
        )?;
    }

    if run.is_network_manual() {
        for message in open_messages(run) {
            writeln!(out, "Waiting message {}: {}", message.id, MessagePattern::from(&message))?;
        }
        for node in run.outline().nodes {
            node.timers
                .iter()
                .try_for_each(|it| writeln!(out, "Waiting timer: {} {}", node.id, it.name))?;
        }
    }

    print_verdicts(&outcome.scene(), out)?;
    for Violation { invariant, why, step, time } in violations {
        writeln!(out, "Violated at {time}, @{step}: {invariant} ({why}).")?;
    }
    problems.iter().try_for_each(|problem| writeln!(out, "{}", format_problem(problem)))
}

/// Prints the progress of each fault, the number of requests with each outcome, and any lasting damage.
fn print_verdicts(scene: &Scene, out: &mut impl Write) -> io::Result<()> {
    for fault in &scene.faults {
        writeln!(
            out,
            "Fault {}, {}.",
            fault.id.0,
            faultline_play::explain::faults::stages::describe(fault)
        )?;
    }

    if scene.faults.len() > 1 && !scene.failures.is_empty() {
        writeln!(
            out,
            "With several faults, these stages are a rule of thumb. `faultline causes` tests which faults matter."
        )?;
    }

    let totals = scene.requests.totals();
    let occurred = faultline_sim::Outcome::ALL.into_iter().filter(|outcome| totals[*outcome] > 0);
    let counts: Vec<String> = occurred.map(|it| format!("{} {}", totals[it], it.word())).collect();
    if !counts.is_empty() {
        writeln!(out, "Requests: {}.", counts.join(", "))?;
    }
    scene.damage.iter().try_for_each(|damage| writeln!(out, "Lasting damage: {damage}."))
}

pub(super) fn format_problem(Problem { line, time, message, .. }: &Problem) -> String {
    match line {
        0 => format!("At {time}: {message}."),
        _ => format!("Line {line}, at {time}: {message}."),
    }
}
