//! `faultline grade`: grades submissions by replaying them, and prints a table.

use std::collections::BTreeMap;
use std::fs;
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

use serde::Serialize;

use faultline_grading::{
    AttemptPolicy, ClassList, FILE_MAX, FILE_TOO_LARGE, GradebookError, GradebookOptions, Grading,
    Row, count_ungraded, csv, gradebook, is_hidden_path, questions_csv, read_lesson_file,
    time_of_row,
};

use super::{ExitStatus, GradeArgs, progress};

/// A submission's line of the `--json` output.
#[derive(Serialize)]
struct JsonRow<'a> {
    #[serde(flatten)]
    row: &'a Row,
    time: Option<String>,
}

/// The last line of the `--json` output.
#[derive(Serialize)]
struct JsonSummary {
    hand_ins: usize,
    /// The number of submissions whose replay gives the results that they claim.
    as_claimed: usize,
}

pub(super) fn grade(args: &GradeArgs, out: &mut impl Write) -> io::Result<ExitStatus> {
    let class = args.class.as_ref().map(|file| {
        read_start(Path::new(file), ClassList::BYTES_MAX)
            .and_then(|bytes| ClassList::read(&bytes).map_err(|why| why.to_string()))
            .map_err(|why| format!("{file}: {why}"))
    });

    let mut class = match class.transpose() {
        Ok(class) => class,
        Err(why) => {
            eprintln!("{why}");
            return Ok(ExitStatus::InvalidInput);
        }
    };

    class.iter_mut().for_each(|class| class.allow_teams(args.teams));
    let mut grading = Grading::default();
    let mut errors = read_files(args, &mut grading);
    errors.iter().for_each(|why| eprintln!("{why}"));

    let bar = progress::new_progress_bar(grading.progress().1, "submissions");
    progress::run_job(&mut grading, |grading| bar.set_position(grading.progress().0 as u64));
    bar.finish_and_clear();

    let mut rows = grading.rows();
    let times = grading.times();
    let received = rows.len();
    if let Some(class) = &class {
        class.warnings(&rows).iter().for_each(|note| eprintln!("{note}"));
        class.note_unlisted_students(&mut rows);
    }

    if let Some((file, class)) = args.class.as_ref().zip(class.as_ref())
        && let Some(why) = class.mismatch(&rows)
    {
        eprintln!("{file}: {why}");
        if args.gradebook.is_some() {
            return Ok(ExitStatus::InvalidInput);
        }
        errors.push(why);
    }

    let as_claimed = rows.iter().filter(|row| row.is_as_claimed).count();
    let ungraded = count_ungraded(&rows[..received]);
    let mut is_complete = received == rows.len() && ungraded == 0;
    if args.json {
        for (index, row) in rows.iter().enumerate() {
            serde_json::to_writer(&mut *out, &JsonRow { row, time: time_of_row(&times, index) })?;
            writeln!(out)?;
        }
        serde_json::to_writer(
            &mut *out,
            &BTreeMap::from([("end", JsonSummary { hand_ins: received, as_claimed })]),
        )?;
        writeln!(out)?;
    } else if let Some(attempt) = &args.gradebook {
        let options = GradebookOptions {
            attempts: if attempt == "last" { AttemptPolicy::Last } else { AttemptPolicy::Best },
            tasks: args.task.clone(),
            column: args.column.clone(),
            out_of: args.out_of.clone(),
            times,
        };

        let report = match gradebook(&rows, class.as_ref(), &options) {
            Ok(report) => report,
            Err(why) => {
                eprintln!("cannot write the gradebook: {why}");
                if matches!(why, GradebookError::UndecidedTask(_)) {
                    eprintln!("Name the task with --task.");
                }
                return Ok(ExitStatus::InvalidInput);
            }
        };

        out.write_all(report.csv.as_bytes())?;
        report.remarks.iter().for_each(|remark| eprintln!("{remark}"));
        report.tasks.iter().for_each(|task| eprintln!("graded task: {task}"));
        report.columns.iter().for_each(|column| eprintln!("filled column: {column}"));
        is_complete &= report.is_complete;
    } else {
        let table = if args.questions { questions_csv(&rows) } else { csv(&rows, &times) };
        out.write_all(table.as_bytes())?;
    }

    // Print the summary to standard error, because the table on standard output may be redirected into a file.
    eprintln!("{as_claimed} of {received} submissions match their replay");
    if ungraded > 0 {
        eprintln!("files and submissions without a grade: {ungraded}");
    }
    if rows.len() > received {
        eprintln!(
            "students on the class list who were assigned no submission: {}",
            rows.len() - received
        );
    }

    Ok(match () {
        () if !errors.is_empty() => ExitStatus::InvalidInput,
        () if !is_complete => ExitStatus::Failed,
        () => ExitStatus::Success,
    })
}

/// Adds the lessons and the submissions to `grading`. Returns an error message for each path that cannot be read, and
/// for each `--lesson` file that is not a lesson.
fn read_files(args: &GradeArgs, grading: &mut Grading) -> Vec<String> {
    let mut errors = Vec::new();
    for file in &args.lesson {
        match read_bytes(Path::new(file)).and_then(|bytes| read_lesson_file(file, &bytes)) {
            Ok(text) => grading.add_lesson(&text),
            Err(why) => errors.push(format!("{file}: {why}")),
        }
    }

    let own_files: Vec<PathBuf> =
        args.class.iter().chain(&args.lesson).flat_map(fs::canonicalize).collect();
    let class = args.class.as_ref().map(Path::new);
    for path in &args.files {
        let files = list_files(Path::new(path)).unwrap_or_else(|error| {
            errors.push(format!("cannot read {path}: {error}"));
            Vec::new()
        });

        // The teacher's files may lie among the submissions. A class list that is named twice contains some itself.
        let is_own = |file: &Path| {
            fs::canonicalize(file).is_ok_and(|it| own_files.contains(&it))
                && !(file == Path::new(path)
                    && class.is_some_and(|class| is_same_file(class, file)))
        };
        for file in files.iter().filter(|file| !is_own(file)) {
            match read_bytes(file) {
                Ok(bytes) => grading.add_file(&file.to_string_lossy(), &bytes),
                Err(why) => grading.add_ungradable(&file.to_string_lossy(), String::new(), why),
            }
        }
    }
    errors
}

fn is_same_file(one: &Path, other: &Path) -> bool {
    fs::canonicalize(one).ok() == fs::canonicalize(other).ok()
}

fn read_bytes(file: &Path) -> Result<Vec<u8>, String> {
    if file.metadata().is_ok_and(|it| it.len() > FILE_MAX) {
        return Err(FILE_TOO_LARGE.into());
    }
    read_start(file, FILE_MAX)
}

/// Reads at most one byte more than `limit`.
fn read_start(file: &Path, limit: u64) -> Result<Vec<u8>, String> {
    let size = file.metadata().map_or(0, |it| it.len().min(limit));
    let mut bytes = Vec::with_capacity(size as usize + 1);
    let read = if file == Path::new("-") {
        io::stdin().lock().take(limit + 1).read_to_end(&mut bytes)
    } else {
        fs::File::open(file).and_then(|open| open.take(limit + 1).read_to_end(&mut bytes))
    };
    read.map(|_| bytes).map_err(|error| format!("cannot read it: {error}"))
}

/// Returns `path` itself if it is a file, or else all non-hidden files below it, sorted by name.
fn list_files(path: &Path) -> io::Result<Vec<PathBuf>> {
    if path == Path::new("-") || !path.metadata()?.is_dir() {
        return Ok(vec![path.to_path_buf()]);
    }

    let entries = path.read_dir()?.map(|entry| entry.map(|entry| entry.path()));
    let mut entries = entries.collect::<io::Result<Vec<PathBuf>>>()?;
    entries.sort();

    let mut files = Vec::new();
    for entry in entries {
        if !entry.file_name().is_some_and(|name| is_hidden_path(&name.to_string_lossy())) {
            files.extend(list_files(&entry)?);
        }
    }
    Ok(files)
}
