//! Labels on links that have their own settings.

use faultline_diagrams::{Traffic, traffic, *};
use faultline_play::Session;
use faultline_sim::Scene;

/// Returns a scene in which three links have custom settings. On one of these links, the settings apply in one
/// direction only.
fn scene_with_link_settings() -> Scene {
    let text = "lab raft seed=1 clients=0\n300ms link n1 n2 loss=30%\n0ms link n2 n1 loss=30%\n\
                0ms link n1 n3 latency=40ms loss=20%\n0ms link n4 n5 duplication=10%\n0ms link n5 n4 loss=5%\n320ms stop\n";
    let mut session = Session::play_script(&text.parse().expect("it is a script")).unwrap();
    session.seek_time(faultline_sim::Time(310_000));
    session.scene()
}

#[test]
fn link_with_symmetric_settings_has_a_single_label() {
    let scene = scene_with_link_settings();
    let ring = Ring::new(&scene.nodes, 720.0, 430.0, 1.0);
    let texts: Vec<_> = link_notes(&scene, &ring).into_iter().map(|note| note.text).collect();
    let wanted = ["loss 30%", "n1→n3 40ms, loss 20%", "n4→n5 twice 10%", "n5→n4 loss 5%"];
    assert_eq!(texts, wanted);
}

#[test]
fn link_labels_overlap_nothing() {
    let scene = scene_with_link_settings();
    for (width, height) in [(720.0, 430.0), (500.0, 320.0), (390.0, 300.0)] {
        let ring = Ring::new(&scene.nodes, width, height, 1.0);
        let notes = link_notes(&scene, &ring);
        for (place, note) in notes.iter().enumerate() {
            assert!(ring.is_free(&note.rect), "{width}: {note:?}");
            let others = &notes[place + 1..];
            assert!(others.iter().all(|other| !other.rect.overlaps(&note.rect)), "{notes:?}");
        }
        let Traffic { taken, .. } = traffic(&scene, &ring, None, false, None, &[]);
        assert!(notes.iter().all(|note| taken.contains(&note.rect)), "{width}");
    }
}
