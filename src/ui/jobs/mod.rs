//! Runs [jobs](faultline_play::jobs) in Web Workers, one per core.
//!
//! Workers are not available in the single file or in a sandboxed frame, and one may fail to start. The same tasks then
//! run on the page's thread, in slices that keep it responsive.

mod pool;

use gloo_timers::callback::Timeout;
use yew::prelude::Callback;

use faultline_play::jobs::{Job, Schedule, Task, Work, decode, encode};

use crate::browser;
use pool::{Pool, Ticket};

/// Length of a slice on the page's thread, in milliseconds. It bounds the delay in handling input.
pub const SLICE_MS: f64 = 20.0;

/// Runs a serialized task and returns its serialized output, or `None` if the task cannot be read.
pub type TaskFn = fn(&str) -> Option<String>;

/// The kinds of task. A worker runs each kind with code from the chunk of the view that submits it.
#[derive(Clone, Copy)]
pub enum TaskKind {
    Search,
    DesignSearch,
    Seeds,
    Lesson,
    Grading,
}

/// Executes the tasks of one job at a time. Dropping it cancels them.
pub struct Runner<T: Task> {
    handler: TaskKind,
    wake: Callback<()>,
    pool: Pool,
    schedule: Schedule<T>,
    /// The tasks that were sent to workers and have not finished.
    in_flight: Vec<(Ticket, T)>,
    /// The task that runs on this thread, and the timer of its next slice.
    local: Option<(T, Work<T::Output>)>,
    timer: Option<Timeout>,
}

impl<T: Task> Runner<T> {
    /// Creates a runner, which calls `wake` whenever [`drive`](Runner::drive) has something to do. No worker starts
    /// before there is a task for it.
    pub fn new(handler: TaskKind, wake: Callback<()>) -> Runner<T> {
        let pool = Pool::new(wake.clone());
        let schedule = Schedule::new(pool.size());
        Runner { handler, wake, pool, schedule, in_flight: Vec::new(), local: None, timer: None }
    }

    /// Gives the job the outputs that have arrived, and starts further tasks. Returns whether it has work left.
    pub fn drive(&mut self, job: &mut impl Job<Task = T>) -> bool {
        self.collect_replies();
        while self.schedule.deliver(job) {}
        while self.pool.has_capacity()
            && let Some(task) = self.schedule.start(job)
        {
            let ticket = self.pool.send(self.handler, &task.labs(), &encode(&task));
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
        self.schedule = Schedule::new(self.pool.size());
        (self.in_flight, self.local, self.timer) = (Vec::new(), None, None);
    }

    fn collect_replies(&mut self) {
        for (ticket, output) in self.pool.take_replies() {
            let Some(index) = self.in_flight.iter().position(|(sent, _)| *sent == ticket) else {
                continue;
            };
            match output.and_then(|output| decode(&output).ok()) {
                Some(output) => self.schedule.finish(&self.in_flight.remove(index).1, output),
                None => self.pool.fail(),
            }
        }
    }

    fn run_slice(&mut self, job: &mut impl Job<Task = T>) {
        let end = browser::now_ms() + SLICE_MS;
        loop {
            let Some(task) = job.upcoming().next() else { return };
            let started = self.local.take().filter(|(started, _)| *started == task);
            let (task, mut work) = started.unwrap_or_else(|| (task.clone(), Work::new(task.run())));
            loop {
                if browser::now_ms() > end {
                    let wake = self.wake.clone();
                    (self.local, self.timer) =
                        (Some((task, work)), Some(Timeout::new(0, move || wake.emit(()))));
                    return;
                }
                if let Some(output) = work.advance() {
                    break job.accept(output);
                }
            }
        }
    }
}
