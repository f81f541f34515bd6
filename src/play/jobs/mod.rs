//! Long computations, split into tasks that can run on any core.
//!
//! A [`Job`] lists the [`Task`]s that it expects to need, and accepts their outputs one at a time. Tasks are pure
//! functions, and the output that a job receives next is always that of the first task in its current list. The job's
//! result therefore does not depend on the number of workers, or on the order in which they finish.
//!
//! [`run`] executes a job on threads. The page uses the same [`Schedule`] with Web Workers, and falls back to running
//! [`RunningTask`] in slices.

mod schedule;
#[cfg(test)]
mod tests;
mod threads;
pub mod wire;

use std::future::{Future, poll_fn};
use std::pin::Pin;
use std::task::{Context, Poll, Waker};

use serde::Serialize;
use serde::de::DeserializeOwned;

pub use schedule::Schedule;
pub use threads::{available_cores, run, with_large_stack};

/// A computation whose output depends only on its own data.
pub trait Task: Clone + PartialEq + Serialize + DeserializeOwned + Send + 'static {
    /// The task's result.
    type Output: Serialize + DeserializeOwned + Send + 'static;

    /// Returns the ids of the labs that must be loaded before the task is deserialized or run.
    fn labs(&self) -> Vec<&'static str>;

    /// Computes the output. The future must await [`pause`] every few milliseconds, and must not await any other
    /// future.
    fn run(self) -> impl Future<Output = Self::Output> + 'static;

    /// Returns the output to use if this task panics. With `None`, the default, the panic propagates and ends the job.
    fn output_after_panic(&self) -> Option<Self::Output> {
        None
    }
}

/// A computation that consists of tasks.
pub trait Job {
    /// The type of its tasks.
    type Task: Task;

    /// Lists the task that is needed now, followed by those that will probably be needed next. A wrong guess only
    /// wastes time. The list is empty if there is nothing to do.
    fn upcoming(&self) -> impl Iterator<Item = Self::Task>;

    /// Accepts the output of the first task of [`upcoming`](Job::upcoming).
    fn accept(&mut self, output: <Self::Task as Task>::Output);
}

/// A task in progress, which advances one slice at a time. Dropping it cancels the task.
pub struct RunningTask<T>(Pin<Box<dyn Future<Output = T>>>);

impl<T> RunningTask<T> {
    /// Wraps a computation that awaits only [`pause`].
    pub fn new(computation: impl Future<Output = T> + 'static) -> RunningTask<T> {
        RunningTask(Box::pin(computation))
    }

    /// Runs the task up to its next pause. Returns the output if the task has finished. After that, this method must
    /// not be called again.
    pub fn advance(&mut self) -> Option<T> {
        match self.0.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            Poll::Ready(output) => Some(output),
            Poll::Pending => None,
        }
    }

    /// Runs to the end.
    pub fn finish(mut self) -> T {
        loop {
            if let Some(output) = self.advance() {
                return output;
            }
        }
    }
}

/// Ends the current slice of a task.
pub async fn pause() {
    let mut has_paused = false;
    poll_fn(
        |_| if std::mem::replace(&mut has_paused, true) { Poll::Ready(()) } else { Poll::Pending },
    )
    .await;
}

/// Runs a job on the calling thread, passing every task and output through JSON as the page's workers do. Tests use
/// this function to show that serialization loses no data.
///
/// # Panics
///
/// Panics if a task or an output cannot be read back.
pub fn run_through_json<J: Job>(job: &mut J) {
    loop {
        let Some(task) = job.upcoming().next() else { return };
        let output = run_serialized::<J::Task>(&encode(&task)).expect("the task can be read");
        job.accept(decode(&output).expect("the output can be read"));
    }
}

/// Serializes a task or an output.
pub fn encode(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("tasks and outputs are plain data")
}

/// Deserializes a task or an output.
pub fn decode<T: DeserializeOwned>(text: &str) -> serde_json::Result<T> {
    serde_json::from_str(text)
}

/// Runs a serialized task and returns its serialized output.
pub fn run_serialized<T: Task>(task: &str) -> serde_json::Result<String> {
    Ok(encode(&RunningTask::new(decode::<T>(task)?.run()).finish()))
}
