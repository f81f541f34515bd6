//! Runs [jobs](faultline_play::jobs) in Web Workers, one per core.
//!
//! Workers are not available in the single-file build or in a sandboxed frame, and a worker may fail to start. The same
//! tasks then run on the page's thread, in short time slices that keep the page responsive.

mod pool;

use gloo_timers::callback::Timeout;
use yew::prelude::Callback;

use faultline_play::jobs::{Job, RunningTask, Schedule, Task, decode, encode};

use crate::browser;
use pool::{TaskId, WorkerPool};

/// Length of one time slice of work on the page's thread, in milliseconds. It limits how long user input has to wait.
pub const SLICE_MS: f64 = 20.0;

/// Runs a serialized task and returns its serialized output, or `None` if the task cannot be read.
pub type TaskFn = fn(&str) -> Option<String>;

/// The kinds of task. To run a task, a worker loads the same code chunk as the view that submitted the task.
#[derive(Clone, Copy)]
pub enum TaskKind {
    Search,
    DesignSearch,
    Seeds,
    Lesson,
    Grading,
}

/// Executes the tasks of one job at a time. Dropping the runner cancels its tasks.
pub struct JobRunner<T: Task> {
    task_kind: TaskKind,
    on_wake: Callback<()>,
    pool: WorkerPool,
    schedule: Schedule<T>,
    /// The tasks that were sent to workers and have not finished.
    in_flight: Vec<(TaskId, T)>,
    /// The task that is running on the page's thread instead of in a worker, with its progress.
    local_task: Option<(T, RunningTask<T::Output>)>,
    slice_timer: Option<Timeout>,
}

impl<T: Task> JobRunner<T> {
    /// Creates a runner, which calls `wake` whenever [`drive`](JobRunner::drive) has something to do. No worker starts
    /// before there is a task for it.
    pub fn new(handler: TaskKind, wake: Callback<()>) -> JobRunner<T> {
        let pool = WorkerPool::new(wake.clone());
        let schedule = Schedule::new(pool.max_workers());
        JobRunner {
            task_kind: handler,
            on_wake: wake,
            pool,
            schedule,
            in_flight: Vec::new(),
            local_task: None,
            slice_timer: None,
        }
    }

    /// Gives the job the outputs that have arrived, and starts further tasks. Returns whether the job has work left.
    pub fn drive(&mut self, job: &mut impl Job<Task = T>) -> bool {
        self.collect_replies();
        while self.schedule.deliver_next_output(job) {}
        while self.pool.has_capacity()
            && let Some(task) = self.schedule.start_next(job)
        {
            let ticket = self.pool.send(self.task_kind, &task.labs(), &encode(&task));
            self.in_flight.push((ticket, task));
        }

        if self.pool.has_failed() {
            self.run_slice(job);
        }

        let is_busy = job.upcoming().next().is_some();
        if !is_busy {
            self.cancel();
        }
        is_busy
    }

    /// Stops all tasks. The job keeps the outputs that it has accepted, and can be driven again.
    pub fn cancel(&mut self) {
        self.pool.stop_busy_workers();
        self.schedule = Schedule::new(self.pool.max_workers());
        self.in_flight = Vec::new();
        self.local_task = None;
        self.slice_timer = None;
    }

    fn collect_replies(&mut self) {
        for (ticket, output) in self.pool.take_replies() {
            let Some(index) = self.in_flight.iter().position(|(sent, _)| *sent == ticket) else {
                continue;
            };
            match output.and_then(|output| decode(&output).ok()) {
                Some(output) => {
                    self.schedule.record_output(&self.in_flight.remove(index).1, output)
                }
                None => self.pool.mark_failed(),
            }
        }
    }

    fn run_slice(&mut self, job: &mut impl Job<Task = T>) {
        let end = browser::now_ms() + SLICE_MS;
        loop {
            let Some(task) = job.upcoming().next() else { return };
            let started = self.local_task.take().filter(|(started, _)| *started == task);
            let (task, mut work) =
                started.unwrap_or_else(|| (task.clone(), RunningTask::new(task.run())));
            loop {
                if browser::now_ms() > end {
                    let wake = self.on_wake.clone();
                    self.local_task = Some((task, work));
                    self.slice_timer = Some(Timeout::new(0, move || wake.emit(())));
                    return;
                }
                if let Some(output) = work.advance() {
                    break job.accept(output);
                }
            }
        }
    }
}
