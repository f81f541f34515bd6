//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_sim::stage::{Emblem, Key, Part, PartKind, Sign, Stroke, Tone, Wire};
use faultline_sim::{NodeId, Scene};
use faultline_testkit::played_script::play_script;

/// Returns the scene at the end of a script, which starts with the lab's parameters.
fn scene_after(lines: &str) -> Scene {
    play_script("lab generals seed=1 ", lines).scene
}

/// Returns all parts of the wide picture, including nested ones.
fn all_parts(scene: &Scene) -> Vec<&Part> {
    let (mut parts, mut pending) = (Vec::new(), Vec::from_iter(&scene.stage.parts));
    while let Some(part) = pending.pop() {
        pending.extend(part.children(false));
        parts.push(part);
    }
    parts
}

fn wires(scene: &Scene) -> impl Iterator<Item = &Wire> {
    all_parts(scene).into_iter().filter_map(|part| match &part.what {
        PartKind::Wire(wire) => Some(wire),
        _ => None,
    })
}

fn has_arrow_at(scene: &Scene, node: NodeId) -> bool {
    wires(scene).any(|it| it.stroke == Stroke::Arrow && [it.from, it.to].contains(&Key::node(node)))
}

#[test]
fn only_running_loyal_generals_with_a_decision_are_counted() {
    let count = |lines| scene_after(&format!("generals=4; {lines}; +1ms stop")).service.total;
    assert_eq!(count("5s pause n3; +1ms resume n3"), 4);
    assert_eq!(count("5s pause n3"), 3);
    assert_eq!(count("5s crash n3; +1ms restart n3"), 3);
    assert_eq!(count("5s fault n3 tell n2 retreat"), 3);
}

#[test]
fn no_order_is_drawn_to_or_from_a_general_who_cannot_take_part() {
    let general = NodeId::server(3);
    assert!(has_arrow_at(&scene_after("; 5s stop"), general));
    for fault in ["crash n3", "pause n3", "partition n3 | n1 n2"] {
        let scene = scene_after(&format!("; 5s {fault}; +1ms stop"));
        assert!(!has_arrow_at(&scene, general), "{fault}");
    }
}

#[test]
fn a_paused_general_does_not_hide_that_the_others_time_out() {
    let lines = "generals=4; 5s crash n1; +0ms pause n2; +30s stop";
    let rows = scene_after(lines).stage.table();
    assert!(!format!("{rows:?}").to_lowercase().contains("attack"), "{rows:?}");
}

#[test]
fn a_general_who_lied_in_a_battle_does_not_count_as_loyal_in_it() {
    let lines = "; 1s fault n1 tell n2 retreat; 4s command n1 mend; 5s stop";
    let service = scene_after(lines).service;
    assert_eq!((service.failing, service.total), (0, 2));
}

#[test]
fn a_battle_that_began_before_a_fault_is_not_shown_as_a_success() {
    let is_success = |lines| {
        all_parts(&scene_after(lines))
            .iter()
            .any(|part| matches!(&part.what, PartKind::Figure(it) if it.sign == Some(Sign::Right)))
    };
    assert!(is_success("; 5s stop"));
    assert!(!is_success("; 5s cut n1 n2; +1ms stop"));
    assert!(!is_success("; 5s fault n3 tell n2 retreat; +1ms stop"));
}

#[test]
fn an_old_decision_is_not_shown_beside_new_orders() {
    let scene = scene_after("; 1293ms fault n1 tell n2 retreat; 4179ms stop");
    let tone = all_parts(&scene).into_iter().find_map(|part| match &part.what {
        PartKind::Figure(it) if part.key == Key::node(NodeId::server(2)) => Some(it.title.1),
        _ => None,
    });
    assert_eq!(tone, Some(Tone::Quiet));
}

#[test]
fn the_first_battle_after_a_fault_is_shown_as_undecided() {
    let city_note = |scene: &Scene| {
        all_parts(scene).into_iter().find_map(|part| match &part.what {
            PartKind::Figure(it) if it.emblem == Some(Emblem::City) => Some(it.note.0.clone()),
            _ => None,
        })
    };
    let undecided = city_note(&scene_after("; 1200ms stop"));
    assert_ne!(city_note(&scene_after("; 2s fault n3 tell n2 retreat; 3s stop")), undecided);
    assert_eq!(city_note(&scene_after("; 2s fault n3 tell n2 retreat; 4200ms stop")), undecided);
}
