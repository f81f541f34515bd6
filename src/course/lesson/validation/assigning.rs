//! Checks a teacher's text before it is given to learners.

use std::sync::Arc;

use faultline_kit::catalogue;
use faultline_play::jobs::Job;

use crate::lesson::judging::jobs::{CheckKind, OutcomeKind};
use crate::lesson::{CheckOutcome, LessonCheck, LessonPlayer, check, read, without_solutions};
use crate::practice;

/// Finds the errors that `faultline check` reports, or else the one that a learner would see on opening the homework.
pub struct ErrorCheck {
    text: Arc<str>,
    /// The errors, each with its line, once the check has finished.
    pub errors: Option<Vec<String>>,
}

impl ErrorCheck {
    /// Prepares the check of a lesson's text.
    pub fn new(text: &str) -> ErrorCheck {
        ErrorCheck { text: text.into(), errors: None }
    }
}

impl Job for ErrorCheck {
    type Task = LessonCheck;

    fn upcoming(&self) -> impl Iterator<Item = LessonCheck> {
        self.errors.is_none().then(|| LessonCheck(CheckKind::Errors(self.text.clone()))).into_iter()
    }

    fn accept(&mut self, outcome: CheckOutcome) {
        if let OutcomeKind::Errors(errors) = outcome.0 {
            self.errors = Some(errors);
        }
    }
}

pub(in crate::lesson) fn errors(text: &str) -> Vec<String> {
    let labs = catalogue::labs();
    let errors = check(text, &labs);
    // A round has no solutions to remove, and gets its number only with the learner's name.
    if !errors.is_empty() || practice::is_request(text) {
        return errors.iter().map(ToString::to_string).collect();
    }

    let error = match read(&without_solutions(text), &labs) {
        Ok(lesson) if lesson.outage.is_some() => None,
        Ok(lesson) => LessonPlayer::begin(lesson, 0).err(),
        Err(error) => Some(error.message),
    };
    error.into_iter().collect()
}
