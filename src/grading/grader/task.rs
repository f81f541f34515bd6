//! Runs grading as a job, with one task for each submission.

use std::cell::RefCell;

use faultline_kit::catalogue;
use faultline_play::jobs::{Job, Task, pause};
use serde::{Deserialize, Serialize};

use super::keys::required_labs;
use super::{BuiltInText, Fingerprint, Grading, Keys, NamedLesson, Origin, PendingSubmission, Row};

thread_local! {
    /// The keys of the last task on this thread. Computing an answer key takes longer than most replays do.
    static LAST_KEYS: RefCell<Keys> = RefCell::default();
}

/// The replay of one submission.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct GradingTask {
    pending: PendingSubmission,
    /// The teacher's lessons for the submission's task.
    lessons: Vec<NamedLesson>,
}

/// The result for one submission, before it is compared with the others.
#[derive(Serialize, Deserialize)]
pub struct GradingOutput {
    pub(super) row: Row,
    pub(super) fingerprint: Fingerprint,
    /// The built-in text by which it was marked, if any.
    pub(super) text: Option<BuiltInText>,
    /// Where the submission comes from, if it has been replayed.
    pub(super) origin: Option<Origin>,
}

impl From<Row> for GradingOutput {
    fn from(row: Row) -> GradingOutput {
        GradingOutput { row, fingerprint: Fingerprint::default(), text: None, origin: None }
    }
}

impl Task for GradingTask {
    type Output = GradingOutput;

    fn labs(&self) -> Vec<&'static str> {
        required_labs(&self.pending.submission.about, &self.lessons)
    }

    async fn run(self) -> GradingOutput {
        let mut keys = LAST_KEYS.take();
        keys.lessons = self.lessons;
        let mut grading = Grading { keys, waiting: [self.pending].into(), ..Grading::default() };

        let labs = catalogue::labs();
        while grading.advance(&labs) {
            pause().await;
        }

        grading.keys.forget_personal_keys();
        LAST_KEYS.set(grading.keys);
        grading.results.into_values().next().expect("every submission gets a result")
    }

    fn output_after_panic(&self) -> Option<GradingOutput> {
        let note = "Faultline failed while replaying it: please report this";
        Some(self.pending.ungraded_row(note.into()).into())
    }
}

/// The job stops at a submission whose [labs](Grading::needs) are not loaded.
impl Job for Grading {
    type Task = GradingTask;

    fn upcoming(&self) -> impl Iterator<Item = GradingTask> {
        let task = |pending: &PendingSubmission| GradingTask {
            lessons: self.keys.lessons_for(&pending.submission.about).cloned().collect(),
            pending: pending.clone(),
        };

        self.waiting
            .iter()
            .map(task)
            .take_while(|task| task.labs().iter().all(|lab| catalogue::find(lab).is_some()))
    }

    fn accept(&mut self, output: GradingOutput) {
        if let Some(pending) = self.waiting.pop_front() {
            self.results.insert(pending.number, output);
        }
    }
}
