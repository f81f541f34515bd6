//! Fills marks into the sheet of a class list.

use super::header::HeaderFormat;
use super::{GradebookError, Marks, Maximum, conflicts, share};
use crate::Row;
use crate::class_list::{ClassList, find_column, is_computed, is_points_row};
use crate::intake::uploader::Platform;
use crate::tables::{escape_formula, write_csv};
use faultline_course::lesson::submission::Fraction;

/// Returns the sheet as CSV, the headers of the filled columns, and whether it is
/// [complete](super::Gradebook::is_complete).
///
/// A named column, or the grade column of a Moodle worksheet, gets one grade for all tasks. Otherwise each task has its
/// own column, which is added if it is missing.
pub(super) fn fill_in(
    class: &ClassList,
    marks: &mut Marks<'_>,
    remarks: &mut Vec<String>,
) -> Result<(String, Vec<String>, bool), GradebookError> {
    let attributions: Vec<_> = marks.rows.iter().map(|row| class.attribute(row)).collect();
    let mut is_complete = attributions.iter().all(|found| found.disputed.is_empty());
    let mut credits = vec![Vec::new(); class.students.len()];
    for (row, found) in marks.rows.iter().zip(&attributions) {
        found.credited.iter().for_each(|index| credits[*index].push((row, found)));
    }

    let mut students: Vec<Vec<&Row>> = Vec::new();
    for (index, student) in class.students.iter().enumerate() {
        let (mut rows, notes) = conflicts::resolve(index, &student.name, &credits[index]);
        is_complete &= notes.is_empty();
        remarks.extend(notes.iter().map(|note| format!("{}: {note}", student.name)));

        let credited = credits[index].iter().map(|(row, _)| *row);
        rows.extend(credited.filter(|row| row.points.is_none() && !row.task.is_empty()));
        students.push(rows);
    }

    let mut sheet = Sheet::new(class, marks.out_of);
    let options = marks.options;
    let single = sheet.single_grade_column(options.column.as_deref())?;
    if single.is_some() && options.tasks.is_empty() {
        marks.keep_most_submitted_task(&students)?;
    }

    // Each column, with the range of tasks that count towards it.
    let columns: Vec<_> = match single {
        Some(column) => vec![(column, 0..marks.tasks.len())],
        None => {
            let columns = marks.tasks.iter().map(|(task, of)| sheet.task_column(task, *of));
            columns.enumerate().map(|(index, column)| (column, index..index + 1)).collect()
        }
    };

    let mut unscaled = Vec::new();
    for (student, rows) in class.students.iter().zip(&students) {
        let mut notes = Vec::new();
        let points = marks.of_student(rows, &mut notes);
        remarks.extend(notes.iter().map(|note| format!("{}: {note}", student.name)));
        is_complete &= student.is_doubtful && rows.is_empty() || points.iter().any(Option::is_some);

        // A task whose grade the teacher has to decide must not count as 0 in a grade for several tasks.
        let is_undecided = |(task, points): (&String, &Option<Fraction>)| {
            points.is_none() && rows.iter().any(|row| row.task == *task)
        };
        let undecided: Vec<bool> = marks.tasks.keys().zip(&points).map(is_undecided).collect();

        for (column, tasks) in &columns {
            let points = &points[tasks.clone()];
            if points.iter().any(Option::is_some)
                && !undecided[tasks.clone()].contains(&true)
                && !sheet.write_grade(student.row_index, *column, points)?
                && *column < sheet.headers.len()
                && !unscaled.contains(column)
            {
                unscaled.push(*column);
            }
        }
    }

    remarks.extend(unscaled.into_iter().map(|column| {
        let header = &sheet.headers[column];
        format!("{header}: the sheet gives no maximum above 0, so the points are not scaled; set one with --out-of, or “Out of” on the page")
    }));

    let headers = &sheet.rows[class.header_row];
    let filled = columns.iter().map(|(column, _)| headers[*column].trim().to_string()).collect();
    Ok((write_csv(class.sheet.separator, sheet.into_rows()), filled, is_complete))
}

/// A copy of the class list's sheet.
struct Sheet<'a> {
    class: &'a ClassList,
    /// The original headers.
    headers: &'a [String],
    format: HeaderFormat,
    rows: Vec<Vec<String>>,
    /// The index of Canvas's row of maximum points.
    points_row: Option<usize>,
    /// Moodle's columns for the grade and its maximum.
    moodle_columns: Option<(usize, usize)>,
    out_of: Option<Maximum>,
}

impl<'a> Sheet<'a> {
    fn new(class: &'a ClassList, out_of: Option<Maximum>) -> Sheet<'a> {
        let rows = class.sheet.rows.clone();
        let headers = &class.sheet.rows[class.header_row];
        let moodle_columns =
            find_column(headers, &["grade"]).zip(find_column(headers, &["maximumgrade"]));
        let points_row = (class.header_row..rows.len()).find(|row| is_points_row(&rows[*row]));
        let format = HeaderFormat::of(headers);
        let mut sheet = Sheet { class, headers, format, rows, points_row, moodle_columns, out_of };

        // An added column must not overwrite cells that have no header.
        let filled = |row: &Vec<String>| row.iter().rposition(|cell| !cell.is_empty());
        let last = sheet.rows[class.header_row..].iter().filter_map(filled).max().unwrap_or(0);
        sheet.rows[class.header_row].resize(headers.len().max(last + 1), String::new());
        sheet.pad_rows();
        sheet
    }

    /// Returns the rows, with Brightspace's *End-of-Line Indicator* behind any added columns.
    fn into_rows(mut self) -> Vec<Vec<String>> {
        let width = self.rows[self.class.header_row].len();
        if let Some(column) = find_column(self.headers, &["endoflineindicator"]) {
            for row in &mut self.rows[self.class.header_row..] {
                row[column..width].rotate_left(1);
            }
        }
        self.rows
    }

    fn pad_rows(&mut self) {
        let width = self.rows[self.class.header_row].len();
        for row in &mut self.rows[self.class.header_row..] {
            row.resize(width.max(row.len()), String::new());
        }
    }

    /// Returns the column that takes one grade for all tasks, if there is one.
    fn single_grade_column(&self, name: Option<&str>) -> Result<Option<usize>, GradebookError> {
        if self.class.platform == Some(Platform::Moodle)
            && find_column(self.headers, &["scale"]).is_some()
        {
            return Err(GradebookError::Scale);
        }
        let Some(name) = name else { return Ok(self.moodle_columns.map(|(grade, _)| grade)) };

        let mut columns = self.columns_called(name);
        let start = format!("{} ", name.trim().to_lowercase());
        let is_named = |header: &str| format!("{header} ").to_lowercase().starts_with(&start);
        if columns.is_empty() {
            columns = self.columns_where(is_named);
        }

        let computed = self.headers.iter().find(|it| is_computed(it) && is_named(it.trim()));
        if let ([], Some(header)) = (&columns[..], computed) {
            return Err(GradebookError::ComputedColumn(header.clone()));
        }

        match columns[..] {
            [column] => Ok(Some(column)),
            _ => Err(GradebookError::UnknownColumn(name.into(), self.class.grade_columns())),
        }
    }

    /// Returns the grade columns with this header, or else those with this title in their header.
    fn columns_called(&self, name: &str) -> Vec<usize> {
        let name = name.trim().to_lowercase();
        let exact = self.columns_where(|header| header.to_lowercase() == name);
        if exact.is_empty() {
            self.columns_where(|header| self.format.title(header).to_lowercase() == name)
        } else {
            exact
        }
    }

    fn columns_where(&self, has_header: impl Fn(&str) -> bool) -> Vec<usize> {
        let columns = self.class.grade_column_indexes();
        columns.filter(|column| has_header(self.headers[*column].trim())).collect()
    }

    /// Returns the column with a task's title, and adds it if necessary. `of` is the task's maximum points.
    fn task_column(&mut self, task: &str, of: u64) -> usize {
        let title = self.format.permitted_title(&super::column_title(task));
        let existing = [task, &title].map(|name| self.columns_called(name).first().copied());
        if let Some(column) = existing.into_iter().flatten().next() {
            return column;
        }

        let column = self.rows[self.class.header_row].len();
        let maximum = self.out_of.map_or(of.to_string(), |it| self.localized(it).grade(1.0));
        let header = self.format.write(&title, &maximum);
        self.rows[self.class.header_row].push(escape_formula(&header));
        self.pad_rows();
        if let Some(row) = self.points_row {
            self.rows[row][column] = maximum;
        }
        column
    }

    /// Sakai separates cells with `;` exactly if it expects a decimal comma.
    fn localized(&self, maximum: Maximum) -> Maximum {
        if self.format == HeaderFormat::Sakai && self.class.sheet.separator == b';' {
            maximum.with_decimal_comma()
        } else {
            maximum
        }
    }

    /// Returns the maximum that the sheet gives for a cell, as it is written there.
    fn written_maximum(&self, row: usize, column: usize) -> &str {
        let header = &self.rows[self.class.header_row][column];
        match (self.moodle_columns, self.points_row) {
            (Some((grade, maximum)), _) if grade == column => self.rows[row][maximum].trim(),
            (_, Some(points_row)) => self.rows[points_row][column].trim(),
            (_, None) => self.format.maximum(header).unwrap_or_default(),
        }
    }

    /// Writes the grade for some tasks, and returns whether it was scaled to a maximum that the teacher set.
    ///
    /// In a scaled grade, all tasks weigh the same. Weighing them by their points would need the maximum of a task that
    /// the student skipped, which only the other students' submissions reveal.
    fn write_grade(
        &mut self,
        row: usize,
        column: usize,
        points: &[Option<Fraction>],
    ) -> Result<bool, GradebookError> {
        // An added column has the maximum of the task's largest version, whose points need no scaling.
        let written = self.written_maximum(row, column);
        let is_added = column >= self.headers.len();
        let maximum = if self.out_of.is_some() {
            self.out_of
        } else if is_added && points.iter().flatten().all(|it| it.of.to_string() == written) {
            None
        } else {
            Maximum::parse(written)?
        };

        let maximum = maximum.map(|it| self.localized(it));
        let earned = points.iter().flatten();
        self.rows[row][column] = match maximum {
            Some(maximum) => {
                maximum.grade(earned.map(|it| share(*it)).sum::<f64>() / points.len() as f64)
            }
            None => earned.map(|it| it.got).sum::<u64>().to_string(),
        };
        Ok(maximum.is_some())
    }
}
