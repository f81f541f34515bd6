//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_sim::stage::{Key, Part, PartKind, Stroke, Wire};
use faultline_sim::{NodeId, Scene};
use faultline_testkit::played_script::play_script;

/// Returns the scene at the end of a script, which starts with the lab's parameters.
fn scene_after(lines: &str) -> Scene {
    play_script("lab replication seed=1 ", lines).scene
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
fn the_error_does_not_count_a_paused_replica_as_running() {
    let error = |lines| scene_after(lines).error;
    assert_eq!(
        error("read_quorum=3; 2s crash n1; +0ms pause n2; +1ms stop"),
        error("read_quorum=3; 2s crash n1; +0ms crash n2; +1ms stop"),
    );
}

#[test]
fn no_data_flows_to_or_from_a_stopped_node() {
    for (setup, node) in [("read_quorum=3", "c1"), ("primary=on nodes=3 write_quorum=1", "n3")] {
        let id = node.parse().unwrap();
        assert!(has_arrow_at(&scene_after(&format!("{setup}; 5s stop")), id));
        let scene = scene_after(&format!("{setup}; 5s pause {node}; +1ms stop"));
        assert!(!has_arrow_at(&scene, id), "{node}");
    }
}

#[test]
fn the_error_does_not_count_an_isolated_replica_as_available() {
    let error = |fault| scene_after(&format!("; 2s crash n1; +0ms {fault}; +1ms stop")).error;
    assert_eq!(error("partition n2 | c1 c2"), error("crash n2"));
}

#[test]
fn a_band_disappears_when_it_no_longer_agrees_with_its_replicas() {
    let bands = |end| {
        let scene = scene_after(&format!("read_quorum=5 write_quorum=5; {end}"));
        all_parts(&scene).into_iter().find_map(|part| match &part.what {
            PartKind::Bracketed { brackets, .. } => Some(brackets.len()),
            _ => None,
        })
    };
    assert_eq!(bands("3s stop"), Some(2));
    assert_eq!(bands("4300ms stop"), Some(1));
    assert_eq!(bands("3s crash n2; +1ms stop"), Some(0));
}

#[test]
fn the_arrow_of_a_read_starts_at_the_replica_with_the_result() {
    let scene = scene_after("; 2700ms command c2 read n2 n3; 2800ms stop");
    assert!(has_arrow_at(&scene, NodeId::server(3)));
}
