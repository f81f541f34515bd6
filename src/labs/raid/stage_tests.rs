//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_sim::stage::{Figure, Key, Part, PartKind, Sign, Stroke, Wire};
use faultline_sim::{NodeId, Scene};
use faultline_testkit::played_script::play_script;

/// Returns the scene at the end of a script, which starts with the lab's parameters.
fn scene_after(lines: &str) -> Scene {
    play_script("lab raid seed=1 ", lines).scene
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
fn the_client_is_not_shown_as_served_without_the_array() {
    let client = NodeId::client(1);
    assert_eq!(figure(&scene_after("; 2s stop"), client).sign, Some(Sign::Right));
    for fault in ["pause c1", "crash a1", "pause a1", "cut a1 c1"] {
        let scene = scene_after(&format!("; 2s {fault}; +1ms stop"));
        assert_eq!(figure(&scene, client).sign, None, "{fault}");
        assert!(!has_arrow_at(&scene, client), "{fault}");
    }
}

#[test]
fn the_error_tells_a_cut_from_a_rebuild() {
    let error = |lines| scene_after(&format!("rebuild_ms=2000; {lines}")).error.unwrap();
    let rebuild = "1s crash d2; 2s wipe d2; 2s restart d2; 2100ms stop";
    assert_ne!(error("1s cut a1 d2; 5s stop"), error(rebuild));
}
