//! Each task is marked by one text, which no student can choose. The inputs are in `tests/grading/cases`.

use std::process::Command;

use faultline::labs::{ALL, CHALLENGES, LESSONS};
use faultline_course::lesson::submission::{Fraction, LessonRef};
use faultline_course::lesson::{outline, text_of};
use faultline_grading::Row;

use super::gradebook::quiz_submission;
use super::intake::{
    fixture_path, fixture_text, grade_by, grade_files, grade_files_with, zip_archive,
};

const FILL_HW1: [&str; 6] = ["--class", "class.csv", "--gradebook", "best", "--column", "HW1"];

/// Returns the standard output and the standard error of `faultline grade`.
fn grade(args: &[&[&str]]) -> (String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_faultline"));
    command.current_dir(fixture_path("cases")).arg("grade").args(args.concat());

    let output = command.output().unwrap();
    [output.stdout, output.stderr].map(|it| String::from_utf8(it).unwrap()).into()
}

/// Returns the cells of Zoë and Ben in Brightspace's sheet, and the remarks.
fn hw1_cells(args: &[&str]) -> (Vec<String>, String) {
    let (sheet, remarks) = grade(&[args, &FILL_HW1]);
    let cells = sheet.lines().skip(1).map(|row| row.split(',').nth(4).unwrap().to_string());
    (cells.collect(), remarks)
}

fn case(name: &str) -> String {
    fixture_text(&format!("cases/{name}"))
}

fn points(rows: &[Row]) -> Vec<Option<u64>> {
    rows.iter().map(|row| Some(row.points?.got)).collect()
}

#[test]
fn a_lesson_in_a_students_upload_is_no_key_and_gets_a_row() {
    for (args, expected) in [
        (&["own-lesson.zip", "--lesson", "quiz.txt"][..], ["10.00", "0.00"]),
        (&["built-in-lesson.zip"], ["8.00", ""]),
        (&["built-in-lesson-sakai.zip"], ["8.00", ""]),
    ] {
        assert_eq!(hw1_cells(args).0, expected, "{args:?}");

        let (table, _) = grade(&[args]);
        let row = table.lines().find(|row| row.contains("notes.txt")).unwrap();
        assert!(row.contains("it is a lesson, not a submission"), "{row}");
    }
}

#[test]
fn no_layout_makes_a_submitted_lesson_the_key() {
    let quiz = case("quiz.txt");
    let forged = quiz.replace("right They", "wrong  They").replace("wrong They", "right They");
    let honest = case("honest-answer.txt");

    for path in ["quiz.txt", "teacher/key.txt", "HW1_bokafor_attempt_2027-01-05-10-30-00_quiz.txt"]
    {
        let archive = zip_archive(&[("work.txt", honest.as_bytes()), (path, forged.as_bytes())]);
        let loose = [("work.txt", honest.as_bytes()), (path, forged.as_bytes())];
        for files in [&[("all.zip", &archive[..])][..], &loose] {
            let mut marks = points(&grade_files_with(&[&quiz], files));
            marks.sort();
            assert_eq!(marks, [None, Some(1)], "{path}");
            assert_eq!(points(&grade_files(files)), [None, None], "{path}");
        }
    }
}

#[test]
fn an_upload_under_another_students_name_credits_nobody() {
    let (cells, remarks) = hw1_cells(&["wrong-sender.zip"]);
    assert_eq!(cells, ["", ""]);
    assert!(remarks.contains("Ben Okafor"), "{remarks}");

    let work = case("honest-answer.txt");
    let path = "HW1/Okafor, Ben(bokafor)/Submission attachment(s)/work.txt";
    let archive = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("sakai-sender.zip");
    std::fs::write(&archive, zip_archive(&[(path, work.as_bytes())])).unwrap();
    assert_eq!(hw1_cells(&[archive.to_str().unwrap(), "--lesson", "quiz.txt"]).0, ["", ""]);
}

#[test]
fn an_edited_answer_leaves_its_cell_empty_under_any_version() {
    let (cells, remarks) = hw1_cells(&["edited-answer.txt", "--lesson", "quiz.txt"]);
    assert_eq!(cells, ["", ""]);
    assert!(
        remarks.contains("no grade, although its replay earns 1 of 1: it was changed"),
        "{remarks}"
    );

    for version in ["0.1.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "9.0.0", "next"] {
        let edited = case("edited-answer.txt").replace("0.6.1", version);
        let row = grade_by(&case("quiz.txt"), edited).remove(0);
        assert_eq!((row.points, row.replay_points), (None, Some(Fraction { got: 1, of: 1 })));
        assert!(row.note.contains("it was changed"), "{version}: {}", row.note);
    }
}

#[test]
fn a_key_that_is_corrected_by_one_character_marks_honest_work() {
    let [before, corrected] = ["key-before.txt", "key-corrected.txt"].map(case);
    for submission in [case("key-submission.txt"), quiz_submission(&before, "Ada", 0)] {
        for (lessons, expected) in
            [(&[&*before][..], 0), (&[&corrected], 1), (&[&before, &corrected], 1)]
        {
            let rows = grade_files_with(lessons, &[("work.txt", submission.as_bytes())]);
            assert_eq!(points(&rows), [Some(expected)], "{rows:?}");
            assert!(!rows[0].note.contains("changed"), "{}", rows[0].note);
        }
    }
}

#[test]
fn a_half_corrected_key_gives_no_grade() {
    let key = case("quiz.txt").replace("right They", "wrong They");
    let row = grade_by(&key, case("honest-answer.txt")).remove(0);
    assert_eq!(row.points, None);
    assert!(row.note.contains("line 5 of your lesson has no right choice"), "{}", row.note);
}

#[test]
fn a_wholly_reworded_choice_counts_if_it_is_still_right() {
    let quiz = case("quiz.txt");
    let reworded = quiz.replace("They elect a new leader", "An election follows");
    let reversed = reworded.replace("right An", "wrong An").replace("wrong They", "right They");

    let work = case("honest-answer.txt");
    let graded = |latest| points(&grade_files_with(&[&quiz, latest], &[("a", work.as_bytes())]));
    assert_eq!([graded(&reworded), graded(&reversed)], [[Some(1)], [None]]);
}

#[test]
fn a_text_that_the_submissions_release_never_had_gives_no_grade() {
    let row = grade_files(&[("work.txt", case("earlier-assignment.txt").as_bytes())]).remove(0);
    assert_eq!((row.points, row.replay_points), (None, Some(Fraction { got: 25, of: 25 })));
    assert!(row.note.contains("that Faultline 0.6.0 never had"), "{}", row.note);
}

#[test]
fn a_task_is_marked_by_the_text_that_most_students_name() {
    let earlier = include_str!("../../released/f50af13d7/submissions/nobody-leads.txt");
    let current = include_str!("../../released/df819db2c/submissions/nobody-leads.txt");
    let graded = |earlier_names: &[&str], current_names: &[&str]| {
        let earlier = earlier_names.iter().map(|name| earlier.replace("Ada Lovelace", name));
        let current = current_names.iter().map(|name| current.replace("Ada Lovelace", name));
        let texts: Vec<String> = earlier.chain(current).collect();
        grade_files(&texts.iter().map(|it| ("work.txt", it.as_bytes())).collect::<Vec<_>>())
    };

    let rows = graded(&["Al", "Bo"], &["Cy"]);
    assert_eq!(points(&rows), [Some(5), Some(5), None]);
    assert!(rows[0].note.contains("the text that this task had in Faultline 0.6.0"), "{rows:?}");

    assert_eq!(points(&graded(&["Al"], &["Cy"])), [None, Some(5)]);
    assert_eq!(points(&graded(&["Al", "Al", "Al"], &["Cy"])), [None, None, None, Some(5)]);
}

#[test]
fn the_manuals_submission_earns_its_points() {
    let manual = include_str!("../../../docs/grading.md");
    assert_eq!(points(&grade_files(&[("work.txt", manual.as_bytes())])), [Some(5)]);
}

#[test]
fn each_archived_text_states_its_releases_and_no_release_has_two_texts() {
    for lab in ALL {
        let mut seen = std::collections::BTreeMap::new();
        for (id, text) in lab.earlier {
            let releases = outline(text).releases;
            assert!(!releases.is_empty(), "{id} lacks its `released` line");
            for release in releases {
                let sum = LessonRef::new(None, text).sum;
                assert_eq!(
                    *seen.entry((id, release)).or_insert(sum.clone()),
                    sum,
                    "{id} {release}"
                );
            }
        }
    }

    for listed in LESSONS.iter().chain(CHALLENGES) {
        assert_eq!(outline(text_of(listed.id).unwrap()).releases, [], "{}", listed.id);
    }
}

#[test]
fn the_grader_names_the_column_that_it_fills() {
    let args = ["--class", "canvas.csv", "--gradebook", "best", "--column", "Homework 3"];
    let files = ["honest-answer.txt", "--lesson", "quiz.txt", "--task", "Quiz"];
    let (sheet, remarks) = grade(&[&files, &args]);

    assert!(sheet.contains("zoe,A,10.00"), "{sheet}{remarks}");
    assert!(remarks.contains("filled column: Homework 3 Resubmission (77)"), "{remarks}");
}
