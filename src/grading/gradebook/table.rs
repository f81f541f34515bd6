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
    let people = rows_by_person(marks.rows);
    let mut authors_by_upload: BTreeMap<_, usize> = BTreeMap::new();
    people.keys().for_each(|it| *authors_by_upload.entry((it.id, &it.sender)).or_default() += 1);

    for (Person { id, sender, .. }, rows) in &people {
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
        if authors_by_upload[&(*id, sender)] > 1 {
            notes.push(format!("the sender {id} also has work by another author, in its own row"));
            is_complete = false;
        }
        let points = marks.of_student(rows, &mut notes);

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

/// The key by which a student's rows are grouped.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Person<'a> {
    id: &'a str,
    /// A key that distinguishes senders with the same id.
    sender: String,
    /// The key of the author's name.
    author: String,
}

/// Groups rows by their sender and their author. A file without an author joins one of its sender's.
fn rows_by_person(rows: &[Row]) -> BTreeMap<Person<'_>, Vec<&Row>> {
    let sender = |row: &Row| match Uploader::with_number(&row.file, &row.id) {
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

    let mut by_sender: BTreeMap<(&str, String), Vec<&Row>> = BTreeMap::new();
    for row in rows.iter().filter(|row| !row.name.is_empty() || !row.id.is_empty()) {
        let namesake = by_name.get(&name_key(&row.name)).copied().flatten();
        let known = namesake.filter(|_| row.id.is_empty()).unwrap_or(row);
        by_sender.entry((known.id.as_str(), sender(known))).or_default().push(row);
    }

    let mut people: BTreeMap<Person, Vec<&Row>> = BTreeMap::new();
    for ((id, sender), rows) in by_sender {
        let author_of = |row: &Row| row.score.is_some().then(|| loose_name_key(&row.name));
        let first_author = rows.iter().find_map(|row| author_of(row)).unwrap_or_default();
        for row in rows {
            let author = author_of(row).unwrap_or_else(|| first_author.clone());
            people.entry(Person { id, sender: sender.clone(), author }).or_default().push(row);
        }
    }
    people
}
