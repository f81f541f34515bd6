//! Tests that a design can be built, broken and repaired with the forms alone.

use faultline_kit::Run;
use faultline_kit::design::{Control, FormSubject};
use faultline_sim::{Condition, Input};

use super::{node_id, setup_with_design};
use crate::forms::{BLANK_DESIGN, edit, form};
use crate::language::Design;
use crate::start_run;

/// Returns the blank design after these changes, each given as (selected part, control key, value).
fn design_after_edits(changes: &[(&str, &str, &str)]) -> String {
    changes.iter().fold(BLANK_DESIGN.into(), |text, (part, key, value)| {
        edit(&text, FormSubject::Part(node_id(part)), key, value).expect("the change is valid").text
    })
}

/// Finds the button labelled `label` in the form of `node`, and returns the input that the button sends.
fn button_input(text: &str, node: &str, label: &str) -> Input {
    let sections = form(text, FormSubject::Part(node_id(node))).sections;
    let mut controls = sections.into_iter().flat_map(|section| section.controls);
    let input = controls.find_map(|control| match control {
        Control::Action(action) if action.label == label => action.inputs.into_iter().next(),
        _ => None,
    });
    input.unwrap_or_else(|| panic!("{node} has no button {label}"))
}

#[test]
fn added_caches_and_databases_get_distinct_readable_names() {
    let text = design_after_edits(&[
        ("web", "add cache", ""),
        ("web", "add cache", ""),
        ("web", "add database", ""),
    ]);
    let design = Design::parse(&text).expect("the design is valid");
    let names: Vec<&str> = design.parts.iter().map(|part| part.name.as_str()).collect();
    assert_eq!(names, ["people", "web", "cache", "db", "sessions", "orders", "accounts"]);
}

#[test]
fn form_buttons_crash_and_restart_every_node_type() {
    let text = design_after_edits(&[
        ("web", "add balancer", ""),
        ("web", "add cache", ""),
        ("web", "add queue", ""),
        ("web", "set replicas", "3"),
    ]);
    let mut run = start_run(&setup_with_design(&text, 1)).expect("the design is valid");
    for (selected, node) in [
        ("lb", "lb"),
        ("web2", "web2"),
        ("web", "web3"),
        ("cache", "cache"),
        ("jobs", "jobs"),
        ("db", "db"),
    ] {
        for (label, expected) in [("Crash", Condition::Down), ("Restart", Condition::Up)] {
            run.apply(&button_input(&text, selected, label)).expect("the action is accepted");
            assert_eq!(run.world().condition(node_id(node)), Some(expected), "{label} {selected}");
        }
    }
}
