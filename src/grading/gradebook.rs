//! Exports grades with one row per student, for import into a gradebook.

mod conflicts;
mod header;
mod maximum;
mod sheet;
mod table;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use crate::Row;
use crate::class_list::ClassList;
use faultline_course::lesson::listed;
use faultline_course::lesson::submission::{Fraction, slug};
use faultline_course::practice::PracticeLine;
use maximum::Maximum;

/// Which submission counts when a student has several for one task.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AttemptPolicy {
    /// The submission with the most points.
    #[default]
    Best,
    /// The submission with the latest [time](GradebookOptions::times), or else the one that was read last.
    Last,
}

/// The teacher's choices for a gradebook.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GradebookOptions {
    /// Which of a student's submissions for one task counts.
    pub attempts: AttemptPolicy,
    /// The ids or titles of the tasks to grade. If this is empty, a sheet with a single grade gets the task that most
    /// students submitted, and any other table gets all tasks.
    pub tasks: Vec<String>,
    /// The header of the class list's column that receives a single grade for all the tasks.
    pub column: Option<String>,
    /// The grade for perfect work, as the teacher typed it: `100` or `12,5`. It replaces the sheet's own maximum.
    pub out_of: Option<String>,
    /// When each row's submission was made, from [`Grading::times`](crate::Grading::times).
    pub times: Vec<Option<i64>>,
}

/// A gradebook, and what it covers.
#[derive(Clone, Debug, PartialEq)]
pub struct Gradebook {
    /// The table as CSV.
    pub csv: String,
    /// Problems for the teacher to review before importing, each as a student or file name and a note.
    pub remarks: Vec<String>,
    /// The titles of the graded tasks.
    pub tasks: Vec<String>,
    /// The headers of the class list's columns that were filled in.
    pub columns: Vec<String>,
    /// Whether every student has a mark, and no submission is disputed between students.
    pub is_complete: bool,
}

/// The reason why a gradebook cannot be written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum GradebookError {
    /// The named task is not built in, and no submission is for it. Also holds the titles of the submitted tasks.
    UnknownTask(String, Vec<String>),
    /// No task was named, and equally many students submitted each of these tasks.
    UndecidedTask(Vec<String>),
    /// A column was named, but there is no class list.
    NoClassList,
    /// The name matches no column that can take grades, or several. Also holds the headers of all such columns.
    UnknownColumn(String, Vec<String>),
    /// The name matches only this column, which the platform computes and does not import.
    ComputedColumn(String),
    /// The Moodle assignment is graded with a scale instead of points.
    Scale,
    /// The sheet or the options have this text where a maximum grade belongs.
    InvalidMaximum(String),
}

impl fmt::Display for GradebookError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            GradebookError::UnknownTask(task, submitted) => write!(
                f,
                "“{task}” must name exactly one task; the submitted tasks are: {}",
                quoted(submitted)
            ),
            GradebookError::UndecidedTask(tasks) => write!(
                f,
                "equally many students submitted each of {}: choose the task to grade",
                quoted(tasks)
            ),
            GradebookError::NoClassList => f.write_str("a column can be filled in only in a class list"),
            GradebookError::UnknownColumn(column, columns) => write!(
                f,
                "“{column}” must name exactly one column for grades; the class list has: {}",
                quoted(columns)
            ),
            GradebookError::ComputedColumn(header) => write!(
                f,
                "Brightspace does not import the column “{header}”: export the grades again with “Points grade” selected"
            ),
            GradebookError::Scale => f.write_str(
                "this Moodle assignment is graded with a scale, which has no points: set its grade type to Point and \
                 download the worksheet again, or enter the grades from the table of marks",
            ),
            GradebookError::InvalidMaximum(cell) => write!(
                f,
                "“{cell}” cannot be the maximum grade: expected a positive number such as 100 or 12.5"
            ),
        }
    }
}

impl std::error::Error for GradebookError {}

fn quoted(names: &[String]) -> String {
    let quoted: Vec<String> = names.iter().map(|name| format!("“{name}”")).collect();
    if quoted.is_empty() { "none".into() } else { quoted.join(", ") }
}

/// Returns each student's points. If `class` is given, the points are filled into its sheet. Otherwise they are written
/// to a new table.
///
/// With a class list, `rows` must first have been passed to [`ClassList::note_unlisted_students`], so that the remarks
/// include its notes.
pub fn gradebook(
    rows: &[Row],
    class: Option<&ClassList>,
    options: &GradebookOptions,
) -> Result<Gradebook, GradebookError> {
    let out_of = options
        .out_of
        .as_deref()
        .map(|typed| {
            Maximum::parse(typed)?.ok_or_else(|| GradebookError::InvalidMaximum(typed.into()))
        })
        .transpose()?;

    let mut marks = Marks { tasks: named_tasks(rows, options)?, rows, options, out_of };
    let noted = rows.iter().filter(|row| !row.note.is_empty());
    let mismatch = class.and_then(|class| class.mismatch(rows));
    let mut remarks: Vec<String> =
        mismatch.into_iter().chain(noted.map(|row| remark(row, &row.note))).collect();
    let (csv, columns, is_complete) = match class {
        Some(class) => sheet::fill_in(class, &mut marks, &mut remarks)?,
        None if options.column.is_some() => return Err(GradebookError::NoClassList),
        None => {
            let (csv, is_complete) = table::write(&marks, &mut remarks);
            (csv, Vec::new(), is_complete)
        }
    };

    for row in rows.iter().filter(|row| row.points.is_some()) {
        let task = &row.task;
        let of = row.points.unwrap_or_default().of;
        if !marks.tasks.contains_key(task) {
            remarks.push(remark(row, &format!("it is for “{task}”, which is not being graded")));
        } else if of != marks.tasks[task] {
            remarks.push(remark(row, &format!("it is for a version of “{task}” with {of} points")));
        }
    }

    let mut seen = BTreeSet::new();
    remarks.retain(|remark| seen.insert(remark.clone()));
    let tasks = marks.tasks.into_keys().collect();
    Ok(Gradebook { csv, remarks, tasks, columns, is_complete })
}

fn remark(row: &Row, note: &str) -> String {
    format!("{}: {note}", if row.name.is_empty() { &row.file } else { &row.name })
}

/// Returns the tasks that the teacher named, or else all submitted tasks, each with its maximum points.
fn named_tasks(
    rows: &[Row],
    options: &GradebookOptions,
) -> Result<BTreeMap<String, u64>, GradebookError> {
    let mut submitted: BTreeMap<String, u64> = BTreeMap::new();
    for (row, points) in rows.iter().filter_map(|row| Some((row, row.points?))) {
        let most = submitted.entry(row.task.clone()).or_default();
        *most = points.of.max(*most);
    }
    for (row, points) in rows.iter().filter_map(|row| Some((row, row.replay_points?))) {
        submitted.entry(row.task.clone()).or_insert(points.of);
    }
    if options.tasks.is_empty() {
        return Ok(submitted);
    }

    let mut tasks = BTreeMap::new();
    for name in &options.tasks {
        let title = listed(name).map_or(name.as_str(), |task| task.title);
        let exact = submitted.get_key_value(title);
        let similar = submitted.iter().find(|(task, _)| slug(task) == slug(title));
        let mut found: Vec<_> = exact.or(similar).into_iter().collect();
        if found.is_empty() && listed(name).is_none() {
            found.extend(submitted.iter().filter(|(task, _)| begins_title(name, task)));
        }

        // Each student may have a round of their own, but first words must not select several lessons by accident.
        if found.len() > 1 && found.iter().any(|(task, _)| PracticeLine::read(task).is_err()) {
            found.clear();
        }

        if !found.is_empty() {
            tasks.extend(found.into_iter().map(|(task, of)| (task.clone(), *of)));
        } else if faultline_course::course::tracked_tasks().any(|task| task.title == title) {
            tasks.insert(title.to_string(), 0);
        } else {
            let titles = submitted.keys().map(|task| column_title(task)).collect();
            return Err(GradebookError::UnknownTask(name.clone(), titles));
        }
    }
    Ok(tasks)
}

/// Returns whether a task's title, or the line of a round of *Be the node*, begins with the words of `name`.
fn begins_title(name: &str, task: &str) -> bool {
    let begins = |text: &str| format!("{}-", slug(text)).starts_with(&format!("{}-", slug(name)));
    begins(task) || begins(&column_title(task))
}

/// Returns the title of a task's column. It differs from the task only for a round, which is known by its line.
fn column_title(task: &str) -> String {
    PracticeLine::read(task).map_or(task.to_string(), |round| round.title())
}

/// The graded submissions, and the rules for choosing among them.
struct Marks<'a> {
    /// The maximum points of each graded task, by title. The maximum is 0 if nobody submitted the task.
    tasks: BTreeMap<String, u64>,
    rows: &'a [Row],
    options: &'a GradebookOptions,
    out_of: Option<Maximum>,
}

impl Marks<'_> {
    /// Returns one student's points in each task, given that student's rows. Adds a note for each uncertain choice.
    fn of_student(&self, rows: &[&Row], notes: &mut Vec<String>) -> Vec<Option<Fraction>> {
        let time = |row: &Row| *self.options.times.get(self.rows.element_offset(row)?)?;
        let of_task = |task: &String| {
            let all = || rows.iter().filter(|row| row.task == *task && row.points.is_some());
            if self.options.attempts == AttemptPolicy::Best {
                return all().filter_map(|row| row.points).max_by(|one, other| {
                    share(*one).total_cmp(&share(*other)).then(one.got.cmp(&other.got))
                });
            }

            let last = all().max_by_key(|row| time(row))?;
            if all().any(|row| {
                row.points != last.points && time(row).is_none_or(|it| Some(it) == time(last))
            }) {
                notes.push(format!("the attempts at “{task}” have different marks, and their order in time is unknown: the last one in {} was counted", last.file));
            }
            last.points
        };

        self.tasks.keys().map(of_task).collect()
    }

    /// Drops all tasks except the one that most students submitted. `students` holds each student's rows.
    fn keep_most_submitted_task(&mut self, students: &[Vec<&Row>]) -> Result<(), GradebookError> {
        let mut by_count: BTreeMap<Reverse<usize>, Vec<String>> = BTreeMap::new();
        let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
        for rows in students {
            let replayed = rows.iter().filter(|row| self.tasks.contains_key(&row.task));
            for task in replayed.map(|row| row.task.as_str()).collect::<BTreeSet<_>>() {
                *counts.entry(task).or_default() += 1;
            }
        }

        for (task, count) in counts {
            by_count.entry(Reverse(count)).or_default().push(task.into());
        }

        match by_count.pop_first() {
            Some((_, tasks)) if tasks.len() > 1 => Err(GradebookError::UndecidedTask(tasks)),
            Some((_, tasks)) => {
                self.tasks.retain(|task, _| tasks.contains(task));
                Ok(())
            }
            None => Ok(()),
        }
    }
}

/// Returns the earned share of the points, from 0 to 1.
fn share(Fraction { got, of }: Fraction) -> f64 {
    got as f64 / of.max(1) as f64
}
