//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_sim::stage::{Figure, Key, Part, PartKind, Route, Sign, Stroke, Tone, Wire};
use faultline_sim::{NodeId, Scene};
use faultline_testkit::played_script::play_script;

/// Returns the scene at the end of a script, which starts with the lab's parameters.
fn scene_after(lines: &str) -> Scene {
    play_script("lab bully seed=1 ", lines).scene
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

fn has_arrow_at(scene: &Scene, node: NodeId) -> bool {
    wires(scene).any(|it| it.stroke == Stroke::Arrow && [it.from, it.to].contains(&Key::node(node)))
}

#[test]
fn a_paused_node_has_no_role_and_no_arrows() {
    let (follower, leader) = (NodeId::server(2), NodeId::server(5));
    let before = scene_after("; 1s stop");
    assert!(figure(&before, leader).emblem.is_some() && has_arrow_at(&before, leader));
    let scene = scene_after("; 1s pause n5; +0ms pause n2; +1ms stop");
    assert_eq!(figure(&scene, leader).emblem, None);
    assert_eq!(figure(&scene, follower).note.0, "");
    assert!(!has_arrow_at(&scene, leader) && !has_arrow_at(&scene, follower));
}

#[test]
fn a_later_crash_does_not_fail_the_requests_of_the_last_election() {
    let scene = scene_after("; 1s command n1 election; 3s crash n3; +1ms stop");
    assert!(wires(&scene).all(|wire| wire.sign != Some(Sign::Wrong)));
}

#[test]
fn an_election_is_hidden_once_a_participant_has_crashed() {
    let is_shown = |lines| wires(&scene_after(lines)).any(|it| matches!(it.route, Route::ArcBelow));
    assert!(is_shown("; 3s stop"));
    assert!(!is_shown("; 3s crash n3; +1ms stop"));
}

#[test]
fn a_finished_election_is_faded() {
    let scene = scene_after("; 3s stop");
    let arc = wires(&scene).find(|it| matches!(it.route, Route::ArcBelow));
    assert_eq!(arc.map(|it| it.tone), Some(Tone::Quiet));
}
