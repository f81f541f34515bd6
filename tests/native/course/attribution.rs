//! A student's mark depends only on that student's work and on what the teacher set.

use std::process::{Command, Output};

use faultline_course::lesson::submission::Fraction;
use faultline_grading::{
    AttemptPolicy, ClassList, GradebookError, GradebookOptions, Row, gradebook,
};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};

use crate::course::intake::{fixture_path, fixture_text, grade_files, zip_archive};

const WORKSHEET: &str = "Identifier,Full name,Email address,Grade,Maximum Grade\n\
    Participant 11,Ann Able,ann@example.org,,100.00\nParticipant 12,Bob Baker,bob@example.org,,100.00\n";

const CANVAS_EXPORT: &str = "Student,ID,Section,Homework 3 (55),Current Score\n    Points Possible,,,10.00,(read only)\n\
    \"Able, Ann\",2,S1,,\n\"Baker, Bob\",3,S1,,\n";

/// The title of the task that [`graded`] submits.
const TASK: &str = "Nobody leads, and nobody is dead";

fn submission_by(author: &str) -> String {
    fixture_text("one-wrong-task/Ada Lovelace_101_assignsubmission_file_/homework.txt")
        .replace("Ada Lovelace", author)
}

/// Grades a perfect submission for each pair of a path and an author.
fn graded(files: &[(&str, &str)]) -> Vec<Row> {
    files
        .iter()
        .flat_map(|(path, author)| grade_files(&[(path, submission_by(author).as_bytes())]))
        // The note about the task's earlier text would hide those about the author.
        .map(|row| Row { note: String::new(), ..row })
        .collect()
}

fn options(tasks: &[&str], column: Option<&str>) -> GradebookOptions {
    GradebookOptions {
        tasks: tasks.iter().map(|task| task.to_string()).collect(),
        column: column.map(String::from),
        ..Default::default()
    }
}

fn class(sheet: &str) -> ClassList {
    ClassList::read(sheet.as_bytes()).unwrap()
}

/// Returns the cells below the header that begins with `header`.
fn column(table: &str, header: &str) -> Vec<String> {
    let mut reader = csv::Reader::from_reader(table.as_bytes());
    let index = reader.headers().unwrap().iter().position(|it| it.starts_with(header)).unwrap();
    reader.records().map(|row| row.unwrap()[index].to_string()).collect()
}

/// Returns the grades in a column of the filled-in sheet, and whether the first submission has a note.
fn grades(class: &ClassList, header: &str, files: &[(&str, &str)]) -> (Vec<String>, bool) {
    let mut rows = graded(files);
    class.note_unlisted_students(&mut rows);
    let report = gradebook(&rows, Some(class), &options(&[], Some(header))).unwrap();
    (column(&report.csv, header), !rows[0].note.is_empty())
}

fn cells(cells: &[&str], has_note: bool) -> (Vec<String>, bool) {
    (cells.iter().map(|cell| cell.to_string()).collect(), has_note)
}

fn grade_one_wrong_task(arguments: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_faultline"));
    command.args([
        "grade",
        "one-wrong-task",
        "--class",
        "moodle-worksheet.csv",
        "--gradebook",
        "best",
    ]);

    command.args(arguments).current_dir(fixture_path("")).output().unwrap()
}

#[test]
fn a_submission_for_the_wrong_task_changes_no_other_grade() {
    for arguments in [
        &[][..],
        &["--task", "nobody-leads"],
        &["--task", "nobody leads and nobody is DEAD", "--column", "grade"],
    ] {
        let output = grade_one_wrong_task(arguments);
        assert_eq!(
            column(&String::from_utf8_lossy(&output.stdout), "Grade"),
            ["100.00", "100.00", ""]
        );

        let notes = String::from_utf8_lossy(&output.stderr);
        assert!(
            notes.lines().any(|it| it.contains("Cem") && it.contains("The leader in the minority")),
            "{notes}"
        );
        assert_eq!(output.status.code(), Some(1));
    }

    let both =
        grade_one_wrong_task(&["--task", "nobody-leads", "--task", "leader-in-the-minority"]);
    assert_eq!(
        column(&String::from_utf8_lossy(&both.stdout), "Grade"),
        ["50.00", "50.00", "27.78"]
    );

    for arguments in [["--task", "nobody-laeds"], ["--column", "Full name"]] {
        let output = grade_one_wrong_task(&arguments);
        assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0), "{arguments:?}");
    }
}

#[test]
fn a_tie_between_tasks_is_left_to_the_teacher() {
    let mut rows = graded(&[("a", "Ann Able"), ("b", "Bob Baker")]);
    rows[1].task = "Other".into();
    let result = gradebook(&rows, Some(&class(WORKSHEET)), &options(&[], None));
    assert_eq!(result, Err(GradebookError::UndecidedTask(vec![TASK.into(), "Other".into()])));
}

#[test]
fn conflicting_evidence_assigns_nothing_and_is_noted() {
    let email = format!("From: bob@example.org\n\n{}", submission_by("Ann Able"));
    let mut rows = grade_files(&[("work.eml", email.as_bytes())]);
    class(WORKSHEET).note_unlisted_students(&mut rows);

    let report = gradebook(&rows, Some(&class(WORKSHEET)), &options(&[], None)).unwrap();
    assert_eq!((column(&report.csv, "Grade"), report.is_complete), cells(&["", ""], false));
    for (path, author) in [
        ("Team Red_12_assignsubmission_file/x.txt", "Ann Able"),
        ("Team Red_12_assignsubmission_file/x.txt", "Annie"),
        ("Bob Baker_12_assignsubmission_file/x.txt", "Ann Able"),
        ("Ann Able_99_assignsubmission_file/x.txt", "Ann Able"),
    ] {
        assert_eq!(
            grades(&class(WORKSHEET), "Grade", &[(path, author)]),
            cells(&["", ""], true),
            "{path}"
        );
    }

    let found =
        grades(&class(CANVAS_EXPORT), "Homework 3", &[("homework_3_2026_ann.txt", "Ann Able")]);
    assert_eq!(found, cells(&["10.00", "", ""], true));
}

#[test]
fn numbers_match_only_ids_of_their_own_kind() {
    let export = class("First name,Last name,ID number,Quiz\nAnn,Able,5,\nBob,Baker,11,\n");
    for path in [
        "Ann Able_11_assignsubmission_file/x.txt",
        "ableann_11_9001_x.txt",
        "homework_11_2026_x.txt",
    ] {
        assert_eq!(
            grades(&export, "Quiz", &[(path, "Ann Able")]),
            cells(&["5", ""], false),
            "{path}"
        );
    }

    let found = grades(&class(WORKSHEET), "Grade", &[("ableann_12_9001_x.txt", "Ann Able")]);
    assert_eq!(found, cells(&["100.00", ""], false));
    for (path, author) in [
        ("Ann Able_3_assignsubmission_file/x.txt", "Ann Able"),
        ("ableann_LATE_2_9001_x.txt", "Annie"),
        ("homework_7_2026_x.txt", "Ann Able"),
    ] {
        let found = grades(&class(CANVAS_EXPORT), "Homework 3", &[(path, author)]);
        assert_eq!(found, cells(&["10.00", "10.00", ""], false), "{path}");
    }
}

#[test]
fn lookalike_file_names_do_not_merge_students_without_a_class_list() {
    let rows = graded(&[
        ("homework_3_2026_ann.txt", "Ann Able"),
        ("homework_3_2026_bob.txt", "Bob Baker"),
    ]);
    let table = gradebook(&rows, None, &options(&[], None)).unwrap().csv;
    assert_eq!(column(&table, "attempts"), ["1", "1"]);
}

#[test]
fn file_names_inside_a_moodle_upload_identify_nobody() {
    let text = submission_by("Annie");
    let upload = zip_archive(&[("Bob Baker_12_assignsubmission_file/x.txt", text.as_bytes())]);
    let rows = grade_files(&[("Ann Able_11_assignsubmission_file/work.zip", &upload)]);
    let table = gradebook(&rows, Some(&class(WORKSHEET)), &options(&[], None)).unwrap().csv;
    assert_eq!(column(&table, "Grade"), ["100.00", ""]);
}

#[test]
fn a_lesson_that_a_student_sends_does_not_grade_the_others() {
    let forged = "challenge Nobody leads\nhomework 1d63da94\nlab raft\ntry Wait.\nallow crash\ngoal agreed: All agree.\n";
    for path in ["Bob Baker_12_assignsubmission_file/x.txt", "x.txt"] {
        let rows = grade_files(&[
            (path, forged.as_bytes()),
            ("ann.txt", submission_by("Ann Able").as_bytes()),
        ]);
        assert_eq!(rows.last().unwrap().points, Some(Fraction { got: 5, of: 5 }), "{path}");
    }
}

#[test]
fn every_member_of_a_moodle_group_gets_its_mark() {
    let sheet = class(
        "Identifier,Full name,Group,Grade,Maximum Grade\nParticipant 11,Ann Able,Team_Red: A,,10\n\
         Participant 12,Bob Baker,Blue,,10\nParticipant 13,Cy Cole,Team_Red: A,,10\n",
    );
    let path = "Team Red A_12_assignsubmission_file/x.txt";
    assert_eq!(
        grades(&sheet, "Grade", &[(path, "Ann Able")]),
        cells(&["10.00", "", "10.00"], false)
    );
    assert_eq!(grades(&sheet, "Grade", &[(path, "Bob Baker")]), cells(&["", "", ""], true));
}

#[test]
fn a_pair_shares_its_mark_only_if_the_teacher_allows_teams() {
    let upload = "Bob Baker_12_assignsubmission_file/x.txt";
    let mut sheet = class(WORKSHEET);
    assert_eq!(
        grades(&sheet, "Grade", &[(upload, "Ann Able & Bob Baker")]),
        cells(&["", "100.00"], true)
    );

    sheet.allow_teams(true);
    for file in [(upload, "Ann Able & Bob Baker"), ("x.txt", "Able, Ann and Baker, Bob")] {
        assert_eq!(grades(&sheet, "Grade", &[file]), cells(&["100.00", "100.00"], false));
    }
    assert_eq!(
        grades(&sheet, "Grade", &[(upload, "Bob Baker + Zed")]),
        cells(&["", "100.00"], true)
    );
}

/// Returns the grades for files that are given as a path, an author and points, and whether the result is complete.
fn grades_of_last(class: &ClassList, files: &[(&str, &str, u64)]) -> (Vec<String>, bool) {
    let mut rows = graded(&files.iter().map(|it| (it.0, it.1)).collect::<Vec<_>>());
    rows.iter_mut()
        .zip(files)
        .for_each(|(row, it)| row.points = Some(Fraction { got: it.2, of: 5 }));
    let mut options = options(&["nobody-leads"], Some("Grade"));
    options.attempts = AttemptPolicy::Last;
    let report = gradebook(&rows, Some(class), &options).unwrap();
    (column(&report.csv, "Grade"), report.is_complete)
}

const ANN_UPLOAD: &str = "Ann Able_11_assignsubmission_file/x.txt";
const BOB_UPLOAD: &str = "Bob Baker_12_assignsubmission_file/x.txt";

#[test]
fn an_upload_by_somebody_who_is_not_listed_gives_its_author_no_mark() {
    let sheet = class("Name,Grade\nAnn Able,\n");
    let files = [(ANN_UPLOAD, "Ann Able", 2), (BOB_UPLOAD, "Ann Able", 5)];
    assert_eq!(grades_of_last(&sheet, &files), cells(&["2"], false));
    let anonymous = [("Participant_11_assignsubmission_file/x.txt", "Ann Able", 2)];
    assert_eq!(grades_of_last(&sheet, &anonymous), cells(&["2"], true));
}

#[test]
fn uploaders_with_one_name_and_two_numbers_are_not_merged() {
    let namesake = "Ann Able_12_assignsubmission_file/x.txt";
    let files = [(ANN_UPLOAD, "Ann Able", 2), (namesake, "Ann Able", 5)];
    assert_eq!(grades_of_last(&class("Name,Grade\nAnn Able,\n"), &files), cells(&[""], false));
}

#[test]
fn a_classmate_cannot_replace_a_mark_by_naming_a_team() {
    let mut sheet = class("Name,Grade\nAnn Able,\nBob Baker,\nCy Cole,\n");
    sheet.allow_teams(true);
    let pair = "Ann Able & Bob Baker";
    let cy = "Cy Cole_13_assignsubmission_file/x.txt";
    for (files, expected) in [
        ([(ANN_UPLOAD, "Ann Able", 5), (BOB_UPLOAD, pair, 1)], ["5", "1", ""]),
        ([(ANN_UPLOAD, pair, 5), (BOB_UPLOAD, pair, 1)], ["1", "1", ""]),
        ([(BOB_UPLOAD, pair, 5), (cy, "Cy Cole & Ann Able", 1)], ["", "5", "1"]),
    ] {
        assert_eq!(grades_of_last(&sheet, &files).0, expected, "{files:?}");
    }
}

#[test]
fn full_marks_in_a_smaller_version_of_a_task_fill_an_added_canvas_column() {
    let mut rows = graded(&[("a", "Ann Able"), ("b", "Bob Baker")]);
    rows[1].points = Some(Fraction { got: 2, of: 2 });
    let report = gradebook(&rows, Some(&class(CANVAS_EXPORT)), &options(&[], None)).unwrap();
    assert_eq!(column(&report.csv, TASK), ["5", "5", "5.00"]);
}

#[test]
fn an_anonymous_worksheet_is_matched_by_number() {
    let sheet = class(
        "Identifier,Status,Grade,Maximum Grade\nParticipant 11,,,\"20,00\"\nParticipant 12,,,\"20,00\"\n",
    );
    let found =
        grades(&sheet, "Grade", &[("Participant_12_assignsubmission_file/x.txt", "Ann Able")]);
    assert_eq!(found, cells(&["", "20,00"], false));
}

#[test]
fn a_worksheet_with_a_scale_is_refused() {
    let sheet =
        class("Identifier,Full name,Grade,Scale\nParticipant 11,Ann Able,,\"Fail\nPass\"\n");
    let result = gradebook(&graded(&[("x", "Ann Able")]), Some(&sheet), &options(&[], None));
    assert_eq!(result, Err(GradebookError::Scale));
}

#[test]
fn canvas_points_possible_are_read_but_never_changed() {
    for (maximum, grade) in [("0.00", "5"), ("", "5"), ("1,000.00", "1000.00"), ("12,5", "12,50")] {
        let sheet = CANVAS_EXPORT
            .replace("10.00", &format!("\"{maximum}\""))
            .replace("Homework 3 (55)", &format!("\"{TASK} (55)\""));
        let report =
            gradebook(&graded(&[("x", "Ann Able")]), Some(&class(&sheet)), &options(&[], None));
        assert_eq!(column(&report.unwrap().csv, TASK), [maximum, grade, ""]);
    }

    assert_eq!(class(CANVAS_EXPORT).grade_columns(), ["Homework 3 (55)"]);
}

#[test]
fn the_canvas_test_student_is_not_missing() {
    let mut rows = graded(&[("a", "Ann Able"), ("b", "Bob Baker")]);
    let sheet = class(&format!("{CANVAS_EXPORT}\"Student, Test\",9,S1,,\n"));
    sheet.note_unlisted_students(&mut rows);
    assert_eq!(rows.len(), 2);
    assert!(gradebook(&rows, Some(&sheet), &options(&[], None)).unwrap().is_complete);
}

// ---- properties ----

/// The students on each class list. Their ids are 1 to 4, and two of them have the same name.
const STUDENTS: [&str; 4] = ["Ann Able", "Bob Baker", "Cy Cole", "Cy Cole"];

/// Returns a Moodle worksheet, a Canvas export or a list whose ids belong to neither platform.
fn class_of_kind(kind: usize) -> ClassList {
    let header = [
        "Identifier,Full name,Grade,Maximum Grade\n",
        "ID,Student,Grade,Section\nPoints Possible,,10,\n",
        "ID number,Name,Grade,Year\n",
    ][kind];
    let prefix = if kind == 0 { "Participant " } else { "" };
    let rows = STUDENTS.iter().zip(1..).map(|(name, id)| format!("{prefix}{id},{name},,10\n"));
    class(&(header.to_string() + &rows.collect::<String>()))
}

/// A graded file, and the evidence about its author.
#[derive(Clone, Debug)]
struct File {
    row: Row,
    /// The name in the submission and the name in the file name.
    names: Vec<&'static str>,
    /// The kind of class list to which the file name's number belongs, and the number.
    number: Option<(usize, usize)>,
}

impl File {
    fn mentions(&self, student: usize, kind: usize) -> bool {
        self.names.contains(&STUDENTS[student]) || self.number == Some((kind, student + 1))
    }
}

fn arbitrary_file() -> impl Strategy<Value = File> {
    let name = || prop::sample::select(vec!["Ann Able", "Bob Baker", "Cy Cole", "Team Red"]);
    let task = prop::sample::select(vec![TASK, "No answer", "Two leaders"]);

    (name(), name(), 0..3usize, 1..6usize, task, 0..=5u64, 5..8u64).prop_map(
        |(author, sender, kind, id, task, got, of)| {
            let file = [
                format!("{sender}_{id}_assignsubmission_file/x.txt"),
                format!("{}_{id}_9001_x.txt", sender.to_lowercase().replace(' ', "")),
                "x.txt".into(),
            ];

            let number = (kind < 2).then_some((kind, id));
            let row = Row {
                name: author.into(),
                task: task.into(),
                file: file[kind].clone(),
                id: number.map(|_| id.to_string()).unwrap_or_default(),
                points: Some(Fraction { got, of }),
                ..Row::default()
            };

            File {
                row,
                names: std::iter::once(author).chain(number.map(|_| sender)).collect(),
                number,
            }
        },
    )
}

fn grade_of(student: usize, kind: usize, files: &[File], is_last: bool) -> String {
    let rows: Vec<Row> = files.iter().map(|file| file.row.clone()).collect();
    let mut options = options(&["nobody-leads", "no-answer"], Some("Grade"));
    options.attempts = if is_last { AttemptPolicy::Last } else { AttemptPolicy::Best };
    let table = gradebook(&rows, Some(&class_of_kind(kind)), &options).unwrap().csv;
    column(&table, "Grade").remove(student + usize::from(kind == 1))
}

proptest! {
    #![proptest_config(Config { cases: 400, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() })]

    #[test]
    fn other_peoples_files_never_change_a_mark(
        files in prop::collection::vec(arbitrary_file(), 0..16), student in 0..4usize, kind in 0..3usize, is_last in any::<bool>(),
    ) {
        let (own, others): (Vec<File>, Vec<File>) = files.iter().cloned().partition(|it| it.mentions(student, kind));
        let alone = grade_of(student, kind, &own, is_last);
        prop_assert_eq!(&grade_of(student, kind, &files, is_last), &alone);
        let reordered: Vec<File> = others.into_iter().rev().chain(own).collect();
        prop_assert_eq!(grade_of(student, kind, &reordered, is_last), alone);
    }

    #[test]
    fn a_mark_needs_the_students_name_or_id_and_no_other_students_name(file in arbitrary_file(), kind in 0..3usize) {
        for (student, name) in STUDENTS.iter().enumerate() {
            let is_by_other = file.row.name != *name && STUDENTS.contains(&file.row.name.as_str());
            let grade = grade_of(student, kind, std::slice::from_ref(&file), false);
            prop_assert!(grade.is_empty() || file.mentions(student, kind) && !is_by_other);
        }
    }
}
