//! Data of the releases since `f98ab79d`, whose folders have the same layout.
//!
//! `own` holds tasks that a teacher wrote or generated. Five submissions of `f98ab79d` have a wrong program that the
//! release gave full marks.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::rc::Rc;

use faultline::labs::{ALL, find};
use faultline_course::course::{Progress, Record};
use faultline_course::lesson::submission::LessonRef;
use faultline_course::lesson::{self, LessonPlayer};
use faultline_course::outage::incident::{built_in_design, generate};
use faultline_course::outage::{OnCallShift, ShiftLink, unpack_text};
use faultline_course::practice::Round;
use faultline_play::Script;
use faultline_play::share::import::import;
use faultline_play::share::link::{Link, pairs, unpack};
use faultline_testkit::effort;
use serde_json::Value;

use super::{expected_digest, run_digest};

const RELEASES: [&str; 6] =
    ["f98ab79d", "2a7ccc9b", "5994bf03", "5b1c6d75", "f50af13d7", "df819db2c"];

/// The submissions whose programs take seconds to replay. Only the full suite grades them.
const SLOW_SUBMISSIONS: [&str; 13] = [
    "broadcast-ten-times",
    "linearizable-store",
    "one-leader-per-term",
    "one-recovery-per-crash",
    "open-at-eighty-percent",
    "raft-late-vote",
    "reliable-broadcast",
    "retry-full-jitter",
    "retry-no-pause-on-timeout",
    "retry-solution-with-a-comment",
    "store-no-write-back",
    "survive-a-lost-coordinator",
    "two-phase-commit",
];

fn release_dir(release: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released").join(release)
}

fn read_file(release: &str, file: &str) -> String {
    fs::read_to_string(release_dir(release).join(file)).unwrap()
}

/// Returns the name without its extension and the text of each file in these subfolders, sorted by name.
fn read_folders(release: &str, folders: &[&str]) -> Vec<(String, String)> {
    let read = |entry: std::io::Result<fs::DirEntry>| {
        let path = entry.unwrap().path();
        (path.file_stem().unwrap().display().to_string(), fs::read_to_string(path).unwrap())
    };
    let entries =
        folders.iter().flat_map(|it| fs::read_dir(release_dir(release).join(it))).flatten();
    let mut files: Vec<_> = entries.map(read).collect();
    files.sort();
    files
}

/// Returns today's program, in the folder of a release.
fn program_in(release: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_faultline"));
    command.current_dir(release_dir(release));
    command
}

/// Returns the path, the query and the second cell of each row of a table of links, in all releases.
fn read_links(file: &str) -> Vec<(String, String, String)> {
    let split = |row: &str| {
        let (link, value) = row.split_once('\t').unwrap();
        let (path, query) = link.split_once('?').unwrap();
        (path.into(), query.into(), value.into())
    };
    let tables = RELEASES.map(|release| read_file(release, file));
    tables.iter().flat_map(|table| table.lines().skip(1)).map(split).collect()
}

#[test]
fn released_links_replay_identically() {
    let mut labs = BTreeSet::new();
    for (path, query, released) in read_links("links.tsv") {
        let (query, damage) = unpack(&pairs(&query));
        let reading = Link::read(find(path.strip_prefix("/lab/").unwrap()).unwrap(), &query);
        assert_eq!((damage, reading.notices), (vec![], vec![]), "{path}");
        assert_eq!(
            run_digest(&reading.link.script().unwrap()),
            expected_digest(&released),
            "{path}"
        );
        labs.insert(path);
    }

    assert_eq!(labs.len(), 33);
}

#[test]
fn released_homework_links_open_their_task() {
    let links = read_links("homework.tsv");
    assert_eq!(links.len(), 8 + 4 + 3 + 3 + 3 + 3);
    for (path, query, sum) in links {
        let (name, value) = pairs(&query).remove(0);
        let (id, text) = match (path.strip_prefix("/learn/"), name.as_str()) {
            (Some(id), _) => (Some(id), lesson::text_of(id).unwrap().to_string()),
            (None, "outage") => (None, unpack_text(&value).unwrap()),
            (None, _) => (None, value),
        };
        let today = LessonRef::new(id, &text);
        assert!(LessonRef { sum, ..today.clone() }.is_compatible_with(&today), "{}", today.id);
        lesson::read(&text, ALL).unwrap_or_else(|error| panic!("{}: {error}", today.id));
    }
}

#[test]
fn released_shift_links_replay_identically() {
    let links = read_links("shifts.tsv");
    assert_eq!(links.len(), 8 + 3 + 1 + 1 + 1 + 1);
    for (path, query, released) in links {
        let link = ShiftLink::read(&pairs(&query)).unwrap().unwrap();
        let text = lesson::text_of(path.strip_prefix("/learn/").unwrap()).unwrap();
        let outage = lesson::read(text, ALL).unwrap().with_seed(link.seed).outage.unwrap();
        let mut shift = OnCallShift::replay(Rc::new(*outage), &link.issued_actions).unwrap();
        while !shift.catch_up(link.now).unwrap() {}
        assert_eq!(shift.digest(), expected_digest(&released), "{path}");
    }
}

#[test]
fn released_scripts_and_designs_replay_identically() {
    let files = RELEASES.map(|release| read_folders(release, &["scripts", "designs"])).concat();
    assert_eq!(files.len(), 37 + 41 + 37 + 37 + 37 + 37);
    for (name, text) in files {
        let script: Script = text.parse().unwrap_or_else(|error| panic!("{name}: {error}"));
        assert_eq!(script.to_string(), text);
        assert_eq!(run_digest(&script), expected_digest(script.digest.as_ref().unwrap()), "{name}");
    }
}

/// Returns the path of every field in a JSON value, such as `.end.scene.nodes.id`.
fn add_field_paths(value: &Value, path: &str, paths: &mut BTreeSet<String>) {
    match value {
        // The stage is a drawing, and its parts depend on the lab's current picture.
        _ if path.ends_with(".stage") => {}
        Value::Object(fields) => fields.iter().for_each(|(name, value)| {
            paths.insert(format!("{path}.{name}"));
            add_field_paths(value, &format!("{path}.{name}"), paths);
        }),
        Value::Array(items) => items.iter().for_each(|item| add_field_paths(item, path, paths)),
        _ => {}
    }
}

#[test]
fn released_json_export_replays_identically_and_keeps_its_fields() {
    for release in RELEASES {
        let released = read_file(release, "run.jsonl");
        let script: Script = import(&released).unwrap().script.parse().unwrap();
        let recorded: Script = read_file(release, "scripts/request.txt").parse().unwrap();
        assert_eq!(run_digest(&script), expected_digest(&recorded.digest.unwrap()));

        let mut run = program_in(release);
        run.args(["run", "scripts/request.txt", "--json"]);
        let today = String::from_utf8(run.output().unwrap().stdout).unwrap();
        let [released, today] = [released, today].map(|lines| {
            let mut paths = BTreeSet::new();
            for line in lines.lines() {
                add_field_paths(&serde_json::from_str(line).unwrap(), "", &mut paths);
            }
            paths
        });
        assert_eq!(released.difference(&today).collect::<Vec<_>>(), [""; 0]);
    }
}

/// Returns the id and the text of a row of `tasks.tsv`, which lists the released tasks whose text is still in `content`.
fn task_with_checksum(row: &str) -> (String, String) {
    let [_, id, sum] = row.split('\t').collect::<Vec<_>>()[..] else { panic!("{row}") };
    let released = LessonRef { id: id.into(), sum: sum.into(), ..LessonRef::default() };
    let current = lesson::text_of(id).filter(|text| LessonRef::new(Some(id), text) == released);
    let text = current.or_else(|| released.earlier_text());
    let text = text.unwrap_or_else(|| {
        panic!("{id} has changed: add its released text to the lab's `earlier!`")
    });
    (id.into(), text.into())
}

#[test]
fn released_tasks_start_and_remain_known_to_the_grader() {
    let mut files = RELEASES.map(|release| read_folders(release, &["lessons", "outages"])).concat();
    files.extend(include_str!("../../released/tasks.tsv").lines().skip(1).map(task_with_checksum));
    assert_eq!(files.len(), 101 + 27 + 12 + 34 + 6 + 12);
    for (id, text) in files {
        let [released, today] = [text.as_str(), lesson::text_of(&id).unwrap()]
            .map(|text| LessonRef::new(Some(&id), text));
        assert!(
            released.is_compatible_with(&today),
            "{id} has changed: add its released text to the lab's `earlier!`"
        );

        let lesson = lesson::read(&text, ALL).unwrap_or_else(|error| panic!("{id}: {error}"));
        match lesson.outage {
            Some(outage) => drop(OnCallShift::new(Rc::new(*outage)).unwrap()),
            None => drop(LessonPlayer::begin(lesson, 0).unwrap()),
        }
    }
}

/// Returns the file and the points of each submission that is graded differently today.
fn changed_marks(release: &str) -> Vec<[String; 2]> {
    let names = read_folders(release, &["submissions"]).into_iter().map(|(name, _)| name);
    let names = names.filter(|name| effort(!SLOW_SUBMISSIONS.contains(&name.as_str()), true));
    let files: Vec<String> = names.map(|name| format!("submissions/{name}.txt")).collect();
    let mut grade = program_in(release);
    let own = read_folders(release, &["own"])
        .into_iter()
        .map(|(name, _)| format!("--lesson=own/{name}.txt"));
    let output = grade.arg("grade").args(own).args(&files).output();

    // Compares the released columns except for the note, whose wording may change.
    let grades = read_file(release, "grades.csv");
    let column_count = grades.lines().next().unwrap().split(',').count();
    let cells = |table: &[u8]| -> BTreeSet<Vec<String>> {
        let rows = csv::Reader::from_reader(table).into_records().map(Result::unwrap);
        let rows = rows.filter(|row| files.iter().any(|file| *file == row[14]));
        rows.map(|row| (0..13).chain(14..column_count).map(|column| row[column].into()).collect())
            .collect()
    };

    let released = cells(grades.as_bytes());
    assert_eq!(released.len(), files.len());
    let today = cells(&output.unwrap().stdout);
    assert_eq!(today.len(), released.len());
    today.difference(&released).map(|row| [row[13].clone(), row[15].clone()]).collect()
}

#[test]
fn released_submissions_get_the_same_marks() {
    // f98ab79d gave full marks to a program that had deleted the invariant of its teacher's own assignment.
    assert_eq!(
        RELEASES.map(changed_marks).concat(),
        [["submissions/token-without-invariant.txt", "0"]]
    );
}

#[test]
fn the_grader_knows_the_checksum_of_every_released_task() {
    let tables = Vec::from_iter(RELEASES[1..].iter().map(|it| read_file(it, "tasks.tsv")));
    for row in tables.iter().flat_map(|table| table.lines().skip(1)) {
        let (id, sum) = row.split_once('\t').unwrap();
        let today = LessonRef::new(Some(id), lesson::text_of(id).unwrap());
        assert!(
            LessonRef { sum: sum.into(), ..today.clone() }.is_compatible_with(&today),
            "{id} has changed: add its released text to the lab's `earlier!`"
        );
    }
}

#[test]
fn a_released_incident_and_markdown_page_pass_their_checks() {
    for release in ["2a7ccc9b", "5994bf03", "5b1c6d75"] {
        let output =
            program_in(release).args(["check", "own/incident.txt", "page.md"]).output().unwrap();
        assert!(output.status.success(), "{output:?}");
    }
}

/// A submission has only the numbers of its answers, so a round must keep its questions.
#[test]
fn released_rounds_keep_their_questions_and_answers() {
    let tables = Vec::from_iter(RELEASES[2..].iter().map(|it| read_file(it, "rounds.tsv")));
    let rows: Vec<_> = tables.iter().flat_map(|table| table.lines().skip(1)).collect();
    assert_eq!(rows.len(), 6 + 6 + 6 + 6);
    for row in rows {
        let (link, released) = row.split_once('\t').unwrap();
        let round = Round::read(link.replace('/', " ").trim(), ALL, None).unwrap();
        let today = round.questions.iter().map(|it| format!("{}:{}", it.mistake.id, it.answer));
        assert_eq!(today.into_iter().collect::<Vec<_>>().join(" "), released, "{link}");
    }
}

#[test]
fn released_incident_links_generate_the_same_task_unless_it_was_corrected() {
    let tables = Vec::from_iter(RELEASES[2..].iter().map(|it| read_file(it, "incidents.tsv")));
    let rows: Vec<_> = tables.iter().flat_map(|table| table.lines().skip(1)).collect();
    assert_eq!(rows.len(), 2 + 2 + 2 + 2);
    for row in rows {
        let (link, released) = row.split_once('\t').unwrap();
        let query: BTreeMap<_, _> = pairs(link.split_once('?').unwrap().1).into_iter().collect();
        let design = built_in_design(find("system").unwrap(), &query["design"]).unwrap();
        let level = query["level"].parse().unwrap();

        let incident = generate(&design, level, query["number"].parse().unwrap()).finish().unwrap();
        // The page says that the answers of level 3 were corrected.
        let is_same = LessonRef::new(None, &incident.text).sum == released;
        assert_eq!(is_same, query["level"] != "3" || query["v"] == "4", "{link}");
        // It also warns about a `v=2` link to a corrected incident.
        assert!(query["v"] != "2" || !incident.is_corrected, "{link}");
    }
}

#[test]
fn a_released_translation_is_read_whole() {
    for (release, translated) in [("2a7ccc9b", 167), ("5994bf03", 172), ("5b1c6d75", 40)] {
        let read = faultline_translation::read(read_file(release, "es.po").as_bytes()).unwrap();
        assert_eq!((read.translated, read.problems), (translated, vec![]));
    }
}

#[test]
fn released_progress_file_parses_without_data_loss() {
    for release in ["f98ab79d", "2a7ccc9b"] {
        let text = read_file(release, "progress.txt");
        let progress = Progress::read(&text).unwrap();
        assert_eq!(progress.0.len(), text.lines().count() - 1);
        for line in text.lines().filter(|line| !line.starts_with('#')) {
            let (id, saved) = line.split_once("  #").unwrap().0.split_once(": ").unwrap();
            assert_eq!(progress.0[id].to_string(), saved, "{id}");
        }
    }
}

#[test]
fn released_progress_keeps_its_stories_rounds_and_mastered_items() {
    let text = read_file("5994bf03", "progress.txt");
    let record = Record::read(&text).unwrap();
    assert_eq!(record.places.len(), text.lines().count() - 1);
    for line in text.lines().skip(1) {
        let (id, saved) = line.split_once("  #").unwrap().0.split_once(": ").unwrap();
        let mastered = if record.mastered.contains(id) { ", mastered" } else { "" };
        assert_eq!(format!("{}{mastered}", record.places[id]), saved, "{id}");
    }
}
