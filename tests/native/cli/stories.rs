//! The addresses `LAB/story` and `LAB/SCENARIO`.

use std::fs;
use std::io::Cursor;

use super::{exit_code, json_lines, run_faultline, stderr_of, stdout_of};

/// Returns the captions in Raft's story, without their emphasis.
fn raft_captions() -> Vec<String> {
    let lines = include_str!("../../../src/labs/raft/content/story.txt").lines();
    let lines = lines.filter(|line| !line.starts_with('#'));
    lines.filter_map(|line| Some(line.split_once(" say ")?.1.replace('*', ""))).collect()
}

#[test]
fn a_story_prints_its_written_stops_and_nothing_else() {
    let stops = json_lines(&run_faultline(&["run", "raft/story", "--moments", "--json"], ""));
    let texts: Vec<_> = stops.iter().map(|it| it["text"].as_str().unwrap()).collect();
    assert_eq!(texts, raft_captions());
    assert_eq!([&stops[0]["part"], &stops[stops.len() - 1]["part"]], [1, 5]);

    let text = stdout_of(&run_faultline(&["run", "raft/story", "--moments"], ""));
    assert!(text.contains("\nPart 2: Kill the leader\n"), "{text}");
    for args in [&["run", "Raft/story"][..], &["run", "raft", "--scenario", "story"]] {
        assert_eq!(stdout_of(&run_faultline(args, "")), text);
    }
}

#[test]
fn a_story_has_one_slide_for_each_stop() {
    let file = format!("{}/raft-story.zip", env!("CARGO_TARGET_TMPDIR"));
    let output = run_faultline(&["slides", "raft/story", &file], "");
    assert_eq!(exit_code(&output), 0, "{}", stderr_of(&output));

    let mut zip = zip::ZipArchive::new(Cursor::new(fs::read(file).unwrap())).unwrap();
    let captions = raft_captions();
    assert_eq!(zip.len(), captions.len() + 1);
    for (index, caption) in captions.iter().enumerate() {
        let svg = std::io::read_to_string(zip.by_index(index).unwrap()).unwrap();
        let document = roxmltree::Document::parse(&svg).unwrap();
        let title = document.descendants().find(|it| it.has_tag_name("title")).unwrap();
        assert!(title.text().unwrap().ends_with(caption), "{caption}");
    }
}

#[test]
fn a_scenario_has_an_address() {
    let by_option = run_faultline(&["run", "raft", "--scenario", "leader-crash"], "");
    let by_address = run_faultline(&["run", "raft/leader-crash"], "");
    assert_eq!((exit_code(&by_address), by_address.stdout), (0, by_option.stdout));
}

#[test]
fn a_wrong_use_of_an_address_says_what_to_do() {
    let cases = [
        (&["run", "raft/leader-crsh"][..], "`leader-crash`"),
        (&["slides", "raft/leader-crsh"], "`leader-crash`"),
        (&["run", "raft/story", "--seed", "2"], "omit --seed"),
        (&["slides", "raft/story", "--at", "1s"], "omit --at"),
        (&["stage", "raft/story", "1s"], "only `run` and `slides`"),
        (&["slides", "-"], "name the file"),
    ];
    for (args, advice) in cases {
        let output = run_faultline(args, "");
        assert_eq!(exit_code(&output), 2, "{args:?}");
        assert!(stderr_of(&output).contains(advice), "{args:?}: {}", stderr_of(&output));
    }
}
