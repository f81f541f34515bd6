//! Tests of designs in scripts: the names of parts, groups of replicas, and error messages.

use faultline_kit::Run;
use faultline_play::script::{read_with, review};
use faultline_play::{Limits, watch_script};
use faultline_sim::Condition;

use super::{parse_script, play_script};
use crate::LAB;
use crate::language::Design;

const SCRIPT_HEADER: &str = "lab system seed=1\n| users people\n| service a replicas=2\n| database db\n| people -> a\n| a -> db\n";

fn script_problems(lines: &str) -> Vec<String> {
    let script = parse_script(&format!("{SCRIPT_HEADER}{lines}"));
    assert_eq!(parse_script(&script.to_string()).to_string(), script.to_string());
    watch_script(&script, Limits::default(), &mut |_, _| {})
        .unwrap()
        .problems
        .into_iter()
        .map(|problem| problem.message)
        .collect()
}

#[test]
fn crashing_a_replicated_part_crashes_all_replicas_as_a_single_fault() {
    let script = parse_script(&format!("{SCRIPT_HEADER}1s crash a\n2s restart a1\n3s restart a\n"));
    let mut states = Vec::new();
    play_script(&script, 3, |_, run| {
        let scene = run.scene();
        let down = scene
            .nodes
            .iter()
            .filter(|node| node.condition == Condition::Down)
            .map(|node| node.id.to_string());
        let crashes = scene.faults.iter().filter(|fault| fault.present && fault.what == "crash a");
        states.push((down.collect::<Vec<_>>().join(" "), crashes.count()));
    });
    assert_eq!(
        states,
        [("", 0), ("a1 a2", 1), ("a2", 1), ("", 0)]
            .map(|(down, faults)| (down.to_string(), faults))
    );
}

#[test]
fn every_script_action_accepts_part_names() {
    let lines = "1s cut a db\n+1s heal a db\n+0s slow A2 5ms\n+0s pause db1\n+1s resume db\n+0s partition people | a db\n+1s heal all\n\
                 +0s link a db loss=5%\n+0s crash a2\n+0s expect down a2\n+0s restart down\n+0s command a change db: timeout 200ms\n\
                 +0s command db change threads=16\n+0s expect people rate 50\n+0s fault people surge 200%\n+0s fault a1 refusing\n\
                 when sent Request a db: drop it\n+1s stop\n";
    assert_eq!(script_problems(lines), [""; 0]);
    assert_eq!(review(&format!("{SCRIPT_HEADER}{lines}"), &[&LAB]).unwrap().findings, []);
}

#[test]
fn action_unsupported_by_the_target_part_is_rejected() {
    for line in [
        "fault db flush",
        "fault db surge 200%",
        "command db admit 5%",
        "command a change replicas=3",
        "command a change people: timeout 1s",
        "fault people surge 2000%",
        "crash a3",
    ] {
        assert_eq!(script_problems(&format!("1s {line}\n2s stop")).len(), 1, "{line}");
    }
}

#[test]
fn misspelled_part_name_gets_a_spelling_suggestion() {
    let findings = review(&format!("{SCRIPT_HEADER}1s crash peple\n"), &[&LAB]).unwrap().findings;
    assert_eq!(
        findings[0].error.to_string(),
        "line 7, column 10: there is no peple here; did you mean people?"
    );
}

#[test]
fn design_error_position_is_relative_to_the_enclosing_script() {
    let error = read_with(
        &format!("# A comment\n{}", SCRIPT_HEADER.replace("replicas", "replica")),
        &[&LAB],
    )
    .unwrap_err();
    assert_eq!((error.line, error.column), (4, 13));
    assert!(error.message.contains("did you mean `replicas`?"), "{error}");
}

#[test]
fn design_errors_include_a_position_and_a_suggested_fix() {
    for (line, column, fix) in [
        ("servise api", 1, "`service`"),
        ("service web", 9, "already declared in line 2"),
        ("service api threads=0", 21, "200"),
        ("service api2", 9, "`api`"),
        ("service api replicas=10", 22, "at most 12 nodes"),
        ("users more rate=290", 17, "at most 300"),
        ("db -> web", 1, "makes no calls"),
        ("web -> web", 8, "cycle"),
        ("web -> people", 8, "cannot be called"),
        ("web -> dbb", 8, "`db`"),
        ("web -> db: retri", 12, "`retry`"),
        ("web -> db: timeout 1s, timeout 1s, timeout 1s", 36, "twice"),
        ("cache items", 1, "exactly one call"),
        ("goal db 99% within 1s", 6, "users or a queue"),
    ] {
        let error = Design::parse(&format!(
            "users people\nservice web\ndatabase db\npeople -> web\n{line}"
        ))
        .unwrap_err();
        assert_eq!((error.line, error.column), (5, column), "{line}: {error}");
        assert!(error.message.contains(fix), "{line}: {error}");
    }
}
