//! The class roster: a plain list of names, or a spreadsheet exported by a learning platform.

use std::collections::BTreeMap;
use std::fmt;

use super::Row;
use super::intake::table::{Table, is_email_address};
use super::intake::{FILE_MAX, FILE_TOO_LARGE, decode_text};
use super::names::{name_key, to_nfc};

/// Recognized column headers, in lower case and with all characters other than letters removed.
const NAME_HEADERS: [&str; 4] = ["student", "fullname", "name", "studentname"];
const FIRST_NAME_HEADERS: [&str; 2] = ["firstname", "givenname"];
const LAST_NAME_HEADERS: [&str; 3] = ["lastname", "surname", "familyname"];
const ID_HEADERS: [&str; 4] = ["identifier", "id", "idnumber", "studentid"];

/// Number of rows at the top that are searched for the header.
const HEADER_SEARCH_ROWS: usize = 10;

/// A class roster, with the original sheet so that grades can be filled in.
#[derive(Clone, Debug, PartialEq)]
pub struct ClassList {
    pub(super) sheet: Table,
    /// The index of the header row.
    pub(super) header_row: usize,
    pub(super) students: Vec<Student>,
    /// Student indexes by id, email address and name. `None` if several students share the key.
    student_by_key: BTreeMap<String, Option<usize>>,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Student {
    pub name: String,
    pub id: String,
    /// The index of the student's row in the sheet.
    pub row_index: usize,
}

/// The reason why a file is not a [`ClassList`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClassListError {
    /// The file is larger than [`FILE_MAX`].
    TooLarge,
    /// The file is a ZIP archive, such as an Excel workbook.
    Archive,
    /// The table has no column of names.
    NoNameColumn,
    /// The list has no students.
    Empty,
}

impl fmt::Display for ClassListError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
ClassListError::TooLarge => FILE_TOO_LARGE,
ClassListError::Archive => "this is a workbook or an archive: save the class list as CSV",
ClassListError::NoNameColumn => "no column has names: call it Name, Full name or Student, or have First name and Last name",
ClassListError::Empty => "the class list has no students",
})
    }
}

impl std::error::Error for ClassListError {}

impl From<ClassListError> for String {
    fn from(error: ClassListError) -> String {
        error.to_string()
    }
}

impl ClassList {
    /// Parses a table with a name column, or a text with one name per line.
    pub fn read(bytes: &[u8]) -> Result<ClassList, ClassListError> {
        if bytes.len() as u64 > FILE_MAX {
            return Err(ClassListError::TooLarge);
        }
        if bytes.starts_with(b"PK\x03\x04") {
            return Err(ClassListError::Archive);
        }
        let text = decode_text(bytes);
        let mut sheet = Table::read(&text);
        let has_names = |row: &Vec<String>| {
            find_column(row, &NAME_HEADERS).or(find_column(row, &LAST_NAME_HEADERS)).is_some()
        };
        let header = match sheet.rows.iter().take(HEADER_SEARCH_ROWS).position(has_names) {
            Some(header) => header,
            // There is no header, so treat the file as a plain list of names. A row may have two cells, because a name
            // such as "Müller, Zoë" contains a comma. A digit or an `@` indicates that the file is a real table and not
            // a list of names.
            None if sheet.rows.iter().all(|row| row.len() <= 2)
                && !text.contains(|it: char| it.is_ascii_digit() || it == '@') =>
            {
                let names =
                    text.lines().map(|line| vec![line.trim().trim_matches('"').to_string()]);
                sheet = Table {
                    separator: b',',
                    rows: std::iter::once(vec!["name".to_string()]).chain(names).collect(),
                };
                0
            }
            None => return Err(ClassListError::NoNameColumn),
        };
        let titles = &sheet.rows[header];
        let (mut students, mut known_as) = (Vec::new(), BTreeMap::new());
        for (index, row) in sheet.rows.iter().enumerate().skip(header + 1) {
            let cell = |headers: &[&str]| {
                find_column(titles, headers).and_then(|at| row.get(at)).map_or("", |it| it.trim())
            };
            let name = match find_column(titles, &LAST_NAME_HEADERS) {
                Some(_)
                    if !cell(&FIRST_NAME_HEADERS).is_empty() || cell(&NAME_HEADERS).is_empty() =>
                {
                    format!("{} {}", cell(&FIRST_NAME_HEADERS), cell(&LAST_NAME_HEADERS))
                }
                Some(_) => format!("{} {}", cell(&NAME_HEADERS), cell(&LAST_NAME_HEADERS)),
                None => cell(&NAME_HEADERS).to_string(),
            };
            // Moodle writes "Participant 4711", and a spreadsheet may write "4711.0".
            let id = cell(&ID_HEADERS).rsplit(' ').next().unwrap_or_default();
            let id = id.strip_suffix(".0").unwrap_or(id);
            if is_points_row(row)
                || name_key(&name).is_empty() && !id.contains(char::is_alphanumeric)
                || *row == *titles
            {
                continue;
            }
            let addresses: Vec<String> = row
                .iter()
                .filter(|it| is_email_address(it))
                .map(|it| it.trim().to_lowercase())
                .collect();
            for key in addresses
                .iter()
                .cloned()
                .chain([id.to_string(), name_key(&name)])
                .filter(|key| !key.is_empty())
            {
                let known: &mut Option<usize> = known_as.entry(key).or_insert(Some(students.len()));
                known.take_if(|other| *other != students.len());
            }
            let id = if id.is_empty() {
                addresses.into_iter().next().unwrap_or_default()
            } else {
                id.into()
            };
            students.push(Student { name: to_nfc(name.trim()), id, row_index: index });
        }
        if students.is_empty() {
            return Err(ClassListError::Empty);
        }
        Ok(ClassList { sheet, header_row: header, students, student_by_key: known_as })
    }

    /// Returns the index of the student that a row belongs to, matching by platform id or email address, then by name.
    pub(super) fn student_index_of(&self, row: &Row) -> Option<usize> {
        [row.id.clone(), name_key(&row.name)]
            .iter()
            .find_map(|key| *self.student_by_key.get(key)?)
    }

    /// Adds a note to each row whose student is not on the class list. Also adds a row for each listed student who has
    /// no submission.
    pub fn note_unlisted_students(&self, rows: &mut Vec<Row>) {
        let mut has_row = vec![false; self.students.len()];
        for row in rows.iter_mut() {
            match self.student_index_of(row) {
                Some(index) => {
                    has_row[index] = true;
                    if row.name.is_empty() {
                        row.name = self.students[index].name.clone();
                    }
                }
                None if row.name.is_empty() => {}
                None => {
                    let why = match self.student_by_key.contains_key(&name_key(&row.name)) {
                        true => "several students on the class list have this name",
                        false => "not on the class list",
                    };
                    row.note = if row.note.is_empty() {
                        why.into()
                    } else {
                        format!("{}; {why}", row.note)
                    };
                }
            }
        }
        let missing = self.students.iter().zip(has_row).filter(|(_, has_row)| !has_row);
        rows.extend(missing.map(|(student, _)| Row {
            name: student.name.clone(),
            id: student.id.clone(),
            note: "nothing was submitted".into(),
            ..Row::default()
        }));
    }
}

/// Returns the column index of the first of `headers` that occurs in `row`.
pub(super) fn find_column(row: &[String], headers: &[&str]) -> Option<usize> {
    let letters = |cell: &String| {
        cell.chars().filter(|it| it.is_alphabetic()).collect::<String>().to_lowercase()
    };
    headers.iter().find_map(|header| row.iter().position(|cell| letters(cell) == *header))
}

/// Returns whether this is Canvas's row with the maximum points of each assignment.
pub(super) fn is_points_row(row: &[String]) -> bool {
    row.first().is_some_and(|cell| cell.trim() == "Points Possible")
}
