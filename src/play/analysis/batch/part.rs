//! Runs a batch as a job in which each task plays a few consecutive runs.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use faultline_kit::Setup;
use faultline_sim::{Span, StepIndex, Time};

use super::{Batch, Measure, RunResult};
use crate::jobs::{Job, Task, pause, wire};
use crate::replay::PastActions;
use crate::{Limits, Script};

/// Approximate number of parts into which a batch is split. A large batch has more parts, because a part has at most
/// [`RUNS_PER_PART_MAX`] runs.
const TARGET_PART_COUNT: usize = 200;
const RUNS_PER_PART_MAX: usize = 25;
/// Number of steps that a task runs before it yields.
const STEPS_PER_SLICE: u64 = 200;

/// Some consecutive runs of a [`Batch`].
#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[serde(into = "SerializedPart", try_from = "SerializedPart")]
pub struct BatchPart {
    /// The indexes of the runs in the whole batch.
    runs: Range<usize>,
    script: Script,
    actions: Option<PastActions>,
    setups: Vec<Setup>,
    measures: Vec<Measure>,
    limits: Limits,
}

/// The result of one run of a [`BatchPart`].
#[derive(Serialize, Deserialize)]
pub struct PartResult {
    values: Vec<Option<u64>>,
    violations: Vec<String>,
    problems: Vec<String>,
    steps: StepIndex,
    time: Time,
    replayed: Option<SerializedScript>,
}

impl Task for BatchPart {
    type Output = Vec<PartResult>;

    fn labs(&self) -> Vec<&'static str> {
        vec![self.script.setup.lab().id]
    }

    async fn run(self) -> Vec<PartResult> {
        let BatchPart { runs, script, actions, setups, measures, limits } = self;
        let mut batch = Batch {
            script,
            actions,
            setups,
            sweep: None,
            measures,
            run_indexes: runs,
            limits,
            results: Vec::new(),
            current_run: None,
        };

        while batch.advance(STEPS_PER_SLICE) {
            pause().await;
        }

        let result =
            |RunResult { values, violations, problems, steps, time, replayed, .. }| PartResult {
                replayed: replayed.map(|it| SerializedScript(*it)),
                violations: violations.into_iter().map(String::from).collect(),
                values,
                problems,
                steps,
                time,
            };
        batch.results.into_iter().map(result).collect()
    }
}

impl Job for Batch {
    type Task = BatchPart;

    fn upcoming(&self) -> impl Iterator<Item = BatchPart> {
        let length = (self.total_runs() / TARGET_PART_COUNT).clamp(1, RUNS_PER_PART_MAX);
        let end = self.run_indexes.end;
        (self.run_indexes.start + self.results.len()..end).step_by(length).map(move |first| {
            BatchPart {
                runs: first..end.min(first + length),
                script: self.script.clone(),
                actions: self.actions.clone(),
                setups: self.setups.clone(),
                measures: self.measures.clone(),
                limits: self.limits,
            }
        })
    }

    fn accept(&mut self, results: Vec<PartResult>) {
        self.current_run = None;
        let invariants = self.script.setup.lab().invariants;
        let declared = |name: &String| {
            invariants.iter().find(|it| it.name == name).map_or("an invariant", |it| it.name)
        };

        for PartResult { values, violations, problems, steps, time, replayed } in results {
            let replayed = replayed.map(|it| it.0.into());
            let (setup, seed) = self.next_setup_and_seed();
            let violations = violations.iter().map(declared).collect();
            self.results.push(RunResult {
                setup,
                seed,
                values,
                violations,
                problems,
                steps,
                time,
                replayed,
            });
        }
    }
}

#[derive(Serialize, Deserialize)]
struct SerializedPart {
    runs: Range<usize>,
    #[serde(with = "wire::script")]
    script: Script,
    actions: Option<PastActions>,
    setups: Vec<SerializedSetup>,
    measures: Vec<String>,
    limits: (StepIndex, Span, Span),
}

#[derive(Serialize, Deserialize)]
struct SerializedSetup(#[serde(with = "wire::setup")] Setup);

#[derive(Serialize, Deserialize)]
struct SerializedScript(#[serde(with = "wire::script")] Script);

impl From<BatchPart> for SerializedPart {
    fn from(
        BatchPart { runs, script, actions, setups, measures, limits }: BatchPart,
    ) -> SerializedPart {
        SerializedPart {
            runs,
            script,
            actions,
            setups: setups.into_iter().map(SerializedSetup).collect(),
            measures: measures.iter().map(Measure::to_string).collect(),
            limits: (limits.steps, limits.settle, limits.wait),
        }
    }
}

impl TryFrom<SerializedPart> for BatchPart {
    type Error = String;

    fn try_from(
        SerializedPart { runs, script, actions, setups, measures, limits }: SerializedPart,
    ) -> Result<BatchPart, String> {
        let (steps, settle, wait) = limits;
        let measures = measures.iter().map(|text| Measure::read(text, script.setup.lab()));
        Ok(BatchPart {
            runs,
            setups: setups.into_iter().map(|text| text.0).collect(),
            measures: measures.collect::<Result<_, _>>()?,
            script,
            actions,
            limits: Limits { steps, settle, wait },
        })
    }
}
