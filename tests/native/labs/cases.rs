//! The runner of the labs' `tests/cases`, and the rules for the built-in cases.

use std::fs;
use std::path::{Path, PathBuf};

use faultline::labs::{ALL, breaker};
use faultline_play::story::Story;
use faultline_sim::rng::{Purpose, Rng};
use faultline_testkit::cases::{Vocabulary, read_runs, with_actual_results};
use faultline_testkit::story::written_story_problems;

const HEAD: &str = "# Why.\nlab request variant=forgets-numbers\n1s cut s1 c1\n2s stop\n";

/// An open breaker in front of a crashed service.
const BREAKER: &str = "# Why.\nlab breaker seed=1\n1s crash s1\n4s stop\n";

fn lab_folder(id: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("src/labs").join(id)
}

fn update(case: &str) -> Result<String, String> {
    with_actual_results(case, &Vocabulary::of(&lab_folder("breaker")))
}

/// Returns the path and the text of each case in a lab's folder.
fn cases_in(lab_folder: &Path) -> Vec<(PathBuf, String)> {
    let entries = fs::read_dir(lab_folder.join("tests/cases")).into_iter().flatten();
    let files = entries.map(|entry| entry.unwrap().path());
    files.map(|file| (file.clone(), fs::read_to_string(file).unwrap())).collect()
}

#[test]
fn every_run_of_a_built_in_case_has_an_assertion_and_records_no_picture() {
    let cases: Vec<_> = ALL.iter().flat_map(|lab| cases_in(&lab_folder(lab.id))).collect();
    assert!(cases.len() > ALL.len());

    let mut problems = Vec::new();
    for (file, text) in &cases {
        for run in read_runs(text).unwrap_or_else(|why| panic!("{}: {why}", file.display())) {
            if !run.has_assertion() {
                problems
                    .push(format!("{}: add a `shows`, `never` or `expect` line", file.display()));
            }
            if run.sections.iter().any(|name| ["picture", "shapes"].contains(name)) {
                problems.push(format!("{}: replace the picture with assertions", file.display()));
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn a_stop_needs_evidence_in_every_layout() {
    let problems = |lines: &str| {
        let text = format!("lab breaker\npress: Kill it\n1s crash s1\n4s say It *opens*.\n{lines}");
        let story = Story::parse(text.leak(), &breaker::LAB).unwrap();
        let vocabulary = Vocabulary::of(&lab_folder("breaker"));
        let problems = written_story_problems(&breaker::LAB, story, &vocabulary);
        problems.iter().map(|it| it.lines().nth(1).unwrap_or(it).to_string()).collect::<Vec<_>>()
    };
    let assert_problems = |lines: &str, expected: &[&str]| {
        let problems = problems(lines);
        assert_eq!(problems.len(), expected.len(), "{lines}: {problems:?}");
        assert!(
            problems.iter().zip(expected).all(|(it, start)| it.starts_with(start)),
            "{problems:?}"
        );
    };

    let everywhere = ["In the wide", "In the compact", "In the upright"];
    assert_problems("spotlight breaker\nshows open lever", &[]);
    assert_problems("", &["The stop has no evidence"]);
    assert_problems("never closed lever", &["The stop has no evidence"]);
    assert_problems("shows closed lever", &everywhere);
    assert_problems("shows open lever\nspotlight fuse", &everywhere);
    assert_problems("shows \"Calls arrive\"", &everywhere[1..]);
    assert_problems(
        "shows open lever\n+1s expect closed\n+1s say *B*.",
        &["story.txt, line 6: expected"],
    );
}

#[test]
fn released_cases_still_run_and_keep_their_sections() {
    for (release, count) in [("5994bf03", 15), ("5b1c6d75", 17)] {
        let folder =
            format!("{}/tests/released/{release}/labs/request", env!("CARGO_MANIFEST_DIR"));
        let folder = Path::new(&folder);
        let cases = cases_in(folder);
        assert_eq!(cases.len(), count);

        let headings = |text: &str| {
            text.lines().filter(|it| it.starts_with("--- ")).map(String::from).collect::<Vec<_>>()
        };
        let vocabulary =
            Vocabulary::of(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src/labs/request"));
        for (file, released) in cases {
            let today = with_actual_results(&released, &vocabulary);
            assert_eq!(
                today.map(|it| headings(&it)),
                Ok(headings(&released)),
                "{}",
                file.display()
            );
        }
    }
}

#[test]
fn a_line_of_a_design_may_start_like_an_assertion() {
    let design = "| users never\n| service shows\n| never -> shows\n";
    let case = format!("# Why.\nlab system\n{design}1s stop\n");
    assert!(!read_runs(&case).unwrap()[0].has_assertion());
}

#[test]
fn a_violation_is_listed_although_no_section_asks_for_it() {
    let updated = update(&format!("{HEAD}--- headline\nstale\n")).unwrap();
    assert!(updated.ends_with("--- violations\ncharged-once\n") && !updated.contains("stale"));
}

#[test]
fn an_update_accepts_no_failed_expectation_unknown_section_or_missing_reason() {
    let failing = HEAD.replace("2s stop", "2s expect not failure\n2s stop");
    for case in [failing, format!("{HEAD}--- colours\n"), HEAD.replace("# Why.\n", "")] {
        assert!(update(&case).is_err(), "{case}");
    }
}

#[test]
fn an_update_keeps_true_assertions() {
    let lines = [
        r#"shows "Breaker is open""#,
        "shows “Breaker  is open”",
        r#"shows 1 red "Crashed" in s1"#,
        r#"never "Crashed" in g1"#,
        r#"never "Needs 10 calls""#,
        "shows 1 fault sign in s1",
        "shows rejected dots in stream",
        "never anything in message",
        r#"shows "crash s1" in section faults"#,
        "never anything in section violations",
    ];

    let case = format!("{BREAKER}{}\n", lines.join("\n"));
    assert_eq!(update(&case), Ok(case));
}

#[test]
fn an_update_accepts_no_false_assertion() {
    for line in [
        r#"never "Breaker is open""#,
        r#"shows "Breaker is closed""#,
        r#"shows "Crash""#,
        r#"shows green "Crashed""#,
        r#"shows "Crashed" in g1"#,
        r#"shows 2 "Crashed""#,
        r#"shows "0 threads free""#,
        "never fault sign",
        "shows paused sign",
    ] {
        let error = update(&format!("{BREAKER}{line}\n")).unwrap_err();
        assert!(error.starts_with(&format!("`{line}` is false")), "{error}");
    }
}

#[test]
fn an_assertion_that_cannot_fail_is_an_error() {
    for (lines, fix) in [
        (r#"never "Reconnected""#, "Forbid today's wording"),
        (r#"never "Needs 10 friends""#, "Forbid today's wording"),
        ("never red dot", "Use waiting, abandoned"),
        ("never wrong sing", "name a shape"),
        ("never wrong sign in n7", "no such place"),
        ("never anything in cellar", "no such place"),
        ("never dot in section error", "A section has no shapes"),
        (r#"never " ""#, "Write some words"),
        ("--- error\nnever wrong sign", "above the first section"),
    ] {
        let error = update(&format!("{BREAKER}{lines}\n")).unwrap_err();
        assert!(error.contains(fix), "{lines}: {error}");
    }
}

#[test]
fn of_two_opposite_assertions_an_update_accepts_at_most_one() {
    let words =
        ["2", "red", "wrong", "sign", "dots", "anything", "\"Crashed\"", "\"", "é", "in", "s1"];
    let case = "# Why.\nlab breaker seed=1\n1ms crash s1\n2ms stop\n";
    let vocabulary = Vocabulary::of(&lab_folder("breaker"));

    let mut accepted = 0;
    for seed in 0..300 {
        let mut rng = Rng::new(seed, Purpose::Outside(1), 0);
        let length = 1 + rng.below(3);
        let rest: Vec<_> =
            (0..length).map(|_| words[rng.below(words.len() as u64) as usize]).collect();
        let rest = rest.join(" ");

        let [shows, never] = ["shows", "never"]
            .map(|keyword| with_actual_results(&format!("{case}{keyword} {rest}\n"), &vocabulary));
        assert!(shows.is_err() || never.is_err(), "{rest}");
        accepted += usize::from(shows.is_ok() || never.is_ok());
    }

    assert!(accepted > 20, "{accepted}");
}

#[test]
fn an_update_keeps_the_script_and_a_second_one_changes_nothing() {
    let sections = ["violations", "faults", "headline", "users", "picture"];
    let head = format!("{HEAD}shows \"charged-once\" in section violations\n");
    for seed in 0..20 {
        let mut rng = Rng::new(seed, Purpose::Outside(1), 0);
        let mut case = head.clone();
        for _ in 0..rng.below(4) {
            case += &format!("--- {}\r\nstale\n", sections[rng.below(5) as usize]);
        }

        let updated = update(&case).unwrap();
        assert!(updated.starts_with(&head), "{updated}");
        assert_eq!(update(&updated).unwrap(), updated);
    }
}
