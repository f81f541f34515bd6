//! Exports grades with one row per student, for import into a gradebook.

use std::collections::BTreeMap;

use super::class_list::{ClassList, find_column, is_points_row};
use super::names::name_key;
use super::tables::{escape_formula, write_csv};
use super::{Fraction, Row};

/// Which submission counts when a student has several for one task.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AttemptPolicy {
    /// The submission with the most points.
    #[default]
    Best,
    /// The submission that was read last.
    Last,
}

/// Grades ready for import into a gradebook.
#[derive(Clone, Debug, PartialEq)]
pub struct Gradebook {
    /// The table as CSV.
    pub csv: String,
    /// Problems for the teacher to review before importing, each as a student or file name and a note.
    pub remarks: Vec<String>,
}

/// Returns each student's points. If `class` is given, the points are filled into its sheet. Otherwise they are written
/// to a new table.
///
/// With a class list, `rows` must first have been passed to [`ClassList::note_unlisted_students`].
pub fn gradebook(rows: &[Row], class: Option<&ClassList>, attempts: AttemptPolicy) -> Gradebook {
    let mut tasks: BTreeMap<&str, u64> = BTreeMap::new();
    for (row, points) in rows.iter().filter_map(|row| Some((row, row.points?))) {
        tasks.entry(&row.task).and_modify(|of| *of = points.of.max(*of)).or_insert(points.of);
    }
    let writer = GradebookWriter { max_points: tasks, attempt_policy: attempts };
    let csv = match class {
        Some(class) => writer.fill_in_class_sheet(rows, class),
        None => writer.write_new_table(rows),
    };
    let remark = |row: &Row| {
        format!("{}: {}", if row.name.is_empty() { &row.file } else { &row.name }, row.note)
    };
    Gradebook { csv, remarks: rows.iter().filter(|row| !row.note.is_empty()).map(remark).collect() }
}

struct GradebookWriter<'a> {
    /// The maximum points of each task, by title.
    max_points: BTreeMap<&'a str, u64>,
    attempt_policy: AttemptPolicy,
}

impl GradebookWriter<'_> {
    /// Returns one student's points in each task.
    fn points_per_task(&self, student_rows: &[&Row]) -> Vec<Option<u64>> {
        let of_task = |task: &&str| {
            let mut all = student_rows
                .iter()
                .filter(|row| row.task == *task)
                .filter_map(|row| row.points)
                .map(|Fraction { got, .. }| got);
            match self.attempt_policy {
                AttemptPolicy::Best => all.max(),
                AttemptPolicy::Last => all.next_back(),
            }
        };
        self.max_points.keys().map(of_task).collect()
    }

    fn point_cells(&self, student_rows: &[&Row]) -> Vec<String> {
        self.points_per_task(student_rows)
            .into_iter()
            .map(|points| points.map_or_else(String::new, |it| it.to_string()))
            .collect()
    }

    fn write_new_table(&self, rows: &[Row]) -> String {
        let mut people: BTreeMap<(String, String), Vec<&Row>> = BTreeMap::new();
        // A submission without an id is assigned to the student with the same name, if that name occurs with exactly
        // one id.
        let mut ids: BTreeMap<String, Option<&str>> = BTreeMap::new();
        for row in rows.iter().filter(|row| !row.id.is_empty()) {
            ids.entry(name_key(&row.name)).or_insert(Some(&row.id)).take_if(|id| **id != row.id);
        }
        for row in rows.iter().filter(|row| !row.name.is_empty() || !row.id.is_empty()) {
            let name = name_key(&row.name);
            let id = Some(row.id.as_str())
                .filter(|id| !id.is_empty())
                .or_else(|| *ids.get(&name)?)
                .unwrap_or_default();
            // Several students' work may be forwarded from one email address, so the name is needed to tell those
            // students apart. A platform id identifies a single student by itself.
            let name = if id.is_empty() || id.contains('@') { name } else { String::new() };
            people.entry((id.into(), name)).or_default().push(row);
        }
        let tasks = self
            .max_points
            .iter()
            .map(|(task, of)| escape_formula(&format!("{task} (out of {of})")));
        let header = ["name", "id", "attempts"]
            .map(String::from)
            .into_iter()
            .chain(tasks)
            .chain(["note".into()])
            .collect();
        let mut lines: Vec<Vec<String>> = people
            .iter()
            .map(|((id, _), student_rows)| {
                let name = student_rows
                    .iter()
                    .map(|row| row.name.as_str())
                    .find(|name| !name.is_empty())
                    .unwrap_or_default();
                let notes: Vec<&str> = student_rows
                    .iter()
                    .map(|row| row.note.as_str())
                    .filter(|note| !note.is_empty())
                    .collect();
                let attempts = student_rows.iter().filter(|row| row.score.is_some()).count();
                [
                    vec![escape_formula(name), escape_formula(id), attempts.to_string()],
                    self.point_cells(student_rows),
                    vec![escape_formula(&notes.join(". "))],
                ]
                .concat()
            })
            .collect();
        lines.sort();
        write_csv(b',', std::iter::once(header).chain(lines))
    }

    /// Writes the points into the class list's sheet and returns it as CSV. A Moodle grading worksheet gets the total
    /// in its grade column. Any other sheet gets the points of each task in a separate column. Missing columns are
    /// added.
    fn fill_in_class_sheet(&self, rows: &[Row], class: &ClassList) -> String {
        let mut student_rows: Vec<Vec<&Row>> = vec![Vec::new(); class.students.len()];
        rows.iter()
            .filter_map(|row| Some((class.student_index_of(row)?, row)))
            .for_each(|(index, row)| student_rows[index].push(row));
        let mut sheet = class.sheet.rows.clone();
        let titles = &mut sheet[class.header_row];
        let worksheet = find_column(titles, &["grade"]).zip(find_column(titles, &["maximumgrade"]));
        let mut column_of_task = |task: &&str| {
            // Canvas writes an assignment as "Title (123)".
            let is_it = |title: &String| {
                title.rsplit_once(" (").map_or(title.as_str(), |(title, _)| title) == *task
            };
            titles.iter().position(is_it).unwrap_or_else(|| {
                titles.push(escape_formula(task));
                titles.len() - 1
            })
        };
        let task_columns: Vec<usize> = self
            .max_points
            .keys()
            .filter(|_| worksheet.is_none())
            .map(&mut column_of_task)
            .collect();
        let width = titles.len();
        sheet[class.header_row..]
            .iter_mut()
            .for_each(|row| row.resize(width.max(row.len()), String::new()));
        let mut sheet_maximum: Vec<Option<f64>> = vec![None; task_columns.len()];
        if let Some(row) = sheet.iter_mut().find(|row| is_points_row(row)) {
            for ((&at, of), sheet_maximum) in
                task_columns.iter().zip(self.max_points.values()).zip(&mut sheet_maximum)
            {
                *sheet_maximum = parse_positive_number(&row[at]);
                if sheet_maximum.is_none() {
                    row[at] = of.to_string();
                }
            }
        }
        for (student, student_rows) in class.students.iter().zip(&student_rows) {
            let (row, points) = (&mut sheet[student.row_index], self.points_per_task(student_rows));
            if let Some((grade, maximum)) = worksheet.filter(|_| points.iter().any(Option::is_some))
            {
                let share = Fraction {
                    got: points.iter().flatten().sum(),
                    of: self.max_points.values().sum(),
                };
                let scaled = format_scaled_points(share, parse_positive_number(&row[maximum]));
                row[grade] =
                    if row[maximum].contains(',') { scaled.replace('.', ",") } else { scaled };
            }
            for (index, (&at, &of)) in task_columns.iter().zip(self.max_points.values()).enumerate()
            {
                points[index].into_iter().for_each(|got| {
                    row[at] = format_scaled_points(Fraction { got, of }, sheet_maximum[index])
                });
            }
        }
        write_csv(class.sheet.separator, sheet)
    }
}

fn parse_positive_number(cell: &str) -> Option<f64> {
    cell.trim().replace(',', ".").parse().ok().filter(|it: &f64| it.is_finite() && *it > 0.0)
}

/// Formats points. If `sheet_maximum` is given, the points are scaled so that a full score equals that maximum.
fn format_scaled_points(Fraction { got, of }: Fraction, sheet_maximum: Option<f64>) -> String {
    sheet_maximum.map_or_else(
        || got.to_string(),
        |sheet_maximum| format!("{:.2}", sheet_maximum * got as f64 / of.max(1) as f64),
    )
}
