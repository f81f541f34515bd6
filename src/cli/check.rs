//! `faultline check`: validates scripts and rule files without running them, and lessons and Markdown pages by running
//! them.

use std::io::{self, Write};

use serde::{Deserialize, Serialize};

use faultline_course::lesson;
use faultline_kit::catalogue;
use faultline_kit::{Lab, Rulebook};
use faultline_play::jobs::Task;
use faultline_play::{ScriptError, script};

use super::progress::{self, TaskListJob};
use super::{CheckArgs, ExitStatus, display_name, format_located_error, markdown, read_text};

/// A script, lesson or rule file to check. If the file cannot be read, `text` holds the error message.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct DocumentToCheck {
    name: String,
    text: Result<String, String>,
    is_built_in: bool,
}

#[derive(Default, Serialize, Deserialize)]
struct CheckFindings {
    warnings: Vec<String>,
    errors: Vec<String>,
    /// Number of blocks, if the file is a Markdown page.
    block_count: Option<usize>,
}

impl Task for DocumentToCheck {
    type Output = CheckFindings;

    fn labs(&self) -> Vec<&'static str> {
        catalogue::listing().iter().map(|lab| lab.id).collect()
    }

    async fn run(self) -> CheckFindings {
        let file = &self.name;
        let mut warnings = Vec::new();
        let mut block_count = None;
        let errors = match self.text {
            Ok(text) if markdown::is_page(file, &text) => {
                let report = markdown::check(&text);
                warnings = report.warnings;
                block_count = Some(report.block_count);
                report.errors.iter().map(|error| format_located_error(file, error)).collect()
            }
            Ok(text) if is_rulebook(&text) => Rulebook::parse(&text)
                .err()
                .map(|error| format!("{}: {error}", display_name(file)))
                .into_iter()
                .collect(),
            Ok(text) if lesson::is_lesson(&text) => {
                if !self.is_built_in {
                    warnings = lesson_warnings(&text);
                }
                errors_in_lesson(file, &text)
            }
            Ok(text) => errors_in_script(file, &text),
            Err(error) => vec![error],
        };

        let warnings = warnings.iter().map(|it| format_located_error(file, it)).collect();
        CheckFindings { warnings, errors, block_count }
    }
}

/// Returns the warnings about a lesson, each marked as a warning.
pub(super) fn lesson_warnings(text: &str) -> Vec<ScriptError> {
    let read = lesson::read(text, &catalogue::labs());
    let all =
        lesson::warnings(text).into_iter().chain(read.iter().flat_map(lesson::giveaway_warnings));
    let all = all.chain(read.iter().flat_map(super::shift::guessing_warnings));
    all.map(|it| ScriptError { message: format!("warning: {}", it.message), ..it }).collect()
}

pub(super) fn check(args: &CheckArgs, out: &mut impl Write) -> io::Result<ExitStatus> {
    let given = args.files.iter().map(|file| DocumentToCheck {
        name: file.clone(),
        text: read_text(file),
        is_built_in: false,
    });

    let tasks: Vec<DocumentToCheck> =
        if args.files.is_empty() { built_in_documents().collect() } else { given.collect() };
    let bar = progress::new_progress_bar(tasks.len(), "files");
    let mut job = TaskListJob { tasks, outputs: Vec::new() };
    progress::run_job(&mut job, |_| bar.inc(1));
    bar.finish_and_clear();
    job.outputs
        .iter()
        .flat_map(|findings| &findings.warnings)
        .for_each(|warning| eprintln!("{warning}"));

    let total = job.outputs.len();
    let valid = job.outputs.iter().filter(|findings| findings.errors.is_empty()).count();
    let block_count = job.outputs.iter().filter_map(|it| it.block_count).reduce(|a, b| a + b);
    let errors: Vec<String> =
        job.outputs.into_iter().flat_map(|findings| findings.errors).collect();
    for error in &errors {
        eprintln!("{error}");
    }

    if let Some(count) = block_count {
        writeln!(out, "Blocks checked: {count}")?;
    }

    match (&args.files[..], valid) {
        ([one], 1) => writeln!(out, "{} is valid", display_name(one))?,
        ([one], _) => writeln!(out, "{} is invalid", display_name(one))?,
        _ if valid < total => writeln!(out, "Invalid files: {} of {total}", total - valid)?,
        _ if block_count.is_some() => writeln!(out, "{valid} files are valid")?,
        _ => writeln!(out, "{valid} scripts are valid")?,
    }
    Ok(if errors.is_empty() { ExitStatus::Success } else { ExitStatus::InvalidInput })
}

/// Returns whether a text is a `rules.txt` rather than a script, that is, whether it starts with a `[rule]` header.
fn is_rulebook(text: &str) -> bool {
    let mut lines = text.lines().filter(|line| !line.trim().is_empty() && !line.starts_with('#'));
    lines.next().is_some_and(|line| line.starts_with('['))
}

/// Lists all built-in scripts, lessons and challenges.
fn built_in_documents() -> impl Iterator<Item = DocumentToCheck> {
    let lessons = catalogue::lessons().iter().chain(catalogue::challenges());
    let lessons = lessons
        .map(|it| (format!("{}/{}", it.lab, it.id), lesson::text_of(it.id).unwrap_or_default()));
    let all = catalogue::labs().into_iter().flat_map(built_in_scripts).chain(lessons);
    all.map(|(name, text)| DocumentToCheck { name, text: Ok(text.into()), is_built_in: true })
}

/// Returns a lab's scenarios and witnesses, each with a name for error messages.
fn built_in_scripts(lab: &'static Lab) -> impl Iterator<Item = (String, &'static str)> {
    let scenarios = lab
        .scenarios
        .iter()
        .map(|scenario| (format!("{}/{}", lab.id, scenario.id), scenario.script));
    let witnesses = lab.variants.iter().flat_map(move |variant| {
        let name = |flaw| format!("{}/{}/{flaw}", lab.id, variant.name);
        variant.witnesses.iter().map(move |witness| (name(witness.flaw), witness.script))
    });
    scenarios.chain(witnesses)
}

fn errors_in_script(name: &str, text: &str) -> Vec<String> {
    script::check(text).iter().map(|error| format_located_error(name, error)).collect()
}

fn errors_in_lesson(name: &str, text: &str) -> Vec<String> {
    lesson::check(text, &catalogue::labs())
        .iter()
        .map(|error| format_located_error(name, error))
        .collect()
}
