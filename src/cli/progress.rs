//! Runs a job on all cores, and shows its progress if standard error is a terminal.

use std::ops::ControlFlow;
use std::time::Duration;

use indicatif::{ProgressBar, ProgressStyle};

use faultline_play::jobs::{self, Job};

/// Returns a bar for `total` items, such as `runs`. It disappears when it is dropped.
pub(super) fn bar(total: usize, unit: &'static str) -> ProgressBar {
    let style = ProgressStyle::with_template("{bar:30} {pos} of {len} {msg}, {eta} left");
    ProgressBar::new(total as u64)
        .with_style(style.expect("the template is valid"))
        .with_message(unit)
}

/// Runs a job of unknown length. `describe` returns its status text.
pub(super) fn run_with_spinner<J: Job>(job: &mut J, describe: impl Fn(&J) -> String) {
    let spinner = ProgressBar::new_spinner();
    spinner.enable_steady_tick(Duration::from_millis(100));
    run(job, |job| spinner.set_message(describe(job)));
    spinner.finish_and_clear();
}

/// Runs a job to its end, and calls `on_progress` whenever it has advanced.
pub(super) fn run<J: Job>(job: &mut J, mut on_progress: impl FnMut(&J)) {
    jobs::run(job, jobs::cores(), |job| {
        on_progress(job);
        ControlFlow::Continue(())
    });
}

/// A job that consists of a fixed list of tasks.
pub(super) struct TaskListJob<T: jobs::Task> {
    pub tasks: Vec<T>,
    /// The outputs so far, in the order of the tasks.
    pub outputs: Vec<T::Output>,
}

impl<T: jobs::Task> Job for TaskListJob<T> {
    type Task = T;

    fn upcoming(&self) -> impl Iterator<Item = T> {
        self.tasks[self.outputs.len()..].iter().cloned()
    }

    fn accept(&mut self, output: T::Output) {
        self.outputs.push(output);
    }
}

/// Runs a job, and lets `print` write its new results above a progress bar. An error in writing cancels the job.
pub(super) fn run_printing<J: Job>(
    job: &mut J,
    bar: &ProgressBar,
    mut print: impl FnMut(&J) -> std::io::Result<()>,
) -> std::io::Result<()> {
    let mut result = Ok(());
    jobs::run(job, jobs::cores(), |job| {
        result = print(job);
        if result.is_ok() { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
    });
    bar.finish_and_clear();
    result
}
