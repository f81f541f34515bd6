//! Data of release `523e26e`.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use faultline::labs::{ALL, find};
use faultline_course::course::Progress;
use faultline_course::lesson::submission::LessonRef;
use faultline_course::lesson::{self, LessonPlayer};
use faultline_play::Script;
use faultline_play::share::import::import;
use faultline_play::share::link::{Link, pairs, unpack};

use super::{expected_digest, run_digest};

const RELEASE_DATA_DIR: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/released/523e26e");

fn read_release_file(file: &str) -> String {
    fs::read_to_string(Path::new(RELEASE_DATA_DIR).join(file)).unwrap()
}

/// Returns the paths of the files in a subfolder, sorted and relative to [`RELEASE_DATA_DIR`].
fn list_release_files(folder: &str) -> Vec<String> {
    let entries = fs::read_dir(Path::new(RELEASE_DATA_DIR).join(folder)).unwrap();
    let mut files: Vec<_> =
        entries.map(|entry| format!("{folder}/{}", entry.unwrap().file_name().display())).collect();
    files.sort();
    files
}

/// The links cover every scenario of the release, plus one run with random faults for each lab.
#[test]
fn released_links_replay_identically() {
    let table = read_release_file("links.tsv");
    let mut labs = BTreeSet::new();
    let mut changed = Vec::new();
    for row in table.lines().skip(1) {
        let (link, released) = row.split_once('\t').unwrap();
        let (lab, query) = link.strip_prefix("/lab/").unwrap().split_once('?').unwrap();
        let (mut query, damage) = unpack(&pairs(query));

        // The page handles the version parameter itself.
        query.retain(|(name, _)| name != "v");
        let reading = Link::read(find(lab).unwrap(), &query);
        assert_eq!((damage, reading.notices), (vec![], vec![]), "{link}");

        let today = run_digest(&reading.link.script().unwrap());
        if today != expected_digest(released) {
            changed.push(format!("{released}\t{today}\t{link}"));
        }
        labs.insert(lab);
    }

    assert!(changed.is_empty(), "{}", changed.join("\n"));
    assert_eq!(labs.len(), 26);
}

#[test]
fn released_scripts_replay_identically() {
    let files = list_release_files("scripts");
    assert_eq!(files.len(), 26);
    for file in files {
        let script: Script =
            read_release_file(&file).parse().unwrap_or_else(|error| panic!("{file}: {error}"));
        assert_eq!(script.to_string(), read_release_file(&file));
        assert_eq!(run_digest(&script), expected_digest(script.digest.as_ref().unwrap()), "{file}");
    }
}

#[test]
fn released_json_export_replays_identically() {
    let script: Script = import(&read_release_file("run.jsonl")).unwrap().script.parse().unwrap();
    let recorded: Script = read_release_file("scripts/request.txt").parse().unwrap();
    assert_eq!(run_digest(&script), expected_digest(&recorded.digest.unwrap()));
}

#[test]
fn released_lessons_parse_and_start() {
    let files = list_release_files("lessons");
    assert_eq!(files.len(), 83);
    for file in files {
        let text = read_release_file(&file);
        let lesson = lesson::read(&text, ALL).unwrap_or_else(|error| panic!("{file}: {error}"));
        assert!(text.contains(&lesson.title) && !lesson.cards.is_empty(), "{file}");
        LessonPlayer::begin(lesson, 0).unwrap_or_else(|error| panic!("{file}: {error}"));
    }
}

#[test]
fn current_lessons_recognize_the_texts_of_the_release() {
    for file in list_release_files("lessons") {
        let id = Path::new(&file).file_stem().unwrap().to_str().unwrap();
        let released = read_release_file(&file);
        let today = lesson::text_of(id).unwrap();
        let is_known = LessonRef::new(Some(id), &released)
            .is_compatible_with(&LessonRef::new(Some(id), today));
        assert!(is_known, "{id} has changed: add its released text to the lab's `earlier!`");
    }
}

#[test]
fn released_submissions_get_the_same_marks() {
    let mut grade = Command::new(env!("CARGO_BIN_EXE_faultline"));
    let output = grade
        .args(["grade", "--lesson", "submissions/two-left-lesson.txt"])
        .args(list_release_files("submissions"))
        .current_dir(RELEASE_DATA_DIR)
        .output()
        .unwrap();

    // Later versions add columns at the end, and a note about an earlier text.
    let cells = |table: &str| -> Vec<Vec<String>> {
        let rows = csv::ReaderBuilder::new()
            .has_headers(false)
            .from_reader(table.as_bytes())
            .into_records();
        rows.map(|row| row.unwrap())
            .map(|row| (0..13).chain([14]).map(|it| row[it].into()).collect())
            .collect()
    };

    assert_eq!(
        cells(&String::from_utf8(output.stdout).unwrap()),
        cells(&read_release_file("grades.csv"))
    );
}

#[test]
fn released_progress_file_parses_without_data_loss() {
    let text = read_release_file("progress.txt");
    let progress = Progress::read(&text).unwrap();
    assert_eq!(progress.0.len(), 83);
    for line in text.lines().filter(|line| !line.starts_with('#')) {
        let (id, saved) = line.split_once("  #").unwrap().0.split_once(": ").unwrap();
        assert_eq!(progress.0[id].to_string(), saved, "{id}");
    }
}
