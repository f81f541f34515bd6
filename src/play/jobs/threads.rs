//! Runs a job on native threads.

use std::ops::ControlFlow;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, mpsc};
use std::thread;

use super::{Job, RunningTask, Schedule, Task};

/// Stack size of a thread, in bytes. It is large because the Python interpreter is recursive.
const STACK_SIZE: usize = 32 << 20;

/// Returns the number of cores that this process may use.
pub fn available_cores() -> usize {
    thread::available_parallelism().map_or(1, usize::from)
}

/// Calls a function on a thread with the stack of a job. A main thread's stack may be as small as 1 MiB, as on Windows.
pub fn with_large_stack<T: Send>(work: impl FnOnce() -> T + Send) -> T {
    thread::scope(|scope| {
        let thread = thread::Builder::new().stack_size(STACK_SIZE).spawn_scoped(scope, work);
        thread.expect("a thread starts").join().unwrap_or_else(|panic| resume_unwind(panic))
    })
}

/// Runs a job on `threads` threads until the job has nothing left to do. `on_output` is called after each output that
/// the job accepts, and can cancel the job.
pub fn run<J: Job>(
    job: &mut J,
    threads: usize,
    mut on_output: impl FnMut(&mut J) -> ControlFlow<()>,
) {
    let threads = threads.max(1);
    let (send_task, tasks) = mpsc::channel::<J::Task>();
    let (send_output, outputs) = mpsc::channel();
    let tasks = &Mutex::new(tasks);

    let is_over = &AtomicBool::new(false);
    thread::scope(|scope| {
        for send_output in vec![send_output; threads] {
            let serve = move || {
                while let Ok(task) =
                    { tasks.lock().expect("no thread panics with the lock").recv() }
                {
                    let result = catch_unwind(AssertUnwindSafe(|| {
                        run_unless_cancelled(task.clone(), is_over)
                    }));
                    // The receiver is gone once the job is over.
                    _ = send_output.send((task, result));
                }
            };

            thread::Builder::new()
                .stack_size(STACK_SIZE)
                .spawn_scoped(scope, serve)
                .expect("a thread starts");
        }

        // Move the sender into this closure, so that a panic drops it and the worker threads exit.
        let send_task = send_task;
        let mut schedule = Schedule::new(threads);
        let mut running = 0;
        while job.upcoming().next().is_some() {
            if schedule.deliver_next_output(job) {
                if on_output(job).is_break() {
                    break;
                }
            } else if running < threads
                && let Some(task) = schedule.start_next(job)
            {
                send_task.send(task).expect("the threads are waiting");
                running += 1;
            } else {
                let (task, result) = outputs.recv().expect("a task is running");
                running -= 1;
                let output = result.unwrap_or_else(|panic| {
                    Some(task.output_after_panic().unwrap_or_else(|| resume_unwind(panic)))
                });
                schedule.record_output(&task, output.expect("no task has been cancelled"));
            }
        }
        is_over.store(true, Ordering::Relaxed);
    });
}

/// Runs a task to its end, unless the job ends first.
fn run_unless_cancelled<T: Task>(task: T, is_over: &AtomicBool) -> Option<T::Output> {
    let mut work = RunningTask::new(task.run());
    while !is_over.load(Ordering::Relaxed) {
        if let Some(output) = work.advance() {
            return Some(output);
        }
    }
    None
}
