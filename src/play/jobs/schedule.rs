//! Decides which tasks to start, and delivers their outputs in order.

use super::{Job, Task};

/// Number of upcoming tasks per worker that may be started before their outputs are needed, so that one slow task does
/// not leave the other workers idle.
const LOOKAHEAD_TASKS_PER_WORKER: usize = 8;

/// The tasks of a job that are running or waiting to be accepted.
pub struct Schedule<T: Task> {
    /// Each task that has started, with its output once it has finished.
    started: Vec<(T, Option<T::Output>)>,
    /// How many of the job's upcoming tasks are candidates for being started.
    lookahead: usize,
}

impl<T: Task> Schedule<T> {
    /// Creates a schedule for this many workers.
    pub fn new(workers: usize) -> Schedule<T> {
        Schedule { started: Vec::new(), lookahead: workers.max(1) * LOOKAHEAD_TASKS_PER_WORKER }
    }

    /// Returns the most urgent task that has not started, and marks it as started.
    pub fn start_next(&mut self, job: &impl Job<Task = T>) -> Option<T> {
        if self.started.len() >= 2 * self.lookahead {
            let wanted: Vec<T> = job.upcoming().take(self.lookahead).collect();
            self.started.retain(|(task, _)| wanted.contains(task));
        }

        let task = job
            .upcoming()
            .take(self.lookahead)
            .find(|task| self.index_of_started(task).is_none())?;
        self.started.push((task.clone(), None));
        Some(task)
    }

    /// Records the output of a task.
    pub fn record_output(&mut self, task: &T, output: T::Output) {
        if let Some(index) = self.index_of_started(task) {
            self.started[index].1 = Some(output);
        }
    }

    /// Gives the job the output that it needs next. Returns false if that output is not there yet.
    pub fn deliver_next_output(&mut self, job: &mut impl Job<Task = T>) -> bool {
        let index = job.upcoming().next().and_then(|task| self.index_of_started(&task));
        let Some(index) = index.filter(|index| self.started[*index].1.is_some()) else {
            return false;
        };
        self.started.remove(index).1.into_iter().for_each(|output| job.accept(output));
        true
    }

    fn index_of_started(&self, task: &T) -> Option<usize> {
        self.started.iter().position(|(other, _)| other == task)
    }
}
