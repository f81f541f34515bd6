//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_sim::Scene;
use faultline_sim::stage::PartKind;
use faultline_testkit::played_script::play_script;

/// Returns the scene at the end of a script, which starts with the lab's parameters.
fn scene_after(lines: &str) -> Scene {
    play_script("lab swim seed=1 ", lines).scene
}

/// Returns the numbers in the caption of the members that no update has reached.
fn counts(lines: &str) -> Vec<usize> {
    let scene = scene_after(lines);
    let PartKind::Ripples(ripples) = &scene.stage.parts[0].what else { panic!("no members") };
    ripples.rest.1.split(' ').filter_map(|word| word.parse().ok()).collect()
}

#[test]
fn the_caption_accounts_for_stopped_members() {
    let crashes = "members=6; 2s crash n1; +0ms crash n2; +0ms pause n3";
    assert_eq!(counts(&format!("{crashes}; +1ms stop")), [3, 2]);
    assert_eq!(counts(&format!("{crashes}; +0ms resume n3; +1ms stop")), [6, 2]);
}

#[test]
fn a_restart_is_not_shown_while_another_member_is_down() {
    let scene = scene_after("members=6; 1s crash n3; 2s crash n2; 5s restart n2; 8s stop");
    assert!(matches!(&scene.stage.parts[0].what, PartKind::Ripples(it) if it.subject.is_none()));
}

#[test]
fn an_idle_cluster_shows_a_probe() {
    let parts = scene_after("members=6; 2s stop").stage.parts;
    assert!(parts.iter().any(|part| matches!(part.what, PartKind::Wire(_))));
}

#[test]
fn the_crash_of_a_paused_member_keeps_the_paths_of_the_gossip() {
    let scene = scene_after("members=8; 1s pause n6; 4s crash n6; 5s stop");
    assert!(matches!(&scene.stage.parts[0].what, PartKind::Ripples(it) if it.hops.len() > 1));
}
