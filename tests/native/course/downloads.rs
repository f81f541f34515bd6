//! Whole downloads and class lists, as platforms and spreadsheets write them. The inputs are in `tests/grading/downloads`.

use std::process::Command;

use faultline_grading::{ClassList, GradebookOptions, count_ungraded, gradebook};
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::{Config, RngSeed};

use super::intake::{fixture_path, fixture_text, grade_files, zip_archive};

const FILL_CLASS: &str = "--class class.txt --gradebook best";

/// Returns the rows below the header, the remarks and the exit status of `faultline grade`.
fn grade(args: &str) -> (Vec<String>, String, i32) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_faultline"));
    command.current_dir(fixture_path("downloads")).arg("grade").args(args.split(' '));

    let output = command.output().unwrap();
    let [table, remarks] = [output.stdout, output.stderr].map(|it| String::from_utf8(it).unwrap());
    (table.lines().skip(1).map(String::from).collect(), remarks, output.status.code().unwrap())
}

/// Returns a perfect submission of 0.6.0, whose name has no checksum.
fn work_by(name: &str) -> String {
    fixture_text("downloads/polish-submission.txt").replace("Łukasz Wójcik", name)
}

#[test]
fn a_complete_and_honest_download_gives_each_mark_and_succeeds() {
    for file in ["term-folder.zip", "brightspace.zip", "sakai.zip", "same-name-twice.zip"] {
        let (rows, remarks, status) = grade(&format!("{file} {FILL_CLASS}"));
        assert_eq!(rows, ["Ann Able,5", "Ben Okafor,0"], "{file}");
        assert_eq!(status, 0, "{file}: {remarks}");
    }

    let (rows, _, status) = grade("term-folder.zip --gradebook best");
    assert!(rows[0].starts_with("Ann Able,,1,5,") && rows[1].starts_with("Ben Okafor,,1,0,"));
    assert_eq!(status, 0);
}

#[test]
fn an_invented_submission_gets_no_grade() {
    let (rows, remarks, status) = grade(&format!("invented-submission.txt {FILL_CLASS}"));
    assert_eq!((rows, status), (vec!["Ann Able,".into(), "Ben Okafor,".into()], 1));
    assert!(remarks.contains("no grade, although its replay earns 7 of 7"), "{remarks}");
}

#[test]
fn the_sender_is_checked_in_sakais_download_without_folders() {
    let (_, remarks, status) = grade(&format!("sakai-one-folder.zip {FILL_CLASS}"));
    assert!(remarks.contains("it comes from Ben Okafor, but its author is Ann Able"), "{remarks}");
    assert_eq!(status, 1);
}

#[test]
fn an_unusual_compression_is_named_with_its_remedy() {
    let (rows, ..) = grade("bzip2.zip");
    assert!(rows[0].contains("bzip2: unpack the archive") && !rows[0].contains("damaged"));
}

#[test]
fn a_polish_class_list_from_excel_is_read() {
    let (rows, remarks, _) =
        grade("polish-submission.txt --class class-windows-1250.csv --gradebook best --column HW1");
    assert_eq!(rows[..2], ["Łukasz Wójcik;1;5", "Małgorzata Dąbrowski;2;"]);
    assert!(remarks.contains("read as windows-1250") && remarks.contains("CSV UTF-8"), "{remarks}");
}

#[test]
fn the_encoding_is_named_only_while_a_name_depends_on_the_guess() {
    let rows = grade_files(&[("work.txt", work_by("José Muñoz").as_bytes())]);
    let warnings = |list: &[u8]| ClassList::read(list).unwrap().warnings(&rows).len();

    assert_eq!(warnings(b"Name\nJos\xe9 Mu\xf1oz\nAnn Able\n"), 0);
    assert_eq!(warnings("Name\nJosé Muñoz\nZoë Müller\n".as_bytes()), 0);
    // Excel on a Mac writes Mac Roman, which no detector knows.
    assert_eq!(warnings(b"Name\nJos\x8e Mu\x96oz\nAnn Able\n"), 1);
}

#[test]
fn files_that_a_platform_or_a_student_adds_leave_a_download_complete() {
    let work = work_by("Ann Able");
    for (upload, others, row_count) in [
        ("7-9 - Ann Able - 5. Januar 2027 10 30/a.txt", &["index.html"][..], 1),
        (
            "HW/Able, Ann(aable)_Submission attachment(s)_a.txt",
            &["HW/grades.csv", "HW/Able, Ann(aable)_comments.txt"],
            1,
        ),
        (
            "HW_aable_attempt_2027-01-05-10-30-00_a.txt",
            &["HW_aable_attempt_2027-01-05-10-30-00.txt"],
            1,
        ),
        (
            "Ann Able_7_assignsubmission_file/a.txt",
            &["Ann Able_7_assignsubmission_onlinetext/a.html"],
            2,
        ),
    ] {
        let mut files: Vec<(&str, &[u8])> = others.iter().map(|it| (*it, &b"Hello"[..])).collect();
        files.push((upload, work.as_bytes()));

        for rows in [grade_files(&files), grade_files(&[("all.zip", &zip_archive(&files))])] {
            assert_eq!((rows.len(), count_ungraded(&rows)), (row_count, 0), "{rows:?}");
        }
    }

    let rows = grade_files(&[("ann.txt", work.as_bytes()), ("ben/index.html", b"I was ill.")]);
    assert_eq!(count_ungraded(&rows), 1);
}

#[test]
fn one_sender_with_two_unlisted_authors_gets_neither_mark() {
    let [one, other] = ["Annie", "Benny"].map(work_by);
    let files = [
        ("Ann Able_7_assignsubmission_file/a.txt", one.as_bytes()),
        ("Ann Able_7_assignsubmission_file/b.txt", other.as_bytes()),
    ];

    let class = ClassList::read(b"Ann Able").unwrap();
    let book = gradebook(&grade_files(&files), Some(&class), &GradebookOptions::default()).unwrap();
    assert_eq!((book.csv.lines().last(), book.is_complete), (Some("Ann Able,"), false));
}

/// Folders that teachers name after a term, a course or a deadline.
const OWN_FOLDERS: [&str; 7] = [
    "2026-27 - Distributed Systems - Autumn 2026",
    "2026-2027 - Verteilte Systeme - WS 2026-2027",
    "26-27 - Homework 1 - 15 January 2027",
    "2027-01 - Group B - 2027-01-15",
    "15-440 - Fall 2026 - Lab 2 - due 5.1.2027",
    "hw_1_2027_final",
    "Systems, Distributed (CS 440)",
];

/// Folders of one sender. The first is a term's, whose last number passes for a time of day.
const UPLOAD_FOLDERS: [&str; 5] = [
    "6-824 - Section 2 - Sep 2026 to 15 Jan 2027",
    "101-900 - Ann Able - Jan 5, 2027 1030 AM",
    "101-900 - Ann Able - 2027年1月5日 930",
    "Able, Ann(aable)",
    "Ann Able_11_assignsubmission_file",
];

proptest! {
    #![proptest_config(Config { cases: 40, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() })]

    #[test]
    fn no_folder_merges_two_authors(
        outer in select(&OWN_FOLDERS[..]), inner in prop::option::of(select(&UPLOAD_FOLDERS[..])),
    ) {
        let texts = ["Ann Able", "Ben Okafor"].map(work_by);
        let paths = ["a", "b"].map(|it| format!("{outer}/{}/{it}.txt", inner.unwrap_or("work")));
        let rows = grade_files(&[0, 1].map(|it| (paths[it].as_str(), texts[it].as_bytes())));
        prop_assert_eq!(rows[0].id.is_empty(), inner.is_none());

        let book = gradebook(&rows, None, &GradebookOptions::default()).unwrap();
        let names: Vec<_> = book.csv.lines().skip(1).filter_map(|it| it.split(',').next()).collect();
        prop_assert_eq!(names, ["Ann Able", "Ben Okafor"]);
        prop_assert_eq!(book.is_complete, inner.is_none());
    }
}

#[test]
fn a_list_without_accents_matches_letters_with_a_stroke() {
    for (name, listed) in [("Łukasz Wójcik", "Lukasz Wojcik"), ("José Øst-Weiß", "Jose Ost-Weiss")]
    {
        let rows = grade_files(&[("work.txt", work_by(name).as_bytes())]);
        let class = ClassList::read(listed.as_bytes()).unwrap();
        let book = gradebook(&rows, Some(&class), &GradebookOptions::default()).unwrap();
        assert_eq!(book.csv.lines().last(), Some(format!("{listed},5").as_str()));
    }
}
