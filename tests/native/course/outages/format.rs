//! Reading and checking an outage's file.

use std::process::Command;

use faultline::labs::ALL;
use faultline_course::lesson::{check, is_lesson, read};
use faultline_course::outage::{pack_text, unpack_text};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};

use super::{FIXING_ACTION, documented_text, example_text, parse_outage};

/// Replaces `old` with `new` in the example, and asserts that the edit causes an error. The error's message must
/// contain `words`, and the error must refer to the line that begins with `line`.
#[track_caller]
fn assert_edit_causes_error(old: &str, new: &str, line: &str, words: &str) {
    assert!(example_text().contains(old), "the example has no `{old}`");
    let text = example_text().replacen(old, new, 1);
    let number = 1 + text.lines().position(|it| it.starts_with(line)).unwrap();
    let errors = check(&text, ALL);
    let is_it =
        |error: &faultline_play::ScriptError| error.line == number && error.message.contains(words);
    assert!(errors.iter().any(is_it), "expected `{words}` on line {number}: {errors:?}");
}

#[test]
fn documented_example_outage_passes_validation() {
    assert!(is_lesson(example_text()));
    assert_eq!(check(example_text(), ALL), []);
    assert_eq!(check(documented_text(), ALL), []);
}

#[test]
fn invalid_layout_and_par_lines_are_located() {
    for (old, new) in [
        ("show map", "show all"),
        ("show map", "dashboard Empty"),
        ("show map", "about Nothing."),
        ("takes 3s", "on web3"),
        ("par 11s, 1 action", "par 11s"),
        ("| database db", "database db"),
    ] {
        let line = 1 + documented_text().lines().position(|it| it == old).unwrap();
        assert_eq!(
            read(&documented_text().replace(old, new), ALL).err().map(|it| it.line),
            Some(line),
            "{new}"
        );
    }
}

#[test]
fn errors_include_a_line_number_and_a_suggested_fix() {
    assert_edit_causes_error("takes 6s", "tkaes 6s", "tkaes", "did you mean `takes`?");
    assert_edit_causes_error("takes 6s", "takes 500ms", "takes 500ms", "whole seconds");
    assert_edit_causes_error("do crash d1", "do crsh d1", "do crsh", "crash");
    assert_edit_causes_error("do crash d1", "crash d1", "crash d1", "write a time before `crash`");
    assert_edit_causes_error("+1s heal all", "when serving: heal all", "when", "have times");
    assert_edit_causes_error("+1s heal all", "3s heal all", "3s", "earlier");
    assert_edit_causes_error("+1s heal all", "+1s stop", "+1s stop", "no `expect` or `stop`");

    assert_edit_causes_error(
        ": d1 in the queue",
        ": d1 thraeds",
        "chart Calls",
        "did you mean `threads`?",
    );

    assert_edit_causes_error(": d1 in the queue", ": x9 threads", "chart Calls", "is not a metric");
    assert_edit_causes_error("look Calls waiting", "look Calls", "look", "there is no `chart");
    assert_edit_causes_error(
        "solution Pause checkout,",
        "solution Pose checkout,",
        "solution",
        "there is no action",
    );

    assert_edit_causes_error("clock 02:00", "clock 25:00", "clock", "time of day");
    assert_edit_causes_error(
        "learn retry",
        "source Report javascript:alert(1)",
        "source",
        "https://",
    );

    assert_edit_causes_error("right Retries", "wrong Retries", "outage", "a `right`");
    assert_edit_causes_error("change work_ms=50\n", "", "outage", "`change` or a `replace`");
    assert_edit_causes_error("clock 02:00", &"runbook Text.\n".repeat(2_000), "outage", "too long");
}

#[test]
fn the_check_finds_errors_by_simulating_the_outage() {
    assert_edit_causes_error("15s cut c1 d1", "15s say Nothing happens.", "15s", "does not fire");
    assert_edit_causes_error("rate=20 threads", "rate=40 threads", "15s", "even without the fault");
    assert_edit_causes_error(
        "+1s heal all",
        "+1s heal all\n+5s set attempts 1\n+0s set timeout_ms 9000\n+0s set work_ms 5",
        "15s",
        "recovers without any action",
    );

    assert_edit_causes_error(
        "+1s heal all",
        "+1s heal all\n+1s restart d1",
        "+1s restart",
        "cannot be applied",
    );

    assert_edit_causes_error(
        "change work_ms=50",
        "change queue=99",
        "otherwise",
        "has an outage, too",
    );

    assert_edit_causes_error(
        "budget 30s",
        "budget 15s",
        "solution",
        "before the `budget` runs out",
    );

    assert_edit_causes_error("budget 30s", "budget 90s", "action Restart", "every button in turn");
    assert_edit_causes_error(
        "budget 30s",
        &format!("budget 30s\nattempt {FIXING_ACTION}"),
        "attempt",
        "must fail",
    );

    assert_edit_causes_error(
        "do say Release: The old version is running.",
        "do set rate 1\ndo +7s set rate 20\ntakes 1s",
        "action Roll",
        "alone restores",
    );
}

#[test]
fn parser_ignores_word_processor_formatting() {
    let line = |line: &str| match line.split_once(' ') {
        Some((first, rest)) if !first.starts_with(['+', '1']) && first != "lab" => {
            format!("• {}:\u{a0}{rest} \r\n", first.to_uppercase())
        }
        _ => format!("{line}\r\n"),
    };
    let typed = format!("\u{feff}{}", example_text().lines().map(line).collect::<String>());
    assert!(is_lesson(&typed));
    assert_eq!(parse_outage(&typed), parse_outage(example_text()));
}

#[test]
fn packing_obfuscates_an_outage_and_unpacking_rejects_truncated_input() {
    let packed = pack_text(example_text());
    assert!(!packed.to_lowercase().contains("retries"));
    assert_eq!(unpack_text(&packed).as_deref(), Some(example_text()));
    assert_eq!(unpack_text(&packed[..packed.len() / 2]), None);
}

#[test]
fn the_shift_command_prints_an_on_call_shift() {
    let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("example-outage.txt");
    std::fs::write(&file, example_text()).unwrap();
    let shift = |plan: &str| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_faultline"));
        let output = command.arg("shift").arg(&file).args(["--plan", plan]).output().unwrap();
        (output.status.code(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap())
    };

    let (code, text) = shift(FIXING_ACTION);
    assert!(
        code == Some(0) && text.contains("alert: More than half") && text.contains("\nRestored in"),
        "{text}"
    );
    let (code, text) = shift("reboot");
    assert!(code == Some(2) && text.contains("there is no action `reboot`"), "{text}");
}

proptest! {
    #![proptest_config(Config { cases: 200, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() })]

    #[test]
    fn an_edited_outage_parses_or_fails_with_a_valid_line_number(
        edits in prop::collection::vec((any::<prop::sample::Index>(), any::<prop::sample::Index>(), 0..4_u8), 1..4),
    ) {
        let mut lines: Vec<String> = documented_text().lines().map(str::to_string).collect();
        for (one, other, kind) in edits {
            let index = one.index(lines.len());
            let other_index = other.index(lines.len());
            match kind {
                0 => drop(lines.remove(index)),
                1 => lines.swap(index, other_index),
                2 => lines.insert(index, lines[other_index].clone()),
                _ => lines[index] = lines[index].chars().take(other.index(40)).collect(),
            }
        }
        if let Err(error) = read(&lines.join("\n"), ALL) {
            prop_assert!((1..=lines.len()).contains(&error.line) && !error.message.is_empty(), "{error}");
        }
    }
}
