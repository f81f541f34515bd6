//! Tests that the stage stays true when nodes are crashed, paused or cut off.

use faultline_sim::NodeId;
use faultline_sim::stage::{Key, Part, PartKind, Stage, Tone};
use faultline_testkit::pictures::picture_problems;
use faultline_testkit::played_script::play_script;

fn stage_after(lines: &str) -> Stage {
    play_script("lab heartbeat seed=1\n", lines).scene.stage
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

/// Returns the tone of the caption of the figure that represents `node`.
fn note_tone(lines: &str, node: NodeId) -> Option<Tone> {
    parts(&stage_after(lines)).into_iter().find_map(|part| match &part.what {
        PartKind::Figure(figure) if part.key == Key::node(node) => Some(figure.note.1),
        _ => None,
    })
}

#[test]
fn the_spare_and_the_store_show_whether_shards_are_written() {
    let (spare, store) = (NodeId::new('r', 1), NodeId::new('s', 1));
    for (lines, expected) in [
        ("2s stop", [Tone::Quiet, Tone::Quiet]),
        ("1s crash n2; 3s stop", [Tone::Special, Tone::Quiet]),
        ("1s crash n2; 3s pause r1; 4s stop", [Tone::Bad, Tone::Bad]),
        ("1s crash n2; 3s crash s1; 4s stop", [Tone::Quiet, Tone::Bad]),
    ] {
        assert_eq!([spare, store].map(|it| note_tone(lines, it)), expected.map(Some), "{lines}");
    }
}

#[test]
fn a_stopped_monitor_has_no_verdicts_and_measures_no_silence() {
    let is_monitoring = |part: &&Part| {
        part.key.0 == "belief" || matches!(&part.what, PartKind::Ticks(it) if !it.heard.is_empty())
    };
    assert!(parts(&stage_after("2s stop")).iter().any(is_monitoring));
    for fault in ["crash m1", "pause m1"] {
        let stage = stage_after(&format!("1s {fault}; 2s stop"));
        assert!(!parts(&stage).iter().any(is_monitoring), "{fault}");
    }
}

#[test]
fn the_largest_setup_is_readable_after_a_takeover() {
    let scene = play_script("lab heartbeat nodes=9 monitors=3\n", "1s crash n2; 2s stop").scene;
    assert_eq!(picture_problems(&scene, false), Vec::<String>::new());
}

#[test]
fn a_suspicion_of_the_second_monitor_is_shown() {
    assert_eq!(note_tone("1s cut n1 m2; 3s stop", NodeId::new('m', 2)), Some(Tone::Seen));
}

#[test]
fn a_late_suspicion_is_marked_when_it_happened() {
    let stage = stage_after("1s crash n2; 1100ms pause m1; 2s resume m1; 3s stop");
    let is_late = |part: &&Part| matches!(&part.what, PartKind::Ticks(it) if it.limit.is_some_and(|it| it.us() > 900_000));
    assert_eq!(parts(&stage).into_iter().filter(is_late).count(), 1);
}
