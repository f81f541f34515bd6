//! A class list either matches its students, or is refused with the line or column that is the cause.

use std::io::Write;
use std::process::{Command, Output, Stdio};

use faultline_course::lesson::submission::Fraction;
use faultline_grading::{ClassList, GradebookOptions, Row, gradebook};
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::{Config, RngSeed};

use crate::course::intake::{fixture_path, fixture_text};

fn list(file: &str) -> String {
    fixture_text(&format!("class-lists/{file}"))
}

/// Runs `faultline grade` on Zoë Müller's submission, which earns 6 of 6 points.
fn grade(list: &str, arguments: &[&str]) -> Output {
    let mut child = Command::new(env!("CARGO_BIN_EXE_faultline"))
        .args(["grade", "zoe.txt", "--class", "-"])
        .args(arguments)
        .current_dir(fixture_path("class-lists"))
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();

    child.stdin.take().unwrap().write_all(list.as_bytes()).unwrap();
    child.wait_with_output().unwrap()
}

fn sheet(list: &str, arguments: &[&str]) -> Vec<String> {
    let output = grade(list, &[&["--gradebook", "best"], arguments].concat());
    let csv = String::from_utf8(output.stdout).unwrap();
    csv.trim_start_matches('\u{feff}').lines().map(String::from).collect()
}

fn refusal(list: &str) -> String {
    let output = grade(list, &["--gradebook", "best"]);
    assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0), "{list}");
    String::from_utf8(output.stderr).unwrap()
}

fn row_by(name: &str) -> Row {
    let points = Some(Fraction { got: 4, of: 5 });
    Row { name: name.into(), task: "A".into(), points, ..Row::default() }
}

#[test]
fn ordinary_lists_give_the_student_her_mark() {
    for (list, expected) in [
        (list("names-with-numbers.txt"), "Zoë Müller (s1234),6"),
        (list("forename.csv"), "Müller,Zoë,123,6"),
        (list("github-classroom.csv"), "Zoë Müller,zm,1,,6"),
        (
            "identifier,github_username,github_id,name\ns1,zm,1,Zoë Müller".into(),
            "s1,zm,1,Zoë Müller,6",
        ),
        ("github_username,roster_identifier\nzm,Zoë Müller".into(), "zm,Zoë Müller,6"),
        ("Name\nMüller, Zoë\nRoy, Dee".into(), "\"Müller, Zoë\",6"),
        ("Name,First name\nMüller,Zoë".into(), "Müller,Zoë,6"),
        ("Student #,Name\n123,Zoë Müller".into(), "123,Zoë Müller,6"),
        ("Name,ID\nZoë Müller,123,late".into(), "Zoë Müller,123,late,6"),
    ] {
        assert_eq!(sheet(&list, &[]).get(1).map(String::as_str), Some(expected), "{list}");
    }
}

#[test]
fn the_members_of_a_team_are_not_said_to_have_submitted_nothing() {
    let team = list("zoe.txt").replace("Zoë Müller", "Zoë Müller & Ben Okafor");
    let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("team-submission.txt");
    std::fs::write(&file, team).unwrap();

    let class = "Zoë Müller\nBen Okafor\nDee Roy";
    let summary = |output: &Output| {
        String::from_utf8_lossy(&output.stderr).lines().last().unwrap().to_string()
    };

    let output = grade(class, &[file.to_str().unwrap()]);
    assert_eq!(summary(&output), "students on the class list who were assigned no submission: 2");
    assert!(String::from_utf8_lossy(&output.stdout).contains("--teams"));

    let output = grade(class, &[file.to_str().unwrap(), "--teams"]);
    assert_eq!(summary(&output), "students on the class list who were assigned no submission: 1");
}

#[test]
fn a_table_with_unknown_headers_is_refused_with_their_line() {
    let table = list("title-row.csv");
    assert!(refusal(&table).contains("line 2 was read as the column titles “Nachname”, “Vorname”"));

    for end in ["\n", "\r\n", "\r"] {
        let why = refusal(&table.replace('\n', &end.repeat(2)));
        assert!(why.contains("line 3 "), "{why}");
    }
}

#[test]
fn a_list_that_matches_no_submission_is_refused() {
    let surnames = "Name;Vorname\nRoy;Dee\nMüller;Zoë\n";
    let why = refusal(surnames);
    assert!(why.contains("line 3 has the name “Müller” under “Name”"), "{why}");
    assert_eq!(grade(surnames, &[]).status.code(), Some(2));

    let why = refusal("\nDee Roy\n");
    assert!(why.contains("line 2 has the name “Dee Roy”") && why.contains("this class"), "{why}");
}

#[test]
fn an_unlisted_author_is_shown_the_line_that_may_be_theirs() {
    let mut rows = vec![row_by("Dee Roy"), row_by("Zoë Müller")];
    ClassList::read("Dee Roy\nZoë Anna Müller".as_bytes())
        .unwrap()
        .note_unlisted_students(&mut rows);
    assert!(rows[1].note.contains("line 2 has the name “Zoë Anna Müller”"), "{rows:?}");
    assert!(rows[2].note.contains("may be this student's"), "{rows:?}");
}

#[test]
fn a_total_is_skipped_with_its_line() {
    for (list, line) in [
        ("Name,ID,HW1\nZoë Müller,1,7\nTotal,,7", 3),
        ("Name,Email,HW1\nZoë Müller,z@example.org,7\n\nClass average,,7", 4),
        ("Name,ID,HW1\npoints possible,,10\nZoë Müller,1,7", 2),
        ("ID,Name,HW1\n1,Zoë Müller,7\nSumme,,7", 3),
        ("First name,Last name,HW1\nZoë,Müller,7\nAverage,,7", 3),
        ("Name,HW1\nZoë Müller,7\nTotal,7", 3),
    ] {
        for arguments in [&[][..], &["--gradebook", "best"]] {
            let output = grade(list, arguments);
            let notes = String::from_utf8(output.stderr).unwrap();
            assert_eq!(output.status.code(), Some(0), "{list}\n{notes}");
            assert!(notes.contains(&format!("Line {line} ")), "{list}\n{notes}");
        }
    }
}

#[test]
fn a_student_without_an_id_is_not_lost() {
    let last = "Name,ID\nDee Roy,1\nZoë Müller,";
    assert_eq!(sheet(last, &[])[2], "Zoë Müller,,6");

    for list in [
        "Name,ID\nDee Roy,1\nSukarno,\nZoë Müller,2",
        "Dee Roy\nZoë Müller\nSukarno",
        "identifier,github_username,name\nDee Roy,dr,\nZoë Müller,zm,\nSukarno,,",
    ] {
        let mut rows = vec![row_by("Dee Roy"), row_by("Zoë Müller")];
        ClassList::read(list.as_bytes()).unwrap().note_unlisted_students(&mut rows);
        assert_eq!(rows.get(2).map(|it| &*it.name), Some("Sukarno"), "{list}");
    }
}

#[test]
fn namesakes_with_different_numbers_get_no_mark_by_name() {
    let lines = sheet("Zoë Müller (s1)\nZoë Müller (s2)", &[]);
    assert_eq!(lines[1..], ["Zoë Müller (s1),", "Zoë Müller (s2),"]);
}

#[test]
fn brightspace_columns_are_found_scaled_and_added_before_the_end_of_the_line() {
    let export = list("brightspace.csv");
    for column in ["HW1", "hw1 points grade", "HW1 Points Grade <Numeric MaxPoints:10>"] {
        let lines = sheet(&export, &["--column", column]);
        assert_eq!(lines[1], "#001,#zm,Müller,Zoë,z@example.org,10.00,#");
    }

    let lines = sheet(&export, &[]);
    let end = ">,Four of five Points Grade <Numeric MaxPoints:6>,End-of-Line Indicator";
    assert!(lines[0].ends_with(end), "{lines:?}");
    assert!(lines[1].ends_with("org,,6,#") && lines[2].ends_with("org,,,#"), "{lines:?}");
    assert_eq!(sheet(&lines.join("\n"), &[])[0], lines[0], "the added column is found again");
}

#[test]
fn sakai_columns_are_found_scaled_and_added_with_their_maximum() {
    let export = list("sakai.csv");
    assert_eq!(sheet(&export, &["--column", "HW1"])[1], "zm,\"Müller, Zoë\",123,10.00,,,");
    assert_eq!(sheet(&export, &["--column", "HW10"])[1], "zm,\"Müller, Zoë\",123,,,12.50,");
    assert!(sheet(&export, &[])[0].ends_with(",Four of five [6]"));

    let with_semicolons = export.replace("\",\"", "\";\"");
    assert_eq!(sheet(&with_semicolons, &["--column", "HW1"])[1], "zm;Müller, Zoë;123;10,00;;;");

    let class = ClassList::read(export.as_bytes()).unwrap();
    assert_eq!(class.grade_columns(), ["HW1 [10]", "HW10 [12.5]"]);
}

/// Returns lists of Dee Roy and then Zoë Müller.
fn arbitrary_list() -> impl Strategy<Value = String> {
    let title = select(vec!["", "Week 3\n", "Name:|Distributed systems\n\n"]);
    let layout = select(vec![
        ("", "FIRST LAST (s12)"),
        ("", "LAST, FIRST [12]"),
        ("", "12. FIRST LAST <x@example.org>"),
        ("", "LAST|FIRST|12"),
        ("", "FIRST LAST|12"),
        ("Surname|Forename|No\n", "LAST|FIRST|12"),
        ("Surname|Prénom\n", "LAST|FIRST"),
        ("Nom|Prénom|No\n", "LAST|FIRST|12"),
        ("Student|Person\n", "12|FIRST LAST"),
        ("Full name|Surname\n", "FIRST LAST|LAST"),
        ("Name|Email\n", "FIRST Anna LAST|x@example.org"),
    ]);

    (title, layout, select(vec![",", ";", "\t"]), select(vec!["\n", "\r\n", "\r"])).prop_map(
        |(title, (header, row), separator, end)| {
            let row = |first, last| row.replace("FIRST", first).replace("LAST", last);
            let text = format!("{title}{header}{}\n{}\n", row("Dee", "Roy"), row("Zoë", "Müller"));
            text.replace('|', separator).replace('\n', end)
        },
    )
}

proptest! {
    #![proptest_config(Config { cases: 1_000, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() })]

    #[test]
    fn a_list_gives_the_mark_or_names_a_line(list in arbitrary_list()) {
        let rows = [row_by("Zoë Müller")];
        let class = ClassList::read(list.as_bytes()).map_err(|why| why.to_string());
        match class.and_then(|class| class.mismatch(&rows).map_or(Ok(class), Err)) {
            Err(why) => prop_assert!(why.contains("line "), "{why}"),
            Ok(class) => {
                let report = gradebook(&rows, Some(&class), &GradebookOptions::default());
                let csv = report.unwrap().csv;
                let marked: Vec<&str> = csv.lines().filter(|line| line.ends_with('4')).collect();
                prop_assert!(matches!(marked[..], [line] if line.contains("Zoë")), "{csv}");
            }
        }
    }
}
