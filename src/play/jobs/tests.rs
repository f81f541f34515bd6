use std::ops::ControlFlow;

use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};
use serde::{Deserialize, Serialize};

use super::{Job, RunningTask, Schedule, Task, pause, run, run_through_json};

/// Computes the next number of a Collatz sequence. It panics at `PANICKING_INPUT`, and never ends at `NONTERMINATING_INPUT`.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct CollatzStep(u64);

const PANICKING_INPUT: u64 = 1_000_000;
const NONTERMINATING_INPUT: u64 = 0;

impl Task for CollatzStep {
    type Output = u64;

    fn labs(&self) -> Vec<&'static str> {
        Vec::new()
    }

    async fn run(self) -> u64 {
        assert_ne!(self.0, PANICKING_INPUT, "the task failed");
        pause().await;
        if self.0 == NONTERMINATING_INPUT {
            loop {
                pause().await;
            }
        }
        if self.0.is_multiple_of(2) { self.0 / 2 } else { 3 * self.0 + 1 }
    }
}

/// A job that computes a Collatz sequence. The first field holds the numbers so far. The job predicts its upcoming
/// tasks, often wrongly, by halving the last number until it is no greater than the second field.
struct CollatzJob(Vec<u64>, u64);

impl Job for CollatzJob {
    type Task = CollatzStep;

    fn upcoming(&self) -> impl Iterator<Item = CollatzStep> {
        let last = self.0.last().copied().filter(|last| *last > 1);
        std::iter::successors(last, |number| (*number > self.1).then_some(number / 2))
            .map(CollatzStep)
    }

    fn accept(&mut self, output: u64) {
        self.0.push(output);
    }
}

const COLLATZ_FROM_SEVEN: [u64; 17] =
    [7, 22, 11, 34, 17, 52, 26, 13, 40, 20, 10, 5, 16, 8, 4, 2, 1];

#[test]
fn job_result_is_independent_of_the_thread_count() {
    for threads in [0, 1, 2, 7] {
        let mut job = CollatzJob(vec![7], 1);
        run(&mut job, threads, |_| ControlFlow::Continue(()));
        assert_eq!(job.0, COLLATZ_FROM_SEVEN);
    }
    let mut job = CollatzJob(vec![7], 1);
    run_through_json(&mut job);
    assert_eq!(job.0, COLLATZ_FROM_SEVEN);
}

#[test]
fn cancelling_stops_the_tasks_that_are_running() {
    // After 7, the job predicts the inputs 3, 1 and 0. The task for 0 never ends unless it is cancelled.
    let mut job = CollatzJob(vec![7], NONTERMINATING_INPUT);
    run(&mut job, 4, |_| ControlFlow::Break(()));
    assert_eq!(job.0, [7, 22]);
}

#[test]
#[should_panic(expected = "the task failed")]
fn a_panic_in_a_task_reaches_the_caller() {
    run(&mut CollatzJob(vec![PANICKING_INPUT], PANICKING_INPUT), 2, |_| ControlFlow::Continue(()));
}

proptest! {
    #![
        proptest_config(
            Config { rng_seed: RngSeed::Fixed(1), cases: 64, failure_persistence: None, ..Config::default() }
        )
    ]

    #[test]
    fn job_result_is_independent_of_task_completion_order(
        workers in 1..5usize, picks in prop::collection::vec(0..64usize, 300)
    ) {
        let mut job = CollatzJob(vec![7], 1);
        let mut schedule = Schedule::new(workers);
        let mut running: Vec<CollatzStep> = Vec::new();
        for pick in picks {
            while schedule.deliver_next_output(&mut job) {}
            running.extend(std::iter::from_fn(|| schedule.start_next(&job)).take(workers - running.len()));
            if !running.is_empty() {
                let task = running.remove(pick % running.len());
                schedule.record_output(&task, RunningTask::new(task.clone().run()).finish());
            }
        }
        prop_assert_eq!(job.0, COLLATZ_FROM_SEVEN);
    }
}
