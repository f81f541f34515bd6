//! Finds conflicts between the submissions that are credited to one student. Each is plausible when it is read alone.

use std::collections::{BTreeMap, BTreeSet};

use crate::Row;
use crate::attribution::Attribution;
use crate::intake::uploader::Uploader;
use crate::names::{is_name_in_file_name, loose_name_key};

/// A submission, and the students that it belongs to.
pub(super) type Credit<'a> = (&'a Row, &'a Attribution);

/// Returns those of a student's submissions that count, in their order within each task, and a note for each conflict.
pub(super) fn resolve<'a>(
    student: usize,
    name: &str,
    credits: &[Credit<'a>],
) -> (Vec<&'a Row>, Vec<String>) {
    let mut by_task: BTreeMap<&str, Vec<Credit<'a>>> = BTreeMap::new();
    for credit in credits.iter().filter(|(row, _)| row.points.is_some()) {
        by_task.entry(&credit.0.task).or_default().push(*credit);
    }

    let mut rows = Vec::new();
    let mut notes = Vec::new();
    for (task, mut credits) in by_task {
        let own_teams = teams(credits.iter().filter(|it| is_own(student, it)));
        if has_namesakes(name, &credits) {
            notes.push(format!(
                "no mark was assigned for “{task}”: the files with this name have different numbers"
            ));
            continue;
        }
        if own_teams.is_empty() && teams(credits.iter()).len() > 1 {
            notes.push(format!(
                "no mark was assigned for “{task}”: several teams name this student"
            ));
            continue;
        }

        // A nickname is the sender's own only as long as they have sent nobody else's work.
        let authors: BTreeSet<_> = credits.iter().map(|it| loose_name_key(&it.0.name)).collect();
        credits.retain(|(row, found)| {
            let counts = authors.len() == 1 || !found.has_unlisted_author;
            notes.extend((!counts).then(|| {
                let author = &row.name;
                format!("the submission of {author} for “{task}” was ignored: this student sent work by several authors")
            }));
            counts
        });

        // Naming a classmate as an author must not change the mark that the classmate earned with their own team.
        credits.retain(|credit| {
            let counts = own_teams.is_empty() || own_teams.contains(&team(credit));
            notes.extend((!counts).then(|| {
                let authors = &credit.0.name;
                format!("the submission of {authors} for “{task}” was ignored: this student sent one with other authors")
            }));
            counts
        });

        rows.extend(credits.iter().map(|(row, _)| *row));
    }
    (rows, notes)
}

fn is_own(student: usize, (_, found): &Credit<'_>) -> bool {
    found.sender == Some(student) || found.credited == [student]
}

fn team((_, found): &Credit<'_>) -> BTreeSet<usize> {
    found.credited.iter().copied().collect()
}

fn teams<'a, 'b: 'a>(credits: impl Iterator<Item = &'a Credit<'b>>) -> BTreeSet<BTreeSet<usize>> {
    credits.map(team).collect()
}

/// Returns whether a platform has given different numbers to uploaders with this name, so that they are two people.
fn has_namesakes(name: &str, credits: &[Credit<'_>]) -> bool {
    let uploaders = credits.iter().filter_map(|(row, _)| Uploader::with_number(&row.file, &row.id));
    let named: Vec<_> = uploaders.filter(|it| is_name_in_file_name(name, it.name)).collect();
    named.windows(2).any(|two| two[0].platform == two[1].platform && two[0].number != two[1].number)
}
