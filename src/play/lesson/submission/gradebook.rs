//! Exports grades with one row per student, for import into a gradebook.

use std::collections::BTreeMap;

use super::class_list::{ClassList, find_column, is_points_row};
use super::names::name_key;
use super::tables::{escape_formula, write_csv};
use super::{Fraction, Row};

/// Which submission counts when a student has several for one task.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AttemptPolicy {
    /// The one with the most points.
    #[default]
    Best,
    /// The one that was read last.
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

/// Returns each student's points, filled into the class list's sheet if there is one, or else in a new table.
///
/// With a class list, `rows` must first have been passed to [`ClassList::note_unlisted_students`].
pub fn gradebook(rows: &[Row], class: Option<&ClassList>, attempts: AttemptPolicy) -> Gradebook {
    let mut tasks: BTreeMap<&str, u64> = BTreeMap::new();
    for (row, points) in rows.iter().filter_map(|row| Some((row, row.points?))) {
        tasks.entry(&row.task).and_modify(|of| *of = points.of.max(*of)).or_insert(points.of);
    }
    let marks = GradebookWriter { max_points: tasks, attempts };
    let csv = match class {
        Some(class) => marks.fill_in(rows, class),
        None => marks.new_table(rows),
    };
    let remark = |row: &Row| {
        format!("{}: {}", if row.name.is_empty() { &row.file } else { &row.name }, row.note)
    };
    Gradebook { csv, remarks: rows.iter().filter(|row| !row.note.is_empty()).map(remark).collect() }
}

struct GradebookWriter<'a> {
    /// The maximum points of each task, by title.
    max_points: BTreeMap<&'a str, u64>,
    attempts: AttemptPolicy,
}

impl GradebookWriter<'_> {
    /// Returns one student's points in each task.
    fn points(&self, own: &[&Row]) -> Vec<Option<u64>> {
        let of_task = |task: &&str| {
            let mut all = own
                .iter()
                .filter(|row| row.task == *task)
                .filter_map(|row| row.points)
                .map(|Fraction { got, .. }| got);
            match self.attempts {
                AttemptPolicy::Best => all.max(),
                AttemptPolicy::Last => all.next_back(),
            }
        };
        self.max_points.keys().map(of_task).collect()
    }

    fn cells(&self, own: &[&Row]) -> Vec<String> {
        self.points(own)
            .into_iter()
            .map(|points| points.map_or_else(String::new, |it| it.to_string()))
            .collect()
    }

    fn new_table(&self, rows: &[Row]) -> String {
        let mut people: BTreeMap<(String, String), Vec<&Row>> = BTreeMap::new();
        // A submission without an id is assigned to the student with the same name, if exactly one id has that name.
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
            // One email address may forward several students' work, whereas a platform id identifies one student.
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
            .map(|((id, _), own)| {
                let name = own
                    .iter()
                    .map(|row| row.name.as_str())
                    .find(|name| !name.is_empty())
                    .unwrap_or_default();
                let notes: Vec<&str> = own
                    .iter()
                    .map(|row| row.note.as_str())
                    .filter(|note| !note.is_empty())
                    .collect();
                let attempts = own.iter().filter(|row| row.score.is_some()).count();
                [
                    vec![escape_formula(name), escape_formula(id), attempts.to_string()],
                    self.cells(own),
                    vec![escape_formula(&notes.join(". "))],
                ]
                .concat()
            })
            .collect();
        lines.sort();
        write_csv(b',', std::iter::once(header).chain(lines))
    }

    /// Fills in the grade of a Moodle worksheet. Any other sheet gets a column for each task, unless it has one.
    fn fill_in(&self, rows: &[Row], class: &ClassList) -> String {
        let mut own: Vec<Vec<&Row>> = vec![Vec::new(); class.students.len()];
        rows.iter()
            .filter_map(|row| Some((class.student_of(row)?, row)))
            .for_each(|(index, row)| own[index].push(row));
        let mut sheet = class.sheet.rows.clone();
        let titles = &mut sheet[class.header];
        let worksheet = find_column(titles, &["grade"]).zip(find_column(titles, &["maximumgrade"]));
        let mut place = |task: &&str| {
            // Canvas writes an assignment as "Title (123)".
            let is_it = |title: &String| {
                title.rsplit_once(" (").map_or(title.as_str(), |(title, _)| title) == *task
            };
            titles.iter().position(is_it).unwrap_or_else(|| {
                titles.push(escape_formula(task));
                titles.len() - 1
            })
        };
        let places: Vec<usize> =
            self.max_points.keys().filter(|_| worksheet.is_none()).map(&mut place).collect();
        let width = titles.len();
        sheet[class.header..]
            .iter_mut()
            .for_each(|row| row.resize(width.max(row.len()), String::new()));
        let mut worth: Vec<Option<f64>> = vec![None; places.len()];
        if let Some(row) = sheet.iter_mut().find(|row| is_points_row(row)) {
            for ((&at, of), worth) in places.iter().zip(self.max_points.values()).zip(&mut worth) {
                *worth = parse_positive_number(&row[at]);
                if worth.is_none() {
                    row[at] = of.to_string();
                }
            }
        }
        for (student, own) in class.students.iter().zip(&own) {
            let (row, points) = (&mut sheet[student.row], self.points(own));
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
            for (index, (&at, &of)) in places.iter().zip(self.max_points.values()).enumerate() {
                points[index].into_iter().for_each(|got| {
                    row[at] = format_scaled_points(Fraction { got, of }, worth[index])
                });
            }
        }
        write_csv(class.sheet.separator, sheet)
    }
}

fn parse_positive_number(cell: &str) -> Option<f64> {
    cell.trim().replace(',', ".").parse().ok().filter(|it: &f64| it.is_finite() && *it > 0.0)
}

/// Formats points, scaled to the sheet's own maximum if it has one.
fn format_scaled_points(Fraction { got, of }: Fraction, worth: Option<f64>) -> String {
    worth.map_or_else(
        || got.to_string(),
        |worth| format!("{:.2}", worth * got as f64 / of.max(1) as f64),
    )
}
