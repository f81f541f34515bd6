//! The parts of the lab page: the sequence diagram, captions, logs and the timeline.

use faultline_diagrams::sequence::{RowContent, Sequence, SequenceOptions};
use faultline_diagrams::timeline::{ActionEffect, TimeScale, group_overlapping};
use faultline_diagrams::{Ring, caption};

use faultline::labs::{ALL, raft};
use faultline_play::Session;
use faultline_sim::{NodeId, Time};

/// Returns a Raft session with seed 1, whose first leader is n4, after running these script lines until `ms`.
fn raft_session_at(lines: &str, ms: u64) -> Session {
    let text = format!("lab raft seed=1 {lines}\n{ms}ms stop\n");
    let mut session = Session::play_script(&text.parse().unwrap()).unwrap();
    session.seek_time(Time(ms * 1_000));
    session
}

#[test]
fn sequence_diagram_collapses_heartbeats_but_not_crashes() {
    let mut session = raft_session_at("clients=0\n1s crash n4", 1_001);
    let scene = session.scene();
    let steps = session.steps(0..session.position());
    let rows = |folds| {
        let options = SequenceOptions {
            folds_routine_rounds: folds,
            unfolded_step: None,
            selected_node: None,
        };
        Sequence::new(&raft::LAB, &scene, &steps, options).rows
    };

    let folded: Vec<String> = rows(true).iter().map(|row| row.description()).collect();
    assert!(folded[folded.len() - 2].ends_with("rounds of heartbeats from n4"), "{folded:#?}");
    assert_eq!(folded[folded.len() - 1], "Kill n4");
    assert!(rows(false).iter().all(|row| !matches!(row.content, RowContent::Folded { .. })));
}

#[test]
fn node_caption_shows_the_role_and_known_leader() {
    let lines = |session: Session, id: &str| {
        let scene = session.scene();
        let id = id.parse::<NodeId>().unwrap();
        let ring = Ring::from_scene(&scene, 1_376.0, 550.0, 1.0);
        let node = scene.nodes.iter().find(|node| node.id == id).unwrap();
        caption(&scene, &ring, node, ring.seat_of(id).unwrap())
            .into_iter()
            .map(|line| line.text)
            .collect::<Vec<_>>()
    };

    assert_eq!(lines(raft_session_at("", 900), "n4"), ["Leader", "term 1"]);
    assert_eq!(lines(raft_session_at("", 900), "n1"), ["Follower", "follows n4"]);
    assert_eq!(
        lines(raft_session_at("\n1s crash n4", 1_010), "n4"),
        ["n4 is down", "was the leader"]
    );
}

#[test]
fn a_partition_is_drawn_as_two_regions_at_every_size() {
    let scene = raft_session_at("\n1s partition n1 n4 | n2 n3 n5", 1_010).scene();
    for (width, height) in [(1_376.0, 550.0), (976.0, 430.0), (358.0, 460.0)] {
        let ring = Ring::from_scene(&scene, width, height, 1.0);
        let texts: Vec<&str> =
            ring.regions.iter().filter_map(|it| it.text.rsplit(": ").next()).collect();
        assert_eq!(texts, ["2 of 5 nodes", "3 of 5 nodes"], "{width}");
    }
}

#[test]
fn failed_requests_appear_on_the_timeline_only_after_the_fault() {
    let scene = raft_session_at(
        "think_ms=100 client_timeout_ms=120\n1s crash n4\n+0ms crash n1\n+0ms crash n2",
        5_000,
    )
    .scene();

    let scale = TimeScale::for_run(scene.time, None);
    assert_eq!(scale.to, Time(5_000_000));
    let bars = scale.request_bars(&scene.requests, 900.0);
    assert!(bars.iter().any(|bar| bar.left < 0.2 && bar.served > 0.0));
    assert!(bars.iter().any(|bar| bar.left > 0.2 && bar.failed > 0.0));
    assert!(bars.iter().all(|bar| bar.left < 0.22 || bar.served == 0.0));
}

#[test]
fn markers_show_what_an_action_did() {
    use ActionEffect::{Disturbance, Fault, Neutral, Repair};
    let text = "lab shed seed=1\n1s slow s1 1ms\n2s slow s1 0ms\n2s command s1 mend\n3s set rate 20\n\
        6s set rate 900\n9s crash s1\n10s stop";
    let mut session = Session::play_script(&text.parse().unwrap()).unwrap();
    session.follow_script(1_000_000);
    let scene = session.scene();
    let effects: Vec<_> =
        session.inputs().map(|it| ActionEffect::of(&it.input, it.time, &scene)).collect();
    assert_eq!(effects, [Disturbance, Repair, Neutral, Neutral, Disturbance, Fault]);
}

#[test]
fn overlapping_markers_are_clustered() {
    assert_eq!(group_overlapping(&[0.0, 30.0, 45.0, 200.0], 40.0), [0..2, 2..3, 3..4]);
}

#[test]
fn every_lab_has_a_thumbnail_and_a_tagline() {
    for lab in ALL {
        assert!(
            roxmltree::Document::parse(lab.thumbnail).is_ok() && !lab.tagline.is_empty(),
            "{}",
            lab.id
        );
    }
}
