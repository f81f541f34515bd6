//! Explains why submissions match nobody on a class list, by pointing to a line or a column of it.

use std::collections::BTreeSet;

use super::{ClassList, Student, StudentIndex, quoted_cells};
use crate::names::{authors, bare_name, squash};
use crate::tables::Row;

/// Finds the students whose row has all the words of a name, in any of its cells.
pub struct Lookalikes(StudentIndex);

impl Lookalikes {
    /// Returns the first such student.
    pub fn find(&self, name: &str) -> Option<usize> {
        let words = words(&bare_name(name));
        let with_word: Vec<&[usize]> = words.iter().map(|word| self.0.get(word)).collect();
        let fewest = with_word.iter().min_by_key(|students| students.len())?;
        let has_all = |index: &usize| with_word.iter().all(|all| all.binary_search(index).is_ok());
        fewest.iter().copied().find(has_all)
    }
}

impl ClassList {
    /// Returns the reason to refuse the list, if there are graded submissions and it matches none of them.
    pub fn mismatch(&self, rows: &[Row]) -> Option<String> {
        let graded: Vec<&Row> = rows.iter().filter(|row| row.points.is_some()).collect();
        let first = graded.first()?;
        let mut attributions = graded.iter().map(|row| self.attribute(row));
        if attributions.any(|found| !found.credited.is_empty() || !found.disputed.is_empty()) {
            return None;
        }

        let lookalikes = self.lookalikes(0..self.students.len());
        let similar = graded.iter().find_map(|row| Some((lookalikes.find(&row.name)?, row)));
        let (student, row) = similar.unwrap_or((0, first));
        let fix = if similar.is_none() {
            "check that the list is for this class, and that it has the students’ full names"
        } else if self.is_plain {
            "write one name on each line, as the students write it"
        } else {
            "call the column with the full names Name, or have First name and Last name"
        };

        Some(format!(
            "no submission matches a student on the class list: {}, but a submission is by “{}”; {fix}",
            self.describe_reading(student),
            row.name
        ))
    }

    /// Returns a sentence for each way in which the list may have been misread.
    pub fn warnings(&self, rows: &[Row]) -> Vec<String> {
        self.encoding_warning(rows).into_iter().chain(self.skipped_lines(rows)).collect()
    }

    /// Names the guessed encoding, if a listed name depends on it and no submission has that spelling.
    fn encoding_warning(&self, rows: &[Row]) -> Option<String> {
        let encoding = self.guessed_encoding?;
        let submitted = rows.iter().filter(|row| !row.file.is_empty());
        let names =
            submitted.flat_map(|row| [vec![row.name.as_str()], authors(&row.name)].concat());
        let confirmed: BTreeSet<usize> =
            names.flat_map(|name| self.students_named(name)).copied().collect();

        let is_doubtful =
            |index: &usize| !confirmed.contains(index) && !self.students[*index].name.is_ascii();
        let student = (0..self.students.len()).find(is_doubtful)?;
        Some(format!(
            "The class list is not in UTF-8, so it was read as {encoding}: {}. If that is misspelled, save the list as “CSV UTF-8”, and grade again.",
            self.describe_reading(student)
        ))
    }

    /// Returns a sentence for each doubtful row to which no submission belongs.
    fn skipped_lines(&self, rows: &[Row]) -> Vec<String> {
        let attributions = rows.iter().map(|row| self.attribute(row));
        let credited: BTreeSet<usize> = attributions.flat_map(|it| it.credited).collect();

        let students = self.students.iter().enumerate();
        let skipped = students.filter(|(index, it)| it.is_doubtful && !credited.contains(index));
        let describe = |(_, student): (usize, &Student)| {
            format!(
                "Line {} of the class list, {}, was not counted as a student: it lacks the full name or the id that the students have.",
                self.sheet.lines[student.row_index],
                quoted_cells(std::slice::from_ref(&student.name))
            )
        };
        skipped.map(describe).collect()
    }

    /// Indexes the rows of these students, who must be in ascending order.
    pub(crate) fn lookalikes(&self, students: impl Iterator<Item = usize>) -> Lookalikes {
        let mut index = StudentIndex::default();
        for student in students {
            let row = &self.sheet.rows[self.students[student].row_index];
            index.add(words(&row.join(" ")), student);
        }
        Lookalikes(index)
    }

    /// Says which name was read for a student, and from where.
    pub(crate) fn describe_reading(&self, student: usize) -> String {
        let student = &self.students[student];
        let line = self.sheet.lines[student.row_index];
        let name = quoted_cells(std::slice::from_ref(&student.name));

        let headers = &self.sheet.rows[self.header_row];
        let titles: Vec<String> =
            self.columns.of_names().into_iter().map(|column| headers[column].clone()).collect();
        // A student without a name is known by their id.
        let has_name = !self.columns.name_in(&self.sheet.rows[student.row_index]).is_empty();
        if self.is_plain || !has_name {
            format!("line {line} has the name {name}")
        } else {
            format!("line {line} has the name {name} under {}", quoted_cells(&titles))
        }
    }
}

fn words(text: &str) -> BTreeSet<String> {
    let words = text.split(|c: char| c.is_whitespace() || c.is_ascii_punctuation());
    words.map(squash).filter(|word| !word.is_empty()).collect()
}
