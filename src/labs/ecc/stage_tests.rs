//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_sim::stage::{Figure, Key, Part, PartKind, Tone};
use faultline_sim::{NodeId, Scene};
use faultline_testkit::played_script::play_script;

/// Returns the scene at the end of a script, which starts with the lab's parameters.
fn scene_after(lines: &str) -> Scene {
    play_script("lab ecc seed=1 ", lines).scene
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

#[test]
fn the_error_names_every_corrupted_record() {
    let lost = "1s fault s1 lose-write; 2s command c1 write 1 9";
    let flipped = "3s fault s1 flip 4 3; +1ms command c1 read 4";
    let scene = scene_after(&format!("code=crc32 write_ms=600000; {lost}; {flipped}; 4s stop"));
    let records: String = scene.error.unwrap().chars().filter(char::is_ascii_digit).collect();
    assert_eq!(records, "14");
}

#[test]
fn no_successful_read_is_shown_while_the_server_is_unreachable() {
    let read = "write_ms=600000; 1s fault s1 flip 1 5; +1ms command c1 read 1";
    let tone = |end| figure(&scene_after(&format!("{read}; {end}")), NodeId::client(1)).tone;
    assert_eq!(tone("2s stop"), Tone::Good);
    assert_eq!(tone("2s crash s1; 3s stop"), Tone::Pending);
    assert_eq!(tone("2s cut c1 s1; 3s stop"), Tone::Pending);
}

#[test]
fn a_miscorrection_is_not_drawn_as_a_repair() {
    let tone = |flips| {
        let scene = scene_after(&format!("; 1s fault s1 flip 1 5; {flips}2s crash s1; 3s stop"));
        all_parts(&scene).into_iter().find_map(|part| match &part.what {
            PartKind::Unit(card) if part.key == Key("verdict", 0) => Some(card.tone),
            _ => None,
        })
    };
    assert_eq!(tone(""), Some(Tone::Seen));
    assert_eq!(tone("1s fault s1 flip 1 1; 1s fault s1 flip 1 3; "), Some(Tone::Bad));
}
