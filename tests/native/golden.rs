//! Golden tests of the narration. Each file in `tests/golden` is named after the behaviour that it shows. The file has
//! a script above the line `---`, and the expected narration of the run's notable steps below that line.
//!
//! `FAULTLINE_UPDATE=1 cargo test --test native golden` rewrites the expected narration. Review the diff afterwards.

use std::fs;
use std::path::{Path, PathBuf};

use faultline::play::narrate::Narrator;
use faultline::play::{Limits, Script, watch_script};
use faultline::sim::Step;

const SEPARATOR: &str = "\n---\n";

fn golden_files() -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden");
    let entries = fs::read_dir(folder).expect("the folder can be read");
    let mut files: Vec<PathBuf> =
        entries.map(|entry| entry.expect("the entry can be read").path()).collect();
    files.sort();
    files
}

/// Runs a script, and returns the narration of its notable steps.
fn narrate_script(name: &str, text: &str) -> String {
    let script: Script = text.parse().unwrap_or_else(|error| panic!("{name}: {error}"));
    let narrator = Narrator::new(script.setup.lab());
    let mut actual = String::new();
    let outcome = watch_script(&script, Limits::default(), &mut |step, _| {
        if step.is_turning_point() {
            actual.push_str(&format_step(step, &narrator));
        }
    });
    let outcome = outcome.unwrap_or_else(|error| panic!("{name}: {error}"));
    assert!(outcome.problems.is_empty(), "{name}: {:#?}", outcome.problems);
    actual
}

fn format_step(step: &Step, narrator: &Narrator) -> String {
    let ms = step.time.0 / 1_000;
    format!("{:>4}.{:03} s  {}\n", ms / 1_000, ms % 1_000, narrator.sentence(step))
}

#[test]
fn the_narration_matches_the_golden_files() {
    let files = golden_files();
    assert!(files.len() >= 8, "there are lessons");
    let update = std::env::var_os("FAULTLINE_UPDATE").is_some();
    let mut wrong = Vec::new();
    for file in files {
        let name = file.file_stem().expect("it has a name").to_string_lossy().into_owned();
        let golden = fs::read_to_string(&file).expect("the file is text");
        let (script, expected) = golden.split_once(SEPARATOR).unwrap_or((&golden, ""));
        let actual = narrate_script(&name, script);
        if actual == expected {
            continue;
        }
        if update {
            let whole = format!("{}{SEPARATOR}{actual}", script.trim_end());
            fs::write(&file, whole).expect("the file can be written");
        } else {
            wrong.push(format!("{name}:\n{}", first_difference(expected, &actual)));
        }
    }
    assert!(wrong.is_empty(), "{}\nFAULTLINE_UPDATE=1 writes them anew.", wrong.join("\n"));
}

fn first_difference(expected: &str, actual: &str) -> String {
    let (mut expected, mut actual) = (expected.lines(), actual.lines());
    loop {
        match (expected.next(), actual.next()) {
            (Some(expected), Some(actual)) if expected == actual => {}
            (expected, actual) => {
                let end = "(the end)";
                return format!("- {}\n+ {}", expected.unwrap_or(end), actual.unwrap_or(end));
            }
        }
    }
}

#[test]
fn every_golden_file_has_an_expectation_and_a_description() {
    for file in golden_files() {
        let text = fs::read_to_string(&file).expect("the file is text");
        assert!(text.starts_with("# "), "{} does not say what it shows", file.display());
        assert!(text.contains(" expect "), "{} expects nothing", file.display());
    }
}

#[test]
fn narration_lines_have_at_most_30_words() {
    for file in golden_files() {
        let text = fs::read_to_string(&file).expect("the file is text");
        let (_, actual) = text.split_once(SEPARATOR).expect("there is a lower half");
        for line in actual.lines() {
            // The timestamp is not read aloud.
            let words = line.split_whitespace().count() - 2;
            assert!(words <= 30, "{words} words in {}: {line}", file.display());
        }
    }
}
