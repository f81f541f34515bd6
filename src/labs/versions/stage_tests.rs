//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_sim::stage::{Figure, Key, Part, PartKind, Sign, Wire};
use faultline_sim::{NodeId, Scene};
use faultline_testkit::played_script::play_script;

use super::node::{USERS, VERSIONS};

/// Returns the scene at the end of a script, which starts with the lab's parameters.
fn scene_after(lines: &str) -> Scene {
    play_script("lab versions seed=1 ", lines).scene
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

fn figure(scene: &Scene, node: NodeId) -> &Figure {
    let part = all_parts(scene).into_iter().find(|part| part.key == Key::node(node));
    let Some(PartKind::Figure(figure)) = part.map(|part| &part.what) else {
        panic!("{node} has no figure")
    };
    figure
}

fn wires(scene: &Scene) -> impl Iterator<Item = &Wire> {
    all_parts(scene).into_iter().filter_map(|part| match &part.what {
        PartKind::Wire(wire) => Some(wire),
        _ => None,
    })
}

#[test]
fn the_picture_keeps_the_user_when_the_checker_crashes() {
    assert_eq!(figure(&scene_after("; 3s crash g1; 12s stop"), USERS).sign, Some(Sign::Wrong));
}

#[test]
fn a_paused_user_gets_no_answer() {
    assert_eq!(figure(&scene_after("; 3s stop"), USERS).sign, Some(Sign::Right));
    assert_eq!(figure(&scene_after("; 3s pause c1; +1ms stop"), USERS).sign, None);
}

#[test]
fn no_requests_flow_through_a_stopped_node() {
    let flowing = |fault| -> Vec<Key> {
        let scene = scene_after(&format!("pause_ms=20 work_ms=2; 1s {fault}; +1ms stop"));
        let has_traffic = |wire: &&Wire| wire.stream.is_some_and(|(_, rate)| rate > 0);
        wires(&scene).filter(has_traffic).map(|wire| wire.from).collect()
    };
    assert_eq!(flowing("crash v1"), [VERSIONS[2], VERSIONS[1]].map(Key::node));
    assert_eq!(flowing("pause c1"), []);
}

#[test]
fn a_lost_request_does_not_show_the_previous_answer() {
    let scene = scene_after("; 2s cut c1 g1; 2s command c1 sort 4 2 7 4; 2500ms stop");
    assert_eq!(figure(&scene, USERS).sign, None);
}
