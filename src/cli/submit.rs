//! `faultline run ASSIGNMENT --program FILE --submit NAME`: prints the submission that the web page would create.

use std::io::{self, Write};

use faultline_course::lesson::submission::{
    Fraction, LessonKey, LessonRef, for_name, normalize_name, submit_program, with_time,
};
use faultline_course::lesson::{self, is_lesson};
use faultline_kit::catalogue;

use super::{ExitStatus, RunArgs, display_name, format_located_error, read_text};

/// Prints the submission of the program in `file`. `lesson` is the assignment's text, or the error from reading it.
pub(super) fn submit(
    lesson: Result<String, String>,
    file: &str,
    name: &str,
    args: &RunArgs,
    out: &mut impl Write,
) -> io::Result<ExitStatus> {
    match lesson.and_then(|lesson| create_submission(&lesson, file, name, args)) {
        Ok((text, Fraction { got, of })) => {
            let now = std::time::UNIX_EPOCH.elapsed().unwrap_or_default();
            out.write_all(with_time(&text, now.as_secs() as i64).as_bytes())?;
            eprintln!("The submission earns {got} of {of} points.");
            Ok(if got == of { ExitStatus::Success } else { ExitStatus::Failed })
        }
        Err(why) => {
            eprintln!("{why}");
            Ok(ExitStatus::InvalidInput)
        }
    }
}

fn create_submission(
    text: &str,
    file: &str,
    name: &str,
    args: &RunArgs,
) -> Result<(String, Fraction), String> {
    if !is_lesson(text) {
        return Err(format!(
            "--submit needs an assignment, but {} is a script",
            display_name(&args.script)
        ));
    }

    let changes_run = args.seeds.is_some() || args.variant.is_some() || !args.set.is_empty();
    if changes_run || args.export.is_some() || args.changes {
        return Err(
            "an assignment defines its own runs: use only --seed-from-name with --submit".into()
        );
    }

    let program = read_text(file)?;
    let mut lesson = lesson::read(text, &catalogue::labs())
        .map_err(|error| format_located_error(&args.script, &error))?;
    let mut about = LessonRef::new(lesson::listed(&args.script).map(|it| it.id), text);
    if args.seed_from_name || lesson.seed_from_name {
        let (seed, seeded) = for_name(&lesson, &normalize_name(name))?;
        about.seed = Some(seed);
        lesson = seeded;
    }

    submit_program(name, LessonKey::new(about, lesson), &program)
}
