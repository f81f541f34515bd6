//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_sim::Scene;
use faultline_sim::stage::{Part, PartKind, Sign, Step, Stroke, Tone, Wire};
use faultline_testkit::drawn::Drawn;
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

#[test]
fn an_undone_step_is_not_marked_as_retried() {
    let scene = scene_after("; 1s fault s3 refuse; 6s stop");
    let sign = all_parts(&scene).into_iter().find_map(|part| match &part.what {
        PartKind::Chain(chain) => Some(chain.steps[1].sign),
        _ => None,
    });
    assert_eq!(sign, Some(None));
}

fn debit_step(scene: &Scene) -> &Step {
    let step = all_parts(scene).into_iter().find_map(|part| match &part.what {
        PartKind::Chain(chain) => chain.steps.get(1),
        _ => None,
    });
    step.expect("the picture shows the steps")
}

#[test]
fn a_restart_before_the_first_transfer_does_not_reverse_its_direction() {
    let restarted = scene_after("; 1s crash o1; 2s restart o1; 3s stop");
    assert_eq!(debit_step(&restarted).head, debit_step(&scene_after("; 4s stop")).head);
}

#[test]
fn a_step_whose_request_was_lost_is_shown_as_failed() {
    let scene = scene_after("; 1s cut o1 s2; 5s heal all; 5700ms stop");
    assert_eq!(debit_step(&scene).sign, Some(Sign::Wrong));
    assert!(wires(&scene).all(|wire| wire.tone != Tone::Good));
}

#[test]
fn an_abandoned_undo_stays_visible() {
    let lines = "lab saga seed=1 variant=gives-up-undoing; 1s fault s3 refuse; 1s fault s2 refuse-undo; 6s stop";
    let scene = Drawn::after(lines).scene;
    assert!(wires(&scene).any(|wire| wire.to == debit_step(&scene).key && wire.tone == Tone::Bad));
}
