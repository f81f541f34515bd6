//! Tests of designs in scripts: the names of parts, groups of replicas, and error messages.

use faultline_kit::Run;
use faultline_play::script::{lab_of, read_action, read_with, review};
use faultline_play::{Limits, watch_script};
use faultline_sim::Condition;

use super::{parse_script, play_script};
use crate::LAB;
use crate::protocol::language::Design;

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

#[test]
fn invalid_part_name_is_reported_at_its_declaration() {
    for action in ["crash web-app", "cut people web-app", "command web-app mend"] {
        let text = format!("{SCRIPT_HEADER}| service web-app\n1s {action}\n");
        let error = read_with(&text, &[&LAB]).unwrap_err();
        assert_eq!((error.line, error.column), (7, 11), "{action}: {error}");
    }
}

#[test]
fn design_needs_neither_the_lab_line_nor_bars() {
    let lines = [
        "users people",
        "balancer lb",
        "Service digest",
        "cache c",
        "queue q",
        "database link",
        "service w",
        "people->lb",
        "lb → digest",
        "digest -> c",
        "c -> link",
        "digest -> q",
        "q -> w",
        "goal 90% within 1s",
    ];

    let text = |header: &str, bar: &str, first: usize| {
        let mut lines = lines.map(|line| format!("{bar}{line}\n")).to_vec();
        lines.rotate_left(first);
        lines.insert(3, "1s crash c\n".into());
        format!("# A comment\n{header}{}crash q at 2s\n", lines.concat())
    };

    for first in 0..lines.len() {
        let expected = parse_script(&text("lab system\n", "| ", first));
        assert_eq!(expected.lines.len(), 2);
        for text in [text("lab system\n", "", first), text("", "| ", first), text("", "", first)] {
            assert_eq!(parse_script(&text), expected, "{text}");
            assert_eq!(review(&text, &[&LAB]).unwrap().findings, []);
        }
    }
}

#[test]
fn error_in_a_design_without_bars_has_its_position() {
    for (line, column, fix) in
        [("servise api", 1, "`service`"), ("  web -> wbe", 10, "`web`"), ("crash web", 1, "+0ms")]
    {
        let text = format!("users people\n1s crash web\nservice web\npeople -> web\n{line}");
        let error = read_with(&text, &[&LAB]).unwrap_err();
        assert_eq!((error.line, error.column), (5, column), "{line}: {error}");
        assert!(error.message.contains(fix), "{line}: {error}");
    }
}

#[test]
fn lab_of_a_design_is_known_before_the_lab_is_loaded() {
    assert_eq!(lab_of(crate::view::forms::BLANK_DESIGN).map(|lab| lab.id), Ok("system"));
    for text in ["queue = []\ndef next() -> int:", "# Notes\nService meshes retry calls."] {
        assert!(lab_of(text).is_err(), "{text}");
    }
}

#[test]
fn suggested_command_or_fault_names_a_part_that_accepts_it() {
    let header = SCRIPT_HEADER.replace("people", "guests");
    for (typed, suggestion) in [
        ("mend db", "command db mend"),
        ("a2 mend", "command a2 mend"),
        ("change db threads=4", "command db change threads=4"),
        ("admit 50%", "command guests admit 50%"),
        ("surge 200%", "fault guests surge 200%"),
        ("refusing db", "fault db refusing"),
        ("set rate 100", "command guests change rate=100"),
        ("set rate=100", "command guests change rate=100"),
        ("set work 5ms", "command a change work=5ms"),
    ] {
        let error = read_with(&format!("{header}1s {typed}"), &[&LAB]).unwrap_err();
        assert!(error.message.ends_with(&format!("did you mean `{suggestion}`?")), "{error}");
        assert_eq!(review(&format!("{header}1s {suggestion}"), &[&LAB]).unwrap().findings, []);
    }

    assert!(
        read_action("set rate 100", &LAB).unwrap_err().contains("command PART change rate=100")
    );
}

#[test]
fn lab_without_parameters_does_not_list_them() {
    let error = faultline_kit::Setup::new(&LAB, 1).set_param("rate", 100).unwrap_err();
    assert_eq!(error, "system has no parameters, so `rate` cannot be set");
}

#[test]
fn slash_comment_on_a_design_line_is_kept() {
    let script = parse_script(&format!("{SCRIPT_HEADER}| goal 90% within 1s // for now\n"));
    assert!(script.setup.written_program().unwrap().ends_with("1s // for now\n"));
}

#[test]
fn too_many_nodes_are_reported_at_the_replica_count_that_exceeds_the_limit() {
    let text = "users people\nservice a replicas=10\nservice b replicas=10\nservice c replicas=4";
    let error = Design::parse(text).unwrap_err();
    assert_eq!((error.line, error.column), (4, 20));
    assert!(error.message.contains("at most 24 nodes"), "{error}");
}
