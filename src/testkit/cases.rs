//! Runs the text files in a lab's `tests/cases`. Each has a reason, a script, and the sections that it expects:
//!
//! ```text
//! # A charge cannot be undone, so nothing recovers from a second one.
//! lab request variant=forgets-numbers
//! 1s cut s1 c1
//! 2s stop
//! --- violations
//! charged-once
//! ```

use std::collections::BTreeMap;
use std::path::Path;
use std::{env, fs};

use faultline_picture::{Mark, MarkShape, Paint};
use faultline_play::headline::{CheckedHeadline, ServedCount};
use faultline_play::narrate::Narrator;
use faultline_play::{Limits, Outcome, Script, watch_script};
use faultline_sim::faults::FaultRecord;

use crate::Suite;
use crate::drawn::Drawn;

const SECTION_MARK: &str = "--- ";
/// The line between two runs that a case contrasts.
const RUN_MARK: &str = "===";
const FILE_BYTES_MAX: usize = 100_000;

/// The most words in a sentence of the narration, which a screen reader speaks.
const WORDS_MAX: usize = 30;

/// The width at which the texts of a picture are wrapped.
const LINE_LENGTH: usize = 120;

/// Checks that every case has the results that its file lists. With `FAULTLINE_UPDATE`, rewrites the files instead.
pub fn cases_have_their_expected_results(_: &Suite) {
    // Cargo runs a crate's tests in the crate's folder.
    let folder = env::current_dir().expect("the folder exists").join("tests/cases");
    let files = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    let mut problems: Vec<String> = files
        .filter(|file| file.extension().is_some_and(|it| it == "txt"))
        .filter_map(|file| check_file(&file).err().map(|why| format!("{}\n{why}", file.display())))
        .collect();
    problems.sort();
    assert!(problems.is_empty(), "{}", problems.join("\n\n"));
}

fn check_file(file: &Path) -> Result<(), String> {
    let expected = fs::read_to_string(file).map_err(|error| error.to_string())?;
    let expected = expected.trim_start_matches('\u{feff}').trim_start();
    let actual = with_actual_results(expected)?;
    match differences(expected, &actual) {
        changes if changes.is_empty() => Ok(()),
        _ if env::var_os("FAULTLINE_UPDATE").is_some() => {
            fs::write(file, actual).map_err(|error| error.to_string())
        }
        changes => Err(format!("{changes}If this is right, run `cargo xtask cases --update`.")),
    }
}

/// Returns the lines that differ, other than by blank lines and trailing spaces.
fn differences(expected: &str, actual: &str) -> String {
    let [expected, actual] = [expected, actual]
        .map(|text| Vec::from_iter(text.lines().map(str::trim_end).filter(|it| !it.is_empty())));
    let describe = |change| match change {
        diff::Result::Left(line) => format!("- {line}\n"),
        diff::Result::Right(line) => format!("+ {line}\n"),
        diff::Result::Both(..) => String::new(),
    };
    diff::slice(&expected, &actual).into_iter().map(describe).collect()
}

/// Runs a case, and returns its text with today's results.
pub fn with_actual_results(case: &str) -> Result<String, String> {
    if case.len() > FILE_BYTES_MAX {
        return Err(format!("A case may have at most {FILE_BYTES_MAX} bytes. Shorten its run."));
    }
    if !case.starts_with('#') {
        return Err("Start the case with a `#` comment that gives its reason.".into());
    }
    let lines = Vec::from_iter(case.lines());
    let runs =
        lines.split(|line| line.trim() == RUN_MARK).map(|run| run_with_results(&run.join("\n")));
    Ok(runs.collect::<Result<Vec<_>, _>>()?.join(&format!("{RUN_MARK}\n")))
}

fn run_with_results(case: &str) -> Result<String, String> {
    let head = case.lines().take_while(|line| !line.starts_with(SECTION_MARK));
    let mut text: String = head.map(|line| format!("{line}\n")).collect();
    let played = PlayedCase::new(&text)?;
    let mut sections: Vec<_> =
        case.lines().filter_map(|line| line.strip_prefix(SECTION_MARK)).map(str::trim).collect();
    // A violation never passes unseen, and a case without sections states that it has none.
    if !sections.contains(&"violations")
        && (sections.is_empty() || !played.outcome.violations.is_empty())
    {
        sections.push("violations");
    }
    for name in sections {
        text += &format!("{SECTION_MARK}{name}\n");
        text.extend(played.section(name)?.into_iter().map(|line| line + "\n"));
    }
    Ok(text)
}

struct PlayedCase {
    script: Script,
    outcome: Outcome,
    /// The time and the sentence of each turning point.
    narration: Vec<(String, String)>,
}

impl PlayedCase {
    /// Plays a script. An `expect` line that fails is an error, so an update cannot accept it.
    fn new(text: &str) -> Result<PlayedCase, String> {
        let script = text.parse::<Script>().map_err(|error| error.to_string())?;
        if let Some(error) = faultline_play::script::condition_errors(&script).first() {
            return Err(error.to_string());
        }
        let (narrator, mut narration) = (Narrator::new(script.setup.lab()), Vec::new());
        let outcome = watch_script(&script, Limits::default(), &mut |step, _| {
            if step.is_turning_point() {
                narration.push((step.time.to_string(), narrator.sentence(step)));
            }
        });
        let outcome = outcome.map_err(|error| error.to_string())?;
        match outcome.problems.first() {
            Some(problem) => Err(format!("line {}: {}", problem.line, problem.message)),
            None => Ok(PlayedCase { script, outcome, narration }),
        }
    }

    fn section(&self, name: &str) -> Result<Vec<String>, String> {
        let (lab, run, scene) = (self.script.setup.lab(), &*self.outcome.run, self.outcome.scene());
        Ok(match name {
            "violations" => scene.violations.iter().map(|it| it.invariant.into()).collect(),
            "faults" => scene.faults.iter().map(describe_fault).collect(),
            "headline" => vec![CheckedHeadline::of(lab, run, &scene).id.into()],
            "users" => {
                let ServedCount { served, waiting, total, .. } = ServedCount::new(run, &scene);
                vec![format!("{served} of {total} served, {waiting} waiting")]
            }
            "picture" => wrap(Drawn::of_scene(lab, scene).texts()),
            "error" => scene.error.into_iter().collect(),
            "shapes" => count_shapes(Drawn::of_scene(lab, scene).marks()),
            "narration" => return self.narration.iter().map(narration_line).collect(),
            _ => {
                return Err(format!(
                    "There is no section `{name}`. Use violations, faults, error, headline, users, picture, shapes or narration."
                ));
            }
        })
    }
}

fn narration_line((time, sentence): &(String, String)) -> Result<String, String> {
    if sentence.split_whitespace().count() > WORDS_MAX {
        return Err(format!("This sentence has more than {WORDS_MAX} words: {sentence}"));
    }
    Ok(format!("{time}  {sentence}"))
}

fn describe_fault(fault: &FaultRecord) -> String {
    let stages = fault.history.iter().map(|it| format!("{} {}", it.stage.word(), it.time));
    format!("{}: {}", fault.what, Vec::from_iter(stages).join(", "))
}

/// Counts the signs and the requests by their meaning, and the other shapes by their colour.
fn count_shapes(marks: &[Mark]) -> Vec<String> {
    let mut counts = BTreeMap::<String, usize>::new();
    let painted = |fill, edge, is_dashed| match (fill, is_dashed) {
        (_, true) => "dashed".into(),
        (Paint::None | Paint::Surface, _) => format!("{edge:?} line"),
        _ => format!("{fill:?}"),
    };
    for mark in marks.iter().filter(|it| it.key.0.0 != "shadow") {
        let (name, count) = match &mark.ink {
            MarkShape::Sign { sign, .. } => (format!("{sign:?} sign"), 1),
            MarkShape::Dot { look, .. } => (format!("{look:?} dot"), 1),
            MarkShape::Text { paint: paint @ (Paint::GoodInk | Paint::BadInk), .. } => {
                (format!("{paint:?} text"), 1)
            }
            MarkShape::Box(it) => (painted(it.fill, it.edge, it.dashed), 1),
            MarkShape::Boxes(it, places) => (painted(it.fill, it.edge, it.dashed), places.len()),
            MarkShape::Outline(it) => (painted(it.fill, it.edge, it.dashed), 1),
            _ => continue,
        };
        *counts.entry(name).or_default() += count;
    }
    let counts = Vec::from_iter(counts.iter().map(|(name, count)| format!("{count} {name}")));
    wrap(counts.iter().map(String::as_str))
}

fn wrap<'a>(texts: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for text in texts.filter(|text| !text.is_empty()) {
        match lines.last_mut().filter(|line| line.len() + text.len() < LINE_LENGTH) {
            Some(line) => *line += &format!(" | {text}"),
            None => lines.push(text.into()),
        }
    }
    lines
}
