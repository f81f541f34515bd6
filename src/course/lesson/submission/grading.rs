//! Grades a batch of submissions by replaying them.

mod task;

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use faultline_kit::Lab;
use serde::{Deserialize, Serialize};

use super::copies::{self, Fingerprint};
use super::intake::{Document, DocumentSource, read_documents};
use super::names::{is_seed_of_name, to_nfc, verifiable_error};
use super::replay::{Fraction, Key, Replay, Score};
use super::revision::{has_same_runs, with_revised_choices};
use super::text::{InvalidSubmission, Submission, find_in_plain};
use super::{LessonRef, Row};
use crate::lesson::{is_lesson, listed, outline, read, text_of};
use crate::practice;

pub use task::{GradingOutput, GradingTask};

const OTHER_VERSION_NOTE: &str = "it was made with another version of this lesson";
const OTHER_ROUND_NOTE: &str =
    "its round has another checksum: it was changed, or made with another version of Faultline";
const OWN_KEY_NOTE: &str = "it was marked with the key that the student had: another key applies only if its file comes last, and has the same runs and choices";
const STUDENT_LESSON_NOTE: &str = "it is a lesson that a student sent, not a submission: if it is your lesson, add it as a separate file with a plain name";
const PROGRAM_NOTE: &str = "it is a program, not a submission: ask for the output of `faultline run ASSIGNMENT --program FILE --submit NAME`";

/// A queue of submissions and their results so far. Drive it as a [job](faultline_play_core::jobs), or with [`Grading::advance`].
#[derive(Default)]
pub struct Grading {
    /// Custom lessons supplied by the teacher.
    custom_lessons: Vec<(LessonRef, String)>,
    answer_keys: BTreeMap<(String, Option<u64>), Rc<Key>>,
    /// The time of each item added so far, including those that are not valid submissions.
    times: Vec<Option<i64>>,
    waiting: VecDeque<PendingSubmission>,
    /// The flag says whether the key fits the answers.
    current_replay: Option<(PendingSubmission, Rc<Key>, Replay, bool)>,
    /// Submissions whose lesson has not been supplied yet.
    awaiting_lesson: Vec<PendingSubmission>,
    /// Every valid submission, so that a corrected lesson can grade it again.
    submissions: Vec<PendingSubmission>,
    /// The finished rows, keyed by the order in which they were added.
    rows: BTreeMap<usize, (Row, Fingerprint)>,
}

/// A submission waiting to be replayed.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct PendingSubmission {
    number: usize,
    source: DocumentSource,
    submission: Submission,
}

impl PendingSubmission {
    fn may_belong_to(&self, lesson: &LessonRef) -> bool {
        lesson.id == self.submission.about.id || lesson.sum == self.submission.about.sum
    }

    /// Returns the ids of the labs that may be needed to replay this submission, given the teacher's custom lessons.
    fn required_labs(&self, custom_lessons: &[(LessonRef, String)]) -> Vec<&'static str> {
        let matching = custom_lessons.iter().filter(|(lesson, _)| self.may_belong_to(lesson));
        // The text of a built-in lesson is loaded with its lab.
        let built_in = listed(&self.submission.about.id).map(|listed| listed.lab);
        let round = practice::line_of(&self.submission.about.id);
        matching
            .map(|(_, text)| text)
            .chain(&round)
            .flat_map(|text| outline(text).labs)
            .chain(built_in)
            .collect()
    }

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

    /// Adds a file that contains submissions in any supported format, or a custom lesson. If a file, an email or a form
    /// row contains neither a submission nor a lesson, a result row is added that states why it cannot be graded.
    pub fn add_file(&mut self, file: &str, bytes: &[u8]) {
        for Document { source, text } in read_documents(file, bytes) {
            let found = text.as_deref().map(find_in_plain).unwrap_or_default();
            match text {
                _ if !found.is_empty() => {}
                Ok(text) if is_lesson(&text) && !outline(&text).labs.is_empty() => {
                    // A lesson that a student sent must not decide how the other students are graded.
                    if source.id.is_empty() {
                        self.add_lesson(&text)
                    } else {
                        self.add_row(ungraded_row(&source, "", STUDENT_LESSON_NOTE.into()))
                    }
                }
                Ok(_) if source.place.to_lowercase().ends_with(".py") => {
                    self.add_row(ungraded_row(&source, "", PROGRAM_NOTE.into()))
                }
                Ok(text) if text.trim().is_empty() => {
                    self.add_row(ungraded_row(&source, "", "it is empty".into()))
                }
                Ok(_) => {
                    self.add_row(ungraded_row(&source, "", "it contains no submission".into()))
                }
                Err(why) => self.add_row(ungraded_row(&source, "", why)),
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

    /// Adds a custom lesson. Its submissions that were added before are graded again.
    pub fn add_lesson(&mut self, text: &str) {
        // A submission has the line of its round.
        if practice::is_request(text) {
            return;
        }

        let lesson = LessonRef::new(None, text);
        let graded = self
            .submissions
            .iter()
            .filter(|it| it.may_belong_to(&lesson) && self.rows.remove(&it.number).is_some());
        self.waiting.extend(graded.cloned());
        self.custom_lessons.push((lesson, text.to_string()));
        self.waiting.extend(self.awaiting_lesson.drain(..));
    }

    /// Adds a row for a file that cannot be graded.
    pub fn add_ungradable(&mut self, file: &str, name: String, why: String) {
        self.add_row(ungraded_row(&DocumentSource::from_path(file), &name, why));
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `add_ungradable`")]
    pub fn cannot(&mut self, file: &str, name: String, why: String) {
        self.add_ungradable(file, name, why)
    }

    /// Skips the next submission, and records `why` in its row.
    pub fn give_up(&mut self, why: &str) {
        if let Some(pending) = self.waiting.pop_front() {
            self.record_failure(&pending, why.into());
        }
    }

    /// Returns the number of processed items and the total.
    pub fn progress(&self) -> (usize, usize) {
        (self.rows.len() + self.awaiting_lesson.len(), self.times.len())
    }

    /// Returns the ids of the labs that the next submission needs. The caller must pass them to [`Grading::advance`].
    pub fn needs(&self) -> Vec<&'static str> {
        let pending = if self.current_replay.is_none() { self.waiting.front() } else { None };
        pending.map_or_else(Vec::new, |pending| pending.required_labs(&self.custom_lessons))
    }

    /// Does one slice of work, and returns whether more remains.
    pub fn advance(&mut self, labs: &[&'static Lab]) -> bool {
        if let Some((pending, key, mut replay, fits)) = self.current_replay.take() {
            match replay.advance() {
                None => self.current_replay = Some((pending, key, replay, fits)),
                Some(Ok(score)) => self.record_score(&pending, &key, replay, score, fits),
                Some(Err(why)) => self.record_failure(&pending, why),
            }
            return true;
        }
        let Some(pending) = self.waiting.pop_front() else { return false };

        if self.find_lesson_text(&pending.submission.about).is_none() {
            self.awaiting_lesson.push(pending);
            return true;
        }

        match self
            .choose_key(&pending.submission, labs)
            .and_then(|key| Ok((pending.submission.work(&key.lesson)?, key)))
        {
            Ok((work, key)) => {
                let sum = &pending.submission.about.sum;
                let fitted = if key.about.sum == *sum {
                    Some(work.clone())
                } else {
                    with_revised_choices(&pending.submission, &work, &key)
                };
                let fits = fitted.is_some();
                let replay = Replay::of_version(sum, key.clone(), fitted.unwrap_or(work));
                self.current_replay = Some((pending, key, replay, fits));
            }
            Err(why) => self.record_failure(&pending, why),
        }
        true
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `advance`")]
    pub fn go_on(&mut self, labs: &[&'static Lab]) -> bool {
        self.advance(labs)
    }

    /// Returns the rows so far, in the order in which the submissions were added.
    pub fn rows(&self) -> Vec<Row> {
        let none = Fingerprint::default();
        let orphans = self.awaiting_lesson.iter().map(|pending| {
            let id = &pending.submission.about.id;
            let why = match listed(id) {
                Some(_) => format!(
                    "{OTHER_VERSION_NOTE}, or with a lesson of your own that is also called `{id}`"
                ),
                None => format!("its lesson, `{id}`, is not built into Faultline"),
            };

            (
                pending.number,
                (
                    pending.ungraded_row(format!(
                        "{why}: add the file of that lesson to the submissions"
                    )),
                    &none,
                ),
            )
        });

        let finished =
            self.rows.iter().map(|(number, (row, print))| (*number, (row.clone(), print)));
        let all: BTreeMap<usize, (Row, &Fingerprint)> = finished.chain(orphans).collect();
        let (mut rows, fingerprints): (Vec<Row>, Vec<&Fingerprint>) = all.into_values().unzip();
        copies::mark_copies(&mut rows, &fingerprints);
        rows
    }

    /// Returns when each row's submission was made, in seconds since 1970, if it says so. Grading must have finished.
    pub fn times(&self) -> Vec<Option<i64>> {
        self.times.clone()
    }

    fn add_row(&mut self, row: Row) {
        self.times.push(None);
        self.rows.insert(self.times.len(), (row, Fingerprint::default()));
    }

    fn record_failure(&mut self, pending: &PendingSubmission, why: String) {
        let about = &pending.submission.about;
        let is_other_version =
            self.find_lesson_text(about).is_some_and(|(found, _)| found.sum != about.sum);
        let note = if is_other_version { format!("{OTHER_VERSION_NOTE}: {why}") } else { why };
        self.rows.insert(
            pending.number,
            (Row { is_other_version, ..pending.ungraded_row(note) }, Fingerprint::default()),
        );
    }

    fn record_score(
        &mut self,
        pending: &PendingSubmission,
        key: &Key,
        replay: Replay,
        mut score: Score,
        has_points: bool,
    ) {
        let Submission { about, version, claims, .. } = &pending.submission;
        let is_revised = key.about.sum != about.sum;

        // A corrected key changes nothing but the number of right answers.
        let before =
            Score { answers: claims.answers, digest: replay.digest_with(claims.answers), ..score };
        let is_other_lesson = is_revised && !(has_points && before == *claims);
        let note = describe_seed_mismatch(&pending.submission, key).or_else(|| match () {
            () if !has_points => {
                Some(format!("{OTHER_VERSION_NOTE}: add that version to grade its answers"))
            }
            () if is_revised => is_other_lesson.then(|| OTHER_VERSION_NOTE.into()),
            () => describe_mismatch(&pending.submission, &score),
        });

        let regraded = match () {
            () if !has_points || score.answers.of == 0 => None,
            () if is_revised => Some(format!(
                "it was marked with your latest key (right answers: {} before, {} now)",
                claims.answers.got, score.answers.got
            )),
            () => {
                self.versions(about).any(|(it, _)| it.sum != about.sum).then(|| OWN_KEY_NOTE.into())
            }
        };

        if !has_points {
            score.answers = Fraction::default();
        }

        let whole_text = replay.has_own_work().then(|| score.digest.clone());
        let stopped =
            replay.program_error.iter().map(|error| format!("its program stopped: {error}"));

        // The learner's page could not test the seed of a teacher's own homework, because it had no solution.
        let is_untested = about.seed.is_some() && listed(&about.id).is_none();
        let unfair = (is_untested && score.seeds.got < score.seeds.of)
            .then(|| verifiable_error(&key.lesson))
            .flatten()
            .map(|why| format!("the task may be unsolvable with this student's seed: {why}"));

        let notes: Vec<String> =
            note.iter().cloned().chain(regraded).chain(stopped).chain(unfair).collect();
        let row = Row {
            task: key.lesson.title.clone(),
            seed_of_name: about.seed,
            shown_how: pending.submission.shown_how(),
            is_as_claimed: note.is_none(),
            is_other_version: is_other_lesson
                || *claims != score && version != env!("CARGO_PKG_VERSION"),
            points: has_points.then(|| replay.points()),
            answers_given: if has_points { replay.answers() } else { Vec::new() },
            score: Some(score),
            ..pending.ungraded_row(notes.join("; "))
        };

        // Actions at the very start of a task have the same time for all students, and so are no evidence of copying.
        // If the submission has no other actions, compare its digest instead.
        let timed_actions = replay.into_moments();
        let acts = if timed_actions.is_empty() {
            whole_text.into_iter().collect()
        } else {
            timed_actions.into_iter().collect()
        };
        self.rows.insert(pending.number, (row, Fingerprint { lesson: about.id.clone(), acts }));
    }

    /// Returns the teacher's versions of a lesson, in the order in which they were supplied.
    fn versions(&self, about: &LessonRef) -> impl Iterator<Item = &(LessonRef, String)> {
        self.custom_lessons.iter().filter(|(own, _)| own.id == about.id)
    }

    /// Returns the key of the latest version if the submission fits it, and otherwise that of its own version.
    fn choose_key(
        &mut self,
        submission: &Submission,
        labs: &[&'static Lab],
    ) -> Result<Rc<Key>, String> {
        let about = &submission.about;
        let own = self.load_answer_key(about, labs)?;
        if own.lesson.is_round() && own.about.sum != about.sum {
            return Err(OTHER_ROUND_NOTE.into());
        }

        let latest =
            self.versions(about).last().map(|(it, _)| LessonRef { seed: about.seed, ..it.clone() });
        let fits = |key: &Rc<Key>| {
            has_same_runs(&own.lesson, &key.lesson)
                && submission
                    .work(&key.lesson)
                    .is_ok_and(|work| with_revised_choices(submission, &work, key).is_some())
        };

        Ok(latest.and_then(|it| self.load_answer_key(&it, labs).ok()).filter(fits).unwrap_or(own))
    }

    /// Returns the lesson text that a submission was made with, or else the teacher's latest version.
    fn find_lesson_text(&self, about: &LessonRef) -> Option<(LessonRef, String)> {
        if let Some(line) = practice::line_of(&about.id) {
            return Some((about.clone(), line));
        }

        let exact = self.custom_lessons.iter().find(|(own, _)| own.sum == about.sum);
        let own = exact.or(self.custom_lessons.iter().rfind(|(own, _)| own.id == about.id));
        let built_in = || {
            let text = about.earlier_text().or(text_of(&about.id))?;
            Some((LessonRef::new(Some(&about.id), text), text.into()))
                .filter(|(found, _)| found.sum == about.sum)
        };
        built_in().or(own.cloned())
    }

    fn load_answer_key(
        &mut self,
        about: &LessonRef,
        labs: &[&'static Lab],
    ) -> Result<Rc<Key>, String> {
        let (found, text) = self.find_lesson_text(about).ok_or("its lesson is not loaded")?;
        let name = (format!("{} {}", found.id, found.sum), about.seed);
        if let Some(key) = self.answer_keys.get(&name) {
            return Ok(key.clone());
        }

        let lesson =
            read(&text, labs).map_err(|why| format!("the lesson `{}`: {why}", about.id))?;
        let lesson = about.seed.map_or(lesson.clone(), |seed| lesson.with_seed(seed));
        let key = Rc::new(Key::new(LessonRef { seed: about.seed, ..found }, lesson));
        self.answer_keys.insert(name, key.clone());
        Ok(key)
    }
}

fn describe_seed_mismatch(
    Submission { name, about, .. }: &Submission,
    key: &Key,
) -> Option<String> {
    match about.seed {
        Some(seed) if !is_seed_of_name(name, seed) => Some("the seed does not match the name: the name was garbled, or the work is somebody else's".into()),
        None if key.lesson.seed_from_name => Some("its seed does not come from the name".into()),
        Some(_) | None => None,
    }
}

/// Describes how a submission differs from its replay, or returns `None` if they match.
fn describe_mismatch(
    Submission { claims, version, .. }: &Submission,
    score: &Score,
) -> Option<String> {
    if claims == score {
        return None;
    }
    if version != env!("CARGO_PKG_VERSION") {
        return Some(format!("it was made with Faultline {version}, which may play differently"));
    }

    let shares = [
        ("right answers", claims.answers, score.answers),
        ("goals", claims.goals, score.goals),
        ("seeds", claims.seeds, score.seeds),
    ];

    let differ = shares.into_iter().find(|(_, claimed, real)| claimed != real);
    Some(match differ {
        Some((label, claimed, real)) => format!(
            "it was changed: it says {label}: {} of {}; the replay gives {} of {}",
            claimed.got, claimed.of, real.got, real.of
        ),
        None => "it was changed: its actions give a different digest".into(),
    })
}
