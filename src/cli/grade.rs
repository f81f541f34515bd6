//! `faultline grade`: replays what learners have handed in, and tells what came of it as a table.

use std::collections::BTreeMap;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use serde::Serialize;

use faultline_kit::catalogue;
use faultline_play::lesson::hand_in::{Grading, csv};
use faultline_play::lesson::is_lesson;

use super::{Code, GradeArgs, text_of};

/// The last line of the JSON form.
#[derive(Serialize)]
struct End {
    hand_ins: usize,
    /// How many say what their replay gives.
    as_claimed: usize,
}

pub(super) fn grade(args: &GradeArgs, out: &mut impl Write) -> io::Result<Code> {
    let mut grading = Grading::default();
    let mut is_wrong = false;
    let mut complain = |why: String| {
        eprintln!("{why}");
        is_wrong = true;
    };
    for file in &args.lesson {
        match text_of(file) {
            Ok(text) if is_lesson(&text) => grading.add_lesson(&text),
            Ok(_) => complain(format!("{file}: a lesson begins with `lesson` and its title")),
            Err(why) => complain(why),
        }
    }
    for path in &args.files {
        match files_in(Path::new(path)) {
            Ok(files) => {
                for file in files {
                    let file = file.to_string_lossy();
                    match text_of(&file) {
                        Ok(text) => grading.add(&file, &text),
                        Err(why) => grading.cannot(&file, String::new(), why),
                    }
                }
            }
            Err(error) => complain(format!("cannot read {path}: {error}")),
        }
    }
    while grading.go_on(&catalogue::labs()) {}
    let rows = grading.rows();
    let as_claimed = rows.iter().filter(|row| row.is_as_claimed).count();
    match args.json {
        true => {
            for row in &rows {
                serde_json::to_writer(&mut *out, row)?;
                writeln!(out)?;
            }
            let end = End { hand_ins: rows.len(), as_claimed };
            serde_json::to_writer(&mut *out, &BTreeMap::from([("end", end)]))?;
            writeln!(out)?;
        }
        false => out.write_all(csv(&rows).as_bytes())?,
    }
    // The table may be on its way into a file.
    eprintln!("{as_claimed} of {} hand-ins say what their replay gives", rows.len());
    Ok(match () {
        () if is_wrong => Code::Wrong,
        () if as_claimed < rows.len() => Code::Failed,
        () => Code::Well,
    })
}

/// A file, or all files in a folder and in those inside it, in the order of their names. What is hidden there is left
/// out, and so are tables: one of them may be where the output goes.
fn files_in(path: &Path) -> io::Result<Vec<PathBuf>> {
    if path == Path::new("-") || !path.metadata()?.is_dir() {
        return Ok(vec![path.to_path_buf()]);
    }
    let entries = path.read_dir()?.map(|entry| entry.map(|entry| entry.path()));
    let mut entries = entries.collect::<io::Result<Vec<PathBuf>>>()?;
    entries.sort();
    let mut files = Vec::new();
    for entry in entries {
        let is_hidden =
            entry.file_name().is_some_and(|name| name.to_string_lossy().starts_with('.'));
        let is_table = entry.extension().is_some_and(|ending| ending.eq_ignore_ascii_case("csv"));
        if !is_hidden && !is_table {
            files.extend(files_in(&entry)?);
        }
    }
    Ok(files)
}
