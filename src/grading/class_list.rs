//! The class roster: a plain list of names, or a spreadsheet exported by a learning platform.
//!
//! A row of totals at the top or bottom is recognized because it lacks the name, or the id or email address, that most rows
//! have. Without ids, only a label of one word among full names is. A student in such a row still gets their mark if they
//! submit. The number in a submission's file name is compared with Moodle's *Identifier* or Canvas's *ID*.

mod columns;
mod mismatch;

use std::collections::BTreeMap;
use std::fmt;

use faultline_encoding::decode;

use crate::intake::table::{Table, is_email_address};
use crate::intake::uploader::Platform;
use crate::names::{bare_name, loose_name_key, name_key, squash, squashed_spellings};
use columns::{Columns, find_header, find_unknown_header, is_personal, platform_of};
use faultline_course::lesson::submission::names::to_nfc;

pub(crate) use columns::{find_column, is_computed, is_points_row};

/// The [`name_key`] of the account that Canvas adds to a course for the teacher's *Student View*.
const CANVAS_TEST_STUDENT: &str = "test student";

const LINES_MAX: usize = 100_000;
/// The most cells in a sheet, once its rows are padded to the same length.
const CELLS_MAX: usize = 2_000_000;

/// A class roster, with the original sheet so that grades can be filled in.
#[derive(Clone, Debug, PartialEq)]
pub struct ClassList {
    pub(crate) sheet: Table,
    /// The index of the header row.
    pub(crate) header_row: usize,
    columns: Columns,
    /// Whether the file is a plain list of names, to which the header was added.
    is_plain: bool,
    /// The name of the encoding that was assumed, unless the file is in Unicode.
    guessed_encoding: Option<&'static str>,
    pub(crate) students: Vec<Student>,
    /// The platform whose numbers the id column holds, if any.
    pub(crate) platform: Option<Platform>,
    pub(crate) allows_teams: bool,
    /// Students by id and by email address.
    pub(crate) by_id: StudentIndex,
    /// Students by [`name_key`].
    by_name: StudentIndex,
    /// Students by the [`name_key`] of their [`bare_name`], and of the name in their GitHub profile.
    by_other_name: StudentIndex,
    by_loose_name: StudentIndex,
    /// Students by the [squashed](squash) names that a platform may give their files.
    pub(crate) by_file_name: StudentIndex,
    /// The members of each Moodle group, by [`group_key`].
    pub(crate) by_group: StudentIndex,
}

/// Maps a key to the indexes of the students who have it.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct StudentIndex(BTreeMap<String, Vec<usize>>);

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
pub(crate) struct Student {
    pub name: String,
    pub id: String,
    /// The index of the student's row in the sheet.
    pub row_index: usize,
    /// Whether the row may be a total instead. It can still get a mark, but no submission is expected for it.
    pub is_doubtful: bool,
}

/// The reason why a file is not a [`ClassList`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClassListError {
    /// The file has too many bytes, lines or cells.
    TooLarge,
    /// The file is a ZIP archive, such as an Excel workbook.
    Archive,
    /// The table has no column of names.
    NoNameColumn {
        /// The number of the line that was read as the header.
        line: usize,
        /// The cells of that line.
        titles: Vec<String>,
    },
    /// The list has no students.
    Empty,
}

impl fmt::Display for ClassListError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let why = match self {
            ClassListError::TooLarge => {
                "a class list may have at most 4 MiB, 100,000 lines and two million cells: remove the columns and students that you do not need"
            }
            ClassListError::Archive => {
                "this is a workbook or an archive: save the class list as CSV"
            }
            ClassListError::NoNameColumn { line, titles } => {
                write!(
                    f,
                    "line {line} was read as the column titles {}, but ",
                    quoted_cells(titles)
                )?;
                "no column has names: call one Name, Full name or Student, or have First name and Last name"
            }
            ClassListError::Empty => "the class list has no students",
        };
        f.write_str(why)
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

        let (text, guessed_encoding) = decode(bytes);
        let mut sheet = Table::read(&text);
        if sheet.rows.iter().any(|row| row.len() > CELLS_MAX / sheet.rows.len()) {
            return Err(ClassListError::TooLarge);
        }

        let header = find_header(&sheet.rows);
        if header.is_none() {
            if let Some(row) = find_unknown_header(&sheet) {
                let titles = sheet.rows[row].clone();
                return Err(ClassListError::NoNameColumn { line: sheet.lines[row], titles });
            }
            sheet = Table::of_lines("name", &text);
        }

        // In a table with one column, the comma of `Li, Yang` separates nothing.
        let header_row = header.unwrap_or(0);
        if sheet.rows[header_row].len() == 1 {
            let separator = char::from(sheet.separator).to_string();
            for row in &mut sheet.rows[header_row..] {
                *row = vec![row.join(&separator)];
            }
        }

        let mut class = ClassList {
            platform: platform_of(&sheet.rows[header_row], &sheet.rows),
            columns: Columns::of(&sheet.rows[header_row], &sheet.rows[header_row + 1..]),
            is_plain: header.is_none(),
            guessed_encoding,
            sheet,
            header_row,
            students: Vec::new(),
            allows_teams: false,
            by_id: StudentIndex::default(),
            by_name: StudentIndex::default(),
            by_other_name: StudentIndex::default(),
            by_loose_name: StudentIndex::default(),
            by_file_name: StudentIndex::default(),
            by_group: StudentIndex::default(),
        };
        (header_row + 1..class.sheet.rows.len()).for_each(|row| class.add_student(row));
        class.doubt_totals();
        if class.students.is_empty() { Err(ClassListError::Empty) } else { Ok(class) }
    }

    /// Sets whether a submission whose name lists several students, such as `Ada Lovelace & Ben Okafor`, counts for all
    /// of them. By default it counts only for the student who sent it.
    pub fn allow_teams(&mut self, is_allowed: bool) {
        self.allows_teams = is_allowed;
    }

    /// Returns the students with exactly this name, or else those with a similar one.
    pub(crate) fn students_named(&self, name: &str) -> &[usize] {
        let key = name_key(name);
        let found = [
            self.by_name.get(&key),
            self.by_other_name.get(&key),
            self.by_loose_name.get(&loose_name_key(name)),
        ];
        found.into_iter().find(|students| !students.is_empty()).unwrap_or_default()
    }

    /// Returns the headers of the columns that can take grades.
    pub fn grade_columns(&self) -> Vec<String> {
        let headers = &self.sheet.rows[self.header_row];
        self.grade_column_indexes().map(|column| headers[column].clone()).collect()
    }

    pub(crate) fn grade_column_indexes(&self) -> impl Iterator<Item = usize> {
        let headers = &self.sheet.rows[self.header_row];
        let maximums = self.sheet.rows.iter().find(|row| is_points_row(row));

        (0..headers.len()).filter(move |&column| {
            let header = &headers[column];

            // Canvas marks the totals that it computes as "(read only)".
            let maximum = maximums.and_then(|row| row.get(column));
            let is_computed = is_computed(header) || maximum.is_some_and(|it| it.starts_with('('));
            match self.platform {
                Some(Platform::Moodle) if find_column(headers, &["grade"]).is_some() => {
                    header.trim().eq_ignore_ascii_case("grade")
                }
                Some(_) | None => !is_personal(header) && !is_computed && !header.trim().is_empty(),
            }
        })
    }

    /// Marks the rows above and below the people as doubtful. A single column has nothing to total.
    fn doubt_totals(&mut self) {
        let headers = &self.sheet.rows[self.header_row];
        if headers.len() == 1 {
            return;
        }

        let rows: Vec<&[String]> =
            self.students.iter().map(|it| &self.sheet.rows[it.row_index][..]).collect();
        let people = self.columns.span_of_people(headers, &rows);
        for (index, student) in self.students.iter_mut().enumerate() {
            student.is_doubtful = !people.contains(&index);
        }
    }

    /// Adds the student in a row of the sheet, if the row has one.
    fn add_student(&mut self, row_index: usize) {
        let titles = &self.sheet.rows[self.header_row];
        let row = &self.sheet.rows[row_index];
        let cell = |column: Option<usize>| columns::cell(row, column);
        let name = self.columns.name_in(row);

        // Moodle writes "Participant 4711", Brightspace "#4711", and a spreadsheet may write "4711.0".
        let identifier = cell(self.columns.id);
        let (prefix, id) = identifier.rsplit_once(char::is_whitespace).unwrap_or(("", identifier));
        let id = id.strip_suffix(".0").unwrap_or(id).trim_start_matches('#');
        let key = name_key(&name);
        if is_points_row(row)
            || key.is_empty() && !id.contains(char::is_alphanumeric)
            || row == titles
            || self.platform == Some(Platform::Canvas) && key == CANVAS_TEST_STUDENT
        {
            return;
        }

        let index = self.students.len();
        let is_boundary = |c: char| c.is_whitespace() || "<>()[],;".contains(c);
        let words = name.split(is_boundary).chain(row.iter().map(|cell| cell.trim()));
        let addresses = words.filter(|it| is_email_address(it) && !it.contains(is_boundary));
        let ids = std::iter::once(id.to_string()).chain(addresses.map(str::to_lowercase));
        let id = ids.clone().find(|id| !id.is_empty()).unwrap_or_default();
        self.by_id.add(ids, index);

        let other_names = [bare_name(&name), cell(self.columns.profile_name).into()];
        for name in other_names.iter().chain([&name]) {
            self.by_file_name.add(squashed_spellings(name), index);
            self.by_loose_name.add([loose_name_key(name)], index);
        }
        self.by_other_name.add(other_names.iter().map(|name| name_key(name)), index);

        if self.platform == Some(Platform::Moodle) {
            // In an anonymous assignment, every folder is called "Participant".
            self.by_file_name.add([squash(prefix)], index);
            self.by_group.add([group_key(cell(self.columns.group))], index);
        }

        let name = to_nfc(if key.is_empty() { identifier } else { name.trim() });
        self.by_name.add([key], index);
        self.students.push(Student { name, id, row_index, is_doubtful: false });
    }
}

/// Returns a group's name without the characters that Moodle removes from file names.
pub(crate) fn group_key(name: &str) -> String {
    let name = to_nfc(name).replace('_', " ").replace(|c| "&<>\"`|':\\/".contains(c), "");
    name.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Quotes the first cells of a row for a message, and shortens long ones.
fn quoted_cells(cells: &[String]) -> String {
    const CELLS_SHOWN: usize = 6;
    const CHARS_SHOWN: usize = 60;

    let quote = |cell: &String| {
        let shown: String = cell.trim().chars().take(CHARS_SHOWN).collect();
        let more = if shown.len() < cell.trim().len() { "…" } else { "" };
        format!("“{}{more}”", shown.replace(char::is_control, " "))
    };
    let mut quoted: Vec<String> = cells.iter().take(CELLS_SHOWN).map(quote).collect();
    if cells.len() > CELLS_SHOWN {
        quoted.push("…".into());
    }
    quoted.join(", ")
}
