//! Class lists, and the tables that a gradebook imports.

use std::process::Command;
use std::rc::Rc;

use faultline::labs::ALL;
use faultline_course::lesson::submission::{
    CardWork, Fraction, LessonKey, LessonRef, Replay, Work, write,
};
use faultline_course::lesson::{Prompt, read};
use faultline_grading::{AttemptPolicy, ClassList, GradebookOptions, Row, gradebook, questions};

use crate::course::intake::{fixture_path, fixture_text, grade_by, grade_fixtures};

fn graded_row(name: &str, id: &str, task: &str, got: u64) -> Row {
    let name = name.into();
    let id = id.into();
    let task = task.into();
    Row {
        name,
        id,
        task,
        points: Some(Fraction { got, of: 5 }),
        score: Some(Default::default()),
        ..Row::default()
    }
}

fn gradebook_lines(rows: &[Row], class: Option<&str>, attempts: AttemptPolicy) -> Vec<String> {
    let class = class.map(|text| ClassList::read(text.as_bytes()).unwrap());
    let options = GradebookOptions { attempts, ..GradebookOptions::default() };
    let csv = gradebook(rows, class.as_ref(), &options).unwrap().csv;
    csv.trim_start_matches('\u{feff}').lines().map(String::from).collect()
}

#[test]
fn gradebook_lists_the_best_or_last_attempt_per_student() {
    let rows = [
        graded_row("Zoë Müller", "7", "A", 4),
        graded_row("=Bo", "", "B", 1),
        graded_row("müller, zoë", "", "A", 2),
        graded_row("Zoe Muller", "7", "B", 5),
    ];

    let expected = |a| {
        [
            "name,id,attempts,A (out of 5),B (out of 5),note".into(),
            "'=Bo,,1,,1,".into(),
            format!("Zoë Müller,7,3,{a},5,"),
        ]
    };

    assert_eq!(gradebook_lines(&rows, None, AttemptPolicy::Best), expected(4));
    let last = gradebook_lines(&rows, None, AttemptPolicy::Last);
    assert!(last[2].strip_prefix(&expected(2)[2]).is_some_and(|note| !note.is_empty()), "{last:?}");
}

#[test]
fn moodle_grades_are_scaled_to_the_maximum_grade_column() {
    let sheet = "Identifier,Full name,Status,Grade,Maximum Grade\nParticipant 4711,Zoë Müller,Submitted,,20.00\nParticipant 9,Ann Away,No submission,,20.00\n";
    let filled = gradebook_lines(
        &[graded_row("Typed Otherwise", "4711", "A", 4)],
        Some(sheet),
        AttemptPolicy::Best,
    );

    assert_eq!(
        filled[1..],
        [
            "Participant 4711,Zoë Müller,Submitted,16.00,20.00",
            "Participant 9,Ann Away,No submission,,20.00"
        ]
    );
}

#[test]
fn canvas_gradebook_has_one_score_column_per_task() {
    let sheet = "Student,ID,Section,A (55)\n    Points Possible,,,10.00\n\"Müller, Zoë\",101,S1,\n\"Away, Ann\",102,S1,3\n";
    let filled = gradebook_lines(
        &[graded_row("Z", "101", "A", 4), graded_row("Zoë Müller", "", "B", 3)],
        Some(sheet),
        AttemptPolicy::Best,
    );

    assert_eq!(
        filled,
        [
            "Student,ID,Section,A (55),B",
            "    Points Possible,,,10.00,5",
            "\"Müller, Zoë\",101,S1,8.00,3",
            "\"Away, Ann\",102,S1,3,"
        ]
    );
}

#[test]
fn missing_and_unlisted_students_are_reported_for_every_roster_format() {
    for list in [
        "Müller, Zoë\nAnn Away\n\n李雷\n",
        "Week 3\n\nFirst name;Last name;Email\nZoe\u{308};Müller;z@example.org\nAnn;Away;a@example.org\n;李雷;l@example.org\n",
        "ID\tStudent\tSection\n101\tMuller, Zoe\tA\n5\tAnn Away\tA\n102.0\tLi Lei\tA\n```\n",
    ] {
        let mut rows = grade_fixtures(&["canvas.zip"]);
        rows.iter_mut().for_each(|row| row.note.clear());
        ClassList::read(list.as_bytes()).unwrap().note_unlisted_students(&mut rows);
        let noted: Vec<_> = rows
            .iter()
            .filter(|row| !row.note.is_empty())
            .map(|row| (row.name.as_str(), row.note.as_str()))
            .collect();

        assert_eq!(
            noted,
            [("Pat O'Brien", "not on the class list"), ("Ann Away", "nothing was submitted")],
            "{list}"
        );
    }

    let error = ClassList::read(b"a,b,c\n1,2,3\n").unwrap_err();
    assert!(error.to_string().contains("no column has names"));
}

#[test]
fn a_list_of_names_is_read_whatever_they_contain() {
    let rows = [graded_row("Ben Okafor", "", "A", 4)];
    for other in
        ["Wei Zhang 2", "Wei Zhang (s1234)", "King, Martin, Jr.", "wei@home", "Zhang, Wei 2"]
    {
        for (ben, end) in [("Ben Okafor", "\r"), ("Okafor, Ben", "\r\n")] {
            let list = format!("{other}{end}{ben}{end}{end}{end}");
            let lines = gradebook_lines(&rows, Some(&list), AttemptPolicy::Best);

            let [_, first, second] = &lines[..] else { panic!("{lines:?}") };
            assert!(
                first.contains(other) && second.contains(ben) && second.contains(",4"),
                "{lines:?}"
            );
        }
    }

    assert!(ClassList::read(b"Person,Number\nAda,1\nBen,2\n").is_err());
}

#[test]
fn submission_with_an_ambiguous_name_is_credited_to_neither_student() {
    let sheet = "Name,ID\nAl Li,1\nAl Li,2\n";
    let rows = [graded_row("Al Li", "", "A", 5), graded_row("Al Li", "2", "A", 3)];
    assert_eq!(
        gradebook_lines(&rows, Some(sheet), AttemptPolicy::Best)[1..],
        ["Al Li,1,", "Al Li,2,3"]
    );
}

#[test]
fn a_revealed_solution_earns_no_points() {
    let points = |file| grade_fixtures(&[file])[0].points;
    assert_eq!(points("copied/a.txt"), Some(Fraction { got: 5, of: 5 }));
    assert!(fixture_text("decomposed-name.txt").contains("shown how"));
    assert_eq!(points("decomposed-name.txt"), Some(Fraction { got: 0, of: 5 }));
}

/// Returns a submission that picks this choice for every question.
pub fn quiz_submission(lesson: &str, name: &str, choice: usize) -> String {
    let key = Rc::new(LessonKey::new(LessonRef::new(None, lesson), read(lesson, ALL).unwrap()));
    let asks = key
        .lesson
        .cards
        .iter()
        .enumerate()
        .filter(|(_, card)| matches!(card.prompt, Prompt::Ask(_)));
    let work: Work = asks.map(|(index, _)| (index, CardWork::Answered(choice))).collect();
    write(name, &key, &work, &Replay::new(key.clone(), work.clone()).finish().unwrap())
}

const QUIZ_LESSON: &str = "lesson Quiz\nlab raft seed=1 load=0\nstep A\nwhen agreed: ask Does somebody lead?\nif agreed: Yes\nif not agreed: No\n+1s answer So.\n";

#[test]
fn question_statistics_report_error_counts_and_the_most_common_wrong_answer() {
    let all = [("Al", 0), ("Bo", 1), ("Cy", 1), ("Bo", 1)]
        .map(|(name, choice)| quiz_submission(QUIZ_LESSON, name, choice))
        .concat();
    let found = questions(&grade_by(QUIZ_LESSON, all));
    let found: Vec<_> = found
        .iter()
        .map(|it| {
            (it.question.as_str(), it.wrong, it.answered, it.most_common_wrong_answer.as_str())
        })
        .collect();

    assert_eq!(found, [("Does somebody lead?", 2, 3, "No")]);
}

#[test]
fn a_wrong_answer_stays_wrong_if_the_choices_are_swapped() {
    let swapped = QUIZ_LESSON
        .replace("if agreed: Yes\nif not agreed: No", "if not agreed: No\nif agreed: Yes");
    let row = &grade_by(&swapped, quiz_submission(QUIZ_LESSON, "Bo", 1))[0];

    assert_eq!(
        (row.score.as_ref().unwrap().answers.got, row.points, row.digest_status()),
        (0, Some(Fraction { got: 0, of: 1 }), "right")
    );
}

#[test]
fn grade_command_fills_the_roster_and_fails_on_missing_students() {
    let list = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("class-list.txt");
    std::fs::write(&list, "A One\nAnn Away\n").unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_faultline"));
    let output = command
        .arg("grade")
        .arg(fixture_path("copied/a.txt"))
        .arg("--class")
        .arg(list)
        .args(["--gradebook", "best"])
        .output()
        .unwrap();

    assert!(
        String::from_utf8_lossy(&output.stdout).ends_with("\r\nA One,5\r\nAnn Away,\r\n"),
        "{output:?}"
    );
    assert!(String::from_utf8_lossy(&output.stderr).contains("Ann Away: nothing was submitted"));
    assert_eq!(output.status.code(), Some(1));
}

#[test]
fn a_round_has_a_title_in_the_gradebook_and_can_be_named_by_it() {
    let rows =
        [graded_row("Ada", "", "practice raft number=name", 4), graded_row("Ada", "", "A", 1)];
    for name in ["Be the node", "be the node: Raft", "practice raft", "practice raft number=name"] {
        let options = GradebookOptions { tasks: vec![name.into()], ..Default::default() };
        let csv = gradebook(&rows, None, &options).unwrap().csv;
        assert!(csv.contains("attempts,Be the node: raft (out of 5),note"), "{name}: {csv}");
    }
}

#[test]
fn the_table_of_questions_has_no_markup() {
    use faultline_course::lesson::submission::FirstAnswer;

    let question = "{leader} crashes *after* it has saved. What does `n2` do?".into();
    let answer = FirstAnswer { question, choice: "It *waits*".into(), is_right: false };
    let row = Row { answers_given: vec![answer], ..graded_row("Ada", "", "A", 0) };
    let shown = questions(&[row]).remove(0);
    assert_eq!(shown.question, "The leader crashes after it has saved. What does n2 do?");
    assert_eq!(shown.most_common_wrong_answer, "It waits");
}

#[test]
fn the_table_of_marks_ends_with_the_time_of_each_submission() {
    let rows = [graded_row("Ada", "", "A", 4), graded_row("Bo", "", "A", 1)];
    let csv = faultline_grading::csv(&rows, &[Some(86_400), None]);
    let times: Vec<_> = csv.lines().map(|line| line.rsplit(',').next().unwrap()).collect();
    assert_eq!(times, ["time", "1970-01-02T00:00:00Z", ""]);
}
