//! Finds the header of a class list, and the columns that describe its students.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::ops::Range;

use crate::intake::table::{Table, is_email_address};
use crate::intake::uploader::Platform;
use crate::names::{bare_name, name_key, squash};

/// Recognized column headers, in lower case and with all characters other than letters removed.
const NAME_HEADERS: [&str; 10] = [
    "student",
    "fullname",
    "name",
    "studentname",
    "names",
    "students",
    "displayname",
    "firstnamelastname",
    "lastnamefirstname",
    "rosteridentifier",
];
const FIRST_NAME_HEADERS: [&str; 6] =
    ["firstname", "givenname", "forename", "firstnames", "givennames", "forenames"];
const LAST_NAME_HEADERS: [&str; 3] = ["lastname", "surname", "familyname"];
const ID_HEADERS: [&str; 8] = [
    "githubusername",
    "identifier",
    "id",
    "idnumber",
    "studentid",
    "studentnumber",
    "orgdefinedid",
    "username",
];

/// The headers of other columns that cannot take grades.
const OTHER_HEADERS: [&str; 10] = [
    "email",
    "emailaddress",
    "group",
    "section",
    "sisuserid",
    "sisloginid",
    "integrationid",
    "rootaccount",
    "githubid",
    "endoflineindicator",
];

/// Number of rows at the top that are searched for the header.
const HEADER_SEARCH_ROWS: usize = 30;

/// The indexes of the columns that identify a student.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Columns {
    first_name: Option<usize>,
    name: Option<usize>,
    last_name: Option<usize>,
    /// The name in a student's GitHub profile, which is often empty or a nickname.
    pub profile_name: Option<usize>,
    pub id: Option<usize>,
    pub group: Option<usize>,
}

impl Columns {
    /// Finds the columns of a table with these headers, and these rows below them.
    pub fn of(headers: &[String], rows: &[Vec<String>]) -> Columns {
        let find = |names: &[&str]| find_column(headers, names);

        // A column such as "Student #" has numbers, so the cells decide between several candidates.
        let name_count = |column: &usize| {
            rows.iter().filter(|row| !bare_name(cell(row, Some(*column))).is_empty()).count()
        };
        let candidates = NAME_HEADERS.iter().filter_map(|header| find(&[header]));
        let mut name = candidates.min_by_key(|column| Reverse(name_count(column)));

        // GitHub Classroom's identifier is what the teacher entered for each student.
        let mut profile_name = None;
        if let Some(identifier) = find(&["githubusername", "githubid"]).and(find(&["identifier"])) {
            profile_name = name.replace(identifier);
        }

        Columns {
            first_name: find(&FIRST_NAME_HEADERS),
            name,
            last_name: find(&LAST_NAME_HEADERS),
            profile_name,
            id: find(&ID_HEADERS),
            group: find(&["group"]),
        }
    }

    /// Returns the columns from which names are read.
    pub(crate) fn of_names(&self) -> Vec<usize> {
        match (self.first_name, self.last_name) {
            (Some(first), Some(last)) => vec![first, last],
            (first, last) => [first, self.name, last].into_iter().flatten().collect(),
        }
    }

    /// Returns the indexes from the first to the last of these rows that identifies a person as most of them do. Totals
    /// come before or after those rows.
    ///
    /// A person has a name and an id, as far as most rows have them. Without ids, a name has several words if most do.
    pub(crate) fn span_of_people(&self, headers: &[String], rows: &[&[String]]) -> Range<usize> {
        let id_columns: Vec<usize> =
            ID_HEADERS.iter().filter_map(|header| find_column(headers, &[header])).collect();
        let has_id = |row: &[String]| {
            id_columns.iter().any(|column| !cell(row, Some(*column)).is_empty())
                || row.iter().any(|cell| is_email_address(cell.trim()))
        };
        let has_name = |row: &[String]| !self.name_in(row).is_empty();
        let has_full_name = |row: &[String]| name_key(&self.name_in(row)).contains(' ');

        let is_usual = |has: &dyn Fn(&[String]) -> bool| {
            2 * rows.iter().filter(|row| has(row)).count() >= rows.len()
        };
        let needs_name = is_usual(&has_name);
        let needs_id = is_usual(&has_id);
        let needs_full_name = !needs_id && is_usual(&has_full_name);
        let is_person = |row: &&[String]| {
            (!needs_name || has_name(row))
                && (!needs_id || has_id(row))
                && (!needs_full_name || has_full_name(row))
        };

        let first = rows.iter().position(is_person).unwrap_or(0);
        first..rows.iter().rposition(is_person).map_or(rows.len(), |last| last + 1)
    }

    /// Returns the name of the student in a row.
    pub(crate) fn name_in(&self, row: &[String]) -> String {
        let first = cell(row, self.first_name);
        let last = cell(row, self.last_name);
        if !first.is_empty() && !last.is_empty() {
            return format!("{first} {last}");
        }

        // Beside one part of the name, a column called "Name" has either the other part or the whole name.
        let name = cell(row, self.name);
        let key = format!(" {} ", name_key(name));
        let is_missing = |part: &str| !key.contains(&format!(" {} ", name_key(part)));
        if !first.is_empty() && is_missing(first) {
            format!("{first} {name}")
        } else if !last.is_empty() && is_missing(last) {
            format!("{name} {last}")
        } else {
            name.into()
        }
    }
}

/// Returns a row's cell in a column, which is empty if there is no such column.
pub(super) fn cell(row: &[String], column: Option<usize>) -> &str {
    column.and_then(|column| row.get(column)).map_or("", |cell| cell.trim())
}

/// Returns the index of the row that has a column of names. Of several, it has the most known headers, because a title
/// above the table may contain "Name" too.
pub(super) fn find_header(rows: &[Vec<String>]) -> Option<usize> {
    let has_names = |row: &[String]| {
        find_column(row, &NAME_HEADERS).or(find_column(row, &LAST_NAME_HEADERS)).is_some()
            || platform_of(row, &[]) == Some(Platform::Moodle)
    };
    let known_count = |row: &[String]| row.iter().filter(|cell| is_personal(cell)).count();

    let top = 0..rows.len().min(HEADER_SEARCH_ROWS);
    top.filter(|index| has_names(&rows[*index]))
        .min_by_key(|index| Reverse(known_count(&rows[*index])))
}

/// Returns the index of a table's first row, below any titles, or `None` if the file is a plain list of names.
///
/// In a table, at least half of the rows have the same several columns. Two may be `Müller, Zoë`, unless every student
/// has a number or an email address in a cell of its own.
pub(super) fn find_unknown_header(sheet: &Table) -> Option<usize> {
    let mut row_count = 0;
    let mut by_width: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
    for (index, row) in sheet.rows.iter().enumerate() {
        let filled = row.iter().filter(|cell| !cell.trim().is_empty()).count();
        row_count += usize::from(filled > 0);
        if filled > 1 {
            by_width.entry(row.len()).or_default().push(index);
        }
    }

    let (width, even) = by_width.into_iter().max_by_key(|(_, rows)| rows.len())?;
    let (header, students) = even.split_first()?;
    let has_id = |index: &usize| {
        let is_id = |cell: &String| !squash(cell).is_empty() && bare_name(cell).is_empty();
        sheet.rows[*index].iter().any(is_id)
    };

    let is_table = !students.is_empty()
        && 2 * even.len() >= row_count
        && (width > 2 || students.iter().all(has_id));
    is_table.then_some(*header)
}

/// Returns whether the column with this header describes a student, and so cannot take grades.
pub(super) fn is_personal(header: &str) -> bool {
    let known =
        [&NAME_HEADERS[..], &FIRST_NAME_HEADERS, &LAST_NAME_HEADERS, &ID_HEADERS, &OTHER_HEADERS];

    // Sakai marks comments with `*`, and the columns that it does not import with `#`. An assignment may be called
    // "Section 3".
    header.starts_with("* ")
        || header.starts_with("# ")
        || known.concat().contains(&letters(header).as_str())
            && !header.contains(|c: char| c.is_ascii_digit())
}

/// Returns whether this is the header of a column that Brightspace computes from the points, and does not import.
pub(crate) fn is_computed(header: &str) -> bool {
    let kinds = [" Weighted Grade", " Scheme Symbol", " Numerator", " Denominator"];
    kinds.iter().any(|kind| header.contains(kind))
}

/// Recognizes Moodle's grading worksheet and Canvas's gradebook export. Moodle's gradebook export is neither: its
/// *ID number* is not the number in a file name.
pub(super) fn platform_of(headers: &[String], rows: &[Vec<String>]) -> Option<Platform> {
    let has = |header: &str| find_column(headers, &[header]).is_some();
    if has("identifier") && (has("grade") || has("fullname")) && !has("githubusername") {
        return Some(Platform::Moodle);
    }

    let is_canvas = has("id")
        && (has("sisloginid")
            || has("student") && has("section")
            || rows.iter().any(|row| is_points_row(row)));
    is_canvas.then_some(Platform::Canvas)
}

/// Returns the column index of the first of `headers` that occurs in `row`.
pub(crate) fn find_column(row: &[String], headers: &[&str]) -> Option<usize> {
    let row: Vec<String> = row.iter().map(|cell| letters(cell)).collect();
    headers.iter().find_map(|header| row.iter().position(|cell| cell == header))
}

/// Returns whether this is Canvas's row with the maximum points of each assignment.
pub(crate) fn is_points_row(row: &[String]) -> bool {
    row.first().is_some_and(|cell| cell.trim() == "Points Possible")
}

fn letters(header: &str) -> String {
    header.chars().filter(|c| c.is_alphabetic()).collect::<String>().to_lowercase()
}
