//! Fills marks into the sheet of a class list.

use super::super::class_list::{ClassList, find_column, is_points_row};
use super::super::intake::uploader::Platform;
use super::super::tables::{escape_formula, write_csv};
use super::super::{Fraction, Row};
use super::{GradebookError, GradebookOptions, Marks, conflicts, share};

/// Returns the sheet as CSV, and whether it is [complete](super::GradebookReport::is_complete).
///
/// A named column, or the grade column of a Moodle worksheet, gets one grade for all tasks. Otherwise each task has its
/// own column, which is added if it is missing.
pub(super) fn fill_in(
    class: &ClassList,
    marks: &mut Marks<'_>,
    options: &GradebookOptions,
    remarks: &mut Vec<String>,
) -> Result<(String, bool), GradebookError> {
    let attributions: Vec<_> = marks.rows.iter().map(|row| class.attribute(row)).collect();
    let mut is_complete = attributions.iter().all(|found| found.disputed.is_empty());
    let mut credits = vec![Vec::new(); class.students.len()];
    for (row, found) in marks.rows.iter().zip(&attributions) {
        found.credited.iter().for_each(|index| credits[*index].push((row, found)));
    }
    let mut students: Vec<Vec<&Row>> = Vec::new();
    for (index, student) in class.students.iter().enumerate() {
        let (rows, notes) = conflicts::resolve(index, &student.name, &credits[index]);
        is_complete &= notes.is_empty();
        remarks.extend(notes.iter().map(|note| format!("{}: {note}", student.name)));
        students.push(rows);
    }
    let mut sheet = Sheet::new(class);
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
        let points = marks.of_student(rows);
        is_complete &= points.iter().any(Option::is_some);
        for (column, tasks) in &columns {
            let points = &points[tasks.clone()];
            if points.iter().any(Option::is_some)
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
        format!("{header}: the sheet gives no maximum above 0, so the points are not scaled")
    }));
    Ok((write_csv(class.sheet.separator, sheet.rows), is_complete))
}

/// A copy of the class list's sheet.
struct Sheet<'a> {
    class: &'a ClassList,
    /// The original headers.
    headers: &'a [String],
    rows: Vec<Vec<String>>,
    /// The index of Canvas's row of maximum points.
    points_row: Option<usize>,
    /// Moodle's columns for the grade and its maximum.
    moodle_columns: Option<(usize, usize)>,
}

impl<'a> Sheet<'a> {
    fn new(class: &'a ClassList) -> Sheet<'a> {
        let (rows, headers) = (class.sheet.rows.clone(), &class.sheet.rows[class.header_row]);
        let moodle_columns =
            find_column(headers, &["grade"]).zip(find_column(headers, &["maximumgrade"]));
        let points_row = (class.header_row..rows.len()).find(|row| is_points_row(&rows[*row]));
        let mut sheet = Sheet { class, headers, rows, points_row, moodle_columns };
        sheet.pad_rows();
        sheet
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
        match self.columns_called(name)[..] {
            [column] => Ok(Some(column)),
            _ => Err(GradebookError::UnknownColumn(name.into(), self.class.grade_columns())),
        }
    }

    /// Returns the grade columns with this header, or else those in which Canvas has appended an id: `Title (123)`.
    fn columns_called(&self, name: &str) -> Vec<usize> {
        let name = name.trim().to_lowercase();
        let matching = |title: fn(&str) -> &str| -> Vec<usize> {
            let columns = self.class.grade_column_indexes();
            columns.filter(|at| title(self.headers[*at].trim()).to_lowercase() == name).collect()
        };
        let exact = matching(|header| header);
        match exact.is_empty() {
            true => matching(|header| header.rsplit_once(" (").map_or(header, |(title, _)| title)),
            false => exact,
        }
    }

    /// Returns the column with a task's title, and adds it if necessary. `of` is the task's maximum points.
    fn task_column(&mut self, task: &str, of: u64) -> usize {
        if let Some(column) = self.columns_called(task).first() {
            return *column;
        }
        let column = self.rows[self.class.header_row].len();
        self.rows[self.class.header_row].push(escape_formula(task));
        self.pad_rows();
        if let Some(row) = self.points_row {
            self.rows[row][column] = of.to_string();
        }
        column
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
        // An added column has the maximum of the task's largest version.
        let is_other_version =
            |maximum: &str| points.iter().flatten().any(|it| it.of.to_string() != maximum);
        let maximum = match (self.moodle_columns, self.points_row) {
            (Some((grade, maximum)), _) if grade == column => self.rows[row][maximum].trim(),
            (_, Some(row))
                if column < self.headers.len() || is_other_version(&self.rows[row][column]) =>
            {
                self.rows[row][column].trim()
            }
            _ => "",
        };
        let (maximum, decimal_mark) = parse_maximum(maximum)?;
        let earned = points.iter().flatten();
        self.rows[row][column] = match maximum > 0.0 {
            true => {
                let mean = earned.map(|it| share(*it)).sum::<f64>() / points.len() as f64;
                format!("{:.2}", maximum * mean).replace('.', decimal_mark)
            }
            false => earned.map(|it| it.got).sum::<u64>().to_string(),
        };
        Ok(maximum > 0.0)
    }
}

/// Parses a maximum such as `100.00`, `12,5` or `1,000.00`, and returns it with its decimal mark. An empty cell is 0.
fn parse_maximum(cell: &str) -> Result<(f64, &'static str), GradebookError> {
    let (decimal_mark, group_mark) = match cell.rfind(',') > cell.rfind('.') {
        true => (",", '.'),
        false => (".", ','),
    };
    let digits: String = cell.chars().filter(|c| *c != group_mark && !c.is_whitespace()).collect();
    let number = if cell.is_empty() { Ok(0.0) } else { digits.replace(',', ".").parse::<f64>() };
    // `1,000` is a thousand in some countries, and one in others.
    let is_ambiguous = digits.len() == cell.len()
        && cell.split_once(',').is_some_and(|(whole, rest)| whole.len() == 1 && rest.len() == 3);
    match number {
        Ok(number) if number.is_finite() && number >= 0.0 && !is_ambiguous => {
            Ok((number, decimal_mark))
        }
        _ => Err(GradebookError::InvalidMaximum(cell.into())),
    }
}
