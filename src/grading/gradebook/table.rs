//! Writes a gradebook without a class list: one row for each person who submitted something.

use std::collections::BTreeMap;

use super::{Fraction, Marks, share};
use crate::Row;
use crate::intake::uploader::{Platform, Uploader};
use crate::names::{is_name_in_file_name, loose_name_key, name_key};
use crate::tables::{escape_formula, write_csv};

/// Returns the table as CSV, and whether everybody in it has a mark.
pub(super) fn write(marks: &Marks<'_>, remarks: &mut Vec<String>) -> (String, bool) {
    let tasks = marks.tasks.iter().map(|(task, of)| {
        let of = marks.options.out_of.clone().unwrap_or(of.to_string());
        escape_formula(&format!("{} (out of {of})", super::column_title(task)))
    });
    let grade =
        |it: Fraction| marks.out_of.map_or(it.got.to_string(), |most| most.grade(share(it)));
    let header = ["name", "id", "attempts"].map(String::from).into_iter().chain(tasks);
    let header = header.chain(["note".into()]).collect();
    let mut lines = Vec::new();
    let mut is_complete = true;

    let mut by_loose_name = BTreeMap::new();
    for ((id, _), rows) in rows_by_person(marks.rows) {
        let name = rows
            .iter()
            .map(|row| row.name.as_str())
            .find(|name| !name.is_empty())
            .unwrap_or_default();

        let attempts = rows.iter().filter(|row| row.score.is_some()).count();
        let similar = by_loose_name
            .insert(loose_name_key(name), name)
            .filter(|it| name_key(it) != name_key(name));
        let mut notes: Vec<_> = similar
            .map(|it| format!("{it} has a similar name, and was taken to be another student"))
            .into_iter()
            .collect();
        let points = marks.of_student(&rows, &mut notes);

        remarks.extend(notes.iter().map(|note| format!("{name}: {note}")));
        notes.extend(rows.iter().map(|row| row.note.clone()).filter(|note| !note.is_empty()));
        is_complete &= points.iter().any(Option::is_some);

        let mut line = vec![escape_formula(name), escape_formula(id), attempts.to_string()];
        line.extend(points.iter().map(|it| it.map(grade).unwrap_or_default()));
        line.push(escape_formula(&notes.join(". ")));
        lines.push(line);
    }

    lines.sort();
    (write_csv(b',', std::iter::once(header).chain(lines)), is_complete)
}

/// Groups rows by id, and by whatever else is needed to tell the people with that id apart.
fn rows_by_person(rows: &[Row]) -> BTreeMap<(&str, String), Vec<&Row>> {
    let person = |row: &Row| match Uploader::with_number(&row.file, &row.id) {
        Some(Uploader { platform, name, .. }) if platform != Platform::Canvas => name_key(name),
        None if !row.id.is_empty() && !row.id.contains('@') => String::new(),
        // Several students' work may be forwarded from one email address, and any file name may look like one from
        // Canvas.
        Some(_) | None => name_key(&row.name),
    };

    // A submission without an id belongs to the person with the same name, if that name occurs with exactly one id.
    let mut by_name: BTreeMap<String, Option<&Row>> = BTreeMap::new();
    let is_own_name = |row: &&Row| {
        Uploader::with_number(&row.file, &row.id)
            .is_none_or(|uploader| is_name_in_file_name(&row.name, uploader.name))
    };

    for row in rows.iter().filter(|row| !row.id.is_empty()).filter(is_own_name) {
        by_name.entry(name_key(&row.name)).or_insert(Some(row)).take_if(|it| it.id != row.id);
    }

    let mut people: BTreeMap<(&str, String), Vec<&Row>> = BTreeMap::new();
    for row in rows.iter().filter(|row| !row.name.is_empty() || !row.id.is_empty()) {
        let namesake = by_name.get(&name_key(&row.name)).copied().flatten();
        let known = namesake.filter(|_| row.id.is_empty()).unwrap_or(row);
        people.entry((known.id.as_str(), person(known))).or_default().push(row);
    }
    people
}
