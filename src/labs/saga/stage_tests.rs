//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_sim::Scene;
use faultline_sim::stage::{Part, PartKind, Sign, Stroke, Wire};
use faultline_testkit::played_script::play_script;

/// Returns the scene at the end of a script, which starts with the lab's parameters.
fn scene_after(lines: &str) -> Scene {
    play_script("lab saga seed=1 ", lines).scene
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

#[test]
fn money_does_not_move_while_the_transfer_is_blocked() {
    let has_arrow = |fault| {
        let scene = scene_after(&format!("; when middle: {fault}; +1ms stop"));
        wires(&scene).any(|wire| wire.stroke == Stroke::Arrow)
    };
    assert!(has_arrow("crash s4"));
    for fault in ["pause o1", "crash s3", "cut o1 s3", "fault s3 refuse"] {
        assert!(!has_arrow(fault), "{fault}");
    }
}

#[test]
fn a_service_that_will_refuse_its_step_is_marked() {
    let scene = scene_after("; 100ms fault s4 refuse; +1ms stop");
    let sign = all_parts(&scene).into_iter().find_map(|part| match &part.what {
        PartKind::Chain(chain) => chain.steps[3].sign,
        _ => None,
    });
    assert_eq!(sign, Some(Sign::Fault));
}
