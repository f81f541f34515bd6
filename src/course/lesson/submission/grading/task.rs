//! Runs grading as a job, with one task for each submission.

use std::cell::RefCell;

use faultline_kit::catalogue;
use faultline_play_core::jobs::{Job, Task, pause};
use serde::{Deserialize, Serialize};

use super::{Fingerprint, Grading, LessonRef, PendingSubmission, Row};

thread_local! {
    /// The grader of the last task on this thread. It is kept so that its answer keys can be reused: computing an
    /// answer key takes longer than most replays do.
    static LAST_GRADER: RefCell<Grading> = RefCell::default();
}

/// The replay of one submission.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct GradingTask {
    pending: PendingSubmission,
    /// The teacher's lessons that the submission may belong to.
    custom_lessons: Vec<(LessonRef, String)>,
}

/// The output of a [`GradingTask`]. It is empty if the submission's lesson has not been supplied.
#[derive(Serialize, Deserialize)]
pub struct GradingOutput(Option<(Row, Fingerprint)>);

impl Task for GradingTask {
    type Output = GradingOutput;

    fn labs(&self) -> Vec<&'static str> {
        self.pending.required_labs(&self.custom_lessons)
    }

    async fn run(self) -> GradingOutput {
        let last = LAST_GRADER.take();
        let answer_keys = if last.custom_lessons == self.custom_lessons {
            last.answer_keys
        } else {
            Default::default()
        };

        let mut grading = Grading {
            custom_lessons: self.custom_lessons,
            answer_keys,
            waiting: [self.pending].into(),
            ..Grading::default()
        };

        let labs = catalogue::labs();
        while grading.advance(&labs) {
            pause().await;
        }

        let row = grading.rows.pop_first().map(|(_, row)| row);
        // Drop the answer keys for seeds derived from names. Each such key applies to one student only, so these keys
        // would accumulate without being reused.
        grading.answer_keys.retain(|(_, seed), _| seed.is_none());
        LAST_GRADER.set(grading);
        GradingOutput(row)
    }

    fn output_after_panic(&self) -> Option<GradingOutput> {
        let row = self
            .pending
            .ungraded_row("Faultline failed while replaying it: please report this".into());
        Some(GradingOutput(Some((row, Fingerprint::default()))))
    }
}

/// The job stops at a submission whose [labs](Grading::needs) are not loaded.
impl Job for Grading {
    type Task = GradingTask;

    fn upcoming(&self) -> impl Iterator<Item = GradingTask> {
        let task = |pending: &PendingSubmission| GradingTask {
            custom_lessons: self
                .custom_lessons
                .iter()
                .filter(|(own, _)| pending.may_belong_to(own))
                .cloned()
                .collect(),
            pending: pending.clone(),
        };

        self.waiting
            .iter()
            .map(task)
            .take_while(|task| task.labs().iter().all(|lab| catalogue::find(lab).is_some()))
    }

    fn accept(&mut self, GradingOutput(row): GradingOutput) {
        match (self.waiting.pop_front(), row) {
            (Some(pending), Some(row)) => _ = self.rows.insert(pending.number, row),
            (pending, _) => self.awaiting_lesson.extend(pending),
        }
    }
}
