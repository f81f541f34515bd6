//! Runs a job on all cores, and shows its progress if standard error is a terminal.

use std::ops::ControlFlow;
use std::time::Duration;

use indicatif::{ProgressBar, ProgressStyle};

use faultline_play::jobs::{self, Job};

/// Returns a progress bar for `total` items. `unit` names the items, such as `runs`. The bar disappears when it is
/// dropped.
pub(super) fn new_progress_bar(total: usize, unit: &'static str) -> ProgressBar {
    let style = ProgressStyle::with_template("{bar:30} {pos} of {len} {msg}, {eta} left");
    ProgressBar::new(total as u64)
        .with_style(style.expect("the template is valid"))
        .with_message(unit)
}

/// Runs a job of unknown length while showing a spinner. `describe` returns the status text next to the spinner.
pub(super) fn run_with_spinner<J: Job>(job: &mut J, describe: impl Fn(&J) -> String) {
    let spinner = ProgressBar::new_spinner();
    spinner.enable_steady_tick(Duration::from_millis(100));
    run_job(job, |job| spinner.set_message(describe(job)));
    spinner.finish_and_clear();
}

/// Runs a job to its end, and calls `on_progress` whenever it has advanced.
pub(super) fn run_job<J: Job>(job: &mut J, mut on_progress: impl FnMut(&J)) {
    jobs::run(job, jobs::available_cores(), |job| {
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

/// Runs a job, and calls `print` whenever it has advanced, to write the new results above the progress bar. A write
/// error cancels the job.
pub(super) fn run_and_print_results<J: Job>(
    job: &mut J,
    bar: &ProgressBar,
    mut print: impl FnMut(&J) -> std::io::Result<()>,
) -> std::io::Result<()> {
    let mut result = Ok(());
    jobs::run(job, jobs::available_cores(), |job| {
        result = print(job);
        if result.is_ok() { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
    });
    bar.finish_and_clear();
    result
}
