//! Faultline's command line: runs, checks and compares scripts, searches for failures, and grades submissions. It uses
//! the same simulation as the web page.
//!
//! The crate depends on no lab. A binary registers a catalogue of labs, as the `faultline` crate does, and calls
//! [`run()`]:
//!
//! ```no_run
//! # use faultline_kit::catalogue::Catalogue;
//! # const LABS: Catalogue = Catalogue { listing: &[], lessons: &[], challenges: &[], outages: &[], loaded: Vec::new };
//! faultline_kit::register_catalogue!(LABS);
//!
//! // Without the page's files, every command except `serve` works.
//! let status: std::process::ExitCode = faultline_cli::run(&[]);
//! ```

mod address;
mod assignment;
mod causes;
mod check;
mod compare;
mod design_search;
mod explore;
mod flaws;
mod grade;
mod history;
mod incident;
mod list;
mod markdown;
mod practice;
mod progress;
mod run;
mod search;
mod seeds;
pub mod serve;
mod shift;
mod slides;
mod stage;
mod story;
mod submit;
mod vocabulary;
mod walk;
mod worksheet;

use std::fs;
use std::io::{self, Read, Write};
use std::process::ExitCode;

use clap::{Args, Parser, Subcommand};

use faultline_play::analysis::search::RUNS;
use faultline_play::script::{TEXT_MAX, condition_errors};
use faultline_play::{Limits, Script, ScriptError};

use address::BuiltIn;

pub use faultline_server as server;

/// Break distributed systems and watch them recover.
#[derive(Parser)]
#[command(name = "faultline", version, about, long_about = LONG_ABOUT)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

const LONG_ABOUT: &str = "\
Break distributed systems and watch them recover.

Runs and checks scripts with the same simulation as the web page, and lists the labs. Runs are \
deterministic: the same script gives the same run here and in every browser.";

#[derive(Subcommand)]
enum Command {
    /// Run a script and print what happens
    #[command(after_help = RUN_HELP)]
    Run(RunArgs),
    /// Compare runs and show where they diverge
    #[command(after_help = COMPARE_HELP)]
    Compare(CompareArgs),
    /// Replay a script with every subset of its faults, and say which are enough for its failure or damage
    Causes(causes::CausesArgs),
    /// Search for a failing run and print it as a script
    #[command(after_help = BREAK_HELP)]
    Break(BreakArgs),
    /// Try every order of events in a small setup of Paxos or two-phase commit
    Explore(explore::ExploreArgs),
    /// Validate scripts, rule files, lessons and the blocks of Markdown files
    #[command(after_help = CHECK_HELP)]
    Check(CheckArgs),
    /// Grade submissions by replaying them
    #[command(after_help = GRADE_HELP)]
    Grade(GradeArgs),
    /// List the labs, or show one of them
    Labs(LabsArgs),
    /// Write a lesson as a printable worksheet
    #[command(after_help = WORKSHEET_HELP)]
    Worksheet(WorksheetArgs),
    /// Write images of a run for slides
    #[command(after_help = SLIDES_HELP)]
    Slides(SlidesArgs),
    /// Serve the built-in web page and open it in the browser
    Serve(serve::ServeArgs),
    /// Write a lab's stage at a given time as SVG
    #[command(hide = true)]
    Stage(StageArgs),
    /// Play an outage according to a plan, and print its dashboards
    Shift(shift::ShiftArgs),
    /// Generate an incident for a design, and print it as an outage file
    Incident(incident::IncidentArgs),
    /// Print the licences of Faultline and of the third-party work that it contains
    #[command(alias = "licenses")]
    Licences,
}

#[derive(Args)]
struct RunArgs {
    /// A script file, a lab, a scenario such as `raft/leader-crash`, or a story such as `raft/story`; `-` reads standard input. With --program, also an assignment's id or file
    #[arg(value_name = "SCRIPT|LAB")]
    script: String,
    /// Run this scenario of the lab
    #[arg(long, value_name = "ID")]
    scenario: Option<String>,
    /// Run the Python in this file on the nodes. With an assignment, run all its checks
    #[arg(long, value_name = "FILE")]
    program: Option<String>,
    /// With an assignment: the address of the page, for the link to a failing run
    #[arg(long, value_name = "URL", requires = "program")]
    site: Option<String>,
    /// With an assignment: print a submission under this name. For a pair, write "Ada Lovelace & Ben Okafor"
    #[arg(long, value_name = "NAME", requires = "program", conflicts_with_all = ["json", "seed", "site"])]
    submit: Option<String>,
    /// With --submit: derive the seed from the name, as a link with `seed=name` does
    #[arg(long, requires = "submit")]
    seed_from_name: bool,
    /// Print one JSON object per line: each step, then the result
    #[arg(long)]
    json: bool,
    /// Export the run: csv, shiviz for a log with vector clocks, otlp or otlp-lines for the traces of a design, or history for the clients' requests
    #[arg(long, value_name = "FORMAT", value_parser = ["csv", "shiviz", "otlp", "otlp-lines", "history"], conflicts_with = "json")]
    export: Option<String>,
    /// Print only the turning points
    #[arg(long, conflicts_with_all = ["json", "export"])]
    changes: bool,
    /// Print the walk: the moments at which Step stops, each with its sentence
    #[arg(long, conflicts_with_all = ["changes", "export", "seeds", "submit"])]
    moments: bool,
    /// Run another variant of the lab
    #[arg(long, value_name = "NAME")]
    variant: Option<String>,
    /// Use another random seed
    #[arg(long, value_name = "NUMBER")]
    seed: Option<u64>,
    /// Set a parameter; may be repeated
    #[arg(long, value_name = "NAME=VALUE")]
    set: Vec<String>,
    /// Run this many seeds, starting with the script's, and print the distribution of the results
    #[arg(long, value_name = "NUMBER", conflicts_with_all = ["changes", "export"])]
    seeds: Option<u64>,
    /// With --seeds: what to measure; may be repeated
    #[arg(long, value_name = "MEASURE", requires = "seeds")]
    measure: Vec<String>,
    /// With --seeds: another setup to run with the same seeds, such as "nodes=7 variant=as-printed"; may be repeated
    #[arg(long, value_name = "NAME=VALUE …", requires = "seeds")]
    versus: Vec<String>,
    /// With --seeds: sweep a parameter, such as `rate=10,20,50`, and print the medians for each value
    #[arg(long, value_name = "PARAMETER=VALUES", requires = "seeds")]
    across: Option<String>,
    /// With --across: print each measure against this one, such as "false alarms" against "mean detection"
    #[arg(long, value_name = "MEASURE", requires = "across")]
    against: Option<String>,
    /// Maximum number of steps per run
    #[arg(long, value_name = "NUMBER", default_value_t = Limits::default().steps)]
    max_steps: u64,
}

#[derive(Args)]
struct CompareArgs {
    /// A lab, or a pair of labs such as `bully-raft`
    what: String,
    /// How another setup differs, such as `variant=as-printed heartbeat_ms=10`; may be given up to three times
    #[arg(long, value_name = "WORDS")]
    with: Vec<String>,
    /// The script for all runs; `-` reads standard input
    #[arg(long, value_name = "FILE")]
    script: Option<String>,
    /// A scenario of the lab
    #[arg(long, value_name = "ID", conflicts_with = "script")]
    scenario: Option<String>,
    /// A witness: a script on which a variant differs from the corrected one, such as `as-printed:1`
    #[arg(long, value_name = "VARIANT:NUMBER", conflicts_with_all = ["script", "scenario"])]
    witness: Option<String>,
    /// A scenario of the pair
    #[arg(long, value_name = "ID")]
    story: Option<String>,
    /// Random seed for a pair
    #[arg(long, value_name = "NUMBER")]
    seed: Option<u64>,
    /// Measure the pair's comparison table instead
    #[arg(long)]
    table: bool,
}

#[derive(Args)]
struct BreakArgs {
    /// A lab such as `raft`, or a script whose first line gives the setup; `-` reads standard input
    #[arg(value_name = "LAB|SCRIPT")]
    lab: String,
    /// The target: an invariant, a goal, `invariants` for any of them, or `users` for the service. By default, the
    /// lab's own promise or the variant's known flaw
    #[arg(long, value_name = "NAME")]
    what: Option<String>,
    /// How long a goal must be missed, or users unserved, to count as a failure, such as 5s
    #[arg(long = "for", value_name = "TIME")]
    lasts: Option<String>,
    /// Break another variant of the lab
    #[arg(long, value_name = "NAME")]
    variant: Option<String>,
    /// Set a parameter; may be repeated
    #[arg(long, value_name = "NAME=VALUE")]
    set: Vec<String>,
    /// The first random seed
    #[arg(long, value_name = "NUMBER")]
    seed: Option<u64>,
    /// Maximum number of runs
    #[arg(long, value_name = "NUMBER", default_value_t = RUNS)]
    seeds: u64,
    /// Also wipe disks, which most protocols do not claim to survive
    #[arg(long)]
    lose_disks: bool,
    /// Print the result as one JSON object
    #[arg(long, conflicts_with = "flaws")]
    json: bool,
    /// Search for each known flaw of the lab (or of `all` labs) and print a table
    #[arg(long, conflicts_with_all = ["what", "lasts", "set", "seed", "seeds", "lose_disks"])]
    flaws: bool,
}

#[derive(Args)]
struct CheckArgs {
    /// Scripts, lessons, Markdown or `rules.txt` files; `-` reads standard input. By default, checks all built-in
    /// scripts and lessons
    files: Vec<String>,
}

#[derive(Args)]
struct GradeArgs {
    /// Files with submissions, or folders of them; `-` reads standard input
    #[arg(required = true)]
    files: Vec<String>,
    /// A lesson or challenge that you wrote yourself: the key for its task. May be repeated
    #[arg(long, value_name = "FILE")]
    lesson: Vec<String>,
    /// The class list: one name per line, or a CSV table from Moodle, Canvas, Brightspace or Sakai, or your own
    /// with a column of names. Students without a submission are listed
    #[arg(long, value_name = "FILE")]
    class: Option<String>,
    /// Write one line per student, with the points of their best or last attempt; with --class, fill in that sheet
    #[arg(long, value_parser = ["best", "last"], value_name = "ATTEMPT", conflicts_with_all = ["json", "questions"])]
    gradebook: Option<String>,
    /// With --gradebook: the id of a task to grade, or its title or first words; may be repeated
    #[arg(long, value_name = "TASK", requires = "gradebook")]
    task: Vec<String>,
    /// With --gradebook and --class: the column that gets one grade for the tasks, such as "Homework 3"
    #[arg(long, value_name = "HEADER", requires_all = ["gradebook", "class"])]
    column: Option<String>,
    /// With --gradebook: scale the grades to this maximum, such as 100
    #[arg(long, value_name = "GRADE", requires = "gradebook")]
    out_of: Option<String>,
    /// With --class: count a submission such as that of "Ada Lovelace & Ben Okafor" for each of its authors
    #[arg(long, requires = "class")]
    teams: bool,
    /// Write how many students got each question wrong
    #[arg(long, conflicts_with = "json")]
    questions: bool,
    /// Print one JSON object per line: each submission, then a summary
    #[arg(long)]
    json: bool,
}

#[derive(Args)]
struct LabsArgs {
    /// Show this lab's parameters, variants, nodes, fields, messages, timers, metrics, goals, rules and scenarios
    lab: Option<String>,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

#[derive(Args)]
struct WorksheetArgs {
    /// A lesson's name, such as `leader-in-the-minority`, or a file; `-` reads standard input
    lesson: String,
    /// Write the answer key, with complete diagrams
    #[arg(long)]
    key: bool,
    /// The URL at which your learners open Faultline, for the QR code: https://HOST/path/
    #[arg(long, value_name = "ADDRESS")]
    site: Option<String>,
}

#[derive(Args)]
struct SlidesArgs {
    /// A story such as `raft/story`, a scenario such as `raft/leader-crash`, or a file with a script; `-` reads standard input
    script: String,
    /// The file to write, such as `pictures.zip`. The default for `raft/story` is `raft-story.zip`
    file: Option<String>,
    /// Draw only this time, such as `2.5s`; may be repeated
    #[arg(long, value_name = "TIME", conflicts_with = "sentences")]
    at: Vec<String>,
    /// Draw only the times at which the sentence above the stage changes
    #[arg(long)]
    sentences: bool,
    /// Draw only the script's `say` lines, one picture each
    #[arg(long, conflicts_with_all = ["at", "sentences"])]
    captions: bool,
    /// Draw each moment of the run's walk, with the sentence that `run --moments` prints
    #[arg(long, conflicts_with_all = ["at", "sentences", "captions"])]
    moments: bool,
}

#[derive(Args)]
struct StageArgs {
    /// A scenario such as `shed/unbounded`, or a file with a script
    script: String,
    /// The simulated time, such as `2.5s`
    at: String,
    /// Width and preferred height, in CSS pixels
    #[arg(default_value = "960x326")]
    size: String,
    /// Print how long it takes to compute a frame instead
    #[arg(long)]
    time: bool,
}

const RUN_HELP: &str = "\
A script begins with a line such as `lab raft seed=42 nodes=5 variant=corrected`. Each further line is \
a trigger and an action:

  1.250s crash n1                  at that time
  +200ms restart n1                relative to the previous line
  when leader n3: cut n3 n1        as soon as it holds
  every sent RequestVote n2 *: drop it
                                   each time
  @54 heal all                     immediately before step 54
  8s expect leader n2              fails the script if it does not hold
  9s stop                          the run ends here

`faultline labs` lists the actions; `faultline labs LAB` lists a lab's parameters, nodes, fields, messages and goals.

With --seeds, the script is run once per seed. A measure is a metric of the lab, such as `messages` or \
`violations`, or MOMENT to MOMENT: the time from the first moment to the next occurrence of the second. A \
moment is `start`, `last act` (the script's last action), a stage of the first fault (`introduced`, `error`, \
`failure`, `detected`, `recovered`; for another fault: `failure of fault 2`), or a condition as after `when`. \
Without --measure, each applicable measure is printed on one line. To measure how long it takes to replace \
a crashed leader:

  faultline run SCRIPT --seeds 200 --measure \"last act to leader\" --versus \"election_ms_max=155\"

With --json, each step is one line with index, time_us, node, cause, fired, sent, changes, faults, \
violation and more; the last line is {\"end\": {time_us, steps, digest, scene, violations, problems, \
goals, unchecked, history}}. With --seeds, each run is one line {\"run\": {setup, seed, values, violations, problems, \
steps, time_us}}; the last line is {\"end\": {setups, measures, spreads}}. Times are in µs; \
null means that a moment never occurred in that run.

Exit status: 0 success; 1 an invariant was violated or an expectation failed; 2 the script is invalid; 3 an \
invariant could not be checked.";

const COMPARE_HELP: &str = "\
  faultline compare raft --scenario leader-crash --with variant=as-printed
  faultline compare raft --with seed=2 --with 'seed=3 heartbeat_ms=100'
  faultline compare bully-raft --story minority-cut
  faultline compare bully-raft --table

Exit status: 0 success; 2 invalid arguments.";

const BREAK_HELP: &str = "\
  faultline break raft --variant two-votes > failure.txt
  faultline break raft --what users --for 10s
  faultline break my-script.txt --what 'not two-believe' --set nodes=3
  faultline break my-design.txt

Each run uses a new seed for the lab and for an adversary that crashes nodes, cuts links, drops messages and more. \
A failing run is shrunk to the actions that cause the failure. With a flawed variant, a goal counts as broken only \
if the corrected variant survives the same actions. The same arguments always give the same result.

With --json, the object is {found, runs, events}; found is null, or {script, why, acts, step, time_us, end_us, \
corrected_survives}.

For a design in the lab `system`, the search tries temporary faults, and prints the mildest one that does the most \
harm, with advice if a change to the design has helped in a rerun. Its JSON object is {found, verdict, sentence, \
single_points_of_failure, tried, advice, complete, runs, events}, where found is null or {script, why}, and advice is \
null or {explanation, label, design}. A design that recovers from everything counts as no failure. With --what, --for or \
--lose-disks, the random adversary is used instead.

Exit status: 0 no failure found; 1 a failure was found; 2 invalid arguments; 3 the search of a design reached a \
limit before it had tried everything, and found no failure.";

const CHECK_HELP: &str = "\
Scripts and rule files are checked without running them. Lessons are run: each question must have exactly one \
correct choice at its answer, each solution must reach its goals, and each attempt must not.

In a Markdown file, every `faultline` block is checked and run, and its `expect` lines must hold. Buttons, values \
and highlights in the prose must fit the figure that they name.

Exit status: 0 all files are valid; 2 a file is invalid. Errors name file, line and column.";

const GRADE_HELP: &str = "\
  faultline grade submissions > marks.csv
  faultline grade submissions --lesson my-lesson.txt > marks.csv
  faultline grade moodle.zip --class worksheet.csv --gradebook best --task nobody-leads > upload.csv
  faultline grade canvas.zip --class grades.csv --gradebook best --column \"Homework 3\" > upload.csv

Reads text files, zip archives, form exports (CSV), emails, mailboxes, HTML and Word documents of up to 256 MiB each. \
The table has one row for each submission, and one for each file, email or form row that contains none. Each \
submission is replayed: its answers, goals and seeds come from the replay, and its digest must match the replay's. \
An edited submission gets no grade, only a note with the points of its replay. A lesson among the submissions is \
never used as a key. \
Two submissions count as equal if they have the same actions at the same times. This checks work, not identity: in \
a short task two people may honestly do the same.

Exit status: 0 all submissions have a grade; 1 a submission has no grade, is missing or could \
not be assigned; 2 a named file, lesson, task or column is missing, or the sheet cannot be filled in.";

const WORKSHEET_HELP: &str = "\
  faultline worksheet leader-in-the-minority > worksheet.html
  faultline worksheet my-lesson.txt --key > key.html

Open the file in any browser to print it on A4 or Letter.

Exit status: 0 success; 2 the lesson is invalid or missing.";

const SLIDES_HELP: &str = "\
  faultline slides raft/leader-crash pictures.zip
  faultline slides my-script.txt moment.svg --at 2.5s

Without --at, there is one image per change: an action, a new stage of a fault, a new role or leader, or a `say` line. The images \
are numbered 16:9 SVG files with captions; captions.txt has the captions as text. The web page can also export PNG \
(Share, File).

Exit status: 0 success; 2 the script is invalid or the file cannot be written.";

/// Runs the command given by the program's arguments. `page` is the site that `faultline serve` serves; it may be empty.
pub fn run(page: server::Files) -> ExitCode {
    faultline_play::jobs::with_large_stack(|| run_command(page))
}

fn run_command(page: server::Files) -> ExitCode {
    let cli = Cli::parse();
    let mut out = io::BufWriter::new(io::stdout().lock());
    let done = match &cli.command {
        Command::Run(args) => run::run(args, &mut out),
        Command::Compare(args) => compare::compare(args, &mut out),
        Command::Causes(args) => causes::causes(args, &mut out),
        Command::Break(args) => search::search(args, &mut out),
        Command::Explore(args) => explore::explore(args, &mut out),
        Command::Check(args) => check::check(args, &mut out),
        Command::Grade(args) => grade::grade(args, &mut out),
        Command::Labs(args) => list::list_labs(args, &mut out),
        Command::Worksheet(args) => worksheet::write_worksheet(args, &mut out),
        Command::Serve(args) => serve::serve(page, args, &mut out),
        Command::Slides(args) => slides::write_slides(args, &mut out),
        Command::Stage(args) => stage::write_stage_svg(args, &mut out),
        Command::Incident(args) => incident::run_incident_command(args, &mut out),
        Command::Shift(args) => shift::run_shift_command(args, &mut out),
        Command::Licences => {
            out.write_all(include_bytes!("licences.txt")).map(|()| ExitStatus::Success)
        }
    };

    let done = done.and_then(|code| out.flush().map(|()| code));
    match done {
        Ok(code) => ExitCode::from(code.code()),
        // The process that reads the output has closed the pipe, as `head` does. That is not an error.
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("cannot write: {error}");
            ExitCode::from(ExitStatus::InvalidInput.code())
        }
    }
}

/// The program's exit status.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ExitStatus {
    Success,
    /// An invariant was violated, or an expectation was not met.
    Failed,
    /// The script or another argument is invalid.
    InvalidInput,
    /// A search or a check reached one of its limits without finding a failure.
    Incomplete,
}

impl ExitStatus {
    fn code(self) -> u8 {
        match self {
            ExitStatus::Success => 0,
            ExitStatus::Failed => 1,
            ExitStatus::InvalidInput => 2,
            ExitStatus::Incomplete => 3,
        }
    }
}

/// Reads a file, or standard input for `-`, detecting the encodings that Windows editors use. Errors are messages for
/// the user.
fn read_text(file: &str) -> Result<String, String> {
    // UTF-16 needs two bytes per character, plus a byte order mark.
    let limit = 2 * TEXT_MAX as u64 + 3;
    let mut bytes = Vec::new();
    let read = match file {
        "-" => io::stdin().lock().take(limit).read_to_end(&mut bytes),
        _ => fs::File::open(file).and_then(|open| open.take(limit).read_to_end(&mut bytes)),
    };
    read.map_err(|error| format!("cannot read {}: {error}", display_name(file)))?;
    Ok(faultline_encoding::decode_text(&bytes).into_owned())
}

/// Loads the script of a scenario such as `raft/leader-crash`, or of a file.
fn load_script(name: &str) -> Result<Script, String> {
    match BuiltIn::at(name)? {
        Some(BuiltIn::Scenario(text)) => {
            text.parse().map_err(|error: ScriptError| error.to_string())
        }
        Some(BuiltIn::Story(_)) => Err(format!(
            "{name} may have several runs, so only `run` and `slides` take it: name a scenario or a file"
        )),
        None => {
            let script =
                read_text(name)?.parse().map_err(|error| format_located_error(name, &error))?;
            reject_errors(name, &condition_errors(&script)).map(|()| script)
        }
    }
}

/// Fails with one line for each error of a file.
fn reject_errors(file: &str, errors: &[ScriptError]) -> Result<(), String> {
    let lines: Vec<_> = errors.iter().map(|error| format_located_error(file, error)).collect();
    if lines.is_empty() { Ok(()) } else { Err(lines.join("\n")) }
}

/// Formats an error as `FILE:LINE:COLUMN: MESSAGE`, which editors and terminals recognize.
fn format_located_error(file: &str, error: &ScriptError) -> String {
    format!("{}:{}:{}: {}", display_name(file), error.line, error.column, error.message)
}

fn display_name(file: &str) -> &str {
    if file == "-" { "standard input" } else { file }
}
