//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_sim::stage::{Figure, Key, Part, PartKind, Sign, Tone};
use faultline_sim::{NodeId, Scene};
use faultline_testkit::played_script::play_script;

/// Returns the scene at the end of a script, which starts with the lab's parameters.
fn scene_after(lines: &str) -> Scene {
    play_script("lab pbft seed=1 ", lines).scene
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

fn phase(scene: &Scene) -> Option<usize> {
    all_parts(scene).into_iter().find_map(|part| match &part.what {
        PartKind::Phases(phases) => Some(phases.current),
        _ => None,
    })
}

#[test]
fn the_prepare_phase_does_not_begin_until_a_backup_has_the_proposal() {
    let scene = scene_after("; 1ms partition n1 c1 c2 | n2 n3 n4; 2s stop");
    assert_eq!(phase(&scene), Some(0));
}

#[test]
fn a_paused_node_does_not_look_active() {
    let (primary, client) = (NodeId::server(1), NodeId::client(1));
    let before = scene_after("; 2s stop");
    assert!(figure(&before, primary).emblem.is_some());
    assert_eq!(figure(&before, client).sign, Some(Sign::Right));
    let scene = scene_after("; 2s pause n1; +0ms pause c1; +1ms stop");
    assert_eq!(figure(&scene, primary).emblem, None);
    assert_eq!(figure(&scene, client).sign, None);
}

#[test]
fn a_request_that_nobody_proposes_is_not_shown_as_answered() {
    let scene = scene_after("; 2s partition c1 c2 | n1 n2 n3 n4; 12s stop");
    assert_eq!(phase(&scene), Some(0));
}

#[test]
fn the_votes_of_liars_do_not_begin_the_commit_phase() {
    let scene = scene_after("; 1ms fault n3 wrong-digest; 1ms fault n4 wrong-digest; 2s stop");
    assert_eq!(phase(&scene), Some(1));
}

#[test]
fn the_votes_of_a_quorum_stay_marked_until_the_next_request_arrives() {
    for lines in ["; 2s stop", "; 5501ms stop"] {
        let scene = scene_after(lines);
        let marked = all_parts(&scene).into_iter().find_map(|part| match &part.what {
            PartKind::Cells(it) => {
                Some(it.cells.iter().filter(|it| it.tone == Tone::Special).count())
            }
            _ => None,
        });
        assert_eq!(marked, Some(3), "{lines}");
    }
}
