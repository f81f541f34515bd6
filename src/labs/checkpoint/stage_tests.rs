//! Tests that the stage stays true when nodes are crashed, paused or cut off.

use faultline_sim::stage::{Emblem, Part, PartKind, Stage, Tone};
use faultline_testkit::played_script::play_script;

fn stage_after(settings: &str, lines: &str) -> Stage {
    play_script(&format!("lab checkpoint seed=1 {settings}\n"), lines).scene.stage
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

#[test]
fn a_paused_worker_sends_no_results() {
    let flows = |part: &&Part| matches!(&part.what, PartKind::Wire(it) if it.stream.is_some_and(|(_, rate)| rate > 0));
    assert!(parts(&stage_after("", "2s stop")).iter().any(flows));
    assert!(!parts(&stage_after("", "1s pause w1; 2s stop")).iter().any(flows));
}

#[test]
fn a_snapshot_survives_a_crash_of_the_branch_that_started_it() {
    let stage = stage_after("system=bank", "1s command b1 save; 3s crash b1; 4s stop");
    let tone = parts(&stage).into_iter().find_map(|part| match &part.what {
        PartKind::Figure(flag) if flag.emblem == Some(Emblem::Flag) => Some(flag.title.1),
        _ => None,
    });
    assert_eq!(tone, Some(Tone::Good));
}

#[test]
fn work_is_not_shown_as_saved_before_its_checkpoint_is_finished() {
    let is_saved = |part: &&Part| matches!(&part.what, PartKind::Pieces(it) if it.saved > 0);
    assert!(!parts(&stage_after("", "1s command w1 save; 5900ms stop")).iter().any(is_saved));
    assert!(parts(&stage_after("", "1s command w1 save; 7s stop")).iter().any(is_saved));
}

#[test]
fn missed_results_are_not_shown_as_an_ongoing_outage() {
    let complaint = |lines: &str| {
        let stage = stage_after("", lines);
        let note = parts(&stage).into_iter().find_map(|part| match &part.what {
            PartKind::Figure(it) if it.note.1 == Tone::Bad => Some(it.note.0.clone()),
            _ => None,
        });
        assert!(note.is_some(), "{lines}");
        note
    };
    assert_ne!(
        complaint("1100ms cut w1 c1; 2100ms heal all; 2300ms stop"),
        complaint("1100ms cut w1 c1; 9s stop")
    );
}
