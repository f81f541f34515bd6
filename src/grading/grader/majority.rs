//! Marks each built-in task by one of its texts: the one that most students used.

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

/// Withholds the grades for all other texts, and notes if a task's text is an earlier one. `texts[i]` belongs to
/// `rows[i]`. In a tie, the later text counts.
pub(super) fn keep_one_text(rows: &mut [Row], texts: &[Option<&BuiltInText>]) {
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
