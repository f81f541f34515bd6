//! Tests that the stage stays true when nodes are crashed, paused or cut off.

use faultline_sim::stage::{Curve, Part, PartKind, Stage, Tone};
use faultline_testkit::played_script::play_script;

fn stage_after(lines: &str) -> Stage {
    play_script("lab phi seed=1\n", lines).scene.stage
}

/// Returns all parts of the wide picture.
fn parts(stage: &Stage) -> Vec<&Part> {
    let (mut found, mut open) = (Vec::new(), Vec::from_iter(stage.parts.iter().rev()));
    while let Some(part) = open.pop() {
        found.push(part);
        open.extend(part.children(false).into_iter().rev());
    }
    found
}

fn curve(stage: &Stage) -> Option<&Curve> {
    parts(stage).into_iter().find_map(|part| match &part.what {
        PartKind::Curve(curve) => Some(curve),
        _ => None,
    })
}

#[test]
fn a_paused_monitor_computes_no_phi() {
    assert!(curve(&stage_after("4s stop")).is_some());
    assert!(curve(&stage_after("3s pause m1; 4s stop")).is_none());
}

#[test]
fn the_curve_belongs_to_the_crashed_node_that_the_headline_names() {
    // The heartbeats of the slow node n1 keep arriving, so only n2 can have been silent for a whole interval.
    let stage = stage_after("1s slow n1 1ms; 3s crash n2; +100ms stop");
    assert!(curve(&stage).is_some_and(|it| it.now.0.us() >= 100_000));
}

#[test]
fn a_stalled_node_looks_faulty_until_its_next_heartbeat() {
    let is_faulty =
        |part: &&Part| matches!(&part.what, PartKind::Figure(it) if it.title.1 == Tone::Bad);
    assert!(parts(&stage_after("2s fault n1 stall 2s; 3s stop")).iter().any(is_faulty));
    assert!(!parts(&stage_after("2s fault n1 stall 2s; 5s stop")).iter().any(is_faulty));
}

#[test]
fn the_first_suggestion_restarts_a_crashed_monitor() {
    let restart = faultline_sim::Input::Restart(crate::spec::MONITOR);
    assert_eq!(stage_after("3s crash m1; 4s stop").acts[0].inputs, [restart]);
}
