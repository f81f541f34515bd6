//! The class roster: a plain list of names, or a spreadsheet exported by a learning platform.

use std::collections::BTreeMap;
use std::fmt;

use super::intake::decode_text;
use super::intake::table::{Table, is_email_address};
use super::intake::uploader::Platform;
use super::names::{loose_name_key, name_key, squash, squashed_spellings, to_nfc};

/// Recognized column headers, in lower case and with all characters other than letters removed.
const NAME_HEADERS: [&str; 4] = ["student", "fullname", "name", "studentname"];
const FIRST_NAME_HEADERS: [&str; 2] = ["firstname", "givenname"];
const LAST_NAME_HEADERS: [&str; 3] = ["lastname", "surname", "familyname"];
const ID_HEADERS: [&str; 4] = ["identifier", "id", "idnumber", "studentid"];

/// The headers of other columns that describe a student, and so cannot take grades.
const PERSONAL_HEADERS: [&str; 8] = [
    "email",
    "emailaddress",
    "group",
    "section",
    "sisuserid",
    "sisloginid",
    "integrationid",
    "rootaccount",
];

/// The [`name_key`] of the account that Canvas adds to a course for the teacher's *Student View*.
const CANVAS_TEST_STUDENT: &str = "test student";

/// Number of rows at the top that are searched for the header.
const HEADER_SEARCH_ROWS: usize = 10;
const LINES_MAX: usize = 100_000;
/// The most cells in a sheet, once its rows are padded to the same length.
const CELLS_MAX: usize = 2_000_000;

/// A class roster, with the original sheet so that grades can be filled in.
#[derive(Clone, Debug, PartialEq)]
pub struct ClassList {
    pub(super) sheet: Table,
    /// The index of the header row.
    pub(super) header_row: usize,
    pub(super) students: Vec<Student>,
    /// The platform whose numbers the id column holds, if any.
    pub(super) platform: Option<Platform>,
    pub(super) allows_teams: bool,
    /// Students by id and by email address.
    pub(super) by_id: StudentIndex,
    /// Students by [`name_key`].
    by_name: StudentIndex,
    by_loose_name: StudentIndex,
    /// Students by the [squashed](squash) names that a platform may give their files.
    pub(super) by_file_name: StudentIndex,
    /// The members of each Moodle group, by [`group_key`].
    pub(super) by_group: StudentIndex,
}

/// Maps a key to the indexes of the students who have it.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct StudentIndex(BTreeMap<String, Vec<usize>>);

impl StudentIndex {
    fn add(&mut self, keys: impl IntoIterator<Item = String>, student: usize) {
        for key in keys.into_iter().filter(|key| !key.is_empty()) {
            let students = self.0.entry(key).or_default();
            if students.last() != Some(&student) {
                students.push(student);
            }
        }
    }

    pub fn get(&self, key: &str) -> &[usize] {
        self.0.get(key).map_or(&[], Vec::as_slice)
    }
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
    /// The file has too many bytes, lines or cells.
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
            ClassListError::TooLarge => "a class list may have at most 4 MiB, 100,000 lines and two million cells: remove the columns and students that you do not need",
ClassListError::Archive => "this is a workbook or an archive: save the class list as CSV",
ClassListError::NoNameColumn => "no column has names: in line 1, call it Name, Full name or Student, or have First name and Last name",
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
    /// The size of the largest class list.
    pub const BYTES_MAX: u64 = 4 << 20;

    /// Parses a table with a name column, an anonymous Moodle worksheet, or a text with one name per line.
    pub fn read(bytes: &[u8]) -> Result<ClassList, ClassListError> {
        let has_too_many = |end: u8| bytes.iter().filter(|it| **it == end).count() > LINES_MAX;
        if bytes.len() as u64 > Self::BYTES_MAX || has_too_many(b'\n') || has_too_many(b'\r') {
            return Err(ClassListError::TooLarge);
        }
        if bytes.starts_with(b"PK\x03\x04") {
            return Err(ClassListError::Archive);
        }

        let text = decode_text(bytes);
        let mut sheet = Table::read(&text);
        if sheet.rows.iter().any(|row| row.len() > CELLS_MAX / sheet.rows.len()) {
            return Err(ClassListError::TooLarge);
        }

        let has_names = |row: &Vec<String>| {
            find_column(row, &NAME_HEADERS).or(find_column(row, &LAST_NAME_HEADERS)).is_some()
                || platform_of(row, &[]) == Some(Platform::Moodle)
        };
        let header = match sheet.rows.iter().take(HEADER_SEARCH_ROWS).position(has_names) {
            Some(header) => header,
            None if !has_columns(&sheet) => {
                let names = text.split(['\r', '\n']).map(|line| line.trim().trim_matches('"'));
                let names = names.filter(|it| !it.is_empty()).map(|it| vec![it.to_string()]);
                sheet = Table {
                    separator: b',',
                    rows: std::iter::once(vec!["name".to_string()]).chain(names).collect(),
                };
                0
            }
            None => return Err(ClassListError::NoNameColumn),
        };

        let mut class = ClassList {
            platform: platform_of(&sheet.rows[header], &sheet.rows),
            sheet,
            header_row: header,
            students: Vec::new(),
            allows_teams: false,
            by_id: StudentIndex::default(),
            by_name: StudentIndex::default(),
            by_loose_name: StudentIndex::default(),
            by_file_name: StudentIndex::default(),
            by_group: StudentIndex::default(),
        };
        (header + 1..class.sheet.rows.len()).for_each(|row| class.add_student(row));
        if class.students.is_empty() { Err(ClassListError::Empty) } else { Ok(class) }
    }

    /// Sets whether a submission whose name lists several students, such as `Ada Lovelace & Ben Okafor`, counts for all
    /// of them. By default it counts only for the student who sent it.
    pub fn allow_teams(&mut self, is_allowed: bool) {
        self.allows_teams = is_allowed;
    }

    /// Returns the students with exactly this name, or else those with a similar one.
    pub(super) fn students_named(&self, name: &str) -> &[usize] {
        match self.by_name.get(&name_key(name)) {
            [] => self.by_loose_name.get(&loose_name_key(name)),
            exact => exact,
        }
    }

    /// Returns the headers of the columns that can take grades.
    pub fn grade_columns(&self) -> Vec<String> {
        let headers = &self.sheet.rows[self.header_row];
        self.grade_column_indexes().map(|column| headers[column].clone()).collect()
    }

    pub(super) fn grade_column_indexes(&self) -> impl Iterator<Item = usize> {
        let headers = &self.sheet.rows[self.header_row];
        let maximums = self.sheet.rows.iter().find(|row| is_points_row(row));
        let personal = [
            &NAME_HEADERS[..],
            &FIRST_NAME_HEADERS,
            &LAST_NAME_HEADERS,
            &ID_HEADERS,
            &PERSONAL_HEADERS,
        ]
        .concat();

        (0..headers.len()).filter(move |&column| {
            // An assignment may be called "Section 3".
            let is = |names: &[&str]| {
                find_column(&headers[column..=column], names).is_some()
                    && !headers[column].contains(|c: char| c.is_ascii_digit())
            };

            // Canvas marks the totals that it computes as "(read only)".
            let is_computed =
                maximums.and_then(|row| row.get(column)).is_some_and(|cell| cell.starts_with('('));
            match self.platform {
                Some(Platform::Moodle) if find_column(headers, &["grade"]).is_some() => {
                    is(&["grade"])
                }
                Some(_) | None => {
                    !is(&personal) && !is_computed && !headers[column].trim().is_empty()
                }
            }
        })
    }

    /// Adds the student in a row of the sheet, if the row has one.
    fn add_student(&mut self, row_index: usize) {
        let titles = &self.sheet.rows[self.header_row];
        let row = &self.sheet.rows[row_index];
        let cell = |headers: &[&str]| {
            find_column(titles, headers).and_then(|at| row.get(at)).map_or("", |it| it.trim())
        };

        let name = match find_column(titles, &LAST_NAME_HEADERS) {
            Some(_) if !cell(&FIRST_NAME_HEADERS).is_empty() || cell(&NAME_HEADERS).is_empty() => {
                format!("{} {}", cell(&FIRST_NAME_HEADERS), cell(&LAST_NAME_HEADERS))
            }
            Some(_) => format!("{} {}", cell(&NAME_HEADERS), cell(&LAST_NAME_HEADERS)),
            None => cell(&NAME_HEADERS).to_string(),
        };

        // Moodle writes "Participant 4711", and a spreadsheet may write "4711.0".
        let identifier = cell(&ID_HEADERS);
        let (prefix, id) = identifier.rsplit_once(char::is_whitespace).unwrap_or(("", identifier));
        let id = id.strip_suffix(".0").unwrap_or(id);
        let key = name_key(&name);
        if is_points_row(row)
            || key.is_empty() && !id.contains(char::is_alphanumeric)
            || row == titles
            || self.platform == Some(Platform::Canvas) && key == CANVAS_TEST_STUDENT
        {
            return;
        }

        let index = self.students.len();
        let addresses = row.iter().filter(|it| is_email_address(it));
        let ids =
            std::iter::once(id.to_string()).chain(addresses.map(|it| it.trim().to_lowercase()));
        let id = ids.clone().find(|id| !id.is_empty()).unwrap_or_default();
        self.by_id.add(ids, index);
        self.by_file_name.add(squashed_spellings(&name), index);

        if self.platform == Some(Platform::Moodle) {
            // In an anonymous assignment, every folder is called "Participant".
            self.by_file_name.add([squash(prefix)], index);
            self.by_group.add([group_key(cell(&["group"]))], index);
        }

        let name = to_nfc(if key.is_empty() { identifier } else { name.trim() });
        self.by_loose_name.add([loose_name_key(&key)], index);
        self.by_name.add([key], index);
        self.students.push(Student { name, id, row_index });
    }
}

/// Recognizes Moodle's grading worksheet and Canvas's gradebook export. Moodle's gradebook export is neither: its
/// *ID number* is not the number in a file name.
fn platform_of(headers: &[String], rows: &[Vec<String>]) -> Option<Platform> {
    let has = |header: &str| find_column(headers, &[header]).is_some();
    if has("identifier") && (has("grade") || has("fullname")) {
        return Some(Platform::Moodle);
    }
    let is_canvas = has("id")
        && (has("sisloginid")
            || has("student") && has("section")
            || rows.iter().any(|row| is_points_row(row)));
    is_canvas.then_some(Platform::Canvas)
}

/// Returns a group's name without the characters that Moodle removes from file names.
pub(super) fn group_key(name: &str) -> String {
    let name = to_nfc(name).replace('_', " ").replace(|c| "&<>\"`|':\\/".contains(c), "");
    name.split_whitespace().collect::<Vec<_>>().join(" ")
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

/// Returns whether every line has the same several columns. Two may be `Müller, Zoë`, unless every student has a number
/// or an email address.
fn has_columns(sheet: &Table) -> bool {
    let rows: Vec<_> =
        sheet.rows.iter().filter(|row| row.iter().any(|it| !it.trim().is_empty())).collect();
    let Some((header, students)) = rows.split_first() else { return false };
    let has_id =
        |row: &&Vec<String>| row.concat().contains(|it: char| it.is_ascii_digit() || it == '@');

    let is_even = students.iter().all(|row| row.len() == header.len());
    let have_ids = !students.is_empty() && students.iter().all(has_id);
    is_even && (header.len() > 2 || header.len() == 2 && have_ids)
}
