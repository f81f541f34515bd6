//! Tests that a design can be built, broken and repaired with the forms alone.

use faultline_kit::Run;
use faultline_kit::design::{Control, FormSubject};
use faultline_sim::{Condition, Input};

use super::{node_id, setup_with_design};
use crate::protocol::language::{Design, NODES_MAX};
use crate::start_run;
use crate::view::forms::{BLANK_DESIGN, edit, form};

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
        for (label, expected) in [("Kill", Condition::Down), ("Restart", Condition::Up)] {
            run.apply(&button_input(&text, selected, label)).expect("the action is accepted");
            assert_eq!(run.world().condition(node_id(node)), Some(expected), "{label} {selected}");
        }
    }
}

fn controls(text: &str, part: &str) -> Vec<Control> {
    let sections = form(text, FormSubject::Part(node_id(part))).sections;
    sections.into_iter().flat_map(|section| section.controls).collect()
}

#[test]
fn replicas_slider_ends_at_what_fits() {
    let text =
        format!("{BLANK_DESIGN}service api replicas=8\ndatabase db replicas={}", NODES_MAX - 14);
    let last = controls(&text, "web").into_iter().find_map(|control| match control {
        Control::Slider(mut slider) if slider.key == "set replicas" => slider.steps.pop(),
        _ => None,
    });
    let edited = edit(&text, FormSubject::Part(node_id("web")), "set replicas", &last.unwrap().0);
    assert_eq!(Design::parse(&edited.unwrap().text).unwrap().node_count(), NODES_MAX);
}

#[test]
fn new_queue_gets_a_goal_while_there_is_room_for_one() {
    for start in [BLANK_DESIGN, "users people\nservice web\npeople -> web"] {
        let add = |text: String, _| edit(&text, FormSubject::Whole, "add queue", "").unwrap().text;
        let design = Design::parse(&(0..3).fold(start.into(), add)).unwrap();
        let parts: Vec<_> = design.goals.iter().map(|goal| &design.parts[goal.part].name).collect();
        assert_eq!(parts, ["people", "jobs", "tasks"]);
        assert_eq!(design.goals[0].to_string(), Design::parse(start).unwrap().goals[0].to_string());
    }
}

#[test]
fn faults_and_connections_come_before_the_sliders() {
    let controls = controls(&format!("{BLANK_DESIGN}database db"), "web");
    let first_slider = controls.iter().position(|it| matches!(it, Control::Slider(_))).unwrap();
    let is_button = |it: &Control| matches!(it, Control::Action(_) | Control::Button { .. });
    assert!(
        matches!(&controls[first_slider - 1], Control::Button { label, .. } if label == "Connect to db")
    );
    assert!(!controls[first_slider..].iter().any(is_button));
}
