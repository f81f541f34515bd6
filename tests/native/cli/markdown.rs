//! `faultline check` on Markdown pages, including the site's own chapters.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use faultline::labs;
use faultline_course::lesson::text_of;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;
use regex::Regex;

const FIGURE: &str = "```faultline\n# figure: id=pay\nlab request\n1s stop\n```\n";

fn check_files(files: &[PathBuf]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_faultline")).arg("check").args(files).output().unwrap()
}

/// Checks a page, and returns the messages. `name` must be unique among the tests.
fn messages(name: &str, page: &str) -> String {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("{name}.md"));
    fs::write(&file, page).unwrap();
    let output = check_files(&[file]);
    let messages = String::from_utf8(output.stderr).unwrap();
    let is_valid = messages.lines().all(|line| line.contains(": warning: "));
    assert_eq!(output.status.code(), Some(if is_valid { 0 } else { 2 }), "{messages}");
    messages
}

/// Returns the line and column of each error.
fn errors(name: &str, page: &str) -> Vec<(usize, usize)> {
    let messages = messages(name, page);
    let place = Regex::new(r"\.md:(\d+):(\d+): ").unwrap();
    let lines = messages.lines().filter(|line| !line.contains(": warning: "));
    let places = lines.filter_map(|line| place.captures(line));
    places.map(|found| (found[1].parse().unwrap(), found[2].parse().unwrap())).collect()
}

#[test]
fn a_message_that_names_another_line_counts_from_the_start_of_the_file() {
    let page = "# Notes\n\n```faultline\nlab request\n1s stop\n2s crash s1\n```\n";
    let messages = messages("other-line", page);
    assert!(messages.contains(".md:6:") && messages.contains("line 5"), "{messages}");
}

#[test]
fn a_figure_may_show_a_violated_invariant() {
    let script = labs::find("request").unwrap().scenario("charged-twice").unwrap().script;
    assert_eq!(messages("violation", &format!("Look:\n```faultline\n{script}```\n")), "");
}

#[test]
fn a_block_may_hold_a_design_as_the_editor_shows_it() {
    let design = "# figure: loop\n# A shop\nusers people\nservice web\npeople -> web\n2s stop";
    assert_eq!(messages("design", &format!("Look:\n```faultline\n{design}\n```\n")), "");
}

#[test]
fn options_and_lessons_are_checked() {
    let lesson = text_of("leader-in-the-minority").unwrap();
    let page = format!(
        "```\n# figure: sliders=nothing\nlab request\n```\n```faultline\n{lesson}```\n```faultline\n{lesson}nonsense\n```\n"
    );
    let lines: Vec<usize> = errors("kinds", &page).iter().map(|place| place.0).collect();
    assert_eq!(lines, [2, page.lines().count() - 1]);
}

#[test]
fn prose_must_fit_the_figure_that_it_names() {
    for (prose, column) in [
        ("<button data-lab=pay data-act='crash s1'>", None),
        ("<input data-lab=\"pay\" data-act=\"set timeout_ms\" value=\"80\">", None),
        ("`<b data-lab=x data-act=y>` <!-- <b data-lab=x data-act=y> -->", None),
        ("<p data-lab=pay></p> <b data-value=unrelated>", None),
        ("<fault-line id=own lab=raft></fault-line> <b data-lab=own data-value=leader>", None),
        ("é <button data-lab=pay\ndata-act='juggle s1'>", Some(3)),
        ("<p data-lab=pay><i>a</i><b data-spotlight=nothing>", Some(25)),
        ("<input data-lab=pay data-act='set timeout_ms' value=80 max=90000>", Some(1)),
        ("1 < 2 ` <b data-lab=other data-value=time>", Some(9)),
    ] {
        let expected: Vec<_> = column.map(|column| (6, column)).into_iter().collect();
        assert_eq!(errors("prose", &format!("{FIGURE}{prose}\n")), expected, "{prose}");
    }
}

#[test]
fn a_wrong_option_causes_no_errors_in_the_prose() {
    let page = FIGURE.replace("id=pay", "id=pay lop") + "<b data-lab=pay data-value=time>";
    assert_eq!(errors("wrong-option", &page).len(), 1);
}

#[test]
fn a_misspelled_language_and_a_binary_file_do_not_pass_silently() {
    assert!(messages("typo", "Look:\n```faultlin\nlab request\n```\n").contains(":2:1: warning: "));
    assert_eq!(
        errors("binary", "Some bytes \0\0\0\0 of an archive, with a name that ends in .md"),
        [(1, 1)]
    );
}

#[test]
fn a_page_is_recognized_without_its_extension() {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("page.txt");
    fs::write(&file, format!("Some notes.\n\n{FIGURE}")).unwrap();
    assert!(check_files(&[file]).status.success());
}

#[test]
fn two_blocks_cannot_share_an_id() {
    assert_eq!(errors("ids", &FIGURE.repeat(2)), [(7, 1)]);
}

#[test]
fn a_page_without_blocks_is_valid_and_a_plain_script_is_still_a_script() {
    assert_eq!(messages("plain", "# Week 3\n\nLesson plans are [here](plans.md).\n"), "");
    assert_eq!(errors("plain", "lab request\n1s juggle s1\n"), [(2, 4)]);
}

#[test]
fn a_page_with_too_many_blocks_gets_one_error() {
    assert_eq!(errors("limit", &FIGURE.repeat(1_001)), [(1, 1)]);
}

/// The text before a block, the prefix of its lines, the text after it, and whether the page shows it as a figure.
const CONTAINERS: [(&str, &str, &str, bool); 8] = [
    ("Ünïcode and ```code```.\n", "", "", true),
    ("1. Item\n\n", "   ", "", true),
    ("", "> > ", "", true),
    ("=== \"Tab\"\n\n", "    ", "", true),
    ("!!! note\n", "\t", "", true),
    ("`````{note}\n", "", "`````\n", true),
    ("`````markdown\n", "", "`````\n", false),
    ("<!--\n", "", "-->\n", false),
];

/// A script line, and the column of its error.
const LINES: [(&str, Option<usize>); 3] =
    [("1s expect not failure", None), ("1s expect failure", Some(1)), ("1s juggle s1", Some(4))];

proptest! {
    #![proptest_config(ProptestConfig { cases: 48, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Default::default() })]

    #[test]
    fn exactly_the_wrong_lines_of_a_page_are_reported(
        blocks in prop::collection::vec((
            select(CONTAINERS.to_vec()),
            select(vec!["```", "````", "~~~"]),
            select(vec!["faultline", " faultline title=\"A\"", "{.faultline}", "{code-block} faultline", "python"]),
            select(LINES.to_vec()),
        ), 1..8),
        line_end in select(vec!["\n", "\r\n", "\r"]),
    ) {
        let mut page = String::from("Some notes.\n\n");
        let mut expected = Vec::new();
        for ((before, prefix, after, is_shown), fence, info, (line, column)) in blocks {
            page += &format!("{before}{prefix}{fence}{info}\n{prefix}lab request\n{prefix}{line}\n");
            let column = if is_shown && info != "python" { column } else { None };
            expected.extend(column.map(|column| (page.lines().count(), prefix.len() + column)));
            page += &format!("{prefix}{fence}\n{after}\n");
        }
        prop_assert_eq!(errors("generated", &page.replace('\n', line_end)), expected, "{}", page);
    }

    #[test]
    fn errors_in_arbitrary_markup_are_within_the_file(
        pieces in prop::collection::vec(select(vec![
            "\n", "\n```faultline\n", "\n```\n", "`", "> ", "<", "</", ">", "<b data-lab=", " data-act=", "\"", "é", "\\",
            "<!--", "-->", "# figure: ", "lab request",
        ]), 0..60),
    ) {
        let page = pieces.concat();
        for (line, _) in errors("arbitrary", &page) {
            prop_assert!((1..=page.lines().count() + 1).contains(&line), "{}", page);
        }
    }
}

fn chapters() -> Vec<PathBuf> {
    let entries = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/read")).unwrap();
    entries.map(|entry| entry.unwrap().path()).collect()
}

#[test]
fn every_expectation_and_reference_in_the_chapters_holds() {
    let output = check_files(&chapters());
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

#[test]
fn every_figure_of_a_chapter_has_an_expectation_and_every_link_a_target() {
    let link = Regex::new(r"\(\.\./\.\./#/(lab|learn)/([\w-]+)(?:\?scenario=([\w-]+))?\)").unwrap();
    for file in chapters() {
        let text = fs::read_to_string(&file).unwrap();
        let figures: Vec<&str> = text.split("```").skip(1).step_by(2).collect();
        assert!((6..=10).contains(&figures.len()), "{file:?}");

        for figure in figures {
            assert!(figure.starts_with("faultline") && figure.contains(" expect "), "{figure}");
        }
        assert!(link.is_match(&text), "{file:?}");

        for found in link.captures_iter(&text) {
            let exists = match &found[1] {
                "learn" => text_of(&found[2]).is_some(),
                _ => labs::find(&found[2]).is_some_and(|lab| {
                    found.get(3).is_none_or(|id| lab.scenario(id.as_str()).is_some())
                }),
            };
            assert!(exists, "{}", &found[0]);
        }
    }
}

#[test]
fn a_line_that_runs_late_is_an_error() {
    let page = "```faultline\nlab breaker seed=1 rate=20\n1s fault s1 failing 100%\n\
        when open: say It opens.\n1100ms crash s1\n+0s stop\n```\n";
    assert_eq!(errors("late-line", page), [(5, 1)]);
}

#[test]
fn a_button_that_can_never_work_is_an_error() {
    for (action, is_valid) in [
        ("drop RequestVotes n1 n2", false),
        ("drop RequestVote n1 n9", false),
        ("crash n1; delay all Heartbeats * * 1s", false),
        ("fire n1 elections", false),
        ("fire leader heartbeats", false),
        ("drop RequestVote n1 n2", true),
        ("delay all Heartbeat leader * 1s", true),
        ("fire n1 election; fire leader heartbeat", true),
    ] {
        let page = format!(
            "```faultline\n# figure: ui=figure\n# offer Try: {action}\nlab raft seed=1 nodes=3\n2s stop\n```\n"
        );
        let expected = if is_valid { vec![] } else { vec![(3, 1)] };
        assert_eq!(errors("button", &page), expected, "{action}");
    }
}
