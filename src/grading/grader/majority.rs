//! Holds each submission to the rules of its class: the text and the release that most students used for its task.
//!
//! A submission names its own release, and earlier ones are easier to forge. So a whole class keeps the marks of an
//! earlier release, but a single student cannot choose it.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::Row;
use crate::tables::{add_note, withhold};
use faultline_course::lesson::Release;

/// A text of a built-in task.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct BuiltInText {
    pub id: String,
    /// The last release that had it, which is this one for the current text.
    pub last_release: Release,
    pub sum: String,
}

/// The release and the provenance of a replayed submission.
#[derive(Serialize, Deserialize)]
pub(super) struct Origin {
    pub release: Release,
    /// Whether an edit would have shown.
    pub is_verified: bool,
    /// The name that has given the seed, if the student has corrected it since.
    pub earlier_name: Option<String>,
}

/// The students who have submitted one task.
#[derive(Default)]
struct Class {
    /// The latest release that each has used.
    releases: BTreeMap<String, Release>,
    /// The number of students for whom each release is the latest.
    counts: BTreeMap<Release, usize>,
    /// Those with a submission that cannot be verified.
    unverified: BTreeSet<String>,
}

impl Class {
    /// Returns whether at least half of the class has used a later release. The student is not among them.
    fn is_newer_than(&self, release: Release, student: &str) -> bool {
        let later = self.counts.iter().filter(|(it, _)| **it > release).map(|(_, count)| count);
        let others = later.sum::<usize>() - usize::from(self.releases[student] > release);
        2 * others >= self.releases.len()
    }

    /// Returns whether at least two students and half of the class are unverified, which indicates a corrected run.
    fn has_corrected_run(&self) -> bool {
        self.unverified.len() > 1 && 2 * self.unverified.len() >= self.releases.len()
    }
}

/// Withholds the grade of each submission that would need easier rules than its class. `texts[i]` and `origins[i]` belong
/// to `rows[i]`.
pub(super) fn compare_with_class(
    rows: &mut [Row],
    texts: &[Option<&BuiltInText>],
    origins: &[Option<&Origin>],
) {
    keep_one_text(rows, texts);
    let mut graded: Vec<(&mut Row, &Origin)> = (rows.iter_mut().zip(origins))
        .filter_map(|(row, origin)| Some((row, (*origin)?)).filter(|it| it.0.points.is_some()))
        .collect();

    let mut classes: BTreeMap<String, Class> = BTreeMap::new();
    for (row, origin) in &graded {
        let class = classes.entry(row.task.clone()).or_default();
        let latest = class.releases.entry(row.student()).or_insert(origin.release);
        *latest = origin.release.max(*latest);
        class.unverified.extend((!origin.is_verified).then(|| row.student()));
    }
    for class in classes.values_mut() {
        class.releases.values().for_each(|it| *class.counts.entry(*it).or_default() += 1);
    }

    for (row, Origin { release, is_verified, .. }) in &mut graded {
        let class = &classes[&row.task];
        let has_points = row.points.is_some_and(|it| it.got > 0);
        if class.is_newer_than(*release, &row.student()) {
            let why = format!(
                "it names Faultline {release}, which is older than the class's and reveals fewer edits; if you trust it, grade it separately"
            );
            withhold(row, &why);
        } else if !is_verified && has_points && !class.has_corrected_run() {
            // The note of its replay has assumed that it is honest.
            row.note.clear();
            let why = format!(
                "its digest differs from that of its replay, so it was edited, or its run has been corrected since Faultline {release}"
            );
            withhold(row, &why);
        }
    }
}

/// Withholds the grades for all other texts, and notes if a task's text is an earlier one. In a tie, the later text counts.
fn keep_one_text(rows: &mut [Row], texts: &[Option<&BuiltInText>]) {
    // Many copies of one student's work must not outvote the class.
    let mut users: BTreeMap<&BuiltInText, (BTreeSet<String>, String)> = BTreeMap::new();
    for (row, text) in rows.iter().zip(texts).filter_map(|(row, text)| Some((row, (*text)?))) {
        let (students, _) = users.entry(text).or_insert((BTreeSet::new(), row.task.clone()));
        students.insert(row.student());
    }

    let mut ranked: Vec<_> = users.into_iter().collect();
    ranked.sort_by_key(|(_, (students, _))| students.len());
    let chosen: BTreeMap<&str, _> =
        ranked.into_iter().map(|(text, (_, title))| (text.id.as_str(), (text, title))).collect();

    for (row, text) in rows.iter_mut().zip(texts).filter_map(|(row, text)| Some((row, (*text)?))) {
        let (class_text, title) = &chosen[text.id.as_str()];
        let own = text.last_release;
        let class = class_text.last_release;

        row.task = title.clone();
        if text != *class_text {
            let why = format!(
                "it was made with the text that this task has in Faultline {own}, but the class is marked by that of {class}"
            );
            withhold(row, &why);
        } else if own != Release::current() {
            let note = format!(
                "it was marked by the text that this task had in Faultline {own}, which most submissions name"
            );
            add_note(row, &note);
        }
    }
}
