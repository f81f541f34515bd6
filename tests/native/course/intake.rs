//! Grading reads the file formats that teachers receive, and accounts for every file. The files in `tests/grading` are
//! mock-ups with invented names.

use std::fs;
use std::io::{Cursor, Write};
use std::path::{Path, PathBuf};
use std::process::Command;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use faultline::labs::ALL;
use faultline_course::lesson::submission::LessonRef;
use faultline_course::lesson::{Offers, Prompt, check, read, warnings};
use faultline_grading::{FILE_MAX, Grading, Row, csv, find};
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::{Config, RngSeed};
use zip::write::SimpleFileOptions;

pub fn fixture_path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/grading").join(name)
}

pub fn fixture_text(name: &str) -> String {
    fs::read_to_string(fixture_path(name)).unwrap()
}

pub fn grade_files(files: &[(&str, &[u8])]) -> Vec<Row> {
    grade_files_with(&[], files)
}

/// Grades a text by a lesson that the teacher has named.
pub fn grade_by(lesson: &str, text: impl AsRef<[u8]>) -> Vec<Row> {
    grade_files_with(&[lesson], &[("work.txt", text.as_ref())])
}

pub fn grade_files_with(lessons: &[&str], files: &[(&str, &[u8])]) -> Vec<Row> {
    let mut grading = Grading::default();
    lessons.iter().for_each(|text| grading.add_lesson(text));
    files.iter().for_each(|(name, bytes)| grading.add_file(name, bytes));
    while grading.advance(ALL) {}
    grading.rows()
}

pub fn grade_fixtures(names: &[&str]) -> Vec<Row> {
    let contents: Vec<Vec<u8>> =
        names.iter().map(|name| fs::read(fixture_path(name)).unwrap()).collect();
    grade_files(&names.iter().copied().zip(contents.iter().map(Vec::as_slice)).collect::<Vec<_>>())
}

/// Returns the name, the id and the digest status of each row.
fn row_summaries(rows: &[Row]) -> Vec<String> {
    rows.iter().map(|row| format!("{}|{}|{}", row.name, row.id, row.digest_status())).collect()
}

pub fn zip_archive(entries: &[(&str, &[u8])]) -> Vec<u8> {
    let mut archive = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in entries {
        let options =
            SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored);
        archive.start_file(*name, options).unwrap();
        archive.write_all(bytes).unwrap();
    }
    archive.finish().unwrap().into_inner()
}

#[test]
fn students_are_identified_in_lms_exports_and_emails() {
    let cases: [(&str, &[&str]); 8] = [
        (
            "moodle.zip",
            &[
                "Zoë Müller|4711|right",
                "李雷|4712|right",
                "Pat O'Brien|4713|right",
                "=1+1|4714|right",
            ],
        ),
        ("canvas.zip", &["Zoë Müller|101|right", "李雷|102|right", "Pat O'Brien|103|right"]),
        (
            "three-mails.mbox",
            &[
                "Pat O'Brien|s@example.org|right",
                "李雷|s@example.org|right",
                "Zoë Müller|s@example.org|right",
            ],
        ),
        (
            "forms-no-hand-in.csv",
            &[
                "Zoë Müller|s0@example.org|right",
                "|s1@example.org|",
                "Pat O'Brien|s2@example.org|right",
            ],
        ),
        ("signature-qp.eml", &["Zoë Müller|student@example.org|right"]),
        ("latin2.eml", &["Łucja Żak|student@example.org|right"]),
        ("named-entities.html", &["Zoë Müller||right"]),
        ("decomposed-name.txt", &["Zoë Müller||right"]),
    ];

    for (file, expected) in cases {
        assert_eq!(row_summaries(&grade_fixtures(&[file])), expected, "{file}");
    }
}

#[test]
fn grading_a_folder_reads_form_exports_and_skips_earlier_results() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("forms-folder");
    fs::create_dir_all(&folder).unwrap();
    for file in ["forms.csv", "late.txt"] {
        fs::copy(fixture_path("forms-folder").join(file), folder.join(file)).unwrap();
    }

    fs::write(folder.join("marks.csv"), csv(&grade_fixtures(&["canvas.zip"]), &[])).unwrap();
    let output =
        Command::new(env!("CARGO_BIN_EXE_faultline")).arg("grade").arg(&folder).output().unwrap();
    let names: Vec<String> = csv::Reader::from_reader(&output.stdout[..])
        .records()
        .map(|row| row.unwrap()[0].to_string())
        .collect();
    assert_eq!(names, ["Zoë Müller", "李雷", "Pat O'Brien", "Łucja Żak"]);
    assert_eq!(output.status.code(), Some(0));
}

#[test]
fn file_without_a_submission_produces_an_error_row() {
    let good = fixture_text("copied/a.txt");
    let archive = zip_archive(&[
        ("Ann Ill_7_assignsubmission_onlinetext/onlinetext.html", b"<p>I was ill.</p>"),
        ("Bo Pdf_8_assignsubmission_file/work.pdf", b"%PDF-1.7"),
        ("__MACOSX/._work", b"x"),
        ("A One_9_assignsubmission_file/work.txt", good.as_bytes()),
    ]);

    let rtf = fs::read(fixture_path("textedit.rtf")).unwrap();
    let rows =
        grade_files(&[("all.zip", &archive), ("cut.zip", &archive[..60]), ("work.rtf", &rtf)]);
    assert_eq!(row_summaries(&rows), ["Ann Ill|7|", "Bo Pdf|8|", "A One|9|right", "||", "||"]);

    for (row, why) in rows.iter().zip(["no submission", "PDF", "", "damaged", "RTF"]) {
        assert!(row.note.contains(why), "{row:?}");
    }
}

#[test]
fn grading_reports_missing_lessons_and_accepts_reworded_lessons() {
    let alone = &grade_fixtures(&["own-title-hand-in.txt"])[0];
    assert!(alone.score.is_none() && alone.note.contains("name it with --lesson"), "{alone:?}");

    for lesson in ["own-title-lesson.txt", "own-title-lesson-reworded.txt"] {
        let row = &grade_by(&fixture_text(lesson), fixture_text("own-title-hand-in.txt"))[0];
        let score = row.score.as_ref().unwrap();
        assert_eq!(
            (score.goals.got, score.seeds.got, row.digest_status()),
            (1, 4, "right"),
            "{lesson}"
        );
    }
}

#[test]
fn submissions_differing_only_in_student_name_are_flagged_as_copies() {
    let rows = grade_fixtures(&["copied/a.txt", "copied/b.txt", "latin2.eml"]);
    assert_eq!(rows.iter().map(|row| row.group).collect::<Vec<_>>(), [Some(1), Some(1), None]);
    assert!(rows[1].note.contains("A One"), "{}", rows[1].note);
    assert!(rows[0].note.contains(&rows[1].name));
}

#[test]
fn many_duplicate_submissions_share_a_group_id_and_truncated_name_list() {
    let one = fixture_text("copied/a.txt");
    let all: String =
        (0..40).map(|number| one.replace("A One", &format!("Student {number}"))).collect();
    let mut grading = Grading::default();
    grading.add("all.txt", &all);

    let mut reports = Vec::new();
    faultline_play::jobs::run(&mut grading, 3, |grading| {
        reports.push(grading.progress());
        std::ops::ControlFlow::Continue(())
    });
    assert_eq!(reports, (1..=40).map(|done| (done, 40)).collect::<Vec<_>>());

    let rows = grading.rows();
    assert!(rows.iter().all(|row| row.equal_to.len() == 20 && row.group == Some(1)));
    assert_eq!(rows, grade_files(&[("all.txt", all.as_bytes())]), "threads change nothing");
}

#[test]
fn documented_example_submission_has_a_valid_digest() {
    let rows = grade_files(&[("grading.md", include_bytes!("../../../docs/grading.md"))]);
    assert_eq!(row_summaries(&rows), ["Ada Lovelace||right"]);
}

#[test]
fn large_inputs_are_read_completely_or_rejected() {
    let one = fixture_text("copied/a.txt");
    let long = one.clone()
        + &"filler text line\n".repeat(500_000)
        + &one.replace("A One", "Second Student");
    assert_eq!(find(&long).len(), 2);
    assert_eq!(find(&format!("<p>{}{one}", "1<2 &".repeat(200_000))).len(), 1);
    assert!(grade_files(&[("huge", &vec![0; FILE_MAX as usize + 1])])[0].note.contains("256 MiB"));
    let nested = (0..6).fold(one.into_bytes(), |inner, _| zip_archive(&[("inner.zip", &inner)]));
    assert!(grade_files(&[("outer.zip", &nested)])[0].note.contains("more than 4 archives"));

    let head = "lesson T\nlab raft seed=1 load=0\nstep A\nwhen agreed: say Hi.\n";
    let ask = "ask Q?\nif agreed: Yes\nif not agreed: No\n+1s answer ok\n";
    for (rest, limit) in
        [(ask.repeat(20_000), "at most 200"), (format!("say {}", "x".repeat(5 << 20)), "4 MiB")]
    {
        let errors = check(&format!("{head}{rest}"), ALL);
        assert!(errors[0].message.contains(limit), "{errors:?}");
    }
}

#[test]
fn check_warns_about_misleading_lesson_text() {
    assert!(
        warnings(&fixture_text("own-title-lesson.txt"))[0]
            .message
            .contains("also called `two-bosses`")
    );

    assert_eq!(
        warnings(&fixture_text("hash-in-text.txt")).iter().map(|it| it.line).collect::<Vec<_>>(),
        [4]
    );
    assert_eq!(warnings(&fixture_text("link-in-text.txt")), []);
    assert_eq!(warnings(&fixture_text("link-in-text.txt").replace("first.", "and #2.")).len(), 1);

    for name in ["allow-word.txt", "pick-rule-word.txt"] {
        assert_eq!(check(&fixture_text(name), ALL), [], "{name}");
    }
}

#[test]
fn lesson_texts_keep_the_punctuation_and_joiners_of_their_language() {
    let text = fixture_text("other-scripts.txt");
    let lesson = read(&text, ALL).unwrap();
    assert_eq!(lesson.cards[0].texts, ["选举，然后（等待）。", "می\u{200c}خواهم"]);
    let plain = text.replace('，', ",").replace('\u{200c}', "");
    assert_eq!(LessonRef::new(None, &text), LessonRef::new(None, &plain));

    let text = "lesson 谁？\nlab raft seed=１\nstep A\nwhen agreed： ask ｛leader｝，对吗？\nif agreed：对，是的！\nwrong 不\nanswer 对\n\
        try 试试！\nallow crash\ngoal not agreed: 好！\noffer 崩溃（一个）：crash ｎ１\nlook n1，n2：看，这里\n";
    let lesson = read(text, ALL).unwrap();
    let (Prompt::Ask(question), Prompt::Try(task)) =
        (&lesson.cards[0].prompt, &lesson.cards[1].prompt)
    else {
        panic!("{lesson:?}")
    };
    let Offers::Choices(choices) = &question.offers else { panic!("{question:?}") };
    assert_eq!(
        [
            &lesson.title,
            &question.text,
            &choices[0].text,
            &task.buttons[0].label,
            &task.buttons[0].action,
            &task.hints[0].text
        ],
        ["谁？", "{leader}，对吗？", "对，是的！", "崩溃（一个）", "crash n1", "看，这里"]
    );
}

#[test]
fn a_failed_check_does_not_end_by_counting_valid_files() {
    let mut command = Command::new(env!("CARGO_BIN_EXE_faultline"));
    let output = command.arg("check").arg(fixture_path("copied/a.txt")).output().unwrap();
    assert!(String::from_utf8_lossy(&output.stdout).ends_with("is invalid\n"), "{output:?}");
}

/// A conversion of a file, from its name and content to a new name and content.
type FileConversion = fn(String, Vec<u8>) -> (String, Vec<u8>);

fn escape_xml(text: &[u8]) -> String {
    String::from_utf8_lossy(text).replace('&', "&amp;").replace('<', "&lt;")
}

/// The file formats in which a submission can be saved.
const SUBMISSION_FILE_FORMATS: [FileConversion; 7] = [
    |name, text| (name, text),
    |name, text| {
        (
            name,
            format!("\u{feff}{}", String::from_utf8(text).unwrap())
                .replace('\n', "\r\n")
                .encode_utf16()
                .flat_map(u16::to_le_bytes)
                .collect(),
        )
    },
    |_, text| {
        (
            "work.html".into(),
            format!("<div>{}</div>", escape_xml(&text).replace(' ', "</div><div>")).into(),
        )
    },
    |_, text| {
        (
            "form.csv".into(),
            format!("Time;Work\n1,5;\"{}\"\n", String::from_utf8_lossy(&text).replace('"', "\"\""))
                .into(),
        )
    },
    |_, text| {
        let runs = escape_xml(&text)
            .replace('\n', "</w:t></w:r></w:p><w:p><w:r><w:t>")
            .replace("name", "na</w:t><w:delText>x</w:delText><w:t>me");
        let body = format!("<w:document><w:p><w:r><w:t>{runs}</w:t></w:r></w:p></w:document>");
        ("work.docx".into(), zip_archive(&[("word/document.xml", body.as_bytes())]))
    },
    |_, text| {
        let body = format!("<text:p>{}</text:p>", escape_xml(&text).replace(' ', "<text:s/>"));
        ("work.odt".into(), zip_archive(&[("mimetype", b"odt"), ("content.xml", body.as_bytes())]))
    },
    |_, text| {
        let head = "From a Fri Dec 25 22:54:21 2026\nContent-Type: text/plain; charset=utf-8\nContent-Transfer-Encoding: base64";
        ("inbox".into(), format!("{head}\n\n{}\n", STANDARD.encode(text)).into())
    },
];

/// The containers that can hold any file.
const CONTAINER_FORMATS: [FileConversion; 2] = [
    |name, bytes| ("all.zip".into(), zip_archive(&[(&format!("week 3/{name}"), &bytes)])),
    |name, bytes| {
        let part = format!(
            "Content-Type: application/octet-stream; name=\"{name}\"\nContent-Transfer-Encoding: base64"
        );
        let head = "From: a@example.org\nContent-Type: multipart/mixed; boundary=b\n\n--b\n\nSee the file.\n-- \nA";
        (
            "work.eml".into(),
            format!("{head}\n--b\n{part}\n\n{}\n--b--\n", STANDARD.encode(bytes)).into(),
        )
    },
];

fn arbitrary_submission_file() -> impl Strategy<Value = (String, (String, Vec<u8>))> {
    let name = "[A-Zaëłß李]{1,8}( [O&<'’\"ż]{1,2}[a-z]{1,5})?";
    (
        name,
        select(&SUBMISSION_FILE_FORMATS[..]),
        prop::collection::vec(select(&CONTAINER_FORMATS[..]), 0..3),
    )
        .prop_map(|(name, format, containers)| {
            let file = format(
                "work.txt".into(),
                fixture_text("copied/a.txt").replace("A One", &name).into(),
            );
            (name, containers.into_iter().fold(file, |(name, bytes), wrap| wrap(name, bytes)))
        })
}

proptest! {
    #![proptest_config(Config { cases: 96, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() })]

    #[test]
    fn a_submission_gets_the_same_marks_in_any_file_format((name, (file, bytes)) in arbitrary_submission_file()) {
        let mut rows = grade_files(&[(&file, &bytes)]);
        // Ignore rows without a score: an email gets such a row if its only attachment is a mailbox file.
        rows.retain(|row| row.score.is_some());
        let found: Vec<_> = rows.iter().map(|row| (row.name.as_str(), row.digest_status(), row.points.map(|it| it.got))).collect();
        prop_assert_eq!(found, [(name.as_str(), "right", Some(5))]);
    }

    #[test]
    fn corrupt_file_still_produces_a_result_row((_, (file, mut bytes)) in arbitrary_submission_file(), edits in prop::collection::vec(any::<(Index, u8)>(), 1..12)) {
        for (at, byte) in edits {
            *at.get_mut(&mut bytes) = byte;
        }
        let mut grading = Grading::default();
        grading.add_file(&file, &bytes);
        prop_assert!(grading.progress().1 > 0);
    }
}
