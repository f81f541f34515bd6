//! Measures the stages of a test run, and reports where its time went and what it left out.

use anyhow::{Error, Result};
use faultline_build::shell::processor_time;
use std::sync::Mutex;
use std::time::{Duration, Instant};

const SLOWEST_TEST_COUNT: usize = 20;
const NOT_POISONED: &str = "the lock is not poisoned";

pub struct Stages {
    started: Instant,
    /// The start, the duration and the processor time of each finished stage.
    finished: Mutex<Vec<([Duration; 3], &'static str)>>,
    tests: Mutex<Vec<(Duration, String)>>,
    /// The tests that were left out, each with the way to get its tool.
    omissions: Mutex<Vec<String>>,
}

impl Stages {
    /// Runs the stages of `work`, and prints their times even if one fails.
    pub fn report(work: impl FnOnce(&Stages) -> Result<()>) -> Result<()> {
        let started = Instant::now();
        let stages = Stages {
            started,
            finished: Mutex::default(),
            tests: Mutex::default(),
            omissions: Mutex::default(),
        };
        let result = work(&stages);

        let omissions = std::mem::take(&mut *stages.omissions.lock().expect(NOT_POISONED));
        stages.print_summary();
        if result.is_ok() {
            let passed = if omissions.is_empty() { "all stages" } else { "the stages that ran" };
            eprintln!("\n{passed} passed in {} s", started.elapsed().as_secs());
        }
        for omission in omissions {
            eprintln!("\n{omission}");
        }
        result
    }

    /// Notes that some tests cannot run, for the end of the report.
    pub fn omit(&self, tests: &str, why: &Error) {
        self.omissions.lock().expect(NOT_POISONED).push(format!("NOT RUN: {tests}\n{why:#}"));
    }

    pub fn run<T>(&self, name: &'static str, stage: impl FnOnce() -> Result<T>) -> Result<T> {
        self.run_with_clock(name, processor_time, stage)
    }

    /// Runs a stage that no other overlaps, and counts all of the machine's work for it. That includes a browser's
    /// processes, for which no parent waits.
    pub fn run_alone(&self, name: &'static str, stage: impl FnOnce() -> Result<()>) -> Result<()> {
        self.run_with_clock(name, || machine_time().unwrap_or_else(processor_time), stage)
    }

    fn run_with_clock<T>(
        &self,
        name: &'static str,
        clock: fn() -> Duration,
        stage: impl FnOnce() -> Result<T>,
    ) -> Result<T> {
        let start = self.started.elapsed();
        let used = clock();
        eprintln!("\n── {name} ── (at {} s)", start.as_secs());
        let result = stage();
        let times = [start, self.started.elapsed() - start, clock().saturating_sub(used)];
        self.finished.lock().expect(NOT_POISONED).push((times, name));
        result
    }

    pub fn record_test(&self, name: String, took: Duration) {
        self.tests.lock().expect(NOT_POISONED).push((took, name));
    }

    fn print_summary(self) {
        let mut tests = self.tests.into_inner().expect(NOT_POISONED);
        tests.sort();
        if !tests.is_empty() {
            eprintln!("\nthe slowest of {} tests, including their waits for a core", tests.len());
        }

        for (took, name) in tests.iter().rev().take(SLOWEST_TEST_COUNT) {
            eprintln!("{:>7.1} s  {name}", took.as_secs_f64());
        }

        let mut stages = self.finished.into_inner().expect(NOT_POISONED);
        stages.sort();
        if !stages.is_empty() {
            eprintln!("\n{:<24}{:>10}{:>10}{:>14}", "stage", "start, s", "took, s", "processor, s");
        }

        for (times, name) in stages {
            let [start, took, processor] = times.map(|time| time.as_secs());
            eprintln!("{name:<24}{start:>10}{took:>10}{processor:>14}");
        }
    }
}

/// Returns the processor time of all programs since the machine started. Works only on Linux.
fn machine_time() -> Option<Duration> {
    let stat = std::fs::read_to_string("/proc/stat").ok()?;
    let hundredths = stat.split_whitespace().skip(1).take(3).map(|it| it.parse::<u64>().ok());
    Some(Duration::from_millis(10 * hundredths.sum::<Option<u64>>()?))
}
