//! Submissions are graded by replay, even after other programs have altered their text.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::rc::Rc;

use faultline::labs::ALL;
use faultline_course::lesson::submission::{
    CardWork, LessonKey, LessonRef, Replay, Score, TaskWork, TimedAction, Work, for_name,
    saved_work, write,
};
use faultline_course::lesson::{
    Lesson, LessonPlayer, Prompt, SolutionStep, Task, check, read, text_of,
};
use faultline_grading::{Grading, Row, find};
use faultline_play::script::{Trigger, read_line};
use faultline_sim::Span;

use super::intake::grade_by;

/// A challenge that is not built in.
const CUSTOM_CHALLENGE: &str = "challenge Two left\nminutes 2\nlab raft seed=3 load=0\nwhen agreed: try Leave the servers without a leader.\n\
    allow crash, partition\ngoal not agreed for 1s: Nobody leads.\n\
    solution partition n1 n2 | n3 n4 | n5\nattempt crash follower\n";

/// A lesson or challenge as opened by a learner.
struct OpenedLesson {
    lesson_ref: LessonRef,
    lesson: Lesson,
}

impl OpenedLesson {
    fn built_in(id: &str) -> OpenedLesson {
        let text = text_of(id).expect("there is such a lesson");
        OpenedLesson {
            lesson_ref: LessonRef::new(Some(id), text),
            lesson: read(text, ALL).unwrap(),
        }
    }

    fn custom_challenge() -> OpenedLesson {
        OpenedLesson {
            lesson_ref: LessonRef::new(None, CUSTOM_CHALLENGE),
            lesson: read(CUSTOM_CHALLENGE, ALL).unwrap(),
        }
    }

    /// Returns the same lesson with the seed derived from a name.
    fn with_seed_from_name(self, name: &str) -> OpenedLesson {
        let (seed, lesson) = for_name(&self.lesson, name).unwrap();
        OpenedLesson { lesson_ref: LessonRef { seed: Some(seed), ..self.lesson_ref }, lesson }
    }

    /// Returns a learner's work on the lesson. For each task, the learner performs the actions that `steps` returns,
    /// and waits an extra `delay_ms` before each action. For each question, the learner picks `choice`.
    fn build_work(
        &self,
        steps: fn(&Task) -> &Vec<SolutionStep>,
        delay_ms: u64,
        choice: usize,
    ) -> Work {
        let mut work = Work::new();
        for (index, card) in self.lesson.cards.iter().enumerate() {
            let done = match &card.prompt {
                Prompt::Read => continue,
                Prompt::Ask(_) => CardWork::Answered(choice),
                Prompt::Try(task) => {
                    CardWork::Tried(self.task_work(card.step, task, steps(task), delay_ms))
                }
            };
            work.insert(index, done);
        }
        work
    }

    fn task_work(
        &self,
        step: usize,
        task: &Task,
        steps: &[SolutionStep],
        delay_ms: u64,
    ) -> TaskWork {
        let (_, session) = LessonPlayer::begin(self.lesson.clone(), step).unwrap();
        let mut time = session.clock();
        let acts = steps.iter().map(|deed| {
            time = time + deed.after + Span::from_ms(delay_ms);
            let line = read_line(&format!("0s {}", deed.words), session.lab()).unwrap();
            let line = faultline_play::script::Line { trigger: Trigger::At(time), ..line };
            TimedAction { line, joined: false }
        });

        let acts = acts.collect();
        let until = time + task.time.unwrap_or(Span::from_secs(10));
        TaskWork { acts, until, ..TaskWork::default() }
    }

    fn write_submission(&self, name: &str, work: &Work) -> String {
        let key = Rc::new(LessonKey::new(self.lesson_ref.clone(), self.lesson.clone()));
        let score = Replay::new(key.clone(), work.clone()).finish().unwrap();
        write(name, &key, work, &score)
    }

    fn solved_submission(&self, name: &str, delay_ms: u64) -> String {
        self.write_submission(name, &self.build_work(|task| &task.solution, delay_ms, 0))
    }

    fn failed_submission(&self, name: &str, delay_ms: u64) -> String {
        self.write_submission(name, &self.build_work(|task| &task.attempt, delay_ms, 0))
    }
}

fn grade_texts(texts: &[&str]) -> Vec<Row> {
    let mut grading = Grading::default();
    texts.iter().for_each(|text| grading.add("file.txt", text));
    while grading.advance(ALL) {}
    grading.rows()
}

/// Returns the earned count and the maximum count for each of answers, goals and seeds.
fn score_counts(score: &Option<Score>) -> Option<[u64; 6]> {
    let Score { answers, goals, seeds, .. } = score.as_ref()?;
    Some([answers.got, answers.of, goals.got, goals.of, seeds.got, seeds.of])
}

// ---- alterations of the text ----

/// Quotes and rewraps a text, as an email program does.
fn quote_as_email(text: &str) -> String {
    let mut quoted = String::from("On Monday, somebody [mail] wrote:\n");
    for line in text.lines() {
        let mut room = 0;
        quoted.push_str("> > ");
        for word in line.split(' ') {
            if room + word.len() > 24 {
                quoted.push_str("\n> > ");
                room = 0;
            }
            room += word.len() + 1;
            quoted.push_str(word);
            quoted.push(' ');
        }
        quoted.push('\n');
    }

    quoted + "\nBest regards\n"
}

/// Autocorrects a text, as a word processor does.
fn autocorrect(text: &str) -> String {
    let text =
        text.replace("[name:", "[Name\u{a0}:").replace("[lesson", "[Lesson").replace("-", "–");
    text.replace(": ", ":\u{a0}").replace("[until", "•\t[Until").replace('\n', "\r\n")
}

/// Converts a text to HTML, as a learning platform does.
fn to_html(text: &str) -> String {
    let text =
        text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace(' ', "&nbsp;");
    format!("<p>{}</p>", text.replace('\n', "<br />"))
}

/// Encodes a text as a multipart email.
fn to_multipart_email(text: &str) -> String {
    let encoded: String = text
        .bytes()
        .map(|byte| match byte {
            b'\n' => "\n".to_string(),
            b' '..=b'~' if byte != b'=' => char::from(byte).to_string(),
            _ => format!("={byte:02X}"),
        })
        .collect::<Vec<_>>()
        .chunks(60)
        .map(|part| part.concat())
        .collect::<Vec<_>>()
        .join("=\n");

    let head =
        "Subject: [EXT] my work\nContent-Type: multipart/alternative; boundary=\"b\"\n\n--b\n";
    let part = "Content-Transfer-Encoding: quoted-printable\n\n";
    format!("{head}{part}{encoded}\n--b\n{part}{}\n--b--\n", encoded.replace("\n[", "<br>\n["))
}

#[test]
fn a_submission_survives_email_programs_and_word_processors() {
    let opened = OpenedLesson::built_in("nobody-leads");
    let text = opened.solved_submission("Zoë O’Brien <zoe>", 40);
    let [Ok(plain)] = &find(&text)[..] else { panic!("{text}") };

    assert_eq!(plain.name, "Zoë O’Brien <zoe>");
    let one_line = text.replace('\n', " ");
    let twice = format!("{text}\n{}", quote_as_email(&text));
    for changed in [
        quote_as_email(&text),
        to_html(&text),
        to_multipart_email(&text),
        one_line,
        twice,
        text.replace('[', "\\["),
    ] {
        assert_ne!(changed, text);
        assert_eq!(find(&changed), [Ok(plain.clone())], "{changed}");
    }

    let rows = grade_texts(&[&autocorrect(&text)]);
    assert!(rows[0].is_as_claimed && rows.len() == 1, "{rows:?}\n{}", autocorrect(&text));
    assert_eq!(rows[0].note, "");
}

#[test]
fn ungradable_submission_is_reported_with_a_reason() {
    let text = OpenedLesson::built_in("nobody-leads").solved_submission("Ada", 40);
    let cut = text.split_once("[digest").unwrap().0;
    for (text, name, why) in [
        (cut.to_string(), "Ada", "its end is missing"),
        (text.replace("partition", "petition"), "Ada", "petition"),
        (text.replace("partition n1 n2 | n3 n4 | n5", "crash n1"), "Ada", "does not allow that"),
        (text.replace("[name: Ada]", ""), "", "no name"),
        (text.replace("[task 1", "[task 7"), "Ada", "no task 7"),
        (text.replace("nobody-leads", "somebody-leads"), "Ada", "name it with --lesson"),
        ("Dear teacher, I was ill.".into(), "", "no submission"),
        ("PK\u{3}\u{4}…".into(), "", "Word"),
        (" ".into(), "", "empty"),
    ] {
        let rows = grade_texts(&[&text]);
        assert_eq!(rows.len(), 1, "{text}");
        assert_eq!((rows[0].name.as_str(), rows[0].is_as_claimed), (name, false), "{text}");
        assert!(rows[0].note.contains(why), "{why}: {}", rows[0].note);
    }
}

#[test]
fn saved_unfinished_work_can_be_resumed() {
    let OpenedLesson { lesson_ref: about, lesson } =
        OpenedLesson::built_in("leader-in-the-minority");
    let mut work = OpenedLesson { lesson_ref: about.clone(), lesson: lesson.clone() }.build_work(
        |task| &task.solution,
        3,
        1,
    );

    work.remove(&(lesson.cards.len() - 1));
    let text = saved_work("", &about, &lesson, &work);
    let Ok(found) = find(&text).pop().expect("there is one") else { panic!("{text}") };
    assert_eq!((found.about.clone(), found.work(&lesson)), (about, Ok(work)));
}

#[test]
fn a_task_can_derive_its_seed_from_the_student_name() {
    let ada = OpenedLesson::custom_challenge().with_seed_from_name("Ada Lovelace");
    let bob = OpenedLesson::custom_challenge().with_seed_from_name("Bob");
    assert_ne!(ada.lesson_ref.seed, bob.lesson_ref.seed);
    assert_eq!(
        OpenedLesson::custom_challenge().with_seed_from_name(" ada  LOVELACE").lesson_ref.seed,
        ada.lesson_ref.seed
    );
    let text = ada.solved_submission("Ada Lovelace", 9);
    let rows = grade_by(CUSTOM_CHALLENGE, text.clone() + &text.replace("Ada Lovelace", "Bob"));
    assert!(rows[0].is_as_claimed, "{rows:?}");
    assert!(rows[1].note.contains("the seed does not match the name"), "{rows:?}");
    assert_eq!(rows[1].equal_to, ["Ada Lovelace"]);

    let switched = CUSTOM_CHALLENGE.replace("minutes 2\n", "minutes 2\nseed from name\n");
    assert_eq!(check(&switched, ALL), []);
    let text = OpenedLesson::custom_challenge().solved_submission("Ada", 9);
    let rows = grade_by(&switched, &text);
    assert!(rows[0].note.contains("does not come from the name"), "{rows:?}");
    let (_, session) = LessonPlayer::begin(OpenedLesson::custom_challenge().lesson, 0).unwrap();
    let leader = session.find("leader").expect("a leader exists");
    for (from, to, why) in [
        ("when agreed:", format!("when leader {leader}:"), "with seed"),
        ("Leave the servers", format!("{leader} leads. Leave the servers"), "write {leader}"),
        ("seed from name", "seed from nowhere".into(), "expected `seed from name`"),
    ] {
        let errors = check(&switched.replace(from, &to), ALL);
        assert!(errors.iter().any(|error| error.message.contains(why)), "{to}: {errors:?}");
    }
}

// ---- grading the submissions of a whole class ----

/// The expected row for one learner.
#[derive(Debug, PartialEq)]
struct ExpectedRow {
    name: String,
    counts: Option<[u64; 6]>,
    is_as_claimed: bool,
    equal_to: Vec<String>,
}

/// Writes a hundred submissions into a folder, and returns their expected rows.
fn write_class_submissions(folder: &Path) -> Vec<ExpectedRow> {
    let lessons = [
        OpenedLesson::built_in("nobody-leads"),
        OpenedLesson::built_in("two-bosses"),
        OpenedLesson::custom_challenge(),
        OpenedLesson::built_in("leader-in-the-minority"),
    ];

    let full = [[0, 0, 1, 1, 4, 4], [0, 0, 1, 1, 4, 4], [0, 0, 1, 1, 1, 1], [0, 4, 4, 4, 3, 3]];
    let mut expected: Vec<ExpectedRow> = Vec::new();
    let mut texts: Vec<String> = Vec::new();
    for index in 0..100_usize {
        let kind = index % 4;
        let delay_ms = index as u64 + 1;
        let opened = &lessons[kind];
        let full = full[kind];

        let attempted = [0, full[1], 0, full[3], 0, full[5]];
        let name = format!("Learner {index:02}");
        let (text, counts, is_as_claimed) = match index {
            // Solved. Some texts were altered in transit.
            0..60 => {
                let text = opened.solved_submission(&name, delay_ms);
                let text = match index {
                    50..53 => quote_as_email(&text),
                    53..55 => to_html(&text),
                    55..57 => to_multipart_email(&text),
                    57..60 => autocorrect(&text),
                    _ => text,
                };
                (text, Some(full), true)
            }
            // Attempted, without reaching the goals of the last task.
            60..75 => {
                let text = opened.failed_submission(&name, delay_ms);
                (text, Some(attempted), true)
            }
            // Nothing done yet.
            75..80 => {
                let none = [0, full[1], 0, full[3], 0, full[5]];
                (opened.write_submission(&name, &Work::new()), Some(none), true)
            }
            // Copied from an earlier submission for the same task, with only the name changed.
            80..90 => {
                let other = &texts[index - 80];
                let of = format!("Learner {:02}", index - 80);
                let by = expected[index - 80].counts;
                expected[index - 80].equal_to.push(name.clone());
                (other.replace(&of, &name), by, false)
            }
            // Edited to claim more goals.
            90..95 => {
                let goals = attempted[2];
                let all = full[2];
                let text = opened.failed_submission(&name, delay_ms);
                let better =
                    text.replace(&format!("[goals: {goals} of"), &format!("[goals: {all} of"));
                (better, Some(attempted), false)
            }
            // Truncated halfway.
            _ => {
                let text = opened.solved_submission(&name, delay_ms);
                (text[..text.len() / 2].to_string(), None, false)
            }
        };

        let equal_to = if (80..90).contains(&index) {
            vec![format!("Learner {:02}", index - 80)]
        } else {
            Vec::new()
        };
        expected.push(ExpectedRow { name, counts, is_as_claimed, equal_to });
        texts.push(text);
    }

    // Most submissions have their own file. The last ten share one file, separated by greetings.
    for (index, text) in texts[..90].iter().enumerate() {
        fs::write(folder.join(format!("{index:02}.txt")), text).unwrap();
    }
    fs::write(folder.join("others.txt"), texts[90..].join("\n\nDear teacher, here is mine:\n"))
        .unwrap();
    expected
}

fn create_empty_folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    // The folder may remain from an earlier run.
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).unwrap();
    folder
}

fn run_grade_command(args: &[&str]) -> Output {
    let program = env!("CARGO_BIN_EXE_faultline");
    Command::new(program).arg("grade").args(args).output().expect("the program starts")
}

#[test]
fn a_hundred_submissions_are_graded_in_one_command() {
    let folder = create_empty_folder("class");
    let expected = write_class_submissions(&folder);

    // The output file may be in the submissions folder.
    fs::write(folder.join("marks.csv"), "").unwrap();
    fs::write(folder.join(".hidden"), "nothing").unwrap();
    let own = folder.with_extension("txt");
    fs::write(&own, CUSTOM_CHALLENGE).unwrap();

    let output = run_grade_command(&[folder.to_str().unwrap(), "--lesson", own.to_str().unwrap()]);
    assert_eq!(output.status.code(), Some(1), "some were changed");
    let mut table = csv::Reader::from_reader(&output.stdout[..]);
    let columns = table.headers().unwrap().clone();
    let rows = table.records().map(|row| {
        let row = row.unwrap();
        let cell = |name: &str| {
            let index = columns.iter().position(|column| column == name);
            row[index.unwrap_or_else(|| panic!("there is no column {name}: {columns:?}"))]
                .to_string()
        };

        let counts =
            ["right answers", "questions", "goals reached", "goals", "seeds passed", "seeds"];
        let counts: Vec<u64> = counts.iter().filter_map(|name| cell(name).parse().ok()).collect();
        let equal = cell("equal acts");
        ExpectedRow {
            name: cell("name"),
            counts: counts.try_into().ok(),
            is_as_claimed: cell("digest") == "right",
            equal_to: equal
                .split(", ")
                .filter(|name| !name.is_empty())
                .map(str::to_string)
                .collect(),
        }
    });

    let mut rows: Vec<ExpectedRow> = rows.collect();
    rows.sort_by(|one, other| one.name.cmp(&other.name));
    for (row, expected) in rows.iter().zip(&expected) {
        assert_eq!(row, expected);
    }
    assert_eq!(rows.len(), 100);
}

#[test]
fn csv_output_escapes_formulas_and_json_has_one_line_per_submission() {
    let folder = create_empty_folder("names");
    let opened = OpenedLesson::built_in("nobody-leads");
    let names = ["=HYPERLINK(\"x\",\"y\")", "Bob;=1+1", "@SUM(A1)", "Zoë, the \"first\""];
    for (index, name) in names.iter().enumerate() {
        fs::write(folder.join(index.to_string()), opened.solved_submission(name, index as u64 + 1))
            .unwrap();
    }
    let output = run_grade_command(&[folder.to_str().unwrap()]);
    assert_eq!(output.status.code(), Some(0), "{}", String::from_utf8_lossy(&output.stderr));
    let mut table = csv::Reader::from_reader(&output.stdout[..]);
    let found: Vec<String> = table.records().map(|row| row.unwrap()[0].to_string()).collect();
    assert_eq!(found, ["'=HYPERLINK(\"x\",\"y\")", "Bob;'=1+1", "'@SUM(A1)", "Zoë, the \"first\""]);

    let output = run_grade_command(&[folder.to_str().unwrap(), "--json"]);
    let lines = String::from_utf8(output.stdout).unwrap();
    let lines: Vec<serde_json::Value> =
        lines.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert_eq!(
        (lines.len(), &lines[0]["name"], &lines[0]["goals"]["got"]),
        (5, &names[0].into(), &1.into())
    );
    assert_eq!(
        (&lines[4]["end"]["hand_ins"], &lines[4]["end"]["as_claimed"]),
        (&4.into(), &4.into())
    );
    assert_eq!(run_grade_command(&["no-such-folder"]).status.code(), Some(2));
}

#[test]
fn copy_with_one_changed_action_is_flagged_as_a_near_duplicate() {
    let opened = OpenedLesson::built_in("leader-in-the-minority");
    let text = opened.solved_submission("Ada", 11);
    let act = text.lines().find(|line| line.contains("crash n3")).expect("it is in the solution");
    let copy = text.replace("Ada", "Bob").replace(act, "[0.250s crash n3]");
    let rows = grade_texts(&[&text, &copy, &opened.solved_submission("Eve", 12)]);
    let near: Vec<&[String]> = rows.iter().map(|row| &row.nearly_equal_to[..]).collect();
    assert_eq!(near, [&["Bob".to_string()][..], &["Ada".to_string()], &[]]);
    assert!(rows.iter().all(|row| row.equal_to.is_empty()), "{rows:?}");
    assert!(rows[1].note.contains("give a different digest"), "{rows:?}");
}

/// Replaces one character of each bracketed line except the name and the time, and relabels the result.
#[test]
fn no_edit_gets_a_grade_under_any_version() {
    let opened = OpenedLesson::built_in("leader-in-the-minority");
    let text = opened.solved_submission("Ada", 5);
    assert_eq!(grade_texts(&[&text])[0].note, "");

    let mut edits = Vec::new();
    for line in text.lines().filter(|it| it.starts_with('[')).skip(2) {
        let field = line.split_once(']').unwrap().0;
        let Some(digit) = field.rfind(|c: char| c.is_ascii_digit()) else { continue };
        let other = if &field[digit..=digit] == "2" { "3" } else { "2" };
        edits.push(text.replacen(
            field,
            &[&field[..digit], other, &field[digit + 1..]].concat(),
            1,
        ));
    }

    assert!(edits.len() > 15, "{text}");
    let versions = [env!("CARGO_PKG_VERSION"), "0.6.0", "0.1.0", "0.6.1", "9.0.0"];
    for (edited, version) in edits.iter().zip(versions.iter().cycle()) {
        let edited = edited.replace(versions[0], version);
        let row = grade_texts(&[&edited]).remove(0);
        assert!(row.points.is_none() && !row.note.is_empty(), "{edited}\n{row:?}");
    }
}

#[test]
fn a_newer_version_gets_no_grade_but_the_advice_to_update() {
    let text = OpenedLesson::built_in("nobody-leads").solved_submission("Ada", 5);
    let newer = text.replace(env!("CARGO_PKG_VERSION"), "9.0.0");
    for text in [newer.replace("partition", "divide"), newer.replace("nobody-", "new-"), newer] {
        let row = grade_texts(&[&text]).remove(0);
        assert_eq!(row.points, None);
        assert!(row.note.ends_with("update Faultline and grade again"), "{}", row.note);
    }
}

#[test]
fn scores_come_from_the_replay_not_from_the_submitted_text() {
    let text = OpenedLesson::built_in("two-bosses").failed_submission("Ada", 5);
    let rows = grade_texts(&[&text.replace("[seeds: 0", "[seeds: 4")]);
    assert_eq!(score_counts(&rows[0].score), Some([0, 0, 0, 1, 0, 4]));
    assert!(rows[0].note.contains("it says seeds: 4 of 4; the replay gives 0 of 4"), "{rows:?}");
}
