//! Grades a batch of submissions by replaying them.

mod keys;
mod majority;
mod seeds;
mod task;
pub(crate) mod verdict;

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use faultline_kit::Lab;
use serde::{Deserialize, Serialize};

use crate::Row;
use crate::copies::{self, Fingerprint};
use crate::intake::uploader::overview_paths;
use crate::intake::{Document, DocumentSource, read_documents};
use faultline_course::lesson::submission::names::to_nfc;
use faultline_course::lesson::submission::replay::{Replay, Score};
use faultline_course::lesson::submission::text::{
    InvalidSubmission, Submission, find_in_plain, newer_version_note,
};
use faultline_course::lesson::{Release, is_lesson, outline};
use faultline_course::practice;
use keys::{Basis, HOW_TO_NAME_A_LESSON, Keys, Marking, NamedLesson};
use majority::{BuiltInText, Origin};
use verdict::Verdict;

pub use task::{GradingOutput, GradingTask};

const PROGRAM_NOTE: &str = "it is a program, not a submission: ask for the output of `faultline run ASSIGNMENT --program FILE --submit NAME`";

/// A queue of submissions and their results so far. Drive it as a [job](faultline_play::jobs), or with [`Grading::advance`].
#[derive(Default)]
pub struct Grading {
    keys: Keys,
    /// The time of each item added so far, including those that are not valid submissions.
    times: Vec<Option<i64>>,
    /// The paths of the overviews that a platform has added to the uploads so far, such as `index.html`.
    overviews: BTreeSet<String>,
    waiting: VecDeque<PendingSubmission>,
    current_replay: Option<(PendingSubmission, Marking, Replay)>,
    /// Every valid submission, so that a corrected lesson can grade it again.
    submissions: Vec<PendingSubmission>,
    /// The results, keyed by the order in which their items were added.
    results: BTreeMap<usize, GradingOutput>,
}

/// A submission waiting to be replayed.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct PendingSubmission {
    number: usize,
    source: DocumentSource,
    submission: Submission,
}

impl PendingSubmission {
    fn ungraded_row(&self, note: String) -> Row {
        ungraded_row(&self.source, &self.submission.name, note)
    }
}

fn ungraded_row(source: &DocumentSource, name: &str, note: String) -> Row {
    let name = to_nfc(if name.is_empty() { &source.name } else { name });
    Row { name, note, file: source.place.clone(), id: source.id.clone(), ..Row::default() }
}

impl Grading {
    /// Like [`Grading::add_file`], for a text.
    pub fn add(&mut self, file: &str, text: &str) {
        self.add_file(file, text.as_bytes());
    }

    /// Adds a file that contains submissions in any supported format. If a file, an email or a form row contains none,
    /// a result row is added that states why it cannot be graded.
    pub fn add_file(&mut self, file: &str, bytes: &[u8]) {
        for Document { source, text } in read_documents(file, bytes) {
            self.overviews.extend(overview_paths(&source.place));
            let found = text.as_deref().map(find_in_plain).unwrap_or_default();
            if found.is_empty() {
                let is_other_text = text.is_ok();
                let why = text.map_or_else(|why| why, |text| describe_other_file(&source, &text));
                self.add_row(Row { is_other_text, ..ungraded_row(&source, "", why) });
            }

            for submission in found {
                match submission {
                    Ok(submission) => {
                        self.times.push(submission.time);
                        let pending = PendingSubmission {
                            number: self.times.len(),
                            source: source.clone(),
                            submission,
                        };
                        self.submissions.push(pending.clone());
                        self.waiting.push_back(pending);
                    }
                    Err(InvalidSubmission { name, why }) => {
                        self.add_row(ungraded_row(&source, &name, why))
                    }
                }
            }
        }
    }

    /// Adds a lesson that the teacher has named. It replaces any earlier text of its task as the key, also for the
    /// submissions that were added before.
    pub fn add_lesson(&mut self, text: &str) {
        // A submission has the line of its round.
        if !practice::is_request(text) {
            self.keys.lessons.push(NamedLesson::new(text));
            self.grade_again(text);
        }
    }

    /// Removes a lesson that the teacher has named, and grades its task again.
    pub fn remove_lesson(&mut self, text: &str) {
        self.keys.lessons.retain(|it| it.text != text);
        self.grade_again(text);
    }

    fn grade_again(&mut self, lesson: &str) {
        let lesson = NamedLesson::new(lesson);
        self.waiting.extend(self.current_replay.take().map(|(pending, ..)| pending));

        let affected = self.submissions.iter().filter(|it| lesson.is_for(&it.submission.about));
        let graded = affected.filter(|it| self.results.remove(&it.number).is_some());
        self.waiting.extend(graded.cloned());
    }

    /// Adds a row for a file that cannot be graded.
    pub fn add_ungradable(&mut self, file: &str, name: String, why: String) {
        self.add_row(ungraded_row(&DocumentSource::from_path(file), &name, why));
    }

    /// Skips the next submission, and records `why` in its row.
    pub fn give_up(&mut self, why: &str) {
        if let Some(pending) = self.waiting.pop_front() {
            self.record_failure(&pending, why.into());
        }
    }

    /// Returns the number of processed items and the total.
    pub fn progress(&self) -> (usize, usize) {
        let overviews = self.overview_numbers().len();
        (self.results.len() - overviews, self.times.len() - overviews)
    }

    /// Returns the ids of the labs that the next submission needs. The caller must pass them to [`Grading::advance`].
    pub fn needs(&self) -> Vec<&'static str> {
        let pending = if self.current_replay.is_none() { self.waiting.front() } else { None };
        pending.map_or_else(Vec::new, |pending| {
            keys::required_labs(&pending.submission.about, &self.keys.lessons)
        })
    }

    /// Does one slice of work, and returns whether more remains.
    pub fn advance(&mut self, labs: &[&'static Lab]) -> bool {
        if let Some((pending, marking, mut replay)) = self.current_replay.take() {
            match replay.advance() {
                None => self.current_replay = Some((pending, marking, replay)),
                Some(Ok(score)) => self.record_score(&pending, &marking, replay, &score),
                Some(Err(why)) => self.record_failure(&pending, why),
            }
            return true;
        }
        let Some(pending) = self.waiting.pop_front() else { return false };

        match self.keys.choose(&pending.submission, labs) {
            Ok(marking) => {
                let Marking { key, work, fitted, .. } = &marking;
                let sum = &pending.submission.about.sum;
                let mut replay = Replay::of_version(sum, work, key.clone(), fitted.clone());
                replay.continued_cards = marking.cards_with_corrected_goals();
                self.current_replay = Some((pending, marking, replay));
            }
            Err(why) => self.record_failure(&pending, why),
        }
        true
    }

    /// Returns the rows so far, in the order in which the submissions were added.
    pub fn rows(&self) -> Vec<Row> {
        let results = || self.results.values().filter(|it| !self.is_overview(&it.row));
        let mut rows: Vec<Row> = results().map(|it| it.row.clone()).collect();

        let fingerprints: Vec<_> = results().map(|it| &it.fingerprint).collect();
        copies::mark_copies(&mut rows, &fingerprints);

        let texts: Vec<_> = results().map(|it| it.text.as_ref()).collect();
        let origins: Vec<_> = results().map(|it| it.origin.as_ref()).collect();
        majority::compare_with_class(&mut rows, &texts, &origins);
        seeds::check_earlier_names(&mut rows, &origins);
        rows
    }

    /// Returns when each row's submission was made, in seconds since 1970, if it says so. Grading must have finished.
    pub fn times(&self) -> Vec<Option<i64>> {
        let overviews = self.overview_numbers();
        let numbered = (1..).zip(&self.times);
        numbered.filter(|(number, _)| !overviews.contains(number)).map(|(_, time)| *time).collect()
    }

    /// An overview gets no row. Its uploads may be added after it, so it is left out only when the rows are read.
    fn is_overview(&self, row: &Row) -> bool {
        row.name.is_empty() && self.overviews.contains(&row.file)
    }

    fn overview_numbers(&self) -> BTreeSet<usize> {
        let overviews = self.results.iter().filter(|(_, it)| self.is_overview(&it.row));
        overviews.map(|(number, _)| *number).collect()
    }

    fn add_row(&mut self, row: Row) {
        self.times.push(None);
        self.results.insert(self.times.len(), row.into());
    }

    fn record_failure(&mut self, pending: &PendingSubmission, why: String) {
        let submission = &pending.submission;
        let row = Row {
            task: self.keys.title(&submission.about).unwrap_or_default(),
            ..pending.ungraded_row(newer_version_note(submission).unwrap_or(why))
        };
        self.results.insert(pending.number, row.into());
    }

    fn record_score(
        &mut self,
        pending: &PendingSubmission,
        marking: &Marking,
        replay: Replay,
        score: &Score,
    ) {
        let submission = &pending.submission;
        let about = &submission.about;
        let verdict = Verdict { submission, marking, replay: &replay, score };
        let row = verdict.fill(pending.ungraded_row(String::new()));

        let origin = submission.release().map(|release| Origin {
            release,
            is_verified: verdict.is_verified(),
            earlier_name: verdict.earlier_name().map(String::from),
        });
        let text = match marking.basis {
            Basis::BuiltIn { last_release } => Some(BuiltInText {
                id: about.id.clone(),
                last_release: last_release.unwrap_or_else(Release::current),
                sum: about.sum.clone(),
            }),
            Basis::Round | Basis::Named | Basis::Corrected { .. } | Basis::Refused => None,
        };

        // Actions at the very start of a task have the same time for all students, and so are no evidence of copying.
        // If the submission has no other actions, compare its digest instead.
        let whole_text = replay.has_own_work().then(|| score.digest.clone());
        let timed_actions = replay.into_moments();
        let acts = if timed_actions.is_empty() {
            whole_text.into_iter().collect()
        } else {
            timed_actions.into_iter().collect()
        };

        let fingerprint = Fingerprint { lesson: about.id.clone(), acts };
        self.results.insert(pending.number, GradingOutput { row, fingerprint, text, origin });
    }
}

/// Says what a text without a submission is instead.
fn describe_other_file(source: &DocumentSource, text: &str) -> String {
    if is_lesson(text) && !outline(text).labs.is_empty() {
        format!(
            "it is a lesson, not a submission, and was not used as a key: if it is yours, {HOW_TO_NAME_A_LESSON}"
        )
    } else if source.place.to_lowercase().ends_with(".py") {
        PROGRAM_NOTE.into()
    } else if text.trim().is_empty() {
        "it is empty".into()
    } else {
        "it contains no submission".into()
    }
}
