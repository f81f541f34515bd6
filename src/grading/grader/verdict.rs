//! Compares a submission with its replay, and decides whether it gets a grade.

use super::keys::{Basis, Marking, UNKNOWN_VERSION_NOTE};
use crate::Row;
use crate::tables::{add_note, withhold};
use faultline_course::lesson::submission::names::{is_seed_of_name, verifiable_error};
use faultline_course::lesson::submission::revision::contradicted_answer;
use faultline_course::lesson::submission::text::{VERSION, newer_version_note};
use faultline_course::lesson::submission::{CardWork, Fraction, Replay, Score, Submission};
use faultline_course::lesson::{Release, listed};

const DIGEST_DIGITS: usize = 16;

/// A submission beside the result of its replay.
pub(super) struct Verdict<'a> {
    pub submission: &'a Submission,
    pub marking: &'a Marking,
    pub replay: &'a Replay,
    pub score: &'a Score,
}

impl Verdict<'_> {
    /// Fills in a row that so far has only the student and the file.
    pub fn fill(&self, row: Row) -> Row {
        let Verdict { submission, marking, replay, score } = *self;
        let mut points = replay.points();
        let mut shown_how = submission.shown_how();

        // Earlier releases gave the points, and a class keeps the marks of its release.
        if let Some(copied) = replay.copied_points.filter(|_| submission.is_sealed()) {
            points.got -= copied;
            shown_how += 1;
        }

        let edit = self.edit();
        let seed_mismatch = self.seed_mismatch();
        let is_wrong = edit.is_some() || seed_mismatch.is_some();
        let doubt = newer_version_note(submission).or_else(|| self.doubt());
        let is_as_claimed = !is_wrong && doubt.is_none() && self.has_same_digest();

        let mut row = Row {
            task: marking.title.clone(),
            seed_of_name: submission.about.seed,
            score: Some(score.clone()),
            shown_how,
            is_as_claimed,
            is_other_version: !is_wrong && !is_as_claimed,
            points: Some(points),
            replay_points: Some(points),
            answers_given: replay.answers(),
            ..row
        };

        let reasons: Vec<String> = [edit, seed_mismatch, doubt].into_iter().flatten().collect();
        if reasons.is_empty() {
            self.correction().iter().for_each(|note| add_note(&mut row, note));
        } else {
            withhold(&mut row, &reasons.join("; "));
        }

        self.remarks().for_each(|note| add_note(&mut row, &note));
        row
    }

    /// Returns whether the replay gives the submission's digest, however many answers the key counts as right.
    fn has_same_digest(&self) -> bool {
        let claims = &self.submission.claims;
        self.replay.digest_with(claims.answers) == claims.digest
    }

    /// Returns whether an edit would have shown: in the seal, or else in the digest. A corrected goal explains another
    /// digest.
    pub fn is_verified(&self) -> bool {
        self.submission.is_sealed()
            || self.has_same_digest()
            || self.marking.own_key.is_some() && !self.replay.continued_cards.is_empty()
    }

    /// Returns the name that has given the seed, if the student has corrected it since.
    pub fn earlier_name(&self) -> Option<&str> {
        let Submission { name, about, .. } = self.submission;
        let seed = about.seed.filter(|seed| !is_seed_of_name(name, *seed))?;
        let earlier = about.earlier_name.as_deref().filter(|_| self.submission.may_be_renamed());
        earlier.filter(|earlier| is_seed_of_name(earlier, seed))
    }

    /// Describes the edit, if the submission cannot be what Faultline wrote.
    fn edit(&self) -> Option<String> {
        let Verdict { submission, marking, score, .. } = *self;
        let claims = &submission.claims;
        let own_key = marking.own_key.as_deref();
        let has_same_digest = self.has_same_digest();

        // The words beside the brackets may be garbled in transit, so they count only if nothing else vouches for the text.
        let contradiction = (!has_same_digest && !submission.has_valid_seal())
            .then(|| contradicted_answer(submission, &marking.work, own_key))
            .flatten();
        if newer_version_note(submission).is_some() {
            return contradiction.map(|why| format!("it was changed: {why}"));
        }

        let has_run = marking.work.values().any(|it| matches!(it, CardWork::Tried(_)));
        let is_built_in = matches!(marking.basis, Basis::Round | Basis::BuiltIn { .. });
        let is_same_text = !matches!(marking.basis, Basis::Corrected { .. });
        let is_same_count = |claimed: Fraction, real: Fraction| {
            claimed.got == real.got && (claimed.of == real.of || !is_same_text)
        };

        // Only a run can differ between releases, or between the teacher's file and the student's copy of it.
        let must_match = is_built_in && submission.version == VERSION
            || own_key.is_some() && !has_run && !submission.has_valid_seal();
        let is_edited = contradiction.is_some()
            || submission.is_sealed() && !submission.has_valid_seal()
            || must_match && !has_same_digest
            || has_same_digest
                && !(is_same_count(claims.goals, score.goals)
                    && is_same_count(claims.seeds, score.seeds));

        let digits = claims.digest.as_bytes();
        let is_possible = digits.len() == DIGEST_DIGITS
            && digits.iter().all(u8::is_ascii_hexdigit)
            && digits.iter().any(|it| *it != digits[0]);
        let other_edit = if submission.has_changed_name() {
            Some("it was made under another name, or its name was garbled".into())
        } else {
            (!is_possible).then(|| "no run has this digest".into())
        };

        let unknown_version = (!submission.release().is_some_and(Release::is_known))
            .then(|| format!("Faultline never had the version {:.20}", submission.version));
        let detail = is_edited.then(|| {
            contradiction.or_else(|| self.difference()).unwrap_or_else(|| {
                let what = if has_same_digest { "lines give" } else { "answers and actions give" };
                format!("its {what} a different digest")
            })
        });
        detail.or(other_edit).or(unknown_version).map(|why| format!("it was changed: {why}"))
    }

    /// Describes the first total that differs from the replay's.
    fn difference(&self) -> Option<String> {
        let claims = &self.submission.claims;
        let totals = [
            ("right answers", claims.answers, self.score.answers),
            ("goals", claims.goals, self.score.goals),
            ("seeds", claims.seeds, self.score.seeds),
        ];

        let (label, claimed, real) = totals.into_iter().find(|(_, one, other)| one != other)?;
        Some(format!(
            "it says {label}: {} of {}; the replay gives {} of {}",
            claimed.got, claimed.of, real.got, real.of
        ))
    }

    fn seed_mismatch(&self) -> Option<String> {
        let Submission { name, about, .. } = self.submission;
        let why = match about.seed {
            Some(seed) if !is_seed_of_name(name, seed) && self.earlier_name().is_none() => {
                "the seed does not match the name: the name was garbled, or the work is somebody else's"
            }
            None if self.marking.key.lesson.seed_from_name => {
                "its seed does not come from the name"
            }
            Some(_) | None => return None,
        };
        Some(why.into())
    }

    /// Returns why the key or the student's text rules out a grade, even if the work is honest.
    fn doubt(&self) -> Option<String> {
        if let Basis::Named | Basis::Corrected { .. } = self.marking.basis
            && let Some(line) = self.marking.key.unanswerable_line()
        {
            return Some(format!(
                "the question in line {line} of your lesson has no right choice: correct it and grade again"
            ));
        }

        let is_unverified = self.marking.basis == Basis::Corrected { is_known: false }
            && !self.has_same_digest()
            && !self.submission.is_sealed();
        self.marking.refusal.clone().or(is_unverified.then(|| UNKNOWN_VERSION_NOTE.into()))
    }

    /// Describes how a corrected key or a corrected simulation has affected honest work.
    fn correction(&self) -> Option<String> {
        let Submission { version, claims, .. } = self.submission;
        let is_corrected = matches!(self.marking.basis, Basis::Corrected { .. });
        if claims == self.score && !is_corrected {
            return None;
        }

        let difference = self.difference();
        let is_key_corrected = is_corrected
            || self.marking.basis == Basis::Named && (version == VERSION || self.has_same_digest());
        Some(match (is_key_corrected, difference) {
            (true, Some(change)) => format!("it was marked with your latest key: {change}"),
            (true, None) => {
                "it was marked with your latest key, which gives the same totals".into()
            }
            (false, Some(change)) => format!(
                "it was made with Faultline {version}, and a run has been corrected since: {change}"
            ),
            (false, None) => format!(
                "it was made with Faultline {version}, which may play differently, but its totals are the same"
            ),
        })
    }

    /// Returns the notes that do not question the work.
    fn remarks(&self) -> impl Iterator<Item = String> {
        let Verdict { submission, marking, replay, score } = *self;
        let copied = replay.copied_points.map(|_| {
            "its program is the task's solution, apart from comments, names and added lines"
                .to_string()
        });
        let stopped = replay.program_error.as_ref().map(|it| format!("its program stopped: {it}"));

        // The learner's page could not test the seed of a teacher's own homework, because it had no solution.
        let is_untested = submission.about.seed.is_some() && listed(&submission.about.id).is_none();
        let unfair = (is_untested && score.seeds.got < score.seeds.of)
            .then(|| verifiable_error(&marking.key.lesson))
            .flatten()
            .map(|why| format!("the task may be unsolvable with this student's seed: {why}"));

        let renamed = self.earlier_name().map(|earlier| {
            format!("its seed comes from the name “{earlier}”, which the student has corrected")
        });

        [copied, stopped, unfair, renamed].into_iter().flatten()
    }
}
