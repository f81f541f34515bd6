//! Runs compiled test programs, and records the time of each test.

use anyhow::{Result, ensure};
use faultline_build::shell::{capture_stdout, in_parallel, read_lines};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Mutex;
use std::thread;
use std::time::Duration;

use crate::stages::Stages;

#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub struct TestProgram {
    /// The folder of its package.
    pub folder: PathBuf,
    pub name: String,
    pub file: PathBuf,
    /// Whether `cargo test` runs it without being asked to. Browser tests are not run.
    pub is_native: bool,
}

impl TestProgram {
    /// Returns a run with these arguments for the test harness, such as parts of the tests' names.
    pub fn with_args(&self, args: &[impl AsRef<str>]) -> TestRun {
        let mut command = Command::new(&self.file);
        command.current_dir(&self.folder).args(args.iter().map(AsRef::as_ref));
        TestRun { name: self.name.clone(), command }
    }

    pub fn whole(&self) -> TestRun {
        self.with_args(&[""; 0])
    }

    /// Returns whether the name of any test contains one of these texts.
    pub fn has_match(&self, filters: &[String]) -> bool {
        let list =
            capture_stdout(self.with_args(filters).command.args(["--list", "--format=terse"]));
        list.is_none_or(|names| !names.is_empty())
    }

    /// Returns the id of the lab that the program tests.
    pub fn lab(&self) -> Option<&str> {
        self.folder
            .file_name()?
            .to_str()
            .filter(|_| self.folder.with_file_name("").ends_with("src/labs"))
    }
}

pub struct TestRun {
    name: String,
    command: Command,
}

impl TestRun {
    pub fn env(mut self, name: &str, value: &str) -> TestRun {
        self.command.env(name, value);
        self
    }

    /// Runs browser tests on the site in this folder.
    pub fn run_in_browser(mut self, site: &Path, stages: &Stages) -> Result<()> {
        // A test spends part of its time waiting for its browser.
        let threads = 2 * thread::available_parallelism()?.get();
        self.command.env("FAULTLINE_DIST", site).arg(format!("--test-threads={threads}"));
        stages.run_alone("browser tests", || run_all([self], stages))
    }

    /// Prints failures and the result, and returns whether all tests passed.
    fn passes(&mut self, stages: &Stages) -> bool {
        // The harness reports times only as an unstable option.
        self.command.env("RUSTC_BOOTSTRAP", "1").args(["-Zunstable-options", "--report-time"]);
        let result = read_lines(&mut self.command, |line| match passed_test(line) {
            Some((test, took)) => stages.record_test(format!("{} {test}", self.name), took),
            None if line.starts_with("test result:") => println!("{}\n{line}", self.name),
            None if line.is_empty() || line.starts_with("running ") => {}
            None => println!("{line}"),
        });
        result.inspect_err(|error| eprintln!("{error:#}")).is_ok()
    }
}

/// Parses a line such as `test a::b ... ok <0.250s>`.
fn passed_test(line: &str) -> Option<(&str, Duration)> {
    let (name, seconds) =
        line.strip_prefix("test ")?.strip_suffix("s>")?.split_once(" ... ok <")?;
    Some((name, Duration::try_from_secs_f64(seconds.parse().ok()?).ok()?))
}

/// Runs all programs, even after a failure. Two run at a time, so that the cores stay busy during a program's last test.
pub fn run_all(runs: impl IntoIterator<Item = TestRun>, stages: &Stages) -> Result<()> {
    let queue = Mutex::new(runs.into_iter().collect::<Vec<_>>().into_iter());
    let work = || {
        let runs = std::iter::from_fn(|| queue.lock().expect("the lock is not poisoned").next());
        Ok(runs.filter_map(|mut run| (!run.passes(stages)).then_some(run.name)).collect::<Vec<_>>())
    };
    let failed = <[_; 2]>::from(in_parallel(work, work)?).concat();
    ensure!(failed.is_empty(), "tests failed in {}", failed.join(", "));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_passed_test_is_timed_instead_of_printed() {
        assert_eq!(
            passed_test("test a::b ... ok <0.250s>"),
            Some(("a::b", Duration::from_millis(250)))
        );
        assert_eq!(passed_test("test a::b ... FAILED <0.250s>"), None);
    }
}
