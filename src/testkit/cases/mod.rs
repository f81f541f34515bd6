//! Runs the text files in a lab's `tests/cases`. Each has a reason, a script, assertions about the end of the run, and
//! any sections of recorded results:
//!
//! ```text
//! # A charge cannot be undone, so nothing recovers from a second one.
//! lab request variant=forgets-numbers
//! 1s cut s1 c1
//! 2s stop
//! shows "charged twice" in section error
//! --- violations
//! charged-once
//! ```
//!
//! An update rewrites only the sections, so it cannot accept a mistake that an assertion describes.

mod assertion;
mod elements;
mod played;
mod recording;
mod telling;
mod vocabulary;

use std::path::Path;
use std::{env, fs};

use faultline_play::Script;
use faultline_play::script::Action;

use crate::Suite;
pub(crate) use assertion::Assertion;
use played::PlayedCase;
use telling::Telling;
pub use telling::describe_moment;
pub use vocabulary::Vocabulary;

const SECTION_MARK: &str = "--- ";
/// The line between two runs that a case contrasts.
const RUN_MARK: &str = "===";
const FILE_BYTES_MAX: usize = 100_000;

/// Checks that every case has the results that its file lists. With `FAULTLINE_UPDATE`, rewrites the files instead.
pub fn cases_have_their_expected_results(_: &Suite) {
    // Cargo runs a crate's tests in the crate's folder.
    let lab_folder = env::current_dir().expect("the folder exists");
    let vocabulary = Vocabulary::of(&lab_folder);

    let entries = fs::read_dir(lab_folder.join("tests/cases")).into_iter().flatten().flatten();
    let mut problems: Vec<String> = entries
        .map(|entry| entry.path())
        .filter(|file| file.extension().is_some_and(|it| it == "txt"))
        .filter_map(|file| {
            check_file(&file, &vocabulary).err().map(|why| format!("{}\n{why}", file.display()))
        })
        .collect();
    problems.sort();

    assert!(problems.is_empty(), "{}", problems.join("\n\n"));
}

/// Checks one case. With `FAULTLINE_UPDATE`, rewrites its sections if they differ.
pub(crate) fn check_file(file: &Path, vocabulary: &Vocabulary) -> Result<(), String> {
    let expected = recording::read(file)?;
    let actual = with_actual_results(&expected, vocabulary)?;
    recording::compare(file, &expected, &actual)
}

/// Runs a case, checks its assertions, and returns its text with today's results.
pub fn with_actual_results(case: &str, vocabulary: &Vocabulary) -> Result<String, String> {
    let runs = read_runs(case)?;
    let texts: Result<Vec<_>, _> = runs.iter().map(|run| run.with_results(vocabulary)).collect();
    Ok(texts?.join(&format!("{RUN_MARK}\n")))
}

/// One run of a case.
pub struct CaseRun<'a> {
    /// The lines before the first section.
    head: Vec<&'a str>,
    script: Script,
    assertions: Vec<Assertion>,
    tellings: Vec<Telling>,
    /// The names of the recorded sections.
    pub sections: Vec<&'a str>,
}

/// Parses a case without playing it.
pub fn read_runs(case: &str) -> Result<Vec<CaseRun<'_>>, String> {
    if case.len() > FILE_BYTES_MAX {
        return Err(format!("A case may have at most {FILE_BYTES_MAX} bytes. Shorten its run."));
    }
    if !case.starts_with('#') {
        return Err("Start the case with a `#` comment that gives its reason.".into());
    }

    let lines: Vec<_> = case.lines().collect();
    lines.split(|line| line.trim() == RUN_MARK).map(CaseRun::read).collect()
}

impl<'a> CaseRun<'a> {
    fn read(lines: &[&'a str]) -> Result<CaseRun<'a>, String> {
        let head_length = lines.iter().take_while(|line| !line.starts_with(SECTION_MARK)).count();
        let (head, recorded) = lines.split_at(head_length);
        if let Some(line) = recorded
            .iter()
            .find(|line| line.parse::<Assertion>().is_ok() || Telling::read(line).is_some())
        {
            return Err(format!(
                "Move `{line}` above the first section, or an update would delete it."
            ));
        }

        // Assertions follow the script, so the lines of a program or a design may start with any word.
        let is_script = |line: &&str| {
            let line = line.trim();
            !line.is_empty() && !line.starts_with('#') && !assertion::has_keyword(line)
        };
        let script_length = head.iter().rposition(is_script).map_or(0, |last| last + 1);
        let (script, rest) = head.split_at(script_length);
        let assertions = rest
            .iter()
            .filter(|line| assertion::has_keyword(line) && Telling::read(line).is_none());
        let sections = recorded.iter().filter_map(|line| line.strip_prefix(SECTION_MARK));

        Ok(CaseRun {
            head: head.to_vec(),
            script: script.join("\n").parse::<Script>().map_err(|error| error.to_string())?,
            assertions: assertions.map(|line| line.parse()).collect::<Result<_, _>>()?,
            tellings: rest.iter().filter_map(|line| Telling::read(line)).collect(),
            sections: sections.map(str::trim).collect(),
        })
    }

    /// Returns whether the run has an `expect`, `shows`, `tells` or `never` line.
    pub fn has_assertion(&self) -> bool {
        let mut actions = self.script.lines.iter().map(|line| &line.act);
        !self.assertions.is_empty()
            || !self.tellings.is_empty()
            || actions.any(|action| matches!(action, Action::Expect(..)))
    }

    fn with_results(&self, vocabulary: &Vocabulary) -> Result<String, String> {
        let played = PlayedCase::new(&self.script)?;
        let failures = self.assertions.iter().filter_map(|it| it.check(&played, vocabulary).err());
        let failures: Vec<_> =
            failures.chain(self.tellings.iter().filter_map(|it| it.check(&played).err())).collect();
        if !failures.is_empty() {
            return Err(failures.join("\n"));
        }

        // A violation never passes unseen, and a case with only a script states that it has none.
        let mut sections = self.sections.clone();
        let is_only_script =
            sections.is_empty() && self.assertions.is_empty() && self.tellings.is_empty();
        if !sections.contains(&"violations") && (is_only_script || played.has_violation()) {
            sections.push("violations");
        }

        let mut text: String = self.head.iter().map(|line| format!("{line}\n")).collect();
        for name in sections {
            text += &format!("{SECTION_MARK}{name}\n");
            text.extend(played.section(name)?.into_iter().map(|line| line + "\n"));
        }
        Ok(text)
    }
}
